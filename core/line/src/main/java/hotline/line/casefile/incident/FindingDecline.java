package hotline.line.casefile.incident;

import hotline.line.body.IncidentBody;
import hotline.line.casefile.Attribution;
import hotline.line.casefile.Motion;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.List;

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

  private static String suffix(StatementId finding) {
    return " [" + finding + "]";
  }

  /**
   * Returns the declines of a finding among the claims of its incident, oldest first. A decline
   * remains in the result after its party has signed the finding.
   */
  public static List<FindingDecline> findAll(IncidentFile file, Motion finding) {
    String suffix = suffix(finding.id());
    List<FindingDecline> declines = new ArrayList<>();
    for (Exhibit each : file.exhibits()) {
      if (each.isInEffect()
          && each.content() instanceof IncidentBody.Claim claim
          && claim.words().startsWith(PREFIX)
          && claim.words().endsWith(suffix)
          && claim.words().length() > PREFIX.length() + suffix.length()
          && !each.said().party().equals(finding.said().party())) {
        String reason =
            claim.words().substring(PREFIX.length(), claim.words().length() - suffix.length());
        declines.add(new FindingDecline(each.said(), reason));
      }
    }
    return declines;
  }
}
