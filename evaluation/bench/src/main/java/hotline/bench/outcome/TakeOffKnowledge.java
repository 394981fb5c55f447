package hotline.bench.outcome;

import hotline.flight.FlownFlight;
import hotline.flight.KnownTraffic;
import hotline.flight.TakeOffCheck;
import hotline.flight.Timing;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.planner.FlightVolume;
import hotline.planner.PlanningProblem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What a node knows when it checks a take-off. For an exact flight, it enquires and learns
 * everything. For a broad one, it has the answers from the planning, and those about later
 * amendments near its blocks. It knows only the extents of the other amended flights.
 */
final class TakeOffKnowledge {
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

  /** Returns this knowledge about the flights of a problem. */
  TakeOffCheck.Knowledge among(PlanningProblem<NoticeRef> problem, long nowUs) {
    List<KnownTraffic.Entry> entries = new ArrayList<>();
    problem
        .others()
        .forEach(each ->
            entries.add(
                new KnownTraffic.OtherFlight(
                    KnownTraffic.Source.of("other", each.id()),
                    toVolumes(each.volumes()),
                    Timing.DECLARED)));
    unanswered.forEach((ref, extents) ->
        entries.add(
            new KnownTraffic.Gap(
                KnownTraffic.Source.of("other", ref), extents, Timing.DECLARED, _ -> false)));
    for (var each : problem.own()) {
      long delayUs = each.id().equals(flight) ? 0 : day.delayUsOf(each.id());
      entries.add(
          new KnownTraffic.OwnFlight(
              KnownTraffic.Source.of("own", each.id()), flown(each.id(), Timing.exactly(delayUs))));
    }
    return new TakeOffCheck.Knowledge(
        new KnownTraffic(
            "own", entries, List.of(), day.terms.minima(), day.terms.granularity(), nowUs),
        flown(flight, Timing.DECLARED),
        day.checkLevelsOf(flight).changesToOwnLevels());
  }

  private FlownFlight flown(NoticeRef ref, Timing timing) {
    return new FlownFlight(
        ref, day.get(ref).airspace(), timing, FlownFlight.Company.NONE, day.terms.minima());
  }

  private static List<ExactVolume> toVolumes(List<FlightVolume> volumes) {
    return volumes.stream().map(each -> new ExactVolume(each.volume(), each.path())).toList();
  }

  private Extents surroundingsOf(List<ExactVolume> volumes) {
    return Extents.enclosingWithMinima(volumes, day.terms.minima(), day.terms.granularity());
  }

  private boolean overlap(Extents one, Extents other) {
    return one.overlaps(other, day.terms.separation().datumMarginFt());
  }
}
