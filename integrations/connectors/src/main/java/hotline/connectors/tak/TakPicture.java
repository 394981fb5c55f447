package hotline.connectors.tak;

import hotline.airspace.Position;
import hotline.airspace.typed.TypedPosition;
import hotline.api.RecordUnavailableException;
import hotline.api.query.LineApi;
import hotline.api.view.FlightViews;
import hotline.api.view.KeepOutViews;
import hotline.api.view.LineMode;
import hotline.api.view.MessagingViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.SignedBy;
import hotline.connectors.picture.ExportText;
import hotline.connectors.picture.Footprints;
import hotline.connectors.picture.MapFeature;
import hotline.connectors.picture.MapFeatures;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.locationtech.jts.geom.Polygon;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Computes the shapes and emergencies that TAK clients should show, from the node's API.
 *
 * <p>This class is thread-safe.
 */
final class TakPicture {
  private static final Logger LOG = LoggerFactory.getLogger(TakPicture.class);

  /**
   * The maximum number of shapes that are sent to the TAK server. If there are more, this party's
   * flights are sent first, and then the earliest flights of other parties.
   */
  static final int SHAPES_MAX = 2_000;

  /**
   * The maximum number of emergencies for each party and kind of message. A party that sends very
   * many messages therefore cannot hide another party's STOP or fill the map with markers.
   * Additional emergencies are sent when older ones have been lifted.
   */
  static final int EMERGENCIES_PER_SENDER_MAX = 20;

  /**
   * The items of one type, either shapes or emergencies, that TAK clients should currently show.
   *
   * @param hasEnded returns whether an item that is missing from {@code current} has certainly
   *     ended
   * @param isComplete false if items were omitted because there were too many
   * @param undrawnFlights the references of the flights whose shapes could not be computed
   */
  record Items(
      List<TakItem> current,
      Predicate<TakItem.Identity> hasEnded,
      boolean isComplete,
      List<String> undrawnFlights) {}

  private final LineApi api;
  private final TakSettings settings;
  private final CotEvents eventEncoder;
  private final MapFeatures featureFactory = new MapFeatures();

  /** A cache of the simplified outlines, which are slow to compute and rarely change. */
  private final Map<Polygon, Polygon> compactOutlines = new ConcurrentHashMap<>();

  TakPicture(LineApi api, TakSettings settings, CotEvents eventEncoder) {
    this.api = api;
    this.settings = settings;
    this.eventEncoder = eventEncoder;
  }

  /**
   * Returns each STOP and DISTRESS message that is in effect, as an emergency for TAK clients. This
   * method works even while the node's record (its signed log) is unavailable.
   *
   * @param previouslySent the emergencies that may already have been sent to the TAK server, and
   *     have not been cancelled. The result identifies those that have ended, so that the caller
   *     can cancel them. Those that are still in effect are exempt from {@link
   *     #EMERGENCIES_PER_SENDER_MAX}.
   */
  Items currentEmergencies(List<TakItem.Identity> previouslySent, LineMode lineMode) {
    boolean recordWasOpen = api.urgentOnly().isEmpty();
    Set<String> shown =
        previouslySent.stream().map(TakItem.Identity::uid).collect(Collectors.toSet());
    List<TakItem> current = new ArrayList<>();
    Map<String, Integer> countsBySender = new HashMap<>();
    for (MessagingViews.Message message : api.messages().openMessages()) {
      if (message.kind().isInEffectUntilLifted() && message.understood().lifted() == null) {
        TakItem emergency = toEmergency(message);
        String kind = message.understood().keepOut() == null ? message.kind().name() : "KEEP-OUT";
        int count = countsBySender.merge(kind + message.from(), 1, Integer::sum);
        if (count <= EMERGENCIES_PER_SENDER_MAX || shown.contains(emergency.identity().uid())) {
          current.add(emergency);
        }
      }
    }
    Set<TakItem.Identity> ended = new HashSet<>(previouslySent);
    current.forEach(each -> ended.remove(each.identity()));
    ended.removeIf(each -> !hasEnded(each, lineMode, recordWasOpen));
    return new Items(current, ended::contains, true, List.of());
  }

