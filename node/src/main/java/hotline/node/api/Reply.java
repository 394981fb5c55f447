package hotline.node.api;

import hotline.text.Sentence;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result of a request.
 *
 * @param done whether it took effect or is safely on its way; false when it was refused
 * @param state how far it got
 * @param code {@code ok}, or the stable code of the refusal
 * @param sentence for a person: what happened, and after a refusal what to do
 * @param id the statement's id in hex; null when nothing was signed
 * @param index its place in the record, counted from 0; null until it has one
 * @param deliveries of a STOP, DISTRESS or WARNING: which parties have it; else empty
 * @param notKept whether it was sent although this node could not write it to its disk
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

  /** Nodes of earlier versions tell no deliveries. */
  public Reply {
    deliveries = List.copyOf(Objects.requireNonNullElse(deliveries, List.of()));
  }

  /** Without deliveries. */
  public Reply(
      boolean done,
      State state,
      String code,
      CharSequence sentence,
      @Nullable String id,
      @Nullable Long index) {
    this(done, state, code, Sentence.from(sentence), id, index, List.of(), false);
  }

  /** Whether the node of a party had an alarm when the answer was given. */
  public record PartyDelivery(String party, boolean delivered) {}

  /** How far a statement got. */
  public enum State {
    /** Signed and stored in this node's outbox; not yet recorded. */
    QUEUED,
    /** In the record, not confirmed by the others. */
    RECORDED,
    /** In the record, and cosigned by all whose receipt the terms ask for. */
    CONFIRMED,
    /** Without effect. */
    REFUSED
  }

  /** The same, got this far, in other words. */
  public Reply as(State reached, CharSequence words) {
    return new Reply(done, reached, code, Sentence.from(words), id, index, deliveries, notKept);
  }

  /** The same, with the parties that have it. */
  public Reply delivered(List<PartyDelivery> to, Sentence words) {
    return new Reply(done, state, code, words, id, index, to, notKept);
  }

  /** Done in this node alone; nothing was signed. */
  public static Reply ok(CharSequence sentence) {
    return new Reply(true, State.RECORDED, "ok", sentence, null, null);
  }

  /** Signed, and not in the record yet. */
  public static Reply queued(String id, boolean kept, Sentence sentence) {
    return new Reply(true, State.QUEUED, "ok", sentence, id, null, List.of(), !kept);
  }

  /** A refusal before anything was signed. */
  public static Reply refused(String code, CharSequence sentence) {
    return new Reply(false, State.REFUSED, code, sentence, null, null);
  }
}
