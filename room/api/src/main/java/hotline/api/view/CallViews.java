package hotline.api.view;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Query results that describe voice calls. */
public final class CallViews {
  private static final Pattern SUMMARY_PATTERN =
      Pattern.compile("CALL SUMMARY: (.+) \\[([0-9a-f]{64})]", Pattern.DOTALL);

  private CallViews() {}

  /** Returns the text of the QUERY message that carries an officer's written summary of a call. */
  public static String summaryText(String call, String words) {
    return "CALL SUMMARY: " + words + " [" + call + "]";
  }

  /** Returns the id of the call that a text summarises, or empty if it is not a summary. */
  public static Optional<String> summarisedCall(String text) {
    Matcher summary = SUMMARY_PATTERN.matcher(text);
    return summary.matches() ? Optional.of(summary.group(2)) : Optional.empty();
  }

  /**
   * Extracts the officer's own text from a call summary message. Any other text is returned
   * unchanged.
   */
  public static String summaryWords(String text) {
    Matcher summary = SUMMARY_PATTERN.matcher(text);
    return summary.matches() ? summary.group(1) : text;
  }

  /**
   * A call between this party and one other party.
   *
   * @param id the id of the ring message that began the call
   * @param own whether this party is the caller
   * @param delivered when the called party's node confirmed that it had received the ring
   * @param answeredBy the officer and the post that answered, as in {@code Ann (duty)}
   * @param officer this party's officer who rang or answered; null if this node does not know
   * @param endReason why the call ended; null while it is ringing or connected, and if it was
   *     declined or nobody answered
   * @param fallback why the officers should use the telephone; null if there is no such reason
   * @param telephone the other party's telephone number, if its party file has one
   * @param notRecordedBy the parties whose nodes have stopped recording, for lack of disk space
   * @param participants everybody who has been on the call, in order of joining for each party
   * @param recording the recording, once the call has ended and if this node stores one
   */
  public record VoiceCall(
      String id,
      String from,
      String to,
      boolean own,
      LineMode mode,
      CallState state,
      Instant rang,
      @Nullable Instant delivered,
      @Nullable Instant answered,
      @Nullable String answeredBy,
      @Nullable String officer,
      @Nullable Instant ended,
      @Nullable EndReason endReason,
      @Nullable Fallback fallback,
      @Nullable String telephone,
      List<String> notRecordedBy,
      List<CallParticipant> participants,
      @Nullable CallRecording recording) {
    /** Returns the party at the other end of the call. */
    public String otherParty() {
      return own ? to : from;
    }
  }

  /** The progress of a call. */
  public enum CallState {
    RINGING,
    CONNECTED,
    /** The call was answered, and is over. */
    ENDED,
    DECLINED,
    /** Nobody answered before the ring timed out or the caller hung up. */
    UNANSWERED
  }

  /** Why a call ended. */
  public enum EndReason {
    HUNG_UP,
    /** One party had no browser connected to the call for a minute. */
    ABANDONED,
    /** One party's speech was not confirmed by a receipt for a minute. */
    CONNECTION_LOST,
    /** The link cannot carry speech as fast as it is spoken. */
    SLOW_LINK,
    /** The called party's node did not support voice calls. Only stored calls have this reason. */
    OLDER_NODE,
    /** A stream had an invalid signature or content. */
    INVALID_STREAM,
    /** The call reached its maximum duration or size. */
    LIMIT,
    /** A node was stopped or restarted. */
    RESTARTED;

    /** Returns the name of this reason in streams and messages, such as {@code hung-up}. */
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Why the officers should use the telephone instead of a call. */
  public enum Fallback {
    SLOW_LINK,
    /** The other node cannot be reached directly. */
    UNREACHABLE,
    /** The other node has not confirmed this party's speech for three seconds. */
    NO_RECEIPT,
    /** The call was declined, or nobody answered. */
    NO_ANSWER,
    /** The call ended because of a fault, which {@link VoiceCall#endReason} names. */
    FAILED
  }

  /**
   * A person who is or was on a call, according to that person's party.
   *
   * @param track the number of the person's audio track within the party, from 0 to 3; it can be
   *     given to another person once this one has left
   * @param role the person's role, such as {@code interpreter}
   * @param joinedMs when the person joined, in milliseconds since the call was answered
   * @param leftMs when the person left; null for a person who stayed until the end
   */
  public record CallParticipant(
      String party,
      int track,
      String post,
      String officer,
      String role,
      long joinedMs,
      @Nullable Long leftMs) {}

  /**
   * The recording of a call on this node.
   *
   * @param complete whether this node has both parties' streams up to their ends
   * @param channels the tracks, in the order of the channels of the exported audio
   * @param incidents the references of the incidents to which this party has attached the call
   */
  public record CallRecording(
      long durationMs,
      long bytes,
      boolean complete,
      List<CallChannel> channels,
      List<String> incidents) {}

  /**
   * How one party's speech was received in a recorded call. Everything here is the claim of the
   * party that signed it, and a bad link has the same effects as a dishonest party.
   *
   * @param doubtful the passages that the listener did not confirm in time, in order
   * @param skippedMs how much speech the listener's pages reported that they did not play
   * @param missingBytes how much more the speaker claims to have sent than the recording contains
   */
  public record CallReception(
      String speaker,
      String listener,
      List<CallPassage> doubtful,
      long skippedMs,
      long missingBytes) {}

  /**
   * A passage of speech that the listener did not confirm in time. It is still part of the
   * recording.
   *
   * @param fromMs the start of the passage in the recording, according to the speaker
   * @param arrivedByMs the time of the receipt that covers all of a late passage, according to the
   *     listener; otherwise null
   */
  public record CallPassage(
      long fromMs, long toMs, CallArrival arrival, @Nullable Long arrivedByMs) {}

  /** What the listener's receipts say about a passage of speech. */
  public enum CallArrival {
    /** The first receipt for it is dated more than three seconds after it. */
    LATE,
    /** It had not arrived when the call ended at the listener. */
    AFTER_CALL,
    /** The listener's stream breaks off before any receipt for it. */
    UNCONFIRMED
  }

  /** One audio track of one party. */
  public record CallChannel(String party, int track) {}

  /** Marks a message as part of the call with the given id. */
  public record CallLink(String call, CallPart part) {}

  /** The function of a message in a call. */
  public enum CallPart {
    /** The message begins a call. It is sent as a WARNING, but must not be shown as one. */
    RING,
    /** The message ends the call. It is sent as a WARNING, but must not be shown as one. */
    END,
    /** The message is a QUERY that summarises the call. */
    SUMMARY
  }
}
