package hotline.traffic.track;

import hotline.traffic.report.TargetReport;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The tracks of all aircraft that any feed has told of.
 *
 * <ul>
 *   <li>Reports with one transponder address are of one aircraft, whatever feed they come by; a
 *       tracker's number stands for the address that it was last told with, until the number is
 *       ended, or silent for {@link #LOST_US}. Two numbers of one feed with one address, so far
 *       apart that no aircraft can be at both places, are two aircraft.
 *   <li>The place follows one feed, and another only when that is {@link Aircraft#TAKEOVER_US}
 *       newer: two receivers that disagree by a little do not make an aircraft that jumps.
 *   <li>A place that cannot have been flown to is left out, until three in a row agree with each
 *       other; a height that cannot be, or cannot be reached, likewise. A place repeated to the
 *       last digit by an aircraft that flies is no news.
 *   <li>At most {@link #LIMIT} are kept. When there is no room the longest lost go, then the
 *       longest coasting, and that is counted; live ones never make room, a new track is refused.
 * </ul>
 *
 * <p>Not thread-safe.
 */
public final class Tracks {
  /** More than fly over a continent. */
  public static final int LIMIT = 120_000;

  /** Heights, speed, track and rate count this long after their report. */
  public static final long HELD_US = 15_000_000;

  /** An aircraft not heard of for so long is lost. */
  public static final long LOST_US = 60_000_000;

  /** When room is made, it is made for a tenth at once: to look for the silent ones takes time. */
  private static final int ROOM = 10;

  private static final long FULL_US = 1_000_000;

  /** No aircraft has these (ICAO Annex 10 vol. III, chapter 9); trackers fill them in. */
  private static final Set<String> NO_ADDRESSES = Set.of("000000", "ffffff");

  private final int limit;
  private final Map<String, Aircraft> aircraft = new LinkedHashMap<>();
  private final LinkedHashMap<Numbered, Assignment> assignments = new LinkedHashMap<>();

  /** The latest use of a track number. */
  private static final class Assignment {
    /** The transponder's address; null if there was none. */
    private final @Nullable String address;

    /** The track that it went to. */
    private final String id;

    private long timeUs;

    private Assignment(@Nullable String address, String id) {
      this.address = address;
      this.id = id;
    }

    private boolean is(@Nullable String other, String track) {
      return id.equals(track) && Objects.equals(address, other);
    }
  }

  /** A track number belongs to one tracker of one feed. */
  record Numbered(String feed, int tracker, int number) {}

  /** The first tracker of each feed: the ids of its tracks do not name it. */
  private final Map<String, Integer> firstTrackers = new HashMap<>();

  private long fullUs = Long.MIN_VALUE / 2;
  private long forgotten;
  private long refused;
  private long nameless;

  /** None yet. */
  public Tracks() {
    this(LIMIT);
  }

  /** None yet, and never more than so many. */
  Tracks(int limit) {
    this.limit = limit;
  }

  /** Takes a report that came by this feed. */
  public void hear(String feed, TargetReport report) {
    if (report.endsTrack() && report.trackNumber() != null) {
      end(new Numbered(feed, report.tracker(), report.trackNumber()));
      return;
    }
    String id = id(feed, report);
    if (id == null) {
      nameless++;
      return;
    }
    Aircraft known = aircraft.get(id);
    if (known == null) {
      if (aircraft.size() >= limit && !hasRoom(report.timeUs())) {
        refused++;
        return;
      }
      known = new Aircraft(id);
      aircraft.put(id, known);
    }
    known.update(feed, report);
  }

  /** Frees a number. An aircraft with an address stays: another source may still see it. */
  private void end(Numbered number) {
    assignments.remove(number);
    Aircraft unnamed = aircraft.get(id(number));
    if (unnamed != null) {
      unnamed.end();
    }
  }

  /** The id of a track without an address: {@code feed/77}, or {@code feed/SAC-SIC-77}. */
  private String id(Numbered own) {
    int tracker = own.tracker();
    boolean first = firstTrackers.computeIfAbsent(own.feed(), _ -> tracker) == tracker;
    return own.feed()
        + "/"
        + (first ? "" : (tracker >> 8) + "-" + (tracker & 0xff) + "-")
        + own.number();
  }

  private @Nullable String id(String feed, TargetReport report) {
    Integer number = report.trackNumber();
    if (number == null) {
      return report.aircraft();
    }
    Numbered own = new Numbered(feed, report.tracker(), number);
    Assignment before = assignments.get(own);
    if (before == null || report.timeUs() - before.timeUs > LOST_US) {
      // Trackers use their numbers again: the aircraft that had this one is gone.
      aircraft.remove(id(own));
      before = null;
    }
    String address = report.aircraft();
    if (address == null || NO_ADDRESSES.contains(address)) {
      address = before == null ? null : before.address;
    }
    Aircraft known = address == null ? null : aircraft.get(address);
    String id =
        address == null || (known != null && known.isOther(own, report)) ? id(own) : address;
    if (before == null || !before.is(address, id)) {
      if (before != null && !before.id.equals(id) && !before.id.equals(before.address)) {
        // It was a track of its own until now: left behind, it would be a second aircraft there.
        aircraft.remove(before.id);
      }
      before = new Assignment(address, id);
      assignments.put(own, before);
      if (assignments.size() > limit) {
        assignments.pollFirstEntry();
      }
    }
    before.timeUs = report.timeUs();
    return id;
  }

  /** Looks for room at most once a second: a flood of invented aircraft costs no more than that. */
  private boolean hasRoom(long nowUs) {
    if (Math.abs(nowUs - fullUs) < FULL_US) {
      return false;
    }
    boolean made = makeRoom(nowUs);
    fullUs = made ? Long.MIN_VALUE / 2 : nowUs;
    return made;
  }

  /** Forgets the tracks that were silent longest, a tenth of all at most; false: all are live. */
  private boolean makeRoom(long nowUs) {
    List<Map.Entry<String, Aircraft>> silent =
        aircraft.entrySet().stream()
            .filter(each -> each.getValue().state(nowUs) != Track.State.LIVE)
            .sorted(Comparator.comparingLong(each -> each.getValue().freshUs()))
            .limit(Math.max(1, limit / ROOM))
            .toList();
    silent.forEach(each -> aircraft.remove(each.getKey()));
    forgotten += silent.size();
    return !silent.isEmpty();
  }

  /** All of them as of this time, in the order in which they were first heard of. */
  public List<Track> at(long nowUs) {
    List<Track> all = new ArrayList<>(aircraft.size());
    aircraft.values().forEach(each -> all.add(each.view(nowUs)));
    return all;
  }

  /** Silent tracks that made room for others. */
  public long forgotten() {
    return forgotten;
  }

  /** Reports of new aircraft for which there was no room. */
  public long refused() {
    return refused;
  }

  /** Reports that name no aircraft. */
  public long nameless() {
    return nameless;
  }
}
