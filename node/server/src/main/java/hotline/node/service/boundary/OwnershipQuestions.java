package hotline.node.service.boundary;

import hotline.airspace.Position;
import hotline.api.query.Past;
import hotline.api.view.BoundaryViews.QuestionContext;
import hotline.api.view.BoundaryViews.QuestionDraft;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageKind;
import hotline.api.view.OwnershipQuestion;
import hotline.api.view.traffic.FlightCoverage;
import hotline.api.view.traffic.TrafficViews;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.service.common.AircraftText;
import hotline.node.service.common.ViewContext;
import hotline.node.service.message.MessageViews;
import hotline.node.service.status.PermissionService;
import hotline.node.service.traffic.TrafficRecorder;
import hotline.node.service.traffic.TrafficService;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.picture.TrafficPicture;
import hotline.text.Sentence;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Drafts the question whether an aircraft is another party's, and helps to answer one. This class
 * is thread-safe.
 */
public final class OwnershipQuestions {
  private static final double NEAR_NM = 10;
  private static final int LISTED_MAX = 8;
  private static final int UNSEEN_MAX = 100;

  /** How far a position is extrapolated to the time of a question. */
  private static final Duration AGE_MAX = Duration.ofMinutes(1);

  private final ViewContext context;
  private final SafetyNet net;
  private final TrafficRecorder recorder;
  private final MessageViews messages;
  private final Supplier<FlightCoverage> coverage;

  public OwnershipQuestions(
      ViewContext context,
      SafetyNet net,
      TrafficRecorder recorder,
      MessageViews messages,
      Supplier<FlightCoverage> coverage) {
    this.context = context;
    this.net = net;
    this.recorder = recorder;
    this.messages = messages;
    this.coverage = coverage;
  }

  List<QuestionDraft> drafts(String about) {
    TrafficPicture picture = net.picture();
    String name = about.substring(about.indexOf(':') + 1);
    if (about.matches("crossing:\\d{1,18}")) {
      return net.crossings()
          .find(Long.parseLong(name))
          .filter(each -> each.flight() == null && !picture.isOwn(each.track()))
          .map(each ->
              drafts(
                  each.atUs(),
                  each.position(),
                  each.pressureFt(),
                  each.trackMillidegrees(),
                  each.isDoubtful()))
          .orElse(List.of());
    }
    Track track = about.startsWith("track:") ? picture.find(Stream.of(name)).get(name) : null;
    Place place = track == null ? null : track.place();
    if (track == null || place == null || picture.isOwn(track.mainId())) {
      return List.of();
    }
    return drafts(
        track.placeUs() + picture.clockOffsetUs(),
        new Position(place.latNanodegrees(), place.lngNanodegrees()),
        track.pressureFt(),
        track.trackMillidegrees(),
        track.isDoubtful() || track.assessment().delayUs() > 0);
  }

  private List<QuestionDraft> drafts(
      long atUs,
      Position position,
      @Nullable Integer pressureFt,
      @Nullable Integer trackMillidegrees,
      boolean isDoubtful) {
    String place =
        OwnershipQuestion.formatPlace(position.latNanodegrees(), position.lngNanodegrees());
    Sentence motion = AircraftText.describeMotion(place, pressureFt, trackMillidegrees, null);
    // A suspension or the urgent profile can forbid a QUERY, but a WARNING is always allowed.
    MessageKind kind =
        new PermissionService(context).onLine().allows(MessageKind.QUERY)
            ? MessageKind.QUERY
            : MessageKind.WARNING;
    List<QuestionDraft> drafts = new ArrayList<>();
    for (String party : context.terms().map(Terms::partyNames).orElse(List.of())) {
      if (!party.equals(context.party())) {
        drafts.add(
            new QuestionDraft(
                party,
                kind,
                OwnershipQuestion.format(kind, Micros.toInstant(atUs), motion, isDoubtful),
                place));
      }
    }
    return drafts;
  }

  Optional<QuestionContext> contextOf(String id) {
    return messages
        .message(id)
        .flatMap(message ->
            OwnershipQuestion.timeOf(message)
                .map(at -> contextOf(Objects.requireNonNull(message.place()), at)));
  }

  private QuestionContext contextOf(FlightViews.Place place, Instant at) {
    TrafficPicture picture = net.picture();
    Instant now = Micros.toInstant(picture.utcUs());
    var live =
        new Past.Traffic(
            now,
            picture.find(picture.flights().trackIds().stream()).values().stream()
                .map(each -> TrafficService.toTrackView(each, picture.nowUs()))
                .toList(),
            List.of());
    Optional<Past.Traffic> traffic =
        recorder
            .trafficAt(at)
            .or(() ->
                Optional.of(live)
                    .filter(_ -> Duration.between(at, now).abs().compareTo(AGE_MAX) <= 0));
    var asked = new Position(place.latNanodegrees(), place.lngNanodegrees());
    List<Map.Entry<Double, TrafficViews.Track>> distances = new ArrayList<>();
    traffic.ifPresent(then ->
        then.tracks().stream()
            .filter(each -> picture.isOwn(each.id()))
            .forEach(each ->
                positionAt(each, Duration.between(then.taken(), at))
                    .ifPresent(position ->
                        distances.add(Map.entry(asked.distanceMm(position) / 1_852e3, each)))));
    return new QuestionContext(
        traffic.isPresent(),
        distances.stream()
            .filter(each -> each.getKey() <= NEAR_NM)
            .sorted(Map.Entry.comparingByKey())
            .limit(LISTED_MAX)
            .map(each -> describe(each.getValue(), each.getKey()))
            .toList(),
        unseenNames(picture));
  }

  /** Names our active flights and our flying aircraft that have no trusted position. */
  private List<String> unseenNames(TrafficPicture picture) {
    return Stream.concat(
            coverage.get().unseenFlights().stream()
                .filter(FlightCoverage.ExpectedFlight::own)
                .map(FlightCoverage.ExpectedFlight::name),
            picture.unseenAircraft().flatMap(each -> Stream.ofNullable(each.name())))
        .distinct()
        .limit(UNSEEN_MAX)
        .toList();
  }

  private static Optional<Position> positionAt(TrafficViews.Track track, Duration afterPicture) {
    Duration age = afterPicture.plusMillis(Objects.requireNonNullElse(track.placeAgeMs(), 0L));
    if (track.latNanodegrees() == null
        || track.lngNanodegrees() == null
        || age.compareTo(AGE_MAX) > 0) {
      return Optional.empty();
    }
    var reported = new Position(track.latNanodegrees(), track.lngNanodegrees());
    return Optional.of(
        track.trackDegrees() == null || track.speedKnots() == null
            ? reported
            : reported.toward(
                (track.trackDegrees() + (age.isNegative() ? 180 : 0)) % 360 * 1_000L,
                age.abs().toMillis() * track.speedKnots() * 1_852 / 3_600));
  }

  private static Sentence describe(TrafficViews.Track track, double distanceNm) {
    Sentence text =
        Sentence.of(
            "question.near",
            AircraftText.describeMotion(
                Objects.requireNonNullElse(track.callsign(), track.id()),
                track.pressureFt(),
                track.trackDegrees() == null ? null : track.trackDegrees() * 1_000,
                null),
            String.format(Locale.ROOT, "%.1f NM", distanceNm));
    return track.doubt() == null ? text : text.followedBy(Sentence.of("boundary.doubtful"));
  }
}
