package hotline.simulator.check;

import hotline.api.Reply;
import hotline.api.view.PartyState;
import hotline.api.view.Views;
import hotline.api.view.Views.Outbox.Waiting;
import hotline.record.statement.StatementId;
import hotline.simulator.world.Machine;
import hotline.simulator.world.World;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Checks two invariants that a host could break by holding a statement back.
 *
 * <ul>
 *   <li>A statement that its node has reported as refused never enters the record.
 *   <li>No node shows a party's line as open because of a status that the party signed before a
 *       suspension which that node has received, unless the node warns of it.
 * </ul>
 */
final class HeldStatementCheck {
  /** How long a node may take to raise a warning. */
  private static final Duration WARNING_DELAY_MAX = Duration.ofSeconds(10);

  /** A party's latest suspension, and the ids of the statuses that it had signed before. */
  private record Suspension(String id, Set<String> earlierStatusIds) {}

  private final World world;
  private final HistoryCheck history;
  private final Map<String, Set<String>> statusIdsByParty = new HashMap<>();
  private final Map<String, Suspension> suspensionsByParty = new TreeMap<>();

  /** When each node began to hide each suspension, by the node's party and the suspension's id. */
  private final Map<String, Long> hiddenSinceNs = new HashMap<>();

  private final Map<String, List<Waiting>> lastOutboxByParty = new HashMap<>();
  private final Set<String> reportedAsRefused = new TreeSet<>();

  HeldStatementCheck(World world, HistoryCheck history) {
    this.world = world;
    this.history = history;
  }

  /** Registers a node's reply to a request that sets its party's status for the whole line. */
  void onStatusReply(Machine machine, PartyState state, Reply reply) {
    String id = reply.id();
    if (id == null || !reply.done()) {
      return;
    }
    Set<String> earlier = statusIdsByParty.computeIfAbsent(machine.party(), _ -> new HashSet<>());
    if (state == PartyState.SUSPENDED) {
      suspensionsByParty.put(machine.party(), new Suspension(id, Set.copyOf(earlier)));
    }
    earlier.add(id);
  }

  /** Registers any reply to an officer. */
  void onReply(Reply reply) {
    if (reply.state() == Reply.State.REFUSED && reply.id() != null && reply.index() == null) {
      reportedAsRefused.add(reply.id());
    }
  }

  void checkNode(Machine machine, Views.Line line) {
    if (machine.api().urgentOnly().isPresent()) {
      return;
    }
    Set<String> warnings =
        line.troubles().stream().map(Views.Trouble::code).collect(Collectors.toSet());
    findLateRefusals(line, warnings);
    for (String id : reportedAsRefused) {
      if (indexOf(id).isPresent()) {
        world.reportViolation(id + " was reported as refused, and is in the record");
      }
    }
    suspensionsByParty.forEach((party, suspension) -> {
      String key = machine.party() + " " + suspension.id();
      long nowNs = world.eventQueue().nowNs();
      if (warnings.contains("suspension-undone-" + party)
          || warnings.contains("direct-suspension-" + party)
          || !isHidden(machine, line, party, suspension)) {
        hiddenSinceNs.remove(key);
      } else if (nowNs
              - Math.max(
                  hiddenSinceNs.computeIfAbsent(key, _ -> nowNs),
                  machine.upWithHealthyDiskSinceNs())
          > WARNING_DELAY_MAX.toNanos()) {
        world.reportViolation(machine.party() + " does not show the suspension of " + party);
      }
    });
  }

  /**
   * Finds the statements that have left the outbox unrecorded, with a warning that they were
   * refused. Notices are left out, because a withdrawal removes them too.
   */
  private void findLateRefusals(Views.Line line, Set<String> warnings) {
    List<Waiting> outbox = line.outbox().statements();
    Set<String> waitingIds = outbox.stream().map(Waiting::id).collect(Collectors.toSet());
    for (Waiting each : lastOutboxByParty.getOrDefault(line.party(), List.of())) {
      if (warnings.contains("refused-" + each.kind().toLowerCase(Locale.ROOT))
          && !each.kind().equals("NOTICE")
          && !waitingIds.contains(each.id())
          && indexOf(each.id()).isEmpty()) {
        reportedAsRefused.add(each.id());
      }
    }
    lastOutboxByParty.put(line.party(), outbox);
  }

  /** Returns whether the node has received a suspension, but shows an earlier open status. */
  private boolean isHidden(Machine machine, Views.Line line, String party, Suspension suspension) {
    return line.parties().stream()
            .filter(each -> each.party().equals(party) && each.state() == PartyState.IN_FORCE)
            .map(Views.PartyStatus::statementId)
            .anyMatch(id -> id != null && suspension.earlierStatusIds().contains(id))
        && (indexOf(suspension.id()).filter(index -> index < line.record().size()).isPresent()
            || machine.api().unrecordedStatements().unrecorded().stream()
                .anyMatch(each -> each.id().equals(suspension.id()) && each.state().isWaiting()));
  }

  private Optional<Integer> indexOf(String id) {
    return history.indexOf(StatementId.of(HexFormat.of().parseHex(id)));
  }
}
