package hotline.node.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.view.traffic.FeedKind;
import hotline.flight.Tolerances;
import hotline.node.peer.ExternalWitness;
import hotline.node.site.ListenAddress;
import hotline.record.statement.Mode;
import hotline.testkit.GateTest;
import hotline.traffic.track.SilenceLimits;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeConfigTest {
  private static final Path DATA_FOLDER = Path.of("x");
  private static final String WITNESS_VERIFIER_KEY =
      "witness.hotline.example/w1+129a11d9+BCmsuuFBvMrwsi4alNNNC8c2HlJtC/4SyJeUvJMilm3X";
  private static final String LOG_VERIFIER_KEY =
      "log.hotline.example/vectors+7b7930b3+AQOhB7/zzhC+HXDdGOdLwJln5NYwm6UNXx3chmQSVTG4";

  @Test
  void readsEachSetting() {
    String toml =
        """
        party = "south"
        node = "b"
        listen = "127.0.0.1:8402"
        host = "north"
        follow = "http://127.0.0.1:8401"
        posts = ["duty", "watch"]
        officer = "Lt Smith"
        mode = "exercise"
        tls = true
        peer-listen = "[::]:8502"
        addresses = ["192.0.2.7", "desk.example"]
        [peers]
        east = "http://127.0.0.1:8403"
        """;
    assertThat(NodeConfigFile.parse(toml).toNodeConfig(DATA_FOLDER))
        .isEqualTo(
            new NodeConfig(
                DATA_FOLDER,
                "south",
                "b",
                "127.0.0.1",
                8402,
                "north",
                Map.of(
                    "north", List.of(URI.create("http://127.0.0.1:8401")),
                    "east", List.of(URI.create("http://127.0.0.1:8403"))),
                List.of("duty", "watch"),
                "Lt Smith",
                Mode.EXERCISE,
                new TlsConfig(
                    true, new ListenAddress("::", 8502), List.of("192.0.2.7", "desk.example")),
                List.of(),
                TrafficConfig.WITHOUT_FEEDS));
  }

  @Test
  void everythingButThePartyHasADefault() {
    NodeConfig config = NodeConfigFile.parse("party = 'north'").toNodeConfig(DATA_FOLDER);
    assertThat(config.isHost()).isTrue();
    assertThat(config.host()).isEqualTo("127.0.0.1");
    assertThat(config.posts()).containsExactly("duty");
    assertThatThrownBy(() -> NodeConfigFile.parse("").toNodeConfig(DATA_FOLDER))
        .hasMessageContaining("party");
  }

  @Test
  void rejectsUnknownKeyAndInvalidToml() {
    assertThatThrownBy(() -> NodeConfigFile.parse("party = 'x'\nprty = 'y'\n"))
        .hasMessageContaining("prty");
    assertThatThrownBy(() -> NodeConfigFile.parse("party = ").toNodeConfig(DATA_FOLDER))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void rejectsInvalidBasesAndNamesThem() {
    Map.of(
            "position = '6.79N 33.13E'", "both position and elevation",
            "position = 'Pibor', elevation = '1350ft'", "position: expected",
            "position = '6.79N 33.13E', elevation = '1350'", "elevation: expected",
            "position = '6.79N 33.13E', elevation = '31350ft'", "elevation: must be")
        .forEach((keys, error) ->
            assertThatThrownBy(() ->
                    NodeConfigFile.parse("party = 'a'\nbases.b = {" + keys + "}")
                        .toNodeConfig(DATA_FOLDER))
                .hasMessageStartingWith("bases: b: " + error));
  }

  @Test
  void rejectsInvalidFeeds() {
    for (Map.Entry<String, String> invalidCase :
        Map.of(
                "[feeds.a]\nkind = 'sbs'",
                "kind and at",
                "[feeds.a]\nkind = 'adsb'\nat = 'x:1'",
                "not one of sbs",
                "[feeds.A]\nkind = 'sbs'\nat = 'x:1'",
                "the name must be",
                "[feeds.a]\nkind = 'sbs'\nat = 'x:99999'",
                "host:port",
                "[feeds.a]\nkind = 'csv'\nat = 'f'\nspeed = 9\n[feeds.b]\nkind = 'sbs'\nat = 'x:1'",
                "only feed")
            .entrySet()) {
      assertThatThrownBy(() ->
              NodeConfigFile.parse("party = 'a'\n" + invalidCase.getKey())
                  .toNodeConfig(DATA_FOLDER))
          .as(invalidCase.getKey())
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining(invalidCase.getValue());
    }
  }

  @Test
  void rejectsInvalidSettingsAndNamesThem() {
    for (Map.Entry<String, String> invalidCase :
        Map.of(
                "party = 'North'", "party",
                "party = 'a'\nnode = 'root'", "root",
                "party = 'a'\nlisten = '127.0.0.1:99999'", "port",
                "party = 'a'\nhost = 'b'", "host b",
                "party = 'a'\nmode = 'real'", "mode",
                "party = 'a'\nfollow = 'http://127.0.0.1:1'", "follow",
                "party = 'a'\n[peers]\nb = 'ftp://x'", "peers",
                "party = 'a'\ntls = true", "peer-listen",
                "party = 'a'\n[witnesses]\n'w+00000000+AA' = 'https://w'", "vkey",
                "party = 'a'\nposts = []", "posts")
            .entrySet()) {
      assertThatThrownBy(() -> NodeConfigFile.parse(invalidCase.getKey()).toNodeConfig(DATA_FOLDER))
          .as(invalidCase.getKey())
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining(invalidCase.getValue());
    }
  }

  @Test
  void feedHasItsOwnLimitsAndATakFeedNeedsItsConnector(@TempDir Path dataFolder) {
    String feed = "party = 'north'\n[feeds.a]\nkind = 'sbs'\nat = 'h:1'\ncoasting = '150s'\n";
    NodeConfig config = NodeConfigFile.parse(feed + "lost = '6min'").toNodeConfig(dataFolder);
    assertThat(config.traffic().feeds().getFirst().limits())
        .isEqualTo(new SilenceLimits(150_000_000, 360_000_000));
    assertThatThrownBy(() -> NodeConfigFile.parse(feed).toNodeConfig(dataFolder))
        .hasMessage("feeds: a: lost: must be longer than coasting, which is 150s");
    assertThatThrownBy(
            () -> NodeConfigFile.parse(feed.replace("sbs", "tak")).toNodeConfig(dataFolder))
        .hasMessageStartingWith("feeds: a: at: give the NAME of a table [connectors.NAME]");
  }

  @Test
  void feedsRoundTripThroughTheFile(@TempDir Path dataFolder) throws IOException {
    NodeConfigFile file =
        NodeConfigFile.parse(
            """
            party = "north"
            [feeds.radar]
            kind = "cat062"
            at = "239.1.2.3:8600"
            network = "eth1"
            [feeds.old]
            kind = "csv"
            at = "paris.csv.gz"
            start = false
            """);
    assertThat(file.toNodeConfig(dataFolder).traffic().feeds())
        .containsExactly(
            new FeedConfig("radar", FeedKind.CAT062, "239.1.2.3:8600", "eth1", 1, true),
            new FeedConfig(
                "old",
                FeedKind.CSV,
                dataFolder.resolve("paris.csv.gz").toString(),
                null,
                1,
                false));
    file.writeIfAbsent(dataFolder);
    assertThat(NodeConfigFile.readFrom(dataFolder)).isEqualTo(file);
  }

  @Test
  void commandLineFlagOverridesConfigFile() {
    NodeConfigFile flags = NodeConfigFile.parse("party = 'north'\nnode = 'b'");
    NodeConfigFile file = NodeConfigFile.parse("node = 'c'\nofficer = 'Lt Smith'");
    NodeConfig config = flags.withFallback(file).toNodeConfig(DATA_FOLDER);
    assertThat(config.node()).isEqualTo("b");
    assertThat(config.officer()).isEqualTo("Lt Smith");
  }

  @Test
  void writtenFileRoundTripsAndIsNeverOverwritten(@TempDir Path dataFolder) throws IOException {
    NodeConfigFile file =
        NodeConfigFile.parse(
            """
            party = 'north'
            listen = '127.0.0.1:1'
            peer-listen = '0.0.0.0:2'
            tls = true
            addresses = ['192.0.2.7']
            posts = ['a', 'b']
            [peers]
            south = 'http://127.0.0.1:2'
            """);
    file.writeIfAbsent(dataFolder);
    assertThat(NodeConfigFile.readFrom(dataFolder)).isEqualTo(file);
    NodeConfigFile.EMPTY.writeIfAbsent(dataFolder);
    assertThat(NodeConfigFile.readFrom(dataFolder)).isEqualTo(file);
    assertThat(NodeConfigFile.parse(NodeConfigFile.EMPTY.toToml())).isEqualTo(NodeConfigFile.EMPTY);
  }

  @Test
  void hostGroupSettingsAreParsedAndValidated(@TempDir Path dataFolder) throws IOException {
    NodeConfigFile host =
        NodeConfigFile.parse(
            "party = 'north'\nmachine-listen = '192.0.2.7:8601'\nmachine-joins = true\n");
    assertThat(host.toNodeConfig(DATA_FOLDER).tls().machines())
        .isEqualTo(new TlsConfig.HostGroupSettings(new ListenAddress("192.0.2.7", 8601), true));
    host.writeIfAbsent(dataFolder);
    assertThat(NodeConfigFile.readFrom(dataFolder)).isEqualTo(host);
    NodeConfig follower =
        NodeConfigFile.parse(
                """
                party = 'south'
                host = 'north'
                follow = 'https://192.0.2.7:1  https://192.0.2.8:1'\
                """)
            .toNodeConfig(DATA_FOLDER);
    assertThat(follower.peers().get("north"))
        .containsExactly(URI.create("https://192.0.2.7:1"), URI.create("https://192.0.2.8:1"));
    assertThat(follower.withPeers(follower.peers())).isEqualTo(follower);
    for (String invalid : List.of("0.0.0.0:8601", "192.0.2.7:0")) {
      NodeConfigFile invalidFile =
          NodeConfigFile.parse("party = 'north'\nmachine-listen = '" + invalid + "'");
      assertThatThrownBy(() -> invalidFile.toNodeConfig(DATA_FOLDER))
          .hasMessageContaining("machine-listen");
    }
    NodeConfigFile nonHost =
        NodeConfigFile.parse(
            "party = 'south'\nhost = 'north'\nfollow = 'https://h:1'\nmachine-listen ="
                + " '192.0.2.7:8601'");
    assertThatThrownBy(() -> nonHost.toNodeConfig(DATA_FOLDER))
        .hasMessageContaining("hosting party");
  }

  @Test
  void externalWitnessNeedsValidKeyAndAddress(@TempDir Path dataFolder) throws IOException {
    NodeConfigFile file =
        NodeConfigFile.parse(
            "party = 'north'\n[witnesses]\n'"
                + WITNESS_VERIFIER_KEY
                + "' = 'https://w.example/x/'");
    ExternalWitness witness = file.toNodeConfig(DATA_FOLDER).witnesses().getFirst();
    assertThat(witness.key().name()).isEqualTo("witness.hotline.example/w1");
    assertThat(witness.prefix()).hasToString("https://w.example/x/");
    file.writeIfAbsent(dataFolder);
    assertThat(NodeConfigFile.readFrom(dataFolder)).isEqualTo(file);
    for (String invalid : List.of("ftp://w.example/", "https:/x", "https://w .example")) {
      assertThatThrownBy(() -> ExternalWitness.parse(WITNESS_VERIFIER_KEY, invalid))
          .hasMessageContaining("address");
    }
    assertThatThrownBy(() -> ExternalWitness.parse(LOG_VERIFIER_KEY, "https://w.example/"))
        .hasMessageContaining("not of a witness");
    NodeConfig clearTextPeer =
        NodeConfigFile.parse(
                "party = 'north'\n[witnesses]\n'"
                    + WITNESS_VERIFIER_KEY
                    + "' = 'http://192.0.2.9/'")
            .toNodeConfig(DATA_FOLDER);
    assertThatThrownBy(clearTextPeer::requireTlsUnlessLoopback).hasMessageContaining("https");
  }

  @Test
  void rejectsInvalidOrConflictingPeerListener() {
    for (Map.Entry<String, String> invalidCase :
        Map.of(
                "peer-listen = '127.0.0.1:70000'", "peer-listen",
                "peer-listen = '127.0.0.1:x'", "peer-listen",
                "listen = '127.0.0.1:1'\npeer-listen = '127.0.0.1:1'", "different port",
                "addresses = ['a b']", "addresses")
            .entrySet()) {
      assertThatThrownBy(() ->
              NodeConfigFile.parse("party = 'a'\n" + invalidCase.getKey())
                  .toNodeConfig(DATA_FOLDER))
          .as(invalidCase.getKey())
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageContaining(invalidCase.getValue());
    }
  }

  @Test
  void rejectsUnencryptedConnectionsToNonLoopbackAddresses() {
    NodeConfig publicListener =
        NodeConfigFile.parse("party = 'north'\nlisten = '0.0.0.0:8401'").toNodeConfig(DATA_FOLDER);
    assertThatThrownBy(publicListener::requireTlsUnlessLoopback).hasMessageContaining("TLS");
    NodeConfig clearTextPeer =
        NodeConfigFile.parse("party = 'north'\n[peers]\nsouth = 'http://192.0.2.9:1'")
            .toNodeConfig(DATA_FOLDER);
    assertThatThrownBy(clearTextPeer::requireTlsUnlessLoopback).hasMessageContaining("https");
  }

  @Test
  void errorNamesTheKeyAndTheExpectedValue() {
    Map.of(
            "posts = 'duty'",
            "posts: give a list",
            "tls = 'yes'",
            "tls: give true or false",
            "party = ['a']",
            "party: give a string in quotes",
            "alerts = 3",
            "alerts: give a table",
            "[feeds.a]\nspeed = 'fast'",
            "feeds: a: speed: give a small whole number",
            "[alerts]\nwran = 1",
            "alerts: wran: no such setting; there are advice, callsigns, sound, warn",
            "party = 'a'\nnode = ",
            "line 2, column 8: ")
        .forEach((toml, error) ->
            assertThatThrownBy(() -> NodeConfigFile.parse(toml)).hasMessageStartingWith(error));
  }

  @Test
  void everyExampleInTheWrittenFileCanBeUncommented() {
    NodeConfigFile all =
        NodeConfigFile.parse(NodeConfigFile.EMPTY.toToml().replaceAll("(?m)^#(?! )", ""));
    assertThat(all.values().size()).isEqualTo(SettingKey.topLevelKeys().size());
    assertThat(NodeConfigFile.parse(all.toToml())).isEqualTo(all);
  }

  /**
   * Checks that a change to each setting either takes effect on reload or is reported as requiring
   * a restart. The last line of each example is the changed setting. Any lines before it belong to
   * both the old and the new configuration.
   */
  @GateTest
  @Test
  void tolerancesHaveTheirDefaultsUnlessThePartySetsOthers() {
    Function<String, Tolerances> read =
        toml -> NodeConfigFile.parse("party = 'a'\n" + toml).toNodeConfig(DATA_FOLDER).tolerances();

    assertThat(read.apply("")).isEqualTo(Tolerances.DEFAULT);
    assertThat(read.apply("[tolerances]\nwidth = '0 NM'\nmargin = '30 s'"))
        .isEqualTo(new Tolerances(0, new Tolerances.Margin(30_000_000, 0), 1_000));
    assertThatThrownBy(() -> read.apply("tolerances.margin = '2 h'"))
        .hasMessageContaining("tolerances: margin: Give a margin in time of up to 60 min");
  }

  @Test
  void everySettingNeedsARestartOrIsReloaded() {
    List<String> restartExamples =
        List.of(
            "party = 'south'",
            "node = 'b'",
            "listen = '127.0.0.1:1'",
            "peer-listen = '127.0.0.1:1'\ntls = true",
            "peer-listen = '127.0.0.1:1'",
            "addresses = ['192.0.2.7']",
            "peer-listen = '127.0.0.1:1'\npublic-url = 'https://hotline.example'",
            "trusted-proxies = ['127.0.0.1']",
            "peers = {south = 'http://127.0.0.1:1'}\nhost = 'south'",
            "machine-listen = '192.0.2.7:1'",
            "machine-listen = '192.0.2.7:1'\nmachine-joins = true",
            "mode = 'test'");
    List<String> reloadExamples =
        List.of(
            "host = 'south'\nfollow = 'http://127.0.0.1:1'\nfollow = 'http://127.0.0.1:2'",
            "posts = ['a']",
            "officer = 'Ann'",
            "disclosure = 'broad'",
            "tolerances = {width = '0 NM'}",
            "profiles = {south = 'urgent'}",
            "peers = {south = 'http://127.0.0.1:1'}",
            "witnesses = {'" + WITNESS_VERIFIER_KEY + "' = 'https://w.example/'}",
            "separation = {lookahead = '60s'}",
            "conformance = {raise = 'say'}",
            "aircraft = {ours = ['HAWK1']}",
            "bases = {pibor = {position = '6.79N 33.13E', elevation = '1350ft'}}",
            "alerts = {callsigns = true}",
            "connectors = {a = {kind = 'ntfy'}}",
            "terrain = {folder = 'dted'}",
            "peer-listen = '[::1]:1'\npublic-url = 'https://a.example'\nsso = {issuer ="
                + " 'https://id.example', client-id = 'a', client-secret-file = 'b', roles = {c ="
                + " 'viewer'}}",
            "feeds = {a = {kind = 'sbs', at = '127.0.0.1:1'}}");
    List<String> keys = new ArrayList<>();
    for (String example :
        Stream.concat(restartExamples.stream(), reloadExamples.stream()).toList()) {
      int last = example.lastIndexOf('\n') + 1;
      String key = example.substring(last, example.indexOf(' ', last));
      var file =
          NodeConfigFile.parse(example.substring(0, last))
              .withFallback(NodeConfigFile.forParty("north"));
      NodeConfig before = file.toNodeConfig(DATA_FOLDER);
      NodeConfig next =
          NodeConfigFile.parse(example.substring(last))
              .withFallback(file)
              .toNodeConfig(DATA_FOLDER);
      assertThat(next).as(key).isNotEqualTo(before);
      List<String> restartKeys = before.changesRequiringRestart(next);
      if (restartExamples.contains(example)) {
        assertThat(String.join(", ", restartKeys).split(", ", -1)).contains(key);
      } else {
        assertThat(restartKeys).as(key).isEmpty();
      }
      keys.add(key);
    }
    // The node itself never reads the base map. The console opens it once, when it is created.
    assertThat(NodeConfigFile.parse("base-map = 'a.mbtiles'").baseMapFile(DATA_FOLDER))
        .contains(DATA_FOLDER.resolve("a.mbtiles"));
    keys.add("base-map");
    // The command "up" passes this setting to the console at the start and after each reload.
    assertThat(NodeConfigFile.parse("admin-page = true").hasAdminPage()).isTrue();
    assertThat(NodeConfigFile.EMPTY.hasAdminPage()).isFalse();
    keys.add("admin-page");
    // The command "up" reads this setting only to decide whether it may start.
    assertThat(NodeConfigFile.parse("plain-peers = true").allowsPlainPeers()).isTrue();
    assertThat(NodeConfigFile.EMPTY.allowsPlainPeers()).isFalse();
    keys.add("plain-peers");
    // These two can only be set together.
    String withKey = "party = 'a'\ntls = true\npeer-listen = '[::1]:1'\ncertificate-key = 'k'\n";
    assertThat(
            NodeConfigFile.parse(withKey + "certificate = 'a'")
                .toNodeConfig(DATA_FOLDER)
                .changesRequiringRestart(
                    NodeConfigFile.parse(withKey + "certificate = 'b'").toNodeConfig(DATA_FOLDER)))
        .containsExactly("certificate, certificate-key");
    keys.addAll(List.of("certificate", "certificate-key"));
    assertThat(SettingKey.topLevelKeys())
        .extracting(SettingKey::name)
        .as("a setting that a port or the urgent lane reads belongs in changesRequiringRestart")
        .containsExactlyInAnyOrderElementsOf(keys);
  }
}
