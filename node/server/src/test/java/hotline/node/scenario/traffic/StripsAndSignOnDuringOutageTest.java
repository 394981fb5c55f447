package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.page.SignInOptions;
import hotline.api.request.StripRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.view.StripViews;
import hotline.node.config.NodeConfigFile;
import hotline.node.keys.SecretFiles;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.MockIdentityProvider;
import hotline.testkit.RealTime;
import java.io.Closeable;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that the strips and a change of single sign-on do not need the record. */
@GateTest
@RealTime
class StripsAndSignOnDuringOutageTest extends OutageScenario {
  private static boolean isAirborne(StripViews.AircraftStrip strip) {
    return strip.state() == StripViews.StripState.AIRBORNE && !strip.released();
  }

  @ParameterizedTest
  @EnumSource(names = {"LOCKED", "CLOSED"})
  void aircraftThatTakesOffGetsItsStripAndIsReleased(Outage outage) throws Exception {
    try (TwoNodes line = start(newLine(OURS))) {
      String own = ScriptedFlights.activate(line, line.north(), "OURS", "47 N 8.05 E", 30_000);
      assertSucceeded(
          line.north().submit(new TrafficRequest.FlownBy(own, "OURS", null, null, null, null)));
      line.waitUntil(() -> !line.north().ownAircraft().strips().isEmpty(), "it is expected");
      try (Closeable _ = begin(outage, line, NORTH)) {
        var aircraft = line.north().ownAircraft();
        runFeed(line.north());
        await(
            line.north(),
            "it is airborne",
            () -> aircraft.strips().stream().anyMatch(each -> isAirborne(each)));
        List<Long> numbers = aircraft.strips().stream().map(each -> each.number()).toList();

        assertSucceeded(line.north().submit(new StripRequest.Release(numbers, "duty", "")));

        await(
            line.north(),
            "it is released",
            () -> aircraft.strips().stream().noneMatch(each -> isAirborne(each)));
      }
    }
  }

  @Test
  void singleSignOnIsSwitchedOnAndOffWhileTheRecordHangs() throws Exception {
    try (MockIdentityProvider provider = new MockIdentityProvider();
        TwoNodes line = startWithoutFeeds()) {
      Object servicesOfTheRecord = line.north().notices();
      String settings =
          """
          party = "north"
          peer-listen = "127.0.0.1:0"
          public-url = "http://127.0.0.1:9"
          [sso]
          issuer = "%s"
          client-id = "hotline"
          client-secret-file = "sso.secret"
          roles.staff = "officer"
          """
              .formatted(provider.issuer());
      line.northSso = NodeConfigFile.parse(settings).toNodeConfig(line.dataFolder(NORTH)).sso();
      try (Closeable _ = begin(Outage.STALLED, line, NORTH)) {
        reload(line, NORTH);
        assertThat(signInRedirect(line)).as("the secret is missing").isEmpty();

        SecretFiles.replace(
            line.dataFolder(NORTH).resolve("sso.secret"), MockIdentityProvider.CLIENT_SECRET);
        reload(line, NORTH);
        assertThat(signInRedirect(line)).startsWith(provider.issuer());

        line.northSso = null;
        reload(line, NORTH);
        assertThat(signInRedirect(line)).isEmpty();
      }
      assertThat(line.north().notices()).isSameAs(servicesOfTheRecord);
    }
  }

  private static String signInRedirect(TwoNodes line) throws Exception {
    String address = Objects.requireNonNull(line.nodes.get(NORTH)).address();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(address + SignInOptions.START_PATH))
            .timeout(Duration.ofSeconds(20))
            .build();
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(request, BodyHandlers.discarding())
          .headers()
          .firstValue("Location")
          .orElse("");
    }
  }
}
