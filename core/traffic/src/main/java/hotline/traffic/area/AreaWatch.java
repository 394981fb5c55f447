package hotline.traffic.area;

import hotline.traffic.track.Contacts;
import hotline.traffic.track.FeedOutages;
import hotline.traffic.track.Track;
import hotline.traffic.watch.AircraftState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checks aircraft against protected areas, and maintains one warning for each area.
 *
 * <p>Each aircraft is assumed to continue straight at its present speed and vertical rate. It
 * intrudes on one of this party's areas unless it is a member of that area, or is at that moment
 * inside another volume that was declared for it. An aircraft of this party also intrudes on
 * another party's exact volumes, and on that party's coarse extents wherever it is outside its own
 * volumes or the area is {@linkplain ProtectedArea#unanswered unanswered}.
 *
 * <p>A warning is past five seconds after its last intrusion, and is then retained for half an
 * hour, or for {@link Contacts#LOST_RETENTION_US} if contact was lost. The warning of a disabled
 * area is removed at once. This class is not thread-safe.
 */
public final class AreaWatch {
  /** How far ahead an entry is predicted, in seconds. */
  public static final int LOOK_AHEAD_S = 60;

  /**
   * The maximum number of warnings. It applies separately to this party's areas and to other
   * parties' areas, so that another party's declarations cannot displace this party's warnings.
   */
  public static final int WARNINGS_MAX = 1_000;

  private static final long PAST_WARNING_RETENTION_US = 1_800_000_000;

  private final Map<String, AreaWarningState> warningsByArea = new HashMap<>();
  private final Contacts contacts = new Contacts();
  private Optional<AreaIndex> index = Optional.empty();
  private Function<AircraftState, Set<String>> areasAtEveryLevel = _ -> Set.of();

  private long clockOffsetUs;
  private long lastUpdateUs;
  private long raisedWarningCount;
  private boolean lastUpdateComplete = true;

  /**
   * The aircraft at one instant.
   *
   * @param nowUs µs since 1970 UTC
   * @param aircraft the states to check. An aircraft with several possible states is listed once
   *     for each.
   * @param own the tracks of this party's aircraft
   * @param silent tracks that are no longer reported but not yet lost; their intrusions persist
   * @param tracks all tracks, from which the watch learns whether an intruder has left, has landed
   *     or is lost. If this is null, no warning ends with a lost contact.
   */
  public record Observation(
      long nowUs,
      List<AircraftState> aircraft,
      Set<String> own,
      Set<String> silent,
      @Nullable List<Track> tracks) {
    /** Creates an observation without tracks. */
    public Observation(
        long nowUs, List<AircraftState> aircraft, Set<String> own, Set<String> silent) {
      this(nowUs, aircraft, own, silent, null);
    }
  }

  /** Sets the feeds that have stopped, which decides how the alerts of their aircraft end. */
  public void setOutages(FeedOutages outages) {
    contacts.setOutages(outages);
  }

  /**
   * Sets what must be added to the times of observations and warnings to obtain UTC. Areas and lost
   * contacts always use UTC.
   */
  public void setClockOffsetUs(long offsetUs) {
    clockOffsetUs = offsetUs;
    contacts.setClockOffsetUs(offsetUs);
  }

  /**
   * Selects the IDs of this party's areas against which an aircraft without a height is checked,
   * although it is not this party's. By default, there are none.
   */
  public void setAreasAtEveryLevel(Function<AircraftState, Set<String>> selector) {
    areasAtEveryLevel = selector;
  }

  /**
   * Checks all aircraft at a time that is later than that of the previous update. It is fastest if
   * unchanged volumes and extents are the same objects as in the previous update.
   *
   * @param areas the areas, with distinct identifiers
   * @param datumMarginFt by how much a pressure height and a geometric height may differ
   */
  public void update(Observation traffic, Collection<ProtectedArea> areas, long datumMarginFt) {
    update(traffic, areas, datumMarginFt, Map.of());
  }

  /**
   * Updates the warnings, of which some are for areas that the caller has searched itself.
   *
   * @param searched further intrusions in the enabled areas, by area and track. In an area without
   *     volumes, an aircraft without a height must have been counted at every level.
   */
  public void update(
      Observation traffic,
      Collection<ProtectedArea> areas,
      long datumMarginFt,
      Map<String, Map<String, Intrusion>> searched) {
    long nowUs = traffic.nowUs();
    AreaIndex current = new AreaIndex(areas, nowUs + clockOffsetUs, index);
    index = Optional.of(current);
    IntrusionSearch search = new IntrusionSearch(current, nowUs, datumMarginFt, areasAtEveryLevel);
    // Check this party's aircraft first, so that they are covered even if the search reaches its
    // limits.
    List<String> searchedIds = new ArrayList<>();
    Set<String> withoutHeight = new HashSet<>();
    for (boolean own : new boolean[] {true, false}) {
      for (AircraftState each : traffic.aircraft()) {
        if (traffic.own().contains(each.id()) == own) {
          search.checkAircraft(each, own);
          if (Double.isNaN(each.pressureFt()) && Double.isNaN(each.geometricFt())) {
            withoutHeight.add(each.id());
          }
          if (search.isComplete()) {
            searchedIds.add(each.id());
          }
        }
      }
    }
    lastUpdateComplete = search.isComplete();
    updateContacts(traffic, searchedIds);
    Map<String, ProtectedArea> byId = new HashMap<>();
    areas.forEach(each -> byId.put(each.id(), each));
    Map<String, Map<String, Intrusion>> found = new TreeMap<>(search.intrusionsByArea());
    searched.forEach(
        (id, more) -> more.forEach(found.computeIfAbsent(id, _ -> new HashMap<>())::putIfAbsent));
    found.values().removeIf(Map::isEmpty);
    warningsByArea
        .entrySet()
        .removeIf(each -> {
          ProtectedArea area = byId.get(each.getKey());
          AreaWarningState warning = each.getValue();
          if (area != null && (!area.enabled() || warning.removeMembers(area.members()))) {
            return true;
          }
          if (warning.isClosed(nowUs)
              && !warning.hasLostContact()
              && found.containsKey(each.getKey())) {
            return true;
          }
          Map<String, Intrusion> intrusions =
              Objects.requireNonNullElse(found.remove(each.getKey()), Map.of());
          warning.update(
              intrusions.values(),
              heldTracks(
                  warning,
                  intrusions.keySet(),
                  traffic,
                  area != null,
                  area != null && area.volumes().isEmpty() && searched.containsKey(each.getKey())),
              lastUpdateUs,
              nowUs);
          warning.noteHeights(intrusions.keySet(), withoutHeight);
          return nowUs - warning.lastUs()
              > (warning.hasLostContact() ? Contacts.LOST_RETENTION_US : PAST_WARNING_RETENTION_US);
        });
    for (boolean own : new boolean[] {true, false}) {
      List<String> added =
          found.keySet().stream()
              .filter(id -> Optional.ofNullable(byId.get(id)).orElseThrow().own() == own)
              .toList();
      int room = evictPastWarnings(own, added.size(), nowUs);
      lastUpdateComplete &= room >= added.size();
      for (String id : added.subList(0, Math.min(room, added.size()))) {
        AreaWarningState warning = new AreaWarningState(++raisedWarningCount, own, nowUs);
        warning.update(found.getOrDefault(id, Map.of()).values(), Set.of(), nowUs, nowUs);
        warning.noteHeights(found.getOrDefault(id, Map.of()).keySet(), withoutHeight);
        warningsByArea.put(id, warning);
      }
    }
    lastUpdateUs = nowUs;
  }

  /**
   * Returns the present intrusions by area and track, as if every aircraft were this party's, and
   * raises no warning.
   */
  public Map<String, Map<String, Intrusion>> find(
      long nowUs,
      List<AircraftState> aircraft,
      Collection<ProtectedArea> areas,
      long datumMarginFt) {
    index = Optional.of(new AreaIndex(areas, nowUs + clockOffsetUs, index));
    IntrusionSearch search =
        new IntrusionSearch(index.get(), nowUs, datumMarginFt, areasAtEveryLevel);
    aircraft.forEach(each -> search.checkAircraft(each, true));
    lastUpdateComplete = search.isComplete();
    return search.intrusionsByArea();
  }

  private void updateContacts(Observation traffic, List<String> searchedIds) {
    List<Track> tracks = traffic.tracks();
    if (tracks != null) {
      Set<String> followed = new HashSet<>();
      warningsByArea.values().forEach(each -> each.followedTracks().forEach(followed::add));
      contacts.update(traffic.nowUs(), followed, tracks, searchedIds);
    }
  }

  /** Returns the aircraft whose intrusions persist, although they may not have been found. */
  private Set<String> heldTracks(
      AreaWarningState warning,
      Set<String> found,
      Observation traffic,
      boolean areaExists,
      boolean atEveryLevel) {
    if (areaExists && traffic.tracks() != null) {
      return warning.reviewContacts(contacts, found, atEveryLevel, traffic.nowUs());
    }
    warning.forgetContacts();
    return areaExists ? traffic.silent() : Set.of();
  }

  /** Removes the oldest past warnings as far as needed; returns how many warnings can be added. */
  private int evictPastWarnings(boolean own, int needed, long nowUs) {
    int room =
        WARNINGS_MAX
            - (int) warningsByArea.values().stream().filter(each -> each.forOwnArea == own).count();
    List<String> evicted =
        warningsByArea.entrySet().stream()
            .filter(each -> each.getValue().forOwnArea == own && each.getValue().isPast(nowUs))
            .sorted(Comparator.comparingLong(each -> each.getValue().lastUs()))
            .limit(Math.max(0, needed - room))
            .map(Map.Entry::getKey)
            .toList();
    evicted.forEach(warningsByArea::remove);
    return room + evicted.size();
  }

  /** Returns the warnings as of the last update, including past ones, the newest first. */
  public List<AreaWarning> warnings() {
    return warningsByArea.entrySet().stream()
        .map(each -> each.getValue().toAreaWarning(each.getKey(), lastUpdateUs))
        .sorted(Comparator.comparingLong(AreaWarning::number).reversed())
        .toList();
  }

  /** Returns the intruders of a warning of which sight is lost, even if others keep it active. */
  public Set<String> lostIntrudersOf(AreaWarning warning) {
    AreaWarningState state = warningsByArea.get(warning.area());
    return state == null ? Set.of() : state.lostIntruders();
  }

  /** Returns false if the last update reached a limit, so that warnings may be missing. */
  public boolean isComplete() {
    return lastUpdateComplete;
  }
}
