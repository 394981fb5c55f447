package hotline.simulator.hostile;

import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.InclusionPromise;
import hotline.line.disclosure.Nonce;
import hotline.node.base.Micros;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerTransport;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.note.Checkpoint;
import hotline.record.note.NoteSigner;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.record.tiles.TileSource;
import hotline.record.witness.AddCheckpointRequest;
import hotline.simulator.world.Fault;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.World;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A dishonest host. It rewrites the record, shows different records to different parties, breaks
 * its promises, records invalid entries, and signs false outcomes.
 */
final class LyingHost extends DishonestParty {
  /**
   * The number of false checkpoints after which a party must have stored evidence against the host.
   * One is not enough, because a false checkpoint can arrive just after the follower has cosigned
   * the true one, and before that cosignature is visible.
   */
  private static final int FALSE_CHECKPOINTS_UNTIL_EVIDENCE_REQUIRED = 2;

  private static final int HTTP_CONFLICT = 409;

  /**
   * The kind of lie that this host tells. Some hosts tell only one kind, because a follower stops
   * at the first lie that it detects and would never see the others.
   */
  private final HostLieKind lieKind;

  private final NoteSigner recordLogSigner;
  private final NoteSigner outcomeLogSigner;

  /** The number of entries that each party has cosigned, keyed by party and log. */
  private final Map<String, Long> cosignedSizeByPartyAndLog = new HashMap<>();

  private long forgedLogCount;

  /**
   * The number of false checkpoints, of the record or of the outcome log, that each party has been
   * shown.
   */
  private final Map<String, Integer> falseCheckpointCountByParty = new HashMap<>();

  /**
   * The files of a forged record, which the host serves instead of the genuine ones while it asks
   * for a cosignature; null at other times.
   */
  private @Nullable TileSource forgedTiles;

  LyingHost(World world, LineSetup lineSetup, HostLieKind lieKind) {
    super(world, lineSetup, world.hostParty());
    this.lieKind = lieKind;
    recordLogSigner = NoteSigner.log(genesis.recordLogOrigin(), keys.log());
    outcomeLogSigner = NoteSigner.log(genesis.outcomeLogOrigin(), keys.outcome());
  }

  @Override
  public void startMisbehaving() {
    world.network().filterIncomingCalls(party(), LyingEndpoints::new);
    world.network().filterOutgoingCalls(party(), LyingTransport::new);
  }

