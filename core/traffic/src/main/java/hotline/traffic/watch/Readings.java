package hotline.traffic.watch;

import hotline.traffic.report.Place;
import hotline.traffic.track.IndexedTracks;
import hotline.traffic.track.Track;
import hotline.traffic.track.TrackAssessment;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The readings of all tracks in one update. The {@linkplain Reading.Kind#SHOWN shown} ones come
 * first, and those without a height last.
 *
 * <p>Everything that is needed of every track is gathered in one pass, while the track is in the
 * processor's cache. The readings never change afterwards, so any thread may read them.
 */
final class Readings {
  /** The ID of the track of each shown reading. */
  final List<String> shownIds;

  /** The state of each reading that has a height. */
  final List<AircraftSnapshot> statesWithHeight;

  private final IndexedTracks tracks;
  private final List<Reading> all;

  /** The positions of the tracks for which a prediction is possible. */
  private final BitSet checkedPositions = new BitSet();

  /** The index of the shown reading of the track at each position; −1 if it has none. */
  private final int[] shownIndexByPosition;

  private final BitSet ownIndexes = new BitSet();

  /** The indexes of the readings that are not shown, or whose track is assessed. */
  private final BitSet unusualIndexes = new BitSet();

  /**
   * Reads the live and airborne tracks.
   *
   * @param stateOf returns a track's present state, or null if no prediction is possible
   */
  Readings(
      IndexedTracks tracks,
      Predicate<Track> own,
      BiFunction<Track, Place, @Nullable AircraftSnapshot> stateOf,
      long nowUs) {
    this.tracks = tracks;
    all = new ArrayList<>(tracks.size());
    shownIds = new ArrayList<>(tracks.size());
    statesWithHeight = new ArrayList<>(tracks.size());
    shownIndexByPosition = new int[tracks.size()];
    Arrays.fill(shownIndexByPosition, -1);
    List<Reading> others = new ArrayList<>();
    for (int position = 0; position < tracks.size(); position++) {
      Track track = tracks.get(position);
      boolean isOld = track.isTooOldToPredict(nowUs);
      if (track.state() != Track.State.LIVE
          || (isOld && !track.assessment().isSlow())
          || track.onGround()
          || track.place() == null) {
        continue;
      }
      AircraftSnapshot shown = stateOf.apply(track, track.place());
      checkedPositions.set(position, shown != null);
      if (shown != null && !shown.hasNoHeight()) {
        if (isOld) {
          others.add(new Reading(track, Reading.Kind.EXTRAPOLATED, shown, shown));
        } else {
          shownIndexByPosition[position] = all.size();
          shownIds.add(track.id());
          add(new Reading(track, Reading.Kind.SHOWN, shown, shown), own);
        }
      }
      Reading.addOthers(track, shown, others);
    }
    others.stream().filter(each -> !each.state().hasNoHeight()).forEach(each -> add(each, own));
    others.stream().filter(each -> each.state().hasNoHeight()).forEach(each -> add(each, own));
  }

  private void add(Reading reading, Predicate<Track> own) {
    if (own.test(reading.track())) {
      ownIndexes.set(all.size());
    }
    if (reading.kind() != Reading.Kind.SHOWN
        || !reading.track().assessment().equals(TrackAssessment.TRUSTED)) {
      unusualIndexes.set(all.size());
    }
    if (!reading.state().hasNoHeight()) {
      statesWithHeight.add(reading.state());
    }
    all.add(reading);
  }

  int size() {
    return all.size();
  }

  Reading get(int index) {
    return all.get(index);
  }

  boolean isOwn(int index) {
    return ownIndexes.get(index);
  }

  /** Returns the IDs of the main tracks of this party's aircraft. */
  Set<String> ownMainIds() {
    return ownIndexes.stream()
        .mapToObj(i -> all.get(i).track().mainId())
        .collect(Collectors.toSet());
  }

  /** See {@link Reading#largestUncertainty}. */
  Uncertainty largestUncertainty(int index) {
    return unusualIndexes.get(index) ? all.get(index).largestUncertainty() : Uncertainty.NONE;
  }

  /** Returns the readings that are not shown, or whose track is assessed. */
  List<Reading> unusual() {
    return unusualIndexes.stream().mapToObj(all::get).toList();
  }

  /** Returns ascending indexes that include those of all readings with the given main IDs. */
  IntStream indexesIncluding(Collection<String> mainIds) {
    BitSet indexes = new BitSet();
    indexes.or(unusualIndexes);
    mainIds.stream().mapToInt(this::shownIndexOf).filter(each -> each >= 0).forEach(indexes::set);
    return indexes.stream();
  }

  /** Returns the index of a track's shown reading, or −1 if it has none. */
  int shownIndexOf(String id) {
    int position = tracks.positionOf(id);
    return position < 0 ? -1 : shownIndexByPosition[position];
  }

  /** Returns whether a prediction is possible for a track. */
  boolean isChecked(String id) {
    int position = tracks.positionOf(id);
    return position >= 0 && checkedPositions.get(position);
  }

  /** Returns whether a track is not checked because its position is too old. */
  boolean isSilent(String id, long nowUs) {
    Track track = tracks.find(id);
    return track != null && track.isTooOldToPredict(nowUs) && !isChecked(id);
  }
}
