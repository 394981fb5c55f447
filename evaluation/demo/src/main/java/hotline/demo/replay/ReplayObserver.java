package hotline.demo.replay;

import hotline.api.view.Views;
import hotline.api.view.traffic.TrackDoubt;
import hotline.api.view.traffic.TrackEmergency;
import hotline.node.feed.DroppedAircraft;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerEvent;
import hotline.safetynet.danger.DangerKind;
import hotline.safetynet.picture.TrafficPicture;
import hotline.safetynet.picture.UnreliableTracks;
import hotline.text.Sentence;
import hotline.traffic.track.LostContact;
import hotline.traffic.track.Track;
import hotline.traffic.track.Tracks;
import hotline.traffic.watch.HeightBasis;
import hotline.traffic.watch.Situation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Notes what the checks show after each update, as an officer would who acknowledges every sound at
 * once.
 */
final class ReplayObserver {
  /** A new track needs a few messages before it can be checked, which is not worth listing. */
  private static final double UNCHECKED_LISTED_AFTER_S = 15;

  private final ReplayReport report;
  private final Supplier<String> time;
  private final Map<String, ReplayFinding> openDoubts = new TreeMap<>();
  private final Map<String, ReplayFinding> openShortfalls = new TreeMap<>();
  private final Map<String, ReplayFinding> openDrops = new TreeMap<>();
  private Set<Object> sounded = new HashSet<>();
  private Set<Object> sounding = new HashSet<>();
  private Set<String> trackIds = Set.of();
  private TrafficPicture picture = TrafficPicture.EMPTY;
  private double nowS;
  private long trackCount;
  private boolean hasSeenDrops;

  ReplayObserver(ReplayReport report, Supplier<String> time) {
    this.report = report;
    this.time = time;
  }

  void observe(SafetyNet net, List<Views.Trouble> warnings, double atS) {
    picture = net.picture();
    nowS = atS;
    sounded = sounding;
    sounding = new HashSet<>();
    net.alerts().list().forEach(this::observeAlert);
    observeUnreliable(net.unreliable());
    for (Track each : picture.ownEmergencies()) {
      TrackEmergency emergency = TrackEmergency.valueOf(each.assessment().emergency().name());
      if (isNew(List.of(each.id(), emergency))) {
        sound(
            "EMERGENCY",
            List.of(each.id()),
            Sentence.of("todo.emergency", nameOf(each), emergency.describe()));
      }
    }
    net.dangers().of(DangerKind.AIRCRAFT_LOSS, "").list().forEach(this::observeLoss);
    for (Views.Trouble each : warnings) {
      if (each.alarm() && isNew(each.code())) {
        sound("FEED_FAULT", List.of(), each.sentence());
      }
    }
    observeTracks(net.unreliable().doubtful());
  }

  /**
   * Ends the periods that last until the end of the recording, and returns the number of tracks.
   */
  long finish() {
    picture = TrafficPicture.EMPTY;
    observeTracks(List.of());
    observeDrops(List.of());
    return trackCount;
  }

  /** Lists each period in which a decoder drops an aircraft as not checked. */
  void observeDrops(List<DroppedAircraft.Drop> drops) {
    Set<String> current = new HashSet<>();
    for (DroppedAircraft.Drop each : drops) {
      List<String> ids = each.name().isEmpty() ? List.of() : List.of(each.name());
      current.add(each.name());
      openDrops.computeIfAbsent(
          each.name(),
          _ -> finding("DROPPED", ids, each.describe() + " is heard, but its records are refused"));
    }
    hasSeenDrops |= !drops.isEmpty();
    closePeriods(openDrops, current, 0, report.unchecked());
  }

  boolean hasSeenDrops() {
    return hasSeenDrops;
  }

  private boolean isNew(Object key) {
    return sounding.add(key) && !sounded.contains(key);
  }

  private void observeLoss(Danger loss) {
    String cause = Objects.requireNonNull(loss.facts().condition()).detail();
    // A loss with a cause shares the sound of a failed feed or of a lost contact.
    if (!loss.hasEnded()
        && isNew(List.of(loss.kind(), loss.number(), loss.revision()))
        && cause.isEmpty()) {
      String words =
          Sentence.of("todo.aircraft.lost", loss.facts().aircraft().getFirst().name()).toString();
      sound("AIRCRAFT_LOST", loss.trackIds().toList(), words);
    }
  }

