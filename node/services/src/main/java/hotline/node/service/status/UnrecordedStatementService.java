package hotline.node.service.status;

import hotline.api.query.UnrecordedStatementApi;
import hotline.api.view.AnswerWord;
import hotline.api.view.PartyState;
import hotline.api.view.TermsViews;
import hotline.line.body.MessageBody;
import hotline.line.body.StatusBody;
import hotline.node.base.Micros;
import hotline.node.direct.DirectExchange;
import hotline.node.direct.DirectStatement;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Lists and exports the statements that another party sent directly to this node, bypassing the
 * host, and that have not taken effect in the record.
 */
public final class UnrecordedStatementService implements UnrecordedStatementApi {
  private final DirectExchange directExchange;

  public UnrecordedStatementService(DirectExchange directExchange) {
    this.directExchange = directExchange;
  }

  @Override
  public List<Unrecorded> unrecorded() {
    return directExchange.receivedStatements().stream()
        .map(UnrecordedStatementService::toView)
        .toList();
  }

  @Override
  public Optional<byte[]> unrecordedStatement(String id) {
    return directExchange.receivedStatements().stream()
        .map(each -> each.direct().statement())
        .filter(each -> each.id().toString().equals(id))
        .findFirst()
        .map(each -> each.bytes());
  }

  private static Unrecorded toView(DirectExchange.ReceivedStatement received) {
    DirectStatement directStatement = received.direct();
    Instant signedAt = Micros.toInstant(directStatement.statement().header().timeUs());
    DirectStatement.FinalFailure ending = directStatement.ending();
    MessageBody.Answer answer =
        directStatement.body() instanceof MessageBody.Answer each ? each : null;
    Optional<String> text =
        directStatement.body() instanceof MessageBody.Message question
            ? question.text()
            : Optional.ofNullable(answer).flatMap(MessageBody.Answer::text);
    return new Unrecorded(
        directStatement.id().toString(),
        directStatement.party(),
        directStatement.body().kind().displayName(),
        signedAt,
        directStatement.at(),
        received.state(),
        ending == null ? null : ending.code(),
        received.open(),
        directStatement.body() instanceof StatusBody.State status
            ? toView(directStatement, status, signedAt)
            : null,
        text.orElse(null),
        answer == null ? null : answer.message().toString(),
        answer == null ? null : AnswerWord.valueOf(answer.word().name()));
  }

  private static TermsViews.ChannelWord toView(
      DirectStatement directStatement, StatusBody.State status, Instant signedAt) {
    return new TermsViews.ChannelWord(
        directStatement.party(),
        false,
        ConditionText.toView(status.scope()),
        PartyState.valueOf(status.state().name()),
        Micros.toInstant(Math.max(status.effectiveUs(), Micros.fromInstant(signedAt))),
        signedAt,
        ConditionText.toView(status.condition().orElse(null)),
        status.words(),
        directStatement.id().toString(),
        false,
        false,
        List.of());
  }
}
