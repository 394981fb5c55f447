package hotline.node.succession;

import hotline.api.Reply;
import hotline.api.alarm.WarningId;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.SignedBy;
import hotline.api.view.Views;
import hotline.line.body.MessageBody;
import hotline.line.message.KeepOutText;
import hotline.line.message.StopNotes;
import hotline.node.base.Warnings;
import hotline.node.succession.CarryOver.StopInEffect;
import hotline.text.Sentence;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Ensures that each STOP and DISTRESS of the former line remains visible.
 *
 * <p>This party's own messages are sent again to the addressees that remain. Every other message is
 * shown as a warning, until its sender has repeated it on this line or an administrator dismisses
 * it. The warning depends on no other node, so it also covers a party that has left or has not
 * switched yet. This class is not thread-safe.
 */
final class CarriedStops {
  /**
   * The number of warnings that are shown at once for one sender, so that a flood cannot displace
   * other warnings. An older message appears when a newer one has been cleared.
   */
  private static final int WARNINGS_PER_SENDER_MAX = 10;

  private static final int SEARCHED_MESSAGES_MAX = 1_000;

  private final LineApi api;
  private final Warnings warnings;
  private final CarryOverProgress progress;
  private final List<StopInEffect> newestFirst;
  private volatile List<StopInEffect> unrepeated;

  CarriedStops(
      LineApi api, Warnings warnings, CarryOverProgress progress, List<StopInEffect> stops) {
    this.api = api;
    this.warnings = warnings;
    this.progress = progress;
    this.newestFirst =
        stops.stream().sorted(Comparator.comparing(StopInEffect::signed).reversed()).toList();
    unrepeated = findUnrepeated();
  }

  private List<StopInEffect> findUnrepeated() {
    return newestFirst.stream().filter(each -> !progress.isDone(each.code())).toList();
  }

  /** Returns the messages that are neither repeated nor dismissed. Any thread may call this. */
  List<StopInEffect> unrepeated() {
    return unrepeated;
  }

  /**
   * Resends this party's STOP and DISTRESS messages, and updates the warnings. Returns whether
   * every message has been repeated or dismissed.
   */
  boolean advance(Views.Line line) {
    List<String> parties = line.parties().stream().map(Views.PartyStatus::party).toList();
    List<StopInEffect> repeatable =
        newestFirst.stream()
            .filter(each -> !progress.isDone(each.code()) && parties.contains(each.from()))
            .filter(each -> !remainingAddressees(each, parties).isEmpty())
            .toList();
    List<MessagingViews.Message> messages =
        repeatable.isEmpty() ? List.of() : api.messages().messages(SEARCHED_MESSAGES_MAX);
    for (StopInEffect stop : repeatable) {
      if (messages.stream().anyMatch(each -> isRepetitionOf(each, stop))
          || (stop.from().equals(line.party()) && sendAgain(stop, parties).done())) {
        progress.markDone(stop.code());
      }
    }
    unrepeated = findUnrepeated();
    return updateWarnings(line.party(), parties);
  }

  private static boolean isRepetitionOf(MessagingViews.Message message, StopInEffect stop) {
    return message.kind() == stop.kind()
        && message.from().equals(stop.from())
        && !message.by().equals(SignedBy.UNVERIFIED)
        && (message.understood().keepOut() == null || isKeepOut(stop))
        && Objects.toString(message.text(), "").contains(stop.id());
  }

  static boolean isKeepOut(StopInEffect stop) {
    return stop.kind() == MessageKind.STOP
        && stop.position() == null
        && stop.floor() == null
        && KeepOutText.parse(Objects.toString(stop.text(), "")).isPresent();
  }

  /**
   * Returns the message's addressees that belong to the new line. The others must be removed,
   * because a message to an unknown addressee would reach every party.
   */
  private static List<String> remainingAddressees(StopInEffect stop, List<String> parties) {
    return stop.to().stream().filter(each -> parties.contains(each.split("/", -1)[0])).toList();
  }

  private Reply sendAgain(StopInEffect stop, List<String> parties) {
    String reference =
        "(Repeats our %s of %s on the previous line, id %s.)"
            .formatted(stop.kind(), stop.signed().truncatedTo(ChronoUnit.SECONDS), stop.id());
    String original = Objects.toString(stop.text(), "");
    if (isKeepOut(stop)) {
      // The notes of earlier changes of host would eventually leave no room for the area.
      original = StopNotes.withoutRepetitionNotes(original);
    }
    int room = MessageBody.TEXT_LENGTH_MAX - reference.length() - 1;
    if (original.codePointCount(0, original.length()) > room) {
      original = original.substring(0, original.offsetByCodePoints(0, room - 1)) + "…";
    }
    return api.submit(
        new MessageRequest.Send(
            stop.kind(),
            stop.toEveryone() ? List.of() : remainingAddressees(stop, parties),
            (original + " " + reference).strip(),
            stop.language(),
            stop.position(),
            stop.floor(),
            stop.ceiling(),
            List.of(),
            null));
  }

  private boolean updateWarnings(String ownParty, List<String> parties) {
    Map<String, Integer> countsBySender = new HashMap<>();
    for (StopInEffect stop : newestFirst) {
      if (progress.isDone(stop.code())) {
        warnings.clear(WarningId.parse(stop.code()));
      } else if (countsBySender.merge(stop.from(), 1, Integer::sum) <= WARNINGS_PER_SENDER_MAX) {
        warnings.raise(
            new Views.Trouble(
                stop.signed(),
                WarningId.parse(stop.code()),
                describe(stop, ownParty, parties),
                !stop.acknowledged()));
      }
    }
    return countsBySender.isEmpty();
  }

  private static Sentence describe(StopInEffect stop, String ownParty, List<String> parties) {
    List<String> details =
        Stream.of(
                stop.text() == null ? null : "“" + stop.text() + "”",
                stop.position() == null ? null : stop.position().replaceAll("(\\.\\d+?)0+ ", "$1 "),
                stop.floor() == null ? null : stop.floor() + " – " + stop.ceiling())
            .filter(Objects::nonNull)
            .toList();
    Sentence summary =
        Sentence.of(
            "warning.former-stop", stop.kind().word(), stop.from(), stop.to(), stop.signed());
    return summary
        .followedBy(details.isEmpty() ? "" : "(" + String.join(", ", details) + ")")
        .followedBy(
            stop.from().equals(ownParty)
                ? Sentence.of("warning.former-stop.sent")
                : parties.contains(stop.from())
                    ? Sentence.of("warning.former-stop.received", stop.from())
                    : Sentence.of("warning.former-stop.departed", stop.from()))
        .followedBy(Sentence.of("warning.former-dismiss", stop.code()));
  }
}
