package hotline.record.proof;

import hotline.record.note.Parsed;
import hotline.record.note.Strict;
import hotline.record.note.VerifierKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Parses policy files. It is stricter than C2SP: it rejects invalid UTF-8, files over 256 KiB, key
 * types other than 01 (logs) and 04 or 06 (witnesses), and one key in both roles. It also rejects
 * unknown lines, because they might require more signatures.
 */
final class PolicyParser {
  private static final int FILE_BYTES_MAX = 256 * 1024;

  private final List<Policy.Log> logs = new ArrayList<>();
  private final List<Policy.Witness> witnesses = new ArrayList<>();
  private final List<Policy.Group> groups = new ArrayList<>();
  private @Nullable String quorum;

  private PolicyParser() {}

  static Parsed<Policy> parse(byte[] file) {
    if (file.length > FILE_BYTES_MAX) {
      return malformedResult(0, "the file is longer than " + FILE_BYTES_MAX + " bytes");
    }
    Optional<String> text = Strict.utf8(file);
    if (text.isEmpty() || !(text.get().isEmpty() || text.get().endsWith("\n"))) {
      return malformedResult(0, "the file is not UTF-8, or its last line has no newline");
    }
    PolicyParser parser = new PolicyParser();
    String[] lines = text.get().split("\n", -1);
    for (int i = 0; i < lines.length; i++) {
      Optional<String> error = parser.line(lines[i]);
      if (error.isPresent()) {
        return malformedResult(i + 1, error.get());
      }
    }
    return parser.buildPolicy(lines.length);
  }

  private Parsed<Policy> buildPolicy(int lines) {
    // Each line was already checked against those before it, so only the quorum can be missing.
    return quorum == null
        ? malformedResult(lines, "there is no quorum line")
        : Parsed.good(new Policy(logs, witnesses, groups, quorum));
  }

  /** Parses one line, and returns an error message if it is invalid. */
  private Optional<String> line(String line) {
    if (line.chars().anyMatch(c -> (c < ' ' && c != '\t') || c == 0x7f)) {
      return Optional.of("the line contains a control character");
    }
    List<String> tokens =
        Arrays.stream(line.split("[ \t]+")).filter(word -> !word.isEmpty()).toList();
    if (tokens.isEmpty() || tokens.getFirst().startsWith("#")) {
      return Optional.empty();
    }
    return switch (tokens.getFirst()) {
      case "log" -> parseLogLine(tokens);
      case "witness" -> parseWitnessLine(tokens);
      case "group" -> parseGroupLine(tokens);
      case "quorum" -> parseQuorumLine(tokens);
      default -> Optional.of("'" + tokens.getFirst() + "' is not log, witness, group or quorum");
    };
  }

  private Optional<String> parseLogLine(List<String> tokens) {
    if (tokens.size() < 2 || tokens.size() > 3) {
      return Optional.of("a log line must have the form: log <vkey> [<url>]");
    }
    return switch (VerifierKey.parse(tokens.get(1))) {
      case Parsed.Refused<VerifierKey> refused -> Optional.of(refused.sentence());
      case Parsed.Good<VerifierKey> key -> {
        logs.add(new Policy.Log(key.value(), tokens.stream().skip(2).findFirst()));
        yield validateSoFar();
      }
    };
  }

  private Optional<String> parseWitnessLine(List<String> tokens) {
    if (tokens.size() < 3 || tokens.size() > 4) {
      return Optional.of("a witness line must have the form: witness <name> <vkey> [<url>]");
    }
    return switch (VerifierKey.parse(tokens.get(2))) {
      case Parsed.Refused<VerifierKey> refused -> Optional.of(refused.sentence());
      case Parsed.Good<VerifierKey> key -> {
        witnesses.add(
            new Policy.Witness(tokens.get(1), key.value(), tokens.stream().skip(3).findFirst()));
        yield validateSoFar();
      }
    };
  }

  private Optional<String> parseGroupLine(List<String> tokens) {
    if (tokens.size() < 4) {
      return Optional.of("a group line must have the form: group <name> all|any|<k> <member>…");
    }
    List<String> members = tokens.subList(3, tokens.size());
    OptionalLong threshold =
        switch (tokens.get(2)) {
          case "any" -> OptionalLong.of(1);
          case "all" -> OptionalLong.of(members.size());
          default -> Strict.decimal(tokens.get(2));
        };
    if (threshold.isEmpty() || threshold.getAsLong() > members.size()) {
      return Optional.of("the threshold must be all, any or a number up to the number of members");
    }
    groups.add(new Policy.Group(tokens.get(1), (int) threshold.getAsLong(), members));
    return validateSoFar();
  }

  private Optional<String> parseQuorumLine(List<String> tokens) {
    if (tokens.size() != 2 || quorum != null) {
      return Optional.of("there must be exactly one quorum line, of the form: quorum <name>");
    }
    quorum = tokens.get(1);
    return validateSoFar();
  }

  /** Checks the lines so far: names must be defined before their use. */
  private Optional<String> validateSoFar() {
    return PolicyRules.findViolation(
        logs, witnesses, groups, quorum == null ? Policy.NONE : quorum);
  }

  private static <T> Parsed<T> malformedResult(int line, String sentence) {
    return Parsed.refused("policy.malformed", (line > 0 ? "line " + line + ": " : "") + sentence);
  }
}
