package hotline.node.service.message;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageKind;
import hotline.line.base.NoticeRef;
import hotline.line.body.Address;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.Word;
import hotline.line.message.KeepOutText;
import hotline.line.message.MessageMeaning;
import hotline.line.rule.Refusals;
import hotline.node.base.ChangeCounter;
import hotline.node.base.DiskThread;
import hotline.node.base.Micros;
import hotline.node.base.Threads;
import hotline.node.message.MessageStatus;
import hotline.node.message.MessageViewBuilder;
import hotline.node.message.StatementText;
import hotline.node.service.common.InputParser;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.SigningContext;
import hotline.node.service.common.StatementService;
import hotline.node.urgent.UrgentLane;
import hotline.record.statement.Lane;
import hotline.record.statement.StatementId;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends messages, and records that they were displayed, acknowledged or answered. */
public final class MessageService {
  /**
   * The maximum number of messages that one request acknowledges in a flood of alarms. The request
   * also stops after {@link #FLOOD_ACKNOWLEDGEMENT_TIMEOUT}.
   */
  private static final int FLOOD_ACKNOWLEDGEMENTS_MAX = 10_000;

  private static final Duration FLOOD_ACKNOWLEDGEMENT_TIMEOUT = Duration.ofSeconds(20);

  private final SigningContext context;
  private final Threads threads;
  private final DiskThread floodReader;

  private final MessageViews messageViews;
  private final WatchService watchService;
  private final DeliveryReport deliveryReport;
  private final OwnStops ownStops;
  private final NamedFlights namedFlights;

  /** Creates the service. {@code noticeLookup} looks up a notice by ID or reference. */
  public MessageService(
      SigningContext context,
      Threads threads,
      ChangeCounter changeCounter,
      UrgentLane urgentLane,
      MessageViews messageViews,
      WatchService watchService,
      Function<String, Optional<NoticeRef>> noticeLookup) {
    this.context = context;
    this.threads = threads;
    floodReader =
        new DiskThread("flood", threads.allowedBlockingTime(FLOOD_ACKNOWLEDGEMENT_TIMEOUT));

    this.messageViews = messageViews;
    this.watchService = watchService;
    namedFlights = new NamedFlights(noticeLookup, threads);
    ownStops = new OwnStops(context, messageViews);
    deliveryReport = new DeliveryReport(context, threads, changeCounter, urgentLane, messageViews);
  }

  public Reply submit(MessageRequest request) {
    return switch (request) {
      case MessageRequest.Send send -> sendAndReportDelivery(() -> sendMessage(send));
      case MessageRequest.Stop stop ->
          sendAndReportDelivery(() -> sendMessage(stop.toSendRequest()));
      case MessageRequest.Lift(String message) ->
          sendAndReportDelivery(() -> ownStops.lift(message));
      case MessageRequest.AddDetails details ->
          sendAndReportDelivery(() -> ownStops.addDetails(details, this::sendMessage));
      case MessageRequest.Displayed(String message, String post) ->
          sendReceiptOrAnswerOnce(
              message,
              id -> new MessageBody.Displayed(id, post),
              steps -> steps.displayedUs(),
              context.statements()::submit);
      case MessageRequest.Accept(String message, String post, String officer) ->
          acknowledgeMessage(message, post, watchService.resolveOfficer(post, officer));
      case MessageRequest.AcceptFlood flood -> acknowledgeFlood(flood);
      case MessageRequest.Answer answer -> answerMessage(answer, Optional.empty());
    };
  }

  /**
   * Sends a message by calling {@code sendAction}, and returns the reply for the officer. If the
   * message raises an alarm, the reply also lists the parties that have received it.
   */
  public Reply sendAndReportDelivery(Supplier<Reply> sendAction) {
    return deliveryReport.sendAndReportDeliveries(sendAction);
  }

