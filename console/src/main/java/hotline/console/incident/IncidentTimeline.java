package hotline.console.incident;

import hotline.api.view.AnswerWord;
import hotline.api.view.FlightViews;
import hotline.api.view.MessagingViews;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.CaseViews.Exhibit;
import hotline.console.message.MessageText;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.present.FlightText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The timeline of an incident, including the messages and flights of that period, and who
 * acknowledged and answered each message.
 *
 * @param otherFlights the flights of that period, if the incident names others as its subject
 * @param omittedRowCount the number of rows that are omitted
 */
public record IncidentTimeline(List<Row> rows, List<Row> otherFlights, int omittedRowCount) {
  private static final Duration TIME_WINDOW_MARGIN = Duration.ofMinutes(10);
  private static final int MESSAGES_SEARCHED_MAX = 5_000;
  private static final int ROWS_MAX = 120;

  /**
   * One event on the timeline, with the time at which it occurred and the time at which its party
   * signed it.
   */
  public record Row(
      Instant occurredAt,
      Instant entered,
      String party,
      String url,
      Html name,
      String description) {}

  public static IncidentTimeline of(PageContext page, CaseViews.Incident incident) {
    Predicate<Instant> isInWindow =
        at ->
            !at.isBefore(incident.from().minus(TIME_WINDOW_MARGIN))
                && !at.isAfter(incident.to().plus(TIME_WINDOW_MARGIN));
    List<Row> rows = new ArrayList<>();
    incident
        .exhibits()
        .forEach(each -> rows.add(toRow(page, exhibitLabel(incident.exhibits(), each), each)));
    // If there are too many rows, those that merely fall in the same period are omitted first.
    List<Row> context = new ArrayList<>();
    incident.refers().stream()
        .flatMap(id -> page.view().messages().message(id).stream())
        .forEach(message -> rows.addAll(rowsOf(page, message)));
    page.view().messages().messages(MESSAGES_SEARCHED_MAX).stream()
        .filter(each -> isInWindow.test(each.signed()) && !incident.refers().contains(each.id()))
        .forEach(message -> context.addAll(rowsOf(page, message)));
    List<FlightViews.Notice> named =
        incident.refers().stream()
            .distinct()
            .flatMap(each -> page.findNotice(each).stream())
            .toList();
    named.forEach(flight -> rows.add(toRow(page, flight)));
    List<Row> otherFlights = new ArrayList<>();
    page.view().notices().notices(true).stream()
        .filter(flight -> isInWindow.test(flight.start()))
        .filter(flight -> named.stream().noneMatch(each -> each.entity().equals(flight.entity())))
        .forEach(flight -> (named.isEmpty() ? context : otherFlights).add(toRow(page, flight)));
    Stream.of(incident.agreed(), incident.differing(), incident.findings())
        .flatMap(List::stream)
        .forEach(motion -> rows.add(toRow(page, motion)));
    rows.addAll(context);
    return new IncidentTimeline(
        limitAndSort(rows),
        limitAndSort(otherFlights),
        Math.max(0, rows.size() - ROWS_MAX) + Math.max(0, otherFlights.size() - ROWS_MAX));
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
        rows.add(new Row(each.at(), each.at(), each.party(), url, name, each.officer()));
      }
    }
    for (MessagingViews.PartyAnswer each : message.answers()) {
      Html name = describeAnswer(page, message, each.word());
      String text = Objects.toString(each.text(), "");
      rows.add(new Row(each.said(), each.said(), each.party(), url, name, text));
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

  private static Row toRow(PageContext page, String label, Exhibit exhibit) {
    CaseViews.By by = exhibit.by();
    Instant happened = Objects.requireNonNullElse(exhibit.from(), by.said());
    Html name = Html.concat(Html.text(label + " "), page.word("exhibit.sort", exhibit.sort()));
    String words = page.localise(exhibit.what()).toPlainText();
    return new Row(happened, by.said(), by.party(), "#e-" + by.id(), name, words);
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
      return new Row(at, at, message.from(), address, text.kindName(), words);
    }
    return new Row(at, at, message.from(), address, text.kindName(), text.freeText());
  }

  private static Row toRow(PageContext page, FlightViews.Notice notice) {
    Html name =
        page.text(
            "timeline.flight", FlightText.nameOf(notice), FlightText.of(page, notice).levels());
    String address = page.noticeUrl(notice.entity());
    return new Row(notice.start(), notice.delivery().sent(), notice.party(), address, name, "");
  }

  private static Row toRow(PageContext page, CaseViews.Motion motion) {
    CaseViews.By by = motion.by();
    Html name = page.word("motion.sort", motion.sort());
    return new Row(by.said(), by.said(), by.party(), "#m-" + by.id(), name, motion.words());
  }
}
