package hotline.console.page;

import hotline.node.api.Views;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The seven delivery states in their fixed places. A state that has come shows its time; the next
 * one of the machines and the next one of the people show how long they have been waited for; an
 * overdue one is late; the rest is not yet. After an answer nobody waits for a person.
 */
public final class DeliveryTrack {
  private static final List<String> NAMES =
      List.of("sent", "recorded", "confirmed", "delivered", "displayed", "accepted", "answered");

  private DeliveryTrack() {}

  /** One step; its time is empty if nobody waits for it yet. */
  public record Step(Html name, String state, String time) {}

  /** The steps of a message. */
  public static Html of(Views.Delivery delivery, @Nullable Instant replyBy, Instant now) {
    return of(delivery, replyBy, now, NAMES.size());
  }

  /** The steps of a notice: it comes by the record alone, and waits for nobody. */
  public static Html ofNotice(Views.Delivery delivery, Instant now) {
    return of(delivery, null, now, NAMES.indexOf("delivered"));
  }

  private static Html of(
      Views.Delivery delivery, @Nullable Instant replyBy, Instant now, int states) {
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
    for (int i = 0; i < states; i++) {
      Instant time = times[i];
      Html name = Texts.say(Sentence.word("message.step", NAMES.get(i)));
      if (time != null) {
        steps.add(new Step(name, "done", Format.bare(time, now)));
      } else if (i == 6 && replyBy != null) {
        String shown = late ? Format.waited(replyBy, now) : Format.left(replyBy, now);
        steps.add(new Step(name, late ? "late" : "wait", shown));
      } else if (i < 3 || (i < 6 && times[i - 1] != null && delivery.answered() == null)) {
        steps.add(new Step(name, "wait", Format.waited(delivery.sent(), now)));
      } else {
        steps.add(new Step(name, "none", ""));
      }
    }
    return new Template("message/track", Map.of("steps", steps));
  }
}
