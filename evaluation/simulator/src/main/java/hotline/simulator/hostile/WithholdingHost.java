package hotline.simulator.hostile;

import hotline.line.body.Kind;
import hotline.line.disclosure.DetailAnswer;
import hotline.line.disclosure.Document;
import hotline.node.peer.PeerEndpoints;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.Log;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerProblems;
import hotline.node.peer.PeerTransport;
import hotline.node.peer.StatementBatch;
import hotline.record.cbor.Decoded;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.record.statement.Statements;
import hotline.simulator.world.Fault;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.World;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A dishonest host that forges nothing. It refuses statements falsely and records them later, keeps
 * a follower on an old checkpoint, and leaves volumes out of its answers.
 */
public final class WithholdingHost extends DishonestParty {
  private static final List<String> FALSE_CODES =
      List.of("gap", "key-revoked", "sequence-used", "unknown-key", "taken-back");

  /** The kinds of statement that are worth holding back. */
  private static final Set<Integer> HELD_KINDS =
      Set.of(Kind.STATUS.code(), Kind.NOTICE_STATE.code(), Kind.NOTICE_END.code());

  private static final int HOLD_PERMILLE = 250;
  private static final int HOLD_SECONDS_MAX = 20;
  private static final int FREEZE_SECONDS_MAX = 25;

  private final Set<StatementId> heldIds = new HashSet<>();
  private final Set<StatementId> releasedIds = new HashSet<>();
  private final String frozenParty;

  /** The parties whose next status is held back for the longest time. */
  private final Set<String> targetedParties = new HashSet<>();

  private final Map<Log, PeerReply> lastCheckpointReplies = new EnumMap<>(Log.class);
  private long frozenUntilNs;

  /** Creates the host. It freezes the last party of the line. */
  public WithholdingHost(World world, LineSetup lineSetup) {
    super(world, lineSetup, world.hostParty());
    frozenParty = world.parties().getLast();
  }

  @Override
  public void startMisbehaving() {
    world.network().filterIncomingCalls(party(), WithholdingEndpoints::new);
    world.network().filterOutgoingCalls(party(), FreezingTransport::new);
    world.network().filterOutgoingCalls(frozenParty, FreezingTransport::new);
    repeatAtRandomIntervals(40, party() + " freezes " + frozenParty, this::freeze);
  }

  /** Makes the host refuse the party's next status falsely, and record it late. */
  public void holdNextStatusOf(String party) {
    targetedParties.add(party);
  }

  private void freeze() {
    frozenUntilNs =
        world.eventQueue().nowNs()
            + Duration.ofSeconds(random.nextLongBetween(1, FREEZE_SECONDS_MAX)).toNanos();
  }

  private boolean isFrozen() {
    return world.eventQueue().nowNs() < frozenUntilNs;
  }

  /** Returns whether the host holds a statement back, deciding so when it first sees it. */
  private boolean holds(Statement statement) {
    StatementId id = statement.id();
    int kind = statement.header().kind();
    if (heldIds.contains(id) || releasedIds.contains(id) || !HELD_KINDS.contains(kind)) {
      return heldIds.contains(id);
    }
    boolean targeted =
        kind == Kind.STATUS.code() && targetedParties.remove(statement.header().chain().party());
    if (!targeted && !shouldLie(HOLD_PERMILLE)) {
      return false;
    }
    heldIds.add(id);
    long seconds = targeted ? HOLD_SECONDS_MAX : random.nextLongBetween(1, HOLD_SECONDS_MAX);
    world.eventQueue().schedule(Duration.ofSeconds(seconds), "release", () -> release(statement));
    return true;
  }

  private void release(Statement statement) {
    heldIds.remove(statement.id());
    releasedIds.add(statement.id());
    if (machine.isUp()) {
      machine.runAndHandleFailures(
          party() + " releases a statement",
          () -> {
            if (machine.peerEndpoints().post(Call.STATEMENTS, statement.bytes()).status() == 200) {
              recordLie(Fault.LATE_RELEASE);
            }
          });
    }
  }

  private final class WithholdingEndpoints implements PeerEndpoints {
    private final PeerEndpoints realEndpoints;

    WithholdingEndpoints(PeerEndpoints realEndpoints) {
      this.realEndpoints = realEndpoints;
    }

    @Override
    public PeerReply post(Call call, byte[] body) {
      if (submittedBy(call, body).stream().anyMatch(WithholdingHost.this::holds)) {
        recordLie(Fault.FALSE_REFUSAL);
        return PeerProblems.problem(
            409, FALSE_CODES.get(random.nextIntBelow(FALSE_CODES.size())), "Not admitted.");
      }
      PeerReply reply = realEndpoints.post(call, body);
      return call == Call.DETAILS ? omitVolumes(reply) : reply;
    }

    @Override
    public PeerReply serveFile(Log log, String path) {
      return realEndpoints.serveFile(log, path);
    }
  }

  private static List<Statement> submittedBy(Call call, byte[] body) {
    if (call == Call.STATEMENTS && Statements.parse(body) instanceof Statement statement) {
      return List.of(statement);
    }
    return (call == Call.BATCH || call == Call.NEXT_BATCH) && body.length > 0
        ? StatementBatch.decode(body)
        : List.of();
  }

  /** Replaces some answers with a signed claim that the notices have no volumes in the area. */
  private PeerReply omitVolumes(PeerReply honest) {
    if (honest.status() == 200
        && Document.parse(honest.body()) instanceof Decoded.Value<Document>(Document document)
        && DetailAnswer.decode(document.payload())
            instanceof Decoded.Value<DetailAnswer>(DetailAnswer answer)
        && answer.opened().stream().anyMatch(each -> !each.openings().isEmpty())
        && shouldLie(500)) {
      recordLie(Fault.OMITTED_VOLUME);
      DetailAnswer emptied =
          new DetailAnswer(
              answer.request(),
              answer.opened().stream()
                  .map(each -> new DetailAnswer.DisclosedNotice(each.notice(), List.of()))
                  .toList(),
              answer.withheld());
      return PeerReply.cose(
          200, Document.sign(keys.node(), document.header(), emptied.toPayload()).bytes());
    }
    return honest;
  }

  /**
   * Keeps new checkpoints from the frozen party. The host's endpoints do not know their caller, so
   * this class wraps both the host's calls to that party and that party's reads from the host.
   */
  private final class FreezingTransport implements PeerTransport {
    private final PeerTransport transport;

    FreezingTransport(PeerTransport transport) {
      this.transport = transport;
    }

    @Override
    public PeerReply post(String target, Call call, byte[] body) throws IOException {
      if (call == Call.ADD_CHECKPOINT && target.equals(frozenParty) && isFrozen()) {
        recordLie(Fault.FROZEN_FOLLOWER);
        throw new IOException("the dishonest host dropped its own request for a cosignature");
      }
      return transport.post(target, call, body);
    }

    @Override
    public PeerReply readFile(String target, Log log, String path, int bytesMax)
        throws IOException {
      if (!target.equals(party()) || !path.equals("checkpoint")) {
        return transport.readFile(target, log, path, bytesMax);
      }
      PeerReply old = lastCheckpointReplies.get(log);
      if (old != null && isFrozen()) {
        return old;
      }
      PeerReply reply = transport.readFile(target, log, path, bytesMax);
      lastCheckpointReplies.put(log, reply);
      return reply;
    }

    @Override
    public void close() throws IOException {
      transport.close();
    }
  }
}
