package hotline.simulator.check;

import hotline.api.view.EntryVerdict;
import hotline.api.view.Views;
import hotline.line.body.KeyBody;
import hotline.record.signature.KeyId;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Lane;
import hotline.record.statement.Officer;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.simulator.world.Machine;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Checks how nodes treat officers' personal signatures in statements. Such a signature is valid,
 * permanently, if its entry lies between the enrolment and the revocation of its key. If it is
 * invalid, a routine statement must be refused, and an urgent statement must be attributed to the
 * node instead of the officer. Enrolments and revocations are read directly from the record.
 */
final class OfficerSignatureCheck {
  private final Consumer<String> violationReporter;
  private final HistoryCheck historyCheck;

  /** The officers' keys, by party and key id. */
  private final Map<String, KeyValidity> keyValidityByPartyAndKeyId = new HashMap<>();

  private record KeyValidity(PublicKey key, int enrolmentIndex, int revocationIndex) {
    boolean isValidAt(int index) {
      return enrolmentIndex < index && index < revocationIndex;
    }
  }

  OfficerSignatureCheck(Consumer<String> violationReporter, HistoryCheck historyCheck) {
    this.violationReporter = violationReporter;
    this.historyCheck = historyCheck;
    for (int index = 0; index < historyCheck.longestRecordSize(); index++) {
      int entryIndex = index;
      statementAt(index)
          .ifPresent(each ->
              KeyBody.of(each)
                  .ifPresent(body ->
                      registerKeyStatement(each.header().chain().party(), body, entryIndex)));
    }
  }

  private static String formatPartyAndKeyId(String party, KeyId key) {
    return party + " " + key;
  }

  private void registerKeyStatement(String party, KeyBody body, int index) {
    if (body instanceof KeyBody.EnrolOfficer(String _, PublicKey key)) {
      keyValidityByPartyAndKeyId.putIfAbsent(
          formatPartyAndKeyId(party, key.id()), new KeyValidity(key, index, Integer.MAX_VALUE));
    }
    if (body instanceof KeyBody.Revoke(PublicKey key, String _)) {
      keyValidityByPartyAndKeyId.computeIfPresent(
          formatPartyAndKeyId(party, key.id()),
          (_, validity) ->
              new KeyValidity(
                  key, validity.enrolmentIndex(), Math.min(validity.revocationIndex(), index)));
    }
  }

  private Optional<Statement> statementAt(int index) {
    return historyCheck
        .entryAt(index)
        .flatMap(bytes ->
            Statements.parse(bytes) instanceof Statement each
                ? Optional.of(each)
                : Optional.empty());
  }

  /**
   * Reports a violation for the first entry whose officer signature the given node has evaluated
   * incorrectly. Call this method after all nodes have caught up with the record.
   */
  void checkOfficerAttributions(Machine machine) {
    for (int index = 0; index < historyCheck.longestRecordSize(); index++) {
      Optional<Statement> statement = statementAt(index);
      if (statement.flatMap(Statement::officer).isEmpty()) {
        continue;
      }
      for (Views.Entry entry : machine.api().record().entries(index, 1)) {
        Optional<String> violation = findOfficerSignatureViolation(entry, statement.get(), index);
        if (violation.isPresent()) {
          violationReporter.accept("entry " + index + violation.get() + ", at " + machine.party());
          return;
        }
      }
    }
  }

  private Optional<String> findOfficerSignatureViolation(
      Views.Entry entry, Statement statement, int index) {
    boolean valid = hasValidOfficerSignature(index, statement);
    boolean urgent = statement.header().chain().lane() == Lane.URGENT;
    if ((entry.by().officer() != null) != valid) {
      return Optional.of(
          (valid ? " is" : " is not") + " an officer's, and is attributed to " + entry.by());
    }
    if (!valid && !urgent && entry.verdict() == EntryVerdict.ACCEPTED) {
      return Optional.of(" was accepted with an invalid officer's signature");
    }
    return urgent && entry.code().startsWith("officer-")
        ? Optional.of(" is urgent, and refused for an officer's signature")
        : Optional.empty();
  }

  private boolean hasValidOfficerSignature(int index, Statement statement) {
    Officer officer = statement.officer().orElseThrow();
    KeyValidity key =
        keyValidityByPartyAndKeyId.get(
            formatPartyAndKeyId(statement.header().chain().party(), officer.keyId()));
    return key != null && key.isValidAt(index) && officer.signedBy(key.key(), statement.act());
  }
}
