package hotline.node.service.traffic;

import hotline.airspace.typed.TypedHeight;
import hotline.alarms.TitleNames;
import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.NoticeRequest;
import hotline.api.request.StripRequest;
import hotline.api.view.NoticeStatus;
import hotline.api.view.StripViews;
import hotline.api.view.StripViews.AircraftDanger;
import hotline.api.view.StripViews.AircraftStrip;
import hotline.api.view.StripViews.Concern;
import hotline.api.view.traffic.TrackEmergency;
import hotline.line.body.NoticeState;
import hotline.line.terms.LevelBand;
import hotline.node.base.Micros;
import hotline.node.service.common.AircraftText;
import hotline.node.service.conflict.ArrangementCall;
import hotline.node.service.notice.NoticeService;
import hotline.node.watch.WatchContext;
import hotline.node.watch.alert.DangerItems;
import hotline.node.watch.alert.DangerRecorder;
import hotline.node.watch.feed.LiveTraffic;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.danger.AircraftCondition;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerKind;
import hotline.safetynet.flight.AircraftChecks;
import hotline.safetynet.flight.BindingArrangements;
import hotline.safetynet.flight.BreachCheck;
import hotline.safetynet.flight.Deviation;
import hotline.safetynet.flight.LevelCheck;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.flight.Strips;
import hotline.text.Sentence;
import hotline.traffic.track.LostContact;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows the strips of this party's aircraft and their dangers, and releases aircraft. What the
 * to-do list reads never waits for the record or the disk. This class is thread-safe.
 */
public final class StripService {
  private static final Logger LOG = LoggerFactory.getLogger(StripService.class);
  private static final int NAMED_IN_REPLY_MAX = 16;

  private static final Comparator<Strip> MOST_PRESSING_FIRST =
      Comparator.comparing((Strip each) -> !each.isMissing())
          .thenComparing(each -> each.state() != Strip.State.AIRBORNE)
          .thenComparing(each -> each.state() != Strip.State.NOT_SEEN)
          .thenComparing(Strip::state)
          .thenComparingLong(Strip::number);

  private final WatchContext context;
  private final LiveTraffic traffic;
  private final SafetyNet net;
  private final DangerRecorder recorder;
  private final MessageDesk desk;
  private final Supplier<ConformanceService.Storage> storage;

  /**
   * Creates the service.
   *
   * @param storage throws an exception while the record is unavailable
   */
  public StripService(
      WatchContext context,
      LiveTraffic traffic,
      DangerRecorder recorder,
      MessageDesk desk,
      Supplier<ConformanceService.Storage> storage) {
    this.context = context;
    this.traffic = traffic;
    net = traffic.net();
    this.recorder = recorder;
    this.desk = desk;
    this.storage = storage;
  }

  /** A node without a feed reads its flights only when it is asked for the strips. */
  List<AircraftStrip> strips() {
    if (!traffic.isStarted() && context.isCurrent()) {
      storage.get().publisher().start();
      storage.get().publisher().refresh();
      traffic.updateStripsWithoutFeeds(context.config().traffic());
    }
    return views(_ -> true);
  }

  List<AircraftStrip> watchedAircraftOf(String flight) {
    return views(
        each -> each.state().mayBeFlying() && !each.isReleased() && flight.equals(each.flight()));
  }

  private List<AircraftStrip> views(Predicate<Strip> filter) {
    Strips strips = net.strips();
    List<Strip> chosen =
        strips.all().stream()
            .map(Strips.Followed::strip)
            .filter(filter)
            .sorted(MOST_PRESSING_FIRST)
            .toList();
    return chosen.isEmpty()
        ? List.of()
        : chosen.stream().map(new StripViewBuilder(context, strips)::toView).toList();
  }

