package hotline.line.evidence.accusation;

import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.base.NoticeRef;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.NoticeBody;
import hotline.line.disclosure.DetailAnswer;
import hotline.line.disclosure.Document;
import hotline.line.disclosure.DocumentType;
import hotline.line.disclosure.Extents;
import hotline.line.disclosure.RecordedNotice;
import hotline.record.cbor.Decoded;
import hotline.record.proof.TlogProof;
import hotline.record.statement.ChainRules;
import hotline.record.statement.ChainVerdict;
import hotline.record.statement.Header;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;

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
    TlogProof noticeProof =
        parts.verifyProofSignedByAccused("notice", "notice-proof", parts.recordLogKey());
    TlogProof outcomeProof =
        parts.verifyProofSignedByAccused("outcome", "outcome-proof", parts.outcomeLogKey());
    if (!(Statements.parse(parts.requirePart("notice")) instanceof Statement statement)
        || statement.header().kind() != Kind.NOTICE.code()
        || !(Body.decode(Kind.NOTICE, statement.content())
            instanceof Decoded.Value<Body>(NoticeBody.Declare notice))) {
      throw new NotProvedException("the part “notice” of the accusation is not a valid notice");
    }
    NotProvedException.throwUnless(
        statement.header().line().equals(parts.line())
            && statement.header().chain().party().equals(parts.accusedParty()),
        "the notice was not declared by the accused party on this line");
    NotProvedException.throwUnless(
        outcomeProof.index() == noticeProof.index()
            && Outcome.decodeLeaf(parts.requirePart("outcome"))
                instanceof Decoded.Value<Outcome.Leaf>(Outcome.Leaf leaf)
            && leaf.id().equals(statement.id().hash())
            && leaf.verdict() == Verdict.ACCEPTED,
        "the outcome does not show that the notice was accepted");
    parts.addPassedStep(
        "%s has signed checkpoints showing that its notice was recorded as entry %d and accepted"
            .formatted(parts.accusedParty(), noticeProof.index()));
    DetailAnswer answer = requireAnswerByAccused();
    NoticeRef ref = new NoticeRef(notice.entity(), notice.version());
    RecordedNotice recorded =
        new RecordedNotice(
            ref,
            parts.accusedParty(),
            new Extents(notice.extents()),
            notice.commitment(),
            notice.leaves(),
            true);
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
