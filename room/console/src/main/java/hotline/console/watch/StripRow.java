package hotline.console.watch;

import hotline.alarms.Gravity;
import hotline.api.query.ItemKind;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.StripViews;
import hotline.api.view.StripViews.AircraftStrip;
import hotline.api.view.StripViews.StripState;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.BackstopFinding;
import hotline.api.view.traffic.DangerOccurrence;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.PositionViews.SharedTraffic;
import hotline.api.view.traffic.ProximityViews.Warning;
import hotline.api.view.traffic.TrafficViews.Aircraft;
import hotline.api.view.traffic.TrafficViews.Alert;
import hotline.api.view.traffic.TrafficViews.ContactLoss;
import hotline.api.view.traffic.TrafficViews.Track;
import hotline.console.page.PageContext;
import hotline.console.todo.TodoList;
import hotline.console.traffic.AfterThePass;
import hotline.console.traffic.PredictedPass;
import hotline.console.traffic.TrafficText;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One of this party's aircraft on the watch page.
 *
 * @param track its track, unless it has none, is no longer seen or has not taken off
 * @param concerns what is wrong with it, the worst first
 * @param notice its flight; null if that is over
 */
public record StripRow(
    AircraftStrip strip,
    @Nullable Track track,
    List<Concern> concerns,
    FlightViews.@Nullable Notice notice) {
  public static final int ROWS_MAX = 50;

  /** What can be wrong with an aircraft, in the order of {@link Gravity}. */
  public enum Concern {
    COLLISION,
    ADVISORY,
    CLOSE_PASS,
    EMERGENCY,
    KEEP_OUT,
    TRAFFIC,
    LOSS,
    CONTACT_LOST,
    AIRSPACE,
    TOO_CLOSE,
    ARRANGEMENT_BREACH,
    DEVIATION,
    OTHER_LEVELS,
    DOUBTFUL,
    OLD_POSITION,
    /** Its flight is active, but no feed has shown it in the air. */
    NOT_YET_SEEN,
    /** A silent alert. */
    NEARBY;

    /** Returns the priority of its shape. */
    public String priority() {
      return switch (this) {
        case COLLISION -> "p1";
        case NOT_YET_SEEN, NEARBY -> "p4";
        default -> "p2";
      };
    }
  }

  /**
   * Returns the rows, beginning with the aircraft that need attention. Without a feed, an aircraft
   * would be expected for ever, so it is not listed.
   */
  public static List<StripRow> listFor(PageContext page) {
    boolean hasFeed = !page.api().traffic().feeds().isEmpty();
    List<AircraftStrip> strips =
        page.api().ownAircraft().strips().stream()
            .filter(each -> hasFeed || each.state() != StripState.EXPECTED)
            .collect(Collectors.toCollection(ArrayList::new));
    removeReleased(page, strips);
    if (strips.isEmpty()) {
      return List.of();
    }
    Map<String, Track> tracks = TrafficText.tracksById(page);
    List<Warning> areas =
        page.api().proximity().proximityWarnings(false).stream()
            .filter(each -> !each.quiet())
            .toList();
    List<ReportedAlert> reported =
        page.sharedTraffic().map(SharedTraffic::alerts).orElse(List.of());
    Map<String, Set<Concern>> concerns = concernsByTrack(page, areas, reported);
    TodoList list = TodoList.of(page);
    addFindings(concerns, list);
    List<StripViews.AircraftDanger> dangers =
        page.api().ownAircraft().stripsNeedingAttention().dangers();
    Map<String, FlightViews.Notice> notices = new HashMap<>();
    page.upcomingNotices().forEach(each -> notices.put(each.entity(), each));

    List<StripRow> rows = new ArrayList<>();
    for (AircraftStrip strip : strips) {
      Track track =
          strip.state() == StripState.AIRBORNE || strip.state() == StripState.LANDED
              ? tracks.get(strip.track())
              : null;
      List<Concern> all = new ArrayList<>(concerns.getOrDefault(strip.track(), Set.of()));
      dangers.stream()
          .filter(each -> each.aircraft().number() == strip.number())
          .forEach(each -> all.add(concernOf(each)));
      StripViews.StripFlight flight = strip.flight();
      if (strip.state() == StripState.AIRBORNE) {
        if (track != null && track.doubt() != null) {
          all.add(Concern.DOUBTFUL);
        } else if (track == null || track.tooOldToPredict()) {
          all.add(Concern.OLD_POSITION);
        }
        if (flight != null) {
          all.addAll(concernsOf(flight, areas, reported));
        }
      }
      if (flight != null
          && strip.state() == StripState.EXPECTED
          && flight.state() == NoticeStatus.ACTIVATED) {
        all.add(Concern.NOT_YET_SEEN);
      }
      rows.add(
          new StripRow(
              strip,
              track,
              all.stream().distinct().sorted().toList(),
              flight == null ? null : notices.get(flight.entity())));
    }
    Map<Long, Integer> places = new HashMap<>();
    strips.forEach(each -> places.put(each.number(), list.placeOf(each)));
    rows.sort(
        Comparator.comparingInt((StripRow row) -> places.getOrDefault(row.strip.number(), 0))
            .thenComparingInt(StripRow::rank)
            .thenComparing(row -> row.strip.offer() == null)
            .thenComparing(row -> row.strip.state() == StripState.EXPECTED)
            .thenComparing(row -> row.strip.state())
            .thenComparing(StripRow::expectedStart)
            .thenComparing(row -> row.strip.name()));
    return rows;
  }

  /** Returns the start of an expected aircraft's flight, and the same late time for all others. */
  private Instant expectedStart() {
    return strip.state() == StripState.EXPECTED && notice != null ? notice.start() : Instant.MAX;
  }

  /** An active flight whose aircraft is released gets a new strip, although nobody expects one. */
  private static void removeReleased(PageContext page, List<AircraftStrip> strips) {
    List<AircraftStrip> candidates =
        strips.stream()
            .filter(each ->
                each.state() == StripState.EXPECTED
                    && each.flight() != null
                    && each.flight().state() != NoticeStatus.ACCEPTED)
            .toList();
    if (candidates.isEmpty()) {
      return;
    }
    try {
      for (StripViews.StripRelease release : page.api().ownAircraft().stripReleases()) {
        candidates.stream()
            .filter(each ->
                each.flight() != null
                    && each.flight().entity().equals(release.flight())
                    && each.since().isAfter(release.at().minusSeconds(1)))
            .forEach(strips::remove);
      }
    } catch (UncheckedIOException _) {
      // Without the log of releases, it is safer to expect the aircraft.
    }
  }

  private int rank() {
    return concerns.isEmpty()
        ? Integer.MAX_VALUE
        : List.of(Concern.values()).indexOf(concerns.getFirst());
  }

  private static Concern concernOf(StripViews.AircraftDanger danger) {
    return switch (danger.concern()) {
      case LOSS -> Concern.LOSS;
      case DEVIATION -> Concern.DEVIATION;
      case OTHER_LEVELS -> Concern.OTHER_LEVELS;
      case ARRANGEMENT_BREACH -> Concern.ARRANGEMENT_BREACH;
      case EMERGENCY -> Concern.EMERGENCY;
      case ADVISORY -> Concern.ADVISORY;
    };
  }

  /** Returns what concerns every airborne aircraft of a flight. */
  private static List<Concern> concernsOf(
      StripViews.StripFlight flight, List<Warning> areas, List<ReportedAlert> reported) {
    List<Concern> all = new ArrayList<>();
    if (flight.state() == NoticeStatus.NONCONFORMING || flight.state() == NoticeStatus.CONTINGENT) {
      all.add(Concern.DEVIATION);
    }
    areas.stream()
        .filter(each -> each.entity().equals(flight.entity()))
        .forEach(each -> concernInAirspace(each.state(), each.contactLost()).ifPresent(all::add));
    reported.stream()
        .filter(each -> flight.name().equals(each.airspace()))
        .filter(each -> each.occurrence() == null || each.occurrence().sounds())
        .forEach(each -> concernInAirspace(each.state(), each.contactLost()).ifPresent(all::add));
    return all;
  }

  private static Optional<Concern> concernInAirspace(AlertState state, @Nullable ContactLoss loss) {
    return state == AlertState.PAST
        ? Optional.ofNullable(loss).map(_ -> Concern.CONTACT_LOST)
        : Optional.of(Concern.AIRSPACE);
  }

  private static Map<String, Set<Concern>> concernsByTrack(
      PageContext page, List<Warning> areas, List<ReportedAlert> reported) {
    Map<String, Set<Concern>> concerns = new HashMap<>();
    for (Alert alert : page.api().alerts().alerts(false)) {
      Concern concern =
          concernIn(
              alert.state(), alert.occurrence(), alert.contactLost(), PredictedPass.of(alert));
      if (concern == Concern.TRAFFIC && AfterThePass.areMovingApart(page, alert)) {
        concern = Concern.NEARBY;
      }
      add(concerns, alert.first(), concern);
      add(concerns, alert.second(), concern);
    }
    reported.forEach(each ->
        add(
            concerns,
            each.aircraft(),
            concernIn(
                each.state(), each.occurrence(), each.contactLost(), PredictedPass.of(each))));
    areas.stream()
        .filter(each -> each.state() != AlertState.PAST)
        .forEach(area -> {
          Concern concern = area.keepOut() ? Concern.KEEP_OUT : Concern.AIRSPACE;
          area.aircraft().forEach(each -> add(concerns, each.aircraft(), concern));
        });
    return concerns;
  }

  /** Marks both aircraft of each open finding of the backstop, because both may be ours. */
  private static void addFindings(Map<String, Set<Concern>> concerns, TodoList list) {
    list.items().stream()
        .filter(item -> item.kind() == ItemKind.BACKSTOP)
        .map(item -> item.subjectAs(BackstopFinding.class))
        .flatMap(finding -> Stream.of(finding.ownTrack(), finding.trafficTrack()))
        .forEach(id ->
            concerns
                .computeIfAbsent(id, _ -> EnumSet.noneOf(Concern.class))
                .add(Concern.COLLISION));
  }

  /** Returns what an alert means for its aircraft, or null if it no longer concerns them. */
  private static @Nullable Concern concernIn(
      AlertState state,
      @Nullable DangerOccurrence occurrence,
      @Nullable ContactLoss loss,
      Optional<PredictedPass> pass) {
    if (occurrence != null && !occurrence.sounds()) {
      return state == AlertState.PAST ? null : Concern.NEARBY;
    }
    if (pass.isPresent()) {
      return pass.get().isCollision() ? Concern.COLLISION : Concern.CLOSE_PASS;
    }
    return switch (state) {
      case PREDICTED -> Concern.TRAFFIC;
      case CURRENT -> Concern.TOO_CLOSE;
      case PAST -> loss == null ? null : Concern.CONTACT_LOST;
    };
  }

  private static void add(
      Map<String, Set<Concern>> concerns, @Nullable Aircraft aircraft, @Nullable Concern concern) {
    if (aircraft != null && concern != null) {
      concerns.computeIfAbsent(aircraft.id(), _ -> EnumSet.noneOf(Concern.class)).add(concern);
    }
  }

  /** Returns whether the aircraft is seen in the air, and has no flight that is active or due. */
  public boolean mayBeScramble(Instant now) {
    StripViews.StripFlight flight = strip.flight();
    return strip.state() == StripState.AIRBORNE
        && strip.offer() == null
        && (flight == null
            || flight.state() == NoticeStatus.ENDED
            || (flight.state() == NoticeStatus.ACCEPTED
                && (notice == null || notice.start().isAfter(now.plus(Duration.ofHours(1))))));
  }

  /** Returns what a press on the row selects on the map, or null. */
  public @Nullable String selectionKey() {
    if (strip.track() != null && strip.state() != StripState.EXPECTED) {
      return TrafficText.selectionKey(strip.track());
    }
    return strip.flight() == null ? null : "flight:" + strip.flight().entity();
  }
}
