package hotline.node.service.flown;

import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.line.base.NoticeRef;
import hotline.line.terms.Terms;
import hotline.node.base.Loop;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.ServiceContext;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shifts the route of each broad flight to the time at which its aircraft is seen to fly it, as
 * long as that is inside its blocks. Every local check then uses the real time. It sends nothing,
 * because an amendment would reveal the take-off.
 */
public final class LocalShifts implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(LocalShifts.class);
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration RETRY_DELAY = Duration.ofSeconds(10);

  private final ServiceContext context;
  private final PrivateStore store;
  private final FlownFlights flown;
  private final Loop loop;

  /** Creates the component without starting it. */
  public LocalShifts(ServiceContext context, PrivateStore store, FlownFlights flown) {
    this.context = context;
    this.store = store;
    this.flown = flown;
    loop = context.threads().newLoop("local-shifts", this::followAircraft);
  }

  public void start() {
    loop.start();
  }

  private Duration followAircraft() {
    Terms terms = context.terms().orElse(null);
    if (terms == null) {
      return INTERVAL;
    }
    MeasuredDelays.Snapshot delays = flown.measurements();
    try {
      for (MeasuredDelays.Delay each : delays.byFlight().values()) {
        NoticeRef flight = each.flight().versionRef();
        FlightAirspace airspace = store.ownAirspace(flight);
        // An officer may have shifted the route since the measurement.
        long shiftUs =
            airspace.isBroad() && airspace.flown().equals(each.route())
                ? FlightDelay.localShiftUs(
                    airspace, each.progress(), delays.atUs(), terms.separation())
                : 0;
        if (shiftUs != 0) {
          store.setLocalShift(flight, airspace.localShiftUs() + shiftUs);
          context.changes().increment();
        }
      }
      return INTERVAL;
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot shift the route of a late flight; trying again later");
      return RETRY_DELAY;
    }
  }

  @Override
  public void close() {
    loop.close();
  }
}
