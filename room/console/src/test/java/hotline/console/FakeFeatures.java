package hotline.console;

import hotline.alarms.AcknowledgedItems;
import hotline.alarms.TodoService;
import hotline.api.RecordUnavailableException;
import hotline.api.query.AlertApi;
import hotline.api.query.BoundaryApi;
import hotline.api.query.CallApi;
import hotline.api.query.ConformanceApi;
import hotline.api.query.EncounterApi;
import hotline.api.query.ImportApi;
import hotline.api.query.KeepOutApi;
import hotline.api.query.KeyApi;
import hotline.api.query.LineApi;
import hotline.api.query.LineQueries;
import hotline.api.query.NodeQueries;
import hotline.api.query.OfflineTransferApi;
import hotline.api.query.PhraseReviewApi;
import hotline.api.query.PlanApi;
import hotline.api.query.PointApi;
import hotline.api.query.ProximityApi;
import hotline.api.query.ReportApi;
import hotline.api.query.TermsSheetApi;
import hotline.api.query.TodoApi;
import hotline.api.query.TrafficApi;
import hotline.api.query.UnrecordedStatementApi;
import hotline.api.request.KeepOutRequest;
import hotline.api.view.ArrangementViews;
import hotline.api.view.KeepOutViews;
import hotline.api.view.traffic.AlertViews;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Lets one test double implement every feature of the API. Like a real node, it refuses the
 * features that need the record while the record is closed.
 */
