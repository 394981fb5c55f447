package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static hotline.cli.TwoPartyLine.awaitJson;
import static hotline.cli.TwoPartyLine.runForJson;
import static hotline.cli.TwoPartyLine.submit;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a signed exchange can be attached to an incident, and verified by a third party. */
@LongTest
@RealTime
class ExchangeCommandsTest {
  @Test
  void attachedExchangeVerifiesOfflineUnlessItIsAltered(@TempDir Path folder) throws IOException {
    try (TwoPartyLine line = new TwoPartyLine(folder).startBothNodes().agreeOnFirstTerms()) {
      Path south = line.southData;
      for (Path data : new Path[] {line.northData, south}) {
        runSuccessfully(
            "notice declare --category transit --radius 5NM --floor FL100 --ceiling FL120",
            "--start 2030-01-01T10:00Z --end 2030-01-01T10:30Z --at",
            Cli.singleArgument("47.0 N 8.0 E"),
            "--data",
            data);
      }
      String digest =
          awaitJson(south, "record disclosures", all -> !all.isEmpty())
              .at("/0/requestDigest")
              .asString();
      assertThat(runSuccessfully("record disclosures --data", south).out())
          .contains(digest.substring(0, 8));
      String incident =
          submit(
              south, "incident open --start 2026-11-22T10:00Z --end 2026-11-22T10:10Z Pass Close");
      awaitJson(south, "incident list", all -> !all.isEmpty());
      String exhibit = submit(south, "incident attach-exchanges --exchange", digest, incident);
      awaitJson(south, "incident show " + incident, shown -> shown.toString().contains(exhibit));

      Path file = line.scratchFile("exchanges");
      Path terms = line.scratchFile("signed-terms");
      runSuccessfully("incident fetch --data", south, "--out", file, exhibit);
      runSuccessfully(
          "terms save --data",
          south,
          "--out",
          terms,
          runForJson(south, "terms show").findValue("hash").asString());
      Object[] verify = {
        "proof verify --genesis", south.resolve("genesis.cbor"), "--terms", terms, file
      };
      assertThat(runSuccessfully(verify).out()).contains("signed that", "only the volumes [0]");

      byte[] altered = Files.readAllBytes(file);
      altered[altered.length - 1] ^= 1;
      Files.write(file, altered);
      Cli.CommandResult result = Cli.run(verify);
      assertThat(result.code()).isEqualTo(1);
      assertThat(result.out() + result.err()).contains("is not signed for this line");
    }
  }
}
