package hotline.line.agreement;

import hotline.line.terms.Terms;
import hotline.record.merkle.Hash;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Terms that a party has proposed and that are not yet in force.
 *
 * @param party the proposer
 * @param index the index of the entry that proposed them
 * @param signedBy the parties that have signed, sorted by name
 * @param lapsesUs the deadline for signatures, in µs since 1970 UTC, or null if there is none
 * @param agreedIndex for terms that await their effective time, the index of the entry with the
 *     last signature; null while a signature is missing
 * @param begunBy the parties that have stated that the effective time has been reached by their
 *     clocks
 */
public record Proposal(
    Hash hash,
    Terms terms,
    String party,
    long index,
    List<String> signedBy,
    @Nullable Long lapsesUs,
    @Nullable Long agreedIndex,
    List<String> begunBy) {
  public Proposal {
    signedBy = List.copyOf(signedBy);
    begunBy = List.copyOf(begunBy);
  }

  /**
   * Returns whether all parties have signed the proposed terms, which then come into force at their
   * effective time.
   */
  public boolean isAgreed() {
    return agreedIndex != null;
  }

  /**
   * Returns the sorted names of the parties that must sign this proposal: the current parties, and
   * those that would join under it.
   */
  public List<String> requiredSigners(List<String> currentParties) {
    return Stream.concat(currentParties.stream(), terms.partyNames().stream())
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns the parties in the proposed terms that are not among the given current parties. */
  public List<String> newcomers(List<String> currentParties) {
    return terms.partyNames().stream().filter(each -> !currentParties.contains(each)).toList();
  }

  /** Returns whether the given time is after the proposal's deadline for signatures. */
  public boolean isLapsedAt(long timeUs) {
    return lapsesUs != null && timeUs > lapsesUs;
  }

  Proposal withSignature(String signer) {
    List<String> all = Stream.concat(signedBy.stream(), Stream.of(signer)).sorted().toList();
    return new Proposal(hash, terms, party, index, all, lapsesUs, agreedIndex, begunBy);
  }

  Proposal withAgreedIndex(long entryIndex) {
    return new Proposal(hash, terms, party, index, signedBy, lapsesUs, entryIndex, begunBy);
  }

  Proposal withEffectiveTimeConfirmedBy(String signer) {
    List<String> all = Stream.concat(begunBy.stream(), Stream.of(signer)).sorted().toList();
    return new Proposal(hash, terms, party, index, signedBy, lapsesUs, agreedIndex, all);
  }
}
