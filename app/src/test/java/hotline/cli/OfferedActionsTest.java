package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.view.DisputeGround;
import hotline.api.view.LineAction;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.api.view.Views;
import hotline.console.Console;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares what the pages of real nodes offer, allow and refuse with what the nodes then accept,
 * for every combination of the parties' statuses.
 */
@GateTest
class OfferedActionsTest {
  private static final Views.Condition ONLY_PATROLS =
      new Views.Condition("", List.of(new Views.Condition.Rule("patrol", null, null, null, null)));

  private enum Stance {
    OPEN,
    SUSPENDED,
    CONDITIONAL
  }

  @TempDir private Path folder;

  /** The nodes of the line. The test reads the pages of the first. */
  private List<LineApi> parties = List.of();

  private @Nullable Console console;
  private int flightCount;

  @Test
  void lineOfTwo() throws IOException {
    try (TwoPartyLine line = new TwoPartyLine(folder)) {
      start(line);
      checkEveryCombination();
    }
  }

  @Test
  void lineOfThree() throws IOException {
    try (ThreePartyLine line = new ThreePartyLine(folder)) {
      line.found();
      parties = Stream.of("north", "south", "east").map(line::api).toList();
      checkEveryCombination();

      String stop =
          accepted(
              parties.get(1),
              new MessageRequest.Stop(List.of("east"), null, null, null, null, null, null, null));
      LineNodes.running()
          .waitUntil(
              () -> parties.stream().allMatch(each -> each.messages().message(stop).isPresent()),
              () -> "the STOP");
      assertThat(page("/messages/" + stop))
          .contains("STOP from South to East", "not addressed to you")
          .doesNotContain(stop + "/answer", stop + "/accept");
      assertThat(page("/messages")).contains("To: East.");

      String offer =
          accepted(parties.get(1), new StatusRequest.Offer(null, "Reopen.", 600, null, null));
      assertThat(page("/status")).contains("value=\"accept\"");
      accepted(reader(), new StatusRequest.Decide(offer, StatusRequest.Verb.ACCEPT, null));
      assertThat(page("/status")).contains("value=\"refuse\"").doesNotContain("value=\"accept\"");
      accepted(reader(), new StatusRequest.Decide(offer, StatusRequest.Verb.REFUSE, "No."));
    }
  }

  @Test
  void suspensionOfOneCategoryBlocksOnlyItsFlights() throws IOException {
    try (TwoPartyLine line = new TwoPartyLine(folder)) {
      start(line);
      String patrol = declare(reader(), "patrol");
      String transit = declare(reader(), "transit");
      accepted(
          parties.get(1),
          new StatusRequest.State(
              PartyState.SUSPENDED, null, null, "", new Views.Scope(null, "patrol"), null));
      assertThat(grantOnPage(LineAction.DECLARE)).isEqualTo("PARTLY");
      assertThat(checkFlight(patrol)).isFalse();
      assertThat(checkFlight(transit)).isTrue();
      checkMessages(declare(reader(), "transit"), declare(parties.get(1), "transit"));
    }
  }

  @Test
  void urgentProfile() throws IOException {
    try (TwoPartyLine line = new TwoPartyLine(folder)) {
      Files.writeString(
          line.northData.resolve("hotline.toml"),
          "[profiles]\nsouth = 'urgent'\n",
          StandardOpenOption.APPEND);
      start(line);
      parties = List.of(reader());
      assertThat(checkFlight(declare(reader(), "transit"))).isTrue();
      checkMessages();
      checkStatusActions();
      assertThat(grantOnPage(LineAction.TEXT)).isEqualTo("NO");
      declare(reader(), "transit");
      assertThat(page("/flights")).contains("not checked");
      assertThat(page("/paper")).doesNotContain("Code of our record");
    }
  }

  @Test
  @RealTime
  void declarationDuringAReloadIsNeverBlamedOnTheDisk() throws Exception {
    try (TwoPartyLine line = new TwoPartyLine(folder)) {
      start(line);
      var reloads =
          CompletableFuture.runAsync(
              () -> IntStream.range(0, 4).forEach(_ -> line.reloadNode(line.southData)));
      Set<String> codes = new HashSet<>();
      LineNodes.running()
          .waitUntil(
              () -> {
                codes.add(parties.get(1).submit(flight("transit", Duration.ofHours(3))).code());
                return reloads.isDone();
              },
              () -> "the reloads");
      reloads.get();
      assertThat(codes).isNotEmpty().doesNotContain(RefusalCodes.DISK);
    }
  }

