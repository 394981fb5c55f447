package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.access.Rights;
import hotline.api.auth.Role;
import hotline.api.auth.Visitor;
import hotline.api.page.Pages;
import hotline.api.query.CaseworkApi;
import hotline.api.query.FlightAttentionApi.PastFlight;
import hotline.api.query.GuidanceApi;
import hotline.api.view.BoundaryViews;
import hotline.api.view.FlightViews;
import hotline.api.view.KeepOutViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.StripViews.StripState;
import hotline.api.view.Views;
import hotline.api.view.traffic.PositionViews;
import hotline.node.web.LineServer;
import hotline.testkit.GateTest;
import hotline.text.Sentence;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests the rights of every role for every API call and every form, in both incidents and cases.
 */
class RightsTest {
  /**
   * The expected rights, written independently of the code. In the row {@code file}, the roles
   * depend on whether the item belongs to an incident or a case. The row {@code machine} requires
   * the API token rather than a role.
   */
  private static final String EXPECTED_RIGHTS_TABLE =
      """
      officer supervisor: stop urgent todo/accept todo/acknowledge messages/*/accept floods/*/accept messages/*/displayed alerts/accept proximity/*/accept undeclared-flights/*/accept watch/*/sounding
      officer supervisor: messages messages/*/answer messages/*/lift messages/*/hand-off alerts/*/* proximity/switch boundary-switches
      officer supervisor: messages/*/details keep-out keep-outs/*/change keep-outs/*/checking
      officer supervisor: calls calls/*/answer calls/*/decline calls/*/hang-up calls/*/summaries
      supervisor working-group investigator: calls/*/attach
      officer supervisor: notices notices/** strips/* disputes import import/* points points/* stick
      officer supervisor: plan plan/*/apply plan/*/unable past-flights/end pilot-instructions/confirm conflicts/*/arrangement arrangements/*/*
      officer supervisor: third-parties/*/reach relays waiting-items/*/seen
      officer supervisor: watch/*/take watch/*/handover
      officer supervisor administrator: connectors/*/test
      supervisor administrator: layers layers/*/revoke
      interpreter: translations/* phrases reviews
      supervisor: positions/* status offers offers/** terms terms/** rules/**
      supervisor working-group investigator: incidents warnings/*/close breaches breaches/** claims evidence/** evidence
      officer supervisor working-group investigator: incidents/from incidents/from-event
      supervisor working-group: cases
      file: incidents/*/* cases/*/* items/*/* dues/*/*
      officer supervisor interpreter working-group investigator administrator viewer: keep-out/preview check language key keys/requests
      machine: keys tickets host/sequencer feeds/*/run
      """;

  private static final String INCIDENT_ROLES = "supervisor working-group investigator";
  private static final String CASE_ROLES = "supervisor working-group";

  /** The ids of an incident, of a fact and an action item in it, and of an unattached claim. */
  private static final List<String> INCIDENT_ITEM_IDS =
      List.of(
          "I-KQWM", Samples.statementId(212), Samples.statementId(220), Samples.statementId(240));

  /**
   * The ids of a case, of a proposal and an action item in it, and of an item unknown to the node.
   */
  private static final List<String> CASE_ITEM_IDS =
      List.of("W-TRBD", Samples.statementId(160), Samples.statementId(161), "01".repeat(32));

  private static final List<String> PAGE_PATHS =
      List.of(
          "/",
          "/status",
          "/terms",
          "/terms/draft",
          "/watch",
          "/notices/new",
          "/notices/import",
          "/flights/past",
          "/points",
          "/messages/new",
          "/keep-out",
          "/traffic",
          "/encounters",
          "/report",
          "/report/repeat",
          "/incidents",
          "/incidents/I-KQWM",
          "/group",
          "/group/W-TRBD",
          "/breaches",
          "/record",
          "/third",
          "/connectors",
          "/layers",
          "/stick",
          "/plan",
          "/phrases");

  private static final Pattern INCIDENT_OR_CASE_PATH_PATTERN =
      Pattern.compile("(incidents|cases|items|dues)/[^/]+/(.+)");
  private static final Pattern FORM_ACTION_PATTERN = Pattern.compile("action=\"/act/([^\"#]+)");
  @TempDir private Path folder;
  private final FakeLine line = new FakeLine();
  private final Console console = new Console(line);

  /**
   * Expands a path that refers to an incident, a case or an item into one path for each sample id.
   */
  private static Stream<String> expandForEachSampleId(String path) {
    Matcher in = INCIDENT_OR_CASE_PATH_PATTERN.matcher(path);
    return in.matches()
        ? Stream.concat(INCIDENT_ITEM_IDS.stream(), CASE_ITEM_IDS.stream())
            .map(name -> in.group(1) + "/" + name + "/" + in.group(2))
        : Stream.of(path);
  }

