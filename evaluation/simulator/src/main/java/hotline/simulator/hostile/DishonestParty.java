package hotline.simulator.hostile;

import hotline.line.party.Genesis;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.peer.PeerEndpoints.Call;
import hotline.node.peer.PeerEndpoints.PeerReply;
import hotline.node.peer.PeerTransport;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Statement;
import hotline.simulator.world.Fault;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.Machine;
import hotline.simulator.world.Seed;
import hotline.simulator.world.World;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A simulated party that lies or floods the line. It runs a real node, so it can do everything that
 * an honest party can. In addition, the simulator alters its calls in transit, and uses its keys to
 * sign statements that a real node would never sign.
 */
public abstract sealed class DishonestParty
    permits GreedyParty, LyingHost, LyingFollower, WithholdingHost {
  final World world;
  final Machine machine;
  final PartyKeys keys;
  final Genesis genesis;
  final Seed.RandomStream random;

  /** Whether the party has stopped lying. */
  private boolean stopped;

  DishonestParty(World world, LineSetup lineSetup, String party) {
    this.world = world;
    this.machine = world.machine(party);
    this.keys = lineSetup.keysOf(party);
    this.random = world.seed().stream("liar");
    try {
      this.genesis = new LineFolder(machine.dataFolder()).readGenesis().orElseThrow();
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Creates either a dishonest host or a dishonest follower, as determined by the seed. */
  public static DishonestParty randomHostOrFollower(World world, LineSetup lineSetup) {
    Seed.RandomStream choiceRandom = world.seed().stream("who lies");
    return choiceRandom.nextIntBelow(2) == 0
        ? lyingHost(world, lineSetup, HostLieKind.chooseForSeed(world.seed()))
        : lyingFollower(
            world,
            lineSetup,
            world.parties().get(1 + choiceRandom.nextIntBelow(world.parties().size() - 1)));
  }

  /** Creates a dishonest host that tells the given kind of lies. */
  public static DishonestParty lyingHost(World world, LineSetup lineSetup, HostLieKind lieKind) {
    return new LyingHost(world, lineSetup, lieKind);
  }

  /** Creates a dishonest follower. The given party must not be the host. */
  public static DishonestParty lyingFollower(World world, LineSetup lineSetup, String party) {
    return new LyingFollower(world, lineSetup, party);
  }

  /**
   * For one seed in three, creates a follower that floods the line. Returns empty for the other
   * seeds.
   */
  public static Optional<DishonestParty> createGreedyFollowerForSomeSeeds(
      World world, LineSetup lineSetup) {
    Seed.RandomStream choiceRandom = world.seed().stream("who is greedy");
    return choiceRandom.nextIntBelow(3) == 0
        ? Optional.of(
            new GreedyParty(
                world,
                lineSetup,
                world.parties().get(1 + choiceRandom.nextIntBelow(world.parties().size() - 1))))
        : Optional.empty();
  }

  /** Returns the name of the dishonest party. */
  public String party() {
    return machine.party();
  }

  /** Starts the dishonest behaviour. */
  public abstract void startMisbehaving();

  /**
   * Returns the honest parties that this party has shown so many false checkpoints that their nodes
   * must have stored evidence against it.
   */
  public Set<String> partiesThatMustHaveEvidence() {
    return Set.of();
  }

  /** Stops the dishonest behaviour. The effects of earlier lies remain. */
  public void stopMisbehaving() {
    stopped = true;
  }

  boolean shouldLie(int probabilityPermille) {
    return !stopped && random.occursWithPermille(probabilityPermille);
  }

  void repeatAtRandomIntervals(int maxIntervalSeconds, String eventName, Runnable lie) {
    world
        .eventQueue()
        .schedule(
            Duration.ofMillis(random.nextLongBetween(200, maxIntervalSeconds * 1_000L)),
            eventName,
            () -> {
              if (!stopped) {
                if (machine.isUp()) {
                  machine.runAndHandleFailures(eventName, lie);
                }
                repeatAtRandomIntervals(maxIntervalSeconds, eventName, lie);
              }
            });
  }

  void recordLie(Fault lie) {
    world.faultTally().recordFault(lie);
    world.eventQueue().appendToTrace(machine.party() + " lies: " + lie);
  }

  List<String> otherParties() {
    return world.parties().stream().filter(each -> !each.equals(party())).toList();
  }

  Incarnation randomIncarnation() {
    byte[] incarnationBytes = new byte[Incarnation.BYTES];
    random.nextBytes(incarnationBytes);
    return Incarnation.of(incarnationBytes);
  }

  /** Sends a statement directly to every other party, and to the host for the record. */
  void broadcast(Statement statement) {
    for (String each : otherParties()) {
      send(each, Call.URGENT, statement.bytes());
    }
    send(world.hostParty(), Call.STATEMENTS, statement.bytes());
  }

  void send(String targetParty, Call call, byte[] body) {
    postIgnoringFailure(world.network().transportFor(machine), targetParty, call, body);
  }

  static void postIgnoringFailure(
      PeerTransport transport, String targetParty, Call call, byte[] body) {
    try {
      PeerReply _ = transport.post(targetParty, call, body);
    } catch (IOException e) {
      // A dishonest call can be lost like any other, and is not retried.
    }
  }

  byte[] randomBytes(int bytesMax) {
    byte[] bytes = new byte[random.nextIntBelow(bytesMax)];
    random.nextBytes(bytes);
    return bytes;
  }

  PeerReply garbageReply() {
    recordLie(Fault.GARBAGE);
    int[] statuses = {200, 204, 409, 422, 500, 302, 0, -1};
    String[] types = {"text/plain", "text/x.tlog.size", "application/cose", ""};
    return new PeerReply(
        statuses[random.nextIntBelow(statuses.length)],
        types[random.nextIntBelow(types.length)],
        randomBytes(300));
  }
}
