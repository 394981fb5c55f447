package hotline.line.casefile.breach;

import hotline.line.body.BreachBody;
import hotline.line.casefile.Attribution;
import hotline.line.rule.Digested;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A claimed breach, with its answers and follow-ups.
 *
 * @param said the attribution of the claim
 * @param answers the accused party's answers in record order; the latest supersedes the others
 * @param followUps the follow-ups of all parties, in record order
 * @param incident the incident to which the claim is attached; null if there is none
 */
public record Breach(
    Attribution said,
    BreachBody.Claim claim,
    List<Answered> answers,
    List<FollowedUp> followUps,
    @Nullable StatementId incident)
    implements Digested {
  /**
   * The maximum number of answers that one party can give to one breach claim. The same limit
   * applies separately to its follow-ups.
   */
  public static final int REPLIES_PER_PARTY_MAX = 16;

  public Breach {
    answers = List.copyOf(answers);
    followUps = List.copyOf(followUps);
  }

  /** The accused party's answer to a breach claim, together with who signed it and when. */
  public record Answered(Attribution said, BreachBody.Answer answer) {}

  /**
   * A later comment on, narrowing of or withdrawal of a breach claim, together with who signed it
   * and when.
   */
  public record FollowedUp(Attribution said, BreachBody.FollowUp followUp) {}

  /** Returns the ID of the statement that claimed the breach. */
  public StatementId id() {
    return said.id();
  }

  /** Returns the latest answer, or empty if the accused party has not answered. */
  public Optional<Answered> latestAnswer() {
    return answers.isEmpty() ? Optional.empty() : Optional.of(answers.getLast());
  }

  /** Returns whether the claimant has withdrawn the claim. */
  public boolean isWithdrawn() {
    return followUps.stream().anyMatch(each -> each.followUp().step() == BreachBody.Step.WITHDRAWN);
  }

  /** Returns how many follow-up statements the given party has added to this breach claim. */
  long countFollowUpsBy(String party) {
    return followUps.stream().filter(each -> each.said().party().equals(party)).count();
  }

  Breach withAnswer(Answered answer) {
    return new Breach(
        said,
        claim,
        Stream.concat(answers.stream(), Stream.of(answer)).toList(),
        followUps,
        incident);
  }

  Breach withFollowUp(FollowedUp followUp) {
    return new Breach(
        said,
        claim,
        answers,
        Stream.concat(followUps.stream(), Stream.of(followUp)).toList(),
        incident);
  }

  Breach attachedTo(StatementId incidentId) {
    return new Breach(said, claim, answers, followUps, incidentId);
  }
}
