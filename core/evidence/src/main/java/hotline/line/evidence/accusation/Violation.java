package hotline.line.evidence.accusation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The violations that an accusation can prove. */
public enum Violation {
  /** The host has signed two inconsistent versions of a log: neither is a prefix of the other. */
  TWO_HISTORIES("two-histories"),
  /** The host has promised an index in the record to one statement, and recorded another there. */
  BROKEN_PROMISE("broken-promise"),
  /**
   * The host has recorded an invalid entry, such as one with a bad signature, a revoked key or a
   * broken chain.
   */
  FORGED_ENTRY("forged-entry"),
  /**
   * The host has signed outcomes that differ from those that the rules compute from the entries.
   */
  WRONG_OUTCOMES("outcome-root"),
  /** A node has signed two different statements with the same sequence number in one chain. */
  DOUBLE_USED("double-used"),
  /** A node has disclosed volumes, in a signed answer, that contradict its notice in the record. */
  FALSE_DETAILS("false-details"),
  /** A node has signed an answer that leaves out a volume that the request covers. */
  OMITTED_VOLUME("omitted-volume");

  private final String nameInFileFormat;

  Violation(String nameInFileFormat) {
    this.nameInFileFormat = nameInFileFormat;
  }

  /** Returns the name of this violation in the file format. */
  public String nameInFileFormat() {
    return nameInFileFormat;
  }

  /**
   * Returns whether the given part names, which must be sorted, are exactly those of a complete
   * proof of this violation.
   */
  boolean isValidSetOfProofParts(List<String> partNames) {
    return switch (this) {
      case TWO_HISTORIES ->
          partNames.equals(List.of("held", "shown"))
              || partNames.equals(List.of("held", "path", "root", "shown"));
      case BROKEN_PROMISE -> partNames.equals(List.of("entry", "promise", "proof"));
      case FORGED_ENTRY ->
          partNames.equals(List.of("entry", "proof"))
              || partNames.equals(List.of("before", "before-proof", "entry", "proof"))
              || partNames.equals(
                  List.of(
                      "entry",
                      "outcome",
                      "outcome-proof",
                      "proof",
                      "revocation",
                      "revocation-proof"));
      case WRONG_OUTCOMES -> partNames.equals(List.of("shown"));
      case DOUBLE_USED -> hasRequiredProofParts(partNames, List.of("first", "second"));
      case FALSE_DETAILS ->
          hasRequiredProofParts(
              partNames, List.of("answer", "notice", "notice-proof", "outcome", "outcome-proof"));
      case OMITTED_VOLUME -> isValidSetOfOmissionParts(partNames);
    };
  }

  /** The requester's own notice is needed only if the request is based on it. */
  private static boolean isValidSetOfOmissionParts(List<String> partNames) {
    List<String> required =
        new ArrayList<>(
            List.of("answer", "notice", "notice-proof", "outcome", "outcome-proof", "request"));
    if (partNames.contains("opening")) {
      required.add("opening");
    }
    if (partNames.contains("own-notice")) {
      required.addAll(
          List.of("own-notice", "own-notice-proof", "own-outcome", "own-outcome-proof"));
    }
    return hasRequiredProofParts(partNames, required.stream().sorted().toList());
  }

  /**
   * Returns whether an accusation has exactly the required parts, apart from the optional part
   * {@code enrolment}. That part is present only if the signing key is not listed in the terms.
   */
  private static boolean hasRequiredProofParts(
      List<String> partNames, List<String> requiredPartNames) {
    return partNames.stream()
        .filter(each -> !each.equals("enrolment"))
        .toList()
        .equals(requiredPartNames);
  }

  /** Returns whether only the host of a line can commit this violation. */
  boolean canOnlyBeCommittedByHost() {
    return this != DOUBLE_USED && this != FALSE_DETAILS && this != OMITTED_VOLUME;
  }

  /** Returns the violation with the given name, or empty if there is none. */
  public static Optional<Violation> of(String nameInFileFormat) {
    return Stream.of(values())
        .filter(each -> each.nameInFileFormat.equals(nameInFileFormat))
        .findFirst();
  }
}
