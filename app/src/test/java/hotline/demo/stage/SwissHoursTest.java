package hotline.demo.stage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.airspace.Minima;
import hotline.demo.ReferenceVolume;
import hotline.demo.chapter.NoticesChapter;
import hotline.demo.stage.DemoContext.NoticePair;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.planning.KnownVolumes;
import hotline.line.planning.NoticeVolumes;
import hotline.line.terms.TermsDefaults;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import hotline.traffic.Loss;
import hotline.traffic.LossSearch;
import hotline.traffic.RecordedTrack;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/**
 * Checks, without nodes, that conflict search, a brute-force search and the search for losses of
 * separation agree on the demo's recording.
 */
@GateTest
class SwissHoursTest {
  private static final Instant START_TIME = Instant.parse("2026-11-22T15:00:00Z");

  @Test
  @LongTest
  void conflictSearchAgreesWithBruteForceAndCoversAllLosses() {
    SwissHours recording = SwissHours.read();
    List<RecordedTrack> north = recording.shiftedTracks(DemoNames.NORTH, START_TIME);
    List<RecordedTrack> south = recording.shiftedTracks(DemoNames.SOUTH, START_TIME);
    List<NoticeVolumes> northNotices = noticesForTracks(north, 0);
    List<NoticeVolumes> southNotices = noticesForTracks(south, 1_000);
    Set<NoticePair> found = searchConflicts(northNotices, southNotices);
    BruteForceOverlaps expected =
        BruteForceOverlaps.of(
            referenceVolumesByEntity(northNotices), referenceVolumesByEntity(southNotices));
    expected.assertConsistentWith(found, "as recorded");
    Set<NoticePair> oneFewer = new HashSet<>(found);
    oneFewer.remove(expected.certain().iterator().next());
    assertThatThrownBy(() -> expected.assertConsistentWith(oneFewer, "one fewer"))
        .hasMessageContaining("missed");
    Set<NoticePair> oneMore = new HashSet<>(found);
    oneMore.add(new NoticePair("no", "such pair"));
    assertThatThrownBy(() -> expected.assertConsistentWith(oneMore, "one more"))
        .hasMessageContaining("no overlap");

    Minima minima = new Minima(9_260_000, 1_000);
    List<Loss> instants = LossSearch.atInstants(north, south, minima);
    List<Loss> throughout = LossSearch.continuous(north, south, minima);
    assertThat(instants).hasSize(60);
    assertThat(throughout).hasSizeGreaterThanOrEqualTo(instants.size());
    for (Loss loss : throughout) {
      assertThat(found).contains(pairOf(loss, northNotices, southNotices));
    }
  }

  /**
   * The demo's planners move flights differently in each run, and some of them above FL410. The
   * brute-force search must be right for all of those moves, and not only for the recording.
   */
  @Test
  void conflictSearchAgreesWithBruteForceAfterMovesAroundFl410() {
    Random random = new Random(1);
    List<RecordedTrack> north = movedAroundFl410(DemoNames.NORTH, random);
    List<RecordedTrack> south = movedAroundFl410(DemoNames.SOUTH, random);
    List<NoticeVolumes> northNotices = noticesForTracks(north, 0);
    List<NoticeVolumes> southNotices = noticesForTracks(south, 1_000);
    Set<NoticePair> found = searchConflicts(northNotices, southNotices);
    BruteForceOverlaps.of(
            referenceVolumesByEntity(northNotices), referenceVolumesByEntity(southNotices))
        .assertConsistentWith(found, "after the moves");

    assertThat(
            LossSearch.continuous(north, south, new Minima(9_260_000, 2_000)).stream()
                .filter(loss ->
                    staysAboveFl410(north.get(loss.first()))
                        || staysAboveFl410(south.get(loss.second())))
                .map(loss -> pairOf(loss, northNotices, southNotices)))
        .hasSizeGreaterThan(50)
        .isSubsetOf(found);
  }

  private static boolean staysAboveFl410(RecordedTrack track) {
    return track.points().stream().allMatch(point -> point.heightFt() > 41_000);
  }

  private static NoticePair pairOf(
      Loss loss, List<NoticeVolumes> north, List<NoticeVolumes> south) {
    return new NoticePair(
        north.get(loss.first()).notice().entity().toString(),
        south.get(loss.second()).notice().entity().toString());
  }

  private static List<RecordedTrack> movedAroundFl410(String party, Random random) {
    return SwissHours.read().shiftedTracks(party, START_TIME).stream()
        .map(track -> {
          long level = Math.round(track.points().getFirst().heightFt() / 1_000.0) * 1_000;
          var shift =
              new DemoFlight.FlightShift(
                  39_000 - level + 500L * random.nextInt(9), 60L * random.nextInt(20));
          return new DemoFlight(track, "", "", shift).amendedTrack();
        })
        .toList();
  }

  private static Set<NoticePair> searchConflicts(
      List<NoticeVolumes> north, List<NoticeVolumes> south) {
    Set<NoticePair> found = new HashSet<>();
    KnownVolumes known = KnownVolumes.of(south, TermsDefaults.SEPARATION);
    north.stream()
        .flatMap(notice -> known.conflictsOf(notice).stream())
        .forEach(conflict ->
            found.add(
                new NoticePair(
                    conflict.own().entity().toString(), conflict.other().entity().toString())));
    return found;
  }

  private static List<NoticeVolumes> noticesForTracks(
      List<RecordedTrack> tracks, int firstEntityNumber) {
    List<NoticeVolumes> notices = new ArrayList<>();
    for (RecordedTrack track : tracks) {
      byte[] entity = ByteBuffer.allocate(16).putInt(firstEntityNumber + notices.size()).array();
      notices.add(
          new NoticeVolumes(new NoticeRef(new EntityId(entity), 1), volumesForTrack(track)));
    }
    return notices;
  }

  private static List<ExactVolume> volumesForTrack(RecordedTrack track) {
    return NoticesChapter.toVolumes(track);
  }

  private static Map<String, List<ReferenceVolume>> referenceVolumesByEntity(
      List<NoticeVolumes> notices) {
    Map<String, List<ReferenceVolume>> plain = new TreeMap<>();
    notices.forEach(each ->
        plain.put(
            each.notice().entity().toString(),
            each.volumes().stream().map(ReferenceVolume::of).toList()));
    return plain;
  }
}
