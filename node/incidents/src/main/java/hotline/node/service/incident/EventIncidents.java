package hotline.node.service.incident;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.BoundaryRequest;
import hotline.api.view.BoundaryViews.EventDraft;
import hotline.api.view.BoundaryViews.FlightChoice;
import hotline.line.base.EntityId;
import hotline.line.base.Reference;
import hotline.line.body.IncidentBody;
import hotline.node.base.Micros;
import hotline.node.message.PlaceText;
import hotline.node.service.common.AircraftText;
import hotline.node.service.common.InputParser;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ViewContext;
import hotline.record.merkle.Merkle;
import hotline.record.statement.StatementId;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.boundary.SeenCrossing;
import hotline.safetynet.danger.AreaTitle;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerKind;
import hotline.safetynet.flight.MatchedFlights;
import hotline.text.Sentence;
import hotline.traffic.area.Intrusion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Opens an incident from a crossing or an intrusion that this node's own feeds have shown. The text
 * gives times and distances, and names no flight of another party unless the officer chooses one.
 * This class is thread-safe.
 */
public final class EventIncidents {
  private static final int CHOICES_MAX = 20;
  private static final long CHOICE_RADIUS_MM = 20_000_000;

  /** What was seen. {@code position} is null if only the recorded track can tell it. */
  private record Event(
      String title,
      String deed,
      String track,
      @Nullable String ownFlight,
      long atUs,
      @Nullable Position position,
      boolean isDoubtful) {}

  private record Prepared(
      EventDraft view,
      IncidentDrafts.Period period,
      Optional<Position> position,
      TrackEvidenceFile file) {}

  private final ViewContext context;
  private final SafetyNet net;
  private final CaseworkService casework;
  private final IncidentDrafts drafts;

  EventIncidents(
      ViewContext context, SafetyNet net, CaseworkService casework, IncidentDrafts drafts) {
    this.context = context;
    this.net = net;
    this.casework = casework;
    this.drafts = drafts;
  }

  public Optional<EventDraft> preview(String key) {
    // The latest second is left out, because its tracks may still be on their way to the disk.
    return find(key)
        .map(event -> prepare(event, context.clock().instant().getEpochSecond() - 1).view());
  }

