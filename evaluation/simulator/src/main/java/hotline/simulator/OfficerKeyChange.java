package hotline.simulator;

import hotline.api.Reply;
import hotline.api.query.KeyApi;
import hotline.api.request.KeyRequest;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.line.body.KeyBody;
import hotline.node.keys.RootStatement;
import hotline.node.officer.OfficerSigner;
import hotline.record.signature.SigningKey;
import hotline.record.statement.LineId;
import hotline.record.statement.Mode;
import hotline.record.statement.Officer;
import hotline.record.statement.Statement;
import hotline.simulator.check.InvariantChecks;
import hotline.simulator.disk.PowerCut;
import hotline.simulator.world.Fault;
import hotline.simulator.world.LineSetup;
import hotline.simulator.world.Machine;
import hotline.simulator.world.Seed;
import hotline.simulator.world.World;
import java.io.IOException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Simulates the replacement of an officer's personal signing key. The officer's first key is
 * enrolled, replaced by a second, and then revoked. A thief uses the first key at the officer's
 * post both before and after its revocation.
 */
final class OfficerKeyChange {
  private static final int PAUSE_BETWEEN_STEPS_MAX_MS = 3_000;

  private final World world;
  private final InvariantChecks checks;
  private final Machine machine;
  private final Seed.RandomStream random;
  private final LineId line;
  private final SigningKey rootKey;
  private final SigningKey firstOfficerKey;
  private final SigningKey secondOfficerKey;
  private Step currentStep = Step.ENROL;
  private Optional<Statement> pendingStatement = Optional.empty();
  private boolean stopped;

  /** The steps of replacing an officer's key, in order. */
  private enum Step {
    ENROL,
    ENROL_ANOTHER,
    STEAL,
    REVOKE,
    GO_ON_STEALING
  }

  private OfficerKeyChange(
      World world,
      InvariantChecks checks,
      Machine machine,
      LineId line,
      SigningKey rootKey,
      Seed.RandomStream random) {
    this.world = world;
    this.checks = checks;
    this.machine = machine;
    this.line = line;
    this.rootKey = rootKey;
    this.random = random;
    this.firstOfficerKey = SigningKey.generate(random.asSecureRandom());
    this.secondOfficerKey = SigningKey.generate(random.asSecureRandom());
  }

