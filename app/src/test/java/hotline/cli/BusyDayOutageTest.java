package hotline.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.query.TodoItem;
import hotline.api.request.BreachRequest;
import hotline.api.request.CallRequest;
import hotline.api.request.CaseRequest;
import hotline.api.request.IncidentRequest;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.request.WatchRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.node.keys.SecretFiles;
import hotline.node.wiring.Node;
import hotline.testkit.Await;
import hotline.testkit.GateTest;
import hotline.testkit.RealTime;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that a STOP is rendered, paged and acknowledged at South while its record cannot be read
 * and its list holds other work. The tests share one line, so the work accumulates.
 */
@GateTest
@RealTime
class BusyDayOutageTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(12);
  private static final String BANNER = "alarm-title";
  private static final List<String> pages = new CopyOnWriteArrayList<>();

  @TempDir static Path folder;
  private static TwoPartyLine line;
  private static LineApi north;
  private static LineApi south;
  private static Node southNode;
  private static HttpServer pager;
  private static HttpClient http;
  private static String cookie;
  private static String csrf;

  /** What happens before the outage. */
  enum Situation {
    OPEN_QUESTION,
    UNREAD_TEXT,
    OWN_QUESTION,
    REFUSED_QUESTION,
    LINE_CHECK,
    WARNING_ENTERED_LATER,
    CONFLICT,
    ACTIVE_FLIGHTS_IN_CONFLICT,
    WARNING_ABOUT_A_FLIGHT,
    REQUEST_TO_MOVE,
    CONTINGENT_FLIGHT,
    KEEP_OUT_OVER_OUR_FLIGHT,
    OWN_KEEP_OUT,
    RINGING_CALL,
    OWN_CALL,
    INCIDENT,
    BREACH_CLAIM,
    CASE,
    HANDOVER,
    OTHER_PARTY_SUSPENDED,
    OFFER,
    BOTH_SUSPENDED,
    ALL_WITH_STALLED_RECORD,
    ALL_WITH_CLOSED_RECORD
  }

  @BeforeAll
  static void startLine() throws Exception {
    line = new TwoPartyLine(folder);
    pager = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    startPager();
    north = line.startNode(line.northData).api();
    southNode = line.startNode(line.southData);
    south = southNode.api();
    line.agreeOnFirstTerms();
    http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    HttpRequest.Builder link =
        HttpRequest.newBuilder(URI.create(southNode.pageLink()))
            .header("Origin", southNode.address())
            .POST(BodyPublishers.noBody());
    cookie = fetch(link).headers().firstValue("Set-Cookie").orElseThrow().replaceFirst(";.*", "");
    csrf =
        fetch(page("/messages"))
            .body()
            .replaceFirst("(?s).*?name=\"csrf\" value=\"([^\"]+)\".*", "$1");
    submit(south, new WatchRequest.Take("duty", "Ann"));
  }

  private static void startPager() throws IOException {
    pager.createContext(
        "/",
        exchange -> {
          pages.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
          exchange.sendResponseHeaders(204, -1);
          exchange.close();
        });
    pager.start();
    SecretFiles.replace(
        line.southData.resolve("pager.secret"), "whsec_MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3");
    Files.writeString(
        line.southData.resolve("hotline.toml"),
        """

        [connectors.pager]
        kind = "webhook"
        url = "http://127.0.0.1:%d/"
        secret-file = "pager.secret"
        alarms = ["stop", "warning", "question", "conflict", "call", "suspension", "other"]
        after = "0s"
        """
            .formatted(pager.getAddress().getPort()),
        StandardOpenOption.APPEND);
  }

  @AfterAll
  static void stopLine() throws IOException {
    http.shutdownNow();
    line.close();
    pager.stop(0);
  }

  @ParameterizedTest
  @EnumSource
  void stopIsRenderedPagedAndAcknowledged(Situation situation) throws Exception {
    arrange(situation);
    awaitSettled();
    // The list keeps these items while their rules wait for the record.
    var _ = south.todo().todoItems();
    RecordOutage outage =
        switch (situation) {
          case ALL_WITH_STALLED_RECORD -> RecordOutage.STALLED;
          case ALL_WITH_CLOSED_RECORD -> RecordOutage.CLOSED;
          default -> RecordOutage.LOCKED;
        };
    String stop;
    try (Closeable _ = outage.begin(line, southNode, line.southData)) {
      stop = send(north, MessageKind.STOP);
      witness(stop);
    }
    String lifting = submit(north, new MessageRequest.Lift(stop));
    await(
        () -> south.submit(new MessageRequest.Accept(lifting, "duty", "")).done(),
        "the lifting is acknowledged");
  }

  /** Requires a STOP on the event stream and at the pager, and acknowledges it with its form. */
  private static void witness(String stop) throws Exception {
    String item = TodoItem.MESSAGE_ID_PREFIX + stop;
    AtomicReference<String> alarms = new AtomicReference<>("");
    HttpClient client = HttpClient.newHttpClient();
    try {
      Stream<String> events =
          client.send(page("/events").timeout(TIMEOUT).build(), BodyHandlers.ofLines()).body();
      var _ =
          CompletableFuture.runAsync(
              () -> events.filter(each -> each.matches("(?s)data: ?\".*")).forEach(alarms::set),
              Thread::startVirtualThread);
      await(() -> alarms.get().contains(BANNER) && alarms.get().contains(item), "it is rendered");
      await(
          () -> pages.stream().anyMatch(e -> e.contains("alarm.raised") && e.contains(stop)),
          "it is paged");
      HttpRequest.Builder form =
          page("/act/todo/accept")
              .header("Origin", southNode.address())
              .header("Content-Type", "application/x-www-form-urlencoded")
              .POST(BodyPublishers.ofString("csrf=" + csrf + "&post=duty&item=" + item));
      assertThat(fetch(form).statusCode()).isEqualTo(303);
      await(
          () -> north.messages().message(stop).orElseThrow().delivery().accepted() != null,
          "North has the acknowledgement");
      await(() -> !alarms.get().contains(BANNER), "the banner has gone");
    } finally {
      client.shutdownNow();
    }
  }

  private static void arrange(Situation situation) throws Exception {
    String from = minutesFromNow(-3);
    String to = minutesFromNow(-2);
    switch (situation) {
      case OPEN_QUESTION -> send(north, MessageKind.QUERY);
      case UNREAD_TEXT -> send(north, MessageKind.TEXT);
      case OWN_QUESTION -> send(south, MessageKind.QUERY);
      case REFUSED_QUESTION -> {
        String question = send(south, MessageKind.QUERY);
        awaitSettled();
        submit(north, new MessageRequest.Answer(question, AnswerWord.NEGATIVE, "Not ours."));
      }
      case LINE_CHECK -> send(north, MessageKind.LINE_CHECK);
      case WARNING_ENTERED_LATER ->
          submit(
              north,
              new MessageRequest.Send(
                  MessageKind.WARNING,
                  List.of(),
                  "By telephone.",
                  "en",
                  null,
                  null,
                  null,
                  List.of(),
                  null,
                  from,
                  null,
                  false));
      case CONFLICT -> {
        declare(north, "47 N 7 E");
        declare(south, "47 N 7 E");
        await(
            () ->
                south.todo().todoItems().stream()
                    .anyMatch(e -> String.valueOf(e.key()).startsWith("conflict:")),
            "the conflict is listed");
      }
      case ACTIVE_FLIGHTS_IN_CONFLICT -> {
        activate(north, "46 N 7 E");
        activate(south, "46 N 7 E");
      }
      case WARNING_ABOUT_A_FLIGHT -> sendAbout(MessageKind.WARNING, declare(south, "45 N 7 E"));
      case REQUEST_TO_MOVE ->
          sendAbout(MessageKind.CONFLICT, declare(north, "44 N 7 E"), declare(south, "44 N 7 E"));
      case CONTINGENT_FLIGHT -> {
        declare(south, "43 N 7 E");
        String flight = activate(north, "43 N 7 E");
        submit(north, new NoticeRequest.ChangeState(flight, NoticeStatus.CONTINGENT));
      }
      case KEEP_OUT_OVER_OUR_FLIGHT -> {
        activate(south, "42 N 7 E");
        String keepOut = sendKeepOut(north, "42 N 7 E");
        await(
            () -> south.submit(new MessageRequest.Accept(keepOut, "duty", "")).done(),
            "the keep-out is acknowledged");
      }
      case OWN_KEEP_OUT -> sendKeepOut(south, "46 N 7 E");
      case RINGING_CALL -> submit(north, new CallRequest.RingParty("south", "duty", "Bo"));
      case OWN_CALL -> {
        south
            .calls()
            .currentCalls()
            .forEach(each -> submit(south, new CallRequest.DeclineCall(each.id())));
        submit(south, new CallRequest.RingParty("north", "duty", "Ann"));
      }
      case INCIDENT ->
          submit(
              north,
              new IncidentRequest.Open("Pass", from, to, null, null, null, "Close.", List.of()));
      case BREACH_CLAIM ->
          submit(
              north,
              new BreachRequest.Claim(
                  "south", 15, null, null, from, to, null, null, null, null, "Late."));
      case CASE ->
          submit(north, new CaseRequest.Open("Buffers", List.of("East"), List.of(), "delegate"));
      case HANDOVER -> submit(south, new WatchRequest.HandOver("duty", "Bo", List.of()));
      case OTHER_PARTY_SUSPENDED -> suspend(north);
      case OFFER -> submit(north, new StatusRequest.Offer(null, "As before.", 600));
      case BOTH_SUSPENDED -> suspend(south);
      case ALL_WITH_STALLED_RECORD, ALL_WITH_CLOSED_RECORD -> {}
    }
  }

  private static void suspend(LineApi party) {
    submit(party, new StatusRequest.State(PartyState.SUSPENDED, null, null, "Near pass."));
  }

  private static String minutesFromNow(int minutes) {
    return Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(60L * minutes).toString();
  }

  /** Declares a flight whose label is its centre without spaces, and returns its ID. */
  private static String declare(LineApi party, String centre) throws Exception {
    String label = centre.replace(" ", "");
    var circle =
        new NoticeRequest.Volume(
            List.of(centre), "5 NM", "FL200", "FL220", minutesFromNow(1), minutesFromNow(30), null);
    submit(
        party,
        NoticeRequest.Declare.builder("transit").label(label).volumes(List.of(circle)).build());
    awaitSettled();
    return party.notices().notices(false).stream()
        .filter(each -> each.own() && label.equals(each.label()))
        .findFirst()
        .orElseThrow()
        .entity();
  }

  private static String activate(LineApi party, String centre) throws Exception {
    String flight = declare(party, centre);
    submit(party, new NoticeRequest.ChangeState(flight, NoticeStatus.ACTIVATED));
    awaitSettled();
    return flight;
  }

  private static String sendKeepOut(LineApi party, String centre) {
    var area =
        new KeepOutRequest.KeepOutVolume(List.of(centre), "9 NM", null, null, null, null, null);
    return submit(party, new KeepOutRequest.SendKeepOut(area, null));
  }

  private static void sendAbout(MessageKind kind, String... flights) {
    submit(
        north,
        new MessageRequest.Send(
            kind, List.of(), "Move.", "en", null, null, null, List.of(flights), null));
  }

  private static String send(LineApi party, MessageKind kind) {
    return submit(party, MessageRequest.Send.toAll(kind, "Now.", "en"));
  }

  private static String submit(LineApi party, Request request) {
    Reply reply = party.submit(request);
    assertThat(reply.done()).as("%s", reply).isTrue();
    return Objects.requireNonNullElse(reply.id(), "");
  }

  private static void awaitSettled() throws Exception {
    await(
        () ->
            south.urgentOnly().isEmpty()
                && north.line().outbox().waiting() + south.line().outbox().waiting() == 0
                && north.line().record().size() == south.line().record().size(),
        "both records have every statement");
  }

  private static void await(Await.Condition<Exception> condition, String description)
      throws Exception {
    Await.atMost(TIMEOUT).until(condition, description);
  }

  private static HttpRequest.Builder page(String path) {
    return HttpRequest.newBuilder(URI.create(southNode.address() + path)).header("Cookie", cookie);
  }

  private static HttpResponse<String> fetch(HttpRequest.Builder request) throws Exception {
    return http.send(request.timeout(TIMEOUT).build(), BodyHandlers.ofString());
  }
}
