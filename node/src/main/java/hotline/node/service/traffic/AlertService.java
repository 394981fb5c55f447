package hotline.node.service.traffic;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.query.AlertApi;
import hotline.api.request.AlertRequest;
import hotline.api.view.MessagingViews;
import hotline.api.view.traffic.AdviceEffect;
import hotline.api.view.traffic.AlertAlarm;
import hotline.api.view.traffic.AlertCause;
import hotline.api.view.traffic.AlertHeights;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.AlertViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.alert.AlertTracker;
import hotline.node.alert.TrackedAlert;
import hotline.node.config.AlertConfig;
import hotline.node.details.DetailExchange;
import hotline.node.feed.LiveTraffic;
import hotline.node.service.common.AircraftText;
import hotline.node.service.common.PlaceText;
import hotline.node.service.common.ViewContext;
import hotline.node.service.message.MessageService;
import hotline.node.service.message.MessageViews;
import hotline.node.service.message.WatchService;
import hotline.text.Sentence;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Advice;
import hotline.traffic.watch.AircraftAdvice;
import hotline.traffic.watch.Approach;
import hotline.traffic.watch.Scene;
import hotline.traffic.watch.Situation;
import hotline.traffic.watch.Surroundings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Handles alerts about live traffic. It builds their views, including the advised manoeuvres,
 * records acknowledgements, and has {@link AlertWarnings} warn the other parties.
 */
public final class AlertService implements AlertApi {
  private static final int ALERTS_PER_REQUEST_MAX = 10_000;

  /** The largest difference of velocities at which two aircraft may be joining a formation. */
  private static final int JOINING_SPEED_MAX_KNOTS = 150;

  private final ViewContext context;
  private final LiveTraffic traffic;
  private final TrafficService trafficService;
  private final AlertTracker alertTracker;
  private final MessageService messageService;
  private final MessageViews messageViews;
  private final WatchService watchService;
  private final ManoeuvreNoticeFinder manoeuvreNoticeFinder;
  private final Surroundings surroundings;
  private final CoordinatedAdvice coordinatedAdvice;
  private final AlertConfig alertConfig;
  private final AlertWarnings warnings;

  public AlertService(
      ViewContext context,
      DetailExchange detailExchange,
      LiveTraffic traffic,
      TrafficService trafficService,
      AlertTracker alertTracker,
      MessageService messageService,
      MessageViews messageViews,
      WatchService watchService) {
    this.context = context;
    this.traffic = traffic;
    this.trafficService = trafficService;
    this.alertTracker = alertTracker;
    this.messageService = messageService;
    this.messageViews = messageViews;
    this.watchService = watchService;
    manoeuvreNoticeFinder = new ManoeuvreNoticeFinder(context, detailExchange);
    alertConfig = context.config().traffic().alerts();
    surroundings = new NodeSurroundings(context, traffic, manoeuvreNoticeFinder);
    coordinatedAdvice = new CoordinatedAdvice(traffic, alertTracker, surroundings);
    warnings =
        new AlertWarnings(context.clock(), traffic, alertTracker, messageService, this::alert);
    boolean warnsAutomatically =
        alertConfig.warn() == AlertConfig.WarningSender.AUTOMATIC && context.isParty();
    alertTracker.setOpenAlertsListener(openAlerts -> {
      if (warnsAutomatically) {
        warnings.sendAutomaticWarnings(openAlerts);
      }
      coordinatedAdvice.review(openAlerts);
    });
  }

  @Override
  public List<TrafficViews.Alert> alerts(boolean includeEnded) {
    Map<String, Track> tracks = tracksById();
    return traffic.latestSnapshot().situations().stream()
        .filter(each ->
            includeEnded || each.state() != Situation.State.PAST || hasEndedUnacknowledged(each))
        .sorted(
            Comparator.comparing(each ->
                trafficService.isOwnAircraft(each.first(), tracks)
                    == trafficService.isOwnAircraft(each.second(), tracks)))
        .map(each -> toView(trackedAlertFor(each), tracks))
        .toList();
  }

  private boolean hasEndedUnacknowledged(Situation situation) {
    return trackedAlertFor(situation).alarm() != AlertAlarm.ACCEPTED;
  }

  /**
   * Returns the tracked alert for a current, predicted or past loss of separation. If the alert
   * tracker has not seen that situation yet, returns a new, unacknowledged alert.
   */
  private TrackedAlert trackedAlertFor(Situation situation) {
    return alertTracker
        .alert(alertTracker.alertNumberOf(situation))
        .map(each -> each.withSituation(situation))
        .orElseGet(() ->
            new TrackedAlert(
                alertTracker.alertNumberOf(situation),
                situation,
                situation.state() == Situation.State.CURRENT,
                null,
                null,
                null));
  }

