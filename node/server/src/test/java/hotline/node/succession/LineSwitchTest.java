package hotline.node.succession;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.line.party.Genesis;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@GateTest
class LineSwitchTest {
  private static final List<String> LINE_FILES =
      List.of(
          "record/tile/0",
          "urgent",
          "private.db",
          "private.db-wal",
          ".private.db.copy",
          "witness/state");
  private static final List<String> PARTY_FILES =
      List.of("officers/accounts", "api.token", "charts.mbtiles", "dted/n46.dt1");

  @TempDir private Path temp;

  @Test
  void switchThatIsInterruptedAfterAnyStepLosesNothingAndCanBeRepeated() throws IOException {
    Genesis old = newGenesis("old");
    Genesis next = newGenesis("next");
    LineSwitch.NewLineWriter writer =
        folder -> {
          Files.write(folder.resolve("genesis.cbor"), next.encoded().encode());
          write(folder, "hotline.toml", "party = 'south'");
          write(folder, "parties/east.party", "new");
        };
    int interruptions = 0;
    for (boolean interrupted = true; interrupted; interruptions++) {
      Path data = temp.resolve("data" + interruptions);
      NodeConfig config = createFolder(data, old);
      String nodeKey = Files.readString(data.resolve("keys/node.key"));
      AtomicInteger stepsLeft = new AtomicInteger(interruptions);
      try {
        LineSwitch.run(
            config,
            writer,
            () -> {
              if (stepsLeft.getAndDecrement() == 0) {
                throw new IOException("interrupted");
              }
            });
        interrupted = false;
      } catch (IOException e) {
        assertThat(e).hasMessage("interrupted");
        if (interruptions == 0) {
          assertThat(new LineFolder(data).readGenesis()).contains(old);
          LineSwitch.run(config, writer);
        } else {
          assertThatThrownBy(new LineFolder(data)::readGenesis)
              .hasMessageContaining("was interrupted");
          LineSwitch.finishIfInterrupted(data);
        }
      }
      assertThat(new LineFolder(data).readGenesis()).contains(next);
      assertThat(data.resolve("keys/node.key")).content().isEqualTo(nodeKey);
      assertSwitched(data, old);
    }
    assertThat(interruptions).isGreaterThan(10);
  }

  private static void assertSwitched(Path data, Genesis old) throws IOException {
    Path former = LineSwitch.formerLineFolder(data, old.lineId().toString());
    assertThat(new LineFolder(former).readGenesis()).contains(old);
    for (String name : LINE_FILES) {
      assertThat(former.resolve(name)).hasContent(name);
      assertThat(data.resolve(name)).doesNotExist();
    }
    PARTY_FILES.forEach(name -> assertThat(data.resolve(name)).hasContent(name));
    assertThat(data.resolve("hotline.toml")).hasContent("party = 'south'");
    assertThat(data.resolve("parties/east.party")).hasContent("new");
    assertThat(data.resolve("parties/north.party")).doesNotExist();
    assertThat(former.resolve("parties.old/north.party")).hasContent("old");
    assertThat(former.resolve("keys/root.key")).doesNotExist();
    assertThat(former.resolve("keys/node.key"))
        .content()
        .isNotEqualTo(Files.readString(data.resolve("keys/node.key")));
    assertThat(former.resolve("keys/disclosure.secret"))
        .hasSameBinaryContentAs(data.resolve("keys/disclosure.secret"));
  }

  private Genesis newGenesis(String name) throws IOException {
    SecureRandom random = new SecureRandom();
    return new Genesis(
        name,
        List.of(
            new Genesis.Founder(
                "east", PartyKeys.openOrGenerate(temp.resolve("a"), random).root().publicKey()),
            new Genesis.Founder(
                "south", PartyKeys.openOrGenerate(temp.resolve("b"), random).root().publicKey())),
        new byte[Genesis.NONCE_BYTES]);
  }

  private static NodeConfig createFolder(Path data, Genesis genesis) throws IOException {
    write(data, "hotline.toml", "party = 'south'\nhost = 'north'\nfollow = 'http://127.0.0.1:1'");
    write(data, "parties/north.party", "old");
    for (List<String> names : List.of(LINE_FILES, PARTY_FILES)) {
      for (String name : names) {
        write(data, name, name);
      }
    }
    Files.write(data.resolve("genesis.cbor"), genesis.encoded().encode());
    PartyKeys _ = PartyKeys.openOrGenerate(data.resolve("keys"), new SecureRandom());
    return NodeConfigFile.readFrom(data).toNodeConfig(data);
  }

  private static void write(Path folder, String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).resolveSibling(""));
    Files.writeString(folder.resolve(name), text);
  }
}
