package hotline.simulator.duty;

import hotline.api.view.EntryVerdict;
import hotline.api.view.Views;
import hotline.simulator.world.Machine;
import hotline.simulator.world.World;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that no node misses a flight in silence. If a flight has been in one node's record for a
 * minute and is not in another's, an item that names this loss must have sounded at the other node.
 *
 * <p>A dishonest host's own flights are exempt until the node has caught the host, because nobody
 * can detect that a host hides only its own entries.
 */
final class MissedFlightModel {
  private static final int MISSED_FLIGHT_GRACE_TICKS = 60;
  private static final int ENTRIES_PER_PAGE = 500;

  private record RecordedFlight(String party, long recordedAtNs) {}

  /** What has been observed at one node. */
  private static final class Observations {
    final Set<String> flightIds = new HashSet<>();
    long readEntryCount;
    long lossLastSoundedNs = Long.MIN_VALUE;
  }

  private final World world;
  private final TickHistory tickHistory;
  private final PropagationModel propagation;
  private final Map<String, RecordedFlight> flightsById = new LinkedHashMap<>();
  private final Map<Machine, Observations> observationsByMachine = new HashMap<>();

  MissedFlightModel(World world, TickHistory tickHistory, PropagationModel propagation) {
    this.world = world;
    this.tickHistory = tickHistory;
    this.propagation = propagation;
  }

  /** Reads the new flights in the record of a running node, whether or not it is honest. */
  void readNewFlights(Machine machine) {
    Observations seen = observationsOf(machine);
    // A follower may have rolled back entries that no cosigned checkpoint covered.
    while (seen.readEntryCount > 0
        && machine.api().record().entryBytes(seen.readEntryCount - 1).isEmpty()) {
      seen.readEntryCount--;
    }
    List<Views.Entry> page;
    do {
      page = machine.api().record().entries(seen.readEntryCount, ENTRIES_PER_PAGE);
      for (Views.Entry entry : page) {
        seen.readEntryCount = entry.index() + 1;
        if (entry.kind().equals("NOTICE") && entry.verdict() == EntryVerdict.ACCEPTED) {
          seen.flightIds.add(entry.id());
          flightsById.putIfAbsent(
              entry.id(), new RecordedFlight(entry.party(), world.eventQueue().nowNs()));
        }
      }
    } while (page.size() == ENTRIES_PER_PAGE);
  }

  void checkTodoList(TodoListSnapshot todoList) {
    Machine machine = todoList.machine();
    Observations seen = observationsOf(machine);
    if (todoList.hasAlarmForUncheckedFlights()) {
      seen.lossLastSoundedNs = world.eventQueue().nowNs();
    }
    boolean hostMayHideFlights = propagation.isHostDishonest() && !todoList.hasStoppedFollowing();
    flightsById.forEach((id, flight) -> {
      if (!seen.flightIds.contains(id)
          && !(hostMayHideFlights && flight.party().equals(world.hostParty()))
          && tickHistory.haveTicksElapsedSince(
              MISSED_FLIGHT_GRACE_TICKS, flight.recordedAtNs(), machine.upSinceNs())) {
        todoList.assertShown(
            seen.lossLastSoundedNs >= flight.recordedAtNs(),
            "the alarm for a missed flight of " + flight.party());
      }
    });
  }

  private Observations observationsOf(Machine machine) {
    return observationsByMachine.computeIfAbsent(machine, _ -> new Observations());
  }
}
