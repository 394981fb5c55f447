package hotline.alarms;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.query.IfRecordOpen;
import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.Request;
import hotline.api.request.TodoRequest;
import hotline.api.view.Views;
import hotline.api.view.traffic.SharedPositionAccess;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The to-do list of one node. Each read evaluates all rules at once on an executor, and waits only
 * a limited time for them, so a slow or failing rule neither delays nor hides another kind of
 * alarm. {@link Occurrences} then applies the acknowledgements.
 *
 * <p>This class is thread-safe.
 */
public final class TodoService implements TodoApi {
  private static final Duration BRIEF_WAIT = Duration.ofMillis(100);
  private static final Duration LONG_WAIT = Duration.ofSeconds(5);

  private static final int ITEMS_PER_REQUEST_MAX = 10_000;
  private static final int OFFICER_NAME_LENGTH_MAX = 40;

  private final LineApi api;
  private final InstantSource clock;
  private final AcknowledgedItems acknowledgedItems;
  private final List<RuleRunner> runners;
  private final FaultConsolidator faults;
  private final AlarmCounter alarmCounter;
  private final LongSupplier nanoTime;
  private final UnaryOperator<Duration> allowedWait;
  private final Executor executor;
  private final AtomicBoolean persistPending = new AtomicBoolean();

  /** Its lock also covers the collection of the results, so that they are applied in order. */
  private final Occurrences occurrences;

  /** The results from which the list was last built. */
  private volatile Evaluation latest;

  /** The cards that grouped several alerts when the list was last built. */
  private volatile List<TodoItem> latestCards = List.of();

  /** Whether this node was an observer when the line was last read. Nothing sounds there. */
  private volatile boolean observer;

  /** This node's party, once the line has been read. */
  private volatile String party = "";

  private volatile BooleanSupplier dangerStorage = () -> true;

  /**
   * Creates the list.
   *
   * @param executor runs the rules; it needs one thread for each rule to isolate them
   * @param allowedWait returns how much of a requested time a reader may wait for the rules
   */
  public TodoService(
      LineApi api,
      AcknowledgedItems acknowledgedItems,
      Executor executor,
      InstantSource clock,
      LongSupplier nanoTime,
      UnaryOperator<Duration> allowedWait) {
    this.allowedWait = allowedWait;
    this.api = api;
    this.clock = clock;
    this.acknowledgedItems = acknowledgedItems;
    faults = new FaultConsolidator(nanoTime);
    alarmCounter = new AlarmCounter(clock.instant());
    this.nanoTime = nanoTime;
    this.executor = executor;
    occurrences = new Occurrences(acknowledgedItems);
    runners =
        Stream.of(Rule.values()).map(rule -> new RuleRunner(rule, executor, nanoTime)).toList();
    latest = new Evaluation(runners, faults, clock.instant());
  }

  /**
   * Sets the action that stores the dangers, whose histories hold their acknowledgements. It must
   * wait only a limited time, and return whether they are stored.
   */
  public void setDangerStorage(BooleanSupplier storage) {
    dangerStorage = storage;
  }

  @Override
  public Listing readList(Patience patience) {
    Instant now = clock.instant();
    evaluateRules(new RuleContext(api, now, this::readLine), patience);
    Evaluation evaluation;
    List<TodoItem> open;
    synchronized (occurrences) {
      evaluation = new Evaluation(runners, faults, now);
      latest = evaluation;
      open =
          ConflictItems.soundOnceForEachFlight(
              FormationCards.merge(occurrences.update(evaluation, now, nanoTime.getAsLong())));
      alarmCounter.update(observer ? List.of() : open, now);
      latestCards = open.stream().filter(item -> item.parts().size() > 1).toList();
    }
    persistInBackground();
    List<TodoItem> items =
        open.stream()
            .map(item -> observer ? item.withState(TodoItem.State.QUIET) : item)
            .sorted(UrgencyOrder.MOST_URGENT_FIRST)
            .toList();
    return new Listing(
        ConflictItems.withMostPressingAsCards(items, now), evaluation.incompleteTopics());
  }

  @Override
  public RecentAlarms recentAlarms() {
    var _ = readList(Patience.BRIEF);
    return alarmCounter.count(clock.instant());
  }

  /** Stores the ends of occurrences. A reader must not wait for the disk. */
  private void persistInBackground() {
    if (acknowledgedItems.hasChanged() && persistPending.compareAndSet(false, true)) {
      executor.execute(() -> {
        try {
          acknowledgedItems.persist();
        } finally {
          persistPending.set(false);
        }
      });
    }
  }

  private Views.Line readLine() {
    Views.Line line = api.line();
    observer = LineItems.isObserver(line);
    faults.onLineRead(line);
    party = line.party();
    return line;
  }

  private void evaluateRules(RuleContext context, Patience patience) {
    long waitNs = (patience == Patience.BRIEF ? BRIEF_WAIT : LONG_WAIT).toNanos();
    // A STOP is worth waiting for, however impatient the reader is.
    var messages = runners.getFirst().request(context, LONG_WAIT.toNanos());
    List<CompletableFuture<Boolean>> others =
        runners.stream()
            .skip(1)
            .flatMap(runner -> runner.request(context, waitNs).stream())
            .toList();
    await(others, waitNs);
    await(messages.stream().toList(), LONG_WAIT.toNanos());
  }

