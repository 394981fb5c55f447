package hotline.simulator.hostile;

import hotline.node.base.Micros;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerTransport;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Incarnation;
import hotline.record.statement.LineId;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.simulator.world.Fault;
import hotline.simulator.world.Machine;
import hotline.simulator.world.Seed;
import hotline.simulator.world.World;

/**
 * A simulated attacker who has stolen a current or former key of a party's node, and can call the
 * other nodes.
 */
public final class Thief {
  private final World world;
  private final Machine victim;
  private final LineId line;
  private final SigningKey stolenKey;
  private final Seed.RandomStream random;

  /** Creates a thief who impersonates the node of {@code victim}. */
  public Thief(
      World world, Machine victim, LineId line, SigningKey stolenKey, Seed.RandomStream random) {
    this.world = world;
    this.victim = victim;
    this.line = line;
    this.stolenKey = stolenKey;
    this.random = random;
  }

  /**
   * Signs a STOP with the stolen key, and sends it to every other party and to the host for
   * recording.
   *
   * @param keyIsRevoked whether the key has already been revoked
   */
  public StatementId sendStop(boolean keyIsRevoked) {
    world.faultTally().recordFault(keyIsRevoked ? Fault.STOLEN_KEY : Fault.STOLEN_BEFORE);
    Statement statement = signStopWithStolenKey();
    world.eventQueue().appendToTrace(victim.party() + "'s thief says " + statement.id());
    PeerTransport transport = world.network().transportFor(victim);
    for (String each : world.parties()) {
      if (!each.equals(victim.party())) {
        DishonestParty.postIgnoringFailure(transport, each, Call.URGENT, statement.bytes());
      }
    }
    DishonestParty.postIgnoringFailure(
        transport, world.hostParty(), Call.STATEMENTS, statement.bytes());
    return statement.id();
  }

  private Statement signStopWithStolenKey() {
    byte[] incarnationBytes = new byte[Incarnation.BYTES];
    random.nextBytes(incarnationBytes);
    return Forgeries.signStop(
        line,
        victim.party(),
        Incarnation.of(incarnationBytes),
        0,
        Micros.fromInstant(victim.clock().instant()),
        stolenKey);
  }
}
