package hotline.demo.replay;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.line.base.EntityId;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.record.merkle.Hash;
import hotline.record.statement.Mode;
import hotline.safetynet.flight.DeclaredPlans;
import hotline.safetynet.flight.MatchedFlights;
import hotline.safetynet.flight.MemberNames;
import hotline.safetynet.flight.OwnNotice;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes the named aircraft ours by giving each an active flight, which has no volumes to conform
 * to.
 */
final class AssumedFlights {
  private static final Extent AT_ALL_TIMES =
      new Extent(
          Cells.covering(new Circle(new Position(0, 0), 1_000_000), 10, 8),
          new HeightBand(Datum.STANDARD_PRESSURE, 0, 1_000),
          new TimeInterval(0, TimeInterval.MAX_US));

  private final Map<EntityId, String> unseenNames = new LinkedHashMap<>();
  private final DeclaredPlans plans;

  AssumedFlights(List<String> names) {
    List<OwnNotice> flights = new ArrayList<>();
    for (String name : names.stream().map(String::strip).distinct().toList()) {
      var id =
          new EntityId(ByteBuffer.allocate(EntityId.LENGTH_BYTES).putInt(flights.size()).array());
      var notice =
          new Notice(
              id,
              "ours",
              1,
              NoticeState.ACTIVATED,
              Mode.LIVE,
              "transit",
              List.of(AT_ALL_TIMES),
              Hash.of(new byte[32]),
              1,
              null,
              List.of(),
              0,
              0,
              0,
              List.of());
      flights.add(
          new OwnNotice(notice, MemberNames.toIdentifiers(name), List.of(), List.of(), List.of()));
      unseenNames.put(id, name);
    }
    plans = new DeclaredPlans(flights, List.of(), Optional.empty());
  }

  DeclaredPlans plans() {
    return plans;
  }

  void noteMatches(MatchedFlights matched) {
    matched.statuses().stream()
        .filter(each -> each.track() != null)
        .forEach(each -> unseenNames.remove(each.notice().entity()));
  }

  /** Returns the names that have not yet identified a track. */
  Collection<String> unseenNames() {
    return unseenNames.values();
  }
}
