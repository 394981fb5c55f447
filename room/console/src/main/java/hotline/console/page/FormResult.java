package hotline.console.page;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.query.IfRecordOpen;
import hotline.api.view.FlightViews;
import hotline.text.Sentence;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The reply to a form, as the next page shows it.
 *
 * @param notes the notes beside the fields when the form is shown again
 * @param flight the flight as the reply describes it; null if it describes none
 */
public record FormResult(
    Reply reply, Map<String, FieldFeedback.Note> notes, FlightViews.@Nullable Notice flight) {
  private static final String PREVIEW_CODE = "draft";

  /** The code for an urgent message that has not yet reached every party. */
  private static final String NOT_DELIVERED_CODE = "not-delivered";

  /** The code for a search, which changes nothing and must not be headed "Done". */
  private static final String SEARCHED_CODE = "searched";

  /** Returns a copy with the given field notes. */
  public FormResult withFieldNotes(FieldFeedback fields) {
    return new FormResult(reply, Map.copyOf(fields.notesByField()), flight);
  }

  public static FormResult of(Reply reply) {
    return new FormResult(reply, Map.of(), null);
  }

  /** Returns whether this reports a signed statement, whose state can still change. */
  public boolean canChange() {
    return isSuccessful() && reply.id() != null;
  }

  /** Returns this result as it reads now, or null if later events have overtaken it. */
  public @Nullable FormResult current(PageContext page) {
    if (!canChange()) {
      return this;
    }
    return hasFlightChanged(page) || hasArrivedSince(page)
        ? null
        : new FormResult(page.api().updateReply(reply), notes, flight);
  }

  private boolean hasFlightChanged(PageContext page) {
    FlightViews.Notice then = flight;
    return then != null
        && IfRecordOpen.queryOrEmpty(() -> page.findNotice(then.entity()))
            .filter(now -> now.version() != then.version() || now.state() != then.state())
            .isPresent();
  }

  /** Returns whether an alarm that had not reached every party has done so by now. */
  private boolean hasArrivedSince(PageContext page) {
    return code().equals(NOT_DELIVERED_CODE)
        && Optional.ofNullable(reply.id())
            .flatMap(page.api().messages()::message)
            .filter(message -> message.delivery().delivered() != null)
            .isPresent();
  }

  public boolean isSuccessful() {
    return reply.done();
  }

  public boolean isQueued() {
    return reply.state() == Reply.State.QUEUED && reply.deliveries().isEmpty();
  }

  public String code() {
    return reply.deliveries().stream().allMatch(Reply.PartyDelivery::delivered)
        ? reply.code()
        : NOT_DELIVERED_CODE;
  }

  public Sentence sentence() {
    return reply.sentence();
  }

  public static FormResult refused(String code, CharSequence sentence) {
    return of(Reply.refused(code, sentence));
  }

  /** Returns a result that redisplays the form with a preview; nothing was sent or refused. */
  public static FormResult preview(CharSequence sentence) {
    return refused(PREVIEW_CODE, sentence);
  }

  /** Returns the result of a search for a move, which only suggests the move to the officer. */
  public static FormResult searched(CharSequence sentence) {
    return of(new Reply(true, Reply.State.RECORDED, SEARCHED_CODE, sentence, null, null));
  }

  /**
   * Returns whether a page shows the progress of this action live, so that this result would soon
   * be out of date there.
   */
  public boolean isFollowedLiveAt(String path) {
    return isSuccessful()
        && (path.equals("/messages/" + reply.id())
            || (path.equals("/plan") && sentence().key().equals("plan.started")));
  }

  /** Returns whether this is a preview, so that nothing was submitted. */
  public boolean isPreview() {
    return code().equals(PREVIEW_CODE);
  }

  /**
   * Returns whether the user must act, because the form was refused or only previewed, or because
   * an alarm has not been delivered or an action has not been saved.
   */
  public boolean needsAttention() {
    return !isSuccessful() || reply.notKept() || code().equals(NOT_DELIVERED_CODE);
  }

  /** Returns a short heading for the result. */
  public Sentence heading() {
    if (code().equals(SEARCHED_CODE)) {
      return Sentence.of("result.searched");
    }
    if (reply.notKept() && reply.deliveries().isEmpty()) {
      return Sentence.of("result.not-saved");
    }
    if (isSuccessful()) {
      return Sentence.of(
          needsAttention() ? "result.sent" : isQueued() ? "result.queued" : "result.done");
    }
    return Sentence.of(
        switch (code()) {
          case PREVIEW_CODE -> "result.draft";
          case RefusalCodes.NO_SHIFT -> "result.no-move";
          case RefusalCodes.NOT_KNOWN -> "result.not-known";
          default -> "result.refused";
        });
  }

  /**
   * Stores the last 256 results, so that a reloaded page still shows its result. This class is
   * thread-safe.
   */
  public static final class RecentResults {
    private static final int RESULTS_MAX = 256;

    /** Guarded by this. */
    private final Map<String, FormResult> results =
        new LinkedHashMap<>() {
          @Override
          protected boolean removeEldestEntry(Map.Entry<String, FormResult> eldest) {
            return size() > RESULTS_MAX;
          }
        };

    private final SecureRandom random = new SecureRandom();

    /** Stores a result under a random key, so that no other user can find it. */
    public synchronized String put(FormResult result) {
      byte[] bytes = new byte[16];
      random.nextBytes(bytes);
      String key = HexFormat.of().formatHex(bytes);
      results.put(key, result);
      return key;
    }

    public synchronized Optional<FormResult> get(String key) {
      return Optional.ofNullable(results.get(key));
    }
  }
}
