package hotline.record.proof;

import hotline.record.note.VerifierKey;
import hotline.record.signature.PublicKey;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Validates a policy beyond its syntax. */
final class PolicyRules {
  private PolicyRules() {}

  /** Returns a description of the first violated rule, or empty if the policy is valid. */
  static Optional<String> findViolation(
      List<Policy.Log> logs,
      List<Policy.Witness> witnesses,
      List<Policy.Group> groups,
      String quorum) {
    if (logs.size() > Policy.MEMBERS_MAX
        || witnesses.size() > Policy.MEMBERS_MAX
        || groups.size() > Policy.MEMBERS_MAX) {
      return Optional.of("a policy has at most 256 logs, witnesses and groups each");
    }
    Set<PublicKey> keys = new HashSet<>();
    for (Policy.Log log : logs) {
      if (log.key().type() != VerifierKey.Type.SIGNATURE || !keys.add(log.key().key())) {
        return Optional.of(
            "each log needs a key of type 01 that occurs nowhere else in the policy");
      }
    }
    Set<String> names = new HashSet<>(Set.of(Policy.NONE));
    for (Policy.Witness witness : witnesses) {
      if (witness.key().type() != VerifierKey.Type.COSIGNATURE || !keys.add(witness.key().key())) {
        return Optional.of(
            "each witness needs a key of type 04 or 06 that occurs nowhere else in the policy");
      }
      if (!isValidToken(witness.name()) || !names.add(witness.name())) {
        return Optional.of("'" + witness.name() + "' is not a valid name, or is already in use");
      }
    }
    Set<String> members = new HashSet<>(Set.of(Policy.NONE));
    for (Policy.Group group : groups) {
      if (group.threshold() < 1 || group.threshold() > group.members().size()) {
        return Optional.of(
            "the threshold of " + group.name() + " must be from 1 to the number of its members");
      }
      for (String member : group.members()) {
        if (!names.contains(member) || !members.add(member)) {
          return Optional.of(
              "'" + member + "' in " + group.name() + " is not defined earlier, or is used twice");
        }
      }
      if (!isValidToken(group.name()) || !names.add(group.name())) {
        return Optional.of("'" + group.name() + "' is not a valid name, or is already in use");
      }
    }
    return names.contains(quorum)
        ? validateUrls(logs, witnesses)
        : Optional.of("the quorum '" + quorum + "' is not defined");
  }

  private static Optional<String> validateUrls(
      List<Policy.Log> logs, List<Policy.Witness> witnesses) {
    boolean hasInvalidUrl =
        logs.stream().anyMatch(log -> log.url().isPresent() && !isValidToken(log.url().get()))
            || witnesses.stream()
                .anyMatch(w -> w.url().isPresent() && !isValidToken(w.url().get()));
    return hasInvalidUrl
        ? Optional.of("a URL must not contain a space or a control character")
        : Optional.empty();
  }

  /** Returns whether a token is not empty, and has no space or control character. */
  private static boolean isValidToken(String word) {
    return !word.isEmpty() && word.chars().noneMatch(c -> c <= ' ' || c == 0x7f);
  }
}
