package hotline.node.service;

import hotline.line.body.Kind;
import hotline.node.api.LineApi;
import hotline.node.api.LineQueries;
import hotline.node.api.MessageKind;
import hotline.node.api.MessageRequest;
import hotline.node.api.NodeQueries;
import hotline.node.api.Past;
import hotline.node.api.Reply;
import hotline.node.api.Request;
import hotline.node.api.Views;
import hotline.node.base.Composite;
import hotline.node.service.common.ServiceContext;
import hotline.node.service.keys.KeyService;
import hotline.node.service.message.MessageService;
import hotline.node.service.message.MessageViews;
import hotline.node.service.message.PeerClocks;
import hotline.node.service.message.WatchService;
import hotline.node.service.notice.OutsideViews;
import hotline.node.service.record.RecordService;
import hotline.node.service.status.StatusService;
import hotline.text.Sentence;
import java.lang.reflect.Method;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The node's service while its record cannot be used: STOP, DISTRESS, WARNING and line checks, and
 * their receipts and answers.
 */
public final class UrgentOnlyService implements NodeQueries.Calls, LineQueries.Watches {
  /** The code of every refusal. */
  private static final String CODE = "urgent-only";

  private final ServiceContext context;
  private final MessageViews views;
  private final MessageService messages;
  private final OutsideViews outside;
  private final LineService line;
  private final Supplier<Sentence> why;

  /** {@code context} has the stand-ins for the record. */
  public UrgentOnlyService(ServiceContext context, PeerClocks peerClocks, Supplier<Sentence> why) {
    this.why = why;
    this.context = context;
    WatchService watches = new WatchService(context);
    views = new MessageViews(context, _ -> List.of());
    messages = new MessageService(context, views, watches, _ -> Optional.empty());
    outside = new OutsideViews(context);
    line =
        new LineService(
            context,
            peerClocks,
            new StatusService(context),
            new RecordService(context),
            views,
            outside,
            new KeyService(context, context.statements().own()),
            watches);
  }

  /** The posts of the settings; who has the watch is in the record. */
  @Override
  public List<Views.Watch> watch() {
    return context.config().posts().stream()
        .map(post -> new Views.Watch(context.party(), post, null, null, null, null, List.of()))
        .toList();
  }

  @Override
  public long awaitChange(long seen, long atMostMs) throws InterruptedException {
    return context.changes().await(seen, atMostMs);
  }

  @Override
  public Optional<Sentence> urgentOnly() {
    return Optional.of(why.get());
  }

  @Override
  public Past past(Instant at) {
    throw new IllegalStateException("there is no past without the record");
  }

  @Override
  public Reply say(Request request) {
    return switch (request) {
      case MessageRequest.Send send when !isUrgent(send.kind()) -> Reply.refused(CODE, why.get());
      case MessageRequest urgent -> messages.say(urgent);
      default -> Reply.refused(CODE, why.get());
    };
  }

  private static boolean isUrgent(MessageKind kind) {
    return Kind.valueOf(kind.name()).lanes() == Kind.Lanes.URGENT;
  }

  /** The node's API: the whole one while there is one, else that of {@code alone}. */
  public static LineApi api(Supplier<@Nullable LineApi> whole, Supplier<UrgentOnlyService> alone) {
    return Composite.of(
        LineApi.class,
        () -> {
          LineApi all = whole.get();
          return all == null ? alone.get().parts() : List.of(all);
        },
        (_, method, _) -> nothing(method));
  }

  private List<Object> parts() {
    return List.of(this, line, views, outside);
  }

  private static Object nothing(Method method) {
    if (method.getReturnType() == List.class) {
      return List.of();
    }
    if (method.getReturnType() == Optional.class) {
      return Optional.empty();
    }
    throw new IllegalStateException(method.getName() + " while only the urgent lane works");
  }
}
