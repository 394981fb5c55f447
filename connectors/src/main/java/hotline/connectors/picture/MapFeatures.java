package hotline.connectors.picture;

import hotline.api.view.Certainty;
import hotline.api.view.FlightViews;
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

/**
 * Creates the features of an export from the views of the API. A feature contains data derived from
 * an exact volume only if the given {@link Precision} allows it.
 *
 * <p>This class is thread-safe.
 */
public final class MapFeatures {
  private static final int CACHED_AREAS_MAX = 8_192;

  /** The outlines of sets of cells, which are slow to compute and rarely change. */
  private final Map<List<String>, Geometry> areasByCells = new ConcurrentHashMap<>();

  /**
   * Returns the features of one flight: its approximate area, its exact volumes, or both. Another
   * party may have disclosed only some volumes, so its approximate area is always included.
   *
   * @param lineMode the node's mode; during an exercise, live flights are labelled with this mode
   *     too
   */
  public List<MapFeature> ofFlight(
      FlightViews.Notice notice, Precision precision, LineMode lineMode) {
    List<FlightViews.Volume> volumes = precision.reveals(notice) ? notice.volumes() : List.of();
    LineMode mode = notice.mode() == LineMode.LIVE ? lineMode : notice.mode();
    List<MapFeature> features = new ArrayList<>();
    if (!notice.own() || volumes.isEmpty()) {
      features.add(flightFeature(notice, null, mode));
    }
    volumes.forEach(volume -> features.add(flightFeature(notice, volume, mode)));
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

  private MapFeature flightFeature(
      FlightViews.Notice notice, FlightViews.@Nullable Volume volume, LineMode mode) {
    FlightViews.Band band = volume == null ? notice.band() : volume.band();
    String floor = ExportText.height(band.datum(), band.floor());
    String ceiling = ExportText.height(band.datum(), band.ceiling());
    String label = volume == null ? null : notice.label();
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put("reference", notice.reference());
    if (label != null) {
      properties.put("label", ExportText.marked(mode, label));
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
            + " %s %s-%s".formatted(notice.reference(), floor, ceiling)
            + (volume == null ? " (approximate)" : "");
    return new MapFeature(
        "flight-" + notice.entity() + "-" + (volume == null ? "area" : volume.item()),
        notice.own() ? MapFeature.Kind.OWN_FLIGHT : MapFeature.Kind.OTHER_FLIGHT,
        ExportText.marked(mode, name),
        mode,
        volume == null
            ? approximateArea(notice)
            : Footprints.of(volume.outlineLatLngNanodegrees(), volume.radiusMm()),
        volume == null
            ? new MapFeature.Period(notice.start(), notice.end())
            : new MapFeature.Period(volume.start(), volume.end()),
        properties);
  }

  private Geometry approximateArea(FlightViews.Notice notice) {
    if (areasByCells.size() >= CACHED_AREAS_MAX) {
      areasByCells.clear();
    }
    return areasByCells.computeIfAbsent(notice.cellTokens(), Footprints::ofCells);
  }

  /**
   * Returns the feature of a conflict between two flights. Its position, heights and times are
   * derived from exact volumes. Where they may not be revealed or are not known, the feature is the
   * overlap of the two approximate areas.
   */
  public MapFeature ofConflict(
      FlightViews.Conflict conflict,
      FlightViews.Notice own,
      FlightViews.Notice other,
      Precision precision,
      LineMode lineMode) {
    LineMode mode = own.mode() == LineMode.LIVE ? lineMode : own.mode();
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
      Geometry overlap = Footprints.intersection(approximateArea(own), approximateArea(other));
      geometry = overlap.isEmpty() ? approximateArea(own) : overlap;
      // The period lies between the two middle times. This also covers flights that do not overlap
      // in time, but conflict because the gap between them is below the separation minimum.
      List<Instant> times =
          Stream.of(own.start(), own.end(), other.start(), other.end()).sorted().toList();
      period = new MapFeature.Period(times.get(1), times.get(2));
    } else {
      FlightViews.Band band = conflict.overlapBand();
      properties.put("floor", ExportText.height(band.datum(), band.floor()));
      properties.put("ceiling", ExportText.height(band.datum(), band.ceiling()));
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
        ExportText.marked(mode, name),
        mode,
        geometry,
        period,
        properties);
  }

  /** Returns the map feature for a zone that the terms define. */
  public static MapFeature ofZone(TermsViews.Terms.Zone zone, LineMode mode) {
    return new MapFeature(
        "zone-" + zone.zone(),
        MapFeature.Kind.ZONE,
        ExportText.marked(mode, zone.title().isBlank() ? zone.zone() : zone.title()),
        mode,
        Footprints.of(zone.outlineLatLngNanodegrees(), null),
        null,
        Map.of("reference", zone.zone()));
  }

  /**
   * Returns a marker with the given label at the north-west corner of the features. A map viewer
   * continues to show old data while the node is unreachable, so the export must display its own
   * time.
   */
  public static MapFeature timeMarker(String label, LineMode mode, List<MapFeature> features) {
    Envelope all = new Envelope();
    features.forEach(each -> all.expandToInclude(each.geometry().getEnvelopeInternal()));
    Geometry corner =
        all.isNull() ? Footprints.nowhere() : Footprints.point(all.getMaxY(), all.getMinX());
    return new MapFeature("time", MapFeature.Kind.TIME, label, mode, corner, null, Map.of());
  }
}
