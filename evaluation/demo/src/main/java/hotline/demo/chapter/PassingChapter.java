package hotline.demo.chapter;

import hotline.casebook.guide.Caption;
import hotline.cli.print.QuantityText;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.traffic.Loss;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The chapter in which the jets of {@link CollisionChapter} pass each other. */
public final class PassingChapter implements Chapter {
  /** After this time, the map shows that the jets are moving apart. */
  private static final Duration TIME_TO_PART = Duration.ofSeconds(5);

  /** The map shows the outcome of an alert for slightly longer than this after its end. */
  private static final Duration OUTCOME_TIME = Duration.ofSeconds(88);

  private static final double MM_PER_NM = 1_852_000;

  private final CollisionChapter collision;

  public PassingChapter(CollisionChapter collision) {
    this.collision = collision;
  }

  @Override
  public String title() {
    return "The jets pass each other";
  }

  @Override
  public void perform(DemoContext demo) {
    Loss pass = collision.closestPoint();
    Instant closest = Instant.EPOCH.plus(pass.closestUs(), ChronoUnit.MICROS);
    demo.narrate("The jets are closest at " + QuantityText.formatTime(closest) + ".");
    demo.showPassing(
        collision.onBothMaps(
            Caption.of(
                "The map shows how the jets avoid each other.",
                collision.describeManoeuvres() + ".")),
        this::isOnMap);
    demo.awaitTime(closest.plus(TIME_TO_PART), "The jets pass each other…");
    collision.awaitEndOfAlerts();
    String vertical =
        pass.verticalFt() == 0 ? "" : " and " + QuantityText.formatFeet(pass.verticalFt());
    demo.showPassing(
        collision.onBothMaps(
            Caption.of(
                "The collision is averted. The jets passed about %d NM%s apart."
                    .formatted(Math.round(pass.horizontalMm() / MM_PER_NM), vertical),
                "They needed 5 NM or 1,000 ft.")),
        this::isOnMap);
  }

  private boolean isOnMap() {
    return Instant.now().isBefore(collision.lastAlerted().plus(OUTCOME_TIME));
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    checks.recordCheck(
        collision.isAverted(),
        "the jets would have collided, and keep their separation by following both nodes' advice");
  }
}
