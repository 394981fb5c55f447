package hotline.demo.chapter;

import hotline.api.view.Views;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoParty;
import hotline.line.base.NoticeRef;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.NoticeBody;
import hotline.line.commitment.Commitment;
import hotline.line.commitment.CommitmentSubject;
import hotline.line.commitment.DeclaredVolumes;
import hotline.line.commitment.DisclosureSecret;
import hotline.line.commitment.ExactVolume;
import hotline.node.keys.PartyKeys;
import hotline.record.cbor.Decoded;
import hotline.record.statement.Header;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Verifies a side's commitments in the record with that side's own secret, as it would when
 * disclosing them to an inquiry.
 */
final class CommitmentVerifier {
  /** One version of a notice, as recorded. */
  private record RecordedDeclaration(Header header, NoticeBody.Declare notice) {}

  private final List<RecordedDeclaration> declarations = new ArrayList<>();
  private final DisclosureSecret secret;

  private CommitmentVerifier(DisclosureSecret secret) {
    this.secret = secret;
  }

  /** Reads every notice that {@code side} has declared from its own record. */
  static CommitmentVerifier loadFor(DemoParty side) {
    CommitmentVerifier verifier = new CommitmentVerifier(readDisclosureSecret(side));
    for (Views.Entry entry : WholeRecord.readAllEntries(side)) {
      if (entry.kind().equals(Kind.NOTICE.displayName()) && entry.party().equals(side.party())) {
        parseDeclaration(side, entry).ifPresent(verifier.declarations::add);
      }
    }
    return verifier;
  }

  private static Optional<RecordedDeclaration> parseDeclaration(DemoParty side, Views.Entry entry) {
    byte[] bytes = side.client().record().entryBytes(entry.index()).orElseThrow();
    return entry.code().equals("ok")
            && Statements.parse(bytes) instanceof Statement statement
            && Body.decode(Kind.NOTICE, statement.content())
                instanceof Decoded.Value<Body>(NoticeBody.Declare notice)
        ? Optional.of(new RecordedDeclaration(statement.header(), notice))
        : Optional.empty();
  }

  private static DisclosureSecret readDisclosureSecret(DemoParty side) {
    try {
      return new DisclosureSecret(
          PartyKeys.openOrGenerate(side.dataFolder().resolve("keys"), new SecureRandom())
              .disclosureSecret());
    } catch (IOException e) {
      throw new DemoException("Cannot read the keys of " + side.displayName() + ".", e);
    }
  }

  /** Returns the number of versions of a notice. */
  long countVersions(String entity) {
    return declarations.stream()
        .filter(each -> each.notice().entity().hex().equals(entity))
        .count();
  }

  /** Returns whether the commitment of a notice's version matches exactly these volumes. */
  boolean isCommittedTo(String entity, long version, List<ExactVolume> volumes) {
    for (RecordedDeclaration each : declarations) {
      NoticeBody.Declare notice = each.notice();
      if (notice.entity().hex().equals(entity) && notice.version() == version) {
        CommitmentSubject subject =
            new CommitmentSubject(
                each.header().line(),
                each.header().chain().party(),
                new NoticeRef(notice.entity(), notice.version()));
        return Commitment.of(subject, DeclaredVolumes.forDisclosure(volumes), secret)
            .root()
            .equals(notice.commitment());
      }
    }
    return false;
  }
}
