package hotline.node.service.positions;

import hotline.api.input.Distances;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.PositionViews.ReportedTrack;
import hotline.api.view.traffic.TrackDoubt;
import hotline.api.view.traffic.TrafficViews;
import hotline.line.base.EntityId;
import hotline.node.base.Micros;
import hotline.node.service.common.NoticeText;
import hotline.node.service.traffic.AdviceText;
import hotline.node.service.traffic.AlertEndings;
import hotline.node.service.traffic.TrafficService;
import hotline.positions.OwnPicture;
import hotline.positions.ReportWatch;
import hotline.positions.ReportedTracks;
import hotline.text.Sentence;
import hotline.traffic.area.AreaWarning;
import hotline.traffic.area.Intrusion;
import hotline.traffic.track.Track;
import hotline.traffic.watch.Advice;
import hotline.traffic.watch.AircraftAdvice;
import hotline.traffic.watch.Formations;
import hotline.traffic.watch.HeightBasis;
import hotline.traffic.watch.Situation;
import hotline.traffic.watch.Surroundings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Builds the views of the reported tracks and their alerts, for one check. */
final class ReportViews {
  /** The number of each party's alerts of each kind that are listed, the open ones first. */
  private static final int LISTED_MAX = 100;

  private final SharingContext context;
  private final Surroundings surroundings;
  private final OwnPicture own;
  private final Formations seenFormations;
  private final Map<String, Track> seenById = new HashMap<>();

  /** For each seen aircraft, the number of watches with an open alert for it or its formation. */
  private final Map<String, Integer> alertingWatches = new HashMap<>();

  ReportViews(
      SharingContext context,
      Surroundings surroundings,
      OwnPicture own,
      Collection<ReportWatch.Result> checks) {
    this.context = context;
    this.surroundings = surroundings;
    this.own = own;
    seenFormations = context.traffic().scene().formations();
    if (checks.stream().anyMatch(each -> !each.alerts().isEmpty())) {
      own.tracks().forEach(each -> seenById.put(each.id(), each));
    }
    countAlerted(own.alerts().stream());
    checks.forEach(
        check -> countAlerted(check.alerts().stream().map(ReportWatch.PairAlert::situation)));
  }

  private void countAlerted(Stream<Situation> alerts) {
    alerts
        .filter(each -> each.state() != Situation.State.PAST)
        .flatMap(each -> Stream.of(each.first(), each.second()))
        .flatMap(id -> seenFormations.groupOf(id).stream())
        .distinct()
        .forEach(id -> alertingWatches.merge(id, 1, Integer::sum));
  }

  List<ReportedTrack> tracks(String party, Map<EntityId, Track> tracks, ReportWatch.Result check) {
    List<ReportedTrack> views = new ArrayList<>();
    tracks.forEach((flight, track) ->
        views.add(
            new ReportedTrack(
                party,
                flight.hex(),
                NoticeText.shortReference(flight),
                check.checkedIds().contains(track.id()),
                TrafficService.toTrackView(track, own.nowUs()))));
    return views;
  }

  List<ReportedAlert> alerts(String party, ReportWatch.Result check) {
    return Stream.concat(
            check.alerts().stream()
                .sorted(
                    Comparator.comparing((ReportWatch.PairAlert each) ->
                            each.situation().state() == Situation.State.PAST)
                        .thenComparing(each -> each.situation().lostContact() == null)
                        .thenComparingLong(each ->
                            each.situation().state() == Situation.State.PAST
                                ? -each.situation().lastUs()
                                : 0))
                .limit(LISTED_MAX)
                .map(each -> toView(party, each, check.formations())),
            check.intrusions().stream()
                .sorted(
                    Comparator.comparing((AreaWarning each) -> each.state() == Situation.State.PAST)
                        .thenComparing(each -> each.lostContact() == null))
                .limit(LISTED_MAX)
                .map(each -> toView(party, each)))
        .toList();
  }

