package hotline.cli;

import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.WatchRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.cli.client.UnreachableException;
import hotline.testkit.Chance;
import hotline.testkit.history.ClientOperation;
import hotline.testkit.history.ClientOperation.OperationType;
import hotline.testkit.history.ClientOperation.Outcome;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client of one node in the linearizability test. It makes one call at a time, and adds each call
 * to the shared history.
 */
final class LinearizabilityClient implements Runnable {
  private static final String RECORD_KEY = "record";
  private static final int NEWEST_MESSAGE_COUNT = 5;

  /** An upper bound on the number of concurrent clients. */
  private static final int CLIENTS_MAX = 16;

  /** The back-off after a call that the node did not answer. */
  private static final long BACK_OFF_NS = 200_000_000;

  private final int clientNumber;
  private final NodeSubprocess node;
  private final Chance chance;
  private final HistoryClock clock;
  private final Queue<ClientOperation> history;
  private final BooleanSupplier keepRunning;
  private final Instant noticeStartTime;
  private int submittedCount;
  private boolean hasDeclaredNotice;
  private int declarationCount;

  /** A clock that returns the microseconds since the history began. */
  interface HistoryClock {
    long nowUs();
  }

  /**
   * Creates a client. All clients get the same {@code noticeStartTime}, so that all their notices
   * overlap.
   */
  LinearizabilityClient(
      int clientNumber,
      NodeSubprocess node,
      Chance chance,
      HistoryClock clock,
      Queue<ClientOperation> history,
      BooleanSupplier keepRunning,
      Instant noticeStartTime) {
    this.clientNumber = clientNumber;
    this.node = node;
    this.chance = chance;
    this.clock = clock;
    this.history = history;
    this.keepRunning = keepRunning;
    this.noticeStartTime = noticeStartTime;
  }

  @Override
  public void run() {
    while (keepRunning.getAsBoolean()) {
      NodeSubprocess.NodeRun process = node.currentRun();
      switch ((int) chance.between(0, 24)) {
        // Declare rarely: each notice is disclosed for every notice that it overlaps, which is
        // slow.
        case 24 -> declareOrAmendNotice(process);
        default -> makeQuickCall(process);
      }
      LockSupport.parkNanos(1_000_000L * chance.between(1, 30));
    }
  }

  private void makeQuickCall(NodeSubprocess.NodeRun process) {
    switch ((int) chance.between(0, 5)) {
      case 0, 1 -> sendText(process);
      case 2 -> takeWatch(process);
      case 3 -> readRecordSize(process);
      case 4 -> readWatchHolders(process);
      default -> readNewestMessages(process);
    }
  }

  private boolean isHost() {
    return node.party.equals(MultiProcessLine.HOST_PARTY);
  }

  private void recordOp(
      NodeSubprocess.NodeRun process,
      OperationType act,
      String key,
      @Nullable String value,
      @Nullable Long index,
      Outcome outcome,
      long callUs) {
    history.add(
        new ClientOperation(
            clientNumber,
            node.party,
            process.runNumber(),
            isHost(),
            act,
            key,
            value,
            index,
            outcome,
            callUs,
            clock.nowUs()));
  }

  /** Submits a request, and adds its outcome to the history. */
  private void submit(
      NodeSubprocess.NodeRun process,
      OperationType act,
      String key,
      String value,
      Supplier<Reply> call) {
    long callUs = clock.nowUs();
    Reply reply;
    try {
      reply = call.get();
    } catch (UnreachableException | RefusedException e) {
      recordOp(process, act, key, value, null, Outcome.UNKNOWN, callUs);
      LockSupport.parkNanos(BACK_OFF_NS);
      return;
    }
    Outcome outcome =
        switch (reply.state()) {
          case QUEUED -> Outcome.KEPT;
          case RECORDED, CONFIRMED -> Outcome.OK;
          case REFUSED -> reply.id() == null ? Outcome.REFUSED : Outcome.UNKNOWN;
        };
    recordOp(process, act, key, value, reply.index(), outcome, callUs);
  }

  private String nextValue() {
    submittedCount++;
    return clientNumber + "-" + submittedCount;
  }

  private void sendText(NodeSubprocess.NodeRun process) {
    String text = nextValue();
    submit(
        process,
        OperationType.SAY,
        RECORD_KEY,
        text,
        () -> process.api().submit(MessageRequest.Send.toAll(MessageKind.TEXT, text, "en")));
  }

