package hotline.safetynet.picture;

import hotline.safetynet.danger.Ration;
import hotline.safetynet.danger.SoundRations;
import hotline.safetynet.flight.LastSeen;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.flight.Strips;
import hotline.traffic.track.Doubt;
import hotline.traffic.track.Track;
import hotline.traffic.track.Tracks;
import hotline.traffic.watch.Situation;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the doubtful tracks, and the aircraft of which an officer must be told because of them:
 * this party's own, and those in an open alert. An own aircraft that still reports its height but
 * no position, as under jamming, is not checked at all, and is therefore included.
 *
 * <p>This class is not thread-safe.
 */
public final class UnreliableTracks {
  /** How long an aircraft must have been unaffected before it counts as newly affected. */
  private static final long REMEMBERED_US = 60_000_000;

  /** The same period for jamming, which comes and goes during a flight. A landing ends it. */
  private static final long JAMMING_REMEMBERED_US = 900_000_000;

  /** How long a new track may be heard before its first position, as it enters coverage. */
  private static final long FIRST_POSITION_US = 30_000_000;

  /**
   * How long heights must go on arriving without a position. An aircraft that sends one last reply
   * as it leaves coverage sounds only as lost.
   */
  private static final long UNLOCATED_CONFIRMATION_US = 2_000_000;

  /** With more affected aircraft than this, further ones count as new at most once a minute. */
  private static final int SINGLY_REPORTED_MAX = 4;

  private static final Ration RATION = new Ration(Ration.Kind.UNRELIABLE_TRACKS, "");

  /** Why an aircraft is not reliably checked. */
  public enum Shortfall {
    DOUBT,
    NO_POSITION,
    NO_HEIGHT_OR_MOTION,
    GROUND_FLAG,
    NOT_IDENTIFIED
  }

  /**
   * An aircraft that is not reliably checked.
   *
   * @param doubtful for a doubt, its own track or the other one in its alert; otherwise null
   */
  public record Affected(
      String id, String name, boolean own, Shortfall reason, @Nullable Track doubtful) {
    private boolean isJammed() {
      return reason == Shortfall.NO_POSITION
          || (doubtful != null
              && doubtful.id().equals(id)
              && doubtful.doubt() == Doubt.INTEGRITY_LOST);
    }
  }

  /**
   * The result of one update.
   *
   * @param doubtful the doubtful tracks that are airborne and not lost
   * @param affected the affected aircraft, this party's first
   * @param lastAffectedUs when an aircraft was last newly affected, in µs since 1970 UTC
   * @param unknownIds this party's aircraft that are flying, but whose state is unknown
   */
  public record Result(
      List<Track> doubtful, List<Affected> affected, long lastAffectedUs, Set<String> unknownIds) {
    public static final Result NONE = new Result(List.of(), List.of(), 0, Set.of());
  }

  private final UncheckedAircraft uncheckedAircraft = new UncheckedAircraft();
  private final SoundRations rations = new SoundRations();
  private final Map<String, Long> lastAffectedUsById = new HashMap<>();
  private final Map<String, Long> lastJammedUsById = new HashMap<>();
  private Map<String, Long> unlocatedSinceUsById = Map.of();
  private long lastNewUtcUs;
  private boolean hasNew;

  /** Examines a picture, given the open alerts whose doubtful aircraft are to be named. */
  public Result update(TrafficPicture picture, List<Situation> alerts) {
    long nowUs = picture.nowUs();
    Map<String, Track> doubtful = new LinkedHashMap<>();
    Map<String, Affected> affected = new LinkedHashMap<>();
    Map<String, Long> unlocated = new HashMap<>();
    for (Track track : picture.tracks()) {
      String id = track.id();
      if (track.isDoubtful() && !track.onGround() && track.state() != Track.State.LOST) {
        doubtful.put(id, track);
        // The false position of an aircraft that another source shows does not affect its check.
        if (id.equals(track.mainId()) && picture.isOwn(id)) {
          affected.put(id, new Affected(id, nameOf(track), true, Shortfall.DOUBT, track));
        }
      } else if ((isHeardWithoutPosition(track, nowUs) && mayBeFlying(track, picture))
          || hasFallenSilentUnlocated(track)) {

        long sinceUs = unlocatedSinceUsById.getOrDefault(id, nowUs);
        unlocated.put(id, sinceUs);
        if (track.lastUs() - sinceUs
                >= (track.place() == null ? FIRST_POSITION_US : UNLOCATED_CONFIRMATION_US)
            && mayBeOwn(track, picture)) {
          affected.put(id, new Affected(id, nameOf(track), true, Shortfall.NO_POSITION, null));
        }
      }
    }
    unlocatedSinceUsById = unlocated;
    uncheckedAircraft.update(picture).forEach(each -> affected.putIfAbsent(each.id(), each));
    Set<String> unknownIds = new HashSet<>(affected.keySet());
    for (Strips.Followed each : picture.flights().strips().all()) {
      LastSeen seen = each.strip().seen();
      if (seen != null
          && each.strip().state().mayBeFlying()
          && picture.outages().failedSinceUs().containsKey(seen.feed())) {
        unknownIds.add(seen.track());
      }
      // A missing aircraft that is heard without a position is named by its loss alone.
      if (seen != null
          && each.strip().isMissing()
          && each.track() != null
          && unlocated.containsKey(seen.track())) {
        affected.remove(seen.track());
      }
    }

    addAlerted(picture, alerts, doubtful, affected);
    noteAffected(affected.values(), picture);
    var ordered = affected.values().stream().sorted(Comparator.comparing(each -> !each.own()));
    return new Result(List.copyOf(doubtful.values()), ordered.toList(), lastNewUtcUs, unknownIds);
  }

