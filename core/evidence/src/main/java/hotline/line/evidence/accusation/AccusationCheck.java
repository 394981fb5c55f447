package hotline.line.evidence.accusation;

import hotline.line.party.Genesis;
import hotline.line.terms.Terms;
import hotline.record.merkle.Hash;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Verifies an accusation offline, using the genesis and the terms that the verifying party has
 * signed. Only the accused party's own signature is accepted as proof.
 */
public final class AccusationCheck {
  private final Genesis genesis;
  private final Terms terms;
  private final LongFunction<Optional<Hash>> outcomeRootAtSize;

  /**
   * The result of verifying an accusation.
   *
   * @param held the steps of the verification that succeeded, in order
   * @param proved a description of the proved violation; empty if nothing is proved
   * @param fault the reason why nothing is proved; empty if the violation is proved
   */
  public record Judgement(List<String> held, Optional<String> proved, Optional<String> fault) {}

  /**
   * Creates a verifier of accusations that trusts only the given genesis and terms, which are the
   * verifying party's own copies.
   *
   * @param outcomeRootAtSize recomputes the root of the outcome log for a given number of entries
   *     from the verifying party's copy of the record; returns empty if there is no copy or it is
   *     too short
   */
  public AccusationCheck(
      Genesis genesis, Terms terms, LongFunction<Optional<Hash>> outcomeRootAtSize) {
    this.genesis = genesis;
    this.terms = terms;
    this.outcomeRootAtSize = outcomeRootAtSize;
  }

  /** Verifies an accusation, and returns what it proves or why it proves nothing. */
  public Judgement verify(Accusation accusation) {
    AccusationParts parts = new AccusationParts(genesis, terms, accusation);
    try {
      String proved = proveViolation(accusation, parts);
      return new Judgement(parts.passedSteps(), Optional.of(proved), Optional.empty());
    } catch (NotProvedException e) {
      return new Judgement(
          parts.passedSteps(), Optional.empty(), Optional.of(String.valueOf(e.getMessage())));
    }
  }

  private String proveViolation(Accusation accusation, AccusationParts parts)
      throws NotProvedException {
    NotProvedException.throwUnless(
        accusation.line().equals(genesis.lineId()), "the accusation is about another line");
    parts.addPassedStep("concerns the line " + accusation.line());
    NotProvedException.throwUnless(
        !accusation.violation().canOnlyBeCommittedByHost()
            || accusation.accusedParty().equals(terms.host()),
        "only the host can commit this violation, and the host is "
            + terms.host()
            + " under these terms");
    HostViolations host = new HostViolations(parts, outcomeRootAtSize);
    NodeViolations node = new NodeViolations(parts);
    return switch (accusation.violation()) {
      case TWO_HISTORIES -> host.proveInconsistentCheckpoints();
      case BROKEN_PROMISE -> host.proveBrokenPromise();
      case FORGED_ENTRY -> host.proveForgedEntry();
      case WRONG_OUTCOMES -> host.proveWrongOutcomes();
      case DOUBLE_USED -> node.proveSequenceNumberReuse();
      case FALSE_DETAILS -> node.proveFalseDisclosure();
      case OMITTED_VOLUME -> node.proveOmittedVolume();
    };
  }
}
