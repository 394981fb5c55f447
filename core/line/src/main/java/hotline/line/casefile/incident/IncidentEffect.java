package hotline.line.casefile.incident;

import hotline.line.casefile.Attribution;
import hotline.line.casefile.Retraction;
import hotline.line.rule.Effect;
import hotline.record.statement.StatementId;

/** A change in an incident. */
public sealed interface IncidentEffect extends Effect {
  /**
   * An account, evidence, a disclosure or a claim has been recorded. The account in an INCIDENT
   * statement also opens the incident.
   */
  @Tag("exhibit")
  record ExhibitPut(Exhibit exhibit) implements IncidentEffect {}

  /**
   * Evidence, a claim or a breach claim has been attached to an incident.
   *
   * @param item the ID of the attached statement
   * @param said who attached it, and when
   */
  @Tag("attached")
  record Attached(StatementId item, StatementId incident, Attribution said)
      implements IncidentEffect {}

  /**
   * A party has given its opinion of an account, evidence, disclosure or claim that another party
   * contributed to an incident.
   */
  @Tag("assessed")
  record Assessed(StatementId exhibit, Assessment assessment) implements IncidentEffect {}

  /** A party has replaced one of its factual claims with a more limited version. */
  @Tag("claim-narrowed")
  record ClaimNarrowed(StatementId claim, StatementId by) implements IncidentEffect {}

  /** A party has retracted one of its claims. */
  @Tag("claim-retracted")
  record ClaimRetracted(StatementId claim, Retraction retraction) implements IncidentEffect {}
}
