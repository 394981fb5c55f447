package hotline.simulator.duty;

import hotline.api.request.StatusRequest;
import hotline.api.view.PartyState;
import hotline.simulator.world.Fault;
import hotline.simulator.world.Machine;
import hotline.simulator.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;

/**
 * Models what each party's to-do list must show while the host's officer has stopped the sequencer.
 * Questions and suspensions must reach the other nodes without the record, and their sender must be
 * warned that nothing is being recorded.
 */
final class StalledHostModel {
  /**
   * The number of simulated seconds (ticks) within which a statement must reach the other nodes
   * while the host records nothing. The sender delivers it directly after 0.5 s, and then retries
   * at least every 5 s.
   */
  private static final int DIRECT_DELIVERY_GRACE_TICKS = 9;

  /**
   * The number of simulated seconds (ticks) within which a node must warn that its statement has
   * not been recorded. The warning is due 10 s after the node has last seen one of its own
   * statements recorded, and is raised by a check that runs every 2 s.
   */
  private static final int STALL_WARNING_GRACE_TICKS = 15;

  private final World world;
  private final TickHistory tickHistory;
  private final PropagationModel propagation;
  private final List<OfficerAction> questionsSentDuringStall = new ArrayList<>();

  /**
   * The suspension that each party has declared while the sequencer is stopped, unless a later
   * status has replaced it.
   */
  private final Map<Machine, OfficerAction> suspensionDuringStallByMachine = new HashMap<>();

  /**
   * The host's boot count at the time when its sequencer was stopped, or -1 if the sequencer is
   * running. A different boot count means that the host has restarted, which also restarts the
   * sequencer.
   */
  private int hostBootCountAtStall = -1;

  private long sequencerToggledAtNs;

  /**
   * The size of a node's copy of the record, and when it last gained one of that node's own
   * statements. Other parties' entries do not excuse a missing warning.
   */
  private record RecordSize(long entries, long sinceNs) {}

  private final Map<Machine, RecordSize> recordSizeByMachine = new HashMap<>();

  StalledHostModel(World world, TickHistory tickHistory, PropagationModel propagation) {
    this.world = world;
    this.tickHistory = tickHistory;
    this.propagation = propagation;
  }

  /** Registers that the host's officer has started or stopped the sequencer. */
  void onSequencerToggled(boolean running) {
    hostBootCountAtStall = running ? -1 : world.machine(world.hostParty()).bootCount();
    sequencerToggledAtNs = world.eventQueue().nowNs();
    questionsSentDuringStall.clear();
    suspensionDuringStallByMachine.clear();
  }

  /**
   * Registers a QUERY message that is addressed to all other parties, if it was sent while the
   * sequencer is stopped.
   */
  void onQuestion(OfficerAction question) {
    if (isSequencerStopped()) {
      questionsSentDuringStall.add(question);
    }
  }

  /** Registers a change of a party's status that an officer is about to submit. */
  OfficerAction onStatusRequest(Machine machine, StatusRequest.State status) {
    OfficerAction action = new OfficerAction(machine, false, world.eventQueue().nowNs());
    suspensionDuringStallByMachine.remove(machine);
    if (isSequencerStopped() && status.state() == PartyState.SUSPENDED) {
      suspensionDuringStallByMachine.put(machine, action);
    }
    return action;
  }

  /**
   * Returns the time since which no officer has stopped the sequencer, or {@link
   * TickHistory#NEVER_NS} while it is stopped.
   */
  long sequencerRunningSinceNs() {
    return isSequencerStopped() ? TickHistory.NEVER_NS : sequencerToggledAtNs;
  }

  private boolean isSequencerStopped() {
    return hostBootCountAtStall == world.machine(world.hostParty()).bootCount();
  }

  void checkTodoList(TodoListSnapshot todoList) {
    if (!isSequencerStopped()) {
      return;
    }
    recordSizeByMachine.merge(
        todoList.machine(),
        new RecordSize(todoList.machine().api().line().record().size(), world.eventQueue().nowNs()),
        (before, now) ->
            hasGainedOwnEntry(todoList.machine(), before, now)
                ? now
                : new RecordSize(now.entries(), before.sinceNs()));
    questionsSentDuringStall.forEach(each -> checkUnrecordedAction(todoList, each, "question"));
    for (Machine machine : world.machinesByParty()) {
      OfficerAction suspension = suspensionDuringStallByMachine.get(machine);
      if (suspension != null) {
        checkUnrecordedAction(todoList, suspension, "suspension");
      }
    }
  }

  private static boolean hasGainedOwnEntry(Machine machine, RecordSize before, RecordSize now) {
    return LongStream.range(before.entries(), now.entries())
        .anyMatch(index ->
            machine.api().record().entries(index, 1).stream()
                .anyMatch(each -> each.party().equals(machine.party())));
  }

  private void checkUnrecordedAction(
      TodoListSnapshot todoList, OfficerAction action, String actionDescription) {
    Machine machine = todoList.machine();
    String id = action.statementId;
    if (id == null || !action.durable || action.refused) {
      return;
    }
    if (machine != action.sender) {
      if (propagation.mustHaveArrivedDirectly(action, machine, DIRECT_DELIVERY_GRACE_TICKS)) {
        todoList.assertShown(
            todoList.hasMessage(id),
            "the unrecorded " + actionDescription + " of " + action.sender.party());
      }
    } else if (!world.faultTally().hasOccurred(Fault.CLOCK_JUMP)
        && tickHistory.haveTicksElapsedSince(
            STALL_WARNING_GRACE_TICKS,
            action.submittedAtNs,
            machine.upWithHealthyDiskSinceNs(),
            Objects.requireNonNull(recordSizeByMachine.get(machine)).sinceNs())) {
      todoList.assertShown(
          todoList.hasStalledHostWarning(),
          "the warning that its " + actionDescription + " is not recorded");
    }
  }
}
