package hotline.cli.day;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.SequencerState;
import hotline.cli.TwoPartyLine;
import hotline.cli.day.Exchange.Response;
import hotline.cli.setup.NodeSettings;
import hotline.cli.setup.PartyFolder;
import hotline.console.Console;
import hotline.node.peer.HttpPeerTransport;
import hotline.node.wiring.Environment;
import hotline.node.wiring.Node;
import hotline.testkit.GateTest;
import hotline.testkit.Released;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Replays a day of recorded requests from each release against two nodes of the current build, and
 * compares the responses with those that the release gave. {@link DayRecorder} records the day, and
 * {@link ResponseComparison} defines what must be the same.
 *
 * <p>The nodes start from the recorded data folders, and their clock shows the recorded time of the
 * current request. A query is repeated until its response matches, because the nodes exchange
 * statements in the background. Any other request is sent once.
 */
@Timeout(300)
@GateTest
class ReleasedDayTest {
  private static final JsonMapper JSON = JsonMapper.shared();
  private static final Duration MATCH_TIMEOUT = Duration.ofSeconds(60);

  /**
   * The shorter timeout that applies once a difference has been found, when the replay only
   * collects the remaining differences.
   */
  private static final Duration TIMEOUT_AFTER_DIFFERENCE = Duration.ofMillis(200);

  /**
   * The minimum gap between two recorded requests after which all earlier statements are taken to
   * be confirmed.
   */
  private static final Duration CONFIRMATION_GAP = Duration.ofSeconds(2);

  private static final String TYPED_OUTLINE =
      "[50000000000,20000000000,50000000000,21000000000,51000000000,21000000000]";
  private static final String ENLARGED_OUTLINE =
      TYPED_OUTLINE.replace("20000000000,", "20000000000,50000000000,20500000000,");

  @TempDir private Path folder;
  private final AtomicLong clockUs = new AtomicLong();
  private final List<String> differences = new ArrayList<>();

  /**
   * Supplies a time in microseconds that advances with real time, or zero when no feed is playing.
   * If the clock stood still while a feed played, the node would conclude that the clock had been
   * set back, and would drop its alerts.
   */
  private volatile LongSupplier runningClockUs = () -> 0;

  @ParameterizedTest
  @EnumSource
  void currentNodesRespondLikeReleasedNodes(Released release) throws Exception {
    release.unpackZip("day.zip", folder);
    List<Exchange> day =
        Files.readAllLines(folder.resolve(Exchange.FILE_NAME)).stream()
            .map(line -> JSON.readValue(line, Exchange.class))
            .toList();
    assertThat(day).hasSizeGreaterThan(240);
    ResponseComparison comparison = new ResponseComparison(collectRequestTexts(day));
    advanceClock(day.getFirst().at());
    Exchange feedStart =
        day.stream().filter(each -> each.path().startsWith("feeds/")).findFirst().orElseThrow();
    String northAddress = TwoPartyLine.freeAddress();
    String southAddress = TwoPartyLine.freeAddress();
    try (Node north =
            startNode("north", "--listen", northAddress, "--peer", "south=http://" + southAddress);
        Node south =
            startNode("south", "--listen", southAddress, "--follow", "http://" + northAddress);
        HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      for (Exchange exchange : day) {
        boolean afterPause = exchange.at().isAfter(now().plus(CONFIRMATION_GAP));
        if (afterPause || exchange.method().equals("POST")) {
          awaitSameRecord(north, south, afterPause);
        }
        if (runningClockUs.getAsLong() == 0) {
          advanceClock(exchange.at());
        }
        if (exchange.equals(feedStart)) {
          startRunningClock();
        } else if (exchange.path().equals("alerts/counts")) {
          runningClockUs = () -> 0;
        }
        replayExchange(
            exchange, exchange.party().equals("north") ? north : south, http, comparison);
        if (exchange.path().equals("evidence/bytes")) {
          backdateFiles(exchange.party() + "/sealed");
        } else if (exchange.method().equals("GET") && exchange.path().endsWith("/transfers")) {
          // North's file has now arrived.
          backdateFiles("south/transfers");
        }
      }
    }
    assertThat(differences).isEmpty();
  }

  private void replayExchange(
      Exchange exchange, Node node, HttpClient http, ResponseComparison comparison)
      throws IOException, InterruptedException {
    String path = comparison.translate(exchange.path());
    Exchange.Body body = comparison.translate(exchange.request());
    long deadline = nextDeadlineNs();
    List<String> found;
    while (true) {
      long change = node.api().awaitChange(-1, 0);
      Response response =
          Exchange.send(http, node.address(), exchange.method(), path, body)
              .withTextReplaced(folder.toString(), Exchange.FOLDER_PLACEHOLDER);
      found =
          comparison.compare(path, exchange.response(), response).stream()
              .filter(difference -> !isIntendedChange(exchange, difference))
              .toList();
      if (found.isEmpty() || exchange.method().equals("POST") || System.nanoTime() - deadline > 0) {
        break;
      }
      long _ = node.api().awaitChange(change, 20);
    }
    comparison.commitCandidatePairs();
    for (String difference : found) {
      differences.add(
          "%s%n  %s %s: %s".formatted(exchange.command(), exchange.method(), path, difference));
    }
  }

