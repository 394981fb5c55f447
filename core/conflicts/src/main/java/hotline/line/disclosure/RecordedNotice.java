package hotline.line.disclosure;

import hotline.line.base.NoticeRef;
import hotline.line.commitment.CommitmentSubject;
import hotline.record.merkle.Hash;
import hotline.record.statement.LineId;

/**
 * The facts about a recorded notice that are needed to request, disclose and verify its volumes.
 *
 * @param party the issuer of the notice
 * @param leaves the padded number of leaves in its commitment
 * @param live whether this is its newest version, it has not been ended, and its last extent has
 *     not expired by the reader's clock
 */
public record RecordedNotice(
    NoticeRef notice, String party, Extents extents, Hash commitment, long leaves, boolean live) {
  /**
   * Returns the line, party and notice that this notice's commitment is bound to. They are needed
   * to verify its disclosed volumes.
   */
  public CommitmentSubject commitmentSubject(LineId line) {
    return new CommitmentSubject(line, party, notice);
  }
}
