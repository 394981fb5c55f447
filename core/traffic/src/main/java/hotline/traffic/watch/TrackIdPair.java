package hotline.traffic.watch;

import java.util.List;

/** The IDs of two tracks, in sorted order. */
record TrackIdPair(String first, String second) implements Comparable<TrackIdPair> {
  static TrackIdPair of(String one, String other) {
    return one.compareTo(other) < 0 ? new TrackIdPair(one, other) : new TrackIdPair(other, one);
  }

  List<String> ids() {
    return List.of(first, second);
  }

  @Override
  public int compareTo(TrackIdPair other) {
    int byFirst = first.compareTo(other.first);
    return byFirst != 0 ? byFirst : second.compareTo(other.second);
  }
}
