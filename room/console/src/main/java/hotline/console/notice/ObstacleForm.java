package hotline.console.notice;

import hotline.api.input.FieldReader;
import hotline.api.input.SortieText;
import hotline.api.page.Pages;
import hotline.api.query.FlightCheck;
import hotline.api.query.IfRecordOpen;
import hotline.api.query.LineApi;
import hotline.api.request.InForm;
import hotline.api.view.FlightObstacle;
import hotline.console.map.Outlines;
import hotline.console.page.PageContext;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Fills in the form of a flight with a level or a start that clears an obstacle. */
public final class ObstacleForm {
  private ObstacleForm() {}

  /**
   * Returns the obstacles of a flight. There are none in a replay, or while the record is closed.
   */
  public static List<FlightObstacle> obstaclesOf(PageContext page, String entity) {
    return page.isReplay()
        ? List.of()
        : IfRecordOpen.queryOrEmptyList(() -> page.api().guidance().obstacles(entity));
  }

  /**
   * Returns the address of the form that amends a flight by a choice. It names the choice rather
   * than its values, so that an old link cannot apply an outdated change.
   */
  public static String amendUrl(
      String entity, FlightObstacle obstacle, FlightObstacle.Choice choice) {
    return "/notices/" + entity + "/amend?clear=" + obstacle.id() + "&by=" + choice.direction();
  }

  /** Returns the choice that the address of the form names, if it still exists. */
  static Optional<FlightObstacle.Choice> requestedChoice(
      Pages.Request request, List<FlightObstacle> obstacles) {
    return obstacles.stream()
        .filter(each -> each.id().equals(request.queryParameter("clear")))
        .flatMap(each -> each.choices().stream())
        .filter(each -> each.direction().equals(request.queryParameter("by")))
        .findFirst();
  }

  /**
   * Returns the fields of a form after a choice, or empty if its text cannot express the change.
   */
  public static Optional<Map<String, List<String>>> changedFields(
      LineApi api, Pages.Request typed, FlightObstacle.Choice choice) {
    Map<String, List<String>> fields = NoticeForm.ownFieldsOf(typed);
    try {
      if (choice.verticalFeet() != 0) {
        String where = typed.formField("where");
        boolean isSortie = SortieRows.isSortie(where);
        if (isSortie) {
          fields.put(
              "where",
              List.of(SortieText.parse(List.of(where)).raised(choice.verticalFeet()).write()));
        }
        if (!isSortie || !typed.formField("levels").isBlank()) {
          fields.put("levels", List.of(raise(typed.formField("levels"), choice.verticalFeet())));
        }
      } else {
        fields.put(
            "when", List.of(delay(api.fieldReader(), typed.formField("when"), choice.seconds())));
      }
      return Optional.of(fields);
    } catch (BadInput e) {
      return Optional.empty();
    }
  }

  private static String raise(String typed, long feet) {
    TypedRange levels = TypedRange.splitLevels(typed);
    String to = levels.to().isEmpty() ? "" : FieldReader.raiseLevel(levels.to(), feet);
    return new TypedRange(FieldReader.raiseLevel(levels.from(), feet), to).format();
  }

  private static String delay(FieldReader reader, String when, long seconds) {
    TypedRange typed = TypedRange.splitTimes(when);
    List<Instant> times =
        typed.to().isEmpty()
            ? List.of(reader.parseTime(InForm.Quantity.START_TIME, typed.from()))
            : reader.parseInterval(typed.from(), typed.to(), false);
    // Every choice starts on a whole minute, but a relative time has advanced since it was made.
    Instant start = times.getFirst().plusSeconds(seconds + 30).truncatedTo(ChronoUnit.MINUTES);
    Instant end = start.plus(Duration.between(times.getFirst(), times.getLast()));
    return new TypedRange(
            FieldReader.formatShortTime(start),
            times.size() == 1 ? "" : FieldReader.formatShortTime(end))
        .format();
  }

  /** Returns the outlines of obstacles as JSON, for {@code draw.js}. */
  public static String outlinesOf(List<FlightObstacle> obstacles) {
    return obstacles.stream()
        .flatMap(each ->
            (each.keepOut()
                    ? Outlines.of(each.volumes())
                    : Outlines.ofAreasAndLines(each.volumes()))
                .stream())
        .limit(200)
        .toList()
        .toString();
  }

  /**
   * Returns the summary of a check without the obstacles and the terrain, which the page shows
   * separately.
   */
  public static Sentence summaryWithoutObstacles(FlightCheck check) {
    Sentence summary = check.summary();
    for (FlightObstacle each : check.preview().obstacles()) {
      summary = summary.replace(each.describe(), Sentence.EMPTY);
    }
    for (Sentence each : check.preview().gaps()) {
      summary = summary.replace(each, Sentence.EMPTY);
    }
    Sentence terrain = check.preview().terrain();
    return terrain == null ? summary : summary.replace(terrain, Sentence.EMPTY);
  }
}
