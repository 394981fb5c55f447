package hotline.api.query;

import hotline.api.view.traffic.EncounterViews;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Queries of the party's private list of named points and stretches of airway. A list that cannot
 * be read causes a {@code RefusedException}.
 */
public interface PointApi {
  /** The limits admit the whole list of OurAirports, which had 74,000 rows and 10 MiB in 2022. */
  int POINTS_MAX = 100_000;

  /** The number of positions that one name can have. */
  int NAMESAKES_MAX = 50;

  int ELEVATION_MIN_FT = -1_500;
  int ELEVATION_MAX_FT = 20_000;

  int FILE_ROWS_MAX = 120_000;
  int FILE_BYTES_MAX = 16 << 20;

  /** The course of a stretch that has no bend. */
  String STRAIGHT = "DCT";

  /** Returns some entries of the list, in the order of their names. */
  @Query(value = "/points", summary = "This party's own points and stretches of airway")
  PointPage listedPoints(
      @QueryParameter("Only the entries whose names contain this text") String find,
      @QueryParameter(
              value = "How many entries to skip (default 0)",
              min = 0,
              max = 1_000_000,
              defaultValue = 0)
          int offset,
      @QueryParameter("Maximum number of results, from 1 to 1,000 (default 100)") int limit);

  /** Returns the whole list as a table that can be loaded again. */
  @Query(
      value = "/points/csv",
      summary = "This party's own points and stretches of airway, as a table",
      media = EncounterViews.CSV_MEDIA_TYPE)
  byte[] exportPoints();

  /** How an entry came into the list. */
  enum PointSource {
    TYPED,
    REVIEW,
    FILE
  }

  /**
   * A part of the list.
   *
   * @param count the number of entries that match, on all pages
   * @param question the latest loaded list of which nobody has said whether it holds airfields
   */
  record PointPage(int count, List<ListedPoint> points, @Nullable AirfieldQuestion question) {}

  /**
   * The points of one loaded list that may be airfields.
   *
   * @param list identifies these points in the answer
   * @param names the first few names
   */
  record AirfieldQuestion(String list, int count, List<String> names) {}

  /**
   * A point, or a stretch of airway.
   *
   * @param text the position of a point or the bends of a stretch, as they can be typed
   * @param airfield whether the point is an airfield, or null if nobody has said so yet
   */
  record ListedPoint(
      String name,
      boolean stretch,
      String text,
      PointSource source,
      Instant changed,
      @Nullable Boolean airfield,
      @Nullable Integer elevationFt) {}
}
