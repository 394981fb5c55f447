package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.NoticeRequest;
import hotline.api.request.StatusRequest;
import hotline.api.request.TermsRequest;
import hotline.api.view.DisclosureDirection;
import hotline.api.view.PartyState;
import hotline.api.view.TermsState;
import hotline.node.base.HeadlessNodes;
import hotline.node.peer.HttpPeerTransport;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerTransport;
import hotline.node.scenario.Canary;
import hotline.node.scenario.CanaryScanner;
import hotline.node.scenario.DumpableNodeHandle;
import hotline.node.scenario.KillableHost;
import hotline.node.scenario.PlantedCanaries;
import hotline.node.scenario.TwoNodes;
import hotline.node.scenario.UnreachableTransport;
import hotline.node.wiring.Environment;
import hotline.node.wiring.Node;
import hotline.testkit.ChildJvmLauncher;
import hotline.testkit.GateTest;
import hotline.testkit.LiveFolder;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Searches South's disk, memory, log and API for details that North has not disclosed to it. As a
 * control, the same search must find the details that were disclosed.
 */
@GateTest
@RealTime
class SecretLeakTest {
  private static final String DISCLOSED_POSITION = "47°01'17.4819\"N 008°02'41.7326\"E";

  @TempDir Path folder;

  /** A transport from North to South whose delegate is set once South is running. */
  private static final class LateBoundTransport implements PeerTransport {
    private final AtomicReference<PeerTransport> delegate =
        new AtomicReference<>(new UnreachableTransport());

    @Override
    public PeerEndpoints.PeerReply post(String party, PeerEndpoints.Call call, byte[] body)
        throws IOException {
      return delegate.get().post(party, call, body);
    }

    @Override
    public PeerEndpoints.PeerReply readFile(
        String party, PeerEndpoints.Log log, String path, int maxBytes) throws IOException {
      return delegate.get().readFile(party, log, path, maxBytes);
    }

    @Override
    public void close() throws IOException {
      delegate.get().close();
    }
  }

  @Test
  void southHoldsOnlyWhatWasDisclosedToIt() throws Exception {
    Path dumps = Files.createDirectory(folder.resolve("dumps"));
    ChildJvmLauncher jvmLauncher = KillableHost.childLauncher();
    LateBoundTransport toSouth = new LateBoundTransport();
    try (TwoNodes line = TwoNodes.inRealTime(folder).useRatis();
        Node north =
            HeadlessNodes.start(
                line.config(NORTH), new Environment(line.clock, line.random, _ -> toSouth, true));
        DumpableNodeHandle south =
            new DumpableNodeHandle(
                jvmLauncher,
                line.dataFolder(SOUTH),
                URI.create("http://127.0.0.1:" + north.httpPort()),
                folder.resolve("south.log"))) {
      toSouth.delegate.set(new HttpPeerTransport(Map.of(SOUTH, List.of(south.address()))));
      agreeOnTerms(line, north, south);
      PlantedCanaries canaries = declareNoticesWithCanaries(line, north, south);
      CanaryScanner scanner = new CanaryScanner(canaries.allCanaries());

      south.dumpMemoryTo(dumps);
      Map<String, CanaryScanner.ScanResult> found = new TreeMap<>();
      found.put("disk", scanFolder(scanner, south.dataFolder));
      found.put("heap", scanFile(scanner, dumps.resolve("heap.hprof")));
      found.put("log", scanFile(scanner, south.errorLogFile));
      found.put("API", scanApi(scanner, south));
      if (Files.exists(dumps.resolve("memory"))) {
        found.put("memory", scanFile(scanner, dumps.resolve("memory")));
      }
      found.forEach((where, matches) ->
          assertThat(matches.canaryNames())
              .as("%s: %s", where, matches)
              .doesNotContainAnyElementsOf(canaryNames(canaries.secretCanaries)));
      assertThat(found.remove("log")).isNotNull();
      found.forEach((where, matches) ->
          assertThat(matches.canaryNames())
              .as(where)
              .containsAll(canaryNames(canaries.disclosedCanaries)));
      assertThat(found.get("disk").canaryNames())
          .containsAll(canaryNames(canaries.canariesStoredAtSouth));
      // As a control, the same search finds the secrets in North's own folder.
      assertThat(scanFolder(scanner, line.dataFolder(NORTH)).canaryNames())
          .containsAll(canaryNames(canaries.secretsStoredAtNorth));
    }
  }

  private static List<String> canaryNames(List<Canary> canaries) {
    return canaries.stream().map(Canary::name).toList();
  }

