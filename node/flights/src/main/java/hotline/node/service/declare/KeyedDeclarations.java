package hotline.node.service.declare;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeBody;
import hotline.node.own.DeclarationKeyStore;
import hotline.node.own.DeclarationKeyStore.Declaration;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.StatementService;
import hotline.node.service.notice.NoticeService;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.json.JsonMapper;

/**
 * Executes each declaration with an idempotency key at most once.
 *
 * <p>The key is stored with the notice's id before the notice is signed. A repeated request is
 * answered from the outbox and the record, so it is safe after a crash at any moment. If the notice
 * is in neither, the first request had no effect, and is executed again. Each flight of a batch has
 * a key of its own, so a repeated batch completes one that was interrupted.
 *
 * <p>This class is thread-safe.
 */
public final class KeyedDeclarations {
  /** The notice that is stored with the key of a whole batch. */
  private static final NoticeRef NO_NOTICE =
      new NoticeRef(new EntityId(new byte[EntityId.LENGTH_BYTES]), 1);

  private final DeclarationKeyStore store;
  private final StatementService statements;
  private final PlanningService planning;
  private final NoticeService notices;
  private final Set<Hash> keysInProgress = ConcurrentHashMap.newKeySet();

  /** A flight of a batch, with its position in the batch and its own key. */
  private record BatchItem(int index, Hash key, NoticeRequest.Declare request) {}

  public KeyedDeclarations(
      DeclarationKeyStore store,
      StatementService statements,
      PlanningService planning,
      NoticeService notices) {
    this.store = store;
    this.statements = statements;
    this.planning = planning;
    this.notices = notices;
  }

  /** Declares or amends a flight, unless an earlier request with this key has done so. */
  public Reply declare(String key, NoticeRequest.Declare request) {
    Hash keyHash = hashOf(key);
    if (!keysInProgress.add(keyHash)) {
      return inProgressRefusal();
    }
    try {
      return declareOnce(keyHash, request);
    } finally {
      keysInProgress.remove(keyHash);
    }
  }

  /**
   * Executes those declarations of a batch that no earlier request with this key has executed, and
   * returns one reply for each declaration.
   *
   * @throws RefusedException if the key belongs to another request or is in use, or if the disk
   *     fails; in the last case, some flights may have been declared
   */
  public List<Reply> declareAll(String key, List<NoticeRequest.Declare> requests) {
    Hash keyHash = hashOf(key);
    if (!keysInProgress.add(keyHash)) {
      throw new RefusedException(inProgressRefusal());
    }
    try {
      Hash batchHash = hashOfJson(requests);
      Optional<Declaration> earlier = store.find(keyHash);
      if (earlier.isEmpty()) {
        store.save(keyHash, new Declaration(batchHash, NO_NOTICE));
      } else if (!earlier.get().request().equals(batchHash)) {
        throw new RefusedException(reusedRefusal());
      }
      List<Reply> replies = declareRemaining(key + "\n" + batchHash.hex(), requests);
      if (replies.stream().noneMatch(Reply::done)) {
        store.remove(keyHash);
      }
      return replies;
    } catch (IOException e) {
      throw new RefusedException(diskFailure(e));
    } finally {
      keysInProgress.remove(keyHash);
    }
  }

  private List<Reply> declareRemaining(String batchKey, List<NoticeRequest.Declare> requests)
      throws IOException {
    SortedMap<Integer, Reply> replies = new TreeMap<>();
    List<BatchItem> remaining = new ArrayList<>();
    for (int index = 0; index < requests.size(); index++) {
      var item = new BatchItem(index, hashOf(batchKey + "\n" + index), requests.get(index));
      findOutcome(item.key(), item.request())
          .ifPresentOrElse(reply -> replies.put(item.index(), reply), () -> remaining.add(item));
    }
    Iterator<BatchItem> singles =
        remaining.stream()
            .filter(each -> !BulkDeclaration.isSignedInBulk(each.request()))
            .iterator();
    List<Reply> executed =
        new BulkDeclaration(statements, planning, notices)
            .executeRequests(
                remaining.stream().<Request>map(BatchItem::request).toList(),
                request -> declareOnce(singles.next().key(), (NoticeRequest.Declare) request),
                (position, notice) -> saveIfSignedInBulk(remaining.get(position), notice));
    for (int position = 0; position < executed.size(); position++) {
      replies.put(remaining.get(position).index(), executed.get(position));
    }
    return List.copyOf(replies.values());
  }

