package hotline.node.api;

import hotline.node.api.InForm.Quantity;
import org.jspecify.annotations.Nullable;

/** Requests on the channel status. */
public sealed interface StatusRequest extends Request {
  /**
   * A status of this party: {@code SUSPENDED} or {@code IN_FORCE}.
   *
   * @param scope the zone or category; null: the whole line
   * @param after the id of this party's last status; refused if there is a newer one. Null: any
   */
  @Operation(path = "/status", does = "State this party's channel status", right = Right.DECIDE)
  record State(
      PartyState state,
      @InForm(as = Quantity.START_TIME) @Nullable String effective,
      Views.@Nullable Condition condition,
      String words,
      Views.@Nullable Scope scope,
      @Nullable String after)
      implements StatusRequest {
    /** Without a check of the last status. */
    public State(
        PartyState state,
        @Nullable String effective,
        Views.@Nullable Condition condition,
        String words,
        Views.@Nullable Scope scope) {
      this(state, effective, condition, words, scope, null);
    }

    /** For the whole line. */
    public State(
        PartyState state,
        @Nullable String effective,
        Views.@Nullable Condition condition,
        String words) {
      this(state, effective, condition, words, null);
    }
  }

  /**
   * An offer to restore.
   *
   * @param counters the other party's offer that it answers; null: none
   * @param scope the zone or category; null: the whole line
   */
  @Operation(
      path = "/offers",
      does = "Offer to restore, on a condition or none",
      right = Right.DECIDE)
  record Offer(
      Views.@Nullable Condition condition,
      String words,
      long lapsesInSeconds,
      @Nullable String counters,
      Views.@Nullable Scope scope)
      implements StatusRequest {
    /** For the whole line, and in answer to none. */
    public Offer(Views.@Nullable Condition condition, String words, long lapsesInSeconds) {
      this(condition, words, lapsesInSeconds, null, null);
    }
  }

  /** The decisions on an offer. */
  enum Verb {
    ACCEPT,
    REFUSE,
    WITHDRAW
  }

  /** Accepts, refuses or withdraws an offer. */
  @Operation(path = "/offers/{offer}/{verb}", does = "Decide on an offer", right = Right.DECIDE)
  record Decide(String offer, Verb verb, @Nullable String reason) implements StatusRequest {}
}
