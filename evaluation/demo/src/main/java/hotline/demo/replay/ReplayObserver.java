package hotline.demo.replay;

import hotline.api.query.TodoItem;
import hotline.api.view.StripViews;
import hotline.api.view.Views;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.BackstopFinding;
import hotline.api.view.traffic.TrackDoubt;
import hotline.api.view.traffic.TrackEmergency;
import hotline.api.view.traffic.TrafficViews;
import hotline.node.service.traffic.ReplayedList;
import hotline.node.watch.feed.DroppedAircraft;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerEvent;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Notes what the checks and the to-do list show after each update. */
final class ReplayObserver {
  /** A new track needs a few messages before it can be checked, which is not worth listing. */
  private static final double UNCHECKED_LISTED_AFTER_S = 15;

  private final ReplayReport report;
  private final Supplier<String> time;
  private final Map<String, ReplayFinding> openDoubts = new TreeMap<>();
  private final Map<String, ReplayFinding> openShortfalls = new TreeMap<>();
  private final Map<String, ReplayFinding> openDrops = new TreeMap<>();
  private ReplayedList list = new ReplayedList();

  /** The silent alerts that are listed, by their numbers. */
  private final Map<String, ReplayFinding> openSilent = new TreeMap<>();

  /** The aircraft that a sound has named as not reliably checked, and that still are. */
  private final Set<String> namedIds = new HashSet<>();

  private Set<String> listedKeys = Set.of();
  private Set<String> backstopKeys = Set.of();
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
    namedIds.retainAll(
        net.unreliable().affected().stream().map(UnreliableTracks.Affected::id).toList());
    Set<String> silent = new HashSet<>();
    List<TodoItem> items = list.update(net, warnings);
    for (TodoItem item : items) {
      // The loss of our aircraft adds nothing to the lost contact or the fault whose sound it
      // shares.
      boolean sharesSound =
          item.state() == TodoItem.State.UNSEEN
              && item.facts().cause() != null
              && !(item.subject() instanceof StripViews.AircraftDanger);
      if (item.sounds() || (sharesSound && !listedKeys.contains(item.key()))) {
        report.sounds().add(describeSound(item, net));
      }
      for (TodoItem part : item.parts()) {
        if (part.subject() instanceof TrafficViews.Alert alert
            && alert.state() != AlertState.PAST
            && part.state() == TodoItem.State.QUIET) {
          String key = Long.toString(alert.number());
          silent.add(key);
          ReplayFinding known = openSilent.get(key);
          if (known == null || alert.state() == AlertState.CURRENT) {
            ReplayFinding now = describeAlert(part, alert, net);
            openSilent.put(key, known == null ? now : now.beginningWith(known));
          }
        }
      }
    }
    listedKeys = items.stream().map(TodoItem::key).collect(Collectors.toSet());
    closePeriods(openSilent, silent, 0, report.silent());
    observeTracks(net.unreliable().doubtful());
  }

  /** Lists each new finding of the backstop as a sound. */
  void observeBackstop(List<BackstopFinding> findings) {
    for (BackstopFinding each : findings) {
      if (!backstopKeys.contains(each.key())) {
        Sentence title = Sentence.of("backstop.title", each.ownName(), each.trafficName());
        List<String> ids = List.of(each.ownTrack(), each.trafficTrack());
        String words = title + "; only the backstop found this";
        report
            .sounds()
            .add(
                new ReplayFinding(
                    nowS,
                    time.get(),
                    null,
                    "BACKSTOP",
                    ids,
                    true,
                    words,
                    each.phrase().toString()));
      }
    }
    backstopKeys = findings.stream().map(BackstopFinding::key).collect(Collectors.toSet());
  }

  /** Forgets the acknowledgements, because new checks number their dangers afresh. */
  void onNodeStopped() {
    list = new ReplayedList();
    closePeriods(openSilent, Set.of(), 0, report.silent());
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

  private ReplayFinding describeSound(TodoItem item, SafetyNet net) {
    return switch (item.subject()) {
      case TrafficViews.Alert alert -> describeAlert(item, alert, net);
      case StripViews.AircraftDanger danger -> describeDanger(item, danger);
      case Views.Trouble warning -> finding("FEED_FAULT", List.of(), warning.sentence());
      case null, default -> describeUnreliable(net.unreliable().affected());
    };
  }

  private ReplayFinding describeDanger(TodoItem item, StripViews.AircraftDanger danger) {
    List<String> ids = List.of(Objects.requireNonNull(danger.aircraft().track()));
    TrackEmergency emergency = danger.emergency();
    if (emergency == null) {
      return finding(
          danger.concern() == StripViews.Concern.LOSS ? "AIRCRAFT_LOST" : danger.concern().name(),
          ids,
          titleOf(item));
    }
    String name =
        picture.find(ids.stream()).values().stream()
            .map(ReplayObserver::nameOf)
            .findAny()
            .orElse(danger.aircraft().name());
    return finding("EMERGENCY", ids, Sentence.of("todo.emergency", name, emergency.describe()));
  }

  /** Returns a title without the marks that keep its names in order in right-to-left text. */
  private static String titleOf(TodoItem item) {
    return item.title().toString().replaceAll("\\p{Cf}", "");
  }

  private ReplayFinding describeAlert(TodoItem item, TrafficViews.Alert view, SafetyNet net) {
    Danger alert = net.alerts().find(view.number()).orElseThrow();
    Situation pair = alert.situation();
    List<String> ids =
        item.parts().stream()
            .map(each -> each.subjectAs(TrafficViews.Alert.class))
            .flatMap(each -> Stream.of(each.first().id(), each.second().id()))
            .distinct()
            .toList();
    String first = alert.aircraft(pair.first()).name();
    String second = alert.aircraft(pair.second()).name();
    List<String> words = new ArrayList<>();
    String cause;
    LostContact lost = pair.lostContact();
    if (lost != null) {
      cause = "CONTACT_LOST";
      words.add(
          Sentence.of(
                  "todo.contact-lost",
                  lost.tracks().stream().map(id -> alert.aircraft(id).name()).toList(),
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
    if (item.state() == TodoItem.State.UNSEEN) {
      words.add("shares the previous sound");
    }
    return finding(cause, ids, String.join("; ", words))
        .withDistances(AlertDistances.describe(view, item.sounds(), picture));
  }

  /** Names only the aircraft that are new, because an aircraft stays affected after it has left. */
  private ReplayFinding describeUnreliable(List<UnreliableTracks.Affected> affected) {
    List<UnreliableTracks.Affected> unnamed =
        affected.stream().filter(each -> namedIds.add(each.id())).toList();
    List<UnreliableTracks.Affected> named = unnamed.isEmpty() ? affected : unnamed;
    return finding(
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

  private ReplayFinding finding(String cause, List<String> ids, CharSequence words) {
    return new ReplayFinding(
        nowS,
        time.get(),
        null,
        cause,
        ids,
        ids.stream().anyMatch(picture::isOwn),
        words.toString(),
        null);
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
}
