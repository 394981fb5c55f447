package hotline.simulator.duty;

import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.simulator.world.Fault;
import hotline.simulator.world.Machine;
import hotline.simulator.world.World;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Models the flights that each party's to-do list must show. These are its own flights that
 * conflict with another party's, other parties' flights that have deviated from their plan, and its
 * own flights that were never recorded.
 */
final class FlightModel {
  /**
   * The number of simulated seconds (ticks) that a node is allowed for finding conflicts after it
   * starts or a flight changes.
   */
  private static final int CONFLICT_CHECK_GRACE_TICKS = 2;

  /**
   * The period before a flight's end in which its conflicts are no longer required to be shown. It
   * begins when the first node's clock reaches it.
   */
  private static final Duration FLIGHT_END_MARGIN = Duration.ofSeconds(5);

  private final World world;
  private final TickHistory tickHistory;
  private final PropagationModel propagation;
  private final List<ModelledFlight> flights = new ArrayList<>();

  private static final class ModelledFlight {
    final OfficerAction declaration;
    final PlannedFlight plan;
    final List<FlightChange> changes = new ArrayList<>();

    /** The entity id that the flight's own node has assigned, or null while it is unknown. */
    @Nullable String entityId;

    ModelledFlight(OfficerAction declaration, PlannedFlight plan) {
      this.declaration = declaration;
      this.plan = plan;
    }
  }

  /** A change to a flight: a vertical shift in feet, or a new state. */
  private record FlightChange(OfficerAction action, long feet, @Nullable NoticeStatus state) {}

  /**
   * The state of a flight as a particular node is expected to know it.
   *
   * @param state the flight's status, or null if the flight has been moved since its last change of
   *     status
   */
  private record ExpectedFlight(
      String party, String entity, PlannedFlight plan, @Nullable NoticeStatus state) {
    @Override
    public String toString() {
      return plan.label() + " of " + party + " (" + state + ")";
    }
  }

  FlightModel(World world, TickHistory tickHistory, PropagationModel propagation) {
    this.world = world;
    this.tickHistory = tickHistory;
    this.propagation = propagation;
  }

  OfficerAction onFlightDeclared(Machine machine, PlannedFlight plan) {
    OfficerAction action = new OfficerAction(machine, false, world.eventQueue().nowNs());
    flights.add(new ModelledFlight(action, plan));
    return action;
  }

  /** Registers a request that an officer is about to submit, if it changes a modelled flight. */
  Optional<OfficerAction> onRequest(Machine machine, NoticeRequest request) {
    return switch (request) {
      case NoticeRequest.Shift shift ->
          registerFlightChange(
              machine, shift.entity(), Objects.requireNonNull(shift.verticalFeet()), null);
      case NoticeRequest.ChangeState stateChange ->
          registerFlightChange(machine, stateChange.entity(), 0, stateChange.state());
      default -> Optional.empty();
    };
  }

  private Optional<OfficerAction> registerFlightChange(
      Machine machine, String entityId, long verticalShiftFt, @Nullable NoticeStatus state) {
    lookUpEntityIds(machine);
    OfficerAction action = new OfficerAction(machine, false, world.eventQueue().nowNs());
    Optional<ModelledFlight> flight =
        flights.stream().filter(each -> entityId.equals(each.entityId)).findAny();
    flight.ifPresent(each -> each.changes.add(new FlightChange(action, verticalShiftFt, state)));
    return flight.map(_ -> action);
  }

  /**
   * Looks up the entity ids that a node has assigned to its party's flights. The flights are
   * matched by their labels, as an officer would match them.
   */
  void lookUpEntityIds(Machine machine) {
    List<ModelledFlight> flightsWithoutEntityId =
        flights.stream()
            .filter(each -> each.declaration.sender == machine && each.entityId == null)
            .filter(each -> !each.declaration.refused)
            .toList();
    if (flightsWithoutEntityId.isEmpty()) {
      return;
    }
    for (FlightViews.Notice notice : machine.api().notices().notices(false)) {
      flightsWithoutEntityId.stream()
          .filter(each -> each.plan.label().equals(notice.label()))
          .forEach(each -> each.entityId = notice.entity());
    }
  }

  void checkTodoList(TodoListSnapshot todoList) {
    Machine machine = todoList.machine();
    List<ExpectedFlight> knownFlights =
        flights.stream().flatMap(each -> expectedFlightKnownTo(each, machine).stream()).toList();
    if (!tickHistory.haveTicksElapsedSince(CONFLICT_CHECK_GRACE_TICKS, machine.upSinceNs())) {
      return;
    }
    checkAlarmsForUnrecordedFlights(todoList);
    for (ExpectedFlight other : knownFlights) {
      if (other.party().equals(machine.party())) {
        continue;
      }
      checkOffPlanItem(todoList, other);
      for (ExpectedFlight own : knownFlights) {
        if (own.party().equals(machine.party())) {
          checkConflictItem(todoList, own, other);
        }
      }
    }
  }

