package hotline.console.page;

import hotline.api.alarm.Severity;
import hotline.api.view.MessageKind;
import java.util.Map;

/** Renders the shapes that show an alarm's priority. A shape must always be accompanied by text. */
public final class AlarmShapes {
  private AlarmShapes() {}

  /**
   * Returns the shape for a priority: an octagon ({@code p1}), a triangle ({@code p2}), a diamond
   * ({@code p3}) or a ring ({@code p4}).
   */
  public static Html renderShape(String priority) {
    return new Template("frame/sign", Map.of("priority", priority));
  }

  /** Returns the shape for a priority, with a label. */
  public static Html renderLabelledShape(String priority, Object word) {
    return new Template("frame/sign", Map.of("priority", priority, "word", Texts.localise(word)));
  }

  /** Returns the priority of a kind of message. */
  public static String priorityOf(MessageKind kind) {
    return kind.isInEffectUntilLifted() ? "p1" : kind.hasReplyTime() ? "p2" : "p3";
  }

  /** Returns the priority with which an item of the to-do list is displayed. */
  public static String priorityOf(Severity severity) {
    return switch (severity) {
      case CRITICAL -> "p1";
      case MAJOR -> "p2";
      case MINOR -> "p3";
    };
  }
}
