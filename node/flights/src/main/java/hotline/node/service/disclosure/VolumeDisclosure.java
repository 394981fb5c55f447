package hotline.node.service.disclosure;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.line.base.NoticeRef;
import hotline.line.body.IncidentBody;
import hotline.line.commitment.Commitment;
import hotline.line.commitment.CommitmentSubject;
import hotline.line.commitment.DeclaredVolumes;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.line.rule.Refusals;
import hotline.node.base.RuleRefusals;
import hotline.node.details.DetailExchange;
import hotline.node.own.PrivateStore;
import hotline.node.record.snapshot.PastStates;
import hotline.node.service.common.ViewContext;
import hotline.node.service.notice.NoticeService;
import hotline.record.cbor.Decoded;
import hotline.record.merkle.Hash;
import hotline.text.Sentence;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Discloses a single exact volume of one of this party's notices to all parties, without revealing
 * the notice's other volumes. A volume that does not match the commitment in the record is not
 * disclosed.
 */
public final class VolumeDisclosure {
  private final ViewContext context;
  private final DetailExchange detailExchange;
  private final PrivateStore store;
  private final NoticeService noticeService;
  private final PastStates pastStates;

  public VolumeDisclosure(
      ViewContext context,
      DetailExchange detailExchange,
      PrivateStore store,
      NoticeService noticeService,
      PastStates pastStates) {
    this.context = context;
    this.detailExchange = detailExchange;
    this.store = store;
    this.noticeService = noticeService;
    this.pastStates = pastStates;
  }

  /**
   * Builds the disclosure of one volume of a notice.
   *
   * @param idOrReference the ID or short reference of the notice
   * @param version the version of the notice, or null for the latest
   * @param volumeIndex the index of the volume, or null for the first
   */
  public IncidentBody.What.Volume buildDisclosure(
      String idOrReference, @Nullable Long version, @Nullable Integer volumeIndex) {
    NoticeRef latestRef =
        noticeService
            .findLatestNoticeRef(idOrReference)
            .orElseThrow(() -> RuleRefusals.toException(Refusals.NOTICE_UNKNOWN, idOrReference));
    NoticeRef noticeRef =
        version == null ? latestRef : new NoticeRef(latestRef.entity(), Math.max(1, version));
    try {
      return buildDisclosure(noticeRef, volumeIndex == null ? 0 : volumeIndex);
    } catch (IOException e) {
      throw new RefusedException(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
    }
  }

  private IncidentBody.What.Volume buildDisclosure(NoticeRef noticeRef, int volumeIndex)
      throws IOException {
    Notice notice =
        pastStates
            .findNoticeVersion(noticeRef)
            .orElseThrow(
                () -> RuleRefusals.toException(Refusals.NOTICE_UNKNOWN, noticeRef.entity()));
    if (!notice.party().equals(context.party())) {
      throw new RefusedException(
          RefusalCodes.NOT_YOURS, Sentence.of("notice.open.not-yours", notice.party()));
    }
    DeclaredVolumes volumes =
        store.exchanges().declared().find(noticeRef).orElse(DeclaredVolumes.NONE);
    if (volumeIndex < 0 || volumeIndex >= volumes.size()) {
      throw new RefusedException(
          RefusalCodes.ITEM_UNKNOWN,
          volumes.isEmpty()
              ? Sentence.of("notice.open.missing")
              : Sentence.of("notice.open.range", volumes.size() - 1));
    }
    CommitmentSubject subject =
        new CommitmentSubject(context.genesis().lineId(), context.party(), noticeRef);
    Commitment commitment = Commitment.of(subject, volumes, detailExchange.disclosureSecret());
    Hash recordedCommitment = notice.commitment();
    if (!commitment.root().equals(recordedCommitment)
        || commitment
                .createOpening(volumeIndex)
                .verify(subject, recordedCommitment, notice.leaves())
            instanceof Decoded.Fault<ExactVolume>) {
      throw new RefusedException(RefusalCodes.DOES_NOT_HOLD, Sentence.of("notice.open.differs"));
    }
    return new IncidentBody.What.Volume(
        context
            .view()
            .statement(notice.index())
            .orElseThrow(() -> new IOException("entry " + notice.index() + " cannot be read"))
            .id(),
        commitment.createOpening(volumeIndex));
  }
}
