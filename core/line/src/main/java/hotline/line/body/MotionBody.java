package hotline.line.body;

import hotline.record.statement.StatementId;

/**
 * A text that one party proposes and others may sign: a fact, a finding, a proposal or minutes. The
 * proposer counts as its first signer.
 */
public sealed interface MotionBody extends Body
    permits FileBody.Fact,
        IncidentBody.Finding,
        WorkingGroupBody.Proposal,
        WorkingGroupBody.Minutes {
  /** Returns the id of the incident or case that the motion belongs to. */
  StatementId file();

  /** Returns the text of the motion, which the parties are asked to sign. */
  String words();

  /** Returns whether a party may add a dissenting opinion when it signs this motion. */
  default boolean allowsDissent() {
    return switch (this) {
      case IncidentBody.Finding _, WorkingGroupBody.Minutes _ -> true;
      case FileBody.Fact _, WorkingGroupBody.Proposal _ -> false;
    };
  }

  /**
   * Returns whether the motion can be vetoed. A finding cannot be vetoed, because it expresses only
   * the view of its signers. A party that disagrees with a finding signs it with a dissenting
   * opinion.
   */
  default boolean allowsVeto() {
    return switch (this) {
      case FileBody.Fact _, WorkingGroupBody.Proposal _, WorkingGroupBody.Minutes _ -> true;
      case IncidentBody.Finding _ -> false;
    };
  }
}
