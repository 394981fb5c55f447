package hotline.node.web.routes;

import static hotline.node.scenario.PlannerFixture.WEST_POSITION;
import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.node.own.DeclarationKeyStore;
import hotline.node.own.PrivateStore;
import hotline.node.scenario.PlannerFixture;
import hotline.node.scenario.TwoNodes;
import hotline.node.store.NodeDatabase;
import hotline.node.web.http.Problem;
import hotline.record.merkle.Merkle;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Tests that a client can repeat a declaration or a STOP whose response it did not receive. */
@GateTest
class IdempotentRequestsTest {
  private final AtomicLong nowNs = new AtomicLong();
  private TwoNodes line;

  @BeforeEach
  void startLine(@TempDir Path folder) throws IOException {
    line = new TwoNodes(folder).start();
    line.agreeOnTerms();
  }

  @AfterEach
  void stopLine() throws IOException {
    line.close();
  }

  private IdempotentRequests south() {
    return new IdempotentRequests(line.south(), nowNs::get);
  }

  private NoticeRequest.Declare flight(String label) {
    return new PlannerFixture(line).blockNotice(label, WEST_POSITION, 200, 220, 60, 120);
  }

  private List<FlightViews.Notice> recordedFlights() {
    line.waitUntil(() -> line.south().line().outbox().waiting() == 0, "the outbox is empty");
    return line.south().notices().notices(true);
  }

  @Test
  void declarationTakesEffectOnceAcrossAnOutageAndARestart() throws IOException {
    var flight = flight("ONE");
    line.awaitAllEntriesConfirmedAtSouth();
    line.stop(NORTH);
    assertThat(south().submit("a", "k", flight).state()).isEqualTo(Reply.State.QUEUED);
    line.stop(SOUTH);
    line.start(SOUTH);
    assertThat(south().submit("a", "k", flight).state()).isEqualTo(Reply.State.QUEUED);
    line.start(NORTH);
    line.waitUntil(() -> !recordedFlights().isEmpty(), "the flight is recorded");

    Reply repeated = south().submit("a", "k", flight);
    assertThat(repeated.state()).isEqualTo(Reply.State.RECORDED);
    assertThat(recordedFlights())
        .singleElement()
        .satisfies(each -> assertThat(repeated.sentence()).contains(each.reference()));
    assertThat(south().submit("a", "k", flight("OTHER")).code()).isEqualTo("key-reused");
    assertSucceeded(south().submit("b", "k", flight));
    line.waitUntil(() -> recordedFlights().size() == 2, "another caller's flight is recorded");
  }

  @Test
  void concurrentCopiesAndRepeatedAmendmentsTakeEffectOnce() {
    var flight = flight("ONE");
    List<String> codes =
        IntStream.range(0, 8)
            .parallel()
            .mapToObj(_ -> south().submit("a", "k", flight).code())
            .toList();
    assertThat(codes).contains("ok").isSubsetOf("ok", "key-in-progress");
    line.waitUntil(() -> !recordedFlights().isEmpty(), "the flight is recorded");
    var amendment =
        NoticeRequest.Declare.builder("transit")
            .entity(recordedFlights().getFirst().entity())
            .label("TWO")
            .volumes(flight.volumes())
            .build();
    assertSucceeded(south().submit("a", "m", amendment));
    assertSucceeded(south().submit("a", "m", amendment));
    line.waitUntil(() -> recordedFlights().getFirst().version() > 1, "the amendment is recorded");
    assertThat(recordedFlights()).extracting(FlightViews.Notice::version).containsExactly(2);
  }

  @Test
  void refusedDeclarationLeavesItsKeyUnused() {
    var invalid =
        NoticeRequest.Declare.builder("no-such-category")
            .label("ONE")
            .volumes(flight("ONE").volumes())
            .build();
    assertThat(south().submit("a", "k", invalid).done()).isFalse();
    assertSucceeded(south().submit("a", "k", flight("ONE")));
    assertThatThrownBy(() -> south().submit("a", "", flight("ONE")))
        .isInstanceOf(Problem.ProblemException.class);
  }

