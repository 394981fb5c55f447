package hotline.console.incident;

import hotline.api.input.FamiliarNotation;
import hotline.api.view.AnswerWord;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageKind;
import hotline.api.view.MessageRelevance;
import hotline.api.view.MessagingViews;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.CaseViews.Exhibit;
import hotline.api.view.casefile.DisclosureCheck;
import hotline.api.view.casefile.ExhibitState;
import hotline.console.message.MessageText;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.present.FlightText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The timeline of an incident. Each row states whether it is a plan, a party's statement or an
 * observation, because only the last says where an aircraft was.
 *
 * @param rows the incident's own flights, messages, exhibits and tracks, and the flights of other
 *     parties that may have been involved
 * @param otherRows the other flights and messages of that period
 * @param omittedRowCount the number of rows that are omitted
 * @param subjects the references of the flights involved, and of everything else that the incident
 *     names
 * @param flights the flights involved
 * @param otherFlights the other flights of that period
 * @param messages the messages of {@code rows}
 */
public record IncidentTimeline(
    List<Row> rows,
    List<Row> otherRows,
    int omittedRowCount,
    List<String> subjects,
    List<FlightViews.Notice> flights,
    List<FlightViews.Notice> otherFlights,
    List<MessagingViews.Message> messages) {
  private static final Duration TIME_WINDOW_MARGIN = Duration.ofMinutes(10);
  private static final int MESSAGES_SEARCHED_MAX = 5_000;
  private static final int ROWS_MAX = 120;
  private static final int OTHER_FLIGHTS_MAX = 20;

  /** Whether a row shows a plan, a party's statement or an observation. */
  public enum Basis {
    PLANNED,
    DECLARED,
    OBSERVED
  }

  /** One row, with the time that it concerns and the time at which its party signed it. */
  public record Row(
      Basis basis,
      Instant occurredAt,
      Instant entered,
      String party,
      String url,
      Html name,
      String description) {}

  /**
   * Builds the timeline. If an officer wrote the incident and it refers to no flight or message,
   * all events of its period are put in {@link #rows}, and {@link #otherRows} is empty.
   */
  public static IncidentTimeline of(
      PageContext page,
      CaseViews.Incident incident,
      List<PartyTracks> parties,
      List<IncidentPicture.Reading> readings) {
    List<SealedTrack> tracks = parties.stream().flatMap(each -> each.tracks().stream()).toList();
    Instant from = incident.from().minus(TIME_WINDOW_MARGIN);
    Instant to = incident.to().plus(TIME_WINDOW_MARGIN);
    List<MessagingViews.Message> named =
        incident.refers().stream()
            .flatMap(id -> page.view().messages().message(id).stream())
            .toList();
    List<FlightViews.Notice> ofPeriod =
        page.view().notices().notices(true).stream()
            .filter(flight -> !flight.start().isAfter(to) && !flight.end().isBefore(from))
            .toList();
    List<FlightViews.Notice> flights = findOwnFlights(page, incident, named, ofPeriod, tracks);
    Set<String> flightNames = new HashSet<>();
    flights.forEach(flight -> flightNames.addAll(List.of(flight.entity(), flight.reference())));

    // If there are too many rows, those that are added last are omitted.
    List<Row> rows = new ArrayList<>();
    readings.forEach(each -> rows.add(toRow(page, incident, each)));
    Instant earliest =
        flights.stream()
            .map(flight -> flight.start().minus(TIME_WINDOW_MARGIN))
            .filter(from::isAfter)
            .min(Comparator.naturalOrder())
            .orElse(from);
    rows.addAll(FlightRows.of(page, flights, earliest, to));
    named.forEach(message -> rows.addAll(rowsOf(page, message)));
    List<MessagingViews.Message> messages = new ArrayList<>(named);
    incident.exhibits().forEach(each -> rows.add(toRow(page, incident, each)));
    Stream.of(incident.agreed(), incident.differing(), incident.findings())
        .flatMap(List::stream)
        .forEach(motion -> rows.add(toRow(page, motion)));

    List<MessagingViews.Message> otherMessages = new ArrayList<>();
    for (MessagingViews.Message message : page.view().messages().messages(MESSAGES_SEARCHED_MAX)) {
      if (message.signed().isBefore(from)
          || message.signed().isAfter(to)
          || incident.refers().contains(message.id())) {
        continue;
      }
      if (isAlarmOf(incident, message)
          || message.notices().stream().anyMatch(flightNames::contains)) {
        rows.addAll(rowsOf(page, message));
        messages.add(message);
      } else {
        otherMessages.add(message);
      }
    }
    List<FlightViews.Notice> otherFlights =
        ofPeriod.stream()
            .filter(flight -> !flightNames.contains(flight.entity()))
            .sorted(
                Comparator.comparing(
                    flight -> Duration.between(incident.from(), flight.start()).abs()))
            .toList();
    Set<String> inConflict =
        messages.stream()
            .filter(each -> each.kind() == MessageKind.CONFLICT)
            .flatMap(each -> each.notices().stream())
            .collect(Collectors.toSet());
    List<FlightViews.Notice> counterparts =
        otherFlights.stream()
            .filter(flight -> mayBeOtherAircraft(flight, incident, readings, inConflict))
            .limit(OTHER_FLIGHTS_MAX)
            .toList();
    rows.addAll(FlightRows.of(page, counterparts, earliest, to));
    List<FlightViews.Notice> unrelated = new ArrayList<>(otherFlights);
    unrelated.removeAll(counterparts);
    List<Row> others =
        new ArrayList<>(
            FlightRows.of(page, unrelated.stream().limit(OTHER_FLIGHTS_MAX).toList(), from, to));
    otherMessages.stream().limit(ROWS_MAX).forEach(message -> others.addAll(rowsOf(page, message)));
    if (incident.refers().isEmpty()
        && flights.isEmpty()
        && incident.accounts().stream()
            .noneMatch(
                each -> String.valueOf(each.words()).contains(CaseViews.GENERATED_ACCOUNT_NOTE))) {
      rows.addAll(others);
      others.clear();
      messages.addAll(otherMessages);
    }
    return new IncidentTimeline(
        limitAndSort(rows),
        limitAndSort(others),
        Math.max(0, rows.size() - ROWS_MAX)
            + Math.max(0, others.size() - ROWS_MAX)
            + Math.max(0, unrelated.size() - OTHER_FLIGHTS_MAX)
            + Math.max(0, otherMessages.size() - ROWS_MAX),
        Stream.concat(
                flights.stream().map(FlightViews.Notice::reference), incident.refers().stream())
            .distinct()
            .toList(),
        flights,
        otherFlights,
        messages);
  }

  /**
   * Returns whether another party's flight was due at the time of the incident, and either was
   * declared at its closest point or conflicted with one of its flights. This node does not know
   * the call sign of such a flight, so it cannot match the flight with a track.
   */
  private static boolean mayBeOtherAircraft(
      FlightViews.Notice flight,
      CaseViews.Incident incident,
      List<IncidentPicture.Reading> readings,
      Set<String> inConflict) {
    var declared = new FlightAsDeclared(flight, flight.volumes());
    return !flight.own()
        && !flight.start().isAfter(incident.to())
        && !flight.end().isBefore(incident.from())
        && (inConflict.contains(flight.entity())
            || inConflict.contains(flight.reference())
            || readings.stream().anyMatch(each -> declared.isNear(each.pass().closest().first())));
  }

  /**
   * Returns whether a message is an alarm or a call that is not about another place, and had not
   * been settled before the incident.
   */
  private static boolean isAlarmOf(CaseViews.Incident incident, MessagingViews.Message message) {
    FlightViews.Place place = incident.place();
    Instant settled =
        message.kind().isInEffectUntilLifted()
            ? message.understood().lifted()
            : message.place() == null ? message.signed() : null;
    return message.kind().raisesAlarm()
        && (settled == null || !settled.isBefore(incident.from()))
        && (place == null
            || !MessageRelevance.isElsewhere(
                message, place.latNanodegrees(), place.lngNanodegrees()));
  }

  /**
   * Returns the flights that the incident names, those that its urgent messages name, and this
   * party's flights whose call signs are those of its tracks.
   */
  private static List<FlightViews.Notice> findOwnFlights(
      PageContext page,
      CaseViews.Incident incident,
      List<MessagingViews.Message> named,
      List<FlightViews.Notice> ofPeriod,
      List<SealedTrack> tracks) {
    Map<String, FlightViews.Notice> flights = new LinkedHashMap<>();
    Stream.concat(
            incident.refers().stream(),
            named.stream()
                .filter(each -> each.kind().raisesAlarm())
                .flatMap(each -> each.notices().stream()))
        .distinct()
        .flatMap(each -> page.findNotice(each).stream())
        .forEach(flight -> flights.put(flight.entity(), flight));
    ofPeriod.stream()
        .filter(flight ->
            flight.own()
                && tracks.stream()
                    .anyMatch(
                        track -> track.callSign().equalsIgnoreCase(FlightText.nameOf(flight))))
        .forEach(flight -> flights.put(flight.entity(), flight));
    return List.copyOf(flights.values());
  }

  private static Row toRow(
      PageContext page, CaseViews.Incident incident, IncidentPicture.Reading reading) {
    PartyTracks.Pass pass = reading.pass();
    List<Long> place = pass.closest().first().latLng();
    CaseViews.By sealed =
        incident.exhibits().stream()
            .filter(each -> exhibitLabel(incident.exhibits(), each).equals(pass.second().label()))
            .map(Exhibit::by)
            .findFirst()
            .orElse(incident.by());
    return new Row(
        Basis.OBSERVED,
        pass.at(),
        sealed.said(),
        reading.source().party(),
        "#e-" + sealed.id(),
        page.text(
            "timeline.track.closest",
            pass.first().name(),
            pass.second().name(),
            Format.isolateValue(pass.closest().describe())),
        page.localise(page.describePosition(place.getFirst(), place.getLast())).toPlainText());
  }

  private static List<Row> limitAndSort(List<Row> rows) {
    return rows.stream()
        .limit(ROWS_MAX)
        .sorted(Comparator.comparing(Row::occurredAt).thenComparing(Row::entered))
        .toList();
  }

  /** Returns the row of a message, and a row for each acknowledgement and answer. */
  private static List<Row> rowsOf(PageContext page, MessagingViews.Message message) {
    List<Row> rows = new ArrayList<>(List.of(toRow(page, message)));
    String url = page.messageUrl(message.id());
    Html kind = new MessageText(page, message).kindName();
    for (var each : page.api().casework().acknowledgements(message.id())) {
      if (!page.isReplay() || !each.at().isAfter(page.now())) {
        Html name = page.text("timeline.acknowledged", kind, message.signed());
        rows.add(
            new Row(Basis.DECLARED, each.at(), each.at(), each.party(), url, name, each.officer()));
      }
    }
    for (MessagingViews.PartyAnswer each : message.answers()) {
      Html name = describeAnswer(page, message, each.word());
      String text = Objects.toString(each.text(), "");
      rows.add(new Row(Basis.DECLARED, each.said(), each.said(), each.party(), url, name, text));
    }
    return rows;
  }

  /** Describes an answer. The record stores picking up a call as WILCO, which promises nothing. */
  private static Html describeAnswer(
      PageContext page, MessagingViews.Message message, AnswerWord word) {
    if (message.understood().isCallSignal() && word == AnswerWord.WILCO) {
      return page.text("timeline.call.answered", message.signed());
    }
    if (message.understood().isCallSignal() && word == AnswerWord.UNABLE) {
      return page.text("timeline.call.declined", message.signed());
    }
    Html kind = new MessageText(page, message).kindName();
    return page.text("timeline.answered", kind, message.signed(), word.name());
  }

  /** Returns an exhibit's label, such as {@code E-1} for the first one. */
  public static String exhibitLabel(List<Exhibit> exhibits, Exhibit exhibit) {
    return "E-" + (exhibits.indexOf(exhibit) + 1);
  }

  private static Row toRow(PageContext page, CaseViews.Incident incident, Exhibit exhibit) {
    CaseViews.By by = exhibit.by();
    String label = exhibitLabel(incident.exhibits(), exhibit);
    for (CaseViews.Motion finding : incident.findings()) {
      for (CaseViews.Decline each : finding.declines()) {
        if (each.by().id().equals(by.id())) {
          Html name = page.text("timeline.declined", label, finding.by().said());
          String url = "#m-" + finding.by().id();
          return new Row(
              Basis.DECLARED, by.said(), by.said(), by.party(), url, name, each.reason());
        }
      }
    }
    // A disclosed volume is a plan only if it matches what its party signed at the time. Any other
    // exhibit is a statement, made when it was signed.
    FlightViews.Volume volume = exhibit.holds() == DisclosureCheck.HOLDS ? exhibit.volume() : null;
    Basis basis = volume == null ? Basis.DECLARED : Basis.PLANNED;
    Instant at = volume == null ? by.said() : volume.start();
    Html name = Html.concat(Html.text(label + " "), page.word("exhibit.sort", exhibit.sort()));
    if (exhibit.state() != ExhibitState.STANDS) {
      name = Html.concat(name, Html.text(" · "), page.word("exhibit.state", exhibit.state()));
    }
    if (exhibit.holds() == DisclosureCheck.FALSE) {
      name = Html.concat(name, Html.text(" · "), page.text("exhibit.false"));
    }
    String words = page.localise(exhibit.what()).toPlainText();
    return new Row(basis, at, by.said(), by.party(), "#e-" + by.id(), name, words);
  }

  private static Row toRow(PageContext page, MessagingViews.Message message) {
    Instant at = message.signed();
    String address = page.messageUrl(message.id());
    MessageText text = new MessageText(page, message);
    if (text.isLifting()) {
      String words =
          page.text(
                  "message.lifts",
                  text.liftedMessage().kindName(),
                  text.liftedMessage().firstPassedAt())
              .toPlainText();
      return new Row(Basis.DECLARED, at, at, message.from(), address, text.kindName(), words);
    }
    var keepOut = message.understood().keepOut();
    String content =
        keepOut == null
            ? message.understood().notes().stream()
                // The signed text of an arrangement is English, and this note translates it.
                .filter(note -> note.key().startsWith("arrangement."))
                .findFirst()
                .map(note -> page.localise(note).toPlainText())
                .orElseGet(text::freeText)
            : page.localise(FamiliarNotation.of(keepOut.words())).toPlainText();
    String flights =
        message.notices().stream()
            .map(id -> page.findNotice(id).map(FlightText::nameOf).orElse(id))
            .collect(Collectors.joining(", "));
    return new Row(
        Basis.DECLARED,
        at,
        at,
        message.from(),
        address,
        text.kindName(),
        (flights + " " + content).strip());
  }

  private static Row toRow(PageContext page, CaseViews.Motion motion) {
    CaseViews.By by = motion.by();
    Html name = page.word("motion.sort", motion.sort());
    return new Row(
        Basis.DECLARED, by.said(), by.said(), by.party(), "#m-" + by.id(), name, motion.words());
  }
}
