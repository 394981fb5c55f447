package hotline.node.service;

import hotline.api.RecordUnavailableException;
import hotline.api.Reply;
import hotline.api.alarm.WarningKind;
import hotline.api.query.LineQueries;
import hotline.api.request.MessageRequest;
import hotline.api.request.Request;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.line.body.Kind;
import hotline.node.base.ChangeCounter;
import hotline.node.message.OpenUrgentMessages;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.health.HealthService;
import hotline.node.service.keepout.KeepOutService;
import hotline.node.service.keys.KeyService;
import hotline.node.service.message.KeepOutMessages;
import hotline.node.service.message.MessageService;
import hotline.node.service.message.MessageViews;
import hotline.node.service.message.PeerClocks;
import hotline.node.service.message.WatchService;
import hotline.node.service.notice.ExcludedNoticeViews;
import hotline.node.service.record.RecordService;
import hotline.node.service.status.StatusService;
import hotline.text.Sentence;
import java.util.List;
import java.util.function.Supplier;

/**
 * Serves requests while the record is unavailable. It supports only STOP, DISTRESS, WARNING and
 * line checks, with their receipts and answers.
 */
public final class UrgentOnlyService implements LineQueries.WatchQueries {

  private final ServiceContext context;
  private final MessageService messages;
  private final WatchService watches;
  private final Supplier<Sentence> unavailableReasonSupplier;

  final MessageViews messageViews;
  final ExcludedNoticeViews excludedNoticeViews;
  final LineSummaryService lineSummary;
  final HealthService health;

  /**
   * Creates the service. Because the record is closed, {@code context} must contain placeholders
   * for the record and the components that depend on it.
   */
  public UrgentOnlyService(
      ServiceContext context,
      OpenUrgentMessages urgentMessages,
      PeerClocks peerClocks,
      Supplier<Sentence> unavailableReasonSupplier) {
    this.unavailableReasonSupplier = unavailableReasonSupplier;
    this.context = context;
    watches = new WatchService(context, context.record());
    messageViews = new MessageViews(context, urgentMessages, _ -> List.of());
    messages =
        new MessageService(
            context,
            context.threads(),
            context.changes(),
            context.urgent(),
            messageViews,
            watches,
            _ -> {
              throw new RecordUnavailableException(unavailableReasonSupplier.get());
            });
    excludedNoticeViews = new ExcludedNoticeViews(context);
    health = HealthService.withoutRecord(context);
    lineSummary =
        new LineSummaryService(
            context,
            context.warnings(),
            context.urgent(),
            peerClocks,
            new StatusService(context),
            new RecordService(context),
            messageViews,
            excludedNoticeViews,
            new KeyService(context, context.urgent(), context.statements().signingKeyCheck()),
            watches);
  }

  /**
   * Returns the last known watches. Until the record has supplied its terms, these are this party's
   * configured posts, each without an officer.
   */
  @Override
  public List<MessagingViews.Watch> watch() {
    if (context.terms().isPresent()) {
      return watches.watch();
    }
    return context.config().posts().stream()
        .map(post ->
            new MessagingViews.Watch(context.party(), post, null, null, null, null, List.of()))
        .toList();
  }

  public ServiceContext context() {
    return context;
  }

  public KeepOutService.Services keepOutServices() {
    return new KeepOutService.Services(context, messages, new KeepOutMessages(messageViews), null);
  }

  ChangeCounter changeCounter() {
    return context.changes();
  }

  /** Returns why the record is closed. */
  Sentence unavailableReason() {
    return unavailableReasonSupplier.get();
  }

  Reply submit(Request request) {
    return switch (request) {
      case MessageRequest.Send send when !isUrgent(send.kind()) ->
          Reply.refused(WarningKind.URGENT_ONLY.code(), unavailableReasonSupplier.get());
      case MessageRequest urgent -> messages.submit(urgent);
      default -> Reply.refused(WarningKind.URGENT_ONLY.code(), unavailableReasonSupplier.get());
    };
  }

  private static boolean isUrgent(MessageKind kind) {
    return Kind.valueOf(kind.name()).allowedLanes() == Kind.Lanes.URGENT;
  }
}
