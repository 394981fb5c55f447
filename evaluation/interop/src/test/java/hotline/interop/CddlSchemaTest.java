package hotline.interop;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.GateTest;
import hotline.testkit.ProjectRoot;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks the published vectors against the schema with the CDDL validator zcbor. The environment
 * variable {@code ZCBOR_BIN} names the folder of its commands, and .ci/setup installs it.
 */
@GateTest
class CddlSchemaTest {
  @Test
  void validatorRejectsExactlyTheVectorsThatBreakTheSchema() throws Exception {
    String bin = System.getenv("ZCBOR_BIN");
    assertThat(bin).as("ZCBOR_BIN, which .ci/common.sh sets").isNotNull();
    Process validator =
        new ProcessBuilder(
                Path.of(bin, "python").toString(),
                ProjectRoot.resolve(
                        "evaluation/interop/src/test/resources/hotline/interop/validate.py")
                    .toString(),
                ProjectRoot.resolve("spec/hotline.cddl").toString(),
                UrgentVectorsTest.VECTORS.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(validator.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    List<String> expected =
        JsonMapper.shared()
            .readTree(Files.readString(UrgentVectorsTest.VECTORS))
            .get("invalid")
            .valueStream()
            .filter(vector -> vector.get("rejectedBySchema").asBoolean())
            .map(vector -> vector.get("name").asString())
            .toList();
    assertThat(validator.waitFor()).as(output).isZero();
    assertThat(output.lines()).isNotEmpty().containsExactlyElementsOf(expected);
  }
}
