package hotline.cli;

import hotline.testkit.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What goes wrong on which day, from one seed. */
final class SoakPlan {
  /** A node's certificate lasts 90 days, and is renewed 30 days before. */
  private static final int CALM_FROM = 58;

  private static final int CALM_TO = 92;
  static final int DAYS = 98;

  /** By day. */
  private final TreeMap<Integer, Event> events = new TreeMap<>();

  /**
   * One fault.
   *
   * @param party whose node or machine it is; for a way, who does not get through
   * @param hours how long nothing else happens while it lasts
   */
  record Event(SoakFault fault, String party, int hours) {
    /** Whose nodes run meanwhile. */
    List<String> awake() {
      return switch (fault) {
        case RESTART, KILL, PAUSE -> List.of(SoakLine.other(party));
        case CUT, CUT_ONE_WAY, FULL_DISK, OLD_CONNECTION -> SoakLine.PARTIES;
      };
    }

    /** Whose nodes run and do not reach the other. */
    List<String> alone() {
      return switch (fault) {
        case RESTART, KILL, PAUSE, CUT -> awake();
        // After a one-way cut, calls use the connections that the other party opens.
        case CUT_ONE_WAY, FULL_DISK, OLD_CONNECTION -> List.of();
      };
    }

    @Override
    public String toString() {
      return "%s %s, %d h".formatted(party, fault.words(), hours);
    }
  }

  SoakPlan(Chance chance, Set<SoakFault> faults) {
    List<Event> all = new ArrayList<>();
    for (SoakFault fault : faults) {
      String first = chance.pick(SoakLine.PARTIES);
      switch (fault) {
        case PAUSE, FULL_DISK -> {
          all.add(event(fault, first, chance));
          all.add(event(fault, SoakLine.other(first), chance));
        }
        case RESTART, KILL, CUT, CUT_ONE_WAY -> all.add(event(fault, first, chance));
        case OLD_CONNECTION -> {}
      }
    }
    if (!faults.contains(SoakFault.OLD_CONNECTION)) {
      // What begins before the month without faults ends in it.
      events.put((CALM_FROM + CALM_TO) / 2, new Event(SoakFault.CUT, SoakLine.NORTH, 0));
    }
    while (!all.isEmpty()) {
      Event next = chance.pick(all);
      all.remove(next);
      events.put(freeDay(chance), next);
    }
  }

  private static Event event(SoakFault fault, String party, Chance chance) {
    return new Event(fault, party, chance.oneIn(2) ? 0 : (int) chance.between(1, 12));
  }

  private int freeDay(Chance chance) {
    while (true) {
      int day = (int) chance.between(1, DAYS - 1);
      if ((day < CALM_FROM || day > CALM_TO) && !events.containsKey(day)) {
        return day;
      }
    }
  }

  Optional<Event> on(int day) {
    return Optional.ofNullable(events.get(day));
  }

  @Override
  public String toString() {
    return events.toString();
  }
}
