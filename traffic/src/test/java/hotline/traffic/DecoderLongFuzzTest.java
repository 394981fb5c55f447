package hotline.traffic;

import com.code_intelligence.jazzer.junit.FuzzTest;

/**
 * Runs the fuzzer of {@link DecoderFuzzTest} for an hour, on request; see {@code traffic/pom.xml}.
 */
class DecoderLongFuzzTest {
  @FuzzTest(maxDuration = "1h")
  void everyFormatIsTotal(byte[] bytes) {
    DecoderFuzzTest.read(bytes);
  }
}
