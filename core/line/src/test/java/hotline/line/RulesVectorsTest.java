package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.base.Correction;
import hotline.line.base.RulesVersion;
import hotline.line.body.Kind;
import hotline.line.fixture.TestLine;
import hotline.line.rule.Effect;
import hotline.line.rule.Refusal;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborBool;
import hotline.record.cbor.CborBytes;
import hotline.record.cbor.CborInt;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborNull;
import hotline.record.cbor.CborText;
import hotline.record.cbor.CborValue;
import hotline.record.merkle.Frontier;
import hotline.record.merkle.Merkle;
import hotline.record.statement.ChainVerdict;
import hotline.record.statement.Malformed;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks spec/rules.md and its published record against the code. {@code -Dhotline.golden=write}
 * regenerates the record.
 */
@GateTest
class RulesVectorsTest {
  private static final Path VECTORS_FILE = ProjectRoot.resolve("spec/vectors/rules-vectors.json");

  /** Matches a row of a table of conditions, and captures its code. */
  private static final Pattern CODE_ROW_PATTERN = Pattern.compile("(?m)\\| `([a-z-]+)` \\|$");

  private static final RulesRecord RECORD = new RulesRecord();

  @Test
  void publishedRecordBeginsWithTheGeneratedOne() throws IOException {
    assertThat(RECORD.mismatches).isEmpty();
    String generated = generateJson(RECORD);
    assertThat(
            Files.readString(VECTORS_FILE)
                .startsWith(generated.substring(0, generated.lastIndexOf("\n],"))))
        .as("%s is current", VECTORS_FILE)
        .isTrue();
  }

  @LongTest
  @Test
  void wholeRecordMatchesThePublishedOne() throws IOException {
    RulesRecord whole = new RulesRecord();
    whole.reachLargeLimits();
    assertThat(whole.mismatches).isEmpty();
    String generated = generateJson(whole);
    if ("write".equals(System.getProperty("hotline.golden"))) {
      Files.writeString(VECTORS_FILE, generated);
    }
    assertThat(Files.readString(VECTORS_FILE).equals(generated))
        .as("%s is current", VECTORS_FILE)
        .isTrue();
  }

  @Test
  void everyCodeHasEitherAVectorOrAReason() throws IOException {
    List<String> codes = new ArrayList<>(codesInTables(section("Codes without a vector")));
    Pattern.compile("\"code\": \"([a-z-]+)\"")
        .matcher(Files.readString(VECTORS_FILE))
        .results()
        .map(each -> each.group(1))
        .distinct()
        .forEach(codes::add);
    codes.remove(Outcome.OK);
    assertThat(codes).containsExactlyInAnyOrderElementsOf(allCodes());
  }

  @Test
  void specificationGivesTheConditionOfEveryCodeAndNoOther() throws IOException {
    assertThat(codesInTables(readRules())).containsExactlyInAnyOrderElementsOf(allCodes());
  }

  @Test
  void everyKindIsAcceptedAndHasASectionAndEveryEffectIsNamed() throws IOException {
    List<String> sections = List.of(readRules().split("\n(?=##)"));
    Set<Kind> accepted = EnumSet.noneOf(Kind.class);
    Set<String> examined = new HashSet<>();
    for (Outcome outcome : RECORD.line.outcomes) {
      if (outcome.verdict() != Verdict.ACCEPTED) {
        continue;
      }
      var statement = (Statement) Statements.parse(RECORD.line.entries.get((int) outcome.index()));
      Kind kind = Kind.ofCode(statement.header().kind()).orElseThrow();
      accepted.add(kind);
      for (CborArray effect : digestedEffects(outcome)) {
        String tag = ((CborText) effect.items().getFirst()).value();
        if (examined.add(tag)) {
          assertThat(readRules()).contains("`" + tag + "`");
        }
      }
      if (examined.add(kind.name())) {
        assertThat(sections)
            .as("a section for %s", kind)
            .anyMatch(each ->
                List.of(each.lines().findFirst().orElseThrow().split("[ ,]+"))
                    .contains(kind.displayName()));
      }
    }
    assertThat(accepted).containsExactly(Kind.values());
  }

  @Test
  void listOfOlderRulesHasOneRowForEachCorrection() throws IOException {
    List<String> rows =
        section("Older rules")
            .lines()
            .filter(row -> row.matches("\\| \\d+ \\|.*"))
            .map(row -> row.split(" ", -1)[1])
            .toList();
    assertThat(rows)
        .isEqualTo(
            Stream.of(Correction.values())
                .map(each -> each.firstRulesVersion().toString())
                .toList());
  }

