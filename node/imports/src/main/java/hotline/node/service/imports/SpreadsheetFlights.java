package hotline.node.service.imports;

import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.Typed;
import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.LineQueries;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.view.EnteredFlight;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticePreview;
import hotline.api.view.SpreadsheetViews.RowChange;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.Body;
import hotline.line.body.NoticeBody;
import hotline.line.notice.EndedNotice;
import hotline.line.terms.Terms;
import hotline.node.own.ImportedRowStore.SavedRow;
import hotline.node.own.PrivateStore;
import hotline.node.points.PointList;
import hotline.node.service.common.LineArea;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.SigningContext;
import hotline.node.service.declare.BulkDeclaration;
import hotline.node.service.declare.PlanningService;
import hotline.node.service.notice.NoticeService;
import hotline.planner.Displacement;
import hotline.spreadsheet.DeclaredFlight;
import hotline.spreadsheet.FlightRow;
import hotline.spreadsheet.RowDecision;
import hotline.spreadsheet.SpreadsheetReview;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Supplies the review of a spreadsheet, a flight plan or a GPX file with this party's flights, and
 * declares the rows that an officer selects. This class is thread-safe.
 */
public final class SpreadsheetFlights {
  private static final Duration ROW_RETENTION = Duration.ofDays(3);
  private static final int QUOTED_REFUSALS_MAX = 10;

  private final SigningContext context;
  private final PrivateStore store;
  private final NoticeService notices;
  private final PlanningService planning;
  private final Function<NoticeRequest.Declare, NoticePreview> previews;
  private final LineQueries.ConflictQueries conflicts;

  public SpreadsheetFlights(
      SigningContext context,
      PrivateStore store,
      NoticeService notices,
      PlanningService planning,
      Function<NoticeRequest.Declare, NoticePreview> previews,
      LineQueries.ConflictQueries conflicts) {
    this.previews = previews;
    this.context = context;
    this.store = store;
    this.notices = notices;
    this.planning = planning;
    this.conflicts = conflicts;
  }

  SpreadsheetReview.Environment environment() {
    Terms terms = context.terms().orElseThrow(() -> new BadInput("import.no-terms"));
    // Read the outbox first, so that a notice that is recorded in between is not missed.
    Map<EntityId, Long> queuedVersions = new HashMap<>();
    context.outbox().waitingStatements().stream()
        .flatMap(each -> Body.of(each, NoticeBody.Declare.class).stream())
        .forEach(each -> queuedVersions.put(each.entity(), each.version()));
    List<FlightViews.Notice> all = notices.notices(false);
    try {
      // Without places in the terms, a party's own earlier flights would define the line's area.
      LineArea area = new LineArea(terms, List.of());
      InputReader input = context.inputReader();
      PointList points = context.ownPoints();
      return new SpreadsheetReview.Environment(
          input,
          terms.categories(),
          flights(all, queuedVersions),
          conflicts.conflicts(false),
          previews,
          area::warningIfFarFromArea,
          route -> notices.readSortie(route, false),
          place -> originOf(place, points, input));
    } catch (IOException e) {
      throw diskFailure(e);
    }
  }

  /** Describes the party's own point that a place names, also as a centre or with a bearing. */
  private static Optional<Sentence> originOf(String place, PointList points, InputReader input) {
    String name = place.replaceFirst("(?iu)^.* (?:around|from|of) ", "");
    return Stream.of(place, name)
        .filter(each -> !points.named(each).isEmpty())
        .flatMap(each ->
            Typed.of(() -> input.position(each)).asOptional().stream()
                .flatMap(position -> points.findPoint(each, position).stream()))
        .findFirst()
        .map(point -> Sentence.of("points.used", point.name(), point.describeOrigin()));
  }

  private List<DeclaredFlight> flights(List<FlightViews.Notice> all, Map<EntityId, Long> queued)
      throws IOException {
    Map<EntityId, FlightViews.Notice> live = new LinkedHashMap<>();
    for (FlightViews.Notice each : all) {
      if (each.own() && each.mode().name().equals(context.config().mode().name())) {
        live.put(entityId(each.entity()), each);
      }
    }
    Map<EntityId, DeclaredFlight> flights = new LinkedHashMap<>();
    for (var each : live.entrySet()) {
      EntityId entity = each.getKey();
      flights.put(entity, flight(entity, each.getValue(), queued.getOrDefault(entity, 0L), null));
    }
    long since = context.clock().instant().minus(ROW_RETENTION).getEpochSecond();
    for (SavedRow row : store.importedRows().rowsEndingAfter(since)) {
      EntityId entity = row.notice().entity();
      FlightViews.Notice notice = live.get(entity);
      long queuedVersion = queued.getOrDefault(entity, 0L);
      long version =
          notice == null
              ? latestVersion(entity, queuedVersion)
              : Math.max(notice.version(), queuedVersion);
      if (row.notice().version() <= version) {
        flights.put(entity, flight(entity, notice, queuedVersion, row));
      }
    }
    return List.copyOf(flights.values());
  }

