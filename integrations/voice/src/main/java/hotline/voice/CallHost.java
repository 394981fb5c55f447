package hotline.voice;

import hotline.api.Reply;
import hotline.line.body.Body;
import hotline.record.signature.PublicKey;
import hotline.record.signature.Signer;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import hotline.voice.stream.StreamSigner;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The services that calls need from the rest of the node. Implementations are thread-safe. */
public interface CallHost {
  /** The local node's line, party, name, mode and signing key. */
  record Identity(LineId line, String party, String node, Mode mode, Signer signer) {}

  /** The status and the body of a response to {@code POST /peer/v1/voice}. */
  @SuppressWarnings("ArrayRecordComponent") // Responses are never compared or hashed.
  record Response(int status, byte[] body) {}

  /** A background task that runs repeatedly, one iteration at a time. */
  interface Task {
    /** Requests an iteration without waiting for the current delay to elapse. */
    void wake();

    /** Stops the task, and waits for its current iteration to end. */
    void stop();
  }

  Identity identity();

  Instant now();

  /** Returns monotonic time in nanoseconds from an arbitrary origin. */
  long nanoTime();

  /** Starts a task on a dedicated thread. Each iteration returns the delay before the next. */
  Task startTask(String name, Supplier<Duration> iteration);

  /**
   * Signs an urgent statement and sends it to the other parties. The statement is also passed to
   * this node's {@link Switchboard#onStatement}.
   */
  Reply submitUrgent(Body body);

  /** Posts a batch of audio to the node of another party. */
  Response post(String party, byte[] batch) throws IOException;

  /** Returns the signer's public key, or empty if that key is not currently valid for its node. */
  Optional<PublicKey> findKey(StreamSigner signer);

  boolean isParty(String name);

  Optional<String> telephone(String party);

  /**
   * Returns the message with this id followed by its replies, or an empty list if it is unknown.
   */
  List<Statement> findMessageWithReplies(StatementId id);

  /**
   * Returns whether a recording may be deleted, which requires that the parties' agreed terms allow
   * it, and that no open incident needs the recording.
   *
   * @param incidents the incidents to which the call is attached
   */
  boolean mayDeleteRecording(Instant from, Instant to, List<String> incidents);

  /** Reports that the state of a call has changed. This method must not block. */
  void onCallChanged();

  /** Raises the warning that recordings cannot be stored, or clears it if the argument is empty. */
  void setStorageWarning(Optional<Sentence> warning);
}
