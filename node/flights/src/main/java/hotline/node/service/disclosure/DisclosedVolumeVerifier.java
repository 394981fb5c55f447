package hotline.node.service.disclosure;

import hotline.line.base.NoticeRef;
import hotline.line.body.Body;
import hotline.line.body.NoticeBody;
import hotline.line.commitment.CommitmentSubject;
import hotline.line.commitment.ExactVolume;
import hotline.line.commitment.Opening;
import hotline.node.service.common.ViewContext;
import hotline.record.cbor.Decoded;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.util.Optional;

/**
 * Verifies a disclosed volume against its notice's commitment in the record, independently of what
 * any party claims.
 */
public final class DisclosedVolumeVerifier {
  private final ViewContext context;

  public DisclosedVolumeVerifier(ViewContext context) {
    this.context = context;
  }

  /** The result of verifying a disclosed volume against its notice's commitment. */
  public sealed interface Verdict {
    /** The volume matches the commitment. */
    record Matches(NoticeRef notice, long committedUs, ExactVolume volume) implements Verdict {}

    /** The volume does not match. {@code reason} explains this to the user. */
    record Mismatch(Sentence reason) implements Verdict {}

    /** This node does not have the notice, so it cannot verify the volume. */
    record Unknown(Sentence reason) implements Verdict {}
  }

  /** Verifies a disclosed volume against the notice statement that it names. */
  public Verdict verify(String disclosingParty, StatementId noticeStatementId, Opening opening) {
    Optional<Statement> statement = context.view().statement(noticeStatementId);
    if (statement.isEmpty()) {
      return new Verdict.Unknown(Sentence.of("exhibit-text.no-statement", noticeStatementId));
    }
    Optional<NoticeBody.Declare> notice = declarationByParty(statement.get(), disclosingParty);
    if (notice.isEmpty()) {
      return new Verdict.Mismatch(Sentence.of("exhibit-text.no-notice", disclosingParty));
    }
    NoticeBody.Declare declared = notice.get();
    NoticeRef ref = new NoticeRef(declared.entity(), declared.version());
    CommitmentSubject subject =
        new CommitmentSubject(context.genesis().lineId(), disclosingParty, ref);
    return switch (opening.verify(subject, declared.commitment(), declared.leaves())) {
      case Decoded.Value<ExactVolume>(ExactVolume volume) ->
          new Verdict.Matches(ref, statement.get().header().timeUs(), volume);
      case Decoded.Fault<ExactVolume>(String why) ->
          new Verdict.Mismatch(Sentence.of("exhibit-text.false", why));
    };
  }

  private static Optional<NoticeBody.Declare> declarationByParty(
      Statement statement, String party) {
    return Body.of(statement, NoticeBody.Declare.class)
        .filter(_ -> statement.header().chain().party().equals(party));
  }
}
