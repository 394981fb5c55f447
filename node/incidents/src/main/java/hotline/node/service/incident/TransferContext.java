package hotline.node.service.incident;

import hotline.line.body.IncidentBody;
import hotline.node.account.AuditLog;
import hotline.node.base.ChangeCounter;
import hotline.node.details.DetailExchange;
import hotline.node.service.common.ViewContext;
import hotline.record.statement.StatementId;
import java.util.Optional;

/**
 * What the sender and the receiver of evidence share.
 *
 * @param documents signs and verifies the documents that nodes exchange
 */
record TransferContext(
    ViewContext line,
    DetailExchange documents,
    ChangeCounter changes,
    TransferFolder folder,
    AuditLog auditLog) {

  /** Returns the seal of the file that a party's recorded disclosure hands over. */
  Optional<IncidentBody.Evidence> findHandedOver(StatementId disclosure, String party) {
    // The rules accept a disclosure only from the party that sealed the file.
    return line.read(state ->
        state
            .incidents()
            .exhibit(disclosure)
            .filter(each -> each.said().party().equals(party))
            .flatMap(each -> Seals.disclosedBy(each.content()))
            .flatMap(state.incidents()::exhibit)
            .flatMap(Seals::sealOf));
  }

  /** Logs a transfer, because the record does not name its receiver. */
  void audit(String event, String direction, IncidentBody.Evidence seal) {
    auditLog.append(
        line.clock().instant(),
        event,
        "?",
        "?",
        direction + " " + seal.digest().hex() + " " + seal.title());
  }
}
