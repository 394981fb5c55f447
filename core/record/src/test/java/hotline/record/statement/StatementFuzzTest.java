package hotline.record.statement;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;

/**
 * Replays the stored corpus during the build. {@code core/record/pom.xml} explains how to run the
 * fuzzer.
 */
class StatementFuzzTest {
  @FuzzTest(maxDuration = "1m")
  void nothingIsThrownAndWhatIsReadKeepsItsBytes(byte[] bytes) {
    switch (Statements.parse(bytes)) {
      case Statement statement -> {
        assertThat(statement.bytes()).isEqualTo(bytes);
        assertThat(statement.claim().header()).isEqualTo(statement.header());
      }
      case Malformed malformed -> assertThat(malformed.sentence()).isNotEmpty();
    }
  }
}
