package hotline.node.service.positions;

import hotline.api.input.Distances;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.PilotCall;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.PositionViews.ReportedTrack;
import hotline.api.view.traffic.TrafficViews;
import hotline.line.base.EntityId;
import hotline.node.base.Micros;
import hotline.node.service.common.NoticeText;
import hotline.node.service.traffic.AdviceText;
import hotline.node.service.traffic.DangerViews;
import hotline.node.service.traffic.PilotCalls;
import hotline.node.service.traffic.TrafficService;
import hotline.node.service.traffic.UnadvisedAlerts;
import hotline.node.watch.alert.DangerItems;
import hotline.positions.ReportWatch;
import hotline.positions.ReportedTracks;
import hotline.safetynet.ReportCheck;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.danger.AreaTitle;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerFacts;
import hotline.safetynet.danger.Dangers;
import hotline.text.Sentence;
import hotline.traffic.area.AreaWarning;
import hotline.traffic.area.Intrusion;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Advice;
import hotline.traffic.watch.AircraftAdvice;
import hotline.traffic.watch.Formations;
import hotline.traffic.watch.HeightBasis;
import hotline.traffic.watch.Scene;
import hotline.traffic.watch.Situation;
import hotline.traffic.watch.Surroundings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the views of the reported tracks and their alerts, for one check. */
final class ReportViews {
  /** The number of each party's alerts of each kind that are listed, the open ones first. */
  private static final int LISTED_MAX = 100;

  private final SharingContext context;
  private final Surroundings surroundings;
  private final String party;
  private final ReportCheck check;
  private final Scene scene;
  private final Map<String, Track> seenById;
  private final Set<String> contested;
  private final Map<EntityId, Track> reportedByFlight;

  ReportViews(
      SharingContext context,
      Surroundings surroundings,
      String party,
      Map<EntityId, Track> reported) {
    reportedByFlight = reported;
    this.context = context;
    this.surroundings = surroundings;
    this.party = party;
    SafetyNet net = context.traffic().net();
    check = net.reportsOf(party);
    scene = check.pairWatch().scene();
    seenById = net.picture().find(check.alerts().list().stream().flatMap(Danger::trackIds));
    contested = net.alertedApartFrom(party);
  }

  List<ReportedTrack> tracks(long nowUs) {
    List<ReportedTrack> views = new ArrayList<>();
    reportedByFlight.forEach((flight, track) ->
        views.add(
            new ReportedTrack(
                party,
                flight.hex(),
                NoticeText.shortReference(flight),
                scene.isReliablyChecked(track.id()),
                TrafficService.toTrackView(track, nowUs))));
    return views;
  }

  List<ReportedAlert> alerts() {
    return Stream.concat(
            listed(check.alerts()).map(this::pairView),
            listed(check.intrusions()).map(this::areaView))
        .toList();
  }

  private static Stream<Danger> listed(Dangers dangers) {
    return dangers.list().stream()
        .sorted(
            Comparator.comparing(Danger::hasEnded)
                .thenComparing(each -> each.facts().isQuiet())
                .thenComparing(each -> !each.isOpen())
                .thenComparing(
                    each -> each.facts().aircraft().stream().noneMatch(DangerFacts.Involved::own))
                .thenComparingLong(each ->
                    each.isOpen() && each.facts().pair() != null ? each.situation().beginsUs() : 0))
        .limit(LISTED_MAX);
  }

  private ReportedAlert pairView(Danger alert) {
    Situation situation = alert.situation();
    String reportedId = ReportWatch.reportedIdOf(situation);
    EntityId flight = ReportedTracks.flightOf(reportedId);
    DangerFacts.Involved seen = alert.aircraft(ReportWatch.seenIdOf(situation));
    Formations formations = check.pairWatch().formations();
    var aircraft = DangerViews.toView(seen, seenById.get(seen.id()), formations.idOf(seen.id()));
    // While the aircraft converge, the least distance so far would be read as the predicted miss.
    Sentence details =
        situation.state() == Situation.State.PREDICTED
                || (alert.isOpen() && situation.closestApproachUs() != null)
            ? null
            : Sentence.of(
                "todo.traffic.nearest",
                Distances.formatSeparation(situation.closestMm()),
                situation.closestFt());
    if (situation.heights() == HeightBasis.MIXED || situation.heights() == HeightBasis.UNKNOWN) {
      Sentence heights = Sentence.displayNameOf("alert.heights", situation.heights());
      details = details == null ? heights : details.followedBy(heights);
    }
    return new ReportedAlert(
        DangerItems.reportedIdOf(alert, alert.revision()),
        AlertState.valueOf(situation.state().name()),
        party,
        flight.hex(),
        NoticeText.shortReference(flight),
        aircraft,
        null,
        Micros.toInstant(alert.raisedUs()),
        Micros.toInstant(situation.beginsUs()),
        details,
        adviceFor(alert, aircraft, seen.name()),
        DangerViews.closestApproach(situation),
        DangerViews.lossOf(alert),
        formations.idOf(reportedId),
        DangerItems.occurrenceOf(alert),
        manoeuvreFor(alert, aircraft).map(each -> toCall(each, aircraft, flight)).orElse(null));
  }

