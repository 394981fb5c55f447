package hotline.simulator.duty;

import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.RecordRequest;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.view.MessageKind;
import hotline.simulator.disk.PowerCut;
import hotline.simulator.world.Machine;
import hotline.simulator.world.World;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Checks the officers' to-do list at every running, honest node against an independent model of
 * what it must show. The comparison runs once every simulated second. Simulated officers submit
 * their requests through this class, so that the model learns what they did.
 */
public final class DutyRoomCheck {
  private static final Duration TICK_INTERVAL = Duration.ofSeconds(1);
  private static final int SLOW_RULES_PERMILLE = 100;

  /**
   * The time within which every recorded statement must appear in every party's to-do list, once
   * all faults are repaired.
   */
  public static final Duration TODO_LIST_SETTLING_TIME =
      TICK_INTERVAL.multipliedBy(PropagationModel.REPLICATION_GRACE_TICKS + 3);

  private final World world;
  private final TickHistory tickHistory = new TickHistory();
  private final PropagationModel propagation;
  private final MessageModel messageModel;
  private final FlightModel flightModel;
  private final EquipmentModel equipmentModel;
  private final StalledHostModel stalledHostModel;
  private final MissedFlightModel missedFlightModel;
  private final FloodMessageReader floodReader = new FloodMessageReader();
  private final Set<String> dishonestParties = new HashSet<>();

  /**
   * Creates the check. It does not inspect any to-do list until {@link #scheduleNextTick} is
   * called.
   */
  public DutyRoomCheck(World world) {
    this.world = world;
    propagation = new PropagationModel(world, tickHistory);
    flightModel = new FlightModel(world, tickHistory, propagation);
    equipmentModel = new EquipmentModel(world, tickHistory, propagation);
    stalledHostModel = new StalledHostModel(world, tickHistory, propagation);
    missedFlightModel = new MissedFlightModel(world, tickHistory, propagation);
    messageModel = new MessageModel(world, propagation, stalledHostModel);
  }

  /**
   * Schedules the next check of the to-do lists, one simulated second from now. Each check
   * schedules the following one.
   */
  public void scheduleNextTick() {
    world.eventQueue().schedule(TICK_INTERVAL, "duty rooms", this::checkAllTodoListsAndReschedule);
  }

  /**
   * Excludes a dishonest party from the model. Its requests are not tracked, and its to-do list is
   * not checked.
   */
  public void excludeDishonestParty(String party) {
    dishonestParties.add(party);
    if (party.equals(world.hostParty())) {
      propagation.markHostDishonest();
    }
  }

  /** Registers that a party has begun to replace the key of its node. */
  public void onNodeKeyChange(String party) {
    propagation.onKeyChange(party);
  }

  /**
   * Submits an officer's request to the node of a machine.
   *
   * @throws PowerCut if the machine loses power before the officer has the reply
   */
  public Reply submit(Machine machine, Request request) {
    Optional<OfficerAction> action =
        switch (request) {
          case MessageRequest message when isHonest(machine) ->
              messageModel.onRequest(machine, message);
          case NoticeRequest notice when isHonest(machine) ->
              flightModel.onRequest(machine, notice);
          case StatusRequest.State status when isHonest(machine) ->
              Optional.of(stalledHostModel.onStatusRequest(machine, status));
          default -> Optional.empty();
        };
    if (request instanceof MessageRequest.Send send
        && send.kind() == MessageKind.QUERY
        && send.to().isEmpty()) {
      action.ifPresent(stalledHostModel::onQuestion);
    }
    if (request instanceof RecordRequest.Sequencer(boolean running)) {
      Reply reply = submit(machine, request, action);
      stalledHostModel.onSequencerToggled(running || !reply.done());
      return reply;
    }
    return submit(machine, request, action);
  }

  private Reply submit(Machine machine, Request request, Optional<OfficerAction> action) {
    Reply reply = machine.api().submit(request);
    if (!machine.isUp()) {
      throw new PowerCut(machine.party());
    }
    world.eventQueue().appendToTrace(reply.state() + " " + reply.code() + " " + reply.id());
    action.ifPresent(each -> {
      each.onReply(reply);
      propagation.trackUntilRecorded(each);
    });
    return reply;
  }

  /** Declares a flight at the machine's node, and registers it in the model of the to-do lists. */
  public Reply declareFlight(Machine machine, PlannedFlight plan) {
    Optional<OfficerAction> action =
        isHonest(machine)
            ? Optional.of(flightModel.onFlightDeclared(machine, plan))
            : Optional.empty();
    return submit(machine, plan.toDeclareRequest(), action);
  }

  private boolean isHonest(Machine machine) {
    return !dishonestParties.contains(machine.party());
  }

  private void checkAllTodoListsAndReschedule() {
    tickHistory.recordTick(world.eventQueue().nowNs());
    for (Machine each : world.machinesByParty()) {
      if (each.isUp() && each.api().urgentOnly().isEmpty()) {
        each.runAndHandleFailures(
            "the flights of " + each.party(), () -> missedFlightModel.readNewFlights(each));
      }
      if (each.isUp() && isHonest(each)) {
        each.runAndHandleFailures(
            "the list of " + each.party(), () -> compareTodoListWithModel(each));
      }
      if (each.isUp()
          && world.seed().stream("slow rules").occursWithPermille(SLOW_RULES_PERMILLE)) {
        // The rules finish before the next tick, whose check finds any harm that they have done.
        each.runAndHandleFailures("a page of " + each.party(), each::readListBeforeRulesHaveRun);
      }
    }
    scheduleNextTick();
  }

  private void compareTodoListWithModel(Machine machine) {
    propagation.readNewVerdictsFromRecord(machine);
    flightModel.lookUpEntityIds(machine);
    TodoListSnapshot todoList = new TodoListSnapshot(machine, floodReader, world::reportViolation);
    messageModel.checkTodoList(todoList);
    flightModel.checkTodoList(todoList);
    stalledHostModel.checkTodoList(todoList);
    missedFlightModel.checkTodoList(todoList);
    equipmentModel.checkTodoList(todoList, this::isHonest);
  }
}
