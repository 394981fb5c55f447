package hotline.demo.chapter;

import hotline.api.request.MessageRequest;
import hotline.api.request.Request;
import hotline.api.request.RequestEnumParser;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.RoomElements;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A STOP from one side to the other, timed from the key press to the answer. */
public final class TimedStop {
  private final DemoContext demo;
  private final DemoParty sender;
  private final DemoParty recipient;
  private final String id;
  private Duration alarmDelay = Duration.ZERO;

  private TimedStop(DemoContext demo, DemoParty sender, DemoParty recipient, String id) {
    this.demo = demo;
    this.sender = sender;
    this.recipient = recipient;
    this.id = id;
  }

  /** Sends a STOP from {@code sender}, and waits until the other side has raised the alarm. */
  public static TimedStop sendAndAwaitAlarm(
      DemoContext demo, DemoParty sender, @Nullable String text) {
    return send(demo, sender, MessageRequest.Send.toAll(MessageKind.STOP, text, null));
  }

  /** Sends a STOP or a keep-out, and waits until the other side has raised the alarm. */
  static TimedStop send(DemoContext demo, DemoParty sender, Request request) {
    DemoParty recipient = demo.otherParty(sender);
    long pressedNs = System.nanoTime();
    var reply = sender.submitOrFail("send STOP", request);
    TimedStop alarm =
        new TimedStop(demo, sender, recipient, Optional.ofNullable(reply.id()).orElseThrow());
    recipient.awaitMessage(
        "STOP alarms", alarm.id, message -> message.alarm() != MessageAlarm.NONE);
    Duration elapsed = Duration.ofNanos(System.nanoTime() - pressedNs);
    alarm.alarmDelay = elapsed;
    demo.narrate(sender.displayName() + "'s officer presses STOP.", Tone.BAD);
    demo.addDetail(
        "%s's node raised the alarm %s ms after the key press."
            .formatted(recipient.displayName(), elapsed.toMillis()));
    return alarm;
  }

  String id() {
    return id;
  }

  /** Returns the time from the key press until the other side's node raised the alarm. */
  String formatTimeToAlarm() {
    return String.format(Locale.ROOT, "%.2f s", alarmDelay.toMillis() / 1_000.0);
  }

  /**
   * Displays the STOP at every post of the recipient, and then acknowledges and answers it as the
   * duty officer.
   */
  public void acknowledgeAndAnswer(String word, String text) {
    acknowledge();
    answer(RequestEnumParser.parse(AnswerWord.class, word), text);
  }

  /** Shows the recipient's officer acknowledging the STOP. */
  void pressAcknowledge() {
    demo.showPress(recipient, RoomElements.ALARM_BUTTON, "Acknowledge");
    acknowledge();
  }

  /** Shows the recipient's officer answering WILCO. */
  void pressWilco() {
    demo.showPress(recipient, RoomElements.messageCard(id) + " button", "WILCO");
    answer(AnswerWord.WILCO, "");
  }

  /** Shows the sender's officer lifting the STOP. */
  void pressLift() {
    demo.showPress(sender, RoomElements.LIFT_BUTTON, "Lift");
    lift();
  }

  private void acknowledge() {
    List<MessagingViews.Watch> posts =
        recipient.client().watches().watch().stream()
            .filter(each -> each.party().equals(recipient.party()))
            .toList();
    for (MessagingViews.Watch post : posts) {
      recipient.submitUnlessDone(
          "display STOP",
          new MessageRequest.Displayed(id, post.post()),
          () -> recipient.message(id).orElseThrow().delivery().accepted() != null);
    }
    demo.narrate(
        "It is displayed at %s of %s until an officer acknowledges it."
            .formatted(
                QuantityText.formatList(posts.stream().map(MessagingViews.Watch::post).toList()),
                recipient.displayName()),
        Tone.CARE);
    recipient.acknowledge(id);
  }

  private void answer(AnswerWord word, String text) {
    recipient.answer(id, word, text);
    awaitAtSender("the answer arrives", message -> message.delivery().answered() != null);
  }

  /** Lifts the STOP as its sender, and acknowledges the lifting as the recipient. */
  void lift() {
    if (awaitAtSender("the message", any -> true).understood().lifted() != null) {
      return; // The visitor has lifted it.
    }
    String lift =
        Objects.requireNonNull(sender.submitOrFail("lift STOP", new MessageRequest.Lift(id)).id());
    recipient.awaitMessage(
        "the lifting arrives", lift, message -> id.equals(message.understood().lifts()));
    recipient.acknowledge(lift);
    sender.awaitMessage(
        "the lifting is acknowledged and confirmed",
        lift,
        each -> each.delivery().accepted() != null && each.delivery().confirmed() != null);
    demo.narrate(sender.displayName() + " lifts its STOP.");
  }

  MessagingViews.Message awaitAtSender(
      String description, Predicate<MessagingViews.Message> condition) {
    return sender.awaitMessage(description, id, condition);
  }

  /** Prints the time of each delivery state, as the sender knows it. */
  void printDeliveryTimes() {
    MessagingViews.Message message = awaitAtSender("the message", any -> true);
    MessagingViews.Delivery delivery = message.delivery();
    demo.narrate("As " + sender.displayName() + " sees it:");
    Table table =
        new Table(
            "sent", "recorded", "confirmed", "delivered", "displayed", "acknowledged", "answered");
    table.addRow(
        QuantityText.formatTimeWithMillis(delivery.sent()),
        QuantityText.formatTimeWithMillis(delivery.recorded()),
        QuantityText.formatTimeWithMillis(delivery.confirmed()),
        QuantityText.formatTimeWithMillis(delivery.delivered()),
        QuantityText.formatTimeWithMillis(delivery.displayed()),
        QuantityText.formatTimeWithMillis(delivery.accepted()),
        QuantityText.formatTimeWithMillis(delivery.answered()));
    table.addRow(
        "",
        "",
        "",
        "",
        "",
        QuantityText.textOrDash(delivery.acceptedBy()),
        QuantityText.textOrDash(delivery.answer()));
    demo.printTable(table);
  }

  /**
   * Returns whether the STOP reached every delivery state in order: sent, then delivered and
   * displayed, then acknowledged, then answered.
   */
  boolean hasReachedAllStates() {
    MessagingViews.Delivery delivery = awaitAtSender("the message", any -> true).delivery();
    return areInOrder(
            delivery.sent(), delivery.delivered(), delivery.accepted(), delivery.answered())
        && areInOrder(delivery.sent(), delivery.displayed(), delivery.accepted());
  }

  private static boolean areInOrder(@Nullable Instant... times) {
    Instant last = Instant.MIN;
    for (Instant time : times) {
      if (time == null || time.isBefore(last)) {
        return false;
      }
      last = time;
    }
    return true;
  }

  /** Returns whether the STOP appears exactly once in the record of each side. */
  boolean isRecordedOnce() {
    for (DemoParty side : demo.parties()) {
      side.awaitMessage("the STOP is recorded", id, each -> each.index() != null);
    }
    return demo.parties().stream().allMatch(side -> countOccurrencesInRecord(side, id) == 1);
  }

  /** Returns how many times a statement appears in a side's record. */
  static long countOccurrencesInRecord(DemoParty side, String id) {
    return WholeRecord.readAllEntries(side).stream().filter(each -> each.id().equals(id)).count();
  }
}
