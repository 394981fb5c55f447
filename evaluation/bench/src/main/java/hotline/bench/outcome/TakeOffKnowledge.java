package hotline.bench.outcome;

import hotline.flight.FlownRoute;
import hotline.flight.TakeOffCheck;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a node knows when it checks a take-off. For an exact flight, it enquires and learns
 * everything. For a broad one, it has the answers from the planning, and those about later
 * amendments near its blocks. It knows only the extents of the other amended flights.
 */
final class TakeOffKnowledge implements TakeOffCheck.Surroundings {
  private final DayFlights day;
  private final NoticeRef flight;
  private final Map<NoticeRef, Extents> unanswered = new HashMap<>();

  TakeOffKnowledge(DayFlights planned, DayFlights day, StudiedFlight flight) {
    this.day = day;
    this.flight = flight.ref();
    if (flight.airspace().isBroad()) {
      Extents blocks = surroundingsOf(flight.airspace().declared());
      for (StudiedFlight each : day.othersInReachOf(flight)) {
        List<ExactVolume> declared = each.airspace().declared();
        if (!declared.equals(planned.get(each.ref()).airspace().declared())) {
          Extents extents = day.extentsOf(each);
          if (!overlap(blocks, extents)) {
            unanswered.put(each.ref(), extents);
          }
        }
      }
    }
  }

  boolean knowsVolumesOf(NoticeRef other) {
    return !unanswered.containsKey(other);
  }

  @Override
  public boolean obstruct(FlownRoute route) {
    return false;
  }

  @Override
  public boolean areKnownAlong(FlownRoute route) {
    if (unanswered.isEmpty()) {
      return true;
    }
    Extents around = surroundingsOf(route.volumes());
    return unanswered.values().stream().noneMatch(each -> overlap(around, each));
  }

  @Override
  public List<Long> changesToOwnLevels() {
    return day.checkLevelsOf(flight).changesToOwnLevels();
  }

  private Extents surroundingsOf(List<ExactVolume> volumes) {
    return Extents.enclosingWithMinima(volumes, day.terms.minima(), day.terms.granularity());
  }

  private boolean overlap(Extents one, Extents other) {
    return one.overlaps(other, day.terms.separation().datumMarginFt());
  }
}