  private Map<String, Track> tracksById() {
    Map<String, Track> all = new HashMap<>();
    traffic.latestSnapshot().tracks().forEach(each -> all.put(each.id(), each));
    return all;
  }

  private TrafficViews.Alert toView(TrackedAlert trackedAlert, Map<String, Track> tracks) {
    Situation situation = trackedAlert.situation();
    return new TrafficViews.Alert(
        trackedAlert.number(),
        AlertState.valueOf(situation.state().name()),
        trafficService.aircraftView(situation.first(), tracks),
        trafficService.aircraftView(situation.second(), tracks),
        AlertCause.valueOf(situation.cause().name()),
        AircraftText.toInstant(situation.firstUs()),
        AircraftText.toInstant(situation.lastUs()),
        AircraftText.toInstant(situation.beginsUs()),
        situation.closestMm(),
        situation.closestFt(),
        officerActionsView(trackedAlert),
        AlertHeights.valueOf(situation.heights().name()),
        AlertEndings.closestApproach(situation),
        AlertEndings.toView(situation.lostContact(), tracks),
        findJoinable(situation, tracks));
  }

  /**
   * Returns the track that an officer can add to the formation of our aircraft in this alert, or
   * null. Only an aircraft with nearly the same velocity qualifies.
   */
  private @Nullable String findJoinable(Situation situation, Map<String, Track> tracks) {
    Track first = tracks.get(situation.first());
    Track second = tracks.get(situation.second());
    if (situation.state() == Situation.State.PAST
        || first == null
        || second == null
        || first.state() != Track.State.LIVE
        || second.state() != Track.State.LIVE
        || !(traffic.isOwnAircraft(first) || traffic.isOwnAircraft(second))
        || traffic.ownFormations().stream()
            .anyMatch(each -> each.contains(first.mainId()) && each.contains(second.mainId()))
        || relativeSpeedKnots(first, second) > JOINING_SPEED_MAX_KNOTS) {
      return null;
    }
    return traffic.isOwnAircraft(first) ? second.id() : first.id();
  }

  /** Returns the difference of the reported velocities, or 0 if one is not reported. */
  private static double relativeSpeedKnots(Track first, Track second) {
    Integer oneSpeed = first.speedMilliknots();
    Integer otherSpeed = second.speedMilliknots();
    Integer oneTrack = first.trackMillidegrees();
    Integer otherTrack = second.trackMillidegrees();
    if (oneSpeed == null || otherSpeed == null || oneTrack == null || otherTrack == null) {
      return 0;
    }
    double angle = Math.toRadians((oneTrack - otherTrack) / 1e3);
    return Math.hypot(oneSpeed - otherSpeed * Math.cos(angle), otherSpeed * Math.sin(angle)) / 1e3;
  }

  private TrafficViews.Life officerActionsView(TrackedAlert trackedAlert) {
    TrackedAlert.OfficerAction accepted = trackedAlert.accepted();
    TrackedAlert.OfficerAction nuisance = trackedAlert.nuisance();
    TrackedAlert.SentWarning warned = trackedAlert.warned();
    Optional<MessagingViews.Delivery> delivery =
        Optional.ofNullable(warned)
            .flatMap(each -> messageViews.message(each.message()))
            .map(MessagingViews.Message::delivery);
    return new TrafficViews.Life(
        trackedAlert.alarm(),
        accepted == null ? null : accepted.at(),
        accepted == null ? null : accepted.by(),
        nuisance == null ? null : nuisance.at(),
        nuisance == null ? null : nuisance.by(),
        warned == null ? null : warned.at(),
        warned == null ? null : warned.by(),
        warned == null ? null : warned.message(),
        delivery.map(MessagingViews.Delivery::accepted).orElse(null),
        delivery.map(MessagingViews.Delivery::acceptedBy).orElse(null));
  }

