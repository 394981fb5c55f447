package hotline.console.traffic;

import hotline.alarms.TitleNames;
import hotline.api.input.Distances;
import hotline.api.view.ConformanceState;
import hotline.api.view.ConformanceViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.traffic.AlertAlarm;
import hotline.api.view.traffic.AlertHeights;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.AlertViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.api.view.traffic.TrafficViews.Alert;
import hotline.api.view.traffic.TrafficViews.Track;
import hotline.console.page.AlarmShapes;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Texts;
import hotline.console.present.LevelText;
import hotline.text.Sentence;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats and orders tracks, alerts and advice for the pages. */
public final class TrafficText {
  private static final int CLIMB_SHOWN_FPM = 300;
  private static final String UNKNOWN_VALUE_TEXT = "–";

  private TrafficText() {}

  /** Says how a flight keeps to its plan, without the closing question, which a button replaces. */
  public static Html describeConformance(PageContext page, ConformanceViews.Flight flight) {
    return page.localise(withoutQuestion(flight.words(), flight.proposal()));
  }

  /** Removes the question that proposes a report from the description of an aircraft. */
  public static Sentence withoutQuestion(Sentence words, @Nullable NoticeStatus proposal) {
    return proposal == null
        ? words
        : words.replace(Sentence.of("conformance.says.proposal", proposal.name()), Sentence.EMPTY);
  }

  /** Returns the alert whose aircraft came closest, or null if every loss is only predicted. */
  public static TrafficViews.@Nullable Alert nearestLoss(List<TrafficViews.Alert> alerts) {
    return alerts.stream()
        .filter(each -> each.state() != AlertState.PREDICTED)
        .min(Comparator.comparingLong(TrafficViews.Alert::closestMm))
        .orElse(null);
  }

  /** Returns when a WARNING about any of the alerts was sent, or null if none was. */
  public static @Nullable Instant warningTime(List<TrafficViews.Alert> alerts) {
    return alerts.stream()
        .flatMap(each -> Stream.ofNullable(each.life().warned()))
        .findFirst()
        .orElse(null);
  }

  /** Returns the oldest alert of each aircraft that can join a flight, in a stable order. */
  public static List<TrafficViews.Alert> oneAlertForEachJoinableAircraft(
      List<TrafficViews.Alert> alerts) {
    Set<String> seen = new HashSet<>();
    return alerts.stream()
        .sorted(Comparator.comparingLong(TrafficViews.Alert::number))
        .filter(each -> each.joinable() != null && seen.add(each.joinable()))
        .toList();
  }

  public static boolean isSilent(Alert alert) {
    return alert.occurrence() != null && !alert.occurrence().sounds();
  }

  public static String displayName(TrafficViews.Aircraft aircraft) {
    return Objects.requireNonNullElse(aircraft.callsign(), aircraft.id());
  }

  public static String displayName(Track track) {
    return Objects.requireNonNullElse(track.callsign(), track.id());
  }

  /** Returns the tracks that the map can show, the live ones first. */
  public static Map<String, Track> tracksById(PageContext page) {
    Map<String, Track> tracks = new LinkedHashMap<>();
    page.traffic()
        .ifPresent(traffic -> traffic.tracks().forEach(each -> tracks.put(each.id(), each)));
    return tracks;
  }

  /** Returns the key that selects a track on the map. An ID may contain any character. */
  public static String selectionKey(String trackId) {
    return "track:" + HexFormat.of().formatHex(trackId.getBytes(StandardCharsets.UTF_8));
  }

  /** Formats the level of a track, with an arrow for a climb or a descent. */
  public static Html formatLevel(Track track) {
    int climbFpm = Objects.requireNonNullElse(track.climbFpm(), 0);
    String arrow = Math.abs(climbFpm) < CLIMB_SHOWN_FPM ? "" : climbFpm > 0 ? " ↑" : " ↓";
    return track.pressureFt() == null
        ? formatWithUnit(track.geometricFt(), " ft GNSS")
        : Format.isolateValue(LevelText.nearestLevel(track.pressureFt()) + arrow);
  }

  /** Describes the position of a track by the nearest known place, with its age if it is stale. */
  public static Html describePlace(PageContext page, Track track) {
    Long lat = track.latNanodegrees();
    Long lng = track.lngNanodegrees();
    if (lat == null || lng == null) {
      return Html.text(UNKNOWN_VALUE_TEXT);
    }
    Sentence place = page.describePosition(lat, lng);
    if (track.tooOldToPredict()) {
      long ageMs = Objects.requireNonNullElse(track.placeAgeMs(), track.ageMs());
      place = Sentence.of("traffic.track.last-seen", Duration.ofMillis(ageMs), place);
    }
    Long delayMs = track.delayMs();
    return page.localise(
        delayMs == null
            ? place
            : Sentence.join(
                " · ",
                List.of(place, Sentence.of("traffic.track.delay", Math.round(delayMs / 1000.0)))));
  }

  /** Formats those of a track's coordinates, heights, speed, direction and climb that are known. */
  public static String formatMeasurements(Track track) {
    Long lat = track.latNanodegrees();
    Long lng = track.lngNanodegrees();
    return Stream.of(
            lat == null || lng == null ? null : Format.position(lat, lng),
            track.pressureFt() == null ? null : track.pressureFt() + " ft",
            track.geometricFt() == null ? null : track.geometricFt() + " ft GNSS",
            track.speedKnots() == null ? null : track.speedKnots() + " kt",
            track.trackDegrees() == null ? null : track.trackDegrees() + "°",
            track.climbFpm() == null ? null : track.climbFpm() + " ft/min")
        .filter(Objects::nonNull)
        .collect(Collectors.joining(" · "));
  }

