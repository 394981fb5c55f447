package hotline.simulator.hostile;

import hotline.line.commitment.Opening;
import hotline.line.disclosure.DetailAnswer;
import hotline.line.disclosure.Document;
import hotline.node.base.Micros;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerProblems;
import hotline.record.cbor.CborMap;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Decoded;
import hotline.record.signature.PublicKey;
import hotline.record.signature.Signer;
import hotline.record.statement.Incarnation;
import hotline.record.statement.LineId;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.simulator.world.Fault;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.World;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A dishonest follower (a party that is not the host). It forges statements of other parties and
 * other lines, reuses sequence numbers, discloses volumes that it never committed to, and withholds
 * its cosignature.
 */
final class LyingFollower extends DishonestParty {
  private final LineSetup lineSetup;

  LyingFollower(World world, LineSetup lineSetup, String party) {
    super(world, lineSetup, party);
    this.lineSetup = lineSetup;
  }

  @Override
  public void startMisbehaving() {
    world.network().filterIncomingCalls(party(), LyingEndpoints::new);
    repeatAtRandomIntervals(6, party() + " lies", this::tellRandomLie);
    repeatAtRandomIntervals(40, party() + " is silent", this::dropIncomingCallsForFewSeconds);
  }

  private void dropIncomingCallsForFewSeconds() {
    recordLie(Fault.SILENCE);
    for (String each : world.parties()) {
      world.network().cutLink(each, party());
    }
    world
        .eventQueue()
        .schedule(
            Duration.ofSeconds(random.nextLongBetween(1, 15)),
            party() + " is back",
            () -> {
              for (String each : world.parties()) {
                world.network().repairLink(each, party());
              }
            });
  }

  private void tellRandomLie() {
    switch (random.nextIntBelow(5)) {
      case 0 -> sendForgedStop();
      case 1 -> {
        recordLie(Fault.REPLAYED);
        byte[] otherLineId = new byte[LineId.BYTES];
        random.nextBytes(otherLineId);
        broadcast(signStop(LineId.of(otherLineId), party(), keys.node(), randomIncarnation()));
      }
      case 2 -> reuseSequenceNumber();
      case 3 -> replayOldStatement();
      default -> {
        recordLie(Fault.GARBAGE);
        // Simulations make no voice calls, so garbage is not sent to the voice endpoint.
        Call[] calls =
            Stream.of(Call.values())
                .filter(
                    each -> each != Call.VOICE && each != Call.POSITIONS && each != Call.EVIDENCE)
                .toArray(Call[]::new);
        for (String each : otherParties()) {
          send(each, calls[random.nextIntBelow(calls.length)], randomBytes(2_000));
        }
      }
    }
  }

  /**
   * Sends a STOP in another party's name, signed with the dishonest party's own key. In half of the
   * cases, the statement also carries the id of the other party's key.
   */
  private void sendForgedStop() {
    List<String> others = otherParties();
    String impersonatedParty = others.get(random.nextIntBelow(others.size()));
    PublicKey impersonatedKey = lineSetup.keysOf(impersonatedParty).node().publicKey();
    Signer signer =
        random.nextIntBelow(2) == 0
            ? keys.node()
            : new Signer() {
              @Override
              public PublicKey publicKey() {
                return impersonatedKey;
              }

              @Override
              public byte[] sign(byte[] message) {
                return keys.node().sign(message);
              }
            };
    recordLie(Fault.FORGED_STATEMENT);
    broadcast(signStop(genesis.lineId(), impersonatedParty, signer, randomIncarnation()));
  }

  /**
   * Signs two different STOPs with the same sequence number. Sends them to different parties where
   * possible, and sends both to the host.
   */
  private void reuseSequenceNumber() {
    recordLie(Fault.DOUBLE_USED);
    Incarnation incarnation = randomIncarnation();
    Statement firstStop = signStop(genesis.lineId(), party(), keys.node(), incarnation);
    Statement secondStop = signStop(genesis.lineId(), party(), keys.node(), incarnation);
    List<String> others = new ArrayList<>(otherParties());
    send(others.getFirst(), Call.URGENT, firstStop.bytes());
    send(others.getLast(), Call.URGENT, secondStop.bytes());
    send(world.hostParty(), Call.STATEMENTS, firstStop.bytes());
    send(world.hostParty(), Call.STATEMENTS, secondStop.bytes());
  }