  private DeclaredFlight flight(
      EntityId entity,
      FlightViews.@Nullable Notice notice,
      long queuedVersion,
      @Nullable SavedRow row)
      throws IOException {
    long version = notice == null ? 0 : notice.version();
    Displacement moved =
        version <= 1
            ? Displacement.NONE
            : store.moveRestrictions().totalDisplacement(new NoticeRef(entity, version));
    return new DeclaredFlight(
        entity.hex(),
        NoticeText.shortReference(entity),
        notice,
        queuedVersion > version,
        row == null ? null : JsonMapper.shared().readValue(row.json(), FlightRow.class),
        row != null && row.nextEnteredVersion() > 0 && row.nextEnteredVersion() <= version,
        moved.feet(),
        moved.us() / 1_000_000,
        notice == null
            ? store
                .ownAirspace(new NoticeRef(entity, latestVersion(entity, queuedVersion)))
                .isBroad()
            : notice.broad() != null,
        notice == null
            ? null
            : notices
                .plannedFlight(new NoticeRef(entity, notice.version()))
                .filter(EnteredFlight::isRoute)
                .orElse(null));
  }

  /** Returns the last version of a flight that has ended, or is not recorded yet. */
  private long latestVersion(EntityId entity, long queuedVersion) {
    return Math.max(
        queuedVersion,
        context.read(
            state -> state.notices().findEnded(entity).map(EndedNotice::version).orElse(0L)));
  }

  /**
   * Carries out the selected decisions. The lock makes a repeated request wait for the first one,
   * so that its review finds the rows unchanged.
   */
  synchronized Reply declare(Supplier<List<RowDecision>> decisions, List<String> keys) {
    Set<String> selected = new HashSet<>(keys);
    List<RowDecision> chosen = new ArrayList<>();
    List<Request> requests = new ArrayList<>();
    Set<String> unchangedRows = new HashSet<>();
    InputReader input = context.inputReader();
    for (RowDecision each : decisions.get()) {
      if (each.change() == RowChange.UNCHANGED) {
        unchangedRows.add(rowPart(each.key()));
      } else if (each.change() != RowChange.INVALID && selected.remove(each.key())) {
        chosen.add(each);
        requests.add(each.request(input).orElseThrow());
      }
    }
    if (keys.isEmpty() || !selected.stream().allMatch(k -> unchangedRows.contains(rowPart(k)))) {
      return Reply.refused(
          RefusalCodes.IMPORT_NOT_SEEN,
          Sentence.of(keys.isEmpty() ? "import.none-chosen" : "import.changed"));
    }
    List<Reply> replies =
        new BulkDeclaration(context.statements(), planning, notices)
            .executeRequests(
                requests,
                this::endOrAmend,
                (index, notice) -> saveRow(notice, requests.get(index), chosen.get(index)));
    List<Sentence> refusals = new ArrayList<>();
    for (int i = 0; i < replies.size(); i++) {
      if (!replies.get(i).done()) {
        refusals.add(
            Sentence.of("import.item-refused", chosen.get(i).cell(), replies.get(i).sentence()));
      }
    }
    Sentence result =
        context
            .withProfileNote(
                Sentence.of("import.sent", chosen.size() - refusals.size(), chosen.size()))
            .followedBy(Sentence.join(" ", refusals.stream().limit(QUOTED_REFUSALS_MAX).toList()));
    boolean queued = replies.stream().anyMatch(each -> each.state() == Reply.State.QUEUED);
    return refusals.isEmpty()
        ? Reply.ok(result).withState(queued ? Reply.State.QUEUED : Reply.State.RECORDED, result)
        : Reply.refused(RefusalCodes.IMPORT_INCOMPLETE, result);
  }

  private Reply endOrAmend(Request request) {
    return request instanceof NoticeRequest.Declare amendment
        ? planning.declare(amendment)
        : notices.changeState((NoticeRequest.ChangeState) request);
  }

  private void saveRow(NoticeRef notice, Request request, RowDecision decision) {
    FlightRow row = decision.rowToSave();
    JsonMapper json = JsonMapper.shared();
    var declared = (NoticeRequest.Declare) request;
    boolean isBroad =
        declared.broad() == null
            ? planning.isBroadUnlessChosen(declared.entity())
            : declared.broad();
    try {
      store
          .importedRows()
          .save(
              notice,
              row.end().getEpochSecond(),
              json.writeValueAsString(request),
              json.writeValueAsString(row),
              isBroad);
    } catch (IOException e) {
      throw diskFailure(e);
    }
  }

  private static String rowPart(String key) {
    return key.substring(0, key.indexOf('.') + 1);
  }

  private static EntityId entityId(String hex) {
    return new EntityId(HexFormat.of().parseHex(hex));
  }

  private static RefusedException diskFailure(IOException e) {
    return new RefusedException(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
  }
}
