package hotline.api.request;

import hotline.api.request.InForm.Quantity;
import hotline.api.view.PartyState;
import hotline.api.view.Views;
import org.jspecify.annotations.Nullable;

/** Requests that suspend or open the line, or that make or decide on an offer to restore it. */
public sealed interface StatusRequest extends Request {
  /**
   * Declares this party's status, which is either suspended ({@code SUSPENDED}) or open ({@code
   * IN_FORCE}).
   *
   * @param scope the zone or category to which the status applies; null for the whole line
   * @param after the id of this party's latest status declaration, as known to the caller. The
   *     request is refused if the party has declared another status since. Null skips this check.
   */
  @Operation(
      path = "/status",
      summary = "Declare this party's status, which is either open or suspended",
      right = Right.DECIDE)
  record State(
      PartyState state,
      @InForm(as = Quantity.START_TIME) @Nullable String effective,
      Views.@Nullable Condition condition,
      String words,
      Views.@Nullable Scope scope,
      @Nullable String after)
      implements StatusRequest {
    /**
     * Creates a status declaration that is accepted even if the party's status has changed since
     * the caller last read it.
     */
    public State(
        PartyState state,
        @Nullable String effective,
        Views.@Nullable Condition condition,
        String words,
        Views.@Nullable Scope scope) {
      this(state, effective, condition, words, scope, null);
    }

    /** Creates a status declaration for the whole line. */
    public State(
        PartyState state,
        @Nullable String effective,
        Views.@Nullable Condition condition,
        String words) {
      this(state, effective, condition, words, null);
    }
  }

  /**
   * Offers to restore a suspended line.
   *
   * @param counters if this is a counter-offer, the id of the other party's offer; otherwise null
   * @param scope the zone or category to restore; null for the whole line
   */
  @Operation(
      path = "/offers",
      summary = "Offer to restore a suspended line, with or without a condition",
      right = Right.DECIDE)
  record Offer(
      Views.@Nullable Condition condition,
      String words,
      long lapsesInSeconds,
      @Nullable String counters,
      Views.@Nullable Scope scope)
      implements StatusRequest {
    /** Creates an offer for the whole line that is not a counter-offer. */
    public Offer(Views.@Nullable Condition condition, String words, long lapsesInSeconds) {
      this(condition, words, lapsesInSeconds, null, null);
    }
  }

  /** The decisions that a party can make on an offer to restore the line. */
  enum Verb {
    ACCEPT,
    REFUSE,
    WITHDRAW
  }

  /** Accepts, refuses or withdraws an offer to restore a suspended line. */
  @Operation(
      path = "/offers/{offer}/{verb}",
      summary = "Accept, refuse or withdraw an offer",
      right = Right.DECIDE)
  record Decide(String offer, Verb verb, @Nullable String reason) implements StatusRequest {}
}