  /** Returns a track's call sign, or else its ID. */
  public static String nameOf(Track track) {
    return Objects.requireNonNullElse(track.callsign(), track.id());
  }

  /** If two aircraft share an address, the one without a position may be the one that is ours. */
  private static boolean mayBeOwn(Track track, TrafficPicture picture) {
    String address = track.assessment().address();
    return picture.isOwn(track.id())
        || (address != null
            && track.place() == null
            && Stream.of(address, address + "/b").anyMatch(picture::isOwn));
  }

  /** Silence is no good news, so such an aircraft stays named until its track is lost. */
  private boolean hasFallenSilentUnlocated(Track track) {
    return unlocatedSinceUsById.containsKey(track.id())
        && track.place() == null
        && track.state() != Track.State.LOST;
  }

  /** A feed that reports rarely is not meant, because its positions and heights age together. */
  private static boolean isHeardWithoutPosition(Track track, long nowUs) {
    return nowUs - track.lastUs() <= Tracks.HELD_US
        && (track.place() == null || track.lastUs() - track.placeUs() > Tracks.HELD_US)
        && (track.pressureFt() != null || track.geometricFt() != null)
        && track.id().equals(track.mainId());
  }

  /**
   * Returns whether an aircraft without a position may be airborne. If it has flown without one,
   * nothing can confirm a ground flag, so the flag is not believed while heights still arrive. The
   * same applies to the aircraft of an active flight that has never had a position.
   */
  private boolean mayBeFlying(Track track, TrafficPicture picture) {
    return !track.onGround()
        || unlocatedSinceUsById.containsKey(track.id())
        || (track.place() == null
            && picture.isOwn(track.id())
            && picture.flights().fliesActiveFlight(track.id()));
  }

  /** Adds each doubtful aircraft that is in an open alert, and the other one if it is our own. */
  private static void addAlerted(
      TrafficPicture picture,
      List<Situation> alerts,
      Map<String, Track> doubtful,
      Map<String, Affected> affected) {
    Map<String, Track> causesById = new HashMap<>();
    for (Situation alert : alerts) {
      for (String id : List.of(alert.first(), alert.second())) {
        Track track = doubtful.get(id);
        if (track != null) {
          affected.putIfAbsent(
              id, new Affected(id, nameOf(track), picture.isOwn(id), Shortfall.DOUBT, track));
          causesById.put(id.equals(alert.first()) ? alert.second() : alert.first(), track);
        }
      }
    }
    for (Track own : picture.find(causesById.keySet().stream().filter(picture::isOwn)).values()) {
      Track cause = causesById.get(own.id());
      affected.putIfAbsent(
          own.id(), new Affected(own.id(), nameOf(own), true, Shortfall.DOUBT, cause));
    }
  }

  /** Notes when an aircraft was last newly affected. */
  private void noteAffected(Collection<Affected> affected, TrafficPicture picture) {
    long nowUs = picture.nowUs();
    lastAffectedUsById.values().removeIf(each -> nowUs - each > REMEMBERED_US);
    lastJammedUsById.values().removeIf(each -> nowUs - each > JAMMING_REMEMBERED_US);

    for (Strips.Followed each : picture.flights().strips().all()) {
      LastSeen seen = each.strip().seen();
      if (seen != null && each.strip().state() == Strip.State.LANDED) {
        lastJammedUsById.remove(seen.track());
      }
    }
    for (Affected each : affected) {

      boolean isJammedAgain = each.isJammed() && lastJammedUsById.put(each.id(), nowUs) != null;
      hasNew |= lastAffectedUsById.put(each.id(), nowUs) == null && !isJammedAgain;
    }
    if (hasNew && (affected.size() <= SINGLY_REPORTED_MAX || rations.tryTake(RATION, nowUs))) {
      hasNew = false;
      rations.takeEarly(RATION, nowUs);
      lastNewUtcUs = picture.utcUs();
    }
  }
}
