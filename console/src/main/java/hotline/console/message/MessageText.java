package hotline.console.message;

import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.node.api.MessageKind;
import hotline.node.api.SignedBy;
import hotline.node.api.Views;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The state of a message in words; the list and the message's page both use them. */
public record MessageText(PageContext page, Views.Message message) {
  private static final int BRIEF_CHARACTERS = 160;

  public MessageKind kind() {
    return message.kind();
  }

  /** The message's name in a sentence. */
  public Html name() {
    return lifts() ? page.text("message.lifting") : page.word("message.kind", kind());
  }

  /** Of an own message, how far it got; of another party's, what it asks. */
  public Html headline() {
    String from = Format.party(message.from());
    if (message.understood().lifted() != null) {
      return page.text("message.lifted", name(), from, message.understood().lifted());
    }
    if (message.own()) {
      return deliveryState();
    }
    if (lifts()) {
      return page.text("message.has-lifted", from, lifted().name());
    }
    if (stands() && isTaken() && senderHasLeft()) {
      return page.text("message.sender-left", name(), from);
    }
    return page.text(
        stands() && message.delivery().answered() != null ? "message.still-stands" : "message.from",
        name(),
        from);
  }

  private Html deliveryState() {
    Views.Delivery steps = message.delivery();
    if (steps.answered() != null) {
      return page.text("message.answered", Objects.toString(steps.answer(), ""));
    }
    if (steps.accepted() != null) {
      return page.text("message.accepted", Objects.toString(steps.acceptedBy(), ""));
    }
    List<String> parties = awaited().stream().map(Format::party).toList();
    if (steps.displayed() == null && steps.delivered() == null) {
      return page.text(
          kind().alarms() ? "message.not-delivered" : "message.on-its-way", name(), parties);
    }
    if (isOverdue()) {
      return page.text("message.not-accepted", name(), parties);
    }
    return page.text(steps.displayed() != null ? "message.displayed" : "message.delivered");
  }

  /** The parties that an own message waits for. */
  private List<String> awaited() {
    return message.understood().awaited().isEmpty()
        ? page.others().stream().map(Views.PartyStatus::party).toList()
        : message.understood().awaited();
  }

  /** Whether it lifts a STOP or DISTRESS. */
  public boolean lifts() {
    return message.understood().lifts() != null;
  }

  /** The message that this one lifts. */
  public MessageText lifted() {
    return new MessageText(
        page,
        page.view()
            .messages()
            .message(Objects.requireNonNull(message.understood().lifts()))
            .orElse(message));
  }

  /** Whether it is a STOP or DISTRESS that nobody has lifted. */
  public boolean stands() {
    return kind().stands() && message.understood().lifted() == null;
  }

  /** Whether its sender is no party of the line any more. */
  public boolean senderHasLeft() {
    return !page.past()
        && page.api().urgentOnly().isEmpty()
        && !message.by().equals(SignedBy.UNVERIFIED)
        && page.line().parties().stream().noneMatch(each -> each.party().equals(message.from()));
  }

  /** Whether a person has accepted or answered it. */
  public boolean isTaken() {
    return message.delivery().accepted() != null || message.delivery().answered() != null;
  }

  /** Whether the time of the terms runs in which a person has to accept it. */
  public boolean awaitsAcceptance() {
    return message.understood().acceptBy() != null
        && message.understood().lifted() == null
        && !message.late()
        && !isTaken();
  }

  public boolean isOverdue() {
    return awaitsAcceptance() && time().isBefore(page.now());
  }

  /** Whether this party can still answer it. */
  public boolean canBeAnswered() {
    return !message.own()
        && !page.silent()
        && page.isMeant(message)
        && message.delivery().answered() == null
        && !lifts();
  }

  /** The parties that have answered an own alarm with UNABLE or NEGATIVE. */
  public List<String> refusedBy() {
    if (!message.own() || !kind().alarms()) {
      return List.of();
    }
    return message.answers().stream()
        .filter(each -> each.word().refuses())
        .map(Views.PartyAnswer::party)
        .distinct()
        .toList();
  }

  /** The parties to call: those that refuse an alarm, have not accepted it, or answer late. */
  public List<String> toCall() {
    if (!message.own() || message.understood().lifted() != null) {
      return List.of();
    }
    boolean late = page.awaitsReply(message) && time().isBefore(page.now());
    List<String> silent = late || (kind().alarms() && !isTaken()) ? awaited() : List.of();
    return Stream.concat(refusedBy().stream(), silent.stream()).distinct().toList();
  }

  /** The latest answer of each party. */
  public List<Views.PartyAnswer> latestAnswers() {
    Map<String, Views.PartyAnswer> latest = new TreeMap<>();
    message.answers().forEach(each -> latest.put(each.party(), each));
    return List.copyOf(latest.values());
  }

  /** The time that its timer counts to, or from. */
  public Instant time() {
    Instant due =
        awaitsAcceptance()
            ? message.understood().acceptBy()
            : page.awaitsReply(message) ? message.replyBy() : null;
    return due == null ? since() : due;
  }

  /** When it was said, by voice if that came first. */
  public Instant since() {
    return Objects.requireNonNullElse(message.passed(), message.signed());
  }

  public Html timerLabel() {
    boolean late = time().isBefore(page.now());
    if (awaitsAcceptance()) {
      return page.text(late ? "message.timer.accept-late" : "message.timer.accept");
    }
    if (page.awaitsReply(message)) {
      return page.text(late ? "message.timer.reply-late" : "message.timer.reply");
    }
    return page.text("message.timer.since");
  }

  /** The sender's words; empty if there are none. */
  public String words() {
    return Objects.toString(message.text(), "");
  }

  /** The start of the sender's words, on one line. It ends between words: FL380 is never FL38. */
  public String briefWords() {
    String all = words().replace('\n', ' ');
    if (all.codePointCount(0, all.length()) <= BRIEF_CHARACTERS) {
      return all;
    }
    int end = all.offsetByCodePoints(0, BRIEF_CHARACTERS);
    int blank = all.lastIndexOf(' ', end);
    return all.substring(0, blank > end / 2 ? blank + 1 : end) + "…";
  }
}