  /**
   * Returns whether a difference results from one of these intended changes:
   *
   * <ul>
   *   <li>The recorded move leaves two blocks that share a level, which the releases wrongly
   *       treated as no conflict.
   *   <li>Current nodes reuse answers, so the last disclosure may be in the other direction.
   *   <li>The releases counted the lifting of a STOP as an unanswered WARNING.
   *   <li>A typed edge along the parallel 50 N gets a corner on that parallel.
   *   <li>A node announces its rules before the first terms, so the others have heard from it.
   *   <li>The first terms select the newest rules that all nodes support.
   * </ul>
   */
  private static boolean isIntendedChange(Exchange exchange, String difference) {
    if (difference.endsWith(
        "/outlineLatLngNanodegrees was " + TYPED_OUTLINE + ", is " + ENLARGED_OUTLINE)) {
      return true;
    }
    if (exchange.command().startsWith("north: terms draft ")
        && difference.equals("/clauses/rules/values was [], is [\"4\"]")) {
      return true;
    }
    return switch (exchange.command()) {
      case "south: notice end ${conflict/0/ownReference}" ->
          difference.endsWith("/conflicts was 0, is 1");
      case "north: record disclosures --limit 1" -> difference.startsWith("/0/direction ");
      case "north! watch take duty Ann" -> difference.startsWith("/parties/1/heard was null");
      case "north: breach statistics" -> difference.equals("/answers/2/unanswered was 2, is 1");
      default -> false;
    };
  }

  /**
   * Waits until each node has all statements of the other, unless the host is stopped. If {@code
   * confirmed} is set, also waits until they are confirmed.
   */
  private void awaitSameRecord(Node north, Node south, boolean confirmed)
      throws InterruptedException {
    long deadline = nextDeadlineNs();
    while (System.nanoTime() - deadline < 0) {
      long change = south.api().awaitChange(-1, 0);
      var follower = south.api().line();
      var host = north.api().line();
      long size = host.record().size();
      boolean complete = host.outbox().waiting() + follower.outbox().waiting() == 0 && size > 0;
      boolean same =
          confirmed
              ? host.record().confirmedSize() == size && follower.record().confirmedSize() == size
              : follower.record().size() == size;
      if ((complete && same) || host.record().sequencer() == SequencerState.STOPPED) {
        return;
      }
      long _ = south.api().awaitChange(change, 5);
    }
    differences.add("The nodes do not have the same record.");
  }

  /**
   * Sets the modification time of a folder's evidence to the replay's clock, because a node treats
   * that time as the time of receipt.
   */
  private void backdateFiles(String name) throws IOException {
    try (Stream<Path> files = Files.walk(folder.resolve(name))) {
      for (Path file : files.toList()) {
        Files.setLastModifiedTime(file, FileTime.from(now()));
      }
    }
  }

  private long nextDeadlineNs() {
    return System.nanoTime()
        + (differences.isEmpty() ? MATCH_TIMEOUT : TIMEOUT_AFTER_DIFFERENCE).toNanos();
  }

  private void startRunningClock() {
    long offsetUs = clockUs.get() - System.nanoTime() / 1_000;
    runningClockUs = () -> offsetUs + System.nanoTime() / 1_000;
  }

  private void advanceClock(Instant time) {
    clockUs.accumulateAndGet(ChronoUnit.MICROS.between(Instant.EPOCH, time), Math::max);
  }

  /**
   * Returns the replay's time. Each reading is a microsecond later than the previous one, so that
   * events have an order.
   */
  private Instant now() {
    clockUs.accumulateAndGet(runningClockUs.getAsLong(), Math::max);
    return Instant.EPOCH.plus(clockUs.incrementAndGet(), ChronoUnit.MICROS);
  }

  private Node startNode(String party, String... flags) throws IOException {
    NodeSettings settings = new NodeSettings();
    var _ = new CommandLine(settings).parseArgs(flags);
    return Node.start(
        PartyFolder.open(settings.loadConfig(folder.resolve(party))).settings(),
        Console::new,
        new Environment(this::now, new SecureRandom(), HttpPeerTransport::new, true));
  }

  private static Set<String> collectRequestTexts(List<Exchange> day) {
    return day.stream()
        .map(Exchange::request)
        .filter(Exchange.Body::hasJsonContent)
        .flatMap(body -> stringValues(JSON.readTree(body.content())))
        .collect(Collectors.toSet());
  }

  private static Stream<String> stringValues(JsonNode json) {
    return json.isString()
        ? Stream.of(json.asString())
        : json.valueStream().flatMap(ReleasedDayTest::stringValues);
  }
}