  /** Formats a number with its unit, or a dash if it is unknown. */
  public static Html formatWithUnit(@Nullable Integer value, String unit) {
    return Format.isolateValue(value == null ? UNKNOWN_VALUE_TEXT : value + unit);
  }

  public static Html formatAge(@Nullable Long ms) {
    return Texts.localise(ms == null ? UNKNOWN_VALUE_TEXT : Duration.ofMillis(ms));
  }

  /**
   * Formats the distances between the aircraft of an alert, of which the vertical may be unknown.
   */
  public static Html formatSeparation(TrafficViews.Alert alert, long horizontalMm, int verticalFt) {
    return Format.isolateValue(separationOf(alert, horizontalMm, verticalFt));
  }

  /** Returns the text of {@link #formatSeparation} without markup. */
  public static String separationOf(TrafficViews.Alert alert, long horizontalMm, int verticalFt) {
    return Distances.formatSeparation(horizontalMm)
        + " / "
        + feetOrUnknown(alert, verticalFt)
        + " ft";
  }

  private static Object feetOrUnknown(TrafficViews.Alert alert, int verticalFt) {
    return alert.heights() == AlertHeights.UNKNOWN ? "?" : verticalFt;
  }

  /** Formats when separation was or will be lost, or a dash if the alert ended before that. */
  public static Html formatLossStart(PageContext page, Alert alert) {
    return alert.state() == AlertState.PAST
            && alert.contactLost() == null
            && alert.begins().isAfter(alert.last())
        ? Html.text(UNKNOWN_VALUE_TEXT)
        : Format.timeToTheSecond(alert.begins(), page.now());
  }

  /** Explains how the heights were compared, unless both are pressure heights. */
  public static Html describeHeightComparison(PageContext page, Alert alert) {
    AlertHeights heights = alert.heights();
    return heights == null || heights == AlertHeights.PRESSURE
        ? Html.empty()
        : page.word("alert.heights", heights);
  }

  public static Html stateLabel(PageContext page, Alert alert) {
    Html word = page.word("traffic.alert-state", alert.state());
    return switch (alert.state()) {
      case CURRENT -> AlarmShapes.renderLabelledShape(isSilent(alert) ? "p4" : "p1", word);
      case PREDICTED -> AlarmShapes.renderLabelledShape(isSilent(alert) ? "p4" : "p2", word);
      case PAST ->
          alert.contactLost() == null
              ? word
              : AlarmShapes.renderLabelledShape("p2", page.text("traffic.contact-lost"));
    };
  }

  public static Html stateLabel(PageContext page, ConformanceViews.Flight flight) {
    Html word = page.word("traffic.flight-state", flight.state());
    String priority = flight.state() == ConformanceState.OUTSIDE ? "p1" : "p2";
    return needsAttention(flight) || flight.state() == ConformanceState.SILENT
        ? AlarmShapes.renderLabelledShape(priority, word)
        : word;
  }

  /**
   * Returns whether the aircraft is leaving or outside its volumes, or cannot be checked. A silent
   * track is normal for a flight that has not been activated.
   */
  public static boolean needsAttention(ConformanceViews.Flight flight) {
    return switch (flight.state()) {
      case OUTSIDE, LEAVING, NO_HEIGHT, SEVERAL_TRACKS -> true;
      case SILENT, DOUBTFUL -> flight.noticeState() != NoticeStatus.ACCEPTED;
      default -> false;
    };
  }

  public static List<Sentence> describeSideEffects(AlertViews.Advice advice) {
    List<Sentence> all = new ArrayList<>();
    advice.aircraftMet().forEach(other -> all.add(Sentence.of("traffic.meets", other)));
    advice
        .notices()
        .forEach(notice -> all.add(Sentence.of("traffic.enters", displayFlight(notice))));
    advice
        .possibleNotices()
        .forEach(notice -> all.add(Sentence.of("traffic.may-enter", displayFlight(notice))));
    advice.lines().forEach(line -> all.add(Sentence.of("traffic.advice.crosses", line)));
    return all;
  }

  /** Returns the alerts with the active ones before the past ones. */
  public static List<Alert> sortActiveFirst(List<Alert> alerts) {
    return alerts.stream()
        .sorted(Comparator.comparing(alert -> alert.state() == AlertState.PAST))
        .toList();
  }

  public static List<String> unacknowledgedAlertKeys(List<Alert> alerts) {
    return alerts.stream()
        .filter(alert -> alert.life().alarm() != AlertAlarm.ACCEPTED && !isSilent(alert))
        .map(Alert::itemKey)
        .toList();
  }

  /** Rewrites the name that the API gives to a flight, such as {@code south N-F4VTB}. */
  private static String displayFlight(String name) {
    int split = name.indexOf(" N-");
    return split < 0
        ? name
        : TitleNames.flightOf(name.substring(0, split), name.substring(split + 1));
  }

  /** Formats the levels of the two aircraft, in the order of the card's title. */
  public static Html levelsOf(Alert alert) {
    return Texts.localise(
        AlertAdvice.ownAircraftFirst(alert).stream()
            .map(each ->
                Format.isolateValue(
                    each.pressureFt() == null ? "?" : LevelText.nearestLevel(each.pressureFt())))
            .toList());
  }
}
