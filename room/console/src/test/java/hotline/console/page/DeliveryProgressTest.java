package hotline.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.MessagingViews;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests which delivery steps show a running timer. */
class DeliveryProgressTest {
  private static final Instant SENT_AT = Instant.parse("2026-06-01T13:30:00Z");

  @Test
  void acknowledgementTimerStopsOnceTheMessageIsAnswered() {
    assertThat(renderSteps(null)).contains("+2 min");
    assertThat(renderSteps(SENT_AT.plusSeconds(30))).doesNotContain("+2 min");
  }

  private static String renderSteps(@Nullable Instant answeredAt) {
    MessagingViews.Delivery delivery =
        new MessagingViews.Delivery(
            SENT_AT, SENT_AT, SENT_AT, SENT_AT, SENT_AT, null, answeredAt, null, null);
    return Html.concat(DeliveryProgress.render(delivery, null, SENT_AT.plusSeconds(120), true))
        .renderDocument();
  }
}
