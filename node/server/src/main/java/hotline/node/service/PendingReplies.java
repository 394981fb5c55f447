package hotline.node.service;

import hotline.api.Reply;
import hotline.api.view.EntryVerdict;
import hotline.node.message.StatementText;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.record.RecordService;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Brings the reply to a request up to date, once the record has decided on its statement. */
final class PendingReplies {
  private final ServiceContext context;
  private final RecordService recordService;

  PendingReplies(ServiceContext context, RecordService recordService) {
    this.context = context;
    this.recordService = recordService;
  }

  Reply update(Reply earlier) {
    return Optional.ofNullable(earlier.id())
        .flatMap(StatementText::parseId)
        .flatMap(context.statements()::findResult)
        .filter(result -> !result.done() || isAccepted(result.index()))
        .map(earlier::updatedBy)
        .orElse(earlier);
  }

  /**
   * Returns whether the rules accepted an entry. A result that was rebuilt from the record shows
   * only that the statement was recorded, so the verdict must be read separately.
   */
  private boolean isAccepted(@Nullable Long index) {
    return index != null
        && recordService.entries(index, 1).stream()
            .anyMatch(entry -> entry.verdict() == EntryVerdict.ACCEPTED);
  }
}
