package hotline.console.traffic;

import hotline.api.input.Distances;
import hotline.api.query.TodoItem;
import hotline.api.view.traffic.AlertHeights;
import hotline.api.view.traffic.DangerOccurrence;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.PredictedMiss;
import hotline.api.view.traffic.PredictedMiss.MissThreat;
import hotline.api.view.traffic.TrafficViews.Alert;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The predicted closest point of an open alert that leads to a close pass or worse.
 *
 * @param hasHeights false if a height is unknown, so that the vertical distance is too
 */
public record PredictedPass(PredictedMiss miss, boolean hasHeights) {
  /** Returns the worst pass of an item's alerts. */
  public static Optional<PredictedPass> of(TodoItem item) {
    return item.parts().stream()
        .flatMap(part ->
            switch (part.subject()) {
              case Alert alert -> of(alert).stream();
              case ReportedAlert alert -> of(alert).stream();
              case null, default -> Stream.<PredictedPass>empty();
            })
        .min(
            Comparator.comparing(PredictedPass::threat)
                .reversed()
                .thenComparing(each -> each.miss.at()));
  }

  public static Optional<PredictedPass> of(Alert alert) {
    return of(alert.occurrence(), alert.heights() != AlertHeights.UNKNOWN);
  }

  public static Optional<PredictedPass> of(ReportedAlert alert) {
    return of(
        alert.occurrence(), alert.aircraft() != null && alert.aircraft().pressureFt() != null);
  }

  private static Optional<PredictedPass> of(
      @Nullable DangerOccurrence occurrence, boolean hasHeights) {
    return Optional.ofNullable(occurrence)
        .map(DangerOccurrence::miss)
        .map(miss -> new PredictedPass(miss, hasHeights));
  }

  public MissThreat threat() {
    return miss.threat();
  }

  public boolean isCollision() {
    return threat() != MissThreat.CLOSE_PASS;
  }

  public String distances() {
    return Distances.formatSeparation(miss.horizontalMm())
        + " / "
        + (hasHeights ? miss.verticalFt() : "?")
        + " ft";
  }

  /** Returns a title that names the threat, with the two aircraft of the item's own title. */
  public Sentence titleOf(TodoItem item) {
    Sentence title = item.title();
    return title.key().equals("todo.traffic.predicted")
            || title.key().equals("todo.traffic.current")
        ? Sentence.of(
            "todo.traffic.threat",
            Sentence.displayNameOf("todo.threat", threat()),
            title.values().get(0),
            title.values().get(1))
        : title;
  }

  /** Returns the time of the pass by the node's clock, from which that of a recording differs. */
  public Instant timeOn(TodoItem item) {
    TodoItem first = item.parts().getFirst();
    Instant begins =
        first.subject() instanceof Alert alert
            ? alert.begins()
            : first.subjectAs(ReportedAlert.class).begins();
    return miss.at()
        .plus(Duration.between(begins, Objects.requireNonNullElse(first.time(), begins)));
  }
}
