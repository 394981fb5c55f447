package hotline.line.disclosure;

import hotline.airspace.TimeInterval;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.Commitment;
import hotline.line.commitment.CommitmentSubject;
import hotline.line.commitment.DeclaredVolumes;
import hotline.line.commitment.DisclosureSecret;
import hotline.line.commitment.Opening;
import hotline.line.terms.Granularity;
import hotline.line.terms.Limits;
import hotline.record.merkle.Hash;
import hotline.record.statement.LineId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides which of a party's exact volumes are disclosed in answer to another party's request.
 *
 * <p>A request must be based on one of the requester's own live notices in the record, or on an
 * enquiry within the limits of the terms. For each requested notice, only the volumes that
 * intersect the cells, heights and times of that notice or enquiry are disclosed. A notice
 * disclosed with no volumes means that none of its volumes intersects them. The caller is
 * responsible for rate limiting.
 *
 * <p>Answering changes no state, so the same request on the same data gets the same answer.
 */
public final class DisclosurePolicy {
  /**
   * The maximum total size, in bytes, of the disclosed volumes and their proofs in one answer. The
   * remainder of the document's size limit is reserved for its header and signature.
   */
  private static final int OPENINGS_BYTES_MAX = Document.BYTES_MAX - 64 * 1024;

  private final LineId line;
  private final String party;
  private final DisclosureSecret secret;
  private final DisclosureLimits disclosureLimits;

  /** Creates the disclosure policy of one party on one line, under the terms in force. */
  public DisclosurePolicy(
      LineId line, String party, DisclosureSecret secret, DisclosureLimits disclosureLimits) {
    this.line = line;
    this.party = party;
    this.secret = secret;
    this.disclosureLimits = disclosureLimits;
  }

  /** The clauses of the terms that limit which volumes are disclosed in an answer. */
  public record DisclosureLimits(Granularity granularity, Limits limits, long datumMarginFt) {}

  /**
   * Gives the disclosure policy access to the recorded notices, and to this party's own exact
   * volumes.
   */
  public interface NoticeSource {
    /** Returns any party's notice as it appears in the record. */
    Optional<RecordedNotice> findRecordedNotice(NoticeRef notice);

    /**
     * Returns the exact volumes of one of this party's notices, in the order in which they were
     * hashed into its commitment.
     */
    Optional<DeclaredVolumes> ownVolumes(NoticeRef notice);

    /** Returns the commitment to a notice's volumes. A source may cache it. */
    default Commitment commitmentTo(
        CommitmentSubject subject, DeclaredVolumes volumes, DisclosureSecret secret) {
      return Commitment.of(subject, volumes, secret);
    }
  }

  /**
   * Answers another party's request for exact volumes. The caller must have verified that the
   * request is signed with a key of {@code requester}, and is addressed to this party on this line.
   *
   * @param requestDigest the digest of the request document
   */
  public DetailAnswer answer(
      String requester, Hash requestDigest, DetailRequest detailRequest, NoticeSource source) {
    List<DetailAnswer.DisclosedNotice> disclosed = new ArrayList<>();
    List<DetailAnswer.WithheldNotice> withheld = new ArrayList<>();
    Entitlement entitlement = checkEntitlement(requester, detailRequest.onBehalfOf(), source);
    int remainingBytes = OPENINGS_BYTES_MAX;
    for (NoticeRef notice : detailRequest.wanted()) {
      switch (decideDisclosure(notice, entitlement, source, remainingBytes)) {
        case Decision.Withhold(WithholdReason reason) ->
            withheld.add(new DetailAnswer.WithheldNotice(notice, reason.code()));
        case Decision.Disclose(List<Opening> openings) -> {
          remainingBytes -= totalSizeBytes(openings);
          disclosed.add(new DetailAnswer.DisclosedNotice(notice, openings));
        }
      }
    }
    return new DetailAnswer(requestDigest, disclosed, withheld);
  }

  /**
   * Whether a party may request exact volumes. Holds either the extents within which volumes are
   * disclosed, or the reason for refusing the request.
   */
  private sealed interface Entitlement {
    record Granted(Extents extents) implements Entitlement {}

    record Denied(WithholdReason reason) implements Entitlement {}
  }

  /** The decision to disclose or withhold one requested notice. */
  private sealed interface Decision {
    record Disclose(List<Opening> openings) implements Decision {}

