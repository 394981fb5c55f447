package hotline.line.evidence.accusation;

import hotline.airspace.Extent;
import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.base.NoticeRef;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.NoticeBody;
import hotline.line.commitment.ExactVolume;
import hotline.line.commitment.Opening;
import hotline.line.disclosure.DetailAnswer;
import hotline.line.disclosure.DetailRequest;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.Extents;
import hotline.line.disclosure.Omissions;
import hotline.line.disclosure.RecordedNotice;
import hotline.line.disclosure.SignedExchange;
import hotline.record.cbor.CborReader;
import hotline.record.cbor.Decoded;
import hotline.record.cbor.Field;
import hotline.record.proof.TlogProof;
import hotline.record.statement.ChainRules;
import hotline.record.statement.ChainVerdict;
import hotline.record.statement.Header;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import java.util.List;

/**
 * Verifies the violations that any party can commit. Each is proved by the accused party's own
 * signatures.
 */
final class NodeViolations {
  private final AccusationParts parts;

  NodeViolations(AccusationParts parts) {
    this.parts = parts;
  }

  String proveSequenceNumberReuse() throws NotProvedException {
    Statement first = requireStatementByAccused("first");
    Statement second = requireStatementByAccused("second");
    parts.addPassedStep("both signed by " + parts.accusedParty());
    Header firstHeader = first.header();
    Header secondHeader = second.header();
    NotProvedException.throwUnless(
        firstHeader.chain().equals(secondHeader.chain())
            && firstHeader.sequence() == secondHeader.sequence(),
        "the two statements have different chains or sequence numbers");
    NotProvedException.throwUnless(
        ChainRules.compare(first.claim(), second.claim()) instanceof ChainVerdict.DoubleUsed,
        "there is no violation: the two statements are identical, or one withdraws the other");
    return "%s/%s has signed two statements with number %d of one chain: %s and %s"
        .formatted(
            parts.accusedParty(),
            firstHeader.chain().node(),
            firstHeader.sequence(),
            first.id(),
            second.id());
  }

  private Statement requireStatementByAccused(String partName) throws NotProvedException {
    if (!(Statements.parse(parts.requirePart(partName)) instanceof Statement statement)) {
      throw new NotProvedException(partName + " is not a valid statement");
    }
    Header header = statement.header();
    NotProvedException.throwUnless(
        header.line().equals(parts.line()), partName + " belongs to another line");
    NotProvedException.throwUnless(
        header.chain().party().equals(parts.accusedParty()),
        partName + " is not a statement of the accused party");
    NotProvedException.throwUnless(
        parts
            .findAccusedNodeKey(header.chain().node(), statement.keyId())
            .filter(statement::signedBy)
            .isPresent(),
        partName + " is not signed by a key that these terms name for " + parts.accusedParty());
    return statement;
  }

  /**
   * Verifies that volumes disclosed by the accused party contradict its notice. The notice and its
   * acceptance must both be in logs that the accused party has itself signed or cosigned. Otherwise
   * the host, or a refused version of the notice, could make an honest answer look false.
   */
  String proveFalseDisclosure() throws NotProvedException {
    RecordedNotice recorded = requireNoticeOfAccused();
    NoticeRef ref = recorded.notice();
    DetailAnswer answer = requireAnswerByAccused();
    DetailAnswer.DisclosureResult checkedAnswer =
        answer
            .verifyDisclosureOf(recorded, parts.line())
            .orElseThrow(() ->
                new NotProvedException(
                    "the answer discloses no volume of the notice in the accusation"));
    if (!(checkedAnswer
        instanceof DetailAnswer.DisclosureResult.Invalid(String code, String sentence))) {
      throw new NotProvedException("the disclosed volumes match the commitment of the notice");
    }
    return "%s has signed details of its notice %s, version %d, that contradict what it committed to (%s: %s)"
        .formatted(parts.accusedParty(), ref.entity().hex(), ref.version(), code, sentence);
  }