  private ReportedAlert toView(String party, ReportWatch.PairAlert alert, Formations formations) {
    Situation situation = alert.situation();
    EntityId flight = ReportedTracks.flightOf(alert.reportedId());
    Track seen = seenById.get(alert.seenId());
    TrackDoubt doubt = TrafficService.doubtOf(seen);
    String name = seen == null || seen.callsign() == null ? alert.seenId() : seen.callsign();
    String formation = formations.idOf(alert.seenId());
    Sentence details =
        situation.state() == Situation.State.PREDICTED
            ? null
            : Sentence.of(
                "todo.traffic.nearest",
                Distances.formatSeparation(situation.closestMm()),
                situation.closestFt());
    if (situation.heights() == HeightBasis.MIXED) {
      details =
          details == null
              ? Sentence.of("alert.heights.mixed")
              : details.followedBy(Sentence.of("alert.heights.mixed"));
    }
    return new ReportedAlert(
        "%s-%d-%d.%d".formatted(party, situation.firstUs(), situation.number(), alert.revision()),
        AlertState.valueOf(situation.state().name()),
        party,
        flight.hex(),
        NoticeText.shortReference(flight),
        new TrafficViews.Aircraft(
            alert.seenId(),
            seen == null ? null : seen.callsign(),
            seen == null ? null : seen.pressureFt(),
            own.ownTrackIds().contains(alert.seenId()),
            doubt,
            formation),
        null,
        Micros.toInstant(situation.firstUs()),
        Micros.toInstant(situation.beginsUs()),
        details,
        doubt != null
            ? doubt.adviceFor(name)
            : alert.advice().map(advice -> describe(advice, name, formation != null)).orElse(null),
        AlertEndings.closestApproach(situation),
        AlertEndings.toView(
            situation.lostContact(),
            id ->
                id.equals(alert.reportedId())
                    ? NoticeText.shortReference(flight)
                    : AlertEndings.nameOf(id, seenById)),
        formations.idOf(alert.reportedId()));
  }

  /** Gives no manoeuvre to an aircraft that another watch advises, since the two could conflict. */
  private Sentence describe(AircraftAdvice advice, String name, boolean isInFormation) {
    if (alertingWatches.getOrDefault(advice.aircraft(), 0) > 1) {
      return Sentence.of("positions.advice.other-alert", name);
    }
    Sentence words = AdviceText.describe(advice, surroundings);
    Advice outcome = advice.outcome();
    Sentence text =
        words == null
            ? Sentence.of("traffic.advice.nothing-safe", name)
            : Sentence.of("traffic.advice.own", name, words);
    Sentence withdrawn = AdviceText.describeWithdrawn(advice);
    if (withdrawn != null) {
      text =
          Sentence.of("traffic.advice.changed", Micros.toInstant(advice.sinceUs()), withdrawn)
              .followedBy(text);
    }
    if (outcome == null) {
      return text;
    }
    if (isInFormation) {
      text = text.followedBy(Sentence.of("formation.advice"));
    }
    Sentence caution = AdviceText.describeCaution(advice);
    if (caution != null) {
      text = text.followedBy(caution);
    }
    if (outcome.effect() != Advice.Effect.SOLVES) {
      text = text.followedBy(Sentence.of("traffic.advice.partial"));
    }
    if (!outcome.meets().isEmpty()) {
      text = text.followedBy(Sentence.of("positions.advice.meets"));
    }
    return surroundings.entersProtectedAirspace(outcome)
        ? text.followedBy(Sentence.of("positions.advice.enters"))
        : text;
  }

  private ReportedAlert toView(String party, AreaWarning warning) {
    Intrusion first =
        warning.intrusions().stream()
            .filter(Intrusion::inside)
            .findFirst()
            .orElse(warning.intrusions().getFirst());
    EntityId flight = ReportedTracks.flightOf(first.track());
    int count = warning.intrusions().size();
    return new ReportedAlert(
        "%s-%d-area-%d.%d"
            .formatted(party, warning.raisedUs(), warning.number(), warning.revision()),
        AlertState.valueOf(warning.state().name()),
        party,
        flight.hex(),
        NoticeText.shortReference(flight),
        null,
        context.nameOf(OwnPictureReader.flightOf(warning.area())),
        Micros.toInstant(warning.raisedUs()),
        Micros.toInstant(first.entryUs()),
        count > 1 ? Sentence.of("positions.alert.several", count) : null,
        null,
        null,
        AlertEndings.toView(
            warning.lostContact(), id -> NoticeText.shortReference(ReportedTracks.flightOf(id))));
  }
}
