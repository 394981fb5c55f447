package hotline.casebook.play;

import java.util.List;

/**
 * The description of a case. Line breaks in the texts are replaced by spaces.
 *
 * @param then what happened historically, as the sources report it
 * @param sources the sources, each as a URL or as a site with a date or page number
 * @param played how North and South re-enact it
 * @param remains what would still go wrong
 * @param beyondSoftware true if a line can only record this failure and cannot prevent it
 */
public record CaseDescription(
    String title,
    String then,
    List<String> sources,
    String played,
    String remains,
    boolean beyondSoftware) {
  public CaseDescription {
    then = joinLines(then);
    sources = List.copyOf(sources);
    played = joinLines(played);
    remains = joinLines(remains);
  }

  private static String joinLines(String text) {
    return text.strip().replace('\n', ' ');
  }

  /** Creates the description of a failure that the line is designed to prevent. */
  public static CaseDescription preventable(
      String title,
      String historicalEvent,
      List<String> sources,
      String reenactment,
      String remainingRisk) {
    return new CaseDescription(title, historicalEvent, sources, reenactment, remainingRisk, false);
  }

  /** Creates the description of a failure that no software can prevent. */
  public static CaseDescription unpreventable(
      String title,
      String historicalEvent,
      List<String> sources,
      String reenactment,
      String remainingRisk) {
    return new CaseDescription(title, historicalEvent, sources, reenactment, remainingRisk, true);
  }
}
