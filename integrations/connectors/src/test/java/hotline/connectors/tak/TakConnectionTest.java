package hotline.connectors.tak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.view.LineMode;
import hotline.connectors.spi.SettingsTable;
import hotline.connectors.spi.TrackRelay;
import hotline.testkit.FakeTakServer;
import hotline.testkit.FreePort;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import hotline.testkit.SelfSignedCertificate;
import hotline.text.Sentence;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a connection to a server that has the wrong certificate, or does not answer. */
@GateTest
@RealTime
class TakConnectionTest {
  @TempDir private Path folder;

  private TakSettings settings(FakeTakServer server, Map<String, Object> changes) {
    Map<String, Object> values = new HashMap<>(server.settings());
    values.putAll(changes);
    return TakSettings.parse(new SettingsTable(values, folder));
  }

  private static TakConnection newConnection(TakSettings settings, Duration silence) {
    CotEvents events = new CotEvents("north", settings.position());
    TakConnection.Listener listener =
        new TakConnection.Listener() {
          @Override
          public void onServerResponding() {}

          @Override
          public void onItemWritten() {}
        };
    return new TakConnection(
        settings,
        new TakConnection.Timeouts(silence, silence, silence),
        InstantSource.system(),
        LineMode.LIVE,
        events,
        new TakOutbox(events, List.of()),
        new TrackRelay(),
        listener);
  }

  private static Sentence runUntilFailure(TakSettings settings, Duration silence)
      throws InterruptedException {
    TakConnection connection = newConnection(settings, silence);
    Sentence failure = connection.run();
    assertThat(connection.wasEstablished()).isFalse();
    return failure;
  }

  @Test
  void testMessageIsConfirmedAlthoughTheServerIgnoredAnEarlierPing() throws Exception {
    try (FakeTakServer server = new FakeTakServer(folder)) {
      server.ignoreNextPing();
      TakConnection connection = newConnection(settings(server, Map.of()), Duration.ofHours(1));
      CompletableFuture<Boolean> confirmed = connection.sendTestMessage("a test");
      FutureTask<Sentence> running = new FutureTask<>(connection::run);
      Thread.ofPlatform().daemon().start(running);
      try {
        assertThat(confirmed.get(60, TimeUnit.SECONDS)).isTrue();
        assertThat(server.received()).singleElement().asString().contains("a test");
      } finally {
        connection.close();
      }
      assertThat(running.get().key()).isEqualTo("tak.problem.closed");
    }
  }

  @Test
  void connectionIntroducesItselfWithoutAPositionAndAcceptsAnEchoedPing() throws Exception {
    try (FakeTakServer server = new FakeTakServer(folder)) {
      server.echoPings();
      server.closeOn(event -> !event.hasType("b-t-f") && !event.get("point/@lat").equals("0"));
      TakConnection connection = newConnection(settings(server, Map.of()), Duration.ofHours(1));
      CompletableFuture<Boolean> confirmed = connection.sendTestMessage("a test");
      Thread.ofPlatform().daemon().start(new FutureTask<>(connection::run));
      try {
        assertThat(confirmed.get(60, TimeUnit.SECONDS)).isTrue();
        assertThat(server.isSubscribed()).isTrue();
        assertThat(server.identities())
            .singleElement()
            .asString()
            .contains("uid=\"hotline.north\"", "callsign=\"HOTLINE north\"");
      } finally {
        connection.close();
      }
    }
  }

  @Test
  void eachConnectionOrSettingsFailureHasASpecificMessage() throws Exception {
    Duration ample = Duration.ofSeconds(30);
    Path otherFolder = Files.createDirectory(folder.resolve("other"));
    var _ = SelfSignedCertificate.createSslContext(otherFolder);
    String other = otherFolder.resolve("loopback.p12").toString();
    try (FakeTakServer server = new FakeTakServer(folder)) {
      assertThat(
              runUntilFailure(settings(server, Map.of("server-name", "takserver")), ample)
                  .toString())
          .contains("is for localhost, 127.0.0.1, not for takserver");
      assertThat(runUntilFailure(settings(server, Map.of("truststore", other)), ample).key())
          .isEqualTo("tak.problem.untrusted");
      assertThat(runUntilFailure(settings(server, Map.of("certificate", other)), ample).key())
          .isEqualTo("tak.problem.handshake");
      String closedPort = "127.0.0.1:" + FreePort.next();
      assertThat(runUntilFailure(settings(server, Map.of("server", closedPort)), ample).key())
          .isEqualTo("tak.problem.connect");
      server.setReading(false);
      assertThat(runUntilFailure(settings(server, Map.of()), Duration.ofMillis(500)).key())
          .isEqualTo("tak.problem.silent");

      Map.of(
              "password", "certificate: the file cannot be opened",
              "server", "server: give only the host and the TLS port",
              "position", "position: give the place",
              "exact", "exact: give")
          .forEach((key, message) ->
              assertThatThrownBy(() -> settings(server, Map.of(key, "ssl://hunter2")))
                  .hasMessageStartingWith(message)
                  .hasMessageNotContaining("hunter2"));
      // Settings from unchanged files must be equal, because a reload restarts every connector
      // whose settings differ.
      assertThat(settings(server, Map.of())).isEqualTo(settings(server, Map.of()));
    }
  }
}
