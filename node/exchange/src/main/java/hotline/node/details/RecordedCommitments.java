package hotline.node.details;

import hotline.line.base.NoticeRef;
import hotline.line.commitment.Commitment;
import hotline.line.commitment.CommitmentSubject;
import hotline.line.commitment.DeclaredVolumes;
import hotline.line.commitment.DisclosureSecret;
import hotline.node.record.LocalRecord;
import hotline.record.statement.LineId;
import java.util.Optional;
import java.util.function.Predicate;

/** The commitments of the latest versions of this party's notices that have not ended. */
public record RecordedCommitments(LineId line, LocalRecord record, DisclosureSecret secret)
    implements DeclaredVolumeStore.Commitments {
  @Override
  public Optional<Predicate<DeclaredVolumes>> find(NoticeRef ref) {
    return record
        .read(state -> state.notices().findLive(ref.entity()))
        .filter(notice -> notice.version() == ref.version())
        .map(notice ->
            volumes ->
                !volumes.isEmpty()
                    && volumes.size() <= notice.leaves()
                    && Commitment.of(
                            new CommitmentSubject(line, notice.party(), ref), volumes, secret)
                        .root()
                        .equals(notice.commitment()));
  }
}
