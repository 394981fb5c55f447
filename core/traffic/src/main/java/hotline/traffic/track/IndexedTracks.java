package hotline.traffic.track;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * An immutable list of the tracks of one update, indexed by ID.
 *
 * <p>Most checks concern only the few tracks that are in a danger or are {@linkplain #assessed
 * assessed}. They share this index, because the tracks of a continent do not fit into the
 * processor's cache, which makes each pass over them expensive.
 */
public final class IndexedTracks extends AbstractList<Track> implements RandomAccess {
  private final Track[] tracks;
  private final List<Track> assessed = new ArrayList<>();

  // A hash table whose buckets are chains of positions in the list. Each chain ends with −1.
  private final int[] lastInBucket;
  private final int[] previousInBucket;

  private IndexedTracks(List<Track> all) {
    tracks = all.toArray(new Track[0]);
    lastInBucket = new int[Integer.highestOneBit(2 * tracks.length + 1)];
    previousInBucket = new int[tracks.length];
    Arrays.fill(lastInBucket, -1);
    // In a loop that does nothing else, the processor fetches many IDs from memory at once.
    int[] buckets = new int[tracks.length];
    for (int i = 0; i < tracks.length; i++) {
      buckets[i] = bucketOf(tracks[i].id());
    }
    for (int i = 0; i < tracks.length; i++) {
      previousInBucket[i] = lastInBucket[buckets[i]];
      lastInBucket[buckets[i]] = i;
      if (!tracks[i].assessment().equals(TrackAssessment.TRUSTED)) {
        assessed.add(tracks[i]);
      }
    }
  }

  /** Returns an indexed copy of a list, or the list itself if it is indexed already. */
  public static IndexedTracks of(List<Track> tracks) {
    return tracks instanceof IndexedTracks indexed ? indexed : new IndexedTracks(tracks);
  }

  private int bucketOf(String id) {
    int hash = id.hashCode();
    return (hash ^ (hash >>> 16)) & (lastInBucket.length - 1);
  }

  /** Returns the position of the last track with an ID, or −1 if there is none. */
  public int positionOf(String id) {
    int position = lastInBucket[bucketOf(id)];
    while (position >= 0 && !tracks[position].id().equals(id)) {
      position = previousInBucket[position];
    }
    return position;
  }

  /** Returns the last track with an ID, or null if there is none. */
  public @Nullable Track find(String id) {
    int position = positionOf(id);
    return position < 0 ? null : tracks[position];
  }

  /**
   * Returns the tracks whose assessment is not {@link TrackAssessment#TRUSTED}, in the order of the
   * list. They are few, and include every doubtful, slow or merged track and every alias.
   */
  public List<Track> assessed() {
    return Collections.unmodifiableList(assessed);
  }

  @Override
  public Track get(int index) {
    return tracks[index];
  }

  @Override
  public int size() {
    return tracks.length;
  }
}
