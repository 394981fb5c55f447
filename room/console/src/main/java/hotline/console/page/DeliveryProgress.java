package hotline.console.page;

import hotline.api.view.MessagingViews;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Renders the seven steps of a delivery in fixed positions. A completed step shows its time, a step
 * that is being waited for shows a timer, and an overdue answer is marked as late. Once there is an
 * answer, delivery, display and acknowledgement are no longer waited for.
 */
public final class DeliveryProgress {
  private static final List<String> STEP_NAMES =
      List.of("sent", "recorded", "confirmed", "delivered", "displayed", "accepted", "answered");

  private DeliveryProgress() {}

  /** One step of a delivery; its time is empty if it is not being waited for. */
  public record Step(Html name, String state, String time) {}

  /** Renders the steps of a message. */
  public static Html render(
      MessagingViews.Delivery delivery,
      @Nullable Instant replyBy,
      Instant now,
      boolean isConfirmable) {
    return render(delivery, replyBy, now, isConfirmable, STEP_NAMES.size());
  }

  /**
   * Renders the steps of a notice, which travels only through the record and needs no
   * acknowledgement.
   */
  public static Html renderForNotice(
      MessagingViews.Delivery delivery, Instant now, boolean isConfirmable) {
    return render(delivery, null, now, isConfirmable, STEP_NAMES.indexOf("delivered"));
  }

  private static Html render(
      MessagingViews.Delivery delivery,
      @Nullable Instant replyBy,
      Instant now,
      boolean isConfirmable,
      int stepCount) {
    Instant[] times = {
      delivery.sent(),
      delivery.recorded(),
      delivery.confirmed(),
      delivery.delivered(),
      delivery.displayed(),
      delivery.accepted(),
      delivery.answered()
    };
    boolean late = replyBy != null && delivery.answered() == null && replyBy.isBefore(now);
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < stepCount; i++) {
      Instant time = times[i];
      if (time == null && !isConfirmable && STEP_NAMES.get(i).equals("confirmed")) {
        continue;
      }
      Html name = Texts.localise(Sentence.displayNameOf("message.step", STEP_NAMES.get(i)));
      if (time != null) {
        steps.add(new Step(name, "done", Format.timeWithoutZone(time, now)));
      } else if (i == 6 && replyBy != null) {
        String shown =
            late
                ? Format.elapsedTimer(replyBy, now)
                : Texts.plainText("format.in", Format.countdownTimer(replyBy, now));
        steps.add(new Step(name, late ? "late" : "wait", shown));
      } else if (i < 3 || (i < 6 && times[i - 1] != null && delivery.answered() == null)) {
        steps.add(new Step(name, "wait", Format.elapsedTimer(delivery.sent(), now)));
      } else {
        steps.add(new Step(name, "none", ""));
      }
    }
    return new Template("message/track", Map.of("steps", steps));
  }
}
