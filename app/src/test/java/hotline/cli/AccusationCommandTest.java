package hotline.cli;

import static hotline.cli.Cli.runSuccessfully;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.cli.command.ExitCode;
import hotline.line.evidence.accusation.Accusation;
import hotline.line.evidence.accusation.Violation;
import hotline.line.party.Genesis;
import hotline.node.keys.PartyKeys;
import hotline.record.cbor.Decoded;
import hotline.record.merkle.Merkle;
import hotline.record.note.Checkpoint;
import hotline.record.note.NoteSigner;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the command that verifies an accusation against a party of a real line. */
@GateTest
class AccusationCommandTest {
  @TempDir private static Path temp;
  private static TwoPartyLine line;
  private static Path northDir;

  @BeforeAll
  static void startLine() throws IOException {
    line = new TwoPartyLine(temp).startBothNodes().agreeOnFirstTerms();
    northDir = line.northData;
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  @Test
  void accusationIsVerifiedWithOneCommand() throws IOException {
    Path genesisFile = line.scratchFile("genesis");
    byte[] bytes = Files.readAllBytes(genesisFile);
    if (!(Genesis.decode(bytes) instanceof Decoded.Value<Genesis>(Genesis genesis))) {
      throw new AssertionError("no genesis");
    }
    PartyKeys keys = PartyKeys.openOrGenerate(northDir.resolve("keys"), new SecureRandom());
    NoteSigner log = NoteSigner.log(genesis.recordLogOrigin(), keys.log());
    byte[] held = log.sign(new Checkpoint(genesis.recordLogOrigin(), 9, Merkle.EMPTY_ROOT)).bytes();
    byte[] shown =
        log.sign(new Checkpoint(genesis.recordLogOrigin(), 9, Merkle.plain(held))).bytes();
    Path file = line.scratchFile("accusation");
    Path terms = line.scratchFile("terms");
    byte[] accusation =
        new Accusation(
                genesis.lineId(),
                Violation.TWO_HISTORIES,
                "north",
                Map.of("held", held, "shown", shown))
            .encode();
    Files.write(file, accusation);
    assertThat(
            runSuccessfully("proof verify", file, "--genesis", genesisFile, "--terms", terms).out())
        .contains("holds   concerns the line ", "PROOF   north has signed two trees of 9 entries");
    assertThat(Cli.run("proof verify", file, "--genesis", genesisFile).err()).contains("--terms");
    accusation[accusation.length - 3] ^= 1;
    Files.write(file, accusation);
    Cli.CommandResult tampered =
        Cli.run("proof verify", file, "--genesis", genesisFile, "--terms", terms);
    assertThat(tampered.code()).isEqualTo(ExitCode.REFUSED);
    assertThat(tampered.out()).contains("FAILS   shown is not a checkpoint that north has signed");
  }
}
