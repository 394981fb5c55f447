package hotline.node.service.message;

import hotline.api.view.MessageAlarm;
import hotline.api.view.MessagingViews;
import hotline.api.view.OpenItems;
import hotline.api.view.OpenItems.FloodStage;
import hotline.node.ledger.LedgerMessage;
import hotline.node.ledger.MessageLedger;
import hotline.node.ledger.OpenGroup;
import hotline.node.service.common.MessageContext;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Replaces each flood (a large group of similar open messages) with a single row in the list of
 * open items. An instance uses one summary of the message ledger, which it reads when it is
 * created.
 */
final class FloodCollapser {
  private final MessageContext context;
  private final MessageFinder messageFinder;
  private final MessageViews messageViews;
  private final Set<StatementId> idsPendingInLedger;
  private final MessageLedger.Summary ledgerSummary;

  FloodCollapser(MessageContext context, MessageFinder messageFinder, MessageViews messageViews) {
    this.context = context;
    this.messageFinder = messageFinder;
    this.messageViews = messageViews;
    // Read the pending IDs before the summary, so that a message that the ledger stores between the
    // two reads is not missed.
    this.idsPendingInLedger = context.ledger().pendingStatementIds();
    this.ledgerSummary = messageFinder.ledgerSummary();
  }

  /**
   * Returns the list of open items for the given groups of open messages. A group that is a flood
   * becomes one row, and other messages are listed individually.
   */
  OpenItems collapseFloods(Map<String, List<MessageStatus>> groups) {
    List<MessageStatus> individualMessages = new ArrayList<>();
    List<OpenItems.Flood> floods = new ArrayList<>();
    Set<String> collapsedGroupKeys = new HashSet<>();
    for (OpenGroup group : listedGroups()) {
      if (ledgerSummary.current() && group.isFlood() && isInCurrentMode(group)) {
        floods.add(toFloodRow(group));
        collapsedGroupKeys.add(group.key());
      }
    }
    groups.forEach((key, members) ->
        individualMessages.addAll(
            OpenMessages.omitMiddleIfTooLong(
                collapsedGroupKeys.contains(key)
                    ? members.stream().filter(this::isUncountedByLedger).toList()
                    : members)));
    individualMessages.sort(OpenMessages.OLDEST_FIRST);
    return new OpenItems(messageViews.toViews(individualMessages), floods);
  }

  private List<OpenGroup> listedGroups() {
    return ledgerSummary.groups().stream()
        .filter(group -> !OpenMessages.isReplacedGroup(group.key()))
        .toList();
  }

  private static boolean isKeepOut(MessagingViews.Message message) {
    return message.understood().keepOut() != null;
  }

  private boolean isInCurrentMode(OpenGroup group) {
    return group.samples().getFirst().statement().header().mode() == context.config().mode();
  }

  /**
   * Returns whether the ledger's summary does not count this message yet. Such a message is listed
   * in a row of its own, even if it belongs to a flood.
   */
  private boolean isUncountedByLedger(MessageStatus message) {
    Long index = message.index();
    return !ledgerSummary.samples().containsKey(message.id())
        && (idsPendingInLedger.contains(message.id())
            || (index != null && index >= ledgerSummary.size()));
  }

  private OpenItems.Flood toFloodRow(OpenGroup group) {
    List<LedgerMessage> oldestAndNewest =
        List.of(group.samples().getFirst(), group.samples().getLast());
    List<MessagingViews.Message> shown =
        messageViews.toViews(
            oldestAndNewest.stream().map(messageFinder::statusFromLedger).toList());
    MessagingViews.Message newest = shown.getLast();
    return new OpenItems.Flood(
        group.key(),
        newest.from(),
        newest.own(),
        newest.kind(),
        newest.understood().lifts() != null,
        group.stage(),
        group.count(),
        group.through(),
        shown.getFirst(),
        newest);
  }

  /**
   * Returns the number of unacknowledged alarms. This includes the alarms that are missing from
   * {@code listedMessages} because they belong to a flood.
   */
  long countUnacknowledgedAlarms(List<MessagingViews.Message> listedMessages) {
    List<MessagingViews.Message> sounding =
        listedMessages.stream().filter(each -> each.alarm() == MessageAlarm.UNACCEPTED).toList();
    long omitted = 0;
    for (OpenGroup group : listedGroups()) {
      if (group.stage() == FloodStage.UNACKNOWLEDGED && group.count() > group.samples().size()) {
        MessagingViews.Message sample = toFloodRow(group).newest();
        long listedCount =
            sounding.stream()
                .filter(each -> each.from().equals(sample.from()) && each.kind() == sample.kind())
                .filter(each -> isKeepOut(each) == isKeepOut(sample))
                .count();
        if (isInCurrentMode(group) && !sample.own() && sample.kind().raisesAlarm()) {
          omitted += Math.max(0, group.count() - listedCount);
        }
      }
    }
    return sounding.size() + omitted;
  }
}