  private void takeWatch(NodeSubprocess.NodeRun process) {
    String officer = nextValue();
    submit(
        process,
        OperationType.TAKE,
        node.party + "/duty",
        officer,
        () -> process.api().submit(new WatchRequest.Take("duty", officer)));
  }

  /** Declares a notice on the first call, and amends one of its party's notices on later calls. */
  private void declareOrAmendNotice(NodeSubprocess.NodeRun process) {
    long callUs = clock.nowUs();
    String party = node.party;
    try {
      List<String> own =
          process.api().notices().notices(false).stream()
              .filter(FlightViews.Notice::own)
              .map(FlightViews.Notice::entity)
              .toList();
      if (hasDeclaredNotice && own.isEmpty()) {
        return;
      }
      callUs = clock.nowUs();
      Reply reply =
          process
              .api()
              .submit(overlappingNoticeRequest(hasDeclaredNotice ? chance.pick(own) : null));
      hasDeclaredNotice = true;
      recordOp(
          process,
          OperationType.DECLARE,
          party,
          reply.id(),
          reply.index(),
          outcomeOf(reply),
          callUs);
    } catch (UnreachableException | RefusedException e) {
      hasDeclaredNotice = true;
      recordOp(process, OperationType.DECLARE, party, null, null, Outcome.UNKNOWN, callUs);
      LockSupport.parkNanos(BACK_OFF_NS);
    }
  }

  private static Outcome outcomeOf(Reply reply) {
    return switch (reply.state()) {
      case QUEUED -> Outcome.KEPT;
      case RECORDED, CONFIRMED -> Outcome.OK;
      // A statement that was signed and then withdrawn may still take effect.
      case REFUSED ->
          reply.id() == null || reply.code().equals("stale") ? Outcome.REFUSED : Outcome.UNKNOWN;
    };
  }

  /**
   * Returns a notice with a fixed place, height and first hour, so that it overlaps all others. Its
   * end time is unique, because a version that changes nothing would not make other notices stale.
   */
  private NoticeRequest.Declare overlappingNoticeRequest(@Nullable String entity) {
    return NoticeRequest.Declare.builder("transit")
        .entity(entity)
        .volumes(
            List.of(
                new NoticeRequest.Volume(
                    List.of("47.2N 8.2E"),
                    "3 NM",
                    "11000 ft STD",
                    "13000 ft STD",
                    noticeStartTime.toString(),
                    noticeStartTime
                        .plus(
                            60 + (declarationCount++ * CLIENTS_MAX + clientNumber) % 1_200,
                            ChronoUnit.MINUTES)
                        .toString(),
                    null)))
        .build();
  }

  private void readRecordSize(NodeSubprocess.NodeRun process) {
    long callUs = clock.nowUs();
    try {
      long size = process.api().line().record().size();
      recordOp(process, OperationType.SIZE, RECORD_KEY, null, size, Outcome.OK, callUs);
    } catch (UnreachableException | RefusedException e) {
      LockSupport.parkNanos(BACK_OFF_NS);
    }
  }

  private void readWatchHolders(NodeSubprocess.NodeRun process) {
    long callUs = clock.nowUs();
    try {
      for (MessagingViews.Watch watch : process.api().watches().watch()) {
        recordOp(
            process,
            OperationType.HOLDER,
            watch.party() + "/" + watch.post(),
            watch.officer(),
            null,
            Outcome.OK,
            callUs);
      }
    } catch (UnreachableException | RefusedException e) {
      LockSupport.parkNanos(BACK_OFF_NS);
    }
  }

  private void readNewestMessages(NodeSubprocess.NodeRun process) {
    long callUs = clock.nowUs();
    try {
      recordMessageReads(process, process.api().messages().messages(NEWEST_MESSAGE_COUNT), callUs);
    } catch (UnreachableException | RefusedException e) {
      LockSupport.parkNanos(BACK_OFF_NS);
    }
  }

  private void recordMessageReads(
      NodeSubprocess.NodeRun process, List<MessagingViews.Message> messages, long callUs) {
    for (MessagingViews.Message message : messages) {
      if (message.index() != null) {
        recordOp(
            process,
            OperationType.ENTRY,
            RECORD_KEY,
            message.text(),
            message.index(),
            Outcome.OK,
            callUs);
      }
    }
  }

  /** Makes the final reads, after all changes have stopped. */
  void makeFinalReads() {
    readRecordSize(node.currentRun());
    readWatchHolders(node.currentRun());
  }
}
