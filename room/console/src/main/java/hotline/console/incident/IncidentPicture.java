package hotline.console.incident;

import hotline.api.view.FlightViews;
import hotline.api.view.casefile.CaseViews;
import hotline.console.incident.PartyTracks.Pass;
import hotline.console.incident.TimeAxis.Event;
import hotline.console.map.TrackMap;
import hotline.console.message.MessageText;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the top of an incident's page shows: the headline, each party's closest point, how far their
 * tracks differ, and the drawings. It draws no conclusion. An instance is used for one request.
 */
public final class IncidentPicture {
  /** The map opens on what happened within this time and distance of the event. */
  private static final Duration VIEW_PERIOD = Duration.ofSeconds(60);

  private static final double VIEW_METRES = 15 * 1_852;

  /** The slider extends at most this far from the event, so that its seconds can be chosen. */
  private static final Duration AXIS_REACH = Duration.ofMinutes(30);

  /** How long before the event a replay begins. */
  private static final Duration REPLAY_LEAD = Duration.ofSeconds(10);

  /** One party's closest point. */
  public record Reading(PartyTracks source, Pass pass) {}

  /** The heights that a flight has declared, as a path of the side view. */
  public record Band(String side, String path) {}

  private final PageContext page;
  private final CaseViews.Incident incident;
  private final List<PartyTracks> parties;
  private final List<TrackComparison> comparisons = new ArrayList<>();
  private final List<Reading> readings = new ArrayList<>();
  private final IncidentTimeline timeline;
  private final Instant at;
  private final TimeAxis axis;
  private final List<FlightAsDeclared> flights;

  public IncidentPicture(PageContext page, CaseViews.Incident incident) {
    this(page, incident, PartyTracks.listFor(page, incident));
  }

  /** Creates the picture of the given tracks, of which the first party's decide the headline. */
  public IncidentPicture(PageContext page, CaseViews.Incident incident, List<PartyTracks> parties) {
    this.page = page;
    this.incident = incident;
    this.parties = parties;
    for (int i = 0; i < parties.size(); i++) {
      for (PartyTracks other : parties.subList(i + 1, parties.size())) {
        TrackComparison.of(parties.get(i), other).ifPresent(comparisons::add);
      }
    }
    for (PartyTracks each : parties) {
      findLeadingPassIn(each)
          .or(each::closestPass)
          .ifPresent(pass -> readings.add(new Reading(each, pass)));
    }
    timeline = IncidentTimeline.of(page, incident, parties, readings);
    at =
        readings.isEmpty()
            ? incident.from().plus(Duration.between(incident.from(), incident.to()).dividedBy(2))
            : leadingPass().at();
    List<Instant> times =
        Stream.of(
                Stream.of(incident.from(), incident.to(), at),
                tracks()
                    .flatMap(each ->
                        Stream.of(each.points().getFirst().at(), each.points().getLast().at())),
                messageEvents()
                    .map(Event::at)
                    .filter(each -> Duration.between(each, at).abs().toMinutes() < 10))
            .flatMap(each -> each)
            .toList();
    axis =
        TimeAxis.of(
            Collections.max(List.of(Collections.min(times), at.minus(AXIS_REACH))),
            Collections.min(List.of(Collections.max(times), at.plus(AXIS_REACH))),
            tracks().toList(),
            readings.isEmpty() ? null : leadingPass().closest().first().feet());
    flights = FlightAsDeclared.listFor(page, timeline, axis, at, centre().orElse(null));
  }

  /**
   * Returns a party's view of the two aircraft of the headline, so that like is compared with like.
   */
  private Optional<Pass> findLeadingPassIn(PartyTracks party) {
    return comparisons.stream()
        .filter(each ->
            !readings.isEmpty()
                && each.firstParty().equals(readings.getFirst().source().party())
                && each.secondParty().equals(party.party()))
        .findFirst()
        .flatMap(each ->
            each.counterpartOf(leadingPass().first())
                .flatMap(first ->
                    each.counterpartOf(leadingPass().second())
                        .flatMap(second -> PartyTracks.passOf(first, second))));
  }

  private Pass leadingPass() {
    return readings.getFirst().pass();
  }

  private Stream<SealedTrack> tracks() {
    return parties.stream().flatMap(each -> each.tracks().stream());
  }

  public List<PartyTracks> parties() {
    return parties;
  }

  public List<Reading> readings() {
    return readings;
  }

  public List<TrackComparison> comparisons() {
    return comparisons;
  }

  public IncidentTimeline timeline() {
    return timeline;
  }

  public TimeAxis axis() {
    return axis;
  }

  /** Returns the time of the closest point or, without one, the middle of the incident's period. */
  public Instant at() {
    return at;
  }

  public boolean hasTracks() {
    return tracks().findAny().isPresent();
  }

  public Html headline() {
    Html what =
        readings.isEmpty()
            ? IncidentTitle.of(page, incident.title())
            : page.text(
                leadingPass().isCutShort()
                    ? "incident.headline.approach"
                    : "incident.headline.pass",
                Format.isolateValue(leadingPass().first().name()),
                Format.isolateValue(leadingPass().second().name()));
    return centre()
        .map(SealedTrack.Point::latLng)
        .map(place ->
            page.text(
                "incident.headline",
                what,
                page.localise(page.describePosition(place.getFirst(), place.getLast()))))
        .orElse(what);
  }

