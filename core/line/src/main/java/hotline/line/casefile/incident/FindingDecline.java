package hotline.line.casefile.incident;

import hotline.line.body.IncidentBody;
import hotline.line.casefile.Attribution;
import hotline.line.casefile.Motion;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A party's refusal to sign a finding. The rules have no statement for it, so it is a CLAIM with a
 * fixed wording, on which no rule depends. See spec/format.md §5.
 */
public record FindingDecline(Attribution said, String reason) {
  private static final String PREFIX = "DECLINED: ";

  /**
   * The maximum length of the reason, which must fit in a claim with the prefix and the finding's
   * id.
   */
  public static final int REASON_LENGTH_MAX = 900;

  /** Returns the text of the claim that declines a finding. */
  public static String wording(StatementId finding, String reason) {
    return PREFIX + reason + suffix(finding);
  }

  /**
   * Returns the reason with which a claim declines a finding, or empty if it says anything else.
   */
  public static Optional<String> reasonIn(IncidentBody.Claim claim, StatementId finding) {
    String words = claim.words();
    int end = words.length() - suffix(finding).length();
    return words.startsWith(PREFIX) && words.endsWith(suffix(finding)) && end > PREFIX.length()
        ? Optional.of(words.substring(PREFIX.length(), end))
        : Optional.empty();
  }

  private static String suffix(StatementId finding) {
    return " [" + finding + "]";
  }

  /**
   * Returns the declines of a finding among the claims of its incident, oldest first. A decline
   * remains in the result after its party has signed the finding.
   */
  public static List<FindingDecline> findAll(IncidentFile file, Motion finding) {
    List<FindingDecline> declines = new ArrayList<>();
    for (Exhibit each : file.exhibits()) {
      if (each.isInEffect()
          && each.content() instanceof IncidentBody.Claim claim
          && !each.said().party().equals(finding.said().party())) {
        reasonIn(claim, finding.id())
            .ifPresent(reason -> declines.add(new FindingDecline(each.said(), reason)));
      }
    }
    return declines;
  }
}