  private Optional<AircraftAdvice> manoeuvreFor(Danger alert, TrafficViews.Aircraft aircraft) {
    boolean mayBeAdvised =
        context.node().config().traffic().alerts().advises()
            && alert.isOpen()
            && aircraft.own()
            && aircraft.doubt() == null
            && !contested.contains(aircraft.id())
            && !scene.hasResolutionAdvisory(aircraft.id());
    return mayBeAdvised ? check.adviceFor(alert) : Optional.empty();
  }

  private @Nullable PilotCall toCall(
      AircraftAdvice advice, TrafficViews.Aircraft aircraft, EntityId flight) {
    Track own = seenById.get(aircraft.id());
    Advice outcome = advice.outcome();
    PilotCall call = PilotCalls.of(advice, surroundings, scene, own, reportedByFlight.get(flight));
    if (call == null || outcome == null) {
      return null;
    }
    return call.withCautions(
            aircraft.formation() == null ? List.of() : List.of(Sentence.of("formation.advice")))
        .withCautions(sideEffectsOf(outcome));
  }

  private List<Sentence> sideEffectsOf(Advice outcome) {
    List<Sentence> all = new ArrayList<>();
    if (!outcome.meets().isEmpty()) {
      all.add(Sentence.of("positions.advice.meets"));
    }
    if (surroundings.entersProtectedAirspace(outcome)) {
      all.add(Sentence.of("positions.advice.enters"));
    }
    surroundings
        .crossedLines(outcome)
        .forEach(each -> all.add(Sentence.of("traffic.advice.crosses", each)));
    return all;
  }

  /** Gives no manoeuvre to an aircraft that another watch advises, since the two could conflict. */
  private @Nullable Sentence adviceFor(Danger alert, TrafficViews.Aircraft aircraft, String name) {
    if (alert.isOpen() && scene.hasResolutionAdvisory(aircraft.id())) {
      return Sentence.of("traffic.advice.advisory", name);
    }
    if (aircraft.doubt() != null) {
      return aircraft.doubt().adviceFor(name);
    }
    if (!aircraft.own() || !alert.isOpen()) {
      return null;
    }
    if (!context.node().config().traffic().alerts().advises()
        || UnadvisedAlerts.hasSlowSource(alert, scene)) {
      return UnadvisedAlerts.describe(alert, scene, seenById);
    }
    return contested.contains(aircraft.id())
        ? Sentence.of("positions.advice.other-alert", name)
        : check
            .adviceFor(alert)
            .map(each -> describe(each, name, aircraft.formation() != null))
            .orElse(null);
  }

  private Sentence describe(AircraftAdvice advice, String name, boolean isInFormation) {
    Sentence words = AdviceText.describe(advice, surroundings);
    Advice outcome = advice.outcome();
    Sentence caution = AdviceText.describeCaution(advice, scene, seenById.get(advice.aircraft()));
    Sentence text =
        words == null
            ? Objects.requireNonNullElse(caution, Sentence.of("traffic.advice.nothing-safe", name))
            : Sentence.of("traffic.advice.own", name, words);
    Sentence withdrawn = AdviceText.describeWithdrawn(advice);
    if (withdrawn != null) {
      text =
          Sentence.of(
                  "traffic.advice.changed",
                  Micros.toInstant(advice.sinceUs()),
                  withdrawn,
                  AdviceText.describeChange(advice))
              .followedBy(text);
    }
    if (outcome == null) {
      return text;
    }
    if (isInFormation) {
      text = text.followedBy(Sentence.of("formation.advice"));
    }

    if (caution != null) {
      text = text.followedBy(caution);
    }

    if (outcome.effect() != Advice.Effect.SOLVES) {
      text = text.followedBy(Sentence.of("traffic.advice.partial"));
    }
    return text.followedBy(Sentence.join(" ", sideEffectsOf(outcome)));
  }

  private ReportedAlert areaView(Danger danger) {
    AreaWarning warning = danger.warning();
    Intrusion first =
        warning.intrusions().stream()
            .filter(Intrusion::inside)
            .findFirst()
            .orElse(warning.intrusions().getFirst());
    EntityId flight = ReportedTracks.flightOf(first.track());
    int count = warning.intrusions().size();
    AreaTitle title = danger.facts().title();
    return new ReportedAlert(
        DangerItems.reportedIdOf(danger, danger.revision()),
        AlertState.valueOf(warning.state().name()),
        party,
        flight.hex(),
        NoticeText.shortReference(flight),
        null,
        title != null && title.isKeepOut()
            ? ReportedAlert.KEEP_OUT
            : context.nameOf(OwnPictureReader.flightOf(warning.area())),
        Micros.toInstant(danger.raisedUs()),
        Micros.toInstant(first.entryUs()),
        count > 1 ? Sentence.of("positions.alert.several", count) : null,
        null,
        null,
        DangerViews.lossOf(danger),
        null,
        DangerItems.occurrenceOf(danger),
        null);
  }
}
