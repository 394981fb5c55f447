package hotline.node.tls;

import static hotline.node.tls.TlsNodePair.NORTH;
import static hotline.node.tls.TlsNodePair.SOUTH;
import static hotline.node.tls.TlsNodePair.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.query.LineApi;
import hotline.api.request.IncidentRequest;
import hotline.api.request.MessageRequest;
import hotline.api.view.Content;
import hotline.api.view.MessageKind;
import hotline.api.view.casefile.EvidenceViews.EvidenceTransfer;
import hotline.api.view.casefile.EvidenceViews.TransferState;
import hotline.api.view.casefile.SealedSort;
import hotline.node.scenario.Waiting;
import hotline.record.merkle.Merkle;
import hotline.testkit.LongTest;
import hotline.testkit.RealTime;
import hotline.testkit.link.SimulatedLink;
import hotline.testkit.link.TcpRelay;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Hands over a file between two real nodes with mutual TLS, on a slow and on a one-way link. */
@LongTest
@RealTime
class SlowTransferTest {
  private static final Logger LOG = LoggerFactory.getLogger(SlowTransferTest.class);

  @TempDir private Path folder;

  @Test
  void stopOvertakesATransferAtTheLowestRate() throws IOException {
    try (SimulatedLink link = new SimulatedLink();
        TlsNodePair pair = new TlsNodePair(folder)) {
      pair.routeThrough(link).start().agreeOnTerms();
      IncidentRequest.HandOver request = seal(pair, 8_000);
      link.setBitsPerSecond(9_600);
      // The link's earlier rate is forgotten when its connections break.
      link.resetConnections();
      long beganNs = System.nanoTime();
      assertSucceeded(pair.api(NORTH).submit(request));
      await(pair, () -> transfer(pair, request).bytesSent() > 1_000);

      long sentBefore = transfer(pair, request).bytesSent();
      long stopNs = System.nanoTime();
      assertSucceeded(
          pair.api(NORTH).submit(MessageRequest.Send.toAll(MessageKind.STOP, null, null)));
      await(pair, () -> !pair.api(SOUTH).messages().alarms().isEmpty());
      LOG.info("the STOP took {} ms", (System.nanoTime() - stopNs) / 1_000_000);

      assertThat(transfer(pair, request).bytesSent() - sentBefore)
          .as("bytes that passed meanwhile")
          .isLessThan(2_000);
      assertThat(transfer(pair, request).state()).isEqualTo(TransferState.SENDING);
      await(pair, () -> transfer(pair, request).state() == TransferState.DELIVERED);
      LOG.info("the transfer took {} ms", (System.nanoTime() - beganNs) / 1_000_000);
    }
  }

  @Test
  void senderNeedNotBeAbleToOpenConnections() throws IOException {
    try (SimulatedLink link = new SimulatedLink();
        TlsNodePair pair = new TlsNodePair(folder)) {
      pair.routeThrough(link);
      Objects.requireNonNull(pair.relaysByParty.get(SOUTH))
          .setNewConnectionPolicy(TcpRelay.NewConnectionPolicy.REFUSE);
      pair.start().agreeOnTerms();
      IncidentRequest.HandOver request = seal(pair, 200_000);

      assertSucceeded(pair.api(NORTH).submit(request));

      await(pair, () -> transfer(pair, request).state() == TransferState.DELIVERED);
      assertThat(
              pair.api(SOUTH)
                  .sealedFiles()
                  .sealedContent(request.evidence().getFirst())
                  .map(Content::length))
          .hasValue(200_000L);
    }
  }

  /** Has North seal a file, and returns the request that hands it over. */
  private static IncidentRequest.HandOver seal(TlsNodePair pair, int length) {
    LineApi north = pair.api(NORTH);
    String at = Instant.now().minusSeconds(600).toString();
    String incident =
        Objects.requireNonNull(
            assertSucceeded(
                    north.submit(
                        new IncidentRequest.Open(
                            "Near pass", at, at, null, null, null, "Close.", List.of())))
                .id());
    byte[] file = new byte[length];
    new Random(1).nextBytes(file);
    var seal =
        new IncidentRequest.Seal(
            SealedSort.FILE, "Log", Merkle.plain(file).hex(), length, null, null, incident);
    String id = Objects.requireNonNull(assertSucceeded(north.submit(seal)).id());
    assertSucceeded(north.submit(new IncidentRequest.KeepSealed(file)));
    await(
        pair,
        () ->
            north.line().outbox().waiting() == 0
                && north.line().record().confirmedSize() == north.line().record().size());
    return new IncidentRequest.HandOver(incident, List.of(id), SOUTH);
  }

  private static EvidenceTransfer transfer(TlsNodePair pair, IncidentRequest.HandOver request) {
    return pair.api(NORTH).casework().evidenceTransfers(request.incident()).getFirst();
  }

  private static void await(TlsNodePair pair, BooleanSupplier condition) {
    Waiting.until(condition, "the transfer proceeds", Duration.ofMinutes(2), pair.nodes);
  }
}