  /**
   * Checks that the to-do list has an alarm for each of the party's own flights that was not
   * recorded. A party's routine statements are recorded in order. If a flight is missing although a
   * later one is recorded, it must therefore have been withdrawn or refused.
   */
  private void checkAlarmsForUnrecordedFlights(TodoListSnapshot todoList) {
    Machine machine = todoList.machine();
    boolean laterIsRecorded = false;
    for (ModelledFlight flight : flights.reversed()) {
      OfficerAction declaration = flight.declaration;
      String id = declaration.statementId;
      if (declaration.sender != machine || id == null) {
        continue;
      }
      boolean shown = todoList.hasAlarmForUnrecordedFlight(id);
      if (!declaration.isRecorded()) {
        if (laterIsRecorded && declaration.durable && isStatementOrderPreserved(machine)) {
          todoList.assertShown(shown, "the alarm for the withdrawn flight " + flight.plan.label());
        }
      } else if (tickHistory.haveTicksElapsedSince(
          CONFLICT_CHECK_GRACE_TICKS, declaration.recordedAtNs)) {
        laterIsRecorded = !propagation.isHostDishonest();
        todoList.assertNotShown(
            shown && !declaration.refused,
            "a recorded flight as withdrawn: " + flight.plan.label());
      }
    }
  }

  /**
   * Returns whether a party's statements are certain to be recorded in order. A key change or a
   * clock jump begins a new chain, which can overtake the previous one.
   */
  private boolean isStatementOrderPreserved(Machine machine) {
    return !propagation.isChangingKey(machine) && !world.faultTally().hasOccurred(Fault.CLOCK_JUMP);
  }

  private void checkOffPlanItem(TodoListSnapshot todoList, ExpectedFlight flight) {
    if (flight.state() == NoticeStatus.NONCONFORMING || flight.state() == NoticeStatus.CONTINGENT) {
      boolean hasAlarm = todoList.hasAlarmForOffPlanFlight(flight.party(), flight.entity());
      todoList.assertShown(hasAlarm, "the alarm for the off-plan flight " + flight);
    } else if (flight.state() != null) {
      boolean shown = todoList.hasOffPlanFlight(flight.party(), flight.entity());
      todoList.assertNotShown(shown, "a conforming flight as off its plan: " + flight);
    }
  }

  private void checkConflictItem(
      TodoListSnapshot todoList, ExpectedFlight own, ExpectedFlight other) {
    boolean shown = todoList.hasConflict(own.entity(), other.entity());
    if (own.state() == NoticeStatus.ENDED || other.state() == NoticeStatus.ENDED) {
      todoList.assertNotShown(shown, "a conflict of an ended flight: " + own + " and " + other);
    } else if (own.plan().conflictsWith(other.plan())
        && isBeforeEndMarginOnAllClocks(own)
        && isBeforeEndMarginOnAllClocks(other)) {
      todoList.assertShown(shown, "the conflict of " + own + " and " + other);
    }
  }

  /**
   * Returns the state of the flight as the given node is expected to know it. Returns empty while a
   * change to the flight may still be in transit to that node.
   */
  private Optional<ExpectedFlight> expectedFlightKnownTo(ModelledFlight flight, Machine machine) {
    boolean hasCertainlyArrived = propagation.mustHaveReached(flight.declaration, machine);
    PlannedFlight plan = flight.plan;
    NoticeStatus state = NoticeStatus.ACCEPTED;
    for (FlightChange change : flight.changes) {
      if (!change.action().refused && state != NoticeStatus.ENDED) {
        hasCertainlyArrived &= propagation.mustHaveReached(change.action(), machine);
        plan = plan.raisedBy(change.feet());
        state = change.state();
      }
    }
    return hasCertainlyArrived && flight.entityId != null
        ? Optional.of(
            new ExpectedFlight(flight.declaration.sender.party(), flight.entityId, plan, state))
        : Optional.empty();
  }

  private boolean isBeforeEndMarginOnAllClocks(ExpectedFlight flight) {
    Instant end = flight.plan().end().minus(FLIGHT_END_MARGIN);
    return world.machinesByParty().stream()
        .allMatch(each -> each.clock().latestInstantEverShown().isBefore(end));
  }
}
