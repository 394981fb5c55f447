package hotline.node.record.keys;

import hotline.line.key.Enrolment;
import hotline.node.record.LocalRecord;
import hotline.record.signature.KeyId;
import hotline.record.statement.Statement;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the statement with which a party enrolled a key. Such a statement is needed to prove who
 * owns a key that the terms do not list.
 */
public final class Enrolments {
  private Enrolments() {}

  /**
   * Adds the statement that enrolled a key to the parts of an accusation, if the record has one.
   */
  public static void addEnrolmentPart(
      Map<String, byte[]> accusationParts, LocalRecord record, String party, KeyId keyId) {
    findEnrolment(record, party, keyId)
        .ifPresent(enrolment -> accusationParts.put("enrolment", enrolment.bytes()));
  }

  /** Returns the recorded statement that enrolled a key, if there is one. */
  public static Optional<Statement> findEnrolment(LocalRecord record, String party, KeyId keyId) {
    return record
        .read(state ->
            state.keys().nodeEnrolments(party).stream()
                .filter(each -> each.key().id().equals(keyId))
                .map(Enrolment::index)
                .findFirst())
        .flatMap(record::statement);
  }
}
