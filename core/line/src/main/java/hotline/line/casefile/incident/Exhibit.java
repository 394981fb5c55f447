package hotline.line.casefile.incident;

import hotline.line.body.IncidentBody;
import hotline.line.casefile.Attribution;
import hotline.line.casefile.Retraction;
import hotline.line.rule.Digested;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A party's contribution to an incident (an account, evidence, a disclosure or a claim), with the
 * other parties' assessments of it.
 *
 * @param incident the incident to which the exhibit belongs, or null if it is not yet attached to
 *     one
 * @param assessments the other parties' assessments in record order; each party's latest supersedes
 *     its earlier ones
 * @param narrowedBy the narrower claim that replaced this exhibit; null if there is none
 * @param retraction the retraction of this exhibit; null if it has not been retracted
 */
public record Exhibit(
    Attribution said,
    IncidentBody.Exhibit content,
    @Nullable StatementId incident,
    List<Assessment> assessments,
    @Nullable StatementId narrowedBy,
    @Nullable Retraction retraction)
    implements Digested {
  /**
   * The maximum number of times that one party can assess the same account, evidence, disclosure or
   * claim in an incident.
   */
  public static final int ASSESSMENTS_PER_PARTY_MAX = 16;

  public Exhibit {
    assessments = List.copyOf(assessments);
  }

  /**
   * Returns the ID of the statement that contributed this account, evidence, disclosure or claim.
   */
  public StatementId id() {
    return said.id();
  }

  /**
   * Returns whether this contribution to an incident has been neither retracted nor replaced by a
   * narrower claim.
   */
  public boolean isInEffect() {
    return narrowedBy == null && retraction == null;
  }

  /**
   * Returns the given party's latest opinion of this contribution to an incident, or empty if it
   * has given none.
   */
  public Optional<Assessment> latestAssessmentBy(String party) {
    return assessments.reversed().stream()
        .filter(each -> each.said().party().equals(party))
        .findFirst();
  }

  /**
   * Returns whether any party currently disputes this contribution to an incident. Only each
   * party's latest assessment counts.
   */
  public boolean isDisputed() {
    return assessments.stream()
        .map(each -> latestAssessmentBy(each.said().party()).orElseThrow())
        .anyMatch(each -> each.view() == IncidentBody.View.DISPUTES);
  }

  Exhibit attachedTo(StatementId incidentId) {
    return new Exhibit(said, content, incidentId, assessments, narrowedBy, retraction);
  }

  Exhibit withAssessment(Assessment assessment) {
    return new Exhibit(
        said,
        content,
        incident,
        Stream.concat(assessments.stream(), Stream.of(assessment)).toList(),
        narrowedBy,
        retraction);
  }

  Exhibit withNarrowingClaim(StatementId claim) {
    return new Exhibit(said, content, incident, assessments, claim, retraction);
  }

  Exhibit withRetraction(Retraction newRetraction) {
    return new Exhibit(said, content, incident, assessments, narrowedBy, newRetraction);
  }
}
