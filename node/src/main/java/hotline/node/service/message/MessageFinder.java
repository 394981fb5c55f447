package hotline.node.service.message;

import hotline.line.LineState;
import hotline.line.body.Body;
import hotline.line.body.MessageBody;
import hotline.line.message.LiftText;
import hotline.line.message.LineMessage;
import hotline.node.base.Micros;
import hotline.node.service.common.ServiceContext;
import hotline.node.urgent.UrgentLane;
import hotline.record.statement.Chain;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds messages in the record and in the urgent lane, each once. */
final class MessageFinder {
  private final ServiceContext context;

  MessageFinder(ServiceContext context) {
    this.context = context;
  }

  /** The latest messages, newest first. */
  List<MessageStatus> latest(int limit) {
    return merge(state -> state.messages().latest(limit), _ -> true).limit(limit).toList();
  }

  /** The recorded messages that pass a cheap test, and all unrecorded ones; newest first. */
  Stream<MessageStatus> candidates(Predicate<LineMessage> test) {
    return merge(state -> recorded(state, test), _ -> true);
  }

  private static List<LineMessage> recorded(LineState state, Predicate<LineMessage> test) {
    return Stream.concat(
            state.messages().oldStops().all().stream(), state.messages().all().stream())
        .filter(test)
        .toList();
  }

  private Stream<MessageStatus> merge(
      Function<LineState, List<LineMessage>> recorded, Predicate<Statement> wanted) {
    // The lane is read first: a message that is recorded between the two reads is not missed.
    Map<StatementId, MessageStatus> all = new HashMap<>();
    context
        .view()
        .messagesNotRecorded(wanted)
        .forEach(each -> direct(each).ifPresent(message -> all.put(message.id(), message)));
    for (LineMessage each : context.read(recorded)) {
      all.put(each.id(), MessageStatus.of(each, context.view().replies(each.id())));
    }
    return all.values().stream()
        .sorted(
            Comparator.comparingLong(MessageStatus::saidUs)
                .reversed()
                .thenComparing(MessageStatus::id));
  }

  /** When each STOP or DISTRESS was first lifted. */
  Map<StatementId, Instant> liftTimes() {
    Map<StatementId, Instant> times = new HashMap<>();
    merge(state -> recorded(state, each -> isLift(each.body())), MessageFinder::isLift)
        .forEachOrdered(lift ->
            liftedBy(lift).ifPresent(stop -> times.put(stop, Micros.instant(lift.saidUs()))));
    return times;
  }

  private static boolean isLift(Statement said) {
    return UrgentLane.decode(said).orElse(null) instanceof MessageBody.Message body && isLift(body);
  }

  private static boolean isLift(MessageBody.Message body) {
    return LiftText.read(body).isPresent();
  }

  /** The STOP or DISTRESS that a message lifts: one of the same verified sender and mode. */
  Optional<StatementId> liftedBy(MessageStatus lift) {
    return LiftText.read(lift.body())
        .flatMap(this::find)
        .filter(stop -> LiftText.stands(stop.body().kind()))
        .filter(stop -> stop.party().equals(lift.party()) && stop.mode() == lift.mode())
        .filter(stop -> reachesAll(lift, stop) && isVerified(lift))
        .map(MessageStatus::id);
  }

  /** Otherwise a STOP would leave the list of a party at which no lifting has sounded. */
  private static boolean reachesAll(MessageStatus lift, MessageStatus stop) {
    return lift.body().to().equals(stop.body().to())
        || lift.addressed().containsAll(stop.addressed());
  }

  private Optional<MessageStatus> direct(Statement statement) {
    Optional<Body> body = UrgentLane.decode(statement);
    return body.orElse(null) instanceof MessageBody.Message message
        ? Optional.of(
            MessageStatus.of(
                statement, message, context.parties(), context.view().replies(statement.id())))
        : Optional.empty();
  }

  /** One message, by whatever way it is known. */
  Optional<MessageStatus> find(StatementId id) {
    // The lane is read first: a message that is recorded between the two reads is not missed.
    Optional<Statement> inLane = context.view().inLane(id);
    Optional<LineMessage> recorded =
        context.read(
            state -> state.messages().message(id).or(() -> state.messages().oldStops().find(id)));
    if (recorded.isPresent()) {
      return Optional.of(MessageStatus.of(recorded.get(), context.view().replies(id)));
    }
    return inLane.flatMap(this::direct);
  }

  /** A message that rang without its key being known is not verified until it is. */
  boolean isVerified(MessageStatus message) {
    return message.index() != null
        || message.party().equals(context.party())
        || context
            .view()
            .inLane(message.id())
            .filter(statement -> {
              Chain chain = statement.header().chain();
              return context
                  .keyring()
                  .speaking(chain.party(), chain.node(), statement.keyId())
                  .filter(statement::signedBy)
                  .isPresent();
            })
            .isPresent();
  }
}
