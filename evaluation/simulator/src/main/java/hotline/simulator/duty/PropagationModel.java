package hotline.simulator.duty;

import hotline.api.view.EntryVerdict;
import hotline.api.view.Views;
import hotline.simulator.world.Machine;
import hotline.simulator.world.World;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides by when a node must know about an officer's action. Each action has a grace period for
 * reaching the node. The period counts only while both machines have power and a working disk, and
 * the link between them loses no calls. Once it has passed, the node must remember the action
 * despite any later fault.
 */
final class PropagationModel {
  /**
   * The number of simulated seconds (ticks) within which an urgent statement must reach the other
   * nodes. The sender retries every 2 s, and the receiver retries a failed disk write every second.
   */
  static final int URGENT_DELIVERY_GRACE_TICKS = 6;

  /**
   * The number of simulated seconds (ticks) within which a recorded entry must reach a follower.
   * The host offers a checkpoint at least every 5 s, and a follower also polls every 2 s. The
   * remainder allows for a host that has to confirm its state after a restart.
   */
  static final int REPLICATION_GRACE_TICKS = 12;

  /**
   * The number of simulated seconds (ticks) within which a lifted or answered message must
   * disappear from the to-do list. The delay is needed because items that summarise a message flood
   * are updated only once a second.
   */
  private static final int ITEM_REMOVAL_GRACE_TICKS = 2;

  private static final int ENTRIES_PER_PAGE = 500;

  private final World world;
  private final TickHistory tickHistory;
  private final Map<String, OfficerAction> unrecordedActionsById = new HashMap<>();
  private final Map<Machine, Long> readEntryCountByMachine = new HashMap<>();
  private final Set<String> partiesChangingKeys = new HashSet<>();
  private boolean hostDishonest;

  PropagationModel(World world, TickHistory tickHistory) {
    this.world = world;
    this.tickHistory = tickHistory;
  }

  /**
   * Marks the host as dishonest. The model then no longer expects any statement to reach a node
   * through the record.
   */
  void markHostDishonest() {
    hostDishonest = true;
  }

  boolean isHostDishonest() {
    return hostDishonest;
  }

  /**
   * Registers that a party is replacing its node key. From then on, peers may refuse the statements
   * that it sends to them directly.
   */
  void onKeyChange(String party) {
    partiesChangingKeys.add(party);
  }

  boolean isChangingKey(Machine machine) {
    return partiesChangingKeys.contains(machine.party());
  }

  /**
   * Tracks the statement that an officer's action produced, until its outcome appears in the
   * record. Call this method after the officer has received the reply.
   */
  void trackUntilRecorded(OfficerAction action) {
    if (action.statementId != null) {
      unrecordedActionsById.put(action.statementId, action);
    }
  }

  /**
   * Reads new entries from a node's copy of the record, and notes which of its officers' actions
   * were accepted or refused.
   */
  void readNewVerdictsFromRecord(Machine machine) {
    if (hostDishonest) {
      return;
    }
    List<Views.Entry> page;
    do {
      page =
          machine
              .api()
              .record()
              .entries(readEntryCountByMachine.getOrDefault(machine, 0L), ENTRIES_PER_PAGE);
      for (Views.Entry entry : page) {
        readEntryCountByMachine.put(machine, entry.index() + 1);
        OfficerAction action =
            entry.party().equals(machine.party()) ? unrecordedActionsById.remove(entry.id()) : null;
        if (action != null) {
          action.recordedAtNs = world.eventQueue().nowNs();
          action.refused = entry.verdict() != EntryVerdict.ACCEPTED;
        }
      }
    } while (page.size() == ENTRIES_PER_PAGE);
  }

  /** Returns whether the officer's action must have reached the given node by now. */
  boolean mustHaveReached(OfficerAction action, Machine machine) {
    if (action.refused) {
      return false;
    }
    if (!action.machinesThatMustKnowAction.contains(machine)
        && ((action.urgent && mustHaveArrivedDirectly(action, machine, URGENT_DELIVERY_GRACE_TICKS))
            || mustHaveArrivedThroughRecord(action, machine))) {
      action.machinesThatMustKnowAction.add(machine);
    }
    return action.machinesThatMustKnowAction.contains(machine);
  }

  /**
   * Returns whether an action that lifts or answers a message must by now have removed that message
   * from the node's to-do list.
   */
  boolean mustHaveRemovedMessageFromTodoList(OfficerAction action, Machine machine) {
    return mustHaveReached(action, machine)
        && tickHistory.haveTicksElapsedSince(
            ITEM_REMOVAL_GRACE_TICKS, action.submittedAtNs, machine.upWithHealthyDiskSinceNs());
  }

  /**
   * Returns whether an answer to a routine question must by now be in the record after that
   * question. The rules ignore an answer that is recorded first. Its node then signs it again, and
   * the second copy needs a host that is recording.
   */
  boolean mustBeRecordedAfterQuestion(
      OfficerAction answer, OfficerAction question, long sequencerRunningSinceNs) {
    Machine host = world.machine(world.hostParty());
    answer.hadTimeToBeRepeated |=
        tickHistory.haveTicksElapsedSince(
            REPLICATION_GRACE_TICKS,
            question.recordedAtNs,
            sequencerRunningSinceNs,
            linkWorkingSinceNs(host, answer.sender),
            linkWorkingSinceNs(answer.sender, host));
    return answer.submittedAtNs > question.recordedAtNs || answer.hadTimeToBeRepeated;
  }

  /**
   * Returns whether an officer's action must by now have reached the given node directly, without
   * the record. That is the case once the link from the sender has worked for the given number of
   * simulated seconds (ticks).
   */
  boolean mustHaveArrivedDirectly(OfficerAction action, Machine machine, int graceTicks) {
    if (!action.durable || isChangingKey(action.sender)) {
      return false;
    }
    return machine == action.sender
        || tickHistory.haveTicksElapsedSince(
            graceTicks, action.submittedAtNs, linkWorkingSinceNs(action.sender, machine));
  }

  private boolean mustHaveArrivedThroughRecord(OfficerAction action, Machine machine) {
    Machine host = world.machine(world.hostParty());
    return tickHistory.haveTicksElapsedSince(
        REPLICATION_GRACE_TICKS,
        action.recordedAtNs,
        linkWorkingSinceNs(host, machine),
        linkWorkingSinceNs(machine, host));
  }

  /**
   * Returns the simulated time since which both machines have been working and no call from the
   * first to the second has been lost.
   */
  long linkWorkingSinceNs(Machine from, Machine to) {
    long bothWorkingSinceNs =
        Math.max(from.upWithHealthyDiskSinceNs(), to.upWithHealthyDiskSinceNs());
    return from == to
        ? bothWorkingSinceNs
        : Math.max(bothWorkingSinceNs, world.network().losslessSinceNs(from.party(), to.party()));
  }
}