  StripViews.Attention needingAttention() {
    // The feeds may have been removed from the settings while an aircraft was flying.
    if (!traffic.isStarted() && net.stripBoard().hasSeenAircraft()) {
      traffic.updateStripsWithoutFeeds(context.config().traffic());
    }
    Strips strips = net.strips();
    var builder = new StripViewBuilder(context, strips);
    Map<Long, AircraftStrip> seen = new LinkedHashMap<>();
    Map<String, AircraftStrip> offers = new LinkedHashMap<>();
    List<AircraftStrip> expectedLosses = new ArrayList<>();
    List<AircraftStrip> unlocated = new ArrayList<>();
    for (Strips.Followed each : strips.all()) {
      Strip strip = each.strip();
      if (strip.seen() == null) {
        continue;
      }
      AircraftStrip view = builder.toView(strip);
      seen.put(strip.number(), view);
      if (view.offer() != null) {
        offers.putIfAbsent(strip.flight(), view);
      }
      if (strip.expectedLoss() != null && !builder.isAtDeclaredStop(strip)) {
        expectedLosses.add(view);
      }
      if (strip.state() == Strip.State.EXPECTED
          && strip.seen().onGround()
          && strip.seen().fix() == null
          && builder.activeFlightsOf(strip).findAny().isPresent()) {
        unlocated.add(view);
      }
    }
    Map<Long, Deviation> deviations = net.picture().flights().deviationsByStrip();
    List<AircraftDanger> dangers = new ArrayList<>();
    for (Danger each :
        net.dangers().stream()
            .filter(one -> one.kind().concernsOneAircraft() && !one.hasEnded())
            .toList()) {
      AircraftStrip aircraft = seen.get(AircraftChecks.stripOf(each));
      if (aircraft != null) {
        dangers.add(
            toView(
                each,
                aircraft,
                deviations.get(aircraft.number()),
                net.levels().get(aircraft.number()),
                context.flights().arrangements()));
      }
    }
    return new StripViews.Attention(
        context.party(), dangers, expectedLosses, List.copyOf(offers.values()), unlocated);
  }

  static AircraftDanger toView(
      Danger danger,
      AircraftStrip aircraft,
      @Nullable Deviation deviation,
      LevelCheck.@Nullable Result levels,
      BindingArrangements arrangements) {
    AircraftCondition condition = Objects.requireNonNull(danger.facts().condition());
    String detail = condition.detail();
    Concern concern =
        switch (danger.kind()) {
          case AIRCRAFT_LOSS -> Concern.LOSS;
          case DEVIATION -> Concern.DEVIATION;
          case OTHER_LEVELS -> Concern.OTHER_LEVELS;
          case ARRANGEMENT_BREACH -> Concern.ARRANGEMENT_BREACH;
          default ->
              detail.startsWith(AircraftChecks.ADVISORY) ? Concern.ADVISORY : Concern.EMERGENCY;
        };
    boolean concernsFlight = concern == Concern.LOSS || concern == Concern.DEVIATION;
    NoticeState proposal =
        deviation == null || !concernsFlight ? null : deviation.status().proposal();
    LostContact loss = condition.lostContact();
    String cause =
        loss != null
            ? danger
                .lossCause()
                .orElseGet(() -> AircraftChecks.outageCause(loss.source(), loss.sinceUs()))
            : danger.kind() != DangerKind.EMERGENCY && !detail.isEmpty() ? detail : null;
    return new AircraftDanger(
        concern,
        DangerItems.occurrenceOf(danger).key(),
        cause,
        detail.equals(AircraftChecks.ADVISORY_IN_ALERT),
        aircraft,
        concern == Concern.EMERGENCY ? TrackEmergency.valueOf(detail) : null,
        deviation == null ? null : deviation.status().notice().entity().hex(),
        proposal == null ? null : NoticeStatus.valueOf(proposal.name()),
        concern == Concern.ARRANGEMENT_BREACH && aircraft.state() != StripViews.StripState.NOT_SEEN
            ? describeBreach(condition, arrangements)
            : describe(concern, aircraft, deviation, levels));
  }

  private static Sentence describeBreach(
      AircraftCondition breach, BindingArrangements arrangements) {
    return arrangements
        .find(BreachCheck.arrangementOf(breach))
        .map(each ->
            Sentence.of(
                "todo.aircraft.breach.why", ArrangementCall.of(each.arrangement(), each.flight())))
        .orElseGet(() -> Sentence.of("todo.aircraft.breach.unknown"));
  }

  private static Sentence describe(
      Concern concern,
      AircraftStrip aircraft,
      @Nullable Deviation deviation,
      LevelCheck.@Nullable Result levels) {
    if (aircraft.state() == StripViews.StripState.NOT_SEEN || concern == Concern.LOSS) {
      return aircraft.words().followedBy(Sentence.of("todo.aircraft.lost.why"));
    }
    if (concern == Concern.OTHER_LEVELS) {
      return describeLevels(levels);
    }
    if (concern != Concern.DEVIATION) {
      return concern == Concern.EMERGENCY
          ? Sentence.of("todo.emergency.why")
          : Sentence.of("todo.aircraft.advisory.why");
    }
    return deviation == null
        ? aircraft.words()
        : switch (deviation.verdict()) {
          case SEEMS_OUTSIDE -> Sentence.of("todo.aircraft.seems-outside");
          case OUTSIDE_NOT_ACTIVE -> Sentence.of("todo.aircraft.outside-not-active");
          case NONE, UNDECIDED, OUTSIDE ->
              ConformanceService.describeConformance(deviation.status(), null);
        };
  }

