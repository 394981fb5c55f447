package hotline.node.service.incident;

import hotline.api.Reply;
import hotline.line.Outcome;
import hotline.line.body.Body;
import hotline.line.body.IncidentBody;
import hotline.node.service.common.SigningContext;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.util.function.Predicate;

/** Submits an exhibit of this party only once, so that a repeated request adds nothing. */
final class OwnExhibits {
  private OwnExhibits() {}

  /**
   * Submits an exhibit, or replies with the equivalent one that is already queued or recorded.
   *
   * @param isHostAway whether to queue the statement without waiting for the host
   */
  static Reply submitOnce(
      SigningContext context,
      StatementId incident,
      IncidentBody.Exhibit exhibit,
      Predicate<IncidentBody.Exhibit> isEquivalent,
      boolean isHostAway) {
    // The outbox is searched first, because a statement leaves it only after it has been recorded.
    for (Statement each : context.outbox().waitingStatements()) {
      if (Body.of(each, IncidentBody.Exhibit.class).filter(isEquivalent).isPresent()) {
        return Reply.queued(each.id().toString(), true, Sentence.of("waiting.on-its-way"));
      }
    }
    return context.read(state -> state.incidents().incidentFile(incident)).stream()
        .flatMap(file -> file.exhibits().stream())
        .filter(each ->
            each.said().party().equals(context.party())
                && each.isInEffect()
                && isEquivalent.test(each.content()))
        .findFirst()
        .map(each ->
            new Reply(
                true,
                Reply.State.RECORDED,
                Outcome.OK,
                Sentence.of("incident.already-recorded"),
                each.id().toString(),
                each.said().index()))
        .orElseGet(() ->
            isHostAway
                ? context.statements().enqueue(exhibit)
                : context.statements().submit(exhibit));
  }
}
