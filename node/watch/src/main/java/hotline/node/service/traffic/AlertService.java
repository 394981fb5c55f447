package hotline.node.service.traffic;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.query.AlertApi;
import hotline.api.query.TodoApi;
import hotline.api.request.AlertRequest;
import hotline.api.view.MessagingViews;
import hotline.api.view.traffic.AdviceEffect;
import hotline.api.view.traffic.AlertViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.base.Micros;
import hotline.node.config.AlertConfig;
import hotline.node.message.PlaceText;
import hotline.node.service.common.AircraftText;
import hotline.node.service.message.MessageViews;
import hotline.node.watch.WatchContext;
import hotline.node.watch.alert.DangerItems;
import hotline.node.watch.alert.DangerRecorder;
import hotline.node.watch.alert.LoggedAlert;
import hotline.node.watch.feed.LiveTraffic;
import hotline.safetynet.advice.AlertAdvisor;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerEvent;
import hotline.safetynet.danger.Dangers;
import hotline.safetynet.picture.TrafficPicture;
import hotline.text.Sentence;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Advice;
import hotline.traffic.watch.AircraftAdvice;
import hotline.traffic.watch.Approach;
import hotline.traffic.watch.Scene;
import hotline.traffic.watch.Situation;
import hotline.traffic.watch.Surroundings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Handles alerts about live traffic. It builds their views, including the advised manoeuvres,
 * records acknowledgements, and has {@link AlertWarnings} warn the other parties.
 */
public final class AlertService implements AlertApi {
  private static final int ALERTS_PER_REQUEST_MAX = 10_000;
  private static final Duration ATTENTION_INTERVAL = Duration.ofMillis(500);

  /** The largest difference of velocities at which two aircraft may be joining a formation. */
  private static final int JOINING_SPEED_MAX_KNOTS = 150;

  private final WatchContext context;
  private final LiveTraffic traffic;
  private final DangerRecorder recorder;
  private final Dangers dangers;
  private final MessageDesk desk;
  private final ManoeuvreNoticeFinder manoeuvreNoticeFinder;
  private final Surroundings surroundings;
  private final AlertWarnings warnings;

  /** How far the WARNING about each listed alert had come when the record was last read. */
  private volatile Map<String, MessagingViews.Delivery> deliveriesByWarningId = Map.of();

  public AlertService(
      WatchContext context, LiveTraffic traffic, DangerRecorder recorder, MessageDesk desk) {
    this.context = context;
    this.traffic = traffic;
    this.recorder = recorder;
    dangers = traffic.net().alerts();
    this.desk = desk;
    manoeuvreNoticeFinder = new ManoeuvreNoticeFinder(context);
    surroundings = new NodeSurroundings(context, traffic, manoeuvreNoticeFinder);
    traffic.net().advisor().setSurroundings(surroundings);
    warnings = new AlertWarnings(context.clock(), traffic, desk, this::alert);
  }

  private AlertConfig alertConfig() {
    return context.config().traffic().alerts();
  }

  /**
   * Reviews the advice that has been shown, even if no screen is asking for it. Returns the delay
   * until the next call.
   */
  public Duration reviewAdvice() {
    TrafficPicture picture = traffic.picture();
    AlertAdvisor advisor = traffic.net().advisor();
    if (alertConfig().advises()) {
      advisor.review(advisor::hasAdvised, picture.scene(), picture.nowUs());
    }
    return ATTENTION_INTERVAL;
  }

  /**
   * Sends the automatic warnings that are due, and reads how far the earlier ones have come. This
   * method can wait for the record. Returns the delay until the next call.
   */
  public Duration attendToWarnings(MessageViews messages) {
    if (alertConfig().warn() == AlertConfig.WarningSender.AUTOMATIC
        && context.isParty()
        && context.isCurrent()) {
      warnings.sendAutomaticWarnings(dangers.list().stream().filter(Danger::isOpen).toList());
    }
    Map<String, MessagingViews.Delivery> deliveries = new HashMap<>();
    dangers.list().stream()
        .flatMap(each -> each.latest(DangerEvent.Type.WARNED).stream())
        .map(DangerEvent::detail)
        .forEach(id -> messages.message(id).ifPresent(sent -> deliveries.put(id, sent.delivery())));
    if (!deliveries.equals(deliveriesByWarningId)) {
      deliveriesByWarningId = deliveries;
      context.changes().increment();
    }
    return ATTENTION_INTERVAL;
  }

