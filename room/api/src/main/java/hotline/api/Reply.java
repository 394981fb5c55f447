package hotline.api;

import hotline.text.Sentence;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a request.
 *
 * @param done true if the request took effect or is queued; false if it was refused
 * @param state how far the request's statement has progressed towards being recorded and confirmed
 * @param code {@code ok}, or the stable code of the refusal
 * @param sentence a message that explains what happened and, after a refusal, what to do
 * @param id the statement's id in hexadecimal; null if nothing was signed
 * @param index the statement's zero-based index in the record; null until it is recorded
 * @param deliveries for a STOP, DISTRESS or WARNING, which parties have received it; otherwise
 *     empty
 * @param notKept whether the request took effect although this node could not write it to disk
 */
public record Reply(
    boolean done,
    State state,
    String code,
    Sentence sentence,
    @Nullable String id,
    @Nullable Long index,
    List<PartyDelivery> deliveries,
    boolean notKept) {

  public Reply {
    deliveries = List.copyOf(deliveries);
  }

  /**
   * Creates a reply that has no information about delivery to other parties, as is the case for all
   * but urgent messages.
   */
  public Reply(
      boolean done,
      State state,
      String code,
      CharSequence sentence,
      @Nullable String id,
      @Nullable Long index) {
    this(done, state, code, Sentence.from(sentence), id, index, List.of(), false);
  }

  /** Whether a party's node had signed a receipt for an urgent message at the time of the reply. */
  public record PartyDelivery(String party, boolean delivered) {}

  /** How far a submitted statement has progressed towards being recorded and confirmed. */
  public enum State {
    /** The statement is signed and stored in this node's outbox, but is not yet recorded. */
    QUEUED,
    /** The statement is in the record, but the other parties have not yet confirmed it. */
    RECORDED,
    /** The statement is in the record, and has all the cosignatures that the terms require. */
    CONFIRMED,
    /** The request was refused, and has no effect. */
    REFUSED
  }

  /** Returns this reply if its effect is stored, and otherwise a copy that says that it is not. */
  public Reply withStorage(boolean isStored) {
    if (isStored || !done || notKept) {
      return this;
    }
    Sentence message = sentence.followedBy(Sentence.of("reply.not-saved"));
    return new Reply(true, state, code, message, id, index, deliveries, true);
  }

  /** Returns a copy of this reply with the given state and message. */
  public Reply withState(State newState, CharSequence message) {
    return new Reply(done, newState, code, Sentence.from(message), id, index, deliveries, notKept);
  }

  /**
   * Returns a copy of this reply with the given message and the given delivery status for each
   * party.
   */
  public Reply withDeliveries(List<PartyDelivery> newDeliveries, Sentence message) {
    return new Reply(done, state, code, message, id, index, newDeliveries, notKept);
  }

  /**
   * Returns this reply with the later result of its statement. The rest of the message is kept,
   * unless the statement has been refused.
   */
  public Reply updatedBy(Reply later) {
    if (!done || later.state == state || later.state == State.QUEUED) {
      return this;
    }
    if (!later.done) {
      // An urgent message takes effect on arrival, even if the record refuses it.
      return deliveries.isEmpty() ? later : this;
    }
    String key = later.state == State.CONFIRMED ? "reply.confirmed" : "reply.recorded";
    Sentence message = replaceProgress(sentence, Sentence.of(key));
    return new Reply(true, later.state, code, message, id, later.index, deliveries, notKept);
  }

  private static Sentence replaceProgress(Sentence message, Sentence progress) {
    if (message.key().equals("reply.recorded") || message.key().startsWith("reply.queued")) {
      return progress;
    }
    Sentence updated = message;
    for (Object value : message.values()) {
      if (value instanceof Sentence part) {
        updated = updated.replace(part, replaceProgress(part, progress));
      }
    }
    return updated;
  }

  /** Returns the reply to a successful local request, for which nothing was signed. */
  public static Reply ok(CharSequence sentence) {
    return new Reply(true, State.RECORDED, "ok", sentence, null, null);
  }

  /** Returns the reply for a statement that is signed but not yet recorded. */
  public static Reply queued(String id, boolean durable, Sentence sentence) {
    return new Reply(true, State.QUEUED, "ok", sentence, id, null, List.of(), !durable);
  }

  /** Returns the reply to a request that was refused before anything was signed. */
  public static Reply refused(String code, CharSequence sentence) {
    return new Reply(false, State.REFUSED, code, sentence, null, null);
  }
}