  /**
   * For one seed in three, creates a simulated replacement of an officer's key at a random honest
   * party. Returns empty for the other seeds.
   */
  static Optional<OfficerKeyChange> createForSomeSeeds(
      World world, LineSetup lineSetup, InvariantChecks checks, Predicate<String> isLiar) {
    Seed.RandomStream choiceRandom = world.seed().stream("whose officer signs");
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

  /** Creates a simulated replacement of an officer's key on the given machine. */
  static OfficerKeyChange createFor(
      World world, LineSetup lineSetup, InvariantChecks checks, Machine machine) {
    try {
      return new OfficerKeyChange(
          world,
          checks,
          machine,
          lineSetup.lineId(),
          lineSetup.keysOf(machine.party()).root().readSigningKey(),
          world.seed().stream("officer's keys"));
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
            machine.party() + "'s officer's keys",
            () -> {
              if (!stopped) {
                if (machine.isUp()) {
                  machine.runAndHandleFailures(
                      machine.party() + "'s officer's keys, to " + currentStep, this::performStep);
                }
                scheduleNextStep();
              }
            });
  }

  /** Stops the key replacement at its current step. */
  void stop() {
    stopped = true;
  }

  /**
   * Runs an officer's action on the given machine. If that machine's officer has enrolled a
   * personal key, the action is signed with it.
   */
  void runOfficerAction(Machine actionMachine, Runnable action) {
    if (actionMachine != machine || currentStep == Step.ENROL) {
      action.run();
    } else {
      runActionSignedWithKey(
          isKeyRecordedWithValidity(secondOfficerKey, true) ? secondOfficerKey : firstOfficerKey,
          action);
    }
  }

  private void runActionSignedWithKey(SigningKey key, Runnable action) {
    ScopedValue.where(
            OfficerSigner.CURRENT,
            (lineId, signedAction, timeUs, _) ->
                signOfficerAction(key, lineId, signedAction, timeUs))
        .run(action);
  }

  private Optional<Officer> signOfficerAction(
      SigningKey key, LineId lineId, Officer.Act signedAction, long timeUs) {
    byte[] nonce = new byte[Officer.NONCE_BYTES];
    random.nextBytes(nonce);
    return Optional.of(Officer.sign(key, lineId, nonce, timeUs, signedAction));
  }

  private void performStep() {
    switch (currentStep) {
      case ENROL ->
          submitKeyStatement(
              new KeyBody.EnrolOfficer("Anna", firstOfficerKey.publicKey()), Step.ENROL_ANOTHER);
      case ENROL_ANOTHER -> {
        if (isKeyRecordedWithValidity(firstOfficerKey, true)) {
          submitKeyStatement(
              new KeyBody.EnrolOfficer("Anna", secondOfficerKey.publicKey()), Step.STEAL);
        }
      }
      case STEAL -> {
        if (isKeyRecordedWithValidity(secondOfficerKey, true)) {
          sendWithStolenKey(Fault.OFFICER_KEY_STOLEN);
          currentStep = random.nextIntBelow(3) == 0 ? Step.REVOKE : Step.STEAL;
        }
      }
      case REVOKE -> {
        sendWithStolenKey(Fault.OFFICER_KEY_STOLEN);
        submitKeyStatement(
            new KeyBody.Revoke(firstOfficerKey.publicKey(), "telephone lost"), Step.GO_ON_STEALING);
      }
      case GO_ON_STEALING -> {
        if (random.nextIntBelow(3) == 0 && isKeyRecordedWithValidity(firstOfficerKey, false)) {
          sendWithStolenKey(Fault.OFFICER_KEY_ENDED);
        }
      }
    }
  }

  /**
   * Simulates a thief who sends a text message or a WARNING that is signed with the officer's
   * stolen first key.
   */
  private void sendWithStolenKey(Fault fault) {
    world.faultTally().recordFault(fault);
    boolean urgent = random.nextIntBelow(3) == 0;
    runActionSignedWithKey(
        firstOfficerKey,
        () -> {
          Reply reply =
              machine
                  .api()
                  .submit(
                      MessageRequest.Send.toAll(
                          urgent ? MessageKind.WARNING : MessageKind.TEXT,
                          "thief " + random.nextIntBelow(1_000_000),
                          "en"));
          checkReplyUnlessPowerIsCut(reply, urgent);
        });
  }

  /**
   * Submits a statement that enrols or revokes an officer's key. If the node cannot persist the
   * statement, the step is repeated later.
   */
  private void submitKeyStatement(KeyBody body, Step nextStep) {
    Statement signed =
        pendingStatement.orElseGet(() ->
            RootStatement.sign(
                rootKey,
                line,
                machine.party(),
                Mode.LIVE,
                body,
                random.asSecureRandom(),
                machine.clock().instant()));
    pendingStatement = Optional.of(signed);
    Reply reply = machine.api().submit(new KeyRequest.Tell(signed.bytes()));
    checkReplyUnlessPowerIsCut(reply, false);
    if (!reply.done()) {
      world.reportViolation(
          machine.party() + "'s statement about an officer's key was refused: " + reply.sentence());
    } else if (!reply.notKept()) {
      pendingStatement = Optional.empty();
      currentStep = nextStep;
      if (body instanceof KeyBody.Revoke) {
        world.faultTally().recordFault(Fault.OFFICER_KEY_CHANGED);
      }
    }
  }

  private void checkReplyUnlessPowerIsCut(Reply reply, boolean urgent) {
    if (!machine.isUp()) {
      throw new PowerCut(machine.party());
    }
    checks.onReplyToOfficer(machine, reply, urgent);
    world.eventQueue().appendToTrace(reply.state() + " " + reply.code() + " " + reply.id());
  }

  /**
   * Returns whether the given officer's key is enrolled in the node's record, and is valid or
   * invalid as {@code expectedValidity} requires.
   */
  private boolean isKeyRecordedWithValidity(SigningKey key, boolean expectedValidity) {
    String keyHex = HexFormat.of().formatHex(key.publicKey().encoded());
    return machine.api().partyKeys().keys().stream()
        .filter(each -> each.key().equals(keyHex) && each.recorded())
        .map(KeyApi.Key::counts)
        .anyMatch(each -> each == expectedValidity);
  }
}
