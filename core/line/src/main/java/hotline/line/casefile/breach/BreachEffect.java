package hotline.line.casefile.breach;

import hotline.line.rule.Effect;
import hotline.record.statement.StatementId;

/** A change to the recorded breach claims, or to their answers and follow-ups. */
public sealed interface BreachEffect extends Effect {
  /** Returns the ID of the claim that this effect concerns. */
  StatementId id();

  /** A party has claimed that another party breached the terms. */
  @Tag("breach")
  record BreachClaimed(Breach breach) implements BreachEffect {
    @Override
    public StatementId id() {
      return breach.id();
    }
  }

  /** The accused party has answered a claim. This answer supersedes earlier ones. */
  @Tag("breach-answer")
  record BreachAnswered(StatementId id, Breach.Answered answer) implements BreachEffect {}

  /** A party has commented on, narrowed or withdrawn a breach claim. */
  @Tag("breach-follow-up")
  record BreachFollowedUp(StatementId id, Breach.FollowedUp followUp) implements BreachEffect {}

  /** The claimant has attached a claim to an incident. */
  @Tag("breach-filed")
  record BreachFiled(StatementId id, StatementId incident) implements BreachEffect {}
}