  @Override
  public Optional<AlertViews.Detail> alert(long alertNumber) {
    LiveTraffic.TrafficSnapshot snapshot = traffic.latestSnapshot();
    Optional<TrackedAlert> known =
        snapshot.situations().stream()
            .filter(each -> alertTracker.alertNumberOf(each) == alertNumber)
            .findFirst()
            .map(this::trackedAlertFor);
    if (known.isEmpty()) {
      return Optional.empty();
    }
    Map<String, Track> tracks = tracksById();
    Situation situation = known.get().situation();
    TrafficViews.Alert alert = toView(known.get(), tracks);
    Track first = tracks.get(situation.first());
    Track second = tracks.get(situation.second());
    Scene scene = traffic.scene();
    boolean ended = situation.state() == Situation.State.PAST;
    Optional<Approach> approach = scene.approach(situation.first(), situation.second());
    List<AircraftAdvice> coordinated = ended ? List.of() : coordinatedAdvice.adviceFor(situation);
    List<AircraftAdvice> forOwnAircraft =
        coordinated.stream()
            .filter(each -> trafficService.isOwnAircraft(each.aircraft(), tracks))
            .filter(each -> !scene.isDoubtful(each.aircraft()))
            .toList();
    return Optional.of(
        new AlertViews.Detail(
            alert,
            AircraftText.toInstant(snapshot.nowUs()),
            approach.map(AlertService::toView).orElse(null),
            first == null ? null : TrafficService.toTrackView(first, snapshot.nowUs()),
            describePosition(first),
            second == null ? null : TrafficService.toTrackView(second, snapshot.nowUs()),
            describePosition(second),
            ended
                ? List.of()
                : scene.advice(situation.first(), situation.second()).stream()
                    .filter(each ->
                        each.levelFt() >= Surroundings.BLIND_DESCENT_FLOOR_FT
                            || !surroundings.isBlindDescent(each))
                    .map(each -> toAdviceView(each, AdviceText.describe(each, surroundings), scene))
                    .sorted(Comparator.comparing(each -> !each.solvesWithoutSideEffects()))
                    .toList(),
            AlertText.draftWarning(
                    situation,
                    approach,
                    first,
                    second,
                    forOwnAircraft,
                    context.terms(),
                    alertConfig)
                .orElse(null),
            AlertText.radioFrequencies(context.terms()),
            buildTimeline(alert, known.get()),
            coordinated.stream().map(each -> toView(each, scene)).toList(),
            AlertText.minimaBetween(first, second, context.terms(), context.config().traffic())));
  }

  private AlertViews.Coordinated toView(AircraftAdvice advice, Scene scene) {
    Sentence words = AdviceText.describe(advice, surroundings);
    Advice outcome = advice.outcome();
    return new AlertViews.Coordinated(
        advice.aircraft(),
        words == null || outcome == null ? null : toAdviceView(outcome, words, scene),
        AircraftText.toInstant(advice.sinceUs()),
        AdviceText.describeWithdrawn(advice),
        AdviceText.describeCaution(advice));
  }

  private static AlertViews.Approach toView(Approach approach) {
    return new AlertViews.Approach(
        AircraftText.toInstant(approach.atUs()), approach.horizontalMm(), approach.verticalFt());
  }

  private @Nullable Sentence describePosition(@Nullable Track track) {
    Place place = track == null ? null : track.place();
    return place == null
        ? null
        : PlaceText.describePosition(ManoeuvreNoticeFinder.toPosition(place), context.terms())
            .text();
  }

  private AlertViews.Advice toAdviceView(Advice advice, Sentence words, Scene scene) {
    ManoeuvreNoticeFinder.EnteredNotices found =
        manoeuvreNoticeFinder.findEnteredNotices(advice, scene.isGeometricOnly(advice.aircraft()));
    return new AlertViews.Advice(
        advice.aircraft(),
        words,
        AdviceEffect.valueOf(advice.effect().name()),
        advice.meets(),
        Stream.concat(
                found.notices().stream(),
                found.keepOuts().stream().map(each -> each.party() + " KEEP OUT").distinct())
            .toList(),
        found.possible());
  }

  private static List<AlertViews.Event> buildTimeline(
      TrafficViews.Alert alert, TrackedAlert trackedAlert) {
    List<AlertViews.Event> all = new ArrayList<>();
    addEventIfPresent(
        all,
        alert.raised(),
        Sentence.of(
            "alert.event.raised",
            Sentence.displayNameOf("alert.cause", trackedAlert.situation().cause())));
    if (trackedAlert.wasCurrent()) {
      addEventIfPresent(all, alert.begins(), Sentence.of("alert.event.lost"));
    }
    TrafficViews.Life actions = alert.life();
    addEventIfPresent(
        all, actions.accepted(), Sentence.of("alert.event.accepted", actions.acceptedBy()));
    addEventIfPresent(
        all,
        actions.warned(),
        AlertWarnings.AUTOMATIC_SENDER_NAME.equals(actions.warnedBy())
            ? Sentence.of("alert.event.warned-itself")
            : Sentence.of("alert.event.warned", actions.warnedBy()));
    addEventIfPresent(
        all,
        actions.warningAccepted(),
        Sentence.of("alert.event.warning-accepted", actions.warningAcceptedBy()));
    addEventIfPresent(
        all, actions.nuisance(), Sentence.of("alert.event.nuisance", actions.nuisanceBy()));
    if (trackedAlert.situation().state() == Situation.State.PAST) {
      addEventIfPresent(
          all,
          alert.last(),
          Sentence.of(
              alert.contactLost() == null ? "alert.event.past" : "alert.event.contact-lost"));
    }
    all.sort(Comparator.comparing(AlertViews.Event::at));
    return all;
  }