  @Test
  void moveShortlyBeforeTheStartDoesNotMakeAFlightLate() throws IOException {
    try (ThreePartyLine line = new ThreePartyLine(folder)) {
      line.found();
      parties = List.of(line.api("north"), line.api("south"));
      String moved = declare(reader(), "transit");
      String advanced = declare(reader(), "transit");
      accepted(
          reader(),
          NoticeRequest.Declare.builder("transit")
              .entity(advanced)
              .volumes(flight("transit", Duration.ofMinutes(1)).volumes())
              .build());
      line.clockOffset = Duration.ofMinutes(179);
      accepted(reader(), new NoticeRequest.Shift(moved, 1_000L, null, null, null, null));
      for (LineApi party : parties) {
        assertThat(party.notices().notice(moved).orElseThrow().late()).isFalse();
        assertThat(party.notices().notice(advanced).orElseThrow().late()).isTrue();
      }
    }
  }

  private void start(TwoPartyLine line) throws IOException {
    parties = List.of(line.startNode(line.northData).api(), line.startNode(line.southData).api());
    line.agreeOnFirstTerms();
  }

  private void checkEveryCombination() {
    String theirs = declare(parties.get(1), "transit");
    List<Stance> stances = List.of(Stance.values());
    int combinations = (int) Math.pow(stances.size(), parties.size());
    List<String> planned =
        Stream.generate(() -> declare(reader(), "transit")).limit(combinations).toList();
    String flying = declare(reader(), "transit");
    accepted(reader(), new NoticeRequest.ChangeState(flying, NoticeStatus.ACTIVATED, null));
    Set<Boolean> outcomes = new HashSet<>();
    for (int combination = 0; combination < combinations; combination++) {
      int digits = combination;
      for (LineApi party : parties) {
        accepted(party, status(stances.get(digits % stances.size())));
        digits /= stances.size();
      }
      boolean declares = agree(allows(LineAction.DECLARE), flight("transit", Duration.ofHours(3)));
      outcomes.add(declares);
      assertThat(page("/notices/new").contains("The line now refuses")).isNotEqualTo(declares);
      assertThat(checkFlight(planned.get(combination))).isEqualTo(allows(LineAction.ACTIVATE));
      assertThat(
              agree(
                  page("/notices/" + flying).contains(flying + "/shift"),
                  new NoticeRequest.Shift(
                      flying, combination % 2 == 0 ? 1_000L : -1_000L, null, null, null, null)))
          .isEqualTo(allows(LineAction.MOVE));
      assertThat(
              agree(
                  page("/notices/" + theirs).contains("name=\"ground\""),
                  new NoticeRequest.Dispute(theirs, DisputeGround.OTHER, "Why?", null)))
          .isEqualTo(allows(LineAction.DISPUTE));
      checkMessages(flying, theirs);
      checkStatusActions();
    }
    assertThat(outcomes).containsExactlyInAnyOrder(true, false);
  }

  /**
   * Checks the actions on the page of a planned flight, and returns whether it could be started.
   */
  private boolean checkFlight(String entity) {
    String page = page("/notices/" + entity);
    agree(
        page.contains(entity + "/shift"),
        new NoticeRequest.Shift(entity, 1_000L, null, null, null, null));
    boolean starts =
        agree(
            page.contains("value=\"ACTIVATED\""),
            new NoticeRequest.ChangeState(entity, NoticeStatus.ACTIVATED, null));
    agree(
        page.contains("value=\"ENDED\""),
        new NoticeRequest.ChangeState(entity, NoticeStatus.ENDED, null));
    return starts;
  }

