package hotline.traffic.track;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IndexedTracksTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 64, 500})
  void agreesWithASearchOfTheList(int size) {
    var random = new SplittableRandom(size);
    List<String> possibleIds = random.ints(2L * size + 1).mapToObj(Integer::toHexString).toList();
    List<Track> tracks = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      String id = possibleIds.get(random.nextInt(possibleIds.size()));
      tracks.add(track(id, i).withAssessment(TrackAssessment.of(i % 3 == 0 ? Doubt.JUMP : null)));
    }
    List<String> ids = tracks.stream().map(Track::id).toList();

    var indexed = IndexedTracks.of(tracks);

    assertThat(indexed).isEqualTo(tracks);
    assertThat(indexed.assessed()).isEqualTo(tracks.stream().filter(Track::isDoubtful).toList());
    for (String id : possibleIds) {
      int position = ids.lastIndexOf(id);
      assertThat(indexed.positionOf(id)).isEqualTo(position);
      assertThat(indexed.find(id)).isSameAs(position < 0 ? null : tracks.get(position));
    }
  }

  private static Track track(String id, long lastUs) {
    return new Track(
        id,
        null,
        null,
        "feed",
        Track.State.LIVE,
        lastUs,
        null,
        0,
        null,
        null,
        null,
        null,
        null,
        null,
        false,
        0,
        0);
  }
}
