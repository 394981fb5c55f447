package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.base.Correction;
import hotline.line.rule.Refusal;
import hotline.record.statement.ChainVerdict;
import hotline.record.statement.Malformed;
import hotline.record.statement.StatementId;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that refusal codes are distinct and well formed, and that each refusal message says what
 * to do.
 */
class RefusalsTest {
  private static final StatementId SAMPLE_STATEMENT_ID = StatementId.of(new byte[32]);

  private static final List<ChainVerdict> REFUSING_CHAIN_VERDICTS =
      List.of(
          new ChainVerdict.Duplicate(),
          new ChainVerdict.Used(0),
          new ChainVerdict.DoubleUsed(SAMPLE_STATEMENT_ID),
          new ChainVerdict.Withdrawn(SAMPLE_STATEMENT_ID),
          new ChainVerdict.TooLate(SAMPLE_STATEMENT_ID),
          new ChainVerdict.Gap(0),
          new ChainVerdict.WrongPrevious(SAMPLE_STATEMENT_ID),
          new ChainVerdict.NotBegun(),
          new ChainVerdict.BegunAgain(),
          new ChainVerdict.TimeWentBack(0),
          new ChainVerdict.NamesNothing(),
          new ChainVerdict.ChainsFull());

  @Test
  void refusalCodesAreDistinct() {
    assertThat(
            Stream.of(
                    Refusal.all().stream().map(Refusal::code),
                    REFUSING_CHAIN_VERDICTS.stream().map(ChainVerdict::code),
                    Stream.of(
                        Malformed.MALFORMED,
                        Malformed.TOO_LARGE,
                        Malformed.FORMAT_UNKNOWN,
                        Outcome.OK))
                .flatMap(each -> each))
        .doesNotHaveDuplicates()
        .allMatch(code -> code.matches("[a-z][a-z-]{1,30}"));
  }

  @Test
  void listOfRefusingChainVerdictsInThisTestIsComplete() {
    assertThat(REFUSING_CHAIN_VERDICTS.stream().map(ChainVerdict::getClass).toList())
        .hasSameSizeAs(
            Arrays.stream(ChainVerdict.class.getPermittedSubclasses())
                .filter(each -> each != ChainVerdict.Admitted.class)
                .toList())
        .doesNotHaveDuplicates();
  }

  @Test
  void refusalMessagesAreCompleteAndSuggestAnAction() {
    for (Refusal refusal : Refusal.all()) {
      String sentence = refusal.messageWithoutDetails().toString();
      assertThat(sentence).as(refusal.code()).doesNotContain("{", "?").endsWith(".");
      assertThat(sentence.split("[.;:] ").length)
          .as("%s: what is wrong, and what to do", refusal.code())
          .isGreaterThan(1);
    }
  }

  @Test
  void descriptionsOfRuleCorrectionsAreDistinctShortSentences() {
    assertThat(Correction.values())
        .extracting(each -> each.defectDescription().toString())
        .doesNotHaveDuplicates()
        .allMatch(each -> each.endsWith(".") && each.length() <= 160 && !each.contains("|"));
  }

  @Test
  void everyRuleCorrectionIsReferencedInMainSources() throws IOException {
    StringBuilder sources = new StringBuilder();
    try (Stream<Path> files = Files.walk(ProjectRoot.resolve("core/line/src/main/java"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
        sources.append(Files.readString(file));
      }
    }
    assertThat(Correction.values())
        .allMatch(each -> sources.indexOf("has(Correction." + each.name() + ")") > 0);
  }
}