  private static void addEventIfPresent(
      List<AlertViews.Event> events, @Nullable Instant at, Sentence description) {
    if (at != null) {
      events.add(new AlertViews.Event(at, description));
    }
  }

  @Override
  public AlertViews.Counts alertCounts() {
    AlertTracker.AlertStatistics counts = alertTracker.readStatistics();
    return new AlertViews.Counts(
        counts.since(),
        counts.raised(),
        counts.lost(),
        counts.nuisance(),
        counts.lastHour(),
        counts.lastTenMinutes(),
        alertTracker.alertsByNumber().stream()
            .filter(each -> each.alarm() != AlertAlarm.ACCEPTED)
            .count());
  }

  public Reply submit(AlertRequest request, ConformanceService conformance) {
    return switch (request) {
      case AlertRequest.Join(long alertNumber, String post, String officer) ->
          join(alertNumber, watchService.resolveOfficer(post, officer), conformance);
      case AlertRequest.Accept(var alertNumbers, String post, String officer) ->
          acknowledgeAlerts(alertNumbers, watchService.resolveOfficer(post, officer));
      case AlertRequest.Nuisance(long alertNumber, boolean nuisance, String post, String officer) ->
          markNuisance(alertNumber, nuisance, watchService.resolveOfficer(post, officer));
      case AlertRequest.Warn(long alertNumber, String post, String officer) ->
          messageService.sendAndReportDelivery(() ->
              warnings.sendWarning(alertNumber, watchService.resolveOfficer(post, officer), false));
    };
  }

  private Reply acknowledgeAlerts(List<Long> alertNumbers, String officer) {
    if (alertNumbers.isEmpty() || alertNumbers.size() > ALERTS_PER_REQUEST_MAX) {
      return Reply.refused(
          RefusalCodes.NOT_UNDERSTOOD,
          Sentence.of("alert.reply.name-them", ALERTS_PER_REQUEST_MAX));
    }
    int acknowledgedCount = alertTracker.acknowledge(alertNumbers, officer);
    return acknowledgedCount == 0
        ? unknownAlertRefusal()
        : Reply.ok(
            acknowledgedCount == 1
                ? Sentence.of("alert.reply.accepted")
                : Sentence.of("alert.reply.all-accepted", acknowledgedCount));
  }

  private Reply join(long alertNumber, String officer, ConformanceService conformance) {
    List<Situation> open =
        traffic.latestSnapshot().situations().stream()
            .filter(each -> each.state() != Situation.State.PAST)
            .toList();
    Map<String, Track> tracks = tracksById();
    UnaryOperator<String> mainId = id -> tracks.containsKey(id) ? tracks.get(id).mainId() : id;
    BiConsumer<String, Set<String>> acknowledge =
        (member, others) -> {
          List<Long> numbers = new ArrayList<>();
          for (Situation each : open) {
            List<String> pair = List.of(mainId.apply(each.first()), mainId.apply(each.second()));
            if (pair.contains(member) && others.contains(pair.get(1 - pair.indexOf(member)))) {
              numbers.add(alertTracker.alertNumberOf(each));
            }
          }
          int _ = alertTracker.acknowledge(numbers, officer);
        };
    return open.stream()
        .filter(each -> alertTracker.alertNumberOf(each) == alertNumber)
        .findFirst()
        .map(each ->
            conformance.join(mainId.apply(each.first()), mainId.apply(each.second()), acknowledge))
        .orElseGet(AlertService::unknownAlertRefusal);
  }

  private Reply markNuisance(long alertNumber, boolean isNuisance, String officer) {
    return alertTracker.markNuisance(alertNumber, officer, isNuisance)
        ? Reply.ok(
            isNuisance
                ? Sentence.of("alert.reply.nuisance")
                : Sentence.of("alert.reply.no-nuisance"))
        : unknownAlertRefusal();
  }

  static Reply unknownAlertRefusal() {
    return Reply.refused(RefusalCodes.ALERT_UNKNOWN, Sentence.of("alert.reply.unknown"));
  }
}