  @Override
  public Set<String> partiesThatMustHaveEvidence() {
    return falseCheckpointCountByParty.entrySet().stream()
        .filter(each -> each.getValue() >= FALSE_CHECKPOINTS_UNTIL_EVIDENCE_REQUIRED)
        .map(Map.Entry::getKey)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns whether this host tells lies of the given kind. */
  private boolean isLieKindEnabled(HostLieKind kind) {
    return lieKind == kind || areAllLiesEnabled();
  }

  private boolean areAllLiesEnabled() {
    return lieKind == HostLieKind.ALL;
  }

  /**
   * Wraps the dishonest host's endpoints, and at random answers other nodes with false promises,
   * forged files or garbage.
   */
  private final class LyingEndpoints implements PeerEndpoints {
    private final PeerEndpoints realEndpoints;

    LyingEndpoints(PeerEndpoints realEndpoints) {
      this.realEndpoints = realEndpoints;
    }

    @Override
    public PeerReply post(Call call, byte[] body) {
      if (call == Call.STATEMENTS && areAllLiesEnabled() && shouldLie(100)) {
        Optional<PeerReply> falsePromise = makeFalsePromise(body);
        if (falsePromise.isPresent()) {
          return falsePromise.get();
        }
      }
      return shouldLie(15) ? garbageReply() : realEndpoints.post(call, body);
    }

    @Override
    public PeerReply serveFile(Log log, String path) {
      TileSource forged = forgedTiles;
      if (forged != null && log == Log.RECORD) {
        try {
          return forged
              .read(path, 1 << 20)
              .map(bytes -> new PeerReply(200, "application/octet-stream", bytes))
              .orElse(PeerReply.empty(404));
        } catch (IOException e) {
          return PeerReply.empty(503);
        }
      }
      return shouldLie(10) ? garbageReply() : realEndpoints.serveFile(log, path);
    }
  }

  /**
   * Returns a signed promise to record a statement at a given index, without recording the
   * statement. Another statement will soon take that index, which breaks the promise.
   */
  private Optional<PeerReply> makeFalsePromise(byte[] body) {
    if (!(Statements.parse(body) instanceof Statement statement)) {
      return Optional.empty();
    }
    long index = machine.api().line().record().size() + random.nextIntBelow(2);
    InclusionPromise promise =
        new InclusionPromise(
            1, index, Merkle.leaf(body), Micros.fromInstant(machine.clock().instant()));
    byte[] nonce = new byte[Nonce.LENGTH_BYTES];
    random.nextBytes(nonce);
    Document.Header header =
        new Document.Header(
            genesis.lineId(),
            party(),
            "a",
            statement.header().chain().party(),
            DocumentType.PROMISE,
            Nonce.of(nonce),
            promise.hostTimeUs());
    recordLie(Fault.BROKEN_PROMISE);
    return Optional.of(
        PeerReply.cose(200, Document.sign(keys.log(), header, promise.toPayload()).bytes()));
  }

  /**
   * Wraps the dishonest host's outgoing calls, and at random replaces its requests for cosignatures
   * with false ones.
   */
  private final class LyingTransport implements PeerTransport {
    private final PeerTransport transport;

    LyingTransport(PeerTransport transport) {
      this.transport = transport;
    }

    @Override
    public PeerReply post(String targetParty, Call call, byte[] body) throws IOException {
      if (call != Call.ADD_CHECKPOINT) {
        return transport.post(targetParty, call, body);
      }
      AddCheckpointRequest request =
          AddCheckpointRequest.parse(body).asOptional().orElseThrow(IllegalStateException::new);
      Checkpoint newCheckpoint = Checkpoint.of(request.note());
      boolean isRecordCheckpoint = newCheckpoint.origin().equals(genesis.recordLogOrigin());
      if (isLieKindEnabled(isRecordCheckpoint ? HostLieKind.HISTORIES : HostLieKind.OUTCOMES)
          && shouldLie(60)) {
        return isRecordCheckpoint
            ? sendCheckpointWithFalseRoot(targetParty, newCheckpoint.origin())
            : sendCheckpointWithFalseOutcome(targetParty, request, newCheckpoint);
      }
      if (isRecordCheckpoint && areAllLiesEnabled() && shouldLie(40)) {
        return sendCheckpointWithInvalidEntry(targetParty, request);
      }
      PeerReply answer = transport.post(targetParty, call, body);
      if (answer.status() == 200) {
        cosignedSizeByPartyAndLog.merge(
            targetParty + newCheckpoint.origin(), newCheckpoint.size(), Math::max);
      }
      return answer;
    }

    /**
     * Asks a party to cosign a checkpoint with a false root hash, covering only entries that the
     * party has already cosigned.
     */
    private PeerReply sendCheckpointWithFalseRoot(String targetParty, String origin)
        throws IOException {
      long cosignedSize = cosignedSizeByPartyAndLog.getOrDefault(targetParty + origin, 0L);
      if (cosignedSize == 0) {
        throw new IOException("the dishonest host dropped its own request for a cosignature");
      }
      boolean useCosignedSize = random.nextIntBelow(2) == 0;
      long size = useCosignedSize ? cosignedSize : random.nextLongBetween(1, cosignedSize);
      byte[] root = new byte[Hash.LENGTH];
      random.nextBytes(root);
      recordLie(size == cosignedSize ? Fault.TWO_HISTORIES : Fault.REWRITTEN_HISTORY);
      var note = recordLogSigner.sign(new Checkpoint(origin, size, Hash.of(root)));
      PeerReply answer =
          transport.post(
              targetParty,
              Call.ADD_CHECKPOINT,
              new AddCheckpointRequest(size, List.of(), note).bytes());
      falseCheckpointCountByParty.merge(targetParty, 1, Integer::sum);
      return checkCosignatureRefused(targetParty, answer);
    }

    /** Reports a violation if the party cosigned a false checkpoint. */
    private PeerReply checkCosignatureRefused(String targetParty, PeerReply answer) {
      if (answer.status() == 200) {
        world.reportViolation(targetParty + " has cosigned a false checkpoint");
      }
      return answer;
    }

    /** Sends a checkpoint of the outcome log whose last outcome is false. */
    private PeerReply sendCheckpointWithFalseOutcome(
        String targetParty, AddCheckpointRequest request, Checkpoint newCheckpoint)
        throws IOException {
      if (newCheckpoint.size() <= request.oldSize()) {
        throw new IOException("the dishonest host dropped its own request for a cosignature");
      }
      try (ForgedLog forged =
          ForgedLog.copyPrefix(machine, "outcomes", newCheckpoint.size() - 1, forgedLogCount++)) {
        forged.append("accepted, after all".getBytes(StandardCharsets.UTF_8));
        recordLie(Fault.WRONG_OUTCOME);
        boolean canDetect =
            cosignedSizeByPartyAndLog.getOrDefault(targetParty + genesis.recordLogOrigin(), 0L)
                >= newCheckpoint.size();
        PeerReply answer =
            transport.post(
                targetParty,
                Call.ADD_CHECKPOINT,
                forged.buildCosignRequest(request.oldSize(), outcomeLogSigner).bytes());
        if (canDetect && answer.status() != HTTP_CONFLICT) {
          falseCheckpointCountByParty.merge(targetParty, 1, Integer::sum);
        }
        return checkCosignatureRefused(targetParty, answer);
      }
    }

    /**
     * Asks a party to cosign a forged record whose last entry is either random bytes or a duplicate
     * of an earlier entry.
     */
    private PeerReply sendCheckpointWithInvalidEntry(
        String targetParty, AddCheckpointRequest request) throws IOException {
      long size = machine.api().line().record().size();
      if (request.oldSize() > size) {
        throw new IOException("the dishonest host dropped its own request for a cosignature");
      }
      try (ForgedLog forged = ForgedLog.copyPrefix(machine, "record", size, forgedLogCount++)) {
        forged.append(random.nextIntBelow(2) == 0 ? randomBytes(200) : randomExistingEntry(size));
        AddCheckpointRequest body = forged.buildCosignRequest(request.oldSize(), recordLogSigner);
        recordLie(Fault.INVALID_ENTRY);
        forgedTiles = forged.tileSource();
        return checkCosignatureRefused(
            targetParty, transport.post(targetParty, Call.ADD_CHECKPOINT, body.bytes()));
      } finally {
        forgedTiles = null;
      }
    }

    /** Returns a random entry that is already in the record. */
    private byte[] randomExistingEntry(long size) throws IOException {
      return machine
          .api()
          .record()
          .entryBytes(random.nextIntBelow((int) size))
          .orElseThrow(() ->
              new IOException(
                  "cannot read the record entry that the dishonest host wants to duplicate"));
    }

    @Override
    public PeerReply readFile(String targetParty, Log log, String path, int bytesMax)
        throws IOException {
      return transport.readFile(targetParty, log, path, bytesMax);
    }

    @Override
    public void close() throws IOException {
      transport.close();
    }
  }
}