  private Optional<SealedTrack.Point> centre() {
    return readings.isEmpty()
        ? Optional.ofNullable(incident.place()).map(place -> PartyTracks.pointOf(place, at))
        : Optional.of(leadingPass().closest().first());
  }

  /** Returns the address of a replay just before the event, with an aircraft of it selected. */
  public String replayUrl() {
    Stream<SealedTrack> candidates =
        !readings.isEmpty() && readings.getFirst().source().own()
            ? Stream.of(leadingPass().first(), leadingPass().second())
            : tracks();
    return "/?at="
        + Collections.min(List.of(at.minus(REPLAY_LEAD), page.now()))
            .truncatedTo(ChronoUnit.SECONDS)
        + Stream.concat(
                candidates
                    .map(SealedTrack::aircraft)
                    .filter(id -> id.matches("\\w+"))
                    .map(id -> "&select=track:" + id),
                timeline.flights().stream().map(each -> "&select=flight:" + each.entity()))
            .findFirst()
            .orElse("");
  }

  /** Returns the pattern of a party's lines, which is the same at every node. */
  public List<Integer> dashOf(String party) {
    return TrackMap.dashOf(
        incident.accounts().stream().map(CaseViews.Account::party).toList().indexOf(party));
  }

  /** Returns the map, or null if nothing about the incident has a place. */
  public @Nullable TrackMap map() {
    List<TrackMap.Line> lines = new ArrayList<>();
    for (PartyTracks party : parties) {
      party
          .tracks()
          .forEach(each -> lines.add(toLine(page, "", party.party(), dashOf(party.party()), each)));
    }
    List<TrackMap.Area> areas = flights.stream().map(each -> each.toArea(page)).toList();
    Optional<SealedTrack.Point> centre =
        centre()
            .or(() ->
                tracks().findFirst().map(each -> each.points().get(each.points().size() / 2)));
    List<Long> view =
        centre
            .map(this::viewAround)
            .orElseGet(() ->
                areas.stream()
                    .flatMap(each -> each.rings().stream())
                    .flatMap(List::stream)
                    .toList());
    FlightViews.Place place = readings.isEmpty() ? incident.place() : null;
    return view.isEmpty()
        ? null
        : new TrackMap(
            lines,
            areas,
            view,
            place == null ? List.of() : PartyTracks.pointOf(place, at).latLng());
  }

  private List<Long> viewAround(SealedTrack.Point centre) {
    Stream<SealedTrack.Point> near =
        tracks()
            .flatMap(each -> each.points().stream())
            .filter(each ->
                readings.isEmpty()
                    || Duration.between(each.at(), at).abs().compareTo(VIEW_PERIOD) <= 0)
            .filter(each -> each.metresTo(centre) <= VIEW_METRES);
    double degrees = readings.isEmpty() ? 0.15 : 0.02;
    Stream<SealedTrack.Point> margin =
        Stream.of(-degrees, degrees)
            .map(each -> new SealedTrack.Point(at, centre.lat() + each, centre.lng(), null));
    return Stream.concat(margin, near).flatMap(each -> each.latLng().stream()).toList();
  }

  static TrackMap.Line toLine(
      PageContext page, String key, String party, List<Integer> dash, SealedTrack track) {
    List<TrackMap.Fix> fixes = new ArrayList<>();
    for (SealedTrack.Point each : track.points()) {
      Double feet = each.feet();
      fixes.add(
          new TrackMap.Fix(
              each.at().toEpochMilli(),
              each.latLng().getFirst(),
              each.latLng().getLast(),
              feet == null ? null : Math.round(feet)));
    }
    return new TrackMap.Line(
        key,
        track.name(),
        page.text("picture.seen-by", Format.party(party)).toPlainText(),
        page.partyStyleCode(party),
        dash,
        fixes);
  }

  public List<Band> bands() {
    return flights.stream()
        .map(each ->
            new Band(page.partyStyleCode(each.flight().party()), axis.profileOf(each.volumes())))
        .toList();
  }

  public List<TimeAxis.Mark> marks() {
    Stream<Event> closest =
        readings.stream()
            .limit(1)
            .map(_ -> new Event(at, "", page.text("picture.closest").toPlainText()));
    return axis.place(Stream.concat(closest, messageEvents()).toList());
  }

  private Stream<Event> messageEvents() {
    return timeline.messages().stream()
        .sorted(Comparator.comparing(each -> !each.kind().raisesAlarm()))
        .flatMap(message ->
            Stream.concat(
                Stream.of(
                    toEvent(
                        message.signed(),
                        message.from(),
                        new MessageText(page, message).kindName().toPlainText())),
                message.answers().stream()
                    .filter(_ -> !message.understood().isCallSignal())
                    .map(each -> toEvent(each.said(), each.party(), each.word().name()))));
  }

  private static Event toEvent(Instant at, String party, String word) {
    return new Event(at, party, Format.party(party) + ": " + word);
  }
}
