package hotline.node.watch.conformance;

import hotline.airspace.Position;
import hotline.line.disclosure.Telemetry;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.details.DetailExchange;
import hotline.node.service.common.ViewContext;
import hotline.safetynet.flight.ConformanceStatus;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the positions of this party's deviating aircraft to the other parties. An aircraft counts
 * as deviating while the state of its notice reports a deviation. Positions are sent at the
 * interval set in the terms.
 */
final class TelemetrySender implements Closeable {
  private static final Logger LOG = LoggerFactory.getLogger(TelemetrySender.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  private final ViewContext context;
  private final DetailExchange detailExchange;
  private final Supplier<TrafficPicture> picture;
  private final BooleanSupplier areFlightsCurrent;

  /**
   * The background loops that send aircraft positions. There is one loop for each other party, so
   * that a slow party does not delay the others.
   */
  private final List<Loop> senderLoops = new ArrayList<>();

  private volatile boolean closed;

  TelemetrySender(
      ViewContext context,
      Threads threads,
      DetailExchange detailExchange,
      Supplier<TrafficPicture> picture,
      BooleanSupplier areFlightsCurrent) {
    this.areFlightsCurrent = areFlightsCurrent;
    this.context = context;
    this.detailExchange = detailExchange;
    this.picture = picture;
    for (String party : context.config().peers().keySet()) {
      if (context.config().runsFullNode(party)) {
        senderLoops.add(threads.newLoop("telemetry to " + party, () -> sendDueTelemetry(party)));
      }
    }
  }

  void start() {
    senderLoops.forEach(Loop::start);
  }

  private Duration sendDueTelemetry(String party) {
    long intervalUs = context.terms().map(terms -> terms.times().telemetryEveryUs()).orElse(0L);
    List<Telemetry> due =
        intervalUs == 0
                || !areFlightsCurrent.getAsBoolean()
                || !context.isParty()
                || !context.keyring().isParty(party)
            ? List.of()
            : picture.get().flights().statuses().stream().flatMap(this::toTelemetry).toList();
    if (due.isEmpty()) {
      return POLL_INTERVAL;
    }
    sendPositions(party, due);
    return Duration.of(intervalUs, ChronoUnit.MICROS);
  }

  private Stream<Telemetry> toTelemetry(ConformanceStatus status) {
    Track track = status.track();
    Place place = track == null ? null : track.place();
    if (track == null
        || place == null
        || track.state() != Track.State.LIVE
        || track.isDoubtful()
        || !status.notice().state().isDeviating()) {
      return Stream.empty();
    }
    return Stream.of(
        new Telemetry(
            status.notice().versionRef(),
            track.placeUs() + picture.get().clockOffsetUs(),
            new Position(place.latNanodegrees(), place.lngNanodegrees()),
            Optional.ofNullable(track.pressureFt()),
            Optional.ofNullable(track.trackMillidegrees()),
            Optional.ofNullable(track.speedMilliknots())));
  }

  /**
   * Sends aircraft positions to one party. If the party is unreachable, the remaining positions are
   * dropped, because newer ones will be sent at the next interval.
   */
  private void sendPositions(String party, List<Telemetry> positions) {
    for (Telemetry each : positions) {
      if (closed) {
        return;
      }
      try {
        if (!detailExchange.sendTelemetry(party, each).unverified()) {
          LOG.atDebug().addKeyValue("peer", party).log("the peer rejected the telemetry");
        }
      } catch (IOException e) {
        return;
      }
    }
  }

  @Override
  public void close() {
    closed = true;
    senderLoops.forEach(Loop::close);
  }
}
