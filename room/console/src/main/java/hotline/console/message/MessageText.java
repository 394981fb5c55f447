package hotline.console.message;

import hotline.alarms.KeepOutTitles;
import hotline.alarms.MessageItems;
import hotline.alarms.MessageProgress;
import hotline.api.view.AnswerWord;
import hotline.api.view.CallViews;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.OwnershipQuestion;
import hotline.api.view.SignedBy;
import hotline.api.view.Views;
import hotline.api.view.traffic.TrafficWarning;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Texts;
import hotline.console.traffic.OwnershipAnswers;
import hotline.text.Language;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Describes the state of a message, for both the to-do list and the message's own page. */
public record MessageText(PageContext page, MessagingViews.Message message) {
  private static final int EXCERPT_LENGTH_MAX = 160;

  public MessageKind kind() {
    return message.kind();
  }

  /** Returns the name of the message's kind, for use in a sentence. */
  public Html kindName() {
    return page.localise(
        KeepOutTitles.withoutSender(message).orElse(MessageItems.kindName(message)));
  }

  private MessageProgress progress() {
    return new MessageProgress(message, page.awaitsReply(message), page.now());
  }

  /** Returns the displayed names of the parties to which the message is addressed. */
  public List<String> addressees() {
    return message.understood().addressees().stream().map(Format::party).toList();
  }

  /** Returns whether the addressees are not obvious, as they are on a line of two parties. */
  public boolean needsAddressees() {
    List<String> parties = page.line().parties().stream().map(Views.PartyStatus::party).toList();
    return !addressees().isEmpty()
        && (parties.size() > 2 || !parties.containsAll(message.understood().addressees()));
  }

  /** Returns whether this party neither sent the message nor is one of its addressees. */
  public boolean isForOthers() {
    return !message.own()
        && message.alarm() == MessageAlarm.NONE
        && !addressees().isEmpty()
        && !message.understood().addressees().contains(page.line().party());
  }

  /**
   * Describes how the message travelled. That of this party is described only once it has arrived.
   */
  public Html way() {
    return (message.own() && !hasArrived())
        ? page.text("message.way.none")
        : page.word("message.way", message.way());
  }

  /** Returns whether the message rings or ends a call. The record stores it as a WARNING. */
  public boolean isCallSignal() {
    return message.understood().isCallSignal();
  }

  /** Returns whether the message is the written summary of a call. */
  public boolean isCallSummary() {
    return message.understood().call() != null && !isCallSignal();
  }

  /** Returns what an answer means in reply to this message. */
  public Html answerMeaning(AnswerWord word) {
    if (asksWhose() && word != AnswerWord.STANDBY) {
      return page.text(
          switch (word) {
            case AFFIRM, WILCO -> "question.ours";
            case NEGATIVE -> "question.not-ours";
            case ROGER -> kind() == MessageKind.WARNING ? "question.not-ours" : "question.not-said";
            default -> "question.not-said";
          });
    }
    if (isCallSummary() && (word == AnswerWord.AFFIRM || word == AnswerWord.NEGATIVE)) {
      return page.word("call.summary-answer", word);
    }
    return page.word("message.answer", word);
  }

  /**
   * Returns the headline. For a message from this party, it is the delivery state; for a received
   * message, it is the kind and the sender.
   */
  public Html headline() {
    String from = Format.party(message.from());
    if (message.understood().lifted() != null) {
      return page.text("message.lifted", kindName(), from, message.understood().lifted());
    }
    if (message.own()) {
      return deliveryState();
    }
    if (isForOthers()) {
      return page.text("message.for-others", kindName(), from, addressees());
    }
    if (message.understood().keepOut() != null && !hasSenderLeft()) {
      return page.localise(KeepOutTitles.of(message).orElseThrow());
    }
    if (isLifting()) {
      return page.text("message.has-lifted", from, liftedMessage().kindName());
    }
    if (isInEffect() && isAcknowledged() && hasSenderLeft()) {
      return page.text("message.sender-left", kindName(), from);
    }
    return page.text(
        isInEffect() && message.delivery().answered() != null
            ? "message.still-stands"
            : "message.from",
        kindName(),
        from);
  }

  /** Returns the headline, preceded by the message's kind if the headline does not name it. */
  public Html headlineWithSubject() {
    boolean lacksSubject =
        message.own()
            && message.understood().lifted() == null
            && (isAcknowledged() || (hasArrived() && !isOverdue()));
    return lacksSubject
        ? Html.concat(
            KeepOutTitles.of(message).map(page::localise).orElseGet(this::ownSubject),
            Html.text(" · "),
            headline())
        : headline();
  }

