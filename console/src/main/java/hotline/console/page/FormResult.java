package hotline.console.page;

import hotline.node.api.Reply;
import hotline.text.Sentence;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The reply to a form, as the next page shows it.
 *
 * @param notes the notes beside the fields when the form is shown again
 */
public record FormResult(Reply reply, Map<String, FieldNotes.Note> notes) {
  private static final String DRAFT = "draft";

  /** An alarm that some party does not have yet. */
  private static final String NOT_DELIVERED = "not-delivered";

  /** With notes at the form's fields. */
  public FormResult with(FieldNotes fields) {
    return new FormResult(reply, Map.copyOf(fields.all()));
  }

  public static FormResult of(Reply reply) {
    return new FormResult(reply, Map.of());
  }

  public boolean done() {
    return reply.done();
  }

  public boolean queued() {
    return reply.state() == Reply.State.QUEUED && reply.deliveries().isEmpty();
  }

  public String code() {
    return reply.deliveries().stream().allMatch(Reply.PartyDelivery::delivered)
        ? reply.code()
        : NOT_DELIVERED;
  }

  public Sentence sentence() {
    return reply.sentence();
  }

  public static FormResult refused(String code, CharSequence sentence) {
    return of(Reply.refused(code, sentence));
  }

  /** The form comes back with a preview; nothing was sent or refused. */
  public static FormResult drafted(CharSequence sentence) {
    return refused(DRAFT, sentence);
  }

  /** Whether nothing was said because nothing was to be said yet. */
  public boolean draft() {
    return code().equals(DRAFT);
  }

  /** Whether its reader has to do something now. */
  public boolean urges() {
    return !done() || code().equals(NOT_DELIVERED);
  }

  /** The form's result in a word. */
  public Sentence word() {
    if (done()) {
      return Sentence.of(urges() ? "result.sent" : queued() ? "result.queued" : "result.done");
    }
    return Sentence.of(draft() ? "result.draft" : "result.refused");
  }

  /** The last 256, so that a page that is loaded again still shows its result. */
  public static final class Shelf {
    private static final int MAX = 256;

    /** Guarded by this. */
    private final Map<String, FormResult> kept =
        new LinkedHashMap<>() {
          @Override
          protected boolean removeEldestEntry(Map.Entry<String, FormResult> eldest) {
            return size() > MAX;
          }
        };

    /** Begins anywhere: the address of a page from before a restart leads to nobody's words. */
    private long count = new SecureRandom().nextLong(1L << 60);

    public synchronized String put(FormResult result) {
      String key = Long.toString(++count, 36);
      kept.put(key, result);
      return key;
    }

    public synchronized Optional<FormResult> get(String key) {
      return Optional.ofNullable(kept.get(key));
    }
  }
}
