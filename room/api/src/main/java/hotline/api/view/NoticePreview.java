package hotline.api.view;

import com.fasterxml.jackson.annotation.JsonInclude;
import hotline.text.Sentence;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A preview of a notice, which shows what would happen if it were declared now.
 *
 * @param crossings the agreed boundary lines that the flight would cross, and the corridors that it
 *     would use
 * @param conflicts the conflicts with known notices, soonest first. A conflict is exact if the
 *     other party has already disclosed an overlapping volume, and otherwise only possible.
 * @param more the number of further overlapping notices that were not examined because there are
 *     too many
 * @param seen the notice as other parties will see it before any volume is disclosed to them; a new
 *     notice has a placeholder id
 * @param opens the parties that will ask for exact volumes at once, because their notices overlap
 * @param leadSeconds the advance notice that the terms require; 0 if none
 * @param route a description of the route as the node understood it; null for a flight that was
 *     given as volumes
 * @param obstacles the keep-outs and the known blocks that the flight would cross
 * @param broad the blocks and their consequences; null for an exact flight
 * @param disclosure what other parties can obtain
 * @param levels whether the flight is in another party's levels; null if it is known not to be
 * @param terrain a caution that names known terrain above a level leg or a stay; null if none is
 *     known
 * @param gaps the reasons why flights or keep-outs may be missing, so that the flight is not known
 *     to be clear. They include a suspension that it enters
 */
public record NoticePreview(
    List<Crossing> crossings,
    List<FlightViews.Conflict> conflicts,
    int more,
    FlightViews.Notice seen,
    List<Opens> opens,
    long leadSeconds,
    @Nullable Sentence route,
    List<FlightObstacle> obstacles,
    @JsonInclude(JsonInclude.Include.NON_NULL) BroadViews.@Nullable BroadPreview broad,
    @Nullable Sentence disclosure,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable LevelFinding levels,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Sentence terrain,
    List<Sentence> gaps) {

  /** The key of the note in an import's review that known terrain is above a flight. */
  public static final String TERRAIN_IMPORT_KEY = "terrain.above.import";

  /** Creates the preview of an exact flight that was given as volumes. */
  public NoticePreview(
      List<Crossing> crossings,
      List<FlightViews.Conflict> conflicts,
      int more,
      FlightViews.Notice seen,
      List<Opens> opens,
      long leadSeconds,
      List<Sentence> gaps) {
    this(
        crossings,
        conflicts,
        more,
        seen,
        opens,
        leadSeconds,
        null,
        List.of(),
        null,
        Sentence.of("broad.obtains.exact"),
        null,
        null,
        gaps);
  }

  /**
   * Returns a copy of this preview with the given description of the route. An empty description
   * means that the flight has no route.
   */
  public NoticePreview withRoute(Sentence readBack) {
    return new NoticePreview(
        crossings,
        conflicts,
        more,
        seen,
        opens,
        leadSeconds,
        readBack.isEmpty() ? null : readBack,
        obstacles,
        broad,
        disclosure,
        levels,
        terrain,
        gaps);
  }

  /** Returns a copy of this preview with the given obstacles. */
  public NoticePreview withObstacles(List<FlightObstacle> found) {
    return new NoticePreview(
        crossings,
        conflicts,
        more,
        seen,
        opens,
        leadSeconds,
        route,
        found,
        broad,
        disclosure,
        levels,
        terrain,
        gaps);
  }

  /**
   * Returns a copy of this preview with the findings about the allocated levels and the terrain. An
   * empty caution means that no terrain is known to be above the flight.
   */
  public NoticePreview withLevels(@Nullable LevelFinding finding, Sentence terrainCaution) {
    return new NoticePreview(
        crossings,
        conflicts,
        more,
        seen,
        opens,
        leadSeconds,
        route,
        obstacles,
        broad,
        disclosure,
        finding,
        terrainCaution.isEmpty() ? null : terrainCaution,
        gaps);
  }

  /** Returns the findings about the terrain and the allocated levels, as notes of an import. */
  public List<Sentence> describeLevelsForImport() {
    return Stream.concat(
            Stream.ofNullable(terrain).map(each -> Sentence.of(TERRAIN_IMPORT_KEY, each)),
            Stream.ofNullable(levels).map(LevelFinding::describeForImport))
        .toList();
  }

  /** Returns a copy of this preview for a broad flight. */
  public NoticePreview withBlocks(BroadViews.BroadPreview blocks) {
    return new NoticePreview(
        crossings,
        conflicts,
        more,
        seen,
        opens,
        leadSeconds,
        route,
        obstacles,
        blocks,
        Sentence.of("broad.obtains.broad"),
        levels,
        terrain,
        gaps);
  }

  /**
   * A party whose notices overlap the previewed flight, and the number of the flight's exact
   * volumes that would be disclosed to it on request.
   */
  public record Opens(String party, int volumes) {}
}
