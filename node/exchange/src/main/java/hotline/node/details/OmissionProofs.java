package hotline.node.details;

import hotline.airspace.Extent;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.CommitmentSubject;
import hotline.line.commitment.ExactVolume;
import hotline.line.commitment.Opening;
import hotline.line.disclosure.DetailRequest.OnBehalfOf;
import hotline.line.disclosure.Extents;
import hotline.line.disclosure.Omissions;
import hotline.line.disclosure.SignedExchange;
import hotline.line.evidence.accusation.Violation;
import hotline.line.notice.Notice;
import hotline.node.details.FalseDetailsAccuser.FalseAnswer;
import hotline.node.record.LocalRecord;
import hotline.node.record.snapshot.PastStates;
import hotline.record.cbor.Decoded;
import hotline.record.statement.LineId;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Searches the disclosure log for a signed answer that provably omits a volume of a notice. */
final class OmissionProofs {
  private static final int SEARCHED_EXCHANGES_MAX = 2_000;

  private record KnownVolume(Opening opening, ExactVolume volume) {}

  private final LineId line;
  private final ExchangeLog log;
  private final PastStates pastStates;

  OmissionProofs(LocalRecord record, ExchangeLog log) {
    this.line = record.line();
    this.log = log;
    this.pastStates = new PastStates(record);
  }

  /**
   * Returns an accusation about a notice, or empty if no answer is provably false.
   *
   * @param further openings that were not part of any answer
   */
  Optional<FalseAnswer> find(NoticeRef ref, List<Opening> further) throws IOException {
    Notice notice = pastStates.findNoticeVersion(ref).orElse(null);
    if (notice == null) {
      return Optional.empty();
    }
    List<Long> ids = log.findByNotice(ref.entity(), SEARCHED_EXCHANGES_MAX);
    Map<Integer, KnownVolume> known = new TreeMap<>();
    addVerified(notice, further, known);
    for (long id : ids) {
      addVerified(
          notice, log.read(id).flatMap(each -> each.openingsOf(ref)).orElse(List.of()), known);
    }
    for (long id : ids) {
      SignedExchange exchange =
          log.read(id)
              .filter(each -> each.answerDocument().header().from().equals(notice.party()))
              .orElse(null);
      Optional<FalseAnswer> proof =
          exchange == null ? Optional.empty() : prove(notice, exchange, known);
      if (proof.isPresent()) {
        return proof;
      }
    }
    return Optional.empty();
  }

  private void addVerified(Notice notice, List<Opening> openings, Map<Integer, KnownVolume> known) {
    CommitmentSubject subject = new CommitmentSubject(line, notice.party(), notice.versionRef());
    for (Opening each : openings) {
      if (!known.containsKey(each.volumeIndex())
          && each.verify(subject, notice.commitment(), notice.leaves())
              instanceof Decoded.Value<ExactVolume>(ExactVolume volume)) {
        known.put(each.volumeIndex(), new KnownVolume(each, volume));
      }
    }
  }

  private Optional<FalseAnswer> prove(
      Notice notice, SignedExchange exchange, Map<Integer, KnownVolume> known) throws IOException {
    List<Opening> disclosed = exchange.openingsOf(notice.versionRef()).orElse(null);
    Map<Integer, KnownVolume> absent = new TreeMap<>(known);
    if (disclosed == null) {
      return Optional.empty();
    }
    disclosed.forEach(each -> absent.remove(each.volumeIndex()));
    if (absent.isEmpty() && !disclosed.isEmpty()) {
      return Optional.empty();
    }
    Map<String, Long> noticeIndexes = new HashMap<>(Map.of("", notice.index()));
    List<Extent> requested =
        switch (exchange.request().onBehalfOf()) {
          case OnBehalfOf.Enquiry(Extents extents) -> extents.list();
          case OnBehalfOf.Own(NoticeRef ref) -> {
            Optional<Notice> own = pastStates.findNoticeVersion(ref);
            own.ifPresent(each -> noticeIndexes.put("own-", each.index()));
            yield own.map(Notice::extents).orElse(List.of());
          }
        };
    Map<String, byte[]> parts =
        new HashMap<>(
            Map.of(
                "request",
                exchange.requestDocument().bytes(),
                "answer",
                exchange.answerDocument().bytes()));
    Optional<KnownVolume> omitted =
        absent.values().stream()
            .filter(each -> Omissions.mustBeDisclosed(requested, each.volume()))
            .findFirst();
    omitted.ifPresent(each -> parts.put("opening", each.opening().encoded().encode()));
    return omitted.isPresent()
            || (disclosed.isEmpty()
                && Omissions.coversWholeNotice(requested, new Extents(notice.extents())))
        ? Optional.of(
            new FalseAnswer(notice.party(), Violation.OMITTED_VOLUME, parts, noticeIndexes))
        : Optional.empty();
  }
}