  /**
   * Verifies that an answer of the accused party leaves out a volume. Either the request covers the
   * whole notice and the answer is empty, or the accusation opens a volume that the request covers.
   */
  String proveOmittedVolume() throws NotProvedException {
    RecordedNotice notice = requireNoticeOfAccused();
    DetailAnswer _ = requireAnswerByAccused();
    SignedExchange exchange =
        SignedExchange.parse(parts.requirePart("request"), parts.requirePart("answer"))
            .orElseThrow(() -> new NotProvedException("the answer does not belong to the request"));
    List<Opening> disclosed =
        exchange
            .openingsOf(notice.notice())
            .orElseThrow(
                () -> new NotProvedException("the answer does not claim to disclose the notice"));
    List<Extent> requested = requireRequestedExtents(exchange.request());
    String subject =
        "%s has signed an answer about its notice %s, version %d, that omits"
            .formatted(
                parts.accusedParty(), notice.notice().entity().hex(), notice.notice().version());
    if (parts.findPart("opening").isEmpty()) {
      NotProvedException.throwUnless(
          disclosed.isEmpty() && Omissions.coversWholeNotice(requested, notice.extents()),
          "the answer is not empty, or the request does not cover the whole notice");
      return subject + " every volume, although the request covers the whole notice";
    }
    if (!(CborReader.read(parts.requirePart("opening"), Document.BYTES_MAX)
                .then(value -> Field.decode(value, Opening.CODEC.reader()))
            instanceof Decoded.Value<Opening>(Opening opening))
        || !(opening.verify(
                notice.commitmentSubject(parts.line()), notice.commitment(), notice.leaves())
            instanceof Decoded.Value<ExactVolume>(ExactVolume volume))) {
      throw new NotProvedException("the opening does not match the commitment of the notice");
    }
    parts.addPassedStep("the notice is committed to volume " + opening.volumeIndex());
    NotProvedException.throwUnless(
        disclosed.stream().noneMatch(each -> each.volumeIndex() == opening.volumeIndex()),
        "the answer discloses that volume");
    NotProvedException.throwUnless(
        Omissions.mustBeDisclosed(requested, volume),
        "the volume does not lie well inside the request");
    return subject + " volume " + opening.volumeIndex() + ", which lies inside the request";
  }

  private List<Extent> requireRequestedExtents(DetailRequest request) throws NotProvedException {
    return switch (request.onBehalfOf()) {
      case DetailRequest.OnBehalfOf.Enquiry(Extents extents) -> extents.list();
      case DetailRequest.OnBehalfOf.Own(NoticeRef ref) -> {
        RecordedNotice own = requireAcceptedNotice("own-");
        NotProvedException.throwUnless(
            own.notice().equals(ref), "the request is based on another notice");
        yield own.extents().list();
      }
    };
  }

  private RecordedNotice requireNoticeOfAccused() throws NotProvedException {
    RecordedNotice notice = requireAcceptedNotice("");
    NotProvedException.throwUnless(
        notice.party().equals(parts.accusedParty()),
        "the notice was not declared by the accused party on this line");
    return notice;
  }

  /**
   * Verifies the parts {@code notice} and {@code outcome} with the given prefix, and their proofs.
   */
  private RecordedNotice requireAcceptedNotice(String prefix) throws NotProvedException {
    String noticePart = prefix + "notice";
    String outcomePart = prefix + "outcome";
    TlogProof noticeProof =
        parts.verifyProofSignedByAccused(noticePart, noticePart + "-proof", parts.recordLogKey());
    TlogProof outcomeProof =
        parts.verifyProofSignedByAccused(
            outcomePart, outcomePart + "-proof", parts.outcomeLogKey());
    if (!(Statements.parse(parts.requirePart(noticePart)) instanceof Statement statement)
        || statement.header().kind() != Kind.NOTICE.code()
        || !(Body.decode(Kind.NOTICE, statement.content())
            instanceof Decoded.Value<Body>(NoticeBody.Declare notice))) {
      throw new NotProvedException(
          "the part “" + noticePart + "” of the accusation is not a valid notice");
    }
    NotProvedException.throwUnless(
        statement.header().line().equals(parts.line()),
        "the notice was not declared by the accused party on this line");
    NotProvedException.throwUnless(
        outcomeProof.index() == noticeProof.index()
            && Outcome.decodeLeaf(parts.requirePart(outcomePart))
                instanceof Decoded.Value<Outcome.Leaf>(Outcome.Leaf leaf)
            && leaf.id().equals(statement.id().hash())
            && leaf.verdict() == Verdict.ACCEPTED,
        "the outcome does not show that the notice was accepted");
    parts.addPassedStep(
        "%s has signed checkpoints showing that %s notice was recorded as entry %d and accepted"
            .formatted(
                parts.accusedParty(),
                prefix.isEmpty() ? "its" : "the requester's",
                noticeProof.index()));
    return new RecordedNotice(
        new NoticeRef(notice.entity(), notice.version()),
        statement.header().chain().party(),
        new Extents(notice.extents()),
        notice.commitment(),
        notice.leaves(),
        true);
  }

  private DetailAnswer requireAnswerByAccused() throws NotProvedException {
    if (!(Document.parse(parts.requirePart("answer"))
            instanceof Decoded.Value<Document>(Document document))
        || !(DetailAnswer.decode(document.payload())
            instanceof Decoded.Value<DetailAnswer>(DetailAnswer answer))) {
      throw new NotProvedException(
          "the part “answer” of the accusation is not a valid answer to a request for exact volumes");
    }
    Document.Header header = document.header();
    NotProvedException.throwUnless(
        header.type() == DocumentType.DETAIL_ANSWER
            && header.line().equals(parts.line())
            && header.from().equals(parts.accusedParty())
            && parts
                .findAccusedNodeKey(header.node(), document.keyId())
                .filter(document::isSignedBy)
                .isPresent(),
        "the answer was not signed by " + parts.accusedParty() + " for this line");
    parts.addPassedStep(
        "the answer that discloses the volumes is signed by " + parts.accusedParty());
    return answer;
  }
}
