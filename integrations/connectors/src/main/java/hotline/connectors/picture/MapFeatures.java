package hotline.connectors.picture;

import hotline.api.view.Certainty;
import hotline.api.view.FlightViews;
import hotline.api.view.KeepOutViews;
import hotline.api.view.KeepOutViews.KeepOutCheck;
import hotline.api.view.LineMode;
import hotline.api.view.NoticeStatus;
import hotline.api.view.TermsViews;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Envelope;
import org.locationtech.jts.geom.Geometry;
import org.locationtech.jts.operation.overlayng.OverlayNGRobust;

/**
 * Converts the flights, conflicts and zones from the node's API into features for an exported map.
 * A feature contains data derived from a flight's exact airspace volumes only if the given {@link
 * Precision} allows it.
 *
 * <p>This class is thread-safe.
 */
public final class MapFeatures {
  private static final int CACHED_AREAS_MAX = 8_192;

  /**
   * A cache of the area that each list of S2 cells covers. These areas are slow to compute and
   * rarely change.
   */
  private final Map<List<String>, Geometry> cachedAreasByS2Cells = new ConcurrentHashMap<>();

  /**
   * Returns the map features of one flight: its approximate area, its exact volumes, or both. For
   * another party's flight, the approximate area is always included, because that party may have
   * disclosed only some of the exact volumes. A flight is labelled with its own mode, because a
   * live flight remains real while this node takes part in an exercise.
   */
  public List<MapFeature> featuresOfFlight(FlightViews.Notice notice, Precision precision) {
    List<FlightViews.Volume> volumes =
        precision.revealsVolumesOf(notice) ? notice.volumes() : List.of();
    LineMode mode = notice.mode();
    List<MapFeature> features = new ArrayList<>();
    if (!notice.own() || volumes.isEmpty()) {
      features.add(createFlightFeature(notice, null, mode));
    }
    volumes.forEach(volume -> features.add(createFlightFeature(notice, volume, mode)));
    return features;
  }

  /**
   * Returns whether the aircraft has been reported outside its declared volumes. Such a flight may
   * still be in the air after its end time.
   */
  public static boolean isDeviating(FlightViews.Notice notice) {
    return notice.state() == NoticeStatus.NONCONFORMING
        || notice.state() == NoticeStatus.CONTINGENT;
  }

  private MapFeature createFlightFeature(
      FlightViews.Notice notice, FlightViews.@Nullable Volume volume, LineMode mode) {
    FlightViews.Band band = volume == null ? notice.band() : volume.band();
    String floor = ExportText.formatHeight(band.datum(), band.floor());
    String ceiling = ExportText.formatHeight(band.datum(), band.highest());
    String label = volume == null ? null : notice.label();
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put("reference", notice.reference());
    if (label != null) {
      properties.put("label", ExportText.withModePrefix(mode, label));
    }
    properties.put("party", notice.party());
    properties.put("category", notice.category());
    properties.put("state", notice.state().name());
    properties.put("precision", volume == null ? "approximate" : "exact");
    properties.put("floor", floor);
    properties.put("ceiling", ceiling);
    String name =
        (isDeviating(notice) ? notice.state() + " " : "")
            + (label == null ? notice.party() : label)
            + " %s %s"
                .formatted(
                    notice.reference(), floor.equals(ceiling) ? floor : floor + "-" + ceiling)
            + (volume == null ? " (approximate)" : "");
    return new MapFeature(
        "flight-" + notice.entity() + "-" + (volume == null ? "area" : volume.item()),
        notice.own() ? MapFeature.Kind.OWN_FLIGHT : MapFeature.Kind.OTHER_FLIGHT,
        ExportText.withModePrefix(mode, name),
        mode,
        volume == null
            ? approximateAreaOfFlight(notice)
            : Footprints.ofOutline(volume.outlineLatLngNanodegrees(), volume.radiusMm()),
        volume == null
            ? new MapFeature.Period(notice.start(), notice.end())
            : new MapFeature.Period(volume.start(), volume.end()),
        properties);
  }

  private Geometry approximateAreaOfFlight(FlightViews.Notice notice) {
    if (cachedAreasByS2Cells.size() >= CACHED_AREAS_MAX) {
      cachedAreasByS2Cells.clear();
    }
    return cachedAreasByS2Cells.computeIfAbsent(notice.cellTokens(), Footprints::ofS2Cells);
  }