  private Html ownSubject() {
    if (isLifting()) {
      return page.text("message.title.own.lifting", liftedMessage().kindName());
    }
    return OwnershipAnswers.aircraftOf(page, message)
        .map(aircraft -> page.text("question.title.own", Format.isolateValue(aircraft.name())))
        .orElseGet(() -> page.text("message.title.own", kindName()));
  }

  /**
   * Returns {@code refused} or {@code complied} for this party's alarm that was answered so, or
   * else null.
   */
  public @Nullable String outcome() {
    if (!message.own()
        || !kind().raisesAlarm()
        || asksWhose()
        || message.understood().lifted() != null) {
      return null;
    }
    if (latestAnswers().stream().anyMatch(each -> each.word().isNegative())) {
      return "refused";
    }
    return message.delivery().answered() != null
            && latestAnswers().stream().allMatch(each -> each.word() == AnswerWord.WILCO)
        ? "complied"
        : null;
  }

  /** Returns whether the addressees' nodes have confirmed that they have the message. */
  public boolean hasArrived() {
    return progress().hasArrived();
  }

  /** Returns whether the message is a WARNING that asks whether one of two aircraft is ours. */
  public boolean asksAboutAircraft() {
    return kind() == MessageKind.WARNING
        && !message.own()
        && freeText().contains(TrafficWarning.QUESTION);
  }

  /** Returns whether the message asks whether one aircraft is the addressee's. */
  public boolean asksWhose() {
    return OwnershipQuestion.timeOf(message).isPresent();
  }

  /** Returns the data of a generated WARNING, or null if the text is anything else. */
  public @Nullable TrafficWarning trafficWarning() {
    return kind() == MessageKind.WARNING ? TrafficWarning.parse(freeText()).orElse(null) : null;
  }

  /** Returns whether another party's WARNING states what its own node has advised. */
  public boolean claimsAdvice() {
    return asksAboutAircraft() && freeText().contains(TrafficWarning.ADVICE_CLAIM);
  }

  /** Returns the answers that the list offers, the usual positive one first. */
  public List<AnswerWord> quickAnswers() {
    if (asksWhose()) {
      return OwnershipQuestion.ANSWER_WORDS;
    }
    return kind() == MessageKind.WARNING
        ? List.of(AnswerWord.WILCO, AnswerWord.UNABLE, AnswerWord.ROGER)
        : kind().validAnswers().subList(0, 2);
  }

  /** Returns the text that is sent with a quick answer, so that it answers what was asked. */
  public String quickAnswerText(AnswerWord word) {
    return asksAboutAircraft()
        ? Texts.withLanguage(
            Language.ENGLISH, () -> page.word("todo.aircraft-answer", word).toPlainText())
        : "";
  }

  private Html deliveryState() {
    MessagingViews.Delivery steps = message.delivery();
    if (steps.answered() != null) {
      return page.text("message.answered", Objects.toString(steps.answer(), ""));
    }
    if (steps.accepted() != null) {
      return page.text("message.accepted", Objects.toString(steps.acceptedBy(), ""));
    }
    List<String> parties = awaitedParties().stream().map(Format::party).toList();
    if (!hasArrived()) {
      return page.text(
          kind().raisesAlarm() ? "message.not-delivered" : "message.on-its-way",
          kindName(),
          parties);
    }
    if (isOverdue()) {
      return page.text("message.not-accepted", kindName(), parties);
    }
    return page.text(steps.displayed() != null ? "message.displayed" : "message.delivered");
  }

  /** Returns the parties that have not yet responded to a message from this party. */
  private List<String> awaitedParties() {
    return message.understood().awaited().isEmpty()
        ? page.otherParties().stream().map(Views.PartyStatus::party).toList()
        : message.understood().awaited();
  }

  /** Returns whether the message lifts a STOP or DISTRESS. */
  public boolean isLifting() {
    return message.understood().lifts() != null;
  }

  /** Returns the message that this one lifts. */
  public MessageText liftedMessage() {
    return new MessageText(
        page,
        page.view()
            .messages()
            .message(Objects.requireNonNull(message.understood().lifts()))
            .orElse(message));
  }

  /**
   * Returns whether the message is a STOP or DISTRESS that has been neither lifted nor replaced.
   */
  public boolean isInEffect() {
    return kind().isInEffectUntilLifted()
        && message.understood().lifted() == null
        && message.understood().replacedBy() == null;
  }