  private void saveIfSignedInBulk(BatchItem item, NoticeRef notice) {
    try {
      if (BulkDeclaration.isSignedInBulk(item.request())) {
        store.save(item.key(), new Declaration(hashOfJson(item.request()), notice));
      }
    } catch (IOException e) {
      throw new RefusedException(diskFailure(e));
    }
  }

  private Reply declareOnce(Hash key, NoticeRequest.Declare request) {
    Hash requestHash = hashOfJson(request);
    try {
      Optional<Reply> repeated = findOutcome(key, request);
      if (repeated.isPresent()) {
        return repeated.get();
      }
      Reply reply = planning.declare(request, body -> saveAndSubmit(key, requestHash, body));
      if (!reply.done()) {
        store.remove(key);
      }
      return reply;
    } catch (IOException e) {
      return diskFailure(e);
    }
  }

  private Reply saveAndSubmit(Hash key, Hash requestHash, NoticeBody body) {
    if (body instanceof NoticeBody.Declare declared) {
      try {
        store.save(
            key,
            new Declaration(requestHash, new NoticeRef(declared.entity(), declared.version())));
      } catch (IOException e) {
        return diskFailure(e);
      }
    }
    return notices.submit(body);
  }

  /** Returns the reply to a request whose key is in use, or empty if it must be executed. */
  private Optional<Reply> findOutcome(Hash key, NoticeRequest.Declare request) throws IOException {
    Declaration earlier = store.find(key).orElse(null);
    if (earlier == null) {
      return Optional.empty();
    }
    if (!earlier.request().equals(hashOfJson(request))) {
      return Optional.of(reusedRefusal());
    }
    Optional<Reply> outcome = findOutcome(earlier.notice());
    // The number of a refused version is used again, perhaps by a different amendment. That one
    // stores its request before it is signed, so the request is read after the outcome.
    boolean isOtherRequest =
        store
            .findRequestJson(earlier.notice())
            .filter(json -> !json.equals(JsonMapper.shared().writeValueAsString(request)))
            .isPresent();
    return isOtherRequest ? Optional.empty() : outcome;
  }

  private Optional<Reply> findOutcome(NoticeRef notice) {
    // The outbox comes first, so that a notice that is recorded between the two checks is found.
    boolean isQueued = planning.turns().hasDeclarationInOutbox(notice.entity());
    boolean isRecorded =
        notices
            .notice(notice.entity().hex())
            .filter(each -> each.own() && each.version() >= notice.version())
            .isPresent();
    Sentence repeated =
        Sentence.of("notice.key.repeated", NoticeText.shortReference(notice.entity()));
    if (isRecorded) {
      return Optional.of(Reply.ok(repeated));
    }
    return isQueued
        ? Optional.of(
            Reply.ok(repeated)
                .withState(Reply.State.QUEUED, repeated.followedBy(Sentence.of("reply.queued"))))
        : Optional.empty();
  }

  private static Hash hashOf(String text) {
    return Merkle.leaf(text.getBytes(StandardCharsets.UTF_8));
  }

  private static Hash hashOfJson(Object request) {
    return Merkle.leaf(JsonMapper.shared().writeValueAsBytes(request));
  }

  private static Reply inProgressRefusal() {
    return Reply.refused(RefusalCodes.KEY_IN_PROGRESS, Sentence.of("notice.key.in-progress"));
  }

  private static Reply reusedRefusal() {
    return Reply.refused(RefusalCodes.KEY_REUSED, Sentence.of("notice.key.reused"));
  }

  private static Reply diskFailure(IOException e) {
    return Reply.refused(RefusalCodes.DISK, Sentence.of("reply.disk", e.getMessage()));
  }
}
