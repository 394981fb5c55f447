package hotline.simulator;

import hotline.api.Reply;
import hotline.api.query.KeyApi;
import hotline.api.request.KeyRequest;
import hotline.line.body.KeyBody;
import hotline.node.keys.KeyFiles;
import hotline.node.keys.RootStatement;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.simulator.check.InvariantChecks;
import hotline.simulator.disk.PowerCut;
import hotline.simulator.hostile.Thief;
import hotline.simulator.world.Fault;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.Machine;
import hotline.simulator.world.Seed;
import hotline.simulator.world.World;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Simulates a party that replaces its node's key on a running line by following the documented
 * procedure. A simulated thief uses the old key both before and after its revocation.
 */
final class NodeKeyChange {
  private static final int PAUSE_BETWEEN_STEPS_MAX_MS = 3_000;

  private final World world;
  private final InvariantChecks checks;
  private final LineSetup lineSetup;
  private final Machine machine;
  private final Seed.RandomStream random;
  private final SigningKey rootKey;
  private final SigningKey oldKey;
  private Step currentStep = Step.MAKE;
  private Optional<PublicKey> newKey = Optional.empty();
  private Optional<Statement> keyStatement = Optional.empty();
  private final Thief thief;
  private boolean oldKeyRevoked;
  private boolean stopped;

  /** The steps of replacing a node's key, in order. */
  private enum Step {
    MAKE,
    ENROL,
    USE,
    EMPTY_THE_OUTBOX,
    REVOKE,
    STEAL
  }

  private NodeKeyChange(World world, LineSetup lineSetup, InvariantChecks checks, Machine machine)
      throws IOException {
    this.world = world;
    this.checks = checks;
    this.lineSetup = lineSetup;
    this.machine = machine;
    this.random = world.seed().stream("key change");
    this.rootKey = lineSetup.keysOf(machine.party()).root().readSigningKey();
    this.oldKey = lineSetup.keysOf(machine.party()).node();
    this.thief = new Thief(world, machine, lineSetup.lineId(), oldKey, random);
  }

  /**
   * For one seed in three, creates a simulated replacement of the node key of a random honest
   * party. Returns empty for the other seeds.
   */
  static Optional<NodeKeyChange> createForSomeSeeds(
      World world, LineSetup lineSetup, InvariantChecks checks, Predicate<String> isLiar) {
    Seed.RandomStream choiceRandom = world.seed().stream("whose key changes");
    List<Machine> honestMachines =
        world.machinesByParty().stream().filter(each -> !isLiar.test(each.party())).toList();
    if (choiceRandom.nextIntBelow(3) != 0) {
      return Optional.empty();
    }
    return Optional.of(
        createFor(
            world,
            lineSetup,
            checks,
            honestMachines.get(choiceRandom.nextIntBelow(honestMachines.size()))));
  }

  /** Creates a simulated replacement of the node key on the given machine. */
  static NodeKeyChange createFor(
      World world, LineSetup lineSetup, InvariantChecks checks, Machine machine) {
    try {
      return new NodeKeyChange(world, lineSetup, checks, machine);
    } catch (IOException e) {
      throw new IllegalStateException("cannot read the party's root key", e);
    }
  }

  /**
   * Schedules the next step of the key replacement after a random pause. Each step schedules the
   * following one.
   */
  void scheduleNextStep() {
    world
        .eventQueue()
        .schedule(
            Duration.ofMillis(random.nextLongBetween(1, PAUSE_BETWEEN_STEPS_MAX_MS)),
            machine.party() + "'s keys",
            () -> {
              if (!stopped) {
                if (machine.isUp()) {
                  machine.runAndHandleFailures(
                      machine.party() + "'s keys, to " + currentStep, this::performStep);
                }
                scheduleNextStep();
              }
            });
  }

  /** Stops the key replacement at its current step. */
  void stop() {
    stopped = true;
  }

  private void performStep() {
    switch (currentStep) {
      case MAKE -> generateNewKey();
      case ENROL -> submitKeyStatement(Step.USE);
      case USE -> switchToNewKey();
      case EMPTY_THE_OUTBOX -> {
        checks.onThiefStatementBeforeRevocation(thief.sendStop(false));
        prepareRevocationIfOutboxEmpty();
      }
      case REVOKE -> submitKeyStatement(Step.STEAL);
      case STEAL -> sendWithRevokedKey();
    }
  }

  private KeyFiles keyFiles() {
    return new KeyFiles(keyFolder());
  }

  private Path keyFolder() {
    return machine.dataFolder().resolve("keys");
  }

  private void generateNewKey() {
    try {
      PublicKey key = keyFiles().prepareNextNodeKey(random.asSecureRandom());
      newKey = Optional.of(key);
      checks.onNewNodeKey(machine.party(), key);
      keyStatement = Optional.of(signWithRootKey(new KeyBody.Enrol("a", key)));
      currentStep = Step.ENROL;
    } catch (IOException e) {
      world.eventQueue().appendToTrace("cannot generate the new node key: " + e.getMessage());
    }
  }

  private Statement signWithRootKey(KeyBody body) {
    return RootStatement.sign(
        rootKey,
        lineSetup.lineId(),
        machine.party(),
        Mode.LIVE,
        body,
        random.asSecureRandom(),
        machine.clock().instant());
  }

  /**
   * Submits the statement that enrols the new key or revokes the old one. If the node cannot
   * persist the statement, the step is repeated later.
   */
  private void submitKeyStatement(Step nextStep) {
    Reply reply = machine.api().submit(new KeyRequest.Tell(keyStatement.orElseThrow().bytes()));
    if (!machine.isUp()) {
      throw new PowerCut(machine.party());
    }
    checks.onReplyToOfficer(machine, reply, false);
    world.eventQueue().appendToTrace(reply.state() + " " + reply.code() + " " + reply.sentence());
    if (!reply.done()) {
      world.reportViolation(
          machine.party()
              + "'s enrolment or revocation of a node key was refused: "
              + reply.sentence());
    } else if (!reply.notKept()) {
      currentStep = nextStep;
    }
  }

  private Optional<KeyApi.Key> findKey(PublicKey key) {
    String keyHex = HexFormat.of().formatHex(key.encoded());
    return machine.api().partyKeys().keys().stream()
        .filter(each -> each.key().equals(keyHex))
        .findFirst();
  }

  private void switchToNewKey() {
    PublicKey key = newKey.orElseThrow();
    Optional<KeyApi.Key> listedKey = findKey(key);
    if (listedKey.filter(KeyApi.Key::used).isPresent()) {
      currentStep = Step.EMPTY_THE_OUTBOX;
    } else if (listedKey.filter(each -> each.enrolled() != null).isPresent()) {
      machine.runBeforeNextStart(() -> {
        // The new key is activated by renaming its file. An earlier attempt may already have done
        // that before the disk failed.
        if (Files.exists(keyFolder().resolve("node.next.key"))) {
          PublicKey _ = keyFiles().activateNextNodeKey();
        }
      });
      machine.cutPower();
    }
  }

  private void prepareRevocationIfOutboxEmpty() {
    if (machine.api().line().outbox().waiting() == 0) {
      keyStatement =
          Optional.of(signWithRootKey(new KeyBody.Revoke(oldKey.publicKey(), "another is in use")));
      currentStep = Step.REVOKE;
    }
  }

  private void sendWithRevokedKey() {
    if (!oldKeyRevoked) {
      oldKeyRevoked = true;
      world.faultTally().recordFault(Fault.KEY_CHANGED);
      checks.onKeyRevoked(oldKey.publicKey());
    }
    var _ = thief.sendStop(true);
  }
}