  /**
   * Returns whether an emergency has certainly ended, given that its message is no longer listed as
   * in effect. Cancelling an emergency that is still in effect would be dangerous. A message can
   * also be missing because the node's record (its signed log) is unavailable, so its absence
   * counts only if the record was available throughout the query.
   */
  private boolean hasEnded(TakItem.Identity emergency, LineMode lineMode, boolean recordWasOpen) {
    Optional<MessagingViews.Message> message =
        api.messages().message(Objects.requireNonNull(emergency.message()));
    if (message
        .map(MessagingViews.Message::understood)
        .filter(each -> each.lifted() != null || each.replacedBy() != null)
        .isPresent()) {
      return true;
    }
    // In exercise or test mode, the node does not list real (live) STOP and DISTRESS messages,
    // although they remain in effect.
    boolean hiddenByMode = emergency.mode() == LineMode.LIVE && lineMode != LineMode.LIVE;
    if (!recordWasOpen || api.urgentOnly().isPresent() || (hiddenByMode && message.isPresent())) {
      return false;
    }
    // An emergency that its sender has not cancelled has ended only in three cases: the node no
    // longer has its message, the message was sent in another operating mode (such as a finished
    // exercise), or the sender is no longer one of the parties.
    return message.isEmpty()
        || emergency.mode() != lineMode
        || api.line().parties().stream().noneMatch(p -> p.party().equals(message.get().from()));
  }

  private TakItem toEmergency(MessagingViews.Message message) {
    String title =
        ExportText.withModePrefix(message.mode(), message.kind() + " from " + message.from());
    Position position = positionOf(message);
    StringBuilder remarks = new StringBuilder(title);
    remarks.append(" to ").append(String.join(", ", message.to()));
    remarks.append(" at ").append(ExportText.formatInstant(message.signed())).append('.');
    if (message.by().equals(SignedBy.UNVERIFIED)) {
      remarks.append(" The sender is NOT VERIFIED.");
    }
    remarks.append(
        position == null
            ? " No position was given: the marker is NOT at the place concerned."
            : " Position: " + TypedPosition.readable(position) + ".");
    if (message.band() != null) {
      remarks.append(" Heights: ").append(message.band().text()).append('.');
    }
    if (!message.notices().isEmpty()) {
      remarks.append(" Flights: ").append(String.join(", ", message.notices())).append('.');
    }
    // TAK clients recognise an emergency by the suffix "-9-1-1" of its uid.
    String uid = eventEncoder.uid(message.id() + "-9-1-1");
    return new TakItem.Emergency(
        new TakItem.Identity(uid, message.id(), message.mode(), title),
        remarks.toString(),
        message.text(),
        position);
  }

  /** Returns the position of a message, which for a keep-out is its first point, or null. */
  private static @Nullable Position positionOf(MessagingViews.Message message) {
    KeepOutViews.KeepOutArea area = message.understood().keepOut();
    if (area != null) {
      return new Position(area.latLngNanodegrees().get(0), area.latLngNanodegrees().get(1));
    }
    FlightViews.Place place = message.place();
    return place == null ? null : new Position(place.latNanodegrees(), place.lngNanodegrees());
  }

  private void addKeepOuts(List<TakItem> shapes, List<String> undrawn) {
    for (KeepOutViews.KeepOut keepOut : api.keepOuts().keepOutsInEffect()) {
      if (!MapFeatures.isDrawn(keepOut)) {
        continue;
      }
      try {
        LineMode mode = keepOut.message() == null ? api.line().mode() : keepOut.message().mode();
        MapFeature feature = MapFeatures.featureOfKeepOut(keepOut, mode);
        Instant start = keepOut.area().start();
        Instant end = keepOut.area().end();
        String label =
            "%s %s-%s"
                .formatted(
                    feature.name(),
                    ExportText.formatTimeOfDay(start),
                    end == null ? "UFN" : ExportText.formatTimeOfDay(end));
        String remarks =
            "%s, from %s until %s."
                .formatted(
                    feature.name(),
                    ExportText.formatInstant(start),
                    end == null ? "it is lifted" : ExportText.formatInstant(end));
        addShapes(feature, label, remarks, keepOut.volumes().getFirst().end(), shapes);
      } catch (RuntimeException e) {
        LOG.debug("the shapes of keep-out {} cannot be computed", keepOut.id(), e);
        undrawn.add("a keep-out of " + keepOut.from());
      }
    }
  }

