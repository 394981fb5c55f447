package hotline.node.watch.conformance;

import hotline.flight.FlightAirspace;
import hotline.line.base.EntityId;
import hotline.line.notice.Notice;
import hotline.node.own.PrivateStore;
import hotline.node.watch.KnownFlights;
import hotline.node.watch.WatchContext;
import hotline.safetynet.flight.AircraftIdentifiers;
import hotline.safetynet.flight.OwnNotice;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Caches the private data of this party's live notices. This class is not thread-safe. */
final class OwnNoticeCache {
  private static final Logger LOG = LoggerFactory.getLogger(OwnNoticeCache.class);

  /**
   * The number of notices that are checked. It is more than a party is expected to have at once.
   */
  private static final int NOTICES_MAX = 10_000;

  private final PrivateStore store;
  private final WatchContext watch;
  private List<Notice> loadedNotices = List.of();
  private Map<EntityId, KnownFlights.OwnFlight> flightsById = Map.of();
  private long loadedIdentifierUpdateCount = -1;
  private long loadedShiftCount = -1;

  OwnNoticeCache(PrivateStore store, WatchContext watch) {
    this.store = store;
    this.watch = watch;
    // Strips and dangers survive a restart, and name flights that are no longer live.
    store.forEachRecentLabel((flight, label) -> watch.setLabel(flight, Optional.of(label)));
  }

  /** Returns the flights of the given notices, and reads only what has changed. */
  Map<EntityId, KnownFlights.OwnFlight> refresh(List<Notice> notices) {
    long identifierUpdateCount = store.aircraftIdentifiers().updateCount();
    boolean sameIdentifiers = identifierUpdateCount == loadedIdentifierUpdateCount;
    long shiftCount = store.localShiftCount();
    boolean sameShifts = shiftCount == loadedShiftCount;
    if (sameIdentifiers && sameShifts && notices.equals(loadedNotices)) {
      return flightsById;
    }
    Map<EntityId, KnownFlights.OwnFlight> next = new TreeMap<>();
    for (Notice each : notices.subList(0, Math.min(notices.size(), NOTICES_MAX))) {
      KnownFlights.OwnFlight known = flightsById.get(each.entity());
      next.put(
          each.entity(),
          sameIdentifiers && sameShifts && known != null && known.plan().notice().equals(each)
              ? known
              : loadPrivateData(each));
    }
    loadedNotices = notices;
    loadedIdentifierUpdateCount = identifierUpdateCount;
    loadedShiftCount = shiftCount;
    flightsById = Collections.unmodifiableMap(next);
    return flightsById;
  }

  private KnownFlights.OwnFlight loadPrivateData(Notice notice) {
    watch.setLabel(notice.entity(), store.label(notice.entity()));
    AircraftIdentifiers entered =
        store
            .aircraftIdentifiers()
            .findIdentifiers(notice.entity())
            .orElse(AircraftIdentifiers.UNKNOWN);
    AircraftIdentifiers identifiers =
        entered.callsign() != null
            ? entered
            : new AircraftIdentifiers(
                store
                    .label(notice.entity())
                    .flatMap(AircraftIdentifiers::callsignFromLabel)
                    .orElse(null),
                entered.address(),
                entered.squawk(),
                entered.track());
    FlightAirspace airspace = readAirspace(notice);
    OwnNotice plan =
        OwnNotice.of(
            notice,
            identifiers,
            airspace,
            store.aircraftIdentifiers().membersOf(notice.entity()),
            watch.terms().map(terms -> terms.separation().bufferTimeUs()).orElse(0L));
    return new KnownFlights.OwnFlight(plan, airspace.flown().volumes());
  }

  private FlightAirspace readAirspace(Notice notice) {
    try {
      return store.ownAirspace(notice.versionRef());
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot read the volumes of one of this party's notices");
      return FlightAirspace.UNKNOWN;
    }
  }
}
