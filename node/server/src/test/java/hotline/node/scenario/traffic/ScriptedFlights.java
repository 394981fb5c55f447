package hotline.node.scenario.traffic;

import static hotline.node.scenario.TwoNodes.assertSucceeded;

import hotline.airspace.Position;
import hotline.api.query.LineApi;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.traffic.FeedKind;
import hotline.node.config.FeedConfig;
import hotline.node.config.TrafficConfig;
import hotline.node.scenario.TwoNodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Creates feeds of aircraft that fly straight and level, and the flights that declare them. */
final class ScriptedFlights {
  private static final int DURATION_S = 400;

  record Aircraft(
      String address, String callsign, double lat, double lng, int feet, int knots, int track) {}

  private ScriptedFlights() {}

  /** Returns the settings of a stopped feed named {@code own}, which replays the given aircraft. */
  static TrafficConfig feed(Path file, Aircraft... aircraft) throws IOException {
    StringBuilder rows =
        new StringBuilder(
            "time_s,icao24,callsign,lat_deg,lon_deg,baro_alt_ft,ground_speed_kt,track_deg,vertical_rate_fpm\n");
    for (int second = 0; second < DURATION_S; second++) {
      for (Aircraft each : aircraft) {
        Position at =
            Position.ofDegrees(each.lat(), each.lng())
                .toward(each.track() * 1_000L, 1_852_000L * each.knots() * second / 3_600);
        rows.append(
            String.format(
                Locale.ROOT,
                "%d,%s,%s,%.7f,%.7f,%d,%d,%d,0%n",
                second,
                each.address(),
                each.callsign(),
                at.latNanodegrees() * 1e-9,
                at.lngNanodegrees() * 1e-9,
                each.feet(),
                each.knots(),
                each.track()));
      }
    }
    Files.writeString(file, rows);
    return new TrafficConfig(
        List.of(new FeedConfig("own", FeedKind.CSV, file.toString(), null, 1, false)),
        TrafficConfig.DEFAULT_MINIMA,
        TrafficConfig.DEFAULT_JITTER_FT,
        TrafficConfig.DEFAULT_LOOK_AHEAD_S,
        TrafficConfig.WITHOUT_FEEDS.conformance());
  }

  /** Declares and activates a circle of 4 NM, waits until both nodes know, and returns its id. */
  static String activate(TwoNodes line, LineApi party, String label, String centre, int floorFt) {
    NoticeRequest.Declare circle = line.circleNotice(centre, "4 NM", floorFt, 0);
    assertSucceeded(
        party.submit(
            NoticeRequest.Declare.builder("transit")
                .label(label)
                .volumes(circle.volumes())
                .build()));
    line.waitUntil(() -> findByLabel(party, label).isPresent(), "the flight is recorded");
    String entity = findByLabel(party, label).orElseThrow();
    assertSucceeded(party.submit(new NoticeRequest.ChangeState(entity, NoticeStatus.ACTIVATED)));
    line.waitUntil(
        () -> isActivated(line.north(), entity) && isActivated(line.south(), entity),
        "both nodes know that it is active");
    return entity;
  }

  private static Optional<String> findByLabel(LineApi party, String label) {
    return party.notices().notices(false).stream()
        .filter(each -> label.equals(each.label()))
        .map(FlightViews.Notice::entity)
        .findFirst();
  }

  private static boolean isActivated(LineApi party, String entity) {
    return party
        .notices()
        .notice(entity)
        .filter(each -> each.state() == NoticeStatus.ACTIVATED)
        .isPresent();
  }
}