  private static String readRules() throws IOException {
    return Files.readString(ProjectRoot.resolve("spec/rules.md"));
  }

  private static String section(String title) throws IOException {
    return Stream.of(readRules().split("\n## "))
        .filter(each -> each.matches("(?s)\\d+\\. " + title + "\n.*"))
        .findFirst()
        .orElseThrow();
  }

  private static Set<String> codesInTables(String text) {
    return CODE_ROW_PATTERN
        .matcher(text)
        .results()
        .map(each -> each.group(1))
        .collect(Collectors.toSet());
  }

  private static List<String> allCodes() {
    StatementId id = StatementId.of(new byte[StatementId.BYTES]);
    List<ChainVerdict> verdicts =
        List.of(
            new ChainVerdict.Duplicate(),
            new ChainVerdict.Used(0),
            new ChainVerdict.DoubleUsed(id),
            new ChainVerdict.Withdrawn(id),
            new ChainVerdict.TooLate(id),
            new ChainVerdict.Gap(0),
            new ChainVerdict.WrongPrevious(id),
            new ChainVerdict.NotBegun(),
            new ChainVerdict.BegunAgain(),
            new ChainVerdict.TimeWentBack(0),
            new ChainVerdict.NamesNothing(),
            new ChainVerdict.ChainsFull());
    assertThat(ChainVerdict.class.getPermittedSubclasses())
        .as("these verdicts and Admitted")
        .hasSize(verdicts.size() + 1);
    return Stream.of(
            Refusal.all().stream().map(Refusal::code),
            verdicts.stream().map(ChainVerdict::code),
            Stream.of(Malformed.TOO_LARGE, Malformed.FORMAT_UNKNOWN, Malformed.MALFORMED))
        .flatMap(each -> each)
        .toList();
  }

  private static String generateJson(RulesRecord record) {
    TestLine line = record.line;
    StringJoiner items = new StringJoiner(",\n");
    for (int i = 0; i < line.entries.size(); i++) {
      int index = i;
      Optional<RecordBuilder.Run> run =
          record.runs.stream()
              .filter(each -> each.firstIndex() < index && index <= each.lastIndex())
              .findFirst();
      if (run.isEmpty()) {
        items.add(
            "{\"index\": %d, \"entry\": \"%s\", %s}"
                .formatted(i, hex(line.entries.get(i)), describe(line.outcomes.get(i))));
      } else if (i == run.get().lastIndex()) {
        items.add(
            "{\"index\": %d, \"copies\": %d, \"variation\": \"%s\", %s}"
                .formatted(
                    i,
                    i - run.get().firstIndex(),
                    run.get().variation(),
                    describe(line.outcomes.get(i))));
      }
    }
    Frontier outcomes = Frontier.EMPTY;
    for (Outcome each : line.outcomes) {
      outcomes = outcomes.append(Merkle.leaf(each.bytes()));
    }
    return """
    {
    "about": "A record under rules %s that reaches every code. The section Vectors of spec/rules.md describes this file.",
    "line": "%s",
    "record": [
    %s
    ],
    "root": "%s",
    "outcome_root": "%s"
    }
    """
        .formatted(
            RulesVersion.NEWEST, line.lineId(), items, line.currentBasis().root(), outcomes.root());
  }

  private static String describe(Outcome outcome) {
    return "\"verdict\": %d, \"code\": \"%s\", \"effects\": %s, \"digest\": \"%s\""
        .formatted(
            outcome.verdict().code(),
            outcome.code(),
            toJson(CborArray.of(digestedEffects(outcome), each -> each)),
            outcome.effectsDigest());
  }

  private static List<CborArray> digestedEffects(Outcome outcome) {
    return outcome.effects().stream().filter(Effect::isInDigest).map(Effect::encoded).toList();
  }

  private static String toJson(CborValue value) {
    return switch (value) {
      case CborInt(long number) -> Long.toString(number);
      case CborBool _ -> throw new AssertionError("no effect contains a boolean");
      case CborNull _ -> "null";
      case CborText(String text) -> '"' + text + '"';
      case CborBytes bytes -> "\"h'" + hex(bytes.bytes()) + "'\"";
      case CborArray array ->
          array.items().stream()
              .map(RulesVectorsTest::toJson)
              .collect(Collectors.joining(",", "[", "]"));
      // The maps in effects are contents and conditions, whose keys run from 1 to at most 9.
      case CborMap map ->
          IntStream.rangeClosed(1, 9)
              .boxed()
              .flatMap(key -> map.get(key).map(item -> "\"" + key + "\":" + toJson(item)).stream())
              .collect(Collectors.joining(",", "{", "}"));
    };
  }

  private static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }
}