  private void await(List<CompletableFuture<Boolean>> evaluations, long timeoutNs) {
    try {
      CompletableFuture.allOf(evaluations.toArray(CompletableFuture<?>[]::new))
          .get(allowedWait.apply(Duration.ofNanos(timeoutNs)).toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (TimeoutException | ExecutionException _) {
      // The rules that have not finished are represented by their previous results.
    }
  }

  @Override
  public List<ListedItem> todoItems() {
    List<TodoItem> items = readList(Patience.LONG).items();
    Instant now = clock.instant();
    return items.stream()
        .map(item ->
            new ListedItem(
                item.id(),
                item.key(),
                item.kind(),
                item.topic(),
                item.severity(),
                item.sounds(),
                item.section(now),
                item.title(),
                item.facts().party(),
                item.subject() instanceof Views.Trouble warning ? warning.code() : null,
                item.raised(),
                item.subject() instanceof SharedPositionAccess.Restricted
                        && SharedPositionAccess.isWithheld()
                    ? null
                    : item.time()))
        .toList();
  }

  @Override
  public Reply acknowledge(TodoRequest.AcknowledgeItems request) {
    if (request.items().isEmpty() || request.items().size() > ITEMS_PER_REQUEST_MAX) {
      return Reply.refused(
          RefusalCodes.NOT_UNDERSTOOD, Sentence.of("todo.reply.name-them", ITEMS_PER_REQUEST_MAX));
    }
    SourceRequests sources = new SourceRequests(request.post(), request.officer());
    Set<String> names = new LinkedHashSet<>();
    request.items().forEach(name -> names.addAll(FormationCards.keysIn(name)));
    latestCards.stream()
        .filter(card -> request.items().contains(card.id()))
        .forEach(card -> names.addAll(FormationCards.keysIn(card.key())));
    List<TodoItem> items = findItems(names);
    if (items.isEmpty() && names.stream().allMatch(name -> sources.forName(name).isEmpty())) {
      var _ = readList(Patience.BRIEF);
      items = findItems(names);
    }
    Set<Request> requests = new LinkedHashSet<>();
    List<TodoItem> open = items.stream().filter(TodoItem::canBeAcknowledged).toList();
    open.forEach(item -> sources.forItem(item).ifPresent(requests::add));
    items.forEach(item -> names.removeAll(List.of(item.key(), item.id())));
    names.forEach(name -> sources.forName(name).ifPresent(requests::add));
    if (items.isEmpty() && requests.isEmpty()) {
      return Reply.refused(RefusalCodes.TODO_ITEM_UNKNOWN, Sentence.of("todo.reply.unknown"));
    }
    List<TodoItem> recorded =
        open.stream().filter(item -> !SourceRequests.isSilencedBySource(item)).toList();
    if (!recorded.isEmpty()) {
      record(recorded, new Acknowledgement(resolveOfficer(request), clock.instant()));
    }
    // A receipt must not wait for the file of acknowledgements.
    List<Reply> replies = requests.stream().map(api::submit).toList();
    boolean areItemsStored =
        recorded.stream().allMatch(TodoItem::isDanger) || acknowledgedItems.persist();
    boolean areDangersStored =
        recorded.stream().noneMatch(TodoItem::isDanger) || dangerStorage.getAsBoolean();
    return replies.stream()
        .filter(reply -> !reply.done() || replies.size() == 1)
        .findFirst()
        .orElseGet(() -> Reply.ok(Sentence.of("todo.accepted")))
        .withStorage(
            areItemsStored && areDangersStored && replies.stream().noneMatch(Reply::notKept));
  }

  private List<TodoItem> findItems(Set<String> names) {
    return latest.items().stream()
        .filter(item -> names.contains(item.key()) || names.contains(item.id()))
        .toList();
  }

  /** Returns the officer whom a request names, or else the officer on watch at its post. */
  private @Nullable String resolveOfficer(TodoRequest.AcknowledgeItems request) {
    String named = request.officer().strip();
    if (!named.isEmpty()) {
      return named
          .codePoints()
          .limit(OFFICER_NAME_LENGTH_MAX)
          .mapToObj(Character::toString)
          .collect(Collectors.joining());
    }
    return IfRecordOpen.queryOrEmptyList(() -> api.fromMemory().watches().watch()).stream()
        .filter(watch -> watch.post().equals(request.post()) && watch.party().equals(party))
        .flatMap(watch -> Stream.ofNullable(watch.officer()))
        .findFirst()
        .orElse(null);
  }

  @Override
  public void acknowledgeItems(List<TodoItem> items, Acknowledgement acknowledgement) {
    record(items.stream().flatMap(item -> item.parts().stream()).toList(), acknowledgement);
    acknowledgedItems.persist();
  }

  /** Records an acknowledgement in memory. */
  private void record(List<TodoItem> items, Acknowledgement by) {
    synchronized (occurrences) {
      items.forEach(item -> occurrences.acknowledge(item, by, latest, nanoTime.getAsLong()));
    }
  }

  @Override
  public Optional<Acknowledgement> findAcknowledgement(String occurrenceId) {
    synchronized (occurrences) {
      return occurrences.findAcknowledgement(occurrenceId);
    }
  }
}