  private static Sentence describeLevels(LevelCheck.@Nullable Result levels) {
    if (!(levels instanceof LevelCheck.InOtherLevels found)) {
      return Sentence.of("todo.aircraft.levels.unknown");
    }
    String level = TypedHeight.flightLevel(Math.round(found.pressureFt() / 100.0));
    return Sentence.of("todo.aircraft.levels.why", level, TitleNames.party(found.owner()))
        .followedBy(
            found.ownBands().isEmpty()
                ? Sentence.of("todo.aircraft.levels.none")
                : Sentence.of(
                    "todo.aircraft.levels.ours",
                    found.ownBands().stream().map(LevelBand::toString).toList()))
        .followedBy(Sentence.of("todo.aircraft.levels.action"));
  }

  List<StripViews.StripRelease> releases() {
    return recorder.releases().stream()
        .map(each ->
            new StripViews.StripRelease(
                AircraftText.toInstant(each.atUs()),
                each.officer(),
                each.strip().number(),
                StripViewBuilder.nameOf(context, each.strip()),
                StripViews.StripState.valueOf(each.strip().state().name()),
                each.strip().flight()))
        .toList();
  }

  /** Executes a request. Only the end of a flight needs the record. */
  public Reply submit(StripRequest request) {
    return switch (request) {
      case StripRequest.Release(List<Long> numbers, String post, String officer) -> {
        Set<Long> wanted = Set.copyOf(numbers);
        yield replyTo(release(each -> wanted.contains(each.number()), post, officer));
      }
      case StripRequest.ReleaseExpected(String post, String officer) -> {
        var builder = new StripViewBuilder(context, net.strips());
        Set<Long> paused =
            net.strips().all().stream()
                .map(Strips.Followed::strip)
                .filter(builder::isAtDeclaredStop)
                .map(Strip::number)
                .collect(Collectors.toSet());
        yield replyTo(
            release(
                each -> each.expectedLoss() != null && !paused.contains(each.number()),
                post,
                officer));
      }
      case StripRequest.EndAndRelease both -> endAndRelease(both);
    };
  }

  private Reply endAndRelease(StripRequest.EndAndRelease request) {
    NoticeService notices = storage.get().notices();
    String flight =
        notices.findLiveNotice(request.entity()).map(each -> each.entity().hex()).orElse("");
    var builder = new StripViewBuilder(context, net.strips());
    Set<Long> wanted =
        net.strips().all().stream()
            .map(Strips.Followed::strip)
            .filter(
                each -> request.strips().contains(each.number()) && flight.equals(each.flight()))
            .filter(each -> builder.activeFlightsOf(each).allMatch(flight::equals))
            .map(Strip::number)
            .collect(Collectors.toSet());
    Reply ended =
        notices.changeState(
            new NoticeRequest.ChangeState(request.entity(), NoticeStatus.ENDED, request.version()));
    if (!ended.done()) {
      return ended;
    }
    List<String> names =
        release(each -> wanted.contains(each.number()), request.post(), request.officer());
    return names.isEmpty()
        ? ended
        : ended
            .withState(ended.state(), ended.sentence().followedBy(describeRelease(names)))
            .withStorage(recorder.storeNow());
  }

  /** Releases strips, and returns the names of their aircraft. */
  private List<String> release(Predicate<Strip> which, String post, String requestedOfficer) {
    String officer = desk.resolveOfficer(post, requestedOfficer);
    List<Strip> released =
        net.stripBoard().release(which, officer, Micros.fromInstant(context.clock().instant()));
    for (Strip each : released) {
      LOG.atInfo()
          .addKeyValue("strip", each.number())
          .addKeyValue("state", each.state())
          .log("an officer has released an aircraft");
    }
    if (!released.isEmpty()) {
      traffic.updateStripsWithoutFeeds(context.config().traffic());
      context.changes().increment();
    }
    return released.stream().map(each -> StripViewBuilder.nameOf(context, each)).toList();
  }

  private Reply replyTo(List<String> names) {
    if (names.isEmpty()) {
      return Reply.refused(RefusalCodes.STRIP_UNKNOWN, Sentence.of("strip.reply.unknown"));
    }
    return Reply.ok(describeRelease(names)).withStorage(recorder.storeNow());
  }

  private static Sentence describeRelease(List<String> names) {
    return names.size() > NAMED_IN_REPLY_MAX
        ? Sentence.of("strip.reply.released.many", names.size())
        : Sentence.of("strip.reply.released", names);
  }
}