  /** Sends each kind of message. A CONFLICT names the given flights. */
  private void checkMessages(String... flights) {
    String buttons = page("/messages");
    for (MessageKind kind : MessageKind.values()) {
      boolean isSent =
          agree(
              buttons.contains("name=\"kind\" value=\"" + kind.word()),
              new MessageRequest.Send(
                  kind,
                  List.of(),
                  "Text " + flightCount,
                  null,
                  null,
                  null,
                  null,
                  kind == MessageKind.CONFLICT ? List.of(flights) : List.of(),
                  null,
                  null,
                  null,
                  null));
      assertThat(page("/messages/new", Map.of("kind", List.of(kind.word()))))
          .as("the form for %s", kind)
          .contains("<option value=\"" + (isSent ? kind.word() : "") + "\" selected");
      assertThat(isSent)
          .isEqualTo(
              kind.raisesAlarm()
                  || kind == MessageKind.LINE_CHECK
                  || allows(LineAction.valueOf(kind.name())));
    }
  }

  private void checkStatusActions() {
    String page = page("/status");
    if (page.contains("action=\"/act/offers\"")) {
      String offer = accepted(reader(), new StatusRequest.Offer(null, "Reopen.", 600, null, null));
      accepted(reader(), new StatusRequest.Decide(offer, StatusRequest.Verb.WITHDRAW, null));
    }
    agree(page.contains("value=\"SUSPENDED\""), status(Stance.SUSPENDED));
  }

  private boolean allows(LineAction action) {
    return !grantOnPage(action).equals("NO");
  }

  private String grantOnPage(LineAction action) {
    return Pattern.compile("data-grant=\"(\\w+)\" data-actions=\"[^\"]*" + action)
        .matcher(page("/status").split("id=\"mn\"", 2)[1])
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  /**
   * Asserts that the node accepts a request exactly if the page offered it, and returns whether it
   * did.
   */
  private boolean agree(boolean isOffered, Request request) {
    Reply reply = reader().submit(request);
    assertThat(reply.done())
        .as(() -> request + ": " + reply + " under " + reader().line().parties())
        .isEqualTo(isOffered);
    return reply.done();
  }

  /** Submits a request that must succeed, waits until every node has it, and returns its id. */
  private String accepted(LineApi party, Request request) {
    Reply reply = party.submit(request);
    assertThat(reply.done()).as("%s: %s", request, reply).isTrue();
    LineNodes.running().waitUntil(() -> party.line().outbox().waiting() == 0, () -> "the entry");
    long size = party.line().record().size();
    LineNodes.running()
        .waitUntil(
            () -> parties.stream().allMatch(each -> each.line().record().size() >= size),
            () -> "the copies");
    return String.valueOf(reply.id());
  }

  private String declare(LineApi party, String category) {
    NoticeRequest.Declare flight = flight(category, Duration.ofHours(3));
    accepted(party, flight);
    return party.notices().notices(false).stream()
        .filter(each -> Objects.equals(each.label(), flight.label()))
        .findFirst()
        .orElseThrow()
        .entity();
  }

  /** Returns a flight at a place of its own, so that no conflict makes it movable. */
  private NoticeRequest.Declare flight(String category, Duration lead) {
    flightCount++;
    Instant start = LineNodes.running().clock().instant().plus(lead);
    var volume =
        new NoticeRequest.Volume(
            List.of("47 N " + (2 * flightCount % 180) + " E"),
            "5 NM",
            "FL100",
            "FL120",
            start.toString(),
            start.plusSeconds(600).toString(),
            null);
    return NoticeRequest.Declare.builder(category)
        .label("T" + flightCount)
        .volumes(List.of(volume))
        .build();
  }

  private static StatusRequest.State status(Stance stance) {
    return new StatusRequest.State(
        stance == Stance.SUSPENDED ? PartyState.SUSPENDED : PartyState.IN_FORCE,
        null,
        stance == Stance.CONDITIONAL ? ONLY_PATROLS : null,
        "");
  }

  private LineApi reader() {
    return parties.getFirst();
  }

  private String page(String path) {
    return page(path, Map.of());
  }

  private String page(String path, Map<String, List<String>> query) {
    if (console == null) {
      console = new Console(reader());
    }
    String html =
        new String(
            console
                .renderPage(new Pages.Request("GET", path, query, Map.of(), "0", Map.of()))
                .body(),
            StandardCharsets.UTF_8);
    return html.substring(html.indexOf("<main")).replaceAll("</?bdi[^>]*>", "");
  }
}