  /**
   * Returns the shapes of the keep-outs, and of the flight volumes that are active or begin soon.
   * While the node's record (its signed log) is unavailable, the flights are unknown, so the result
   * has only the keep-outs and reports no shape as ended.
   */
  Items currentShapes(Instant now) {
    List<TakItem> shapes = new ArrayList<>();
    List<String> undrawn = new ArrayList<>();
    addKeepOuts(shapes, undrawn);
    List<FlightViews.Notice> notices;
    try {
      notices = new ArrayList<>(api.notices().notices(false));
    } catch (RecordUnavailableException _) {
      return new Items(shapes, _ -> false, true, undrawn);
    }
    notices.sort(Comparator.comparing(notice -> !notice.own()));
    for (FlightViews.Notice notice : notices) {
      if (!shouldShowVolume(notice, notice.start(), notice.end(), now)) {
        continue;
      }
      try {
        for (MapFeature feature : featureFactory.featuresOfFlight(notice, settings.precision())) {
          MapFeature.Period period = Objects.requireNonNull(feature.period());
          if (shouldShowVolume(notice, period.start(), period.end(), now)) {
            addShapes(feature, period, shapes);
          }
        }
      } catch (RuntimeException e) {
        // One flight, which another party may have declared, must not hide all the others.
        LOG.debug("the shapes of {} cannot be computed", notice.reference(), e);
        undrawn.add(notice.reference());
      }
      if (shapes.size() > SHAPES_MAX) {
        return new Items(shapes.subList(0, SHAPES_MAX), _ -> true, false, undrawn);
      }
    }
    return new Items(shapes, _ -> true, true, undrawn);
  }

  private boolean shouldShowVolume(
      FlightViews.Notice notice, Instant start, Instant end, Instant now) {
    return MapFeatures.isDeviating(notice)
        || (end.isAfter(now)
            && (notice.state() == NoticeStatus.ACTIVATED
                || !start.isAfter(now.plus(settings.ahead()))));
  }

  private void addShapes(MapFeature feature, MapFeature.Period period, List<TakItem> shapes) {
    // The label includes the start and end times. A TAK client that misses the shape's removal
    // shows the shape indefinitely, and the times let its user see that the shape is out of date.
    String label =
        "%s %s-%s"
            .formatted(
                feature.name(),
                ExportText.formatTimeOfDay(period.start()),
                ExportText.formatTimeOfDay(period.end()));
    String remarks =
        "%s. Party %s, category %s, from %s until %s."
            .formatted(
                feature.name(),
                feature.properties().get("party"),
                feature.properties().get("category"),
                ExportText.formatInstant(period.start()),
                ExportText.formatInstant(period.end()));
    addShapes(feature, label, remarks, period.end(), shapes);
  }

  private void addShapes(
      MapFeature feature, String label, String remarks, Instant end, List<TakItem> shapes) {
    List<Polygon> parts = Footprints.polygonsOf(feature.geometry());
    for (int i = 0; i < parts.size(); i++) {
      var identity =
          new TakItem.Identity(eventEncoder.uid(feature.id() + "." + i), null, feature.mode(), "");
      shapes.add(
          new TakItem.Shape(
              identity, label, remarks, feature.kind().rgb(), compactOutlineOf(parts.get(i)), end));
    }
  }

  private Polygon compactOutlineOf(Polygon exact) {
    if (compactOutlines.size() >= 4 * SHAPES_MAX) {
      compactOutlines.clear();
    }
    return compactOutlines.computeIfAbsent(exact, CompactOutline::enclosing);
  }
}
