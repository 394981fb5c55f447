package hotline.console.call;

import hotline.api.access.Rights;
import hotline.api.view.AnswerWord;
import hotline.api.view.CallViews.CallLink;
import hotline.api.view.CallViews.CallParticipant;
import hotline.api.view.CallViews.CallState;
import hotline.api.view.CallViews.EndReason;
import hotline.api.view.CallViews.Fallback;
import hotline.api.view.CallViews.VoiceCall;
import hotline.api.view.LineMode;
import hotline.api.view.MessagingViews;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Describes a call, for its card in the to-do list, its detail page and the list of messages. In a
 * replay, it describes the call as it was at the replayed instant.
 */
public record CallDescription(PageContext page, VoiceCall call) {
  /**
   * The number of written answers that are shown for a call. It is limited so that the other party
   * cannot fill the to-do list.
   */
  private static final int WRITTEN_ANSWERS_MAX = 2;

  /** Returns the call with this id, unless the page replays a time before the call began. */
  public static Optional<CallDescription> find(PageContext page, String id) {
    return page.api()
        .calls()
        .call(id)
        .filter(call -> !page.isReplay() || !call.rang().isAfter(page.now()))
        .map(call -> new CallDescription(page, call));
  }

  /** Returns this party's call that the given message begins or ends, if there is one. */
  public static Optional<CallDescription> forSignal(
      PageContext page, MessagingViews.Message message) {
    CallLink link = message.understood().call();
    return link == null || !message.understood().isCallSignal()
        ? Optional.empty()
        : find(page, link.call());
  }

  /** Returns the call's current state or, in a replay, its state at the replayed time. */
  public CallState state() {
    if (!page.isReplay() || isAtOrBeforePageTime(call.ended())) {
      return call.state();
    }
    return isAtOrBeforePageTime(call.answered()) ? CallState.CONNECTED : CallState.RINGING;
  }

  private boolean isAtOrBeforePageTime(@Nullable Instant time) {
    return time != null && !time.isAfter(page.now());
  }

  /** Returns the state as {@code call.js} names it. */
  public String stateName() {
    return state().name().toLowerCase(Locale.ROOT);
  }

  public boolean isActive() {
    return state() == CallState.RINGING || state() == CallState.CONNECTED;
  }

  public boolean wasAnswered() {
    return call.answered() != null && state() != CallState.RINGING;
  }

  /** Returns a heading that names the other party and the direction of the call. */
  public Html headline() {
    return withMode(page.text(call.own() ? "call.to" : "call.from", otherPartyName()));
  }

  /** Prefixes a title with the call's mode, unless both the call and the node are live. */
  public Html withMode(Html title) {
    return call.mode() == LineMode.LIVE && page.line().mode() == LineMode.LIVE
        ? title
        : Html.concat(page.word("frame.mode", call.mode()), Html.text(" · "), title);
  }

  private String otherPartyName() {
    return Format.party(call.otherParty());
  }

  /** Describes the call's progress, such as who answered it and how it ended. */
  public Html progress() {
    String called = Format.party(call.to());
    Html answerer = Format.userText(Objects.requireNonNullElse(call.answeredBy(), called));
    return switch (state()) {
      case RINGING ->
          call.own() && call.delivered() == null
              ? page.text("call.progress.sending", called)
              : page.text("call.progress.ringing", called);
      case CONNECTED -> page.text("call.progress.answered", answerer);
      case DECLINED -> page.text("call.progress.declined", called);
      case UNANSWERED -> page.text("call.progress.unanswered", called);
      case ENDED ->
          Html.concat(
              page.text("call.progress.answered", answerer), Html.text(" "), describeEnding());
    };
  }

  private Html describeEnding() {
    Instant start = Objects.requireNonNullElse(call.answered(), call.rang());
    Duration length = Duration.between(start, Objects.requireNonNullElse(call.ended(), start));
    // An answer can arrive after the ringing has ended.
    String duration = Format.duration(length.isNegative() ? Duration.ZERO : length);
    Html lasted = page.text("call.progress.lasted", Format.isolateValue(duration));
    EndReason reason = call.endReason();
    return reason == null || reason == EndReason.HUNG_UP
        ? lasted
        : Html.concat(lasted, Html.text(" "), page.word("call.end", reason));
  }

  /**
   * Returns the called party's answers that {@link #progress} does not convey: STANDBY, and those
   * with a text. A program can answer the ring like any other message.
   */
  public List<MessagingViews.PartyAnswer> writtenAnswers() {
    if (!call.own() || state() == CallState.CONNECTED) {
      return List.of();
    }
    List<MessagingViews.PartyAnswer> answers =
        page.view().messages().message(call.id()).stream()
            .flatMap(ring -> ring.answers().stream())
            .filter(each -> each.party().equals(call.to()))
            .filter(each -> each.text() != null || each.word() == AnswerWord.STANDBY)
            .toList();
    return answers.subList(Math.max(0, answers.size() - WRITTEN_ANSWERS_MAX), answers.size());
  }

  /** States that the call is recorded, and names any party whose node has stopped recording. */
  public Html recordingNotice() {
    return call.notRecordedBy().isEmpty()
        ? page.text("call.recorded")
        : page.text("call.not-recorded", call.notRecordedBy().stream().map(Format::party).toList());
  }

  /** Returns why the officer should use the telephone, or null if there is no such reason. */
  public @Nullable Html fallbackReason() {
    Fallback fallback = call.fallback();
    return fallback == null ? null : page.word("call.fallback", fallback);
  }

  /** Returns the people who are on the call now. */
  public List<CallParticipant> presentParticipants() {
    return call.participants().stream().filter(person -> person.leftMs() == null).toList();
  }

  /** Returns when a participant joined and left, as positions in the recording. */
  public Html describePresence(CallParticipant person) {
    Html joined = formatPosition(person.joinedMs());
    Long leftMs = person.leftMs();
    return leftMs == null
        ? page.text("call.participant.from", joined)
        : page.text("call.participant.during", joined, formatPosition(leftMs));
  }

  private static Html formatPosition(long ms) {
    return Format.isolateValue(Format.duration(Duration.ofMillis(ms)));
  }

  /** Returns whether there is a recording that the visitor may hear. */
  public boolean mayListen() {
    return call.recording() != null && Rights.mayListen(page.visitor(), call);
  }

  /**
   * Returns the initial playback position in seconds. It is zero unless the page replays a time
   * during the call.
   */
  public long playbackStartS() {
    Instant answered = call.answered();
    return page.isReplay() && answered != null && state() == CallState.CONNECTED
        ? Duration.between(answered, page.now()).toSeconds()
        : 0;
  }

  public String fileName(String extension) {
    return "call-" + call.id().substring(0, 12) + "." + extension;
  }

  /** Returns the written summaries with their answers, as of the time that the page shows. */
  public List<MessagingViews.Message> summaries() {
    return page.api().calls().callSummaries(call.id()).stream()
        .flatMap(summary -> page.view().messages().message(summary.id()).stream())
        .toList();
  }
}
