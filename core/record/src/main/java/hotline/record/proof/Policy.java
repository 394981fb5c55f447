package hotline.record.proof;

import hotline.record.note.Checkpoint;
import hotline.record.note.Cosignature;
import hotline.record.note.Note;
import hotline.record.note.Parsed;
import hotline.record.note.VerifierKey;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The logs and witnesses whose signatures make a checkpoint valid (C2SP tlog-policy).
 *
 * @param logs the logs that may sign, each with a distinct key
 * @param witnesses the witnesses in the order of the file, each with a distinct name and key
 * @param groups the groups, whose members are witnesses and earlier groups
 * @param quorum the name of the witness or group that must cosign, or {@link #NONE}
 */
public record Policy(List<Log> logs, List<Witness> witnesses, List<Group> groups, String quorum) {
  /** The quorum that requires no cosignature. */
  public static final String NONE = "none";

  /** The maximum number of logs, of witnesses and of groups. C2SP requires at least 32. */
  public static final int MEMBERS_MAX = 256;

  /** Rejects values that the format cannot represent. */
  public Policy {
    logs = List.copyOf(logs);
    witnesses = List.copyOf(witnesses);
    groups = List.copyOf(groups);
    PolicyRules.findViolation(logs, witnesses, groups, quorum)
        .ifPresent(error -> {
          throw new IllegalArgumentException(error);
        });
  }

  /**
   * A log that the policy trusts.
   *
   * @param url where the log can be read, if the file gives it; not used for verification
   */
  public record Log(VerifierKey key, Optional<String> url) {}

  /**
   * A witness that the policy trusts.
   *
   * @param name a name that is local to this policy
   * @param url where it accepts checkpoints, if the file gives it; not used for verification
   */
  public record Witness(String name, VerifierKey key, Optional<String> url) {}

  /**
   * A group that is satisfied when at least {@code threshold} of its members are.
   *
   * @param members names that were defined earlier; a name may be a member only once in a policy
   */
  public record Group(String name, int threshold, List<String> members) {
    public Group {
      members = List.copyOf(members);
    }
  }

  /**
   * A checkpoint that the policy accepts.
   *
   * @param log the log that signed it
   * @param cosignatures by the name of the witness in the policy, in the policy's order
   */
  public record Approved(
      VerifierKey log, Checkpoint checkpoint, Map<String, Cosignature> cosignatures) {
    public Approved {
      cosignatures = Collections.unmodifiableMap(new LinkedHashMap<>(cosignatures));
    }
  }

  /** Parses a policy file. {@link PolicyParser} lists where this is stricter than C2SP. */
  public static Parsed<Policy> parse(byte[] file) {
    return PolicyParser.parse(file);
  }

  /** Returns a policy without URLs, under which {@code threshold} of the witnesses must cosign. */
  public static Policy of(VerifierKey log, Map<String, VerifierKey> witnesses, int threshold) {
    List<Witness> all = new ArrayList<>();
    witnesses.forEach((name, key) -> all.add(new Witness(name, key, Optional.empty())));
    boolean none = threshold == 0;
    return new Policy(
        List.of(new Log(log, Optional.empty())),
        all,
        none ? List.of() : List.of(new Group("quorum", threshold, List.copyOf(witnesses.keySet()))),
        none ? NONE : "quorum");
  }

  /**
   * Verifies a checkpoint against this policy. One of the logs must have signed it under its own
   * name, no known key's line may be invalid or repeated, and the quorum must have cosigned.
   */
  public Parsed<Approved> approve(Note note) {
    List<VerifierKey> known = new ArrayList<>(logs.stream().map(Log::key).toList());
    known.addAll(witnesses.stream().map(Witness::key).toList());
    return note.verify(known).then(signers -> checkLogAndQuorum(note, signers));
  }

  private Parsed<Approved> checkLogAndQuorum(Note note, List<VerifierKey> signers) {
    return Checkpoint.parse(note.text())
        .then(checkpoint ->
            logs.stream()
                .map(Log::key)
                .filter(key -> signers.contains(key) && key.name().equals(checkpoint.origin()))
                .findFirst()
                .map(log -> checkQuorum(log, checkpoint, note, signers))
                .orElseGet(() ->
                    Parsed.refused(
                        "policy.log", "no log of the policy has signed a checkpoint of its own")));
  }

  private Parsed<Approved> checkQuorum(
      VerifierKey log, Checkpoint checkpoint, Note note, List<VerifierKey> signers) {
    Map<String, Cosignature> found = new LinkedHashMap<>();
    for (Witness witness : witnesses) {
      if (signers.contains(witness.key())) {
        note.lineOf(witness.key())
            .flatMap(Cosignature::parse)
            .ifPresent(cosignature -> found.put(witness.name(), cosignature));
      }
    }
    return isMet(found.keySet())
        ? Parsed.good(new Approved(log, checkpoint, found))
        : Parsed.refused(
            "policy.quorum",
            "the quorum '" + quorum + "' is not met; cosigned by " + found.keySet());
  }

  /** Returns whether the quorum is met if the witnesses with the given names have cosigned. */
  public boolean isMet(Set<String> cosigned) {
    if (quorum.equals(NONE)) {
      return true;
    }
    Set<String> witnessed = new LinkedHashSet<>();
    for (Witness witness : witnesses) {
      if (cosigned.contains(witness.name())) {
        witnessed.add(witness.name());
      }
    }
    // A group refers only to earlier definitions, so one pass is enough.
    for (Group group : groups) {
      if (group.members().stream().filter(witnessed::contains).count() >= group.threshold()) {
        witnessed.add(group.name());
      }
    }
    return witnessed.contains(quorum);
  }

  /** Returns the text of the policy file, with every line ending in a newline. */
  @Override
  public String toString() {
    StringBuilder out = new StringBuilder();
    logs.forEach(log -> out.append("log ").append(log.key()).append(formatUrlSuffix(log.url())));
    witnesses.forEach(witness ->
        out.append("witness ")
            .append(witness.name())
            .append(' ')
            .append(witness.key())
            .append(formatUrlSuffix(witness.url())));
    groups.forEach(group ->
        out.append("group ")
            .append(group.name())
            .append(' ')
            .append(group.threshold())
            .append(' ')
            .append(String.join(" ", group.members()))
            .append('\n'));
    return out.append("quorum ").append(quorum).append('\n').toString();
  }

  /** Returns the policy file in UTF-8. */
  public byte[] bytes() {
    return toString().getBytes(StandardCharsets.UTF_8);
  }

  private static String formatUrlSuffix(Optional<String> url) {
    return url.map(text -> " " + text).orElse("") + "\n";
  }
}
