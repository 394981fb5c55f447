package hotline.node.service.incident;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.api.query.Past;
import hotline.api.query.TrafficApi;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageKind;
import hotline.api.view.MessageRelevance;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.traffic.AlertHeights;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.TrafficViews;
import hotline.line.body.EventTime;
import hotline.line.body.IncidentBody;
import hotline.line.message.Arrangement;
import hotline.line.notice.Notice;
import hotline.node.base.Micros;
import hotline.node.message.StatementText;
import hotline.node.service.common.ViewContext;
import hotline.node.service.message.MessageViews;
import hotline.node.service.traffic.TrafficRecorder;
import hotline.record.statement.StatementId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Drafts an incident from a traffic alert or an urgent message: its period, place, related messages
 * and track files. The texts enter the shared record, so they state only what this node observed,
 * and never give a call sign.
 *
 * <p>This class is thread-safe.
 */
final class IncidentDrafts {
  /** How far an incident's period extends before and after the event. */
  private static final Duration MARGIN = Duration.ofMinutes(2);

  /** The longest period, which limits the traffic to read and the size of the bundle. */
  static final Duration PERIOD_MAX = Duration.ofMinutes(30);

  /** The number of statements to which the statement that opens an incident can refer. */
  private static final int REFERENCES_MAX = 16;

  private static final int ARRANGEMENTS_MAX = 4;
  private static final int SEARCHED_MESSAGES_MAX = 1_000;
  private static final int LIVE_TRACKS_MAX = 10_000;
  private static final int FEET_PER_BAND_STEP = 100;
  static final String PROVISO = CaseViews.GENERATED_ACCOUNT_NOTE;

  /** The statement that opens an incident, and the files to seal in it. */
  record Draft(IncidentBody.Open opening, List<Attachment> attachments) {}

  record Attachment(IncidentBody.Sort sort, String title, TrackEvidenceFile file) {}

  record Period(Instant from, Instant to) {
    EventTime toEventTime() {
      return new EventTime(Micros.fromInstant(from), Micros.fromInstant(to));
    }

    boolean contains(Instant instant) {
      return !instant.isBefore(from) && !instant.isAfter(to);
    }
  }

  private final ViewContext context;
  private final MessageViews messages;
  private final TrafficApi traffic;
  private final TrafficRecorder recorder;

  IncidentDrafts(
      ViewContext context, MessageViews messages, TrafficApi traffic, TrafficRecorder recorder) {
    this.context = context;
    this.messages = messages;
    this.traffic = traffic;
    this.recorder = recorder;
  }

  /** Returns the beginning of {@link #titleFor}, which is known without looking up the alert. */
  static String titlePrefixForAlert(long number) {
    return "Traffic alert " + number + " of ";
  }

  /** Returns the title of an alert's incident, by which the incident is also found again. */
  static String titleFor(TrafficViews.Alert alert) {
    return titlePrefixForAlert(alert.number()) + formatTime(alert.raised());
  }

  /**
   * Drafts the incident about an alert.
   *
   * @param flights this party's flights that its aircraft were flying
   */
  Draft fromAlert(TrafficViews.Alert alert, List<Notice> flights) throws IOException {
    return fromAlert(alert, flights, traffic.trafficSummary().at());
  }

  /** Drafts the incident about an alert, given the present time by the clock of its tracks. */
  Draft fromAlert(TrafficViews.Alert alert, List<Notice> flights, @Nullable Instant trafficNow)
      throws IOException {
    // A replayed feed has its own clock, whereas the history and the record use the node's.
    Instant now = context.clock().instant();
    Duration offset = Duration.between(Objects.requireNonNullElse(trafficNow, now), now);
    Instant raised = alert.raised().plus(offset);
    Period period = periodAround(raised, alert.last().plus(offset), now);
    TrackEvidenceFile first = new TrackEvidenceFile();
    TrackEvidenceFile second = new TrackEvidenceFile();
    readTraffic(
        period,
        snapshot -> {
          for (TrafficViews.Track track : snapshot.tracks()) {
            if (track.id().equals(alert.first().id())) {
              first.add(snapshot.taken(), track);
            } else if (track.id().equals(alert.second().id())) {
              second.add(snapshot.taken(), track);
            }
          }
        });
    Instant event = alert.begins().plus(offset);
    List<TrackEvidenceFile.Row> positions =
        Stream.of(first, second).flatMap(file -> file.rowNearest(event).stream()).toList();
    IncidentBody.Open opening =
        new IncidentBody.Open(
            titleFor(alert),
            period.toEventTime(),
            midpointOf(positions),
            bandOf(positions),
            describe(alert, raised),
            relatedMessages(
                Stream.concat(
                    flights.stream()
                        .flatMap(each -> context.view().statement(each.index()).stream())
                        .map(each -> each.id().toString()),
                    Stream.ofNullable(alert.life().warning())),
                period,
                raised,
                midpointOf(positions)));
    return new Draft(
        opening,
        Stream.of(
                new Attachment(IncidentBody.Sort.TRACK, "First aircraft of the alert", first),
                new Attachment(IncidentBody.Sort.TRACK, "Second aircraft of the alert", second))
            .filter(each -> !each.file().isEmpty())
            .toList());
  }