    record Withhold(WithholdReason reason) implements Decision {}
  }

  private Entitlement checkEntitlement(
      String requester, DetailRequest.OnBehalfOf onBehalfOf, NoticeSource source) {
    return switch (onBehalfOf) {
      case DetailRequest.OnBehalfOf.Own(NoticeRef notice) ->
          source
              .findRecordedNotice(notice)
              .filter(own -> own.live() && own.party().equals(requester))
              .<Entitlement>map(own -> new Entitlement.Granted(own.extents()))
              .orElse(new Entitlement.Denied(WithholdReason.NO_STANDING));
      case DetailRequest.OnBehalfOf.Enquiry(Extents extents) ->
          checkEnquiryLimits(extents, disclosureLimits.granularity(), disclosureLimits.limits())
              .<Entitlement>map(Entitlement.Denied::new)
              .orElse(new Entitlement.Granted(extents));
    };
  }

  /**
   * Returns the reason for refusing an enquiry that exceeds the limits of the terms, or empty if it
   * is within them.
   */
  public static Optional<WithholdReason> checkEnquiryLimits(
      Extents enquiry, Granularity granularity, Limits limits) {
    if (enquiry.findGranularityViolation(granularity).isPresent()) {
      return Optional.of(WithholdReason.ENQUIRY_TOO_FINE);
    }
    if (enquiry.cellCountAtLevel(granularity.cellLevelMax()) > limits.enquiryCells()) {
      return Optional.of(WithholdReason.ENQUIRY_TOO_WIDE);
    }
    TimeInterval times = enquiry.times();
    return times.endUs() - times.startUs() > limits.enquiryDurationUs()
        ? Optional.of(WithholdReason.ENQUIRY_TOO_LONG)
        : Optional.empty();
  }

  private Decision decideDisclosure(
      NoticeRef notice, Entitlement entitlement, NoticeSource source, int remainingBytes) {
    return switch (entitlement) {
      case Entitlement.Denied(WithholdReason reason) -> new Decision.Withhold(reason);
      case Entitlement.Granted(Extents requesterExtents) -> {
        RecordedNotice recorded = source.findRecordedNotice(notice).orElse(null);
        if (recorded == null || !recorded.party().equals(party)) {
          yield new Decision.Withhold(WithholdReason.UNKNOWN_NOTICE);
        }
        if (!recorded.live()) {
          yield new Decision.Withhold(WithholdReason.NOT_LIVE);
        }
        yield recorded.extents().overlaps(requesterExtents, disclosureLimits.datumMarginFt())
            ? discloseIntersectingVolumes(recorded, requesterExtents, source, remainingBytes)
            : new Decision.Withhold(WithholdReason.DOES_NOT_MEET);
      }
    };
  }

  /**
   * Discloses the volumes that intersect the requester's extents, provided that the stored volumes
   * match the commitment.
   */
  private Decision discloseIntersectingVolumes(
      RecordedNotice recorded, Extents requesterExtents, NoticeSource source, int remainingBytes) {
    DeclaredVolumes volumes = source.ownVolumes(recorded.notice()).orElse(DeclaredVolumes.NONE);
    if (volumes.isEmpty() || volumes.size() > recorded.leaves()) {
      return new Decision.Withhold(WithholdReason.VOLUMES_MISSING);
    }
    Commitment commitment = source.commitmentTo(recorded.commitmentSubject(line), volumes, secret);
    if (!commitment.root().equals(recorded.commitment())) {
      return new Decision.Withhold(WithholdReason.VOLUMES_MISSING);
    }
    List<Opening> openings = new ArrayList<>();
    for (int volumeIndex = 0; volumeIndex < volumes.size(); volumeIndex++) {
      if (requesterExtents.intersects(volumes.get(volumeIndex), disclosureLimits.datumMarginFt())) {
        openings.add(commitment.createOpening(volumeIndex));
      }
    }
    return totalSizeBytes(openings) <= remainingBytes
        ? new Decision.Disclose(openings)
        : new Decision.Withhold(WithholdReason.ANSWER_FULL);
  }

  private static int totalSizeBytes(List<Opening> openings) {
    return openings.stream().mapToInt(Opening::maxEncodedSizeBytes).sum();
  }
}
