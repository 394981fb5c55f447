package hotline.line.evidence.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.party.Genesis;
import hotline.record.signature.SigningKey;
import hotline.record.statement.StatementId;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the verification of a bundle from a line whose rules version is supported only by a newer
 * release of Hotline.
 */
class NewerBundleTest {
  @Test
  void bundleWithUnknownRulesVersionIsReportedAsNeedingNewerRelease() {
    SecureRandom random = new SecureRandom();
    List<Genesis.Founder> founders =
        Stream.of("north", "south")
            .map(party -> new Genesis.Founder(party, SigningKey.generate(random).publicKey()))
            .toList();
    byte[] bytes = new Genesis("Line", founders, new byte[16]).encoded().encode();
    bytes[1] = 5;
    Genesis newer = Genesis.decode(bytes).orElseThrow();
    TreeMap<String, byte[]> files = new TreeMap<>(Map.of(BundleFiles.GENESIS_FILE_NAME, bytes));
    StatementId incident = StatementId.of(new byte[StatementId.BYTES]);
    files.put(
        BundleFiles.INDEX_FILE_NAME,
        BundleIndex.of(
                BundleVersion.ONE,
                newer.lineId(),
                incident,
                0,
                0,
                Map.of(BundleFiles.GENESIS_FILE_NAME, BundlePart.of(newer.encoded().encode())))
            .encode());

    BundleCheck.Result result = new BundleCheck(files, Map.of()).run();

    assertThat(result.fault()).contains("Install a newer version of Hotline that knows rules 5");
  }
}
