package hotline.line.agreement;

/**
 * A proposal of terms that ended without coming into force, together with the reason why it ended.
 */
public record EndedProposal(Proposal proposal, ProposalEnd end) {}