  /** Returns whether the sender is no longer a party of the line. */
  public boolean hasSenderLeft() {
    return !page.isReplay()
        && page.api().urgentOnly().isEmpty()
        && !message.by().equals(SignedBy.UNVERIFIED)
        && page.line().parties().stream().noneMatch(each -> each.party().equals(message.from()));
  }

  /** Returns whether an officer has acknowledged or answered the message. */
  public boolean isAcknowledged() {
    return progress().isAcknowledged();
  }

  /** Returns whether the message has a deadline for acknowledgement and is still unacknowledged. */
  public boolean isAwaitingAcknowledgement() {
    return progress().isAwaitingAcknowledgement();
  }

  public boolean isOverdue() {
    return isAwaitingAcknowledgement() && timerInstant().isBefore(page.now());
  }

  /** Returns whether this party can still answer the message. */
  public boolean canBeAnswered() {
    return !message.own()
        && !isForOthers()
        && !page.isReadOnly()
        && page.isInCurrentMode(message)
        && message.delivery().answered() == null
        && !isLifting()
        && !isCallSignal();
  }

  /** Returns the parties that have answered this party's alarm with UNABLE or NEGATIVE. */
  public List<String> refusingParties() {
    return progress().refusingParties();
  }

  /**
   * Returns the parties to telephone: those that have refused an alarm, have not acknowledged it,
   * or are late in answering.
   */
  public List<String> partiesToCall() {
    if (!message.own() || message.understood().lifted() != null || isCallSignal()) {
      return List.of();
    }
    boolean late = progress().isReplyOverdue();
    List<String> silent =
        late || (kind().raisesAlarm() && !isAcknowledged() && !progress().isDeliveredLifting())
            ? awaitedParties()
            : List.of();
    return Stream.concat(refusingParties().stream(), silent.stream()).distinct().toList();
  }

  /** Returns the latest answer of each party. */
  public List<MessagingViews.PartyAnswer> latestAnswers() {
    Map<String, MessagingViews.PartyAnswer> latest = new TreeMap<>();
    message.answers().forEach(each -> latest.put(each.party(), each));
    return List.copyOf(latest.values());
  }

  /**
   * Returns the deadline to which the timer counts down or, if there is none, the time from which
   * it counts up.
   */
  public Instant timerInstant() {
    return progress().timerInstant();
  }

  /**
   * Returns when the message was first passed: by voice if it was entered later, and otherwise by
   * signing.
   */
  public Instant firstPassedAt() {
    return Objects.requireNonNullElse(message.passed(), message.signed());
  }

  public Html timerLabel() {
    boolean late = timerInstant().isBefore(page.now());
    if (isAwaitingAcknowledgement()) {
      return page.text(late ? "message.timer.accept-late" : "message.timer.accept");
    }
    if (progress().replyDeadline() != null) {
      return page.text(late ? "message.timer.reply-late" : "message.timer.reply");
    }
    return page.text("message.timer.since");
  }

  /**
   * Returns the sender's free text, or the empty string if there is none. The fixed words that mark
   * a message as part of a call, or as the details of an earlier message, are omitted.
   */
  public String freeText() {
    String text = isCallSignal() ? "" : Objects.toString(message.textWithoutDetailsNote(), "");
    return isCallSummary() ? CallViews.summaryWords(text) : text;
  }

  /** Returns the free text on one line. Only this party's own text is shortened. */
  public String cardText() {
    if (asksWhose()) {
      return OwnershipQuestion.withoutInstructions(freeText());
    }
    return message.own() ? freeTextExcerpt() : freeText().replace('\n', ' ');
  }

  /** Returns whether the whole text is short enough for the alarm banner. */
  public boolean fitsBanner() {
    return Format.userText(cardText()).toPlainText().length() <= EXCERPT_LENGTH_MAX;
  }

  /**
   * Returns the start of the free text on one line. It is cut between words where possible, so that
   * FL380 does not become FL38.
   */
  private String freeTextExcerpt() {
    String all = freeText().replace('\n', ' ');
    if (all.codePointCount(0, all.length()) <= EXCERPT_LENGTH_MAX) {
      return all;
    }
    int end = all.offsetByCodePoints(0, EXCERPT_LENGTH_MAX);
    int blank = all.lastIndexOf(' ', end);
    return all.substring(0, blank > end / 2 ? blank + 1 : end) + "…";
  }
}