  @Override
  public List<TrafficViews.Alert> alerts(boolean includeEnded) {
    List<Danger> all = dangers.list();
    Map<String, Track> tracks = traffic.picture().find(all.stream().flatMap(Danger::trackIds));
    return all.stream()
        .filter(each ->
            includeEnded
                || each.isOpen()
                || (!each.facts().isQuiet() && recorder.items().acknowledgementOf(each).isEmpty()))
        .map(each -> toView(each, tracks))
        .sorted(Comparator.comparing(each -> each.first().own() == each.second().own()))
        .toList();
  }

  private TrafficViews.Alert toView(Danger alert, Map<String, Track> tracks) {
    return DangerViews.toAlertView(
        alert,
        tracks,
        traffic.picture(),
        officerActionsView(alert),
        findJoinable(alert.situation(), tracks));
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
        || !(traffic.picture().isOwn(first.id()) || traffic.picture().isOwn(second.id()))
        || traffic.picture().flights().formationTrackIds().stream()
            .anyMatch(each -> each.contains(first.mainId()) && each.contains(second.mainId()))
        || relativeSpeedKnots(first, second) > JOINING_SPEED_MAX_KNOTS) {
      return null;
    }
    return traffic.picture().isOwn(first.id()) ? second.id() : first.id();
  }

  /**
   * Returns the difference of the reported velocities, or 0 if one is not reported. It is infinite
   * for opposed tracks above 30 kt, which are never a formation.
   */
  private static double relativeSpeedKnots(Track first, Track second) {
    Integer oneSpeed = first.speedMilliknots();
    Integer otherSpeed = second.speedMilliknots();
    Integer oneTrack = first.trackMillidegrees();
    Integer otherTrack = second.trackMillidegrees();
    if (oneSpeed == null || otherSpeed == null || oneTrack == null || otherTrack == null) {
      return 0;
    }
    double angle = Math.toRadians((oneTrack - otherTrack) / 1e3);
    if (Math.cos(angle) < 0 && Math.min(oneSpeed, otherSpeed) > 30_000) {
      return Double.POSITIVE_INFINITY;
    }
    return Math.hypot(oneSpeed - otherSpeed * Math.cos(angle), otherSpeed * Math.sin(angle)) / 1e3;
  }

  private TrafficViews.Life officerActionsView(Danger alert) {
    TodoApi.Acknowledgement accepted =
        recorder
            .items()
            .acknowledgementOf(alert)
            .or(() -> DangerItems.finalAcknowledgementOf(alert))
            .orElse(null);
    DangerEvent nuisance = alert.nuisance().orElse(null);
    DangerEvent warned = alert.latest(DangerEvent.Type.WARNED).orElse(null);
    Optional<MessagingViews.Delivery> delivery =
        Optional.ofNullable(warned).map(each -> deliveriesByWarningId.get(each.detail()));
    return new TrafficViews.Life(
        DangerItems.alarmOf(alert, accepted != null),
        accepted == null ? null : accepted.at(),
        accepted == null
            ? null
            : Objects.requireNonNullElse(accepted.officer(), context.config().officer()),
        nuisance == null ? null : Micros.toInstant(nuisance.atUs()),
        nuisance == null ? null : nuisance.name(),
        warned == null ? null : Micros.toInstant(warned.atUs()),
        warned == null ? null : warned.name(),
        warned == null ? null : warned.detail(),
        delivery.map(MessagingViews.Delivery::accepted).orElse(null),
        delivery.map(MessagingViews.Delivery::acceptedBy).orElse(null));
  }

  @Override
  public Optional<AlertViews.Detail> alert(long alertNumber) {
    Optional<Danger> known = dangers.find(alertNumber);
    if (known.isEmpty()) {
      return Optional.empty();
    }
    TrafficPicture snapshot = traffic.picture();
    Map<String, Track> tracks = snapshot.find(known.get().trackIds());
    Situation situation = known.get().situation();
    TrafficViews.Alert alert = toView(known.get(), tracks);
    Track first = tracks.get(situation.first());
    Track second = tracks.get(situation.second());
    Scene scene = snapshot.scene();
    boolean isUnadvised =
        !known.get().isOpen()
            || !alertConfig().advises()
            || UnadvisedAlerts.hasSlowSource(known.get(), scene);
    Optional<Approach> approach = scene.approach(situation.first(), situation.second());
    List<AircraftAdvice> coordinated =
        isUnadvised
            ? List.of()
            : traffic.net().advisor().adviceFor(known.get(), scene, snapshot.nowUs());
    List<AircraftAdvice> forOwnAircraft =
        coordinated.stream()
            .filter(each -> snapshot.isOwn(each.aircraft()))
            .filter(each -> scene.mayBeAdvised(each.aircraft()))
            .toList();
    // A card that says to pass nothing shows no manoeuvre that could be passed by mistake.
    boolean isInCockpit =
        Stream.of(situation.first(), situation.second())
            .anyMatch(id -> snapshot.isOwn(id) && scene.hasResolutionAdvisory(id));
    return Optional.of(
        new AlertViews.Detail(
            alert,
            AircraftText.toInstant(scene.nowUs()),
            approach.map(AlertService::toView).orElse(null),
            first == null ? null : TrafficService.toTrackView(first, snapshot.nowUs()),
            describePosition(first),
            second == null ? null : TrafficService.toTrackView(second, snapshot.nowUs()),
            describePosition(second),
            isUnadvised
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
                    alertConfig())
                .orElse(null),
            AlertText.radioFrequencies(context.terms()),
            AlertTimeline.of(alert, known.get()),
            isUnadvised
                ? UnadvisedAlerts.cautionsFor(known.get(), scene, tracks)
                : coordinated.stream()
                    .filter(each -> !isInCockpit || snapshot.isOwn(each.aircraft()))
                    .map(each ->
                        toView(
                            each,
                            scene,
                            tracks.get(each.aircraft()),
                            each.aircraft().equals(situation.first()) ? second : first))
                    .toList(),
            AlertText.minimaBetween(
                first,
                second,
                snapshot.isOwn(situation.first()) || snapshot.isOwn(situation.second()),
                context.terms(),
                context.config().traffic()),
            !alertConfig().advises()));
  }

  @Override
  public Optional<AlertViews.Detail> loggedAlert(long number) {
    try {
      return recorder.findAlert(number).map(this::toDetail);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the log of encounters", e);
    }
  }

  /** Omits the live tracks, because the same aircraft may be on another flight by now. */
  private AlertViews.Detail toDetail(LoggedAlert logged) {
    TrafficViews.Alert alert = toView(logged.danger(), Map.of());
    Instant nowByItsClock =
        alert.raised().plus(Duration.between(logged.raisedAt(), context.clock().instant()));
    return new AlertViews.Detail(
        alert,
        nowByItsClock,
        null,
        null,
        null,
        null,
        null,
        List.of(),
        null,
        List.of(),
        AlertTimeline.of(alert, logged.danger()),
        List.of(),
        null,
        false);
  }

  private AlertViews.Coordinated toView(
      AircraftAdvice advice, Scene scene, @Nullable Track track, @Nullable Track other) {
    Sentence words = AdviceText.describe(advice, surroundings);
    Advice outcome = advice.outcome();
    return new AlertViews.Coordinated(
        advice.aircraft(),
        words == null || outcome == null ? null : toAdviceView(outcome, words, scene),
        AircraftText.toInstant(advice.sinceUs()),
        AdviceText.describeWithdrawn(advice),
        AdviceText.describeCaution(advice, scene, track),
        AdviceText.describeChange(advice),
        PilotCalls.of(advice, surroundings, scene, track, other));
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
        found.possible(),
        surroundings.crossedLines(advice));
  }

  @Override
  public AlertViews.Counts alertCounts() {
    return recorder.countAlerts();
  }

  public Reply submit(AlertRequest request, ConformanceService conformance) {
    return switch (request) {
      case AlertRequest.Join(long alertNumber, String post, String officer) ->
          stored(join(alertNumber, desk.resolveOfficer(post, officer), conformance));
      case AlertRequest.Accept(var alertNumbers, String post, String officer) ->
          stored(acknowledgeAlerts(alertNumbers, desk.resolveOfficer(post, officer)));
      case AlertRequest.Nuisance(long alertNumber, boolean nuisance, String post, String officer) ->
          stored(markNuisance(alertNumber, nuisance, desk.resolveOfficer(post, officer)));
      case AlertRequest.Warn(long alertNumber, String post, String officer) ->
          desk.messages()
              .sendAndReportDelivery(() ->
                  warnings.sendWarning(alertNumber, desk.resolveOfficer(post, officer), false));
    };
  }

  /** Stores what a request has changed, and says in its reply if that fails. */
  private Reply stored(Reply reply) {
    return reply.done() ? reply.withStorage(recorder.storeNow()) : reply;
  }

  private Reply acknowledgeAlerts(List<Long> alertNumbers, String officer) {
    if (alertNumbers.isEmpty() || alertNumbers.size() > ALERTS_PER_REQUEST_MAX) {
      return Reply.refused(
          RefusalCodes.NOT_UNDERSTOOD,
          Sentence.of("alert.reply.name-them", ALERTS_PER_REQUEST_MAX));
    }
    Set<Long> numbers = new HashSet<>(alertNumbers);
    int acknowledgedCount = acknowledge(each -> numbers.contains(each.number()), officer);
    return acknowledgedCount == 0
        ? unknownAlertRefusal()
        : Reply.ok(
            acknowledgedCount == 1
                ? Sentence.of("alert.reply.accepted")
                : Sentence.of("alert.reply.all-accepted", acknowledgedCount));
  }

  private int acknowledge(Predicate<Danger> isMeant, String officer) {
    List<Danger> meant = dangers.list().stream().filter(isMeant).toList();
    recorder.items().acknowledge(meant, officer);
    return meant.size();
  }

  private Reply join(long alertNumber, String officer, ConformanceService conformance) {
    Function<Danger, List<String>> pairOf =
        alert -> alert.trackIds().map(traffic.picture().scene()::mainId).toList();
    BiConsumer<String, Set<String>> onJoined =
        (member, others) ->
            acknowledge(
                each -> {
                  List<String> pair = pairOf.apply(each);
                  return each.isOpen()
                      && pair.contains(member)
                      && others.contains(pair.get(1 - pair.indexOf(member)));
                },
                officer);
    return dangers
        .find(alertNumber)
        .filter(Danger::isOpen)
        .map(pairOf)
        .map(pair -> conformance.join(pair.getFirst(), pair.getLast(), onJoined))
        .orElseGet(AlertService::unknownAlertRefusal);
  }

  /** Marks an alert. If it is still listed, the mark also acknowledges it as it is now. */
  private Reply markNuisance(long alertNumber, boolean isNuisance, String officer) {
    DangerEvent.Type type = isNuisance ? DangerEvent.Type.NUISANCE : DangerEvent.Type.NO_NUISANCE;
    long nowUs = Micros.fromInstant(context.clock().instant());
    Function<Danger, DangerEvent> mark =
        alert -> new DangerEvent(type, nowUs, alert.revision(), officer, "");
    Danger listed = dangers.find(alertNumber).orElse(null);
    if (listed != null) {
      dangers.record(Map.of(alertNumber, mark.apply(listed)));
      acknowledge(each -> each.number() == alertNumber, officer);
    } else {
      try {
        LoggedAlert logged = recorder.findAlert(alertNumber).orElse(null);
        if (logged == null) {
          return unknownAlertRefusal();
        }
        recorder.update(logged.withMark(mark.apply(logged.danger())));
      } catch (IOException e) {
        return Reply.refused(
            RefusalCodes.DISK, Sentence.of("reply.disk-unwritable", e.getMessage()));
      }
    }
    return Reply.ok(Sentence.of(isNuisance ? "alert.reply.nuisance" : "alert.reply.no-nuisance"));
  }

  static Reply unknownAlertRefusal() {
    return Reply.refused(RefusalCodes.ALERT_UNKNOWN, Sentence.of("alert.reply.unknown"));
  }
}
