package hotline.node.tls;

import static hotline.node.tls.TlsNodePair.NORTH;
import static hotline.node.tls.TlsNodePair.SOUTH;
import static hotline.node.tls.TlsNodePair.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.KeyRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.RecordRequest;
import hotline.api.request.Request;
import hotline.api.view.AnswerWord;
import hotline.api.view.Certainty;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.Views;
import hotline.line.body.KeyBody;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.keys.RootStatement;
import hotline.record.statement.Mode;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import hotline.testkit.link.SimulatedLink;
import hotline.testkit.link.TcpRelay;
import hotline.testkit.link.TcpRelay.NewConnectionPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests two real nodes with mutual TLS, of which only one can open connections. North is the host.
 */
@GateTest
@RealTime
class OneWayLineTest {
  private static final List<String> PARTIES = List.of(NORTH, SOUTH);

  @TempDir private Path tempFolder;
  private final SimulatedLink link = new SimulatedLink();
  private TlsNodePair line;

  @BeforeEach
  void setUp() throws IOException {
    line = new TlsNodePair(tempFolder);
    line.relaysByParty.put(NORTH, link.openRelay(SOUTH, NORTH, line.peerPort(NORTH)));
    line.relaysByParty.put(SOUTH, link.openRelay(NORTH, SOUTH, line.peerPort(SOUTH)));
  }

  @AfterEach
  void tearDown() throws IOException {
    line.close();
    link.close();
  }

  @Test
  void lineWorksWhenConnectionsToFollowerAreDropped() throws IOException {
    assertLineWorksWithOneWayConnections(SOUTH, NewConnectionPolicy.DROP);
  }

  @Test
  @LongTest
  void lineWorksWhenConnectionsToFollowerAreRefused() throws IOException {
    assertLineWorksWithOneWayConnections(SOUTH, NewConnectionPolicy.REFUSE);
  }

  @Test
  @LongTest
  void lineWorksWhenConnectionsToHostAreDropped() throws IOException {
    assertLineWorksWithOneWayConnections(NORTH, NewConnectionPolicy.DROP);
  }

  @Test
  @LongTest
  void lineWorksWhenConnectionsToHostAreRefused() throws IOException {
    assertLineWorksWithOneWayConnections(NORTH, NewConnectionPolicy.REFUSE);
  }

  @Test
  @LongTest
  void reverseChannelAdaptsToLinkChangesAndRestartsOfBothNodes() throws IOException {
    line.start().agreeOnTerms();
    assertSucceeded(line.api(NORTH).submit(new RecordRequest.Sequencer(false)));
    relayTo(SOUTH).setNewConnectionPolicy(NewConnectionPolicy.DROP);
    link.resetConnections();
    assertStopIsDeliveredAndAnswered(NORTH, SOUTH);

    link.resetConnections();
    assertStopIsDeliveredAndAnswered(NORTH, SOUTH);
    for (String party : PARTIES) {
      line.stop(party);
      line.start(party);
      assertStopIsDeliveredAndAnswered(NORTH, SOUTH);
    }

    relayTo(SOUTH).setNewConnectionPolicy(NewConnectionPolicy.FORWARD);
    relayTo(NORTH).setNewConnectionPolicy(NewConnectionPolicy.REFUSE);
    link.resetConnections();
    assertStopIsDeliveredAndAnswered(NORTH, SOUTH);
    assertStopIsDeliveredAndAnswered(SOUTH, NORTH);
  }

  private TcpRelay relayTo(String party) {
    return Objects.requireNonNull(line.relaysByParty.get(party));
  }

  private void assertLineWorksWithOneWayConnections(
      String unreachableParty, NewConnectionPolicy policy) throws IOException {
    relayTo(unreachableParty).setNewConnectionPolicy(policy);
    line.start().agreeOnTerms();
    assertConflictIsExactAtBothParties();
    line.waitUntil(
        () -> PARTIES.stream().allMatch(this::hasConfirmedAllEntries), "all entries are cosigned");
    for (String party : PARTIES) {
      line.waitUntil(() -> line.api(party).line().troubles().isEmpty(), "no warning at " + party);
    }

    // Stop the sequencer, so that the following statements can arrive only by direct delivery and
    // not through the record.
    assertSucceeded(line.api(NORTH).submit(new RecordRequest.Sequencer(false)));
    assertStopIsDeliveredAndAnswered(NORTH, SOUTH);
    assertStopIsDeliveredAndAnswered(SOUTH, NORTH);
    assertRevocationArrives(unreachableParty.equals(NORTH) ? SOUTH : NORTH, unreachableParty);
  }

  private void assertConflictIsExactAtBothParties() {
    Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(600);
    NoticeRequest.Volume volume =
        new NoticeRequest.Volume(
            List.of("47.0 N 8.0 E"),
            "5 NM",
            "FL100",
            "FL120",
            start.toString(),
            start.plusSeconds(600).toString(),
            null);
    for (String party : PARTIES) {
      submitAndGetId(
          party,
          NoticeRequest.Declare.builder("transit")
              .label("TEST01")
              .volumes(List.of(volume))
              .build());
    }
    for (String party : PARTIES) {
      line.waitUntil(
          () ->
              line.api(party).conflicts().conflicts(false).stream()
                  .anyMatch(conflict -> conflict.certainty() == Certainty.EXACT),
          party + " has received the details");
    }
  }

  private boolean hasConfirmedAllEntries(String party) {
    Views.RecordState record = line.api(party).line().record();
    return record.confirmedSize() == line.api(NORTH).line().record().size();
  }

  private void assertStopIsDeliveredAndAnswered(String senderParty, String recipientParty) {
    String messageId =
        submitAndGetId(senderParty, MessageRequest.Send.toAll(MessageKind.STOP, null, null));
    line.waitUntil(
        () ->
            line.api(recipientParty).messages().alarms().stream()
                .anyMatch(alarm -> alarm.id().equals(messageId)),
        "the STOP sounds at " + recipientParty);
    line.waitUntil(
        () -> deliveryOf(senderParty, messageId).delivered() != null,
        senderParty + " has the receipt");
    submitAndGetId(recipientParty, new MessageRequest.Answer(messageId, AnswerWord.WILCO, null));
    line.waitUntil(
        () -> deliveryOf(senderParty, messageId).answered() != null,
        senderParty + " has the answer");
    assertThat(deliveryOf(senderParty, messageId).answer()).containsIgnoringCase("wilco");
  }

  private MessagingViews.Delivery deliveryOf(String party, String messageId) {
    return line.api(party).messages().message(messageId).orElseThrow().delivery();
  }

  private void assertRevocationArrives(String senderParty, String recipientParty)
      throws IOException {
    PartyKeys keys =
        PartyKeys.openOrGenerate(line.dataFolder(senderParty).resolve("keys"), TlsNodePair.RANDOM);
    byte[] revocation =
        RootStatement.sign(
                keys.root(),
                new LineFolder(line.dataFolder(senderParty)).readGenesis().orElseThrow().lineId(),
                senderParty,
                Mode.LIVE,
                new KeyBody.Revoke(keys.node().publicKey(), "stolen"),
                TlsNodePair.RANDOM,
                Instant.now())
            .bytes();
    assertSucceeded(line.api(senderParty).submit(new KeyRequest.Tell(revocation)));
    line.waitUntil(
        () -> !line.hasNoWarning(recipientParty, "key-revoked-" + senderParty),
        recipientParty + " has the revocation");
  }

  private String submitAndGetId(String party, Request request) {
    return Objects.requireNonNull(assertSucceeded(line.api(party).submit(request)).id());
  }
}