  public synchronized Reply open(BoundaryRequest.OpenFromEvent request) {
    Event event = find(request.event()).orElse(null);
    if (event == null || !request.version().matches("\\d{1,11}-\\p{XDigit}+")) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.of("event.unknown"));
    }
    Optional<StatementId> earlier = findIncident(event);
    if (earlier.isPresent()) {
      return casework.alreadyOpenReply(earlier.get());
    }
    try {
      Prepared prepared = prepare(event, Long.parseLong(request.version().split("-", 2)[0]));
      EventDraft view = prepared.view();
      Optional<String> addition =
          InputParser.nonBlankText(request.flight()).isEmpty()
              ? Optional.of("")
              : view.choices().stream()
                  .filter(each -> each.entity().equals(request.flight()))
                  .map(each -> " " + each.words())
                  .findAny();
      if (!view.version().equals(request.version()) || addition.isEmpty()) {
        return Reply.refused(RefusalCodes.VERSION_OUTDATED, Sentence.of("event.changed"));
      }
      var opening =
          new IncidentBody.Open(
              view.title(),
              prepared.period().toEventTime(),
              prepared.position(),
              Optional.empty(),
              view.words() + addition.get(),
              drafts.relatedMessages(
                  Stream.empty(),
                  prepared.period(),
                  Micros.toInstant(event.atUs()),
                  prepared.position()));
      return casework.open(
          new IncidentDrafts.Draft(
              opening,
              prepared.file().isEmpty()
                  ? List.of()
                  : List.of(
                      new IncidentDrafts.Attachment(
                          IncidentBody.Sort.TRACK, "The aircraft of the event", prepared.file()))));
    } catch (IOException | UncheckedIOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("incident.from.disk", e.getMessage()));
    }
  }

  private Optional<StatementId> findIncident(Event event) {
    return casework.findOwnIncident(each -> each.title().equals(event.title()));
  }

  private Optional<Event> find(String key) {
    if (context.terms().isEmpty() || !key.matches("(crossing|proximity):\\d{1,18}")) {
      return Optional.empty();
    }
    long number = Long.parseLong(key.substring(key.indexOf(':') + 1));
    return key.startsWith("crossing")
        ? net.crossings().find(number).map(EventIncidents::toEvent)
        : net.dangers().of(DangerKind.AREA, "").find(number).flatMap(this::toEvent);
  }

  private static Event toEvent(SeenCrossing seen) {
    return new Event(
        "Crossing " + seen.number() + " of " + formatTime(seen.atUs()),
        "crossed the line “%s” to its %s side"
            .formatted(seen.title(), seen.toLeft() ? "left" : "right"),
        seen.track(),
        seen.flight(),
        seen.atUs(),
        seen.position(),
        seen.isDoubtful());
  }

  /** Returns the latest entry into an area. A prediction or a coarse extent shows no intrusion. */
  private Optional<Event> toEvent(Danger danger) {
    AreaTitle area = danger.title();
    boolean isOwn = area.party().equals(context.party());
    String place =
        area.category() == null
            ? context.keepOuts().nameOf(area.entity(), area.party()).toString()
            : isOwn
                ? "the airspace of our flight " + NoticeText.shortReference(area.flight())
                : "airspace that another party has declared";
    return danger.warning().intrusions().stream()
        .filter(each -> each.inside() && each.exact() && area.line() == null)
        .max(Comparator.comparingLong(Intrusion::entryUs))
        .map(each ->
            new Event(
                "Area warning " + danger.number() + " of " + formatTime(each.entryUs()),
                "was first seen inside " + place,
                each.track(),
                flightOf(each.track()),
                each.entryUs(),
                null,
                false));
  }

  private @Nullable String flightOf(String track) {
    MatchedFlights flights = net.picture().flights();
    return flights.statuses().stream()
        .filter(each -> flights.tracksOf(each).containsKey(track))
        .map(each -> each.notice().entity().hex())
        .findFirst()
        .orElse(null);
  }

  /**
   * Drafts from what was recorded up to a given second, so that the same draft can be made again.
   */
  private Prepared prepare(Event event, long untilS) {
    Instant at = Micros.toInstant(event.atUs());
    IncidentDrafts.Period period =
        IncidentDrafts.periodAround(
            at,
            at,
            Collections.min(List.of(Instant.ofEpochSecond(untilS), context.clock().instant())));
    TrackEvidenceFile file = drafts.recordedTrack(event.track(), period);
    Optional<TrackEvidenceFile.Row> then = file.rowNearest(at);
    Optional<Position> position =
        Optional.ofNullable(event.position())
            .or(() -> then.map(EventIncidents::positionOf))
            .map(each ->
                Position.ofDegrees(
                    Math.rint(each.latNanodegrees() / 1e6) / 1e3,
                    Math.rint(each.lngNanodegrees() / 1e6) / 1e3));
    String aircraft =
        event.ownFlight() == null
            ? "an aircraft"
            : "an aircraft of our flight "
                + NoticeText.shortReference(
                    new EntityId(HexFormat.of().parseHex(event.ownFlight())));
    var words =
        new StringBuilder(
            "According to our surveillance, %s %s at %s, %s."
                .formatted(
                    aircraft,
                    event.deed(),
                    formatTime(event.atUs()),
                    then.map(each -> each.track().pressureFt())
                        .map(feet -> "at " + AircraftText.formatLevel(feet))
                        .orElse("at an unknown level")));
    file.rowNearest(period.to())
        .filter(last -> last.at().isAfter(at))
        .ifPresent(last ->
            words.append(
                String.format(
                    Locale.ROOT,
                    " At %s it was %.1f NM from that point.",
                    IncidentDrafts.formatTime(last.at()),
                    position.orElseThrow().distanceMm(positionOf(last)) / 1_852e3)));
    if (event.isDoubtful()
        || then.filter(each -> each.track().doubt() != null || each.track().delayMs() != null)
            .isPresent()) {
      words.append(" Its position was doubtful.");
    }
    words.append(IncidentDrafts.PROVISO);
    String digest =
        Merkle.plain((event.title() + words + position).getBytes(StandardCharsets.UTF_8)).hex();
    var view =
        new EventDraft(
            event.title(),
            words.toString(),
            period.from(),
            period.to(),
            position.map(each -> PlaceText.describePosition(each, context.terms())).orElse(null),
            position.map(each -> choicesAt(each, event.atUs())).orElse(List.of()),
            untilS + "-" + digest,
            findIncident(event).map(Reference::ofIncident).orElse(null));
    return new Prepared(view, period, position, file);
  }

  /** Returns the other parties' flights whose public extents are near. */
  private List<FlightChoice> choicesAt(Position position, long atUs) {
    Datum datum = Datum.STANDARD_PRESSURE;
    var around =
        new Extent(
            Cells.covering(new Circle(position, CHOICE_RADIUS_MM), Cells.LEVEL_MAX, 8),
            new HeightBand(datum, datum.least(), datum.most()),
            new TimeInterval(atUs, atUs + 1));
    return context
        .read(state ->
            state
                .notices()
                .findOverlapping(
                    context.party(),
                    context.config().mode(),
                    List.of(around),
                    HeightBand.DATUM_MARGIN_MAX_FEET))
        .stream()
        .limit(CHOICES_MAX)
        .map(each ->
            new FlightChoice(
                each.entity().hex(),
                "The flight %s of %s was declared near this place."
                    .formatted(NoticeText.shortReference(each.entity()), each.party())))
        .toList();
  }

  private static Position positionOf(TrackEvidenceFile.Row row) {
    return new Position(row.latNanodegrees(), row.lngNanodegrees());
  }

  private static String formatTime(long utcUs) {
    return IncidentDrafts.formatTime(Micros.toInstant(utcUs));
  }
}
