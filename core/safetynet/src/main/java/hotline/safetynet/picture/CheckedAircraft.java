package hotline.safetynet.picture;

import hotline.line.body.NoticeState;
import hotline.safetynet.flight.ConformanceStatus;
import hotline.safetynet.flight.FormationStatus;
import hotline.safetynet.flight.PlanAdherence;
import hotline.safetynet.picture.UnreliableTracks.Affected;
import hotline.safetynet.picture.UnreliableTracks.Shortfall;
import hotline.traffic.track.FeedOutages;
import hotline.traffic.track.Track;
import hotline.traffic.track.Tracks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which aircraft of this party's flights have been checked, and finds those that no
 * longer are, whatever the reason is. An aircraft is forgotten when it lands, and when its flight
 * ends or gets other identifiers. This class is not thread-safe.
 */
public final class CheckedAircraft {
  private static final long CONFIRMATION_US = 5_000_000;

  /** How long a landing aircraft may take to slow down. */
  private static final long ROLL_OUT_US = 45_000_000;

  /** A track is expected to end with its flight, when the aircraft leaves the coverage. */
  private static final long EXPECTED_LOSS_BEFORE_END_US = 120_000_000;

  /**
   * An aircraft that has been checked.
   *
   * @param flight the ID of its flight, together with that flight's identifiers
   */
  public record Sighted(String id, String name, String flight, String feed) {}

  /** An aircraft is excused if its silence is expected, or if another alarm has reported it. */
  private record Memory(Sighted aircraft, long checkedUs, boolean isExcused) {}

  private final Map<String, Memory> byId = new TreeMap<>();

  /** Continues after a restart. Each aircraft has a minute in which to be seen again. */
  public void restore(List<Sighted> aircraft, long nowUs) {
    aircraft.forEach(each -> byId.put(each.id(), new Memory(each, nowUs + Tracks.LOST_US, false)));
  }

  /** Returns the aircraft whose absence after a restart would be news. */
  public List<Sighted> expected() {
    return byId.values().stream().filter(each -> !each.isExcused()).map(Memory::aircraft).toList();
  }

  /** Returns the aircraft that have been airborne, and whose feed has failed. */
  public Set<String> lostWithFeed(FeedOutages outages) {
    return byId.values().stream()
        .map(Memory::aircraft)
        .filter(each -> outages.failedSinceUs().containsKey(each.feed()))
        .map(Sighted::id)
        .collect(Collectors.toSet());
  }

  /** Returns the aircraft that are no longer checked. */
  public List<Affected> update(TrafficPicture picture) {
    Map<String, ConformanceStatus> incomplete = noteChecked(picture);
    List<Memory> missing =
        byId.values().stream().filter(each -> each.checkedUs() != picture.nowUs()).toList();
    Map<String, Track> tracks = picture.find(missing.stream().map(each -> each.aircraft().id()));
    List<Affected> unchecked = new ArrayList<>();
    for (Memory each : missing) {
      Sighted aircraft = each.aircraft();
      Track track = tracks.get(aircraft.id());
      ConformanceStatus flight = incomplete.get(aircraft.flight());
      boolean isHeard = track != null && track.state() != Track.State.LOST;
      long uncheckedUs = picture.nowUs() - each.checkedUs();
      if (flight == null
          || (track != null && track.hasLanded())
          || picture.outages().finished().contains(aircraft.feed())) {
        byId.remove(aircraft.id());
      } else if (!isHeard && (each.isExcused() || isExcused(each, flight, picture))) {
        byId.put(aircraft.id(), new Memory(aircraft, each.checkedUs(), true));
      } else if (uncheckedUs > patienceUs(track, picture.nowUs())) {
        Shortfall reason =
            track == null || !isHeard ? Shortfall.NOT_SEEN : shortfallOf(track, picture);
        unchecked.add(new Affected(aircraft.id(), aircraft.name(), true, reason, null));
      }
    }
    return unchecked;
  }

  /** Notes the aircraft that are checked now, and returns the flights that lack one. */
  private Map<String, ConformanceStatus> noteChecked(TrafficPicture picture) {
    Map<String, ConformanceStatus> incomplete = new HashMap<>();
    for (ConformanceStatus flight : picture.flights().statuses()) {
      List<String> members =
          picture.flights().membersOf(flight).stream().map(FormationStatus.Member::name).toList();
      String key = flight.notice().entity().hex() + flight.flownBy() + members;
      int checked = 0;
      for (Track track : picture.flights().tracksOf(flight).values()) {
        if (track.hasHeight() && picture.scene().isReliablyChecked(track.id())) {
          track.assessment().mergedIds().forEach(byId::remove);
          var aircraft =
              new Sighted(track.id(), UnreliableTracks.nameOf(track), key, track.source());
          byId.put(track.id(), new Memory(aircraft, picture.nowUs(), false));
          checked++;
        }
      }
      if (checked <= members.size()) {
        incomplete.put(key, flight);
      }
    }
    return incomplete;
  }

  /** A silent aircraft is awaited until the other alarms for its loss have had their turn. */
  private static long patienceUs(@Nullable Track track, long nowUs) {
    if (track == null) {
      return CONFIRMATION_US;
    }
    if (track.state() == Track.State.LOST) {
      return Tracks.LOST_US - Tracks.HELD_US + CONFIRMATION_US;
    }
    if (track.isTooOldToPredict(nowUs)) {
      return Long.MAX_VALUE;
    }
    // After a silence, the motion of an aircraft may first have to be derived.
    return track.onGround() || (track.hasHeight() && track.speedMilliknots() == null)
        ? ROLL_OUT_US
        : CONFIRMATION_US;
  }

  private static Shortfall shortfallOf(Track track, TrafficPicture picture) {
    if (track.onGround()) {
      return Shortfall.GROUND_FLAG;
    }
    return track.hasHeight() && picture.scene().isReliablyChecked(track.id())
        ? Shortfall.NOT_IDENTIFIED
        : Shortfall.NO_HEIGHT_OR_MOTION;
  }

  private static boolean isExcused(Memory last, ConformanceStatus flight, TrafficPicture picture) {
    long lastUtcUs = last.checkedUs() + picture.clockOffsetUs();
    return (flight.proposal() == NoticeState.CONTINGENT && flight.state() == PlanAdherence.SILENT)
        || lastUtcUs < flight.notice().startUs()
        || lastUtcUs > flight.notice().endUs() - EXPECTED_LOSS_BEFORE_END_US
        || picture.outages().failedSinceUs().containsKey(last.aircraft().feed())
        || picture.situations().stream()
            .flatMap(each -> Stream.ofNullable(each.lostContact()))

            // A contact that has joined an earlier outage may have found its sound acknowledged.
            .filter(each -> each.sinceUs() == picture.utcUs())
            .anyMatch(each -> each.tracks().contains(last.aircraft().id()));
  }
}