  @Test
  void repeatedBatchDeclaresAndAmendsEachFlightOnceAcrossARestart() throws IOException {
    assertSucceeded(line.south().submit(flight("OLD")));
    line.waitUntil(() -> !recordedFlights().isEmpty(), "the flight is recorded");
    var invalid =
        NoticeRequest.Declare.builder("unknown").label("BAD").volumes(flight("").volumes()).build();
    var twin = flight("TWIN");
    var batch = List.of(twin, invalid, amendment("NEW \uD83D\uDE81"), twin);
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(line.south().declareAllOnce("k", batch))
          .extracting(Reply::done)
          .containsExactly(true, false, true, true);
      line.waitUntil(() -> recordedFlights().size() >= 3, "the batch is recorded");
      line.stop(SOUTH);
      line.start(SOUTH);
    }
    assertThat(recordedFlights())
        .extracting(FlightViews.Notice::version)
        .containsExactlyInAnyOrder(1, 1, 2);

    assertThatThrownBy(() -> line.south().declareAllOnce("k", List.of(twin)))
        .isInstanceOfSatisfying(
            RefusedException.class, e -> assertThat(e.code()).isEqualTo("key-reused"));
    assertThat(line.south().declareOnce("k", twin).code()).isEqualTo("key-reused");
    assertThat(line.south().declareAllOnce("m", List.of(invalid))).noneMatch(Reply::done);
    assertThat(line.south().declareAllOnce("m", List.of(twin))).allMatch(Reply::done);
  }

  @Test
  void keyedAmendmentThatHadNoEffectIsNotMistakenForAnotherOne() throws IOException {
    assertSucceeded(line.south().submit(flight("OLD")));
    line.waitUntil(() -> !recordedFlights().isEmpty(), "the flight is recorded");
    NoticeRequest.Declare keyed = amendment("KEYED");
    NoticeRequest.Declare officers = amendment("OFFICER");
    line.awaitAllEntriesConfirmedAtSouth();
    // A refusal that arrives after the reply QUEUED leaves the key in this state, as does a crash.
    line.stop(SOUTH);
    try (PrivateStore store =
        PrivateStore.open(
            line.dataFolder(SOUTH).resolve("private.db"),
            NodeDatabase.Opener.FILE_OPENER,
            _ -> Optional.empty(),
            InstantSource.system())) {
      var entity = new EntityId(HexFormat.of().parseHex(requireNonNull(keyed.entity())));
      store
          .declarationKeys()
          .save(
              Merkle.leaf(new byte[] {'k'}),
              new DeclarationKeyStore.Declaration(
                  Merkle.leaf(JsonMapper.shared().writeValueAsBytes(keyed)),
                  new NoticeRef(entity, 2)));
    }
    line.start(SOUTH);
    assertThat(line.south().declareOnce("k", officers).code()).isEqualTo("key-reused");
    assertSucceeded(line.south().submit(officers));
    line.waitUntil(() -> recordedFlights().getFirst().version() == 2, "the amendment is recorded");

    assertSucceeded(line.south().declareOnce("k", keyed));
    line.waitUntil(() -> recordedFlights().getFirst().version() == 3, "the keyed one is recorded");
    assertThat(recordedFlights().getFirst().label()).isEqualTo("KEYED");
  }

  private NoticeRequest.Declare amendment(String label) {
    return NoticeRequest.Declare.builder("transit")
        .entity(recordedFlights().getFirst().entity())
        .label(label)
        .volumes(flight(label).volumes())
        .build();
  }

  private static MessageRequest.Stop stop(String text) {
    return new MessageRequest.Stop(null, text, "en", null, null, null, null, null);
  }

  @Test
  void stopIsSuppressedOnlyWhileAnIdenticalRecentOneIsInEffect() {
    IdempotentRequests south = south();
    String first = send(south, "a", "k", "now");
    assertThat(send(south, "a", "k", "now")).isEqualTo(first);

    String otherCaller = send(south, "b", "k", "now");
    assertSucceeded(line.south().submit(new MessageRequest.Lift(first)));
    String afterLifting = send(south, "a", "k", "now");
    nowNs.addAndGet(Duration.ofMinutes(10).toNanos());
    assertThat(
            List.of(
                first,
                otherCaller,
                afterLifting,
                send(south, "a", "k", "now"),
                send(south, "a", "k", "elsewhere"),
                send(south, "a", "", "now"),
                send(south, "a", "", "now")))
        .doesNotHaveDuplicates();
  }

  private static String send(IdempotentRequests node, String caller, String key, String text) {
    Reply reply = node.submit(caller, key, stop(text));
    assertThat(reply.done()).as("%s", reply).isTrue();
    return requireNonNull(reply.id());
  }
}