  Draft fromMessage(Message message) throws IOException {
    Instant sent = Objects.requireNonNullElse(message.passed(), message.signed());
    Instant last =
        Stream.<@Nullable Instant>of(
                message.delivery().accepted(),
                message.delivery().answered(),
                message.understood().lifted())
            .flatMap(Stream::ofNullable)
            .reduce(sent, (one, other) -> one.isAfter(other) ? one : other);
    Period period = periodAround(sent, last, context.clock().instant());
    TrackEvidenceFile all = new TrackEvidenceFile();
    readTraffic(
        period, snapshot -> snapshot.tracks().forEach(each -> all.add(snapshot.taken(), each)));
    String kind = message.understood().lifts() == null ? message.kind().word() : "Lifting";
    if (message.understood().isCallSignal()) {
      kind = "Call";
    }
    String title = "%s from %s at %s".formatted(kind, message.from(), formatTime(sent));
    Stream<String> subjects =
        Stream.concat(Stream.of(message.id()), Stream.ofNullable(message.understood().lifts()));
    IncidentBody.Open opening =
        new IncidentBody.Open(
            title,
            period.toEventTime(),
            Optional.ofNullable(message.place())
                .map(place -> new Position(place.latNanodegrees(), place.lngNanodegrees())),
            Optional.ofNullable(message.band()).map(IncidentDrafts::toHeightBand),
            "This incident concerns the message “" + title + "”." + PROVISO,
            relatedMessages(subjects, period, sent, Optional.empty()));
    return new Draft(
        opening,
        all.isEmpty()
            ? List.of()
            : List.of(new Attachment(IncidentBody.Sort.RECORDING, "Traffic of the period", all)));
  }

  /** Returns the period around an event. It never extends into the future. */
  static Period periodAround(Instant first, Instant last, Instant now) {
    Instant start = earlier(first, now).minus(MARGIN).truncatedTo(ChronoUnit.SECONDS);
    Instant from = start.isBefore(Instant.EPOCH) ? Instant.EPOCH : start;
    return new Period(from, earlier(earlier(last.plus(MARGIN), now), from.plus(PERIOD_MAX)));
  }

  private static Instant earlier(Instant one, Instant other) {
    return one.isBefore(other) ? one : other;
  }

  /** Passes on the recorded snapshots of a period, and the live traffic if the period ends now. */
  private void readTraffic(Period period, Consumer<Past.Traffic> reader) throws IOException {
    recorder.readSnapshots(period.from(), period.to(), reader);
    Instant now = context.clock().instant();
    if (now.isBefore(period.to().plusSeconds(10))) {
      reader.accept(new Past.Traffic(now, traffic.tracks(LIVE_TRACKS_MAX), List.of()));
    }
  }

  /**
   * Returns the given statements, followed by the arrangements that apply to the event, and by the
   * messages of the period that are not about another place: urgent ones first, and then those
   * nearest to the event.
   */
  List<StatementId> relatedMessages(
      Stream<String> subjects, Period period, Instant event, Optional<Position> place) {
    Stream<String> others =
        messages.messages(SEARCHED_MESSAGES_MAX).stream()
            .filter(each -> each.kind() != MessageKind.LINE_CHECK && period.contains(each.signed()))
            .filter(each ->
                place
                    .filter(at ->
                        MessageRelevance.isElsewhere(
                            each, at.latNanodegrees(), at.lngNanodegrees()))
                    .isEmpty())
            .sorted(
                Comparator.comparing((Message each) -> !each.kind().raisesAlarm())
                    .thenComparing(each -> Duration.between(event, each.signed()).abs()))
            .map(Message::id);
    return Stream.of(subjects, place.stream().flatMap(at -> arrangementsAt(at, event)), others)
        .flatMap(each -> each)
        .distinct()
        .limit(REFERENCES_MAX)
        .flatMap(id -> StatementText.parseId(id).stream())
        .toList();
  }

