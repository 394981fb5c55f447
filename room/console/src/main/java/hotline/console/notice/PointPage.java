package hotline.console.notice;

import com.google.common.geometry.S2LatLng;
import hotline.api.RefusedException;
import hotline.api.input.TypedInput;
import hotline.api.query.PointApi.AirfieldQuestion;
import hotline.api.query.PointApi.ListedPoint;
import hotline.api.view.ImportViews.PlaceQuestion;
import hotline.console.page.PageContext;
import hotline.text.Sentence;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The data for the page that lists and corrects the party's own points.
 *
 * @param count the number of entries that match the search, on all pages
 * @param question the open question whether a loaded list holds airfields, or null
 * @param problem why the list cannot be read, or null
 */
public record PointPage(
    List<ListedPoint> points,
    int count,
    String find,
    int offset,
    @Nullable AirfieldQuestion question,
    @Nullable Sentence problem) {
  public static final String PATH = "/points";
  public static final String CSV_PATH = "/points/points.csv";

  /** The name of the boxes in a review whose answers are to be remembered. */
  public static final String REMEMBER_FIELD = "remember";

  private static final int ROWS_PER_PAGE = 50;

  /** Namesakes within about 100 NM of each other can both be meant on another day. */
  private static final double RIVAL_RANGE_DEGREES = 100 / 60.0;

  /** Returns whether an answer is remembered unless the officer says otherwise. */
  public static boolean isRememberedByDefault(PlaceQuestion question) {
    List<S2LatLng> places =
        question.choices().stream()
            .map(each ->
                S2LatLng.fromDegrees(each.latLng().getFirst() / 1e9, each.latLng().getLast() / 1e9))
            .toList();
    return places.stream()
        .allMatch(place ->
            places.stream()
                    .filter(it -> it.getDistance(place).degrees() <= RIVAL_RANGE_DEGREES)
                    .count()
                == 1);
  }

  public static PointPage of(PageContext page) {
    String find = page.submittedValue("find");
    int offset =
        Math.clamp(
            TypedInput.tryParseInteger(page.submittedValue("skip")).orElse(0L), 0, 1_000_000);
    try {
      var found = page.api().points().listedPoints(find, offset, ROWS_PER_PAGE);
      return new PointPage(found.points(), found.count(), find, offset, found.question(), null);
    } catch (RefusedException e) {
      return new PointPage(List.of(), 0, find, 0, null, e.reply().sentence());
    }
  }

  /** Returns the URL of the next page, or null if this is the last. */
  public @Nullable String nextUrl() {
    return offset + points.size() < count ? urlOf(offset + points.size()) : null;
  }

  /** Returns the URL at which the form holds an entry of this page. */
  public String correctionUrl(ListedPoint point) {
    return urlOf(offset) + "&correct=" + points.indexOf(point);
  }

  /** Returns the entry of one kind that the officer has chosen to correct, or null. */
  public @Nullable ListedPoint chosen(PageContext page, boolean isStretch) {
    return TypedInput.tryParseInteger(page.submittedValue("correct"))
        .filter(index -> index >= 0 && index < points.size())
        .map(index -> points.get(index.intValue()))
        .filter(point -> point.stretch() == isStretch)
        .orElse(null);
  }

  private String urlOf(int skipped) {
    return PATH + "?skip=" + skipped + "&find=" + URLEncoder.encode(find, StandardCharsets.UTF_8);
  }
}