  /** Returns the path of every POST operation in the OpenAPI document. */
  private Set<String> apiPostPaths() throws Exception {
    JsonNode paths = JsonMapper.shared().readTree(fetchOpenApiDocument()).get("paths");
    Set<String> all = new TreeSet<>();
    for (String path : paths.propertyNames()) {
      if (paths.get(path).has("post")) {
        String named = path.substring("/line/v1/".length()).replace("{post}", "ops");
        expandForEachSampleId(named.replaceAll("\\{[a-z]+\\}", "7")).forEach(all::add);
      }
    }
    assertThat(all).hasSizeGreaterThan(150);
    return all;
  }

  private byte[] fetchOpenApiDocument() throws Exception {
    try (LineServer server = SamplePageServer.startServer(line, folder, 0);
        HttpClient client = HttpClient.newHttpClient()) {
      URI address = URI.create(server.baseUrl() + "/line/v1/openapi.json");
      return client
          .send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofByteArray())
          .body();
    }
  }

  /** Returns the action of every form on every page, as rendered for roles that may submit it. */
  private Set<String> renderedFormActions() throws IOException {
    line.casework.waitingItems.add(
        new CaseworkApi.WaitingItem(
            "7",
            CaseworkApi.WaitingKind.TERMS,
            "south",
            "8",
            "",
            null,
            false,
            CaseworkApi.WaitingStep.ANSWER));
    line.pastFlights.add(new PastFlight("7", "HAWK1", Samples.NOW, NoticeStatus.ACTIVATED, false));
    line.rules = SampleChannel.rulesVersions(2, "");
    line.warnings.add(new Views.Trouble(Samples.NOW, "line-check-south", "Not proven.", true));
    line.warnings.add(
        new Views.Trouble(
            Samples.NOW, "double-used", Sentence.of("warning.double-used", "south", "evidence/1")));
    Sentence agreement = Sentence.of("positions.title");
    var links =
        Stream.of(true, false)
            .map(outgoing ->
                new PositionViews.SharingLink(
                    "south",
                    outgoing,
                    PositionViews.SharingState.RUNNING,
                    agreement,
                    List.of(),
                    null,
                    0,
                    null,
                    List.of()))
            .toList();
    line.sharedTraffic =
        new PositionViews.SharedTraffic(Samples.NOW, links, List.of(), List.of(), null, 0);
    addKeepOutAndInstruction();
    line.strips = List.of(SampleStrips.strip(1, StripState.NOT_SEEN, null));
    line.channelWords.addAll(SampleChannel.zoneSuspensionAndRestoration("No patrols."));
    line.boundaries.counts =
        List.of(
            new BoundaryViews.CrossingCount(
                "rhine", "The Rhine", "south", "north", 0, 0, 0, false, null, null, List.of()));
    line.conflicts.set(0, SampleArrangements.proposedConflict());
    List<String> pages = new ArrayList<>(PAGE_PATHS);
    pages.add("/arrange/" + line.conflicts.getFirst().reference());
    line.messages(100).forEach(each -> pages.add("/messages/" + each.id()));
    line.notices(true).forEach(each -> pages.add("/notices/" + each.entity()));
    line.alerts(true).forEach(each -> pages.add("/alerts/" + each.number()));
    Set<String> all = new TreeSet<>();
    for (Role role : List.of(Role.SUPERVISOR, Role.INTERPRETER)) {
      for (String page : pages) {
        byte[] body =
            console
                .renderPage(
                    new Pages.Request(
                        "GET",
                        page,
                        Map.of(),
                        Map.of(),
                        new byte[0],
                        "token",
                        Map.of(),
                        visitorWithRole(role)))
                .body();
        FORM_ACTION_PATTERN
            .matcher(new String(body, StandardCharsets.UTF_8))
            .results()
            .flatMap(form -> expandForEachSampleId(form.group(1)))
            .forEach(all::add);
      }
    }
    all.add("check"); // Only check.js sends it.
    Set<String> prefixes = new TreeSet<>();
    all.forEach(path -> prefixes.add(path.replaceAll("/.*", "")));
    assertThat(prefixes)
        .as("the rendered forms cover every form action in the sources")
        .isEqualTo(formActionPrefixesInSources());
    return all;
  }

  /** Lists a keep-out that is no longer checked, and an instruction for a pilot. */
  private void addKeepOutAndInstruction() {
    FlightViews.Notice flight = line.notices(true).getFirst();
    Sentence words = Sentence.of("keep-out.name");
    var area =
        new KeepOutViews.KeepOutArea(
            KeepOutViews.KeepOutShape.CIRCLE,
            List.of(47_000_000_000L, 8_000_000_000L),
            9_260_000L,
            flight.band(),
            Samples.NOW,
            null,
            null,
            words,
            KeepOutViews.KeepOutLabel.EMPTY);
    line.keepOuts.add(
        new KeepOutViews.KeepOut(
            "7",
            "south",
            false,
            Samples.NOW,
            null,
            area,
            List.of(),
            KeepOutViews.KeepOutPeriod.CURRENT,
            KeepOutViews.KeepOutCheck.STOPPED,
            "duty",
            null,
            null,
            words,
            false));
    line.pilotInstructions.add(
        new GuidanceApi.PilotInstruction("7", flight.entity(), "NOR1", words, null, false, words));
  }

  private static Set<String> formActionPrefixesInSources() throws IOException {
    Set<String> all = new TreeSet<>();
    Pattern form = Pattern.compile("\"/act/([a-z-]+)");
    try (Stream<Path> files = Files.walk(Path.of("src/main"))) {
      for (Path file : files.filter(each -> each.toString().matches(".*\\.(java|jte)")).toList()) {
        String source = Files.readString(file);
        form.matcher(source).results().forEach(each -> all.add(each.group(1)));
        TemplateFormsTest.endpointsMentionedIn(source)
            .forEach(endpoint -> all.add(endpoint.path().split("/", -1)[1]));
      }
    }
    return all;
  }

  /** Returns the names of the roles that the table allows to use this path. */
  private static List<String> allowedRoles(String path) {
    for (String row : EXPECTED_RIGHTS_TABLE.lines().toList()) {
      String[] columns = row.split(": ", -1);
      for (String pattern : columns[1].split(" ", -1)) {
        if (path.matches(pattern.replace("**", ".+").replaceAll("(?<!\\.)\\*", "[^/]+"))) {
          String file =
              INCIDENT_ITEM_IDS.stream().anyMatch(path::contains) ? INCIDENT_ROLES : CASE_ROLES;
          return List.of((columns[0].equals("file") ? file : columns[0]).split(" ", -1));
        }
      }
    }
    throw new AssertionError("not in the table: " + path);
  }

  private static Visitor visitorWithRole(Role role) {
    return Visitor.of(role == Role.OFFICER ? "M. Okafor" : "O. " + role.displayName(), role, false);
  }

  @GateTest
  @Test
  void everyRoleHasExactlyTheRightsInTheTable() throws Exception {
    for (String path : apiPostPaths()) {
      assertOnlyAllowedRolesPass(
          "/line/v1/" + path,
          allowedRoles(path),
          role ->
              Rights.findDenial(
                  visitorWithRole(role),
                  new Rights.AttemptedAction(List.of(path.split("/", -1)), _ -> ""),
                  line));
    }
    for (String path : renderedFormActions()) {
      assertOnlyAllowedRolesPass(
          "/act/" + path,
          allowedRoles(path),
          role -> console.findDenial(formRequest("/act/" + path, role)));
    }
    for (String unknownPath :
        List.of("/", "/act", "/act/", "/act/nothing", "/status", "/act/URGENT")) {
      assertThat(console.findDenial(formRequest(unknownPath, Role.SUPERVISOR)))
          .as(unknownPath)
          .contains(Rights.Denial.UNKNOWN_ACTION);
    }
  }

  private static Pages.Request formRequest(String path, Role role) {
    return new Pages.Request(
        "POST", path, Map.of(), Map.of(), new byte[0], "token", Map.of(), visitorWithRole(role));
  }

  private static void assertOnlyAllowedRolesPass(
      String what, List<String> allowed, Function<Role, Optional<Rights.Denial>> refusal) {
    for (Role role : Role.values()) {
      assertThat(refusal.apply(role).map(Rights.Denial::code))
          .as("%s %s", role, what)
          .isEqualTo(
              allowed.contains(role.displayName())
                  ? Optional.empty()
                  : Optional.of(allowed.contains("machine") ? "unknown" : "not-your-role"));
    }
  }

  /**
   * The right to send a message depends on its content, and an expired sign-in never blocks a STOP.
   */
  @Test
  void translationNeedsAnInterpreterAndStopSurvivesAnExpiredSignIn() {
    assertThat(rolesAllowedToSend(Map.of("kind", "TEXT"), false))
        .containsExactly(Role.OFFICER, Role.SUPERVISOR);
    assertThat(rolesAllowedToSend(Map.of("kind", "TEXT", "translates", "00"), false))
        .containsExactly(Role.INTERPRETER);
    assertThat(rolesAllowedToSend(Map.of("kind", "TEXT"), true)).isEmpty();
    assertThat(rolesAllowedToSend(Map.of("kind", "stop"), true))
        .containsExactly(Role.OFFICER, Role.SUPERVISOR);
  }

  private List<Role> rolesAllowedToSend(Map<String, String> message, boolean lapsed) {
    Rights.AttemptedAction send =
        new Rights.AttemptedAction(List.of("messages"), name -> message.getOrDefault(name, ""));
    return Stream.of(Role.values())
        .filter(role -> Rights.findDenial(Visitor.of("Anna", role, lapsed), send, line).isEmpty())
        .toList();
  }
}