  /** Returns the latest agreed proposals for a place and time, however long ago they were made. */
  private Stream<String> arrangementsAt(Position place, Instant event) {
    long eventUs = Micros.fromInstant(event);
    return context
        .read(state -> state.messages().arrangements().agreedProposals())
        .reversed()
        .stream()
        .filter(each -> {
          Arrangement.Region region = each.arrangement().region();
          return each.message().mode() == context.config().mode()
              && region.period().startUs() <= eventUs
              && eventUs <= region.period().endUs()
              && region.place().contains(place);
        })
        .limit(ARRANGEMENTS_MAX)
        .map(each -> each.message().id().toString());
  }

  private static String describe(TrafficViews.Alert alert, Instant raised) {
    return String.format(
        Locale.ROOT,
        "Our surveillance raised a separation alert at %s. The smallest horizontal distance"
            + " %s was %.1f NM, with %s vertically.%s",
        formatTime(raised),
        alert.state() == AlertState.PAST ? "during the alert" : "until this incident was opened",
        alert.closestMm() / 1_852_000.0,
        alert.heights() == AlertHeights.UNKNOWN
            ? "an unknown distance"
            : Math.abs(alert.closestFt()) + " ft",
        PROVISO);
  }

  /** Returns the point between the aircraft, rounded to a hundredth of a degree. */
  private static Optional<Position> midpointOf(List<TrackEvidenceFile.Row> positions) {
    if (positions.isEmpty()) {
      return Optional.empty();
    }
    TrackEvidenceFile.Row one = positions.getFirst();
    TrackEvidenceFile.Row other = positions.getLast();
    double lat = (one.latNanodegrees() + other.latNanodegrees()) / 2e9;
    double eastward =
        Math.IEEEremainder((other.lngNanodegrees() - one.lngNanodegrees()) / 1e9, 360);
    double lng = Math.IEEEremainder(one.lngNanodegrees() / 1e9 + eastward / 2, 360);
    return Optional.of(Position.ofDegrees(Math.rint(lat * 100) / 100, Math.rint(lng * 100) / 100));
  }

  /**
   * Returns a band of whole flight levels around the aircraft, if both have a pressure altitude.
   */
  private static Optional<HeightBand> bandOf(List<TrackEvidenceFile.Row> positions) {
    IntSummaryStatistics feet =
        positions.stream()
            .flatMap(row -> Stream.ofNullable(row.track().pressureFt()))
            .mapToInt(Integer::intValue)
            .summaryStatistics();
    long floor = Math.floorDiv(feet.getMin() - 1L, FEET_PER_BAND_STEP) * FEET_PER_BAND_STEP;
    long ceiling = Math.ceilDiv(feet.getMax() + 1L, FEET_PER_BAND_STEP) * FEET_PER_BAND_STEP;
    return feet.getCount() < 2
            || HeightBand.check(Datum.STANDARD_PRESSURE, floor, ceiling).isPresent()
        ? Optional.empty()
        : Optional.of(new HeightBand(Datum.STANDARD_PRESSURE, floor, ceiling));
  }

  private static HeightBand toHeightBand(FlightViews.Band band) {
    return new HeightBand(band.datum(), band.floor(), band.ceiling());
  }

  static String formatTime(Instant instant) {
    return instant.truncatedTo(ChronoUnit.SECONDS).toString().replace('T', ' ');
  }

  TrackEvidenceFile recordedTrack(String id, Period period) {
    TrackEvidenceFile file = new TrackEvidenceFile();
    try {
      recorder.readSnapshots(
          period.from(),
          period.to(),
          snapshot ->
              snapshot.tracks().stream()
                  .filter(each -> each.id().equals(id))
                  .forEach(each -> file.add(snapshot.taken(), each)));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the recorded tracks", e);
    }
    return file;
  }
}
