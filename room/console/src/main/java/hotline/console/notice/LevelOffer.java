package hotline.console.notice;

import hotline.api.page.Pages;
import hotline.api.query.IfRecordOpen;
import hotline.api.view.FlightMoves;
import hotline.api.view.FlightObstacle;
import hotline.api.view.FlightViews;
import hotline.api.view.LevelFinding;
import hotline.console.page.PageContext;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads what the pages say about a flight in another party's levels, and what they offer. */
public final class LevelOffer {
  private LevelOffer() {}

  /** Returns a flight's finding. There is none in a replay, or while the record is closed. */
  public static @Nullable LevelFinding findingOf(PageContext page, String entity) {
    return page.isReplay()
        ? null
        : IfRecordOpen.queryOrEmptyList(() -> page.api().guidance().levels(entity)).stream()
            .findFirst()
            .orElse(null);
  }

  /** Returns the language key that marks a flight in a list, or null if it has no mark. */
  static @Nullable String remarkKey(PageContext page, FlightViews.Notice flight) {
    LevelFinding finding = findingOf(page, flight.entity());
    if (finding == null || finding.result() != LevelFinding.Result.INSIDE) {
      return null;
    }
    return flight.own() ? "flights.remark.their-levels" : "flights.remark.our-levels";
  }

  /** Returns the move to an own level that a recent search has found to be free, or null. */
  public static @Nullable FlightShift recentMove(PageContext page, FlightViews.Notice flight) {
    FlightMoves found = FlightShift.recentSearch(page, flight);
    FlightMoves.SuggestedMove move = found == null ? null : found.ownLevel();
    return move == null ? null : new FlightShift(move.feet(), move.seconds());
  }

  /** Returns the address of the form that amends a flight to its nearest own level. */
  public static String amendUrl(String entity) {
    return "/notices/" + entity + "/amend?clear=levels";
  }

  /** Returns the choice for which {@link #amendUrl} stands, if it is requested and still exists. */
  static Optional<FlightObstacle.Choice> requestedChoice(
      PageContext page, Pages.Request request, FlightViews.@Nullable Notice amended) {
    return amended != null && request.queryParameter("clear").equals("levels")
        ? Optional.ofNullable(findingOf(page, amended.entity())).map(LevelFinding::choice)
        : Optional.empty();
  }
}
