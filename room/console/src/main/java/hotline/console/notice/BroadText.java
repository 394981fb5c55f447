package hotline.console.notice;

import hotline.api.query.ImportApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Right;
import hotline.api.view.BroadViews;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Computed values for the pages that show a broad flight, or offer that choice. */
public final class BroadText {
  /** The value of the field {@code disclosure} for a broad flight. */
  public static final String BROAD = "broad";

  public static final String EXACT = "exact";

  public static final List<String> CHOICES = List.of(EXACT, BROAD);

  private BroadText() {}

  public static String choice(boolean isBroad) {
    return isBroad ? BROAD : EXACT;
  }

  /** Returns how the new flights of an imported file are declared. */
  public static String choiceOf(ImportApi.ImportReview review) {
    return choice(ImportPage.settingOf(review, ImportApi.DISCLOSURE_SETTING_NAME).equals(BROAD));
  }

  /** Returns how the flight of an imported item is declared. */
  public static String choiceOf(NoticeRequest.Declare imported) {
    return choice(Boolean.TRUE.equals(imported.broad()));
  }

  public static Html whatOthersLearn(PageContext page) {
    List<String> others = otherParties(page);
    return others.size() == 1
        ? page.text("broad.learner", others.getFirst())
        : page.text("broad.learners");
  }

  public static Html whatOthersWouldLearn(PageContext page) {
    List<String> others = otherParties(page);
    return others.size() == 1
        ? page.text("broad.exact.learner", others.getFirst())
        : page.text("broad.exact.learners");
  }

  static List<String> otherParties(PageContext page) {
    return page.line().parties().stream()
        .filter(each -> !each.own())
        .map(each -> Format.party(each.party()))
        .toList();
  }

  /**
   * Returns whether the visitor may make a flight exact, which must be broad and have its route.
   */
  public static boolean canMakeExact(PageContext page, FlightViews.Notice flight) {
    return flight.broad() != null
        && !flight.broad().privateVolumes().isEmpty()
        && flight.state() != NoticeStatus.ENDED
        && !page.isReadOnly()
        && page.offers(Right.SPEAK)
        && NoticePage.canAmend(page, flight);
  }

  /** Returns what would come of making a flight exact, or null if that is not offered. */
  public static BroadViews.@Nullable ExactPreview exactPreview(
      PageContext page, FlightViews.Notice flight) {
    return canMakeExact(page, flight)
        ? page.api().noticePreviews().previewExact(flight.entity()).orElse(null)
        : null;
  }

  public static String exactUrl(String entity) {
    return "/notices/" + entity + "/exact";
  }
}
