package hotline.api.query;

import hotline.api.RecordUnavailableException;

/**
 * A node's API for its own party, used by the pages, the command line and {@code /line/v1}.
 * Requests are submitted through {@link #submit}. Queries read the verified state and are grouped
 * by feature, as in {@code api.notices().notice(entity)}.
 *
 * <p>While the node's record is closed (see {@link #urgentOnly}), only {@link #line}, {@link
 * #fieldReader}, {@link #messages}, {@link #keepOuts}, {@link #calls}, {@link #watches}, {@link
 * #health}, {@link #todo}, {@link #connectors} and {@link #noticeExclusions} are available. So are
 * the features of live traffic, with the last known flights, once the record has been open. The
 * other features and {@link #viewAsOf} throw {@link RecordUnavailableException}. Ask for a feature
 * each time you use it, because the node replaces its services when it reopens the record.
 *
 * <p>Implementations are thread-safe.
 */
public interface LineApi
    extends LineView, NodeQueries.LineSummaryQueries, NodeQueries.NodeOperations {
  /**
   * Returns the view from which alarms are shown. Its queries wait for no file and no lock of the
   * record, so they work while the disk hangs. It behaves as if the record were closed, except that
   * it knows the last terms, watches and flights. It lists only urgent messages. Accounts that
   * await confirmation after a restore see the node through it.
   */
  default LineApi fromMemory() {
    return this;
  }

  /** Returns, without waiting, whether a key is valid for one of this party's officers. */
  default boolean isEnrolledOfficerKey(String officer, String keyHex) {
    return IfRecordOpen.queryOrEmptyList(() -> partyKeys().keys()).stream()
        .filter(each -> each.own() && each.counts() && each.recorded())
        .anyMatch(each -> officer.equals(each.officer()) && each.key().equals(keyHex));
  }

  @Override
  NodeQueries.AlarmQueries messages();

  NodeQueries.NoticePreviewQueries noticePreviews();

  NodeQueries.FlightCheckQueries flightChecks();

  NodeQueries.EntryQueries record();

  NodeQueries.DisclosureQueries disclosures();

  NodeQueries.SealedFileQueries sealedFiles();

  NodeQueries.BundleExporter bundles();

  CallApi calls();

  KeepOutApi keepOuts();

  CaseworkApi casework();

  FlightAttentionApi flightAttention();

  TakeOffApi departures();

  PrivateStateApi privateStates();

  GuidanceApi guidance();

  OutlookApi outlooks();

  PermissionApi permissions();

  PlanApi planner();

  ProgressApi progress();

  TermsSheetApi termsSheets();

  ImportApi imports();

  ReportApi reports();

  PointApi points();

  KeyApi partyKeys();

  PhraseReviewApi phraseReviews();

  TrafficApi traffic();

  ConformanceApi ownAircraft();

  AlertApi alerts();

  ProximityApi proximity();

  BoundaryApi boundaries();

  EncounterApi encounters();

  PositionApi positions();

  UnrecordedStatementApi unrecordedStatements();

  OfflineTransferApi offlineTransfer();

  ConnectorApi connectors();

  LayerApi layers();

  HealthApi health();

  TodoApi todo();
}
