package hotline.node.service.declare;

import hotline.api.Reply;
import hotline.api.query.ProgressApi.RunningTask;
import hotline.api.query.ProgressApi.TaskKind;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeBody;
import hotline.line.rule.Refusals;
import hotline.node.base.RunningTasks;
import hotline.node.message.StatementText;
import hotline.node.service.common.StatementService;
import hotline.node.service.notice.NoticeService;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Executes a list of requests, such as the items of an import. Consecutive new notices are all
 * signed and queued before any outcome is awaited, which saves round trips to the host. Any other
 * request may depend on earlier ones, so it is executed only after their outcomes are known.
 *
 * <p>An instance executes one list, on one thread.
 */
public final class BulkDeclaration {
  /**
   * How many notices are prepared before they are signed. Preparing takes longer than signing, so
   * notices that were sent one by one would each cause a checkpoint, and requests for details.
   */
  private static final int NOTICES_SIGNED_TOGETHER = 50;

  /**
   * A notice that has been signed and awaits its outcome. {@code index} is the position of its
   * reply in the list of replies.
   */
  private record PendingNotice(int index, StatementId id, NoticeBody body) {}

  private final StatementService statementService;
  private final PlanningService planningService;
  private final NoticeService noticeService;
  private final List<Reply> replies = new ArrayList<>();

  /**
   * The notices that are validated and stored but not signed yet, by the position of their reply.
   */
  private final Map<Integer, NoticeBody> preparedNotices = new LinkedHashMap<>();

  private final List<PendingNotice> pendingNotices = new ArrayList<>();

  public BulkDeclaration(
      StatementService statementService,
      PlanningService planningService,
      NoticeService noticeService) {
    this.statementService = statementService;
    this.planningService = planningService;
    this.noticeService = noticeService;
  }

  /**
   * Executes the requests, and returns one reply for each, in the same order.
   *
   * @param singleRequestExecutor executes a single request that is not a new notice
   */
  public List<Reply> executeRequests(
      List<Request> requests, Function<Request, Reply> singleRequestExecutor) {
    return executeRequests(requests, singleRequestExecutor, (_, _) -> {});
  }

  /**
   * Executes the requests, and calls {@code beforeSigning} with the position of each declaration
   * and the version of the notice that it will create. An amendment is reported only if it names
   * the version that it replaces.
   */
  public List<Reply> executeRequests(
      List<Request> requests,
      Function<Request, Reply> singleRequestExecutor,
      BiConsumer<Integer, NoticeRef> beforeSigning) {
    try (RunningTasks.Reporter reporter = planningService.newProgressReporter()) {
      for (Request each : requests) {
        Sentence summary = Sentence.of("progress.declaring", replies.size(), requests.size());
        reporter.report(
            new RunningTask(TaskKind.DECLARING, summary, replies.size(), requests.size()));
        execute(each, singleRequestExecutor, beforeSigning);
      }
      signPreparedNotices();
      Sentence summary = Sentence.of("progress.recording", pendingNotices.size());
      reporter.report(
          new RunningTask(TaskKind.DECLARING, summary, replies.size(), requests.size()));
      awaitPendingNotices();
    }
    return List.copyOf(replies);
  }

  private void execute(
      Request request,
      Function<Request, Reply> singleRequestExecutor,
      BiConsumer<Integer, NoticeRef> beforeSigning) {
    if (request instanceof NoticeRequest.Declare notice && isSignedInBulk(notice)) {
      replies.add(
          planningService.declareNewNotice(
              notice,
              body -> {
                if (body instanceof NoticeBody.Declare declared) {
                  beforeSigning.accept(
                      replies.size(), new NoticeRef(declared.entity(), declared.version()));
                }
                preparedNotices.put(replies.size(), body);
                return Reply.ok(Sentence.EMPTY);
              }));
      if (preparedNotices.size() >= NOTICES_SIGNED_TOGETHER) {
        signPreparedNotices();
      }
    } else {
      awaitPendingNotices();
      if (request instanceof NoticeRequest.Declare amendment
          && amendment.entity() != null
          && amendment.version() != null) {
        long next = amendment.version() + 1L;
        noticeService
            .findLiveNotice(amendment.entity())
            .ifPresent(
                live -> beforeSigning.accept(replies.size(), new NoticeRef(live.entity(), next)));
      }
      replies.add(singleRequestExecutor.apply(request));
    }
  }

  /** Returns false if a declaration is passed to the executor of single requests. */
  static boolean isSignedInBulk(NoticeRequest.Declare request) {
    return request.entity() == null && request.answers() == null;
  }

  private void signPreparedNotices() {
    preparedNotices.forEach((index, body) -> {
      Reply reply = statementService.enqueue(body);
      replies.set(index, reply);
      String id = reply.id();
      if (reply.done() && id != null) {
        pendingNotices.add(new PendingNotice(index, StatementText.parseId(id).orElseThrow(), body));
      }
    });
    preparedNotices.clear();
  }

  private void awaitPendingNotices() {
    signPreparedNotices();
    List<Reply> outcomes =
        statementService.awaitOutcomes(pendingNotices.stream().map(PendingNotice::id).toList());
    for (int i = 0; i < outcomes.size(); i++) {
      PendingNotice notice = pendingNotices.get(i);
      boolean stale = outcomes.get(i).code().equals(Refusals.STALE.code());
      replies.set(notice.index(), stale ? noticeService.submit(notice.body()) : outcomes.get(i));
    }
    pendingNotices.clear();
  }
}