public abstract class FakeFeatures
    implements LineApi,
        LineQueries.NoticeQueries,
        LineQueries.ConflictQueries,
        NodeQueries.AlarmQueries,
        LineQueries.OfferQueries,
        LineQueries.TermsQueries,
        LineQueries.RulesQueries,
        LineQueries.PartyStatusQueries,
        LineQueries.ExcludedNoticeQueries,
        LineQueries.WatchQueries,
        LineQueries.BreachQueries,
        LineQueries.StatisticsQueries,
        LineQueries.IncidentQueries,
        LineQueries.CaseQueries,
        LineQueries.ThirdPartyQueries,
        NodeQueries.NoticePreviewQueries,
        NodeQueries.FlightCheckQueries,
        NodeQueries.EntryQueries,
        NodeQueries.DisclosureQueries,
        NodeQueries.SealedFileQueries,
        NodeQueries.BundleExporter,
        UnrecordedStatementApi,
        PlanApi,
        TermsSheetApi,
        ImportApi,
        KeyApi,
        PhraseReviewApi,
        TrafficApi,
        ConformanceApi,
        AlertApi,
        ProximityApi,
        OfflineTransferApi {
  public final FakeBoundaries boundaries = new FakeBoundaries();

  FakeFeatures requireRecordOpen() {
    urgentOnly()
        .ifPresent(reason -> {
          throw new RecordUnavailableException(reason);
        });
    return this;
  }

  @Override
  public LineQueries.NoticeQueries notices() {
    return requireRecordOpen();
  }

  @Override
  public LineQueries.ConflictQueries conflicts() {
    return requireRecordOpen();
  }

  public final List<KeepOutViews.KeepOut> keepOuts = new CopyOnWriteArrayList<>();

  @Override
  public KeepOutApi keepOuts() {
    return new KeepOutApi() {
      @Override
      public List<KeepOutViews.KeepOut> keepOutsInEffect() {
        return List.copyOf(keepOuts);
      }

      @Override
      public KeepOutViews.KeepOutPreview previewKeepOut(KeepOutRequest.SendKeepOut keepOut) {
        throw new UnsupportedOperationException();
      }
    };
  }

  @Override
  public NodeQueries.AlarmQueries messages() {
    return this;
  }

  @Override
  public LineQueries.OfferQueries restorationOffers() {
    return requireRecordOpen();
  }

  @Override
  public LineQueries.TermsQueries terms() {
    return requireRecordOpen();
  }

  @Override
  public LineQueries.RulesQueries rulesVersion() {
    return requireRecordOpen();
  }

  @Override
  public LineQueries.PartyStatusQueries partyStatus() {
    return requireRecordOpen();
  }

  @Override
  public LineQueries.ExcludedNoticeQueries noticeExclusions() {
    return this;
  }

  @Override
  public LineQueries.WatchQueries watches() {
    return this;
  }

  @Override
  public LineQueries.BreachQueries breachClaims() {
    return requireRecordOpen();
  }

  @Override
  public LineQueries.StatisticsQueries lineStatistics() {
    return requireRecordOpen();
  }

  @Override
  public LineQueries.IncidentQueries incidents() {
    return requireRecordOpen();
  }

  @Override
  public LineQueries.CaseQueries workingGroup() {
    return requireRecordOpen();
  }

  @Override
  public LineQueries.ThirdPartyQueries thirdPartiesAndObservers() {
    return requireRecordOpen();
  }

  @Override
  public NodeQueries.NoticePreviewQueries noticePreviews() {
    return requireRecordOpen();
  }

  @Override
  public NodeQueries.FlightCheckQueries flightChecks() {
    return requireRecordOpen();
  }

  @Override
  public NodeQueries.EntryQueries record() {
    return requireRecordOpen();
  }

  @Override
  public NodeQueries.DisclosureQueries disclosures() {
    return requireRecordOpen();
  }

  @Override
  public NodeQueries.SealedFileQueries sealedFiles() {
    return requireRecordOpen();
  }

  @Override
  public NodeQueries.BundleExporter bundles() {
    return requireRecordOpen();
  }

  private @Nullable TodoApi todo;

  @Override
  public synchronized TodoApi todo() {
    if (todo == null) {
      todo =
          new TodoService(
              this,
              new AcknowledgedItems(List.of(), _ -> {}),
              Runnable::run,
              () -> line().now(),
              () -> 0,
              wait -> wait);
    }
    return todo;
  }

  public final FakeCalls calls = new FakeCalls();

  @Override
  public CallApi calls() {
    return calls;
  }

  @Override
  public PlanApi planner() {
    return requireRecordOpen();
  }

  @Override
  public TermsSheetApi termsSheets() {
    return requireRecordOpen();
  }

  @Override
  public ImportApi imports() {
    return requireRecordOpen();
  }

  /** The party's own points. */
  public final List<PointApi.ListedPoint> listedPoints = new CopyOnWriteArrayList<>();

  @Override
  public PointApi points() {
    var _ = requireRecordOpen();
    return new PointApi() {
      @Override
      public PointPage listedPoints(String find, int offset, int limit) {
        return new PointPage(
            listedPoints.size(), listedPoints.stream().skip(offset).limit(limit).toList(), null);
      }

      @Override
      public byte[] exportPoints() {
        return new byte[1];
      }
    };
  }

  @Override
  public KeyApi partyKeys() {
    return requireRecordOpen();
  }

  @Override
  public PhraseReviewApi phraseReviews() {
    return requireRecordOpen();
  }

  @Override
  public TrafficApi traffic() {
    return requireRecordOpen();
  }

  @Override
  public ConformanceApi ownAircraft() {
    return requireRecordOpen();
  }

  @Override
  public AlertApi alerts() {
    return requireRecordOpen();
  }

  @Override
  public ProximityApi proximity() {
    return requireRecordOpen();
  }

  /** The statements that arrived directly from another node and are not yet in the record. */
  public final List<Unrecorded> unrecordedStatements = new CopyOnWriteArrayList<>();

  @Override
  public UnrecordedStatementApi unrecordedStatements() {
    return requireRecordOpen();
  }

  @Override
  public List<Unrecorded> unrecorded() {
    return unrecordedStatements;
  }

  @Override
  public Optional<byte[]> unrecordedStatement(String id) {
    return unrecordedStatements.stream()
        .filter(each -> each.id().equals(id))
        .findFirst()
        .map(_ -> new byte[1]);
  }

  @Override
  public OfflineTransferApi offlineTransfer() {
    return requireRecordOpen();
  }

  @Override
  public ReportApi reports() {
    return new FakeReports();
  }

  @Override
  public EncounterApi encounters() {
    return new FakeEncounters();
  }

  @Override
  public BoundaryApi boundaries() {
    return requireRecordOpen().boundaries;
  }

  @Override
  public Optional<AlertViews.Detail> loggedAlert(long number) {
    return Optional.empty();
  }

  @Override
  public Optional<ArrangementViews.ArrangementDraft> arrangementDraft(String conflict) {
    return Optional.of(
        new ArrangementViews.ArrangementDraft(
            SampleArrangements.region(),
            null,
            null,
            null,
            null,
            false,
            Sentence.of("arrangement.no-levels.near-terrain"),
            Sentence.of("arrangement.no-times")));
  }

  @Override
  public Set<String> proposalsShownOnConflicts() {
    return Set.of();
  }
}
