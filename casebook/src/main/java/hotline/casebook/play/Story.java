package hotline.casebook.play;

import java.util.List;

/**
 * The description of a case. Line breaks in a text count as spaces.
 *
 * @param then what happened, as the sources report it
 * @param sources each as its address, or as its site with the date or number of the page
 * @param played what North and South do in its place
 * @param remains what would still go wrong
 * @param beyondSoftware true if a line can only put this failure on record
 */
public record Story(
    String title,
    String then,
    List<String> sources,
    String played,
    String remains,
    boolean beyondSoftware) {
  public Story {
    then = oneLine(then);
    sources = List.copyOf(sources);
    played = oneLine(played);
    remains = oneLine(remains);
  }

  private static String oneLine(String text) {
    return text.strip().replace('\n', ' ');
  }

  /** A failure that the line is made to stop. */
  public static Story of(
      String title, String then, List<String> sources, String played, String remains) {
    return new Story(title, then, sources, played, remains, false);
  }

  /** A failure that no software can stop; {@code remains} says why. */
  public static Story beyondSoftware(
      String title, String then, List<String> sources, String played, String remains) {
    return new Story(title, then, sources, played, remains, true);
  }
}