  private static void agreeOnTerms(TwoNodes line, Node north, DumpableNodeHandle south)
      throws Exception {
    String terms = line.defaultTerms().hash().hex();
    line.waitUntil(() -> north.api().line().record().size() >= 1, "the line is founded");
    assertSucceeded(north.api().submit(new TermsRequest.Propose(line.defaultTerms().encode())));
    line.waitUntil(
        () -> south.responseContains("/line/v1/terms", "PROPOSED"), "south sees the proposal");
    JsonNode _ = south.post("/line/v1/terms/" + terms + "/sign", Map.of());
    line.waitUntil(
        () -> south.responseContains("/line/v1/terms", "IN_FORCE"), "terms in force at south");
    line.waitUntil(
        () ->
            north.api().terms().currentTerms().stream()
                .anyMatch(each -> each.state() == TermsState.IN_FORCE),
        "terms in force at north");
    StatusRequest.State ready = new StatusRequest.State(PartyState.IN_FORCE, null, null, "ready");
    assertSucceeded(north.api().submit(ready));
    JsonNode _ = south.post("/line/v1/status", ready);
  }

  /**
   * Declares notices on both nodes, waits until South has received the exact volumes to which it is
   * entitled, and returns the values to search for.
   */
  private static PlantedCanaries declareNoticesWithCanaries(
      TwoNodes line, Node north, DumpableNodeHandle south) throws Exception {
    PlantedCanaries canaries = new PlantedCanaries();
    Instant baseTime = Instant.now().truncatedTo(ChronoUnit.HOURS).plusSeconds(7_200);
    JsonNode _ =
        south.post(
            "/line/v1/notices",
            noticeRequest(
                "SOUTH 1",
                tenMinuteVolume("47.0 N 8.0 E", "5 NM", "10000 ft STD", "12000 ft STD", baseTime)));
    NoticeRequest.Volume disclosed =
        tenMinuteVolume(
            DISCLOSED_POSITION,
            "3 NM",
            "10347 ft STD",
            "11653 ft STD",
            baseTime.plusNanos(17_123_457_000L));
    NoticeRequest.Declare overlapping =
        noticeRequest(
            "KESTREL 77 ZULU",
            disclosed,
            // These volumes do not overlap South's: one is three hours later, one is elsewhere and
            // one is far above.
            tenMinuteVolume(
                "47°00'53.2946\"N 007°59'12.8364\"E",
                "2.5 NM",
                "10439 ft STD",
                "11871 ft STD",
                baseTime.plusNanos(10_823_481_639_000L)),
            tenMinuteVolume(
                "44.827164953 N 3.318274659 E",
                "4 NM",
                "10571 ft STD",
                "11729 ft STD",
                baseTime.plusNanos(41_392_817_000L)),
            tenMinuteVolume(
                "47.019283746 N 8.027364518 E",
                "2 NM",
                "25347 ft STD",
                "26653 ft STD",
                baseTime.plusNanos(33_718_246_000L)));
    NoticeRequest.Declare distant = distantNotice(baseTime);
    for (NoticeRequest.Declare each : List.of(overlapping, distant)) {
      assertSucceeded(north.api().submit(each));
      String entity =
          north.api().notices().notices(true).stream()
              .filter(notice -> Objects.equals(notice.label(), each.label()))
              .findFirst()
              .orElseThrow()
              .entity();
      canaries.addNoticeCanaries(line, north, entity, each, disclosed);
    }
    canaries.addKeyCanaries(line);
    line.waitUntil(
        () -> south.responseContains("/line/v1/conflicts", "EXACT"), "South sees the conflict");
    line.waitUntil(
        () -> south.responseContains("/line/v1/notices?all=true", distant.category()),
        "South sees the distant notice");
    // Within the terms, South may request more details through a planning enquiry.
    String own = south.getJson("/line/v1/conflicts").get(0).get("ownEntity").asString();
    JsonNode _ = south.post("/line/v1/notices/" + own + "/find-shift", Map.of());
    assertThat(north.api().disclosures().disclosures(100))
        .filteredOn(each -> each.direction() == DisclosureDirection.GIVEN)
        .hasSizeGreaterThanOrEqualTo(2)
        .allSatisfy(each -> assertThat(each.opened()).isEqualTo(1));
    return canaries;
  }

  /**
   * Returns a notice that overlaps none of South's: a flight over the North Sea and an area in
   * South America.
   */
  private static NoticeRequest.Declare distantNotice(Instant baseTime) {
    Instant start = baseTime.plusNanos(52_617_394_000L);
    NoticeRequest.Volume flight =
        new NoticeRequest.Volume(
            List.of("51°43'28.6152\"N 003°12'47.9385\"E"),
            "7.3 km",
            "3741.927 m W84",
            "4186.533 m W84",
            start.toString(),
            start.plusSeconds(600).toString(),
            List.of(
                start.plusNanos(3_419_268_000L) + " 51.712839465 N 3.183746592 E 3902.718 m W84",
                start.plusNanos(97_583_164_000L) + " 51.738465192 N 3.229183746 E 4073.641 m W84"));
    NoticeRequest.Volume area =
        tenMinuteVolume(
            List.of(
                "33.481926357 S 71.739284615 W",
                "33.527364819 S 71.648391527 W",
                "33.463718294 S 71.682937451 W"),
            null,
            "15347 ft STD",
            "16653 ft STD",
            baseTime.plusNanos(29_471_826_000L));
    return NoticeRequest.Declare.builder("training")
        .label("OSPREY 19 YANKEE")
        .volumes(List.of(flight, area))
        .build();
  }

