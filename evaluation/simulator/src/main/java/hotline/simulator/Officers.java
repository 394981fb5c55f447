package hotline.simulator;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.RecordRequest;
import hotline.api.request.Request;
import hotline.api.request.WatchRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.api.view.SequencerState;
import hotline.simulator.check.InvariantChecks;
import hotline.simulator.duty.PlannedFlight;
import hotline.simulator.world.Machine;
import hotline.simulator.world.Seed;
import hotline.simulator.world.World;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Simulates the officers at all nodes. At random, as determined by the seed, they declare flights,
 * send and answer messages, and suspend and restore the line.
 */
final class Officers {
  private static final int PAUSE_BETWEEN_ACTIONS_MAX_MS = 2_500;
  private static final int RANDOM_ACTION_COUNT = 15;
  private static final List<MessageKind> WEIGHTED_URGENT_MESSAGE_KINDS =
      List.of(
          MessageKind.STOP,
          MessageKind.STOP,
          MessageKind.DISTRESS,
          MessageKind.WARNING,
          MessageKind.LINE_CHECK);
  private static final List<String> ADDRESSEES = List.of("north", "south", "east", "suoth");

  private final World world;
  private final InvariantChecks checks;
  private final Seed.RandomStream random;
  private final Optional<OfficerKeyChange> officerKeyChange;
  private int declaredFlightCount;
  private boolean allFlightsUseSameVolume;
  private boolean restartsStoppedSequencer = true;
  private boolean stopped;

  /**
   * Creates the simulated officers. If {@code officerKeyChange} is present, one party's officer
   * signs each action with a personal key.
   */
  Officers(World world, InvariantChecks checks, Optional<OfficerKeyChange> officerKeyChange) {
    this.world = world;
    this.checks = checks;
    this.officerKeyChange = officerKeyChange;
    this.random = world.seed().stream("officers");
  }

  /**
   * Schedules a random action by a random officer. Each action schedules the next, until {@link
   * #stop} is called.
   */
  void scheduleNextAction() {
    world
        .eventQueue()
        .schedule(
            Duration.ofMillis(random.nextLongBetween(1, PAUSE_BETWEEN_ACTIONS_MAX_MS)),
            "officer",
            () -> {
              if (!stopped) {
                Machine machine =
                    world
                        .machinesByParty()
                        .get(random.nextIntBelow(world.machinesByParty().size()));
                int actionChoice = random.nextIntBelow(RANDOM_ACTION_COUNT);
                if (machine.isUp()) {
                  world.eventQueue().appendToTrace(machine.party() + " officer " + actionChoice);
                  machine.runAndHandleFailures(
                      machine.party() + "'s officer",
                      () -> performActionWithOfficerSignature(machine, actionChoice));
                }
                scheduleNextAction();
              }
            });
  }

  /**
   * Makes every officer declare the same volume from now on, so that the flights conflict and the
   * nodes ask each other for the exact volumes.
   */
  void forceOverlappingFlights() {
    allFlightsUseSameVolume = true;
  }

  /** Sets whether the host's officer restarts the sequencer when it has stopped. */
  void setRestartsSequencer(boolean restarts) {
    restartsStoppedSequencer = restarts;
  }

  /** Stops the simulated officers from performing further actions. */
  void stop() {
    stopped = true;
  }

  private void performActionWithOfficerSignature(Machine machine, int actionChoice) {
    Runnable unsignedAction = () -> performAction(machine, actionChoice);
    officerKeyChange.ifPresentOrElse(
        keyChange -> keyChange.runOfficerAction(machine, unsignedAction), unsignedAction);
  }

  private void performAction(Machine machine, int actionChoice) {
    switch (actionChoice) {
      case 0, 1, 2 -> submitUrgent(machine, randomUrgentMessage());
      case 3 -> submit(machine, randomTextMessage(MessageKind.TEXT));
      case 4 -> submit(machine, randomTextMessage(MessageKind.QUERY));
      case 5, 6, 7 ->
          checks.onReplyToOfficer(
              machine, checks.dutyRoomCheck().declareFlight(machine, randomFlight(machine)), false);
      case 8, 9 -> changeRandomNotice(machine);
      case 10 -> submitRandomStatus(machine);
      case 11 ->
          submit(machine, new WatchRequest.Take("duty", "officer " + random.nextIntBelow(3)));
      case 12 -> liftRecentStop(machine);
      default -> answerRecentMessage(machine);
    }
    LineApi api = machine.api();
    if (restartsStoppedSequencer
        && machine.party().equals(world.hostParty())
        && api.line().record().sequencer() == SequencerState.STOPPED) {
      Reply _ = api.submit(new RecordRequest.Sequencer(true));
    }
  }

