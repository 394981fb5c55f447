package hotline.api.view;

import java.util.List;

/**
 * The messages that still need an officer's attention. Each large group of similar messages (a
 * "flood") is summarised as one item.
 *
 * @param messages the messages that do not belong to a flood, oldest first
 */
public record OpenItems(List<MessagingViews.Message> messages, List<Flood> floods) {
  public OpenItems {
    messages = List.copyOf(messages);
    floods = List.copyOf(floods);
  }

  /**
   * How far the messages of a flood have been handled. A flood is a large group of similar messages
   * that need attention.
   */
  public enum FloodStage {
    UNACKNOWLEDGED,
    /** The messages have not been acknowledged, and arrived too late to sound an alarm. */
    LATE,
    ACKNOWLEDGED,
    ANSWERED,
    /** The messages are alarms that this party sent, and that an addressee has refused. */
    REFUSED
  }

  /**
   * A group of more than four messages that need attention and that have the same sender, kind and
   * stage of handling. Such a group is called a flood, and is displayed as one row.
   *
   * @param key identifies the flood in requests
   * @param lifting whether each message lifts a STOP or DISTRESS; such messages are sent as a
   *     WARNING
   * @param count the total number of messages
   * @param through a marker of the last message in the group, which the client sends back when it
   *     acknowledges the flood
   */
  public record Flood(
      String key,
      String from,
      boolean own,
      MessageKind kind,
      boolean lifting,
      FloodStage stage,
      long count,
      long through,
      MessagingViews.Message oldest,
      MessagingViews.Message newest) {}
}