  private static NoticeRequest.Declare noticeRequest(
      String label, NoticeRequest.Volume... volumes) {
    return NoticeRequest.Declare.builder("transit").label(label).volumes(List.of(volumes)).build();
  }

  private static NoticeRequest.Volume tenMinuteVolume(
      String position, String radius, String floor, String ceiling, Instant start) {
    return tenMinuteVolume(List.of(position), radius, floor, ceiling, start);
  }

  /** Returns a volume that lasts ten minutes from {@code start}. */
  private static NoticeRequest.Volume tenMinuteVolume(
      List<String> outline, @Nullable String radius, String floor, String ceiling, Instant start) {
    return new NoticeRequest.Volume(
        outline, radius, floor, ceiling, start.toString(), start.plusSeconds(600).toString(), null);
  }

  private static CanaryScanner.ScanResult scanFile(CanaryScanner scanner, Path file)
      throws IOException {
    CanaryScanner.ScanResult found = new CanaryScanner.ScanResult();
    scanner.scan(file, String.valueOf(file.getFileName()), found);
    return found;
  }

  private static CanaryScanner.ScanResult scanFolder(CanaryScanner scanner, Path root)
      throws IOException {
    CanaryScanner.ScanResult found = new CanaryScanner.ScanResult();
    LiveFolder.contents(root)
        .forEach((file, bytes) -> scanner.scan(bytes, root.relativize(file).toString(), found));
    return found;
  }

  /**
   * Searches for secret values in the response of every GET operation in South's OpenAPI document.
   * An operation with a path parameter is called once for each item that South lists.
   */
  private static CanaryScanner.ScanResult scanApi(CanaryScanner scanner, DumpableNodeHandle south)
      throws Exception {
    Map<String, String> urlsByPath = new TreeMap<>();
    List<String> templates = new ArrayList<>();
    south
        .getJson("/line/v1/openapi.json")
        .get("paths")
        .properties()
        .forEach(path -> {
          JsonNode get = path.getValue().get("get");
          if (get != null && path.getKey().contains("{")) {
            templates.add(path.getKey());
          } else if (get != null) {
            boolean past = path.getKey().endsWith("/past");
            urlsByPath.put(
                path.getKey(),
                path.getKey()
                    + (past ? "?at=" + Instant.now() : queryStringForAllItems(get.toString())));
          }
        });
    List<String> paths = new ArrayList<>(urlsByPath.values());
    paths.addAll(List.of("/metrics", "/line/v1/openapi.json", "/peer/v1/record/checkpoint"));
    for (String template : templates) {
      String prefix = template.replaceAll("/[{].*", "");
      if (prefix.endsWith("/evidence") || prefix.endsWith("/sealed-files")) {
        // These operations serve or describe files in South's folder, which is scanned separately,
        // and there is no list of them.
        continue;
      }
      if (prefix.endsWith("/items")) {
        // This operation finds the incident or case that contains an item, and this line has
        // neither.
        continue;
      }
      if (prefix.endsWith("/days")) {
        paths.add(prefix + "/" + LocalDate.now(ZoneOffset.UTC));
        continue;
      }
      if (prefix.endsWith("/report")) {
        paths.add(template.replaceFirst("[{].*?[}]", "today"));
        continue;
      }
      if (prefix.endsWith("/floods")) {
        for (JsonNode flood : south.getJson("/line/v1/open-items").get("floods")) {
          paths.add(prefix + "/" + flood.get("key").asString());
        }
        continue;
      }
      String list = prefix.endsWith("/prove") ? "/line/v1/record/entries" : prefix;
      for (JsonNode each : south.getJson(Objects.requireNonNull(urlsByPath.get(list), template))) {
        paths.add(template.replaceFirst("[{].*?[}]", pathParameterValue(each, template)));
      }
    }
    CanaryScanner.ScanResult found = new CanaryScanner.ScanResult();
    for (String path : paths) {
      scanner.scan(south.get(path), path, found);
    }
    // The scan must have covered at least every list, each of the three notices, and two operations
    // for each entry of the record.
    int entries = south.getJson("/line/v1/record/entries?limit=1000").size();
    assertThat(paths).hasSizeGreaterThan(urlsByPath.size() + 3 + 2 * entries);
    return found;
  }

  /**
   * Returns the value that identifies the given JSON item in the path parameter of a URL template.
   */
  private static String pathParameterValue(JsonNode item, String template) {
    String parameter = template.replaceAll("^.*?[{]|[}].*$", "");
    return Stream.of(parameter, "id", "entity", "reference")
        .map(item::get)
        .filter(Objects::nonNull)
        .findFirst()
        .orElseThrow(() -> new AssertionError(template + " of " + item))
        .asString();
  }

  /** Returns the query string that makes the operation return as many items as possible. */
  private static String queryStringForAllItems(String operationJson) {
    return (operationJson.contains("\"all\"") ? "?all=true" : "")
        + (operationJson.contains("\"limit\"") ? "?limit=1000" : "");
  }
}
