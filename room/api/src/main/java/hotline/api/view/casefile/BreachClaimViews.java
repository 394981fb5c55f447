package hotline.api.view.casefile;

import hotline.api.view.FlightViews;
import hotline.api.view.Views;
import hotline.api.view.casefile.CaseViews.By;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Views of claimed breaches of the terms. See {@link Views} for the units. */
public final class BreachClaimViews {
  private BreachClaimViews() {}

  /**
   * A claim that a party broke the terms.
   *
   * @param by who made the claim, and when
   * @param against a description of the clause, notice or track that the claim cites
   * @param notice the reference of the cited notice, if there is one
   * @param place the position of the alleged breach; null if none was given
   * @param answers the accused party's answers, oldest first; the last one is its current answer
   * @param overdue whether the accused party asked for more time, and then did not answer by the
   *     time that it had promised
   * @param mayAnswer whether this party may answer the claim
   */
  public record Breach(
      By by,
      String accused,
      Sentence against,
      @Nullable String notice,
      Instant from,
      Instant to,
      FlightViews.@Nullable Place place,
      FlightViews.@Nullable Band band,
      @Nullable String zone,
      String words,
      BreachState state,
      List<BreachAnswer> answers,
      List<FollowUp> followUps,
      boolean overdue,
      boolean mayAnswer) {}

  /**
   * The accused party's answer to a breach claim. If the answer is {@code NEEDS_TIME}, {@code
   * until} is the time by which the party promises a full answer.
   */
  public record BreachAnswer(
      By by, BreachWord word, @Nullable Instant until, @Nullable String text) {}

  /**
   * A follow-up to a breach claim, which comments on the claim, reduces its scope or withdraws it.
   */
  public record FollowUp(By by, BreachStep step, String words) {}
}
