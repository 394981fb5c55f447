package hotline.node.service.guidance;

import hotline.airspace.AgreedMinima;
import hotline.alarms.TitleNames;
import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.query.GuidanceApi;
import hotline.api.query.NodeQueries;
import hotline.api.request.NoticeRequest;
import hotline.api.view.BroadViews;
import hotline.api.view.FlightObstacle;
import hotline.api.view.LevelFinding;
import hotline.api.view.NoticePreview;
import hotline.flight.FlightAirspace;
import hotline.flight.FlownRoute;
import hotline.flight.life.FlightPhase;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.BoundedMap;
import hotline.node.base.ChangeCounter;
import hotline.node.base.Micros;
import hotline.node.own.FlightChangeStore;
import hotline.node.own.PilotInstructionStore;
import hotline.node.own.PrivateStore;
import hotline.node.service.change.UntoldChanges;
import hotline.node.service.common.FlightTimes;
import hotline.node.service.common.KeepOutCrossing;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ViewContext;
import hotline.node.service.declare.PlanningService;
import hotline.node.service.notice.DraftedFlight;
import hotline.node.service.notice.NoticeService;
import hotline.node.watch.keepout.KeepOutObstacle;
import hotline.text.Sentence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Answers the queries of {@link GuidanceApi}, adds a flight's obstacles to its preview, and stores
 * the confirmations that pilots have been told. This class is thread-safe.
 */
public final class GuidanceService implements GuidanceApi, NodeQueries.NoticePreviewQueries {
  private static final int COMPARED_VERSIONS_MAX = 20;
  private static final String CHANGE_ID_INFIX = ".change-";
  private static final int CACHED_RESULTS_MAX = 20_000;

  /**
   * How long a start is still read out. <i>Ready</i> activates a flight before its pilot is told.
   */
  private static final long START_SPOKEN_US = 60_000_000;

  private record Amendments(
      NoticeRef current, long knownVersion, boolean isAirborne, boolean isUnderWay) {}

  private record FlightAndKeepOut(
      NoticeRef flight, KeepOutObstacle keepOut, AgreedMinima minima, long localShiftCount) {}

  private final ViewContext context;
  private final ChangeCounter changes;
  private final PrivateStore store;
  private final NoticeService notices;
  private final PlanningService planning;
  private final ObstacleFinder finder;
  private final LevelFinder levels;

