package hotline.console;

import static hotline.console.Samples.NOW;
import static hotline.console.Samples.bandInFeet;
import static hotline.console.Samples.message;
import static hotline.console.Samples.place;
import static hotline.console.Samples.todayAt;

import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.CallViews;
import hotline.api.view.LineMode;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.api.view.MessageWay;
import hotline.api.view.MessagingViews;
import hotline.api.view.OpenItems;
import hotline.api.view.SignedBy;
import hotline.api.view.Understood;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sample messages, and helpers that advance their delivery state. */
public final class SampleMessages {
  private SampleMessages() {}

  static List<MessagingViews.Message> messages() {
    List<MessagingViews.Message> all = new ArrayList<>();
    MessagingViews.Message query =
        message(
            89,
            "QUERY",
            "south",
            todayAt("14:01:48"),
            5,
            "Is this yours? Track Q-77, FL210, heading 095, 420 kt.");
    all.add(withReplyDeadline(query, todayAt("14:06:48")));
    all.add(
        message(
            90, "TEXT", "north", todayAt("14:02:24"), 2, "Transit of four is early, see N-0416."));
    MessagingViews.Message conflict =
        message(91, "CONFLICT", "south", todayAt("13:58:10"), 6, null);
    all.add(
        new MessagingViews.Message(
            conflict.id(),
            MessageKind.CONFLICT,
            false,
            "south",
            false,
            List.of("north"),
            conflict.signed(),
            todayAt("14:10:00"),
            null,
            null,
            place(47.35, 8.66, "ZUE", 124, 11),
            bandInFeet(19_000, 20_000),
            List.of("N-0412", "S-0287"),
            conflict.delivery(),
            List.of(),
            MessageAlarm.ACCEPTED,
            false,
            MessageWay.RECORD,
            LineMode.LIVE,
            91L,
            new SignedBy("Boris", "ok"),
            null,
            Understood.NONE));
    MessagingViews.Message russian =
        message(
            85, "TEXT", "south", todayAt("13:52:03"), 6, "Дозаправка закончится раньше, в 14:40Z.");
    all.add(
        new MessagingViews.Message(
            russian.id(),
            MessageKind.TEXT,
            false,
            "south",
            false,
            List.of(),
            russian.signed(),
            null,
            russian.text(),
            "ru",
            null,
            null,
            List.of(),
            russian.delivery(),
            List.of(),
            MessageAlarm.NONE,
            false,
            MessageWay.RECORD,
            LineMode.LIVE,
            85L,
            SignedBy.NODE,
            null,
            Understood.NONE));
    MessagingViews.Message check =
        message(81, "LINE-CHECK", "north", todayAt("13:30:00"), 7, "13:30Z check.");
    all.add(
        withAnswer(
            check,
            new MessagingViews.PartyAnswer(
                "south", AnswerWord.ROGER, "heard", todayAt("13:30:26"))));
    return all;
  }

  public static MessagingViews.Message withReplyDeadline(
      MessagingViews.Message message, Instant deadline) {
    return withDeadlineAndMeaning(message, deadline, Understood.NONE);
  }

  /** Returns a message in which South lifts the STOP or DISTRESS with this id. */
  public static MessagingViews.Message liftingMessage(String id) {
    return liftingMessage(id, NOW);
  }

  static MessagingViews.Message liftingMessage(String id, Instant signed) {
    var lifts =
        new Understood(null, null, List.of(), null, id, null, List.of(), List.of(), null, null);
    return withDeadlineAndMeaning(message(95, "WARNING", "south", signed, 4, null), null, lifts);
  }

  /** Returns North's lifting, whose time for acknowledgement has passed. */
  static MessagingViews.Message overdueOwnLifting(int completedSteps) {
    Instant sent = NOW.minusSeconds(90);
    var lifts =
        new Understood(
            null,
            null,
            List.of(),
            sent.plusSeconds(30),
            Samples.statementId(7),
            null,
            List.of("south"),
            List.of(),
            null,
            null);
    return withDeadlineAndMeaning(
        message(96, "WARNING", "north", sent, completedSteps, null), null, lifts);
  }

  /** Returns the message with which South rings. */
  static MessagingViews.Message ring(Instant signed) {
    var link = new CallViews.CallLink(Samples.statementId(97), CallViews.CallPart.RING);
    var details =
        new Understood(null, null, List.of(), null, null, null, List.of(), List.of(), link, null);
    return withDeadlineAndMeaning(message(97, "WARNING", "south", signed, 4, null), null, details);
  }

  /** Returns a copy of a STOP whose answer from South is due at the given time. */
  public static MessagingViews.Message withAnswerDue(MessagingViews.Message stop, Instant due) {
    var details =
        new Understood(
            null, null, List.of(), null, null, null, List.of("south"), List.of(), null, due);
    return withDeadlineAndMeaning(stop, null, details);
  }