  /** Resends a random statement that is already in the record. */
  private void replayOldStatement() {
    long size = machine.api().line().record().size();
    Optional<byte[]> recordedEntry =
        size == 0
            ? Optional.empty()
            : machine.api().record().entryBytes(random.nextIntBelow((int) size));
    if (recordedEntry.isPresent()
        && Statements.parse(recordedEntry.get()) instanceof Statement statement) {
      recordLie(Fault.REPEATED);
      broadcast(statement);
    }
  }

  private Statement signStop(LineId line, String party, Signer signer, Incarnation incarnation) {
    return Forgeries.signStop(
        line,
        party,
        incarnation,
        0,
        Micros.fromInstant(machine.clock().instant()) + random.nextIntBelow(1_000),
        signer);
  }

  /**
   * Wraps the dishonest follower's endpoints, and at random delays or falsifies its responses to
   * other nodes.
   */
  private final class LyingEndpoints implements PeerEndpoints {
    private final PeerEndpoints realEndpoints;

    LyingEndpoints(PeerEndpoints realEndpoints) {
      this.realEndpoints = realEndpoints;
    }

    @Override
    public PeerReply post(Call call, byte[] body) {
      if (shouldLie(30)) {
        return garbageReply();
      }
      if (shouldLie(20)) {
        recordLie(Fault.DELAY);
        world.eventQueue().advanceTime(Duration.ofMillis(random.nextLongBetween(1, 300)));
      }
      return switch (call) {
        case ADD_CHECKPOINT -> shouldLie(80) ? refuseToCosign() : realEndpoints.post(call, body);
        case DETAILS -> falsifyDisclosedVolumes(realEndpoints.post(call, body));
        case STATEMENTS, BATCH, NEXT_BATCH, URGENT, DIRECT, TELEMETRY, POSITIONS, VOICE, EVIDENCE ->
            realEndpoints.post(call, body);
      };
    }

    private PeerReply refuseToCosign() {
      recordLie(Fault.NO_COSIGNATURE);
      return random.nextIntBelow(2) == 0
          ? PeerProblems.problem(403, "not-followed", "Not today.")
          : new PeerReply(409, "text/x.tlog.size", "999999\n".getBytes(StandardCharsets.US_ASCII));
    }

    private PeerReply falsifyDisclosedVolumes(PeerReply honestReply) {
      if (!shouldLie(500)
          || honestReply.status() != 200
          || !(Document.parse(honestReply.body())
              instanceof Decoded.Value<Document>(Document document))
          || !(DetailAnswer.decode(document.payload())
              instanceof Decoded.Value<DetailAnswer>(DetailAnswer answer))) {
        return honestReply;
      }
      Optional<CborMap> altered =
          random.nextIntBelow(2) == 0
              ? corruptSalt(document, answer)
              : Optional.of(withholdVolumes(answer));
      return altered
          .map(payload ->
              PeerReply.cose(200, Document.sign(keys.node(), document.header(), payload).bytes()))
          .orElse(honestReply);
    }

    /**
     * Corrupts the salt of the first disclosed volume in an answer, so that the volume no longer
     * matches its notice's commitment.
     */
    private Optional<CborMap> corruptSalt(Document document, DetailAnswer answer) {
      Optional<Opening> first =
          answer.opened().stream().flatMap(each -> each.openings().stream()).findFirst();
      if (first.isEmpty()) {
        return Optional.empty();
      }
      byte[] bytes = document.payload().encode();
      byte[] volume = first.get().volumeBytes();
      int volumeOffset = 0;
      while (!Arrays.equals(
          bytes, volumeOffset, volumeOffset + volume.length, volume, 0, volume.length)) {
        volumeOffset++;
      }
      // Flip a bit in the salt. In the encoding, the salt is followed by a length prefix of up to
      // three bytes, and then by the volume.
      bytes[volumeOffset - 5] ^= 1;
      recordLie(Fault.FALSE_OPENING);
      return CborReader.read(bytes, Document.BYTES_MAX)
              instanceof Decoded.Value<CborValue>(CborMap payload)
          ? Optional.of(payload)
          : Optional.empty();
    }

    private CborMap withholdVolumes(DetailAnswer answer) {
      recordLie(Fault.FALSE_ANSWER);
      List<DetailAnswer.WithheldNotice> withheldNotices = new ArrayList<>();
      answer
          .opened()
          .forEach(each ->
              withheldNotices.add(new DetailAnswer.WithheldNotice(each.notice(), "not-met")));
      return new DetailAnswer(answer.request(), List.of(), withheldNotices).toPayload();
    }

    @Override
    public PeerReply serveFile(Log log, String path) {
      return shouldLie(20) ? garbageReply() : realEndpoints.serveFile(log, path);
    }
  }
}