  /** The to-do list asks for the instructions several times a second. */
  private final Map<Amendments, AmendmentWording.Instruction> wordsByAmendments =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_RESULTS_MAX));

  private final Map<FlightAndKeepOut, Long> passedAtUsByPair =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_RESULTS_MAX));

  public GuidanceService(
      ViewContext context,
      ChangeCounter changes,
      PrivateStore store,
      NoticeService notices,
      PlanningService planning) {
    this.context = context;
    this.changes = changes;
    this.store = store;
    this.notices = notices;
    this.planning = planning;
    finder = new ObstacleFinder(context, store, notices.lives());
    levels = new LevelFinder(context, store, finder);
  }

  /** Adds to the preview of a flight its obstacles, and the findings about its levels. */
  public NoticePreview complete(
      NoticePreview preview, DraftedFlight flight, NoticeRequest.Declare request) {
    return preview
        .withObstacles(finder.obstaclesOf(flight, request))
        .withLevels(
            levels.findingOf(flight, request).orElse(null),
            levels.terrainCautionOf(flight, request));
  }

  @Override
  public NoticePreview preview(NoticeRequest.Declare request) {
    DraftedFlight flight = planning.parseDraftFlight(request);
    return complete(planning.preview(flight), flight, request);
  }

  @Override
  public Optional<BroadViews.ExactPreview> previewExact(String id) {
    return planning.previewExact(id);
  }

  @Override
  public boolean isBroadUnlessChosen(@Nullable String amended) {
    return planning.isBroadUnlessChosen(amended);
  }

  /** Previews one of many flights. It omits the blocks, which its conflicts name anyway. */
  public NoticePreview previewWithKeepOuts(NoticeRequest.Declare request) {
    DraftedFlight flight = planning.parseDraftFlight(request);
    return planning
        .preview(flight)
        .withObstacles(finder.keepOutsOf(flight, request))
        .withLevels(
            levels.findingOf(flight, request).orElse(null),
            levels.terrainCautionOf(flight, request));
  }

  @Override
  public List<FlightObstacle> obstacles(String id) {
    Notice flight = notices.findLiveNotice(id).filter(this::isOwn).orElse(null);
    Terms terms = context.terms().orElse(null);
    try {
      return flight == null || terms == null ? List.of() : finder.obstaclesOf(flight, terms);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the volumes of a flight", e);
    }
  }

  @Override
  public List<LevelFinding> levels(String id) {
    Notice flight = notices.findLiveNotice(id).orElse(null);
    Terms terms = context.terms().orElse(null);
    try {
      return flight == null || terms == null
          ? List.of()
          : levels.findingOf(flight, terms).stream().toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the volumes of a flight", e);
    }
  }

  private boolean isOwn(Notice notice) {
    return notice.party().equals(context.party()) && notice.mode() == context.config().mode();
  }

  @Override
  public List<PilotInstruction> pilotInstructions() {
    long nowUs = Micros.fromInstant(context.clock().instant());
    List<PilotInstruction> instructions = new ArrayList<>();
    context.terms().ifPresent(terms -> addKeepOutInstructions(terms, nowUs, instructions));
    store
        .pilotInstructions()
        .untoldAmendments()
        .forEach((entity, untold) ->
            findLive(entity)
                .filter(flight -> flight.version() > untold.knownVersion())
                .filter(flight -> flight.state() != NoticeState.ACCEPTED || nowUs < flight.endUs())
                .ifPresent(flight -> {
                  AmendmentWording.Instruction words =
                      wordsByAmendments.computeIfAbsent(
                          new Amendments(
                              flight.versionRef(),
                              untold.knownVersion(),
                              wasAmendedInFlight(flight),
                              isUnderWay(flight, nowUs)),
                          this::describe);
                  if (!words.written().isEmpty()) {
                    instructions.add(toInstruction(flight, words, null, untold.planned()));
                  }
                }));
    addChangesInFlight(instructions, nowUs);
    // The newest instruction comes first, because its pilot is waiting for it. The sort keys are
    // computed beforehand, so that they cannot change during the sort.
    Map<String, Long> madeAtUsById = new HashMap<>();
    instructions.forEach(each -> madeAtUsById.put(each.id(), madeAtUs(each)));
    instructions.sort(
        Comparator.comparing((PilotInstruction each) -> each.keepOut() == null)
            .thenComparingLong(each -> -madeAtUsById.getOrDefault(each.id(), 0L))
            .thenComparing(PilotInstruction::name)
            .thenComparing(PilotInstruction::id));
    return instructions;
  }

  private void addChangesInFlight(List<PilotInstruction> instructions, long nowUs) {
    store
        .flightChanges()
        .all()
        .forEach((entity, stored) ->
            findLive(entity)
                .filter(flight -> !(notices.lives().phaseOf(flight) instanceof FlightPhase.Landed))
                .map(flight -> UntoldChanges.stillValid(stored, flight, notices, nowUs))
                .filter(FlightChangeStore.Changes::hasPhrase)
                .ifPresent(made -> {
                  var name =
                      new TitleNames.Identifier(
                          store.label(entity).orElseGet(() -> NoticeText.shortReference(entity)));
                  instructions.add(
                      new PilotInstruction(
                          idOf(entity, made),
                          entity.hex(),
                          name.toString(),
                          ChangePhrases.summarise(made, SpokenPlaces.in(context)),
                          null,
                          false,
                          Sentence.join(
                              ", ",
                              List.of(name, ChangePhrases.speak(made, SpokenPlaces.in(context))))));
                }));
  }

  /** An amendment can add a cancellation, and so change the phrase without a further change. */
  private static String idOf(EntityId flight, FlightChangeStore.Changes made) {
    return flight.hex()
        + CHANGE_ID_INFIX
        + made.count()
        + (made.cancelled().isEmpty() ? "" : "-" + made.cancelled().size());
  }

  private void confirmChanges(EntityId flight, String id) throws IOException {
    long nowUs = Micros.fromInstant(context.clock().instant());
    FlightChangeStore.Changes stored = store.flightChanges().of(flight);
    FlightChangeStore.Changes told =
        findLive(flight)
            .map(it -> UntoldChanges.stillValid(stored, it, notices, nowUs))
            .orElse(stored);
    store
        .flightChanges()
        .update(
            flight,
            it ->
                it.equals(stored) && id.equals(idOf(flight, told)) ? told.afterTelling(nowUs) : it);
  }

  /**
   * Returns when a flight was last amended or changed, or 0 for an instruction of a shared card.
   */
  private long madeAtUs(PilotInstruction instruction) {
    if (instruction.keepOut() != null || instruction.planned()) {
      return 0;
    }
    EntityId flight = new EntityId(HexFormat.of().parseHex(instruction.entity()));
    return instruction.id().contains(CHANGE_ID_INFIX)
        ? store.flightChanges().of(flight).madeUs()
        : findLive(flight).map(Notice::saidUs).orElse(0L);
  }

  /** A level that was changed at the take-off is neither a climb nor a descent. */
  private boolean wasAmendedInFlight(Notice flight) {
    return notices.lives().phaseOf(flight).mayHaveLeft()
        && notices.lives().lifeOf(flight.entity()).departureVersion() != flight.version();
  }

  private boolean isUnderWay(Notice flight, long nowUs) {
    if (!notices.lives().phaseOf(flight).mayHaveLeft()) {
      return false;
    }
    FlightAirspace airspace = notices.ownAirspace(flight.versionRef());
    return !airspace.declared().isEmpty()
        && notices.lives().plannedUs(flight, airspace) + START_SPOKEN_US < nowUs;
  }

  private void addKeepOutInstructions(
      Terms terms, long nowUs, List<PilotInstruction> instructions) {
    List<KeepOutObstacle> keepOuts = context.keepOuts().obstacles();
    if (keepOuts.isEmpty()) {
      return;
    }
    AgreedMinima minima = terms.minima();
    List<Notice> flights =
        context.read(state ->
            state.notices().liveNotices().stream()
                .filter(each -> isOwn(each) && FlightTimes.isUnderWayOrImminent(each, nowUs))
                .toList());
    for (Notice flight : flights) {
      for (KeepOutObstacle keepOut : keepOuts) {
        if (!store.pilotInstructions().knowsKeepOut(flight.entity(), keepOut.id())
            && nowUs
                < passedAtUs(
                    new FlightAndKeepOut(
                        flight.versionRef(), keepOut, minima, store.localShiftCount()),
                    terms)) {
          instructions.add(toInstruction(flight, toWords(keepOut, nowUs), keepOut.id(), false));
        }
      }
    }
  }

  /** A pilot does not know a keep-out's name, so the spoken form describes it. */
  private AmendmentWording.Instruction toWords(KeepOutObstacle keepOut, long nowUs) {
    Sentence written =
        Sentence.of("pilot.keep-out", context.keepOuts().nameOf(keepOut.id(), keepOut.party()));
    return new AmendmentWording.Instruction(
        written,
        context
            .keepOuts()
            .labelOf(keepOut.id())
            .map(label -> KeepOutCall.of(label, keepOut.volumes().getFirst().times(), nowUs))
            .orElse(written));
  }

  private long passedAtUs(FlightAndKeepOut pair, Terms terms) {
    Long cached = passedAtUsByPair.get(pair);
    if (cached != null) {
      return cached;
    }
    List<ExactVolume> volumes = notices.ownAirspace(pair.flight()).flown().volumes();
    long passedAtUs = KeepOutCrossing.of(pair.keepOut(), terms).passedAtUs(volumes);
    if (!volumes.isEmpty()) {
      passedAtUsByPair.put(pair, passedAtUs);
    }
    return passedAtUs;
  }

  private Optional<Notice> findLive(EntityId entity) {
    return context.read(state -> state.notices().findLive(entity));
  }

  private PilotInstruction toInstruction(
      Notice flight,
      AmendmentWording.Instruction words,
      @Nullable String keepOut,
      boolean planned) {
    String entity = flight.entity().hex();
    String name =
        store.label(flight.entity()).orElseGet(() -> NoticeText.shortReference(flight.entity()));
    return new PilotInstruction(
        entity + "." + (keepOut == null ? Long.toString(flight.version()) : keepOut),
        entity,
        name,
        words.written(),
        keepOut,
        planned,
        Sentence.join(", ", List.of(new TitleNames.Identifier(name), words.spoken())));
  }

  private AmendmentWording.Instruction describe(Amendments amendments) {
    NoticeRef current = amendments.current();
    long oldest = Math.max(amendments.knownVersion(), current.version() - COMPARED_VERSIONS_MAX);
    List<AmendmentWording.Version> versions = new ArrayList<>();
    for (long version = current.version(); version >= oldest; version--) {
      FlownRoute route =
          notices.ownAirspace(new NoticeRef(current.entity(), version)).planned().flown();
      if (route.volumes().isEmpty()) {
        return AmendmentWording.Instruction.UNSPECIFIC;
      }
      versions.add(
          AmendmentWording.Version.of(
              route, notices.plannedFlight(new NoticeRef(current.entity(), version)).orElse(null)));
    }
    return AmendmentWording.describe(
        versions.getFirst(),
        versions.subList(1, versions.size()),
        amendments.isAirborne()
            ? findLive(current.entity()).map(it -> Micros.toInstant(it.saidUs())).orElse(null)
            : null,
        amendments.isUnderWay(),
        SpokenPlaces.in(context));
  }

  /** Confirms instructions. One that has changed since the officer read it remains listed. */
  public Reply confirm(NoticeRequest.ConfirmInstructions request) {
    Set<String> ids = new HashSet<>(request.ids());
    PilotInstructionStore stored = store.pilotInstructions();
    int count = 0;
    try {
      for (PilotInstruction each : pilotInstructions()) {
        if (ids.contains(each.id())) {
          EntityId flight = new EntityId(HexFormat.of().parseHex(each.entity()));
          String keepOut = each.keepOut();
          if (each.id().contains(CHANGE_ID_INFIX)) {
            confirmChanges(flight, each.id());
          } else if (keepOut == null) {
            long version = Long.parseLong(each.id().substring(each.entity().length() + 1));
            stored.confirmVersion(new NoticeRef(flight, version));
          } else {
            stored.confirmKeepOut(flight, keepOut);
          }
          count++;
        }
      }
      stored.remove(
          stored.flights().stream()
              .filter(each -> findLive(each).isEmpty())
              .collect(Collectors.toSet()));
    } catch (IOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("pilot.not-saved", Sentence.from(e)));
    } finally {
      changes.increment();
    }
    return count == 0
        ? Reply.refused(RefusalCodes.VERSION_OUTDATED, Sentence.of("pilot.outdated"))
        : Reply.ok(Sentence.of("pilot.confirmed"));
  }
}