  private static MessagingViews.Message withDeadlineAndMeaning(
      MessagingViews.Message message, @Nullable Instant replyBy, Understood understood) {
    return new MessagingViews.Message(
        message.id(),
        message.kind(),
        message.urgent(),
        message.from(),
        message.own(),
        message.to(),
        message.signed(),
        replyBy,
        message.text(),
        message.language(),
        message.place(),
        message.band(),
        message.notices(),
        message.delivery(),
        message.answers(),
        message.alarm(),
        message.late(),
        message.way(),
        message.mode(),
        message.index(),
        message.by(),
        null,
        understood);
  }

  public static MessagingViews.Message withAnswer(
      MessagingViews.Message message, MessagingViews.PartyAnswer answer) {
    List<MessagingViews.PartyAnswer> answers = new ArrayList<>(message.answers());
    answers.add(answer);
    MessagingViews.Delivery delivery = message.delivery();
    return new MessagingViews.Message(
        message.id(),
        message.kind(),
        message.urgent(),
        message.from(),
        message.own(),
        message.to(),
        message.signed(),
        message.replyBy(),
        message.text(),
        message.language(),
        message.place(),
        message.band(),
        message.notices(),
        new MessagingViews.Delivery(
            delivery.sent(),
            delivery.recorded(),
            delivery.confirmed(),
            delivery.delivered(),
            delivery.displayed(),
            delivery.accepted(),
            answer.said(),
            delivery.acceptedBy(),
            answer.word().name()),
        answers,
        message.alarm(),
        message.late(),
        message.way(),
        message.mode(),
        message.index(),
        message.by(),
        null,
        message.understood());
  }

  static MessagingViews.Message withDisplayAndAcknowledgement(
      MessagingViews.Message message, @Nullable Instant displayed, @Nullable String officer) {
    MessagingViews.Delivery delivery = message.delivery();
    return new MessagingViews.Message(
        message.id(),
        message.kind(),
        message.urgent(),
        message.from(),
        message.own(),
        message.to(),
        message.signed(),
        message.replyBy(),
        message.text(),
        message.language(),
        message.place(),
        message.band(),
        message.notices(),
        new MessagingViews.Delivery(
            delivery.sent(),
            delivery.recorded(),
            delivery.confirmed(),
            delivery.delivered(),
            delivery.displayed() == null ? displayed : delivery.displayed(),
            officer == null ? delivery.accepted() : NOW,
            delivery.answered(),
            officer == null ? delivery.acceptedBy() : officer,
            delivery.answer()),
        message.answers(),
        officer == null ? message.alarm() : MessageAlarm.ACCEPTED,
        message.late(),
        message.way(),
        message.mode(),
        message.index(),
        message.by(),
        null,
        message.understood());
  }

  /** Returns a flood of unacknowledged STOPs from the sender of the given messages. */
  public static OpenItems.Flood stopFlood(
      long count, long through, MessagingViews.Message oldest, MessagingViews.Message newest) {
    return new OpenItems.Flood(
        "live-stop-unacknowledged-" + oldest.from(),
        oldest.from(),
        oldest.from().equals("north"),
        MessageKind.STOP,
        false,
        OpenItems.FloodStage.UNACKNOWLEDGED,
        count,
        through,
        oldest,
        newest);
  }

  /** Returns an unacknowledged STOP that South sent twelve seconds ago. */
  public static MessagingViews.Message incomingStop() {
    MessagingViews.Message bare = message(94, "STOP", "south", NOW.minusSeconds(12), 4, null);
    return new MessagingViews.Message(
        bare.id(),
        MessageKind.STOP,
        true,
        "south",
        false,
        List.of(),
        bare.signed(),
        NOW.plusSeconds(48),
        "Our helicopters on the ground. Unknown aircraft overhead.",
        "en",
        place(47.35, 8.66, "ZUE", 124, 11),
        bandInFeet(0, 20_000),
        List.of(),
        bare.delivery(),
        List.of(),
        MessageAlarm.UNACCEPTED,
        false,
        MessageWay.BOTH,
        LineMode.LIVE,
        94L,
        SignedBy.NODE,
        null,
        Understood.NONE);
  }

  /** Returns the view of a message that North has just sent. */
  static MessagingViews.Message sentByNorth(String id, MessageRequest.Send message) {
    MessagingViews.Message sent =
        Samples.message(0, message.kind().word(), "north", Samples.NOW, 1, message.text());
    return new MessagingViews.Message(
        id,
        sent.kind(),
        sent.urgent(),
        "north",
        true,
        message.to(),
        sent.signed(),
        null,
        message.text(),
        message.language(),
        null,
        null,
        List.of(),
        sent.delivery(),
        List.of(),
        MessageAlarm.NONE,
        false,
        MessageWay.DIRECT,
        LineMode.LIVE,
        null,
        SignedBy.NODE,
        null,
        Understood.NONE);
  }
}
