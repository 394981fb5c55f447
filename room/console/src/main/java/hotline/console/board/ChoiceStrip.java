package hotline.console.board;

import hotline.api.query.OutlookApi.Finding;
import hotline.api.query.OutlookApi.Prospect;
import hotline.api.view.FlightMoves.SuggestedMove;
import java.util.ArrayList;
import java.util.List;

/** Lays out a row of take-off times or levels, in which equal neighbours form one part. */
public final class ChoiceStrip {
  private static final int SHADES_MAX = 3;

  /**
   * Neighbouring choices that leave the same number of conflicts.
   *
   * @param shade from 0 for no conflict to 3 for the most in the strip
   */
  public record Part(List<Prospect> choices, int shade) {
    /** Returns the number of conflicts. It is "?" or ends in "+" if there may be others. */
    public String count() {
      return countOf(choices.getFirst());
    }

    public boolean isUnknown() {
      return choices.getFirst().finding() == Finding.NOT_KNOWN;
    }

    /** Returns the CSS class of the part's shade. */
    public String style() {
      return isUnknown() ? "unknown" : "shade-" + shade;
    }
  }

  private ChoiceStrip() {}

  /** Merges equal neighbours into cells. The chosen move keeps its own, which shows its count. */
  public static List<Part> partsOf(List<Prospect> choices, SuggestedMove chosen) {
    List<Part> parts = new ArrayList<>();
    int most = choices.stream().mapToInt(Prospect::conflicts).reduce(SHADES_MAX, Math::max);
    int from = 0;
    for (int i = 1; i <= choices.size(); i++) {
      if (i == choices.size()
          || choices.get(i).move().equals(chosen)
          || choices.get(from).move().equals(chosen)
          || !countOf(choices.get(i)).equals(countOf(choices.get(from)))) {
        parts.add(
            new Part(
                choices.subList(from, i),
                Math.ceilDiv(SHADES_MAX * choices.get(from).conflicts(), most)));
        from = i;
      }
    }
    return parts;
  }

  private static String countOf(Prospect choice) {
    if (choice.finding() == Finding.NOT_KNOWN) {
      return "?";
    }
    return choice.conflicts() + (choice.isComplete() ? "" : "+");
  }
}