  private void submit(Machine machine, Request request) {
    checks.onReplyToOfficer(machine, checks.dutyRoomCheck().submit(machine, request), false);
  }

  /**
   * Submits an urgent message. If it is addressed to all parties, the invariant checks also require
   * it to reach each of them within the time limit for urgent messages.
   */
  private void submitUrgent(Machine machine, MessageRequest.Send message) {
    checks.onReplyToOfficer(
        machine, checks.dutyRoomCheck().submit(machine, message), message.to().isEmpty());
  }

  /**
   * Returns a random urgent message. One in four names an addressee, which may be the sender itself
   * or a party that does not exist.
   */
  private MessageRequest.Send randomUrgentMessage() {
    MessageKind kind =
        WEIGHTED_URGENT_MESSAGE_KINDS.get(
            random.nextIntBelow(WEIGHTED_URGENT_MESSAGE_KINDS.size()));
    List<String> to =
        random.nextIntBelow(4) == 0
            ? List.of(ADDRESSEES.get(random.nextIntBelow(ADDRESSEES.size())))
            : List.of();
    return new MessageRequest.Send(kind, to, null, null, null, null, null, List.of(), null);
  }

  private MessageRequest.Send randomTextMessage(MessageKind kind) {
    return MessageRequest.Send.toAll(kind, "text " + random.nextIntBelow(1_000_000), "en");
  }

  /**
   * Returns a random flight. All flights lie in one small area, so that flights of two parties
   * sometimes conflict.
   */
  private PlannedFlight randomFlight(Machine machine) {
    String label = "FLIGHT" + ++declaredFlightCount + "X";
    Instant now = machine.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    if (allFlightsUseSameVolume) {
      return new PlannedFlight(label, 4_725, 825, 10_000, now.plusSeconds(300));
    }
    return new PlannedFlight(
        label,
        random.nextLongBetween(4_710, 4_740),
        random.nextLongBetween(810, 840),
        1_000 * random.nextLongBetween(10, 20),
        now.plusSeconds(60 * random.nextLongBetween(5, 30)));
  }

  private void changeRandomNotice(Machine machine) {
    List<FlightViews.Notice> ownNotices =
        machine.api().notices().notices(false).stream().filter(FlightViews.Notice::own).toList();
    if (ownNotices.isEmpty()) {
      return;
    }
    FlightViews.Notice notice = ownNotices.get(random.nextIntBelow(ownNotices.size()));
    NoticeStatus nextState =
        switch (notice.state()) {
          case ACCEPTED -> NoticeStatus.ACTIVATED;
          case ACTIVATED -> NoticeStatus.NONCONFORMING;
          default -> NoticeStatus.ACTIVATED;
        };
    submit(
        machine,
        switch (random.nextIntBelow(6)) {
          case 0 -> new NoticeRequest.Shift(notice.entity(), 500L, null, null);
          case 1 -> new NoticeRequest.ChangeState(notice.entity(), NoticeStatus.ENDED);
          case 2 -> new NoticeRequest.ChangeState(notice.entity(), NoticeStatus.CONTINGENT);
          default -> new NoticeRequest.ChangeState(notice.entity(), nextState);
        });
  }

  private void submitRandomStatus(Machine machine) {
    PartyState state = random.nextIntBelow(3) == 0 ? PartyState.SUSPENDED : PartyState.IN_FORCE;
    checks.onReplyToOfficer(machine, checks.submitStatus(machine, state), false);
  }

  private void liftRecentStop(Machine machine) {
    pickRecentMessage(machine, each -> each.own() && each.kind().isInEffectUntilLifted())
        .ifPresent(stop -> submit(machine, new MessageRequest.Lift(stop.id())));
  }

  private void answerRecentMessage(Machine machine) {
    pickRecentMessage(
            machine, each -> !each.own() && (each.urgent() || each.kind() == MessageKind.QUERY))
        .ifPresent(message -> {
          submit(machine, new MessageRequest.Accept(message.id(), "duty", "officer"));
          AnswerWord word = random.nextIntBelow(4) == 0 ? AnswerWord.STANDBY : AnswerWord.ROGER;
          submit(machine, new MessageRequest.Answer(message.id(), word, null));
        });
  }

  private Optional<MessagingViews.Message> pickRecentMessage(
      Machine machine, Predicate<MessagingViews.Message> filter) {
    List<MessagingViews.Message> candidates =
        machine.api().messages().messages(20).stream().filter(filter).toList();
    return candidates.isEmpty()
        ? Optional.empty()
        : Optional.of(candidates.get(random.nextIntBelow(candidates.size())));
  }
}
