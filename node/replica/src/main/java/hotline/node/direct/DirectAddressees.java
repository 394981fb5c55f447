package hotline.node.direct;

import hotline.line.body.Body;
import hotline.line.body.MessageBody;
import hotline.node.direct.DirectExchange.DirectDependencies;
import hotline.record.statement.Lane;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.util.Optional;

/** Decides which parties receive a statement directly. Sender and receiver apply the same rules. */
final class DirectAddressees {
  private final DirectDependencies dependencies;

  DirectAddressees(DirectDependencies dependencies) {
    this.dependencies = dependencies;
  }

  /**
   * Returns whether a statement should be delivered directly to the given party. A change of status
   * goes to every other party, and a question goes to its addressees. An answer goes to the party
   * that sent the routine question, provided that the question was addressed to the answering
   * party.
   */
  boolean isAddressee(DirectStatement statement, String party) {
    if (party.equals(statement.party()) || !dependencies.keyring().isParty(party)) {
      return false;
    }
    return switch (statement.body()) {
      case MessageBody.Message question -> isAddressedTo(question, party);
      case MessageBody.Answer answer ->
          findStatement(answer.message())
              .filter(each -> each.header().chain().party().equals(party))
              .filter(each -> each.header().chain().lane() == Lane.ROUTINE)
              .flatMap(each -> Body.of(each, MessageBody.Message.class))
              .filter(question -> isAddressedTo(question, statement.party()))
              .isPresent();
      default -> true;
    };
  }

  /**
   * Returns whether a question is addressed to the party. A question without addressees goes to all
   * parties. Unlike an urgent message, a question is not redirected if its addressees are unknown.
   */
  private static boolean isAddressedTo(MessageBody.Message question, String party) {
    return question.to().isEmpty()
        || question.to().stream().anyMatch(each -> each.party().equals(party));
  }

  /**
   * Looks up a statement among the directly exchanged statements, in the outbox and in the record.
   * The record is searched last, so that a statement is not missed while it moves from the outbox
   * to the record.
   */
  private Optional<Statement> findStatement(StatementId id) {
    return dependencies
        .store()
        .get(id)
        .map(DirectStatement::statement)
        .or(() -> dependencies.outbox().findWaiting(id))
        .or(() ->
            dependencies.record().indexOf(id).stream()
                .boxed()
                .findFirst()
                .flatMap(dependencies.record()::statement));
  }
}
