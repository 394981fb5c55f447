package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.agreement.ChainEffect;
import hotline.line.agreement.TermsEffect;
import hotline.line.body.Kind;
import hotline.line.casefile.FileEffect;
import hotline.line.casefile.breach.BreachEffect;
import hotline.line.casefile.incident.IncidentEffect;
import hotline.line.casefile.workinggroup.CaseEffect;
import hotline.line.disclosure.DetailAnswer;
import hotline.line.disclosure.DetailRequest;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.EvidencePart;
import hotline.line.disclosure.EvidenceReceipt;
import hotline.line.disclosure.InclusionPromise;
import hotline.line.disclosure.PartyFile;
import hotline.line.disclosure.PositionBatch;
import hotline.line.disclosure.Telemetry;
import hotline.line.key.KeyEffect;
import hotline.line.message.MessageEffect;
import hotline.line.notice.NoticeEffect;
import hotline.line.rule.DigestLayout;
import hotline.line.rule.Digested;
import hotline.line.status.StatusEffect;
import hotline.line.terms.Terms;
import hotline.line.thirdparty.ThirdPartyEffect;
import hotline.line.watch.WatchEffect;
import hotline.record.cbor.RecordCodec;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the tables in spec/format.md match the code that reads and writes the formats. */
class FormatDocTest {
  private static final Path FORMAT_DOC_PATH = ProjectRoot.resolve("spec/format.md");

  @Test
  void clauseTableMatchesClauseDefinitions() throws IOException {
    assertTableMatches(
        "key | value",
        Terms.CLAUSES.stream().map(each -> each.key() + " | " + each.formatNotation()));
  }

  @Test
  void documentedStatementKindsMatchTheirDefinitions() throws IOException {
    assertTableMatches(
        "kind | content",
        Stream.of(Kind.values())
            .map(kind ->
                "%d %s%s | %s"
                    .formatted(
                        kind.code(),
                        kind.displayName(),
                        laneSuffixInTable(kind.allowedLanes()),
                        kind.isMessage() && kind != Kind.STOP
                            ? "as STOP"
                            : kind.contentFormatNotation())));
  }

  @Test
  void documentedPayloadFormatsMatchTheirCodecs() throws IOException {
    assertTableMatches(
        "type | payload",
        Stream.of(DocumentType.values())
            .map(type -> type.code() + " " + type + " | " + codecFor(type).form()));
  }

  private static RecordCodec<?> codecFor(DocumentType type) {
    return switch (type) {
      case DETAIL_REQUEST -> DetailRequest.CODEC;
      case DETAIL_ANSWER -> DetailAnswer.CODEC;
      case PROMISE -> InclusionPromise.CODEC;
      case PARTY_FILE -> PartyFile.CODEC;
      case TELEMETRY -> Telemetry.CODEC;
      case POSITIONS -> PositionBatch.CODEC;
      case EVIDENCE_PART -> EvidencePart.CODEC;
      case EVIDENCE_RECEIPT -> EvidenceReceipt.CODEC;
    };
  }

  /**
   * Checks the table of effects in format.md against the effect records, which also verifies that
   * every effect can be encoded. The table lists the fields of a nested record only where that
   * record first appears.
   */
  @Test
  void effectTableMatchesEffectRecords() throws IOException {
    Set<String> expandedRecords = new HashSet<>();
    List<String> rows = new ArrayList<>();
    for (Class<?> family :
        List.of(
            ChainEffect.class,
            TermsEffect.class,
            KeyEffect.class,
            StatusEffect.class,
            NoticeEffect.class,
            MessageEffect.class,
            WatchEffect.class,
            BreachEffect.class,
            IncidentEffect.class,
            FileEffect.class,
            CaseEffect.class,
            ThirdPartyEffect.class)) {
      for (Class<?> effect : family.getPermittedSubclasses()) {
        if (effect.isAnnotationPresent(Digested.Tag.class)) {
          List<String> notation = DigestLayout.of(effect).itemFormatNotations();
          rows.add(
              notation.getFirst()
                  + " | "
                  + String.join(", ", notation.subList(1, notation.size())));
        } else {
          assertThat(effect.getSimpleName())
              .as("an effect needs a tag")
              .isIn("Advanced", "OfficerSigned", "Decided", "RulesKnown");
        }
      }
    }
    assertTableMatches(
        "tag | values",
        rows.stream().sorted().map(row -> abbreviateRepeatedRecords(row, expandedRecords)));
  }

  /**
   * Shortens a table row by removing the field lists of nested records that were already listed
   * earlier in the table. The innermost records are processed first, and their square brackets are
   * temporarily replaced by angle brackets.
   */
  private static String abbreviateRepeatedRecords(String row, Set<String> expandedRecords) {
    Matcher record = Pattern.compile("(:\\w+)\\[([^\\[\\]]*)]").matcher(row);
    if (!record.find()) {
      return row.replace('<', '[').replace('>', ']');
    }
    return abbreviateRepeatedRecords(
        record.replaceFirst(expandedRecords.add(record.group(1)) ? "$1<$2>" : "$1"),
        expandedRecords);
  }

  /**
   * Asserts that the table in format.md with the given header has the rows that the code defines. A
   * row may end with a handwritten note after " — ". {@code -Dhotline.golden=write} regenerates the
   * rows and preserves the notes.
   */
  private static void assertTableMatches(String header, Stream<String> definedRows)
      throws IOException {
    List<String> lines = new ArrayList<>(Files.readAllLines(FORMAT_DOC_PATH));
    assertThat(lines).contains("| " + header + " |");
    int first = lines.indexOf("| " + header + " |") + 2;
    List<String> rows =
        lines.subList(first, first + lines.subList(first, lines.size()).indexOf(""));
    List<String> expected =
        definedRows.map(row -> "| " + row + handwrittenNoteSuffixOfRow(rows, row)).toList();
    if ("write".equals(System.getProperty("hotline.golden"))) {
      rows.clear();
      rows.addAll(expected);
      Files.write(FORMAT_DOC_PATH, lines);
    }
    assertThat(rows)
        .as("spec/format.md; run with -Dhotline.golden=write")
        .containsExactlyElementsOf(expected);
  }

  private static String handwrittenNoteSuffixOfRow(List<String> rows, String definedRow) {
    String start = "| " + definedRow.substring(0, definedRow.indexOf(' ') + 1);
    return rows.stream()
        .filter(row -> row.startsWith(start) && row.contains(" — "))
        .map(row -> row.substring(row.indexOf(" — ")))
        .findFirst()
        .orElse(" |");
  }

  private static String laneSuffixInTable(Kind.Lanes lanes) {
    return switch (lanes) {
      case URGENT -> " U";
      case ROUTINE -> "";
      case AS_THE_MESSAGE -> " M";
    };
  }
}
