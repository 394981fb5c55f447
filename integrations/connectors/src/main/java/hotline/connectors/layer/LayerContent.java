package hotline.connectors.layer;

import hotline.api.query.LineApi;
import hotline.api.view.FlightViews;
import hotline.api.view.KeepOutViews;
import hotline.api.view.LineMode;
import hotline.api.view.TermsState;
import hotline.api.view.Views;
import hotline.connectors.picture.ExportText;
import hotline.connectors.picture.MapFeature;
import hotline.connectors.picture.MapFeatures;
import hotline.connectors.picture.Precision;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The contents of a map layer at one instant.
 *
 * @param title the layer's title, which includes the time at which the contents were collected
 * @param features the features from the bottom to the top of the drawing order
 */
record LayerContent(String title, Instant madeAt, LineMode mode, List<MapFeature> features) {
  private static final Logger LOG = LoggerFactory.getLogger(LayerContent.class);

  /**
   * The maximum number of flights that a map layer shows for each party, and also the maximum
   * number of conflicts. If there are more, the earliest are shown.
   */
  static final int ITEMS_SHOWN_MAX = 2_000;

  /**
   * Reads the current zones, flights, conflicts and keep-outs from the node.
   *
   * @throws hotline.api.RecordUnavailableException if the node's record (its signed log) is
   *     unavailable
   */
  static LayerContent readFromNode(LineApi api, MapFeatures featureFactory, Precision precision) {
    Views.Line line = api.line();
    List<MapFeature> features = new ArrayList<>();
    api.terms().currentTerms().stream()
        .filter(terms -> terms.state() == TermsState.IN_FORCE)
        .flatMap(terms -> terms.places().stream())
        .forEach(zone -> features.add(MapFeatures.featureOfZone(zone, line.mode())));
    Map<String, FlightViews.Notice> flights = new HashMap<>();
    Map<String, Integer> countsByParty = new HashMap<>();
    boolean isComplete = true;
    List<String> undrawn = new ArrayList<>();
    for (FlightViews.Notice notice : api.notices().notices(false)) {
      if (!notice.end().isAfter(line.now()) && !MapFeatures.isDeviating(notice)) {
        continue;
      }
      flights.put(notice.entity(), notice);
      if (countsByParty.merge(notice.party(), 1, Integer::sum) <= ITEMS_SHOWN_MAX) {
        features.addAll(
            drawOrOmit(
                notice.reference(),
                () -> featureFactory.featuresOfFlight(notice, precision),
                undrawn));
      } else {
        isComplete = false;
      }
    }
    List<FlightViews.Conflict> conflicts = api.conflicts().conflicts(false);
    for (FlightViews.Conflict conflict : conflicts.stream().limit(ITEMS_SHOWN_MAX).toList()) {
      FlightViews.Notice own = flights.get(conflict.ownEntity());
      FlightViews.Notice other = flights.get(conflict.otherEntity());
      if (own != null && other != null) {
        features.addAll(
            drawOrOmit(
                conflict.reference(),
                () -> List.of(featureFactory.featureOfConflict(conflict, own, other, precision)),
                undrawn));
      }
    }
    for (KeepOutViews.KeepOut keepOut : api.keepOuts().keepOutsInEffect()) {
      isComplete &= !keepOut.senderExceedsLimit();
      if (MapFeatures.isDrawn(keepOut)) {
        features.addAll(
            drawOrOmit(
                "a keep-out of " + keepOut.from(),
                () -> List.of(MapFeatures.featureOfKeepOut(keepOut, line.mode())),
                undrawn));
      }
    }
    String title =
        ExportText.withModePrefix(
                line.mode(),
                "Hotline %s, as of %s"
                    .formatted(line.party(), ExportText.formatInstant(line.now())))
            + (line.urgentProfile() == null
                ? ""
                : " (without the flights of " + line.urgentProfile().party() + ")")
            + (isComplete && conflicts.size() <= ITEMS_SHOWN_MAX ? "" : " (INCOMPLETE: too many)")
            + (undrawn.isEmpty() ? "" : " (INCOMPLETE: cannot draw " + undrawn.getFirst() + ")");
    features.add(MapFeatures.createExportTimeMarker(title, line.mode(), features));
    return new LayerContent(title, line.now(), line.mode(), features);
  }

  /**
   * Returns the features of one flight or conflict. If they cannot be computed, adds its reference
   * to {@code undrawn} instead, so that the rest of the layer is still shown.
   */
  private static List<MapFeature> drawOrOmit(
      String reference, Supplier<List<MapFeature>> features, List<String> undrawn) {
    try {
      return features.get();
    } catch (RuntimeException e) {
      LOG.debug("the map features of {} cannot be computed", reference, e);
      undrawn.add(reference);
      return List.of();
    }
  }

  /**
   * Returns a map feature's properties as name-value pairs, which are the same in KML and GeoJSON.
   */
  Map<String, String> propertiesOf(MapFeature feature) {
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put("kind", feature.kind().externalName());
    properties.putAll(feature.properties());
    MapFeature.Period period = feature.period();
    if (period != null) {
      properties.put("start", period.start().toString());
      properties.put("end", period.end().toString());
    }
    properties.put("mode", feature.mode().name());
    properties.put("as_of", ExportText.formatInstant(madeAt));
    return properties;
  }
}