  /**
   * Returns the map feature of a conflict between two flights. The conflict's position, heights and
   * times are derived from exact volumes. If they are unknown, or {@code precision} does not allow
   * them to be revealed, the feature is the overlap of the flights' approximate areas.
   */
  public MapFeature featureOfConflict(
      FlightViews.Conflict conflict,
      FlightViews.Notice own,
      FlightViews.Notice other,
      Precision precision) {
    // A conflict that involves a live flight must not look like a part of an exercise.
    LineMode mode = other.mode() == LineMode.LIVE ? LineMode.LIVE : own.mode();
    FlightViews.Place place = precision == Precision.ALL ? conflict.place() : null;
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put("reference", conflict.reference());
    properties.put("party", conflict.otherParty());
    properties.put("flights", own.reference() + " " + other.reference());
    properties.put("state", conflict.state().name());
    properties.put("precision", place == null ? "approximate" : "exact");
    Geometry geometry;
    MapFeature.Period period;
    if (place == null) {
      Geometry overlap =
          Footprints.intersection(approximateAreaOfFlight(own), approximateAreaOfFlight(other));
      geometry = overlap.isEmpty() ? approximateAreaOfFlight(own) : overlap;
      // Sort the start and end times of both flights, and use the second and third. If the flights
      // overlap in time, this period is the overlap. Otherwise, it is the gap between them, which
      // is a conflict if it is shorter than the separation minimum.
      List<Instant> times =
          Stream.of(own.start(), own.end(), other.start(), other.end()).sorted().toList();
      period = new MapFeature.Period(times.get(1), times.get(2));
    } else {
      FlightViews.Band band = conflict.overlapBand();
      properties.put("floor", ExportText.formatHeight(band.datum(), band.floor()));
      properties.put("ceiling", ExportText.formatHeight(band.datum(), band.ceiling()));
      geometry = Footprints.point(place.latNanodegrees() / 1e9, place.lngNanodegrees() / 1e9);
      period = new MapFeature.Period(conflict.overlapStart(), conflict.overlapEnd());
    }
    String name =
        (conflict.certainty() == Certainty.EXACT ? "CONFLICT " : "POSSIBLE CONFLICT ")
            + conflict.reference()
            + (place == null ? " (approximate)" : "");
    return new MapFeature(
        "conflict-" + own.entity() + "-" + other.entity(),
        MapFeature.Kind.CONFLICT,
        ExportText.withModePrefix(mode, name),
        mode,
        geometry,
        period,
        properties);
  }

  /**
   * Returns whether a keep-out is drawn. Those beyond the bound of their party are not, so that a
   * flood cannot displace the flights.
   */
  public static boolean isDrawn(KeepOutViews.KeepOut keepOut) {
    return keepOut.check() != KeepOutCheck.OVER && keepOut.check() != KeepOutCheck.TOO_MANY;
  }

  /** Returns the map feature of a keep-out. It is always exact, as it is for every party. */
  public static MapFeature featureOfKeepOut(KeepOutViews.KeepOut keepOut, LineMode mode) {
    FlightViews.Band band = keepOut.area().band();
    String floor =
        band.startsAtGround() ? "GND" : ExportText.formatHeight(band.datum(), band.floor());
    String ceiling =
        band.hasNoCeiling() ? "UNL" : ExportText.formatHeight(band.datum(), band.ceiling());
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put("reference", keepOut.id());
    properties.put("party", keepOut.from());
    properties.put("precision", "exact");
    properties.put("floor", floor);
    properties.put("ceiling", ceiling);
    FlightViews.Volume first = keepOut.volumes().getFirst();
    return new MapFeature(
        "keep-out-" + keepOut.id(),
        MapFeature.Kind.KEEP_OUT,
        ExportText.withModePrefix(
            mode, "KEEP OUT %s %s-%s".formatted(keepOut.from(), floor, ceiling)),
        mode,
        keepOut.volumes().stream()
            .map(each -> Footprints.ofOutline(each.outlineLatLngNanodegrees(), each.radiusMm()))
            .reduce((all, next) -> OverlayNGRobust.union(List.of(all, next)))
            .orElseThrow(),
        new MapFeature.Period(first.start(), first.end()),
        properties);
  }

  /** Returns the map feature for a zone of airspace that the parties' agreed terms define. */
  public static MapFeature featureOfZone(TermsViews.Terms.Zone zone, LineMode mode) {
    return new MapFeature(
        "zone-" + zone.zone(),
        MapFeature.Kind.ZONE,
        ExportText.withModePrefix(mode, zone.title().isBlank() ? zone.zone() : zone.title()),
        mode,
        Footprints.ofOutline(zone.outlineLatLngNanodegrees(), null),
        null,
        Map.of("reference", zone.zone()));
  }

  /**
   * Returns a map marker whose label shows the time of the export. The marker is placed at the
   * north-west corner of the given features. A map viewer continues to show old data while the node
   * is unreachable, so the marker lets the user see when the data was exported.
   */
  public static MapFeature createExportTimeMarker(
      String label, LineMode mode, List<MapFeature> features) {
    Envelope all = new Envelope();
    features.forEach(each -> all.expandToInclude(each.geometry().getEnvelopeInternal()));
    Geometry corner =
        all.isNull() ? Footprints.emptyGeometry() : Footprints.point(all.getMaxY(), all.getMinX());
    return new MapFeature("time", MapFeature.Kind.TIME, label, mode, corner, null, Map.of());
  }
}