  private void observeAlert(Danger alert) {
    boolean hasOwnSound = alert.cause() == null || isNew(alert.cause());
    if (!isNew(List.of(alert.number(), alert.revision()))) {
      return;
    }
    Situation pair = alert.situation();
    List<String> ids = List.of(pair.first(), pair.second());
    String first = nameIn(alert, pair.first());
    String second = nameIn(alert, pair.second());
    List<String> words = new ArrayList<>();
    String cause;
    LostContact lost = pair.lostContact();
    if (lost != null) {
      cause = "CONTACT_LOST";
      words.add(
          Sentence.of(
                  "todo.contact-lost",
                  lost.tracks().stream().map(id -> nameIn(alert, id)).toList(),
                  first,
                  second)
              .toString());
    } else {
      boolean isCurrent = pair.state() == Situation.State.CURRENT;
      boolean isCollision = alert.has(DangerEvent.Type.COLLISION_COURSE, alert.revision());
      cause =
          isCollision ? "COLLISION_COURSE" : isCurrent ? "LOSS_OF_SEPARATION" : "PREDICTED_LOSS";
      words.add(
          (isCurrent
                  ? Sentence.of("todo.traffic.current", first, second)
                  : Sentence.of("todo.traffic.predicted", first, second))
              .toString());
      if (isCollision) {
        words.add("collision course");
      }
      if (pair.heights() == HeightBasis.UNKNOWN) {
        words.add("height unknown");
      }
    }
    for (Track each : new TreeMap<>(picture.find(ids.stream())).values()) {
      String shortfall = shortfallOf(each);
      if (each.isDoubtful()) {
        words.add(describeDoubt(each));
      } else if (shortfall != null) {
        words.add(describeShortfall(each, shortfall));
      }
    }
    if (!hasOwnSound) {
      words.add("shares the previous sound");
    }
    sound(cause, ids, String.join("; ", words));
  }

  private void observeUnreliable(UnreliableTracks.Result unreliable) {
    // An aircraft stays affected after it has left, so each sound names only the new ones.
    List<UnreliableTracks.Affected> unnamed = new ArrayList<>();
    boolean sounds = isNew(unreliable.lastAffectedUs()) && !unreliable.affected().isEmpty();
    for (UnreliableTracks.Affected each : unreliable.affected()) {
      List<String> key = List.of(each.id());
      if ((sounds || sounded.contains(key)) && isNew(key)) {
        unnamed.add(each);
      }
    }
    if (sounds) {
      List<UnreliableTracks.Affected> named = unnamed.isEmpty() ? unreliable.affected() : unnamed;
      sound(
          "NOT_RELIABLY_CHECKED",
          named.stream().map(UnreliableTracks.Affected::id).toList(),
          Sentence.of(
              "todo.unreliable",
              named.stream()
                  .map(each ->
                      each.doubtful() != null
                          ? describeDoubt(each.doubtful())
                          : each.name()
                              + " "
                              + Sentence.displayNameOf("traffic.unreliable", each.reason()))
                  .distinct()
                  .collect(Collectors.joining("; "))));
    }
  }

  private void sound(String cause, List<String> ids, CharSequence words) {
    report.sounds().add(finding(cause, ids, words));
  }

  private ReplayFinding finding(String cause, List<String> ids, CharSequence words) {
    return new ReplayFinding(
        nowS,
        time.get(),
        null,
        cause,
        ids,
        ids.stream().anyMatch(picture::isOwn),
        words.toString());
  }

  private void observeTracks(List<Track> doubtful) {
    Set<String> current = new HashSet<>();
    for (Track each : doubtful) {
      String cause = String.valueOf(each.doubt());
      current.add(each.id() + cause);
      openDoubts.computeIfAbsent(
          each.id() + cause, _ -> finding(cause, List.of(each.id()), describeDoubt(each)));
    }
    Set<String> ids = new HashSet<>();
    for (Track each : picture.tracks()) {
      trackCount += ids.add(each.mainId()) && !trackIds.contains(each.mainId()) ? 1 : 0;
      String cause = shortfallOf(each);
      if (cause != null) {
        current.add(each.id() + cause);
        openShortfalls.computeIfAbsent(
            each.id() + cause,
            _ -> finding(cause, List.of(each.id()), describeShortfall(each, cause)));
      }
    }
    trackIds = ids;
    closePeriods(openDoubts, current, 0, report.doubts());
    closePeriods(
        openShortfalls,
        current,
        picture.tracks().isEmpty() ? 0 : UNCHECKED_LISTED_AFTER_S,
        report.unchecked());
  }

  private void closePeriods(
      Map<String, ReplayFinding> open, Set<String> current, double minimumS, FindingSpool spool) {
    open.forEach((key, period) -> {
      if (!current.contains(key) && nowS - period.atS() >= minimumS) {
        spool.add(period.lastingUntil(nowS));
      }
    });
    open.keySet().retainAll(current);
  }

  /**
   * Returns what is lacking to check an airborne aircraft that is being heard, or null if nothing
   * is.
   */
  private @Nullable String shortfallOf(Track track) {
    if (track.onGround()
        || picture.nowUs() - track.lastUs() > Tracks.HELD_US
        || !track.id().equals(track.mainId())) {
      return null;
    }
    if (track.place() == null || track.lastUs() - track.placeUs() > Tracks.HELD_US) {
      return "NO_POSITION";
    }
    if (!track.hasHeight()) {
      return "NO_HEIGHT";
    }
    return track.isDoubtful()
            || track.isTooOldToPredict(picture.nowUs())
            || picture.scene().isReliablyChecked(track.id())
        ? null
        : "NO_MOTION";
  }

  private static String describeShortfall(Track track, String cause) {
    return nameOf(track) + " is heard, but reports " + ReplayReport.toWords(cause);
  }

  private static String describeDoubt(Track track) {
    return nameOf(track) + ": " + TrackDoubt.valueOf(String.valueOf(track.doubt())).describe();
  }

  private static String nameOf(Track track) {
    return track.callsign() == null ? track.id() : track.callsign() + " (" + track.id() + ")";
  }

  private static String nameIn(Danger alert, String id) {
    return Objects.requireNonNullElse(alert.aircraft(id).callsign(), id);
  }
}
