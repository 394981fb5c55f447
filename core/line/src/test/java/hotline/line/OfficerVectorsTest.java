package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.WatchBody;
import hotline.line.fixture.TestKeys;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;

/**
 * Checks that the code reproduces the test vectors for officers' signatures (sections 3 to 6 of
 * spec/format.md). {@code -Dhotline.golden=write} regenerates the vectors file; use it only after a
 * deliberate change to a format or rule.
 */
class OfficerVectorsTest {
  private static final Path VECTORS_FILE = ProjectRoot.resolve("spec/vectors/officer-vectors.json");
  private static final Body TAKE_WATCH_BODY = new WatchBody.Take("duty", "Anna");

  @Test
  void encodingsMatchStoredVectors() throws IOException {
    String generated = generateVectorsJson();
    if ("write".equals(System.getProperty("hotline.golden"))) {
      Files.writeString(VECTORS_FILE, generated);
    }
    assertThat(Files.readString(VECTORS_FILE)).isEqualTo(generated);
  }

  private static String generateVectorsJson() {
    TestLine line = TestLine.createWithRules(RulesVersion.ONE, true);
    TestSigner north = line.nodeSigner("north");
    submitSignedByOfficer(line, TAKE_WATCH_BODY, 1);
    line.submit(
        line.rootSigner("north"), new KeyBody.EnrolOfficer("Anna", TestLine.publicKey("anna")));
    submitSignedByOfficer(line, TAKE_WATCH_BODY, 2);
    submitSignedByOfficer(line, TAKE_WATCH_BODY, 2);
    submitSignedByOfficer(line, MessageBody.Message.withoutContent(Kind.STOP), 3);
    TestSigner.Draft late = line.draft(north, TAKE_WATCH_BODY);
    line.submit(
        north, late.signAsOfficer(TestKeys.signingKey("anna"), 4, late.timeUs - 600_000_001));
    line.submit(
        line.rootSigner("north"), new KeyBody.Revoke(TestLine.publicKey("anna"), "lost telephone"));
    submitSignedByOfficer(line, TAKE_WATCH_BODY, 5);
    submitSignedByOfficer(line, MessageBody.Message.withoutContent(Kind.STOP), 6);
    StringJoiner entries = new StringJoiner(",\n");
    for (int i = 0; i < line.entries.size(); i++) {
      Outcome outcome = line.outcomes.get(i);
      entries.add(
          "{\"index\": %d, \"entry\": \"%s\", \"verdict\": %d, \"code\": \"%s\", \"outcome\": \"%s\"}"
              .formatted(
                  i,
                  HexFormat.of().formatHex(line.entries.get(i)),
                  outcome.verdict().code(),
                  outcome.code(),
                  HexFormat.of().formatHex(outcome.bytes())));
    }
    return """
    {
    "about": "A line in which an officer's key is enrolled, signs, and is revoked, as spec/format.md sets down in sections 3 to 6. Bytes are in hexadecimal.",
    "line": "%s",
    "record": [
    %s
    ]
    }
    """
        .formatted(line.lineId(), entries);
  }

  private static void submitSignedByOfficer(TestLine line, Body body, long nonce) {
    TestSigner north = line.nodeSigner("north");
    line.submit(north, line.draft(north, body).signAsOfficer(TestKeys.signingKey("anna"), nonce));
  }
}
