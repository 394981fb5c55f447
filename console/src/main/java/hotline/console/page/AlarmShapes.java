package hotline.console.page;

import hotline.node.api.MessageKind;
import java.util.Map;

/** The alarm shapes. A shape never stands without a word. */
public final class AlarmShapes {
  private AlarmShapes() {}

  /** A shape: {@code p1} octagon, {@code p2} triangle, {@code p3} diamond, {@code p4} ring. */
  public static Html shape(String priority) {
    return new Template("frame/sign", Map.of("priority", priority));
  }

  /** A shape with its word. */
  public static Html named(String priority, Object word) {
    return new Template("frame/sign", Map.of("priority", priority, "word", Texts.say(word)));
  }

  /** The shape of a kind of message. */
  public static String priority(MessageKind kind) {
    return kind.stands() ? "p1" : kind.hasReplyTime() ? "p2" : "p3";
  }
}
