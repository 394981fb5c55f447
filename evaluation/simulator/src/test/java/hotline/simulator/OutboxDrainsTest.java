package hotline.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.KeyRequest;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.Views;
import hotline.line.body.KeyBody;
import hotline.node.keys.RootStatement;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.Seed;
import hotline.simulator.world.World;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that an urgent statement is removed from the outbox once it has been recorded, or once it
 * is certain that the record will never accept it. Each test runs on a line without random faults;
 * the seed only supplies keys and latencies.
 */
@GateTest
class OutboxDrainsTest {
  private static final String HOST = "north";
  private static final String SOUTH = "south";

  /**
   * A simulated time that is longer than any retry interval for urgent statements, so that all
   * retries have happened by its end.
   */
  private static final Duration RETRY_SETTLING_TIME = Duration.ofSeconds(15);

  private final World world = new World(new Seed(0), 2);
  private final LineSetup lineSetup = new LineSetup(world);
  private final SecureRandom random = world.seed().stream("test keys").asSecureRandom();

  @BeforeEach
  void createLine() {
    lineSetup.createLine();
  }

  @AfterEach
  void closeWorldAndAssertNoViolations() {
    world.close();
    assertThat(world.violations()).isEmpty();
  }

  @Test
  void resubmittedKeyStatementIsRemovedFromOutboxIfAlreadyRecorded() throws IOException {
    assertOutboxEmptiesAfterResubmittingKeyStatements(SOUTH);
  }

  @Test
  void keyStatementIsRemovedFromOutboxIfAnotherPartyAlreadyRecordedIt() throws IOException {
    assertOutboxEmptiesAfterResubmittingKeyStatements(HOST);
  }

  @Test
  void messageIsDroppedFromOutboxWithWarningIfItsKeyIsRevokedBeforeDelivery() throws IOException {
    world.network().cutLink(SOUTH, HOST);
    Reply warning = apiOf(SOUTH).submit(MessageRequest.Send.toAll(MessageKind.WARNING, null, null));
    assertThat(warning.done()).isTrue();
    submitKeyStatement(HOST, revocationOfSouthsNodeKey());
    advanceTimePastAllRetries();
    assertThat(southOutboxKinds())
        .as("the message stays in the outbox until the host itself has refused it")
        .containsExactly("WARNING");

    world.network().repairLink(SOUTH, HOST);
    advanceTimePastAllRetries();
    assertThat(southOutboxKinds()).isEmpty();
    assertThat(southWarningCodes()).contains("refused-warning");
  }

  @Test
  void receiptIsDroppedFromOutboxWithoutWarningIfItsKeyIsRevoked() throws IOException {
    submitKeyStatement(SOUTH, revocationOfSouthsNodeKey());
    advanceTimePastAllRetries();
    Reply stop = apiOf(HOST).submit(MessageRequest.Send.toAll(MessageKind.STOP, null, null));
    assertThat(stop.done()).isTrue();
    advanceTimePastAllRetries();
    assertThat(apiOf(SOUTH).line().unacceptedAlarms()).isEqualTo(1);
    assertThat(southOutboxKinds()).isEmpty();
    assertThat(southWarningCodes()).noneMatch(code -> code.startsWith("refused-"));
  }

  private void assertOutboxEmptiesAfterResubmittingKeyStatements(String party) throws IOException {
    PublicKey officerKey = SigningKey.generate(random).publicKey();
    List<Statement> statements =
        List.of(
            signWithSouthsRootKey(new KeyBody.EnrolOfficer("duty officer", officerKey)),
            signWithSouthsRootKey(new KeyBody.Enrol("a", SigningKey.generate(random).publicKey())),
            signWithSouthsRootKey(new KeyBody.Revoke(officerKey, "lost")));
    statements.forEach(each -> submitKeyStatement(party, each));
    advanceTimePastAllRetries();
    assertThat(statements).allMatch(each -> countOccurrencesInRecord(each) == 1);

    statements.forEach(each -> submitKeyStatement(SOUTH, each));
    advanceTimePastAllRetries();
    assertThat(southOutboxKinds()).isEmpty();
    assertThat(statements).allMatch(each -> countOccurrencesInRecord(each) == 1);
  }

  private Statement revocationOfSouthsNodeKey() throws IOException {
    return signWithSouthsRootKey(
        new KeyBody.Revoke(lineSetup.keysOf(SOUTH).node().publicKey(), "stolen"));
  }

  private Statement signWithSouthsRootKey(KeyBody body) throws IOException {
    return RootStatement.sign(
        lineSetup.keysOf(SOUTH).root().readSigningKey(),
        lineSetup.lineId(),
        SOUTH,
        Mode.LIVE,
        body,
        random,
        world.machine(SOUTH).clock().instant());
  }

  private void submitKeyStatement(String party, Statement statement) {
    Reply reply = apiOf(party).submit(new KeyRequest.Tell(statement.bytes()));
    assertThat(reply.done()).as("%s", reply).isTrue();
  }

  private void advanceTimePastAllRetries() {
    boolean _ = world.runUntil(RETRY_SETTLING_TIME, () -> false, _ -> {});
  }

  private long countOccurrencesInRecord(Statement statement) {
    return LongStream.range(0, apiOf(SOUTH).line().record().size())
        .mapToObj(index -> Statements.parse(apiOf(SOUTH).record().entryBytes(index).orElseThrow()))
        .filter(entry -> entry instanceof Statement other && other.id().equals(statement.id()))
        .count();
  }

  private List<String> southOutboxKinds() {
    return apiOf(SOUTH).line().outbox().statements().stream()
        .map(Views.Outbox.Waiting::kind)
        .toList();
  }

  private List<String> southWarningCodes() {
    return apiOf(SOUTH).line().troubles().stream().map(Views.Trouble::code).toList();
  }

  private LineApi apiOf(String party) {
    return world.machine(party).api();
  }
}