  public Reply sendMessage(MessageRequest.Send request) {
    Kind kind = Kind.valueOf(request.kind().name());
    try {
      List<Address> to = request.to().stream().map(MessageService::parseAddress).toList();
      if (kind.allowedLanes() == Kind.Lanes.URGENT) {
        return sendUrgent(kind, to, request);
      }
      MessageBody.Message body =
          buildMessageBody(kind, to, request, namedFlights.find(request.notices()));
      return context.terms().isEmpty()
          ? StatementService.refused(Refusals.NO_TERMS)
          : context.statements().submit(body);
    } catch (BadInput e) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, e.sentence());
    } catch (IllegalArgumentException e) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.from(e));
    }
  }

  /**
   * Sends an urgent message. If any address is unknown, the intended party cannot be identified, so
   * the message is signed without addresses. Nodes of every version then treat it as addressed to
   * everyone. If the record cannot be read, the message is sent without the flights that it names.
   */
  private Reply sendUrgent(Kind kind, List<Address> to, MessageRequest.Send request) {
    List<Address> unknown =
        context.keyring().resolveAddressees(context.party(), to, Lane.URGENT).unknown();
    Optional<List<NoticeRef>> flights = namedFlights.findPromptly(request.notices());
    MessageBody.Message body =
        buildMessageBody(
            kind, unknown.isEmpty() ? to : List.of(), request, flights.orElse(List.of()));
    Reply reply = context.statements().submitUrgent(body);

    if (!unknown.isEmpty()) {
      List<String> names = unknown.stream().map(MessageViewBuilder::formatAddress).toList();
      reply = withRemark(reply, Sentence.of("message.report.misaddressed", names));
    }
    return flights.isEmpty()
        ? withRemark(reply, Sentence.of("message.report.without-flights"))
        : reply;
  }

  private static Reply withRemark(Reply reply, Sentence remark) {
    return reply.done()
        ? reply.withState(reply.state(), reply.sentence().followedBy(remark))
        : reply;
  }

  private MessageBody.Message buildMessageBody(
      Kind kind, List<Address> to, MessageRequest.Send request, List<NoticeRef> noticeRefs) {
    return new MessageBody.Message(
        kind,
        to,
        replyDeadlineUs(kind, request),
        textOf(request),
        InputParser.nonBlankText(request.language()),
        InputParser.nonBlankText(request.position()).map(context.inputReader()::position),
        InputParser.parseHeightBandNear(
            request.floor(), request.ceiling(), request.position(), context.bandReader()),
        noticeRefs,
        parsePassedByVoiceTimeUs(request.passed()),
        parseTranslationOrReadBack(kind, request, noticeRefs));
  }

  /**
   * Returns whether the requested message is a translation of another message or a read-back of a
   * notice, or empty if it is neither. A translation must name the original message and a language.
   * A read-back must name exactly one notice.
   */
  private Optional<MessageBody.Again> parseTranslationOrReadBack(
      Kind kind, MessageRequest.Send request, List<NoticeRef> noticeRefs) {
    if (Boolean.TRUE.equals(request.readsBack())) {
      if (kind != Kind.QUERY || noticeRefs.size() != 1 || request.translates() != null) {
        throw new BadInput("message.refused.read-back");
      }
      return Optional.of(new MessageBody.Again.ReadBack());
    }
    if (request.translates() == null) {
      return Optional.empty();
    }
    StatementId originalId =
        StatementText.parseId(request.translates())
            .filter(id -> messageViews.find(id).isPresent())
            .orElseThrow(() -> new BadInput("message.refused.no-original"));
    if (kind != Kind.TEXT
        || InputParser.nonBlankText(request.text()).isEmpty()
        || InputParser.nonBlankText(request.language()).isEmpty()) {
      throw new BadInput("message.refused.translation");
    }
    return Optional.of(new MessageBody.Again.Translation(originalId));
  }

  private Optional<Long> parsePassedByVoiceTimeUs(@Nullable String text) {
    Optional<String> given = InputParser.nonBlankText(text);
    return given.isEmpty()
        ? Optional.empty()
        : Optional.of(context.inputReader().pastUs(given.get()));
  }

  /** Parses an address, ignoring case. The names of parties and posts are lower-case. */
  private static Address parseAddress(String input) {
    String address = input.toLowerCase(Locale.ROOT);
    int slash = address.indexOf('/');
    return slash < 0
        ? new Address(address.strip(), Optional.empty())
        : new Address(
            address.substring(0, slash).strip(), Optional.of(address.substring(slash + 1).strip()));
  }

  /**
   * Returns the time by which a message must be answered. A deadline in the request takes
   * precedence. Otherwise the terms set the deadline, unless the message needs no answer or has
   * already been passed by voice.
   */
  private Optional<Long> replyDeadlineUs(Kind kind, MessageRequest.Send request) {
    Instant now = context.clock().instant();
    Long seconds = request.replyWithinSeconds();
    if (seconds != null) {
      return Optional.of(Micros.fromInstant(now.plusSeconds(Math.clamp(seconds, 1, 604_800))));
    }
    if (request.passed() != null) {
      return Optional.empty();
    }
    return context
        .terms()
        .filter(_ -> MessageKind.of(kind.displayName()).hasReplyTime())
        .map(terms -> Micros.fromInstant(now) + terms.times().replyByUs());
  }

  /** Sends the text of a keep-out as a STOP. */
  public Reply sendKeepOut(String text, List<String> to) {
    return submit(new MessageRequest.Stop(to, text, "en", null, null, null, null, null));
  }

  /** Sends the text of a keep-out to the addressees of the version that it replaces. */
  public Reply sendNextVersion(String text, MessageStatus earlier) {
    return sendAndReportDelivery(() -> ownStops.sendText(Kind.STOP, text, earlier));
  }

  /**
   * Returns the text of a message. Replacing a keep-out requires the right to lift it, so a text
   * that would do so is quoted, which makes it a plain STOP.
   */
  private Optional<String> textOf(MessageRequest.Send request) {
    return InputParser.nonBlankText(request.text())
        .map(text ->
            KeepOutText.parse(text)
                    .flatMap(MessageMeaning.KeepOut::replaces)
                    .flatMap(messageViews::find)
                    .isPresent()
                ? '"' + text + '"'
                : text);
  }

  private Reply acknowledgeMessage(String messageId, String post, String officer) {
    return sendReceiptOrAnswerOnce(
        messageId,
        id -> new MessageBody.Accepted(id, post, officer),
        steps -> steps.acceptedUs(),
        context.statements()::submit);
  }

  /**
   * Acknowledges each message of a flood of alarms, oldest first. Only the messages that were
   * included in the count shown to the officer are acknowledged.
   */
  private Reply acknowledgeFlood(MessageRequest.AcceptFlood request) {
    List<StatementId> ids;
    try {
      ids =
          messageViews.findFloodIds(
              request.flood(), request.through(), FLOOD_ACKNOWLEDGEMENTS_MAX + 1, floodReader);
    } catch (IOException e) {
      return Reply.refused(
          RefusalCodes.DISK, Sentence.of("warning.message-ledger", String.valueOf(e.getMessage())));
    }
    if (ids.isEmpty()) {
      return Reply.refused(
          RefusalCodes.FLOOD_UNKNOWN, Sentence.of("message.refused.flood-unknown"));
    }
    String officer = watchService.resolveOfficer(request.post(), request.officer());
    long deadlineNs = threads.nanoTime() + FLOOD_ACKNOWLEDGEMENT_TIMEOUT.toNanos();
    int acknowledgedCount = 0;
    for (StatementId each : ids) {
      if (acknowledgedCount == FLOOD_ACKNOWLEDGEMENTS_MAX || threads.nanoTime() - deadlineNs > 0) {
        return Reply.refused(
            RefusalCodes.FLOOD_REMAINS, Sentence.of("message.flood.remains", acknowledgedCount));
      }
      Reply reply = acknowledgeMessage(each.toString(), request.post(), officer);
      if (!reply.done()) {
        return reply;
      }
      acknowledgedCount++;
    }
    return Reply.ok(Sentence.of("message.flood.accepted", acknowledgedCount));
  }

  /** Answers a message, optionally naming the notice that complies with it. */
  public Reply answerMessage(MessageRequest.Answer request, Optional<NoticeRef> complyingNotice) {
    return answerMessage(request, complyingNotice, context.statements()::submit);
  }

  /**
   * Works like {@link #answerMessage(MessageRequest.Answer, Optional)}, but does not wait for the
   * outcome. The reply has the ID of the statement, if one was signed.
   */
  public Reply enqueueAnswer(MessageRequest.Answer request, Optional<NoticeRef> complyingNotice) {
    return answerMessage(request, complyingNotice, context.statements()::enqueue);
  }

  private Reply answerMessage(
      MessageRequest.Answer request,
      Optional<NoticeRef> complyingNotice,
      Function<Body, Reply> routineSubmitter) {
    Word answerWord = Word.valueOf(request.word().name());
    Optional<Reply> refusal =
        StatementText.parseId(request.message())
            .flatMap(messageViews::find)
            .flatMap(message -> refusalIfAnswerNotAllowed(message, answerWord, request.version()));
    if (refusal.isPresent()) {
      return refusal.get();
    }
    return sendReceiptOrAnswerOnce(
        request.message(),
        id ->
            new MessageBody.Answer(
                id, answerWord, InputParser.nonBlankText(request.text()), complyingNotice),
        steps -> steps.finalAnswer().map(MessageStatus.AnswerDetails::timeUs).orElse(null),
        routineSubmitter);
  }

  /**
   * Returns a refusal if an answer must not be sent: it contradicts this party's earlier answer,
   * refers to an outdated version of a notice, or confirms an incorrect read-back.
   */
  private Optional<Reply> refusalIfAnswerNotAllowed(
      MessageStatus message, Word answerWord, @Nullable Integer noticeVersion) {
    Optional<String> earlier =
        message
            .progressOf(context.party())
            .flatMap(MessageStatus.PartyProgress::finalAnswer)
            .map(each -> each.word().name());
    if (earlier.isPresent()) {
      return earlier
          .filter(each -> !each.equals(answerWord.name()))
          .map(each ->
              Reply.refused(
                  RefusalCodes.ANSWERED_OTHERWISE,
                  Sentence.of("notice.answered-otherwise", each, answerWord.name())));
    }
    if (message.body().kind() == Kind.CONFLICT) {
      return message.body().notices().stream()
          .flatMap(each -> context.read(state -> state.notices().findLive(each.entity())).stream())
          .filter(each -> each.party().equals(context.party()))
          .findFirst()
          .flatMap(own -> NoticeText.refusalIfOutdated(own, noticeVersion));
    }
    return messageViews
        .readBacks
        .compareIfReadBack(message.body())
        .filter(readBack -> !readBack.same() && AnswerWord.valueOf(answerWord.name()).isPositive())
        .map(readBack ->
            Reply.refused(
                RefusalCodes.READ_BACK_DIFFERS,
                Sentence.of("read-back.refused", readBack.words())));
  }

  /**
   * Sends a receipt or an answer in the lane of the original message, unless it has already been
   * sent.
   */
  private Reply sendReceiptOrAnswerOnce(
      String messageId,
      Function<StatementId, Body> replyBodyBuilder,
      Function<MessageStatus.PartyProgress, @Nullable Long> alreadySentTimeUs,
      Function<Body, Reply> routineSubmitter) {
    Optional<MessageStatus> original = StatementText.parseId(messageId).flatMap(messageViews::find);
    if (original.isEmpty()) {
      return StatementService.refused(Refusals.MESSAGE_UNKNOWN);
    }
    if (original.get().mode() != context.config().mode()) {
      return StatementService.refused(
          Refusals.WRONG_MODE, context.config().mode(), original.get().mode());
    }
    Optional<MessageStatus.PartyProgress> own = original.get().progressOf(context.party());
    if (own.isEmpty()) {
      return StatementService.refused(Refusals.NOT_ADDRESSED, context.party());
    }
    if (alreadySentTimeUs.apply(own.get()) != null) {
      return alreadySentReply();
    }
    Body reply = replyBodyBuilder.apply(original.get().id());
    return original.get().lane() == Lane.URGENT
        ? context.statements().submitUrgent(reply)
        : routineSubmitter.apply(reply);
  }

  private static Reply alreadySentReply() {
    return Reply.ok(Sentence.of("message.said-already"));
  }
}
