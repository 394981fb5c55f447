package hotline.node.service.notice;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.alarm.WarningKind;
import hotline.api.query.FlightAttentionApi.UndeclaredFlight;
import hotline.api.view.Views;
import hotline.line.Verdict;
import hotline.line.base.EntityId;
import hotline.line.body.Body;
import hotline.line.body.NoticeBody;
import hotline.node.base.BoundedMap;
import hotline.node.base.ChangeCounter;
import hotline.node.base.Micros;
import hotline.node.base.Warnings;
import hotline.node.keys.OwnerOnlyJsonFile;
import hotline.node.own.PrivateStore;
import hotline.node.record.ApplyResult;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ViewContext;
import hotline.record.statement.Statement;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks flights that an officer believes to be declared, but that the other parties have not
 * received, because their notices were queued and later withdrawn or refused. Each flight remains
 * listed, even across restarts, until an officer acknowledges it.
 *
 * <p>The warning {@code notice-taken-back} is active until every withdrawn flight has been either
 * acknowledged or declared again under the same name. A client program can therefore clear the
 * warning by declaring the flight again.
 *
 * <p>This class is thread-safe.
 */
public final class UndeclaredFlights {
  private static final Logger LOG = LoggerFactory.getLogger(UndeclaredFlights.class);

  /**
   * The maximum number of undeclared flights in the list, which keeps the stored file within its
   * size limit. If there are more, the oldest are dropped.
   */
  private static final int LISTED_FLIGHTS_MAX = 1_000;

  private static final int REFUSAL_REASON_LENGTH_MAX = 300;

  /**
   * An undeclared flight, as it is stored in {@code undeclared.json}.
   *
   * @param waitedSeconds how long the notice waited for the host before it was withdrawn
   * @param refusal the reason in English if the notice was refused; empty if it was withdrawn
   */
  private record StoredFlight(
      String id,
      String name,
      long version,
      long startUs,
      long waitedSeconds,
      String refusal,
      boolean declaredAgain) {
    boolean wasWithdrawn() {
      return refusal.isEmpty();
    }
  }

  private record StoredFlights(List<StoredFlight> flights) {
    StoredFlights {
      flights = List.copyOf(flights);
    }
  }

  private final ViewContext context;
  private final Warnings warnings;
  private final ChangeCounter changeCounter;
  private final PrivateStore privateStore;
  private final OwnerOnlyJsonFile<StoredFlights> undeclaredFlightsFile;

  /**
   * The undeclared flights by statement ID, oldest first. Guarded by the lock on {@code this},
   * which is never held during disk access.
   */
  private final SequencedMap<String, StoredFlight> flightsByStatementId = new LinkedHashMap<>();

  /** The IDs of the notices that the node signs again by itself. Guarded like the flights. */
  private final Set<String> automaticIds =
      Collections.newSetFromMap(BoundedMap.evictingOldest(LISTED_FLIGHTS_MAX));

  private final AtomicBoolean hasUnsavedChanges = new AtomicBoolean();

  /**
   * Loads the list of undeclared flights from disk. If the file is damaged, a warning is raised,
   * because the officer might otherwise never learn of a flight that it listed.
   */
  public UndeclaredFlights(
      ViewContext context,
      Warnings warnings,
      ChangeCounter changeCounter,
      PrivateStore privateStore) {
    this.warnings = warnings;
    this.changeCounter = changeCounter;
    this.context = context;
    this.privateStore = privateStore;
    undeclaredFlightsFile =
        new OwnerOnlyJsonFile<>(
            context.config().data().resolve("undeclared.json"),
            StoredFlights.class,
            "Compare your flights with the declared ones, then delete it and restart the node.");
    try {
      undeclaredFlightsFile
          .read()
          .ifPresent(
              saved -> saved.flights().forEach(each -> flightsByStatementId.put(each.id(), each)));
      updateWithdrawnFlightWarning();
    } catch (IOException e) {
      warnings.raise(WarningKind.UNDECLARED_FILE_UNREADABLE, String.valueOf(e.getMessage()));
    }
  }

  /** Returns the label of one of this party's flights, or its reference if it has none. */
  public static String displayName(PrivateStore privateStore, EntityId entity) {
    return privateStore
        .label(entity)
        .filter(label -> !label.isBlank())
        .orElseGet(() -> NoticeText.shortReference(entity));
  }

  /**
   * Notes that a queued notice is not to be listed if it is withdrawn. The caller must list the
   * missing step itself, and sign it again. This is forgotten at a restart.
   */
  public synchronized void markAutomatic(String statementId) {
    automaticIds.add(statementId);
  }

  /** Lists a flight as undeclared because its notice is about to be withdrawn. */
  public void addWithdrawn(Statement notice, Duration timeWaitedForHost) {
    synchronized (this) {
      if (automaticIds.contains(notice.id().toString())) {
        return;
      }
    }
    addFlight(notice, timeWaitedForHost, "");
  }

  /** Reverses {@link #addWithdrawn}, unless the notice has been refused in the meantime. */
  public void cancelWithdrawal(Statement notice) {
    synchronized (this) {
      flightsByStatementId.computeIfPresent(
          notice.id().toString(), (_, each) -> each.wasWithdrawn() ? null : each);
    }
    onFlightListChanged();
  }

  /**
   * Lists a flight as undeclared because its queued notice was refused. Statements other than
   * notices are ignored.
   */
  public void addRefused(Statement statement, Reply reply) {
    String reason = reply.sentence().toString();
    addFlight(
        statement,
        Duration.ZERO,
        reason.substring(0, Math.min(reason.length(), REFUSAL_REASON_LENGTH_MAX)));
  }

  private void addFlight(Statement statement, Duration timeWaitedForHost, String refusalReason) {
    Optional<NoticeBody.Declare> body = Body.of(statement, NoticeBody.Declare.class);
    if (body.isEmpty()) {
      return;
    }
    NoticeBody.Declare notice = body.get();
    StoredFlight flight =
        new StoredFlight(
            statement.id().toString(),
            displayName(privateStore, notice.entity()),
            notice.version(),
            notice.extents().stream().mapToLong(each -> each.times().startUs()).min().orElse(0),
            timeWaitedForHost.toSeconds(),
            refusalReason,
            false);
    synchronized (this) {
      flightsByStatementId.put(flight.id(), flight);
      if (flightsByStatementId.size() > LISTED_FLIGHTS_MAX) {
        flightsByStatementId.pollFirstEntry();
      }
    }
    onFlightListChanged();
  }

  /**
   * Updates the list of undeclared flights after one of this party's notices has been recorded.
   * Listed flights with the same name are marked as declared again.
   */
  public void onRecorded(ApplyResult.Recorded recorded) {
    if (recorded.outcome().verdict() != Verdict.ACCEPTED || isEmpty()) {
      return;
    }
    Optional<String> name =
        Body.of(recorded.statement(), NoticeBody.Declare.class)
            .map(notice -> displayName(privateStore, notice.entity()));
    synchronized (this) {
      // A notice that this node has withdrawn can still be recorded ahead of the withdrawal, in
      // which case the flight is declared after all.
      flightsByStatementId.remove(recorded.statement().id().toString());
      flightsByStatementId.replaceAll((id, each) ->
          name.filter(each.name()::equals).isEmpty()
              ? each
              : new StoredFlight(
                  id,
                  each.name(),
                  each.version(),
                  each.startUs(),
                  each.waitedSeconds(),
                  each.refusal(),
                  true));
    }
    onFlightListChanged();
  }

  /** Returns the statement IDs of the listed flights, oldest first. */
  public synchronized Set<String> flightStatementIds() {
    return new LinkedHashSet<>(flightsByStatementId.keySet());
  }

  private synchronized boolean isEmpty() {
    return flightsByStatementId.isEmpty();
  }

  /** Removes the flight with this statement id, and returns whether it was listed. */
  public boolean remove(String statementId) {
    synchronized (this) {
      StoredFlight removed = flightsByStatementId.remove(statementId);
      if (removed == null) {
        return false;
      }
      if (!removed.wasWithdrawn()
          && flightsByStatementId.values().stream().allMatch(StoredFlight::wasWithdrawn)) {
        warnings.clear(WarningKind.STATEMENT_REFUSED.about("notice"));
      }
    }
    onFlightListChanged();
    return true;
  }

  /**
   * Removes the undeclared flight with this statement ID from the list, because an officer has
   * acknowledged it.
   */
  public Reply acknowledge(String statementId) {
    if (!remove(statementId)) {
      return Reply.refused(RefusalCodes.FLIGHT_UNKNOWN, Sentence.of("notice.undeclared.unknown"));
    }
    return Reply.ok(Sentence.of("notice.undeclared.acknowledged")).withStorage(saveIfChanged());
  }

  public synchronized List<UndeclaredFlight> flightViews() {
    return flightsByStatementId.values().stream()
        .map(each ->
            new UndeclaredFlight(
                each.id(),
                each.name(),
                each.version(),
                Micros.toInstant(each.startUs()),
                each.wasWithdrawn(),
                each.wasWithdrawn()
                    ? Sentence.of("notice.taken-back", Duration.ofSeconds(each.waitedSeconds()))
                    : Sentence.of("notice.undeclared.refused", each.refusal()),
                each.declaredAgain()))
        .toList();
  }

  private void onFlightListChanged() {
    hasUnsavedChanges.set(true);
    updateWithdrawnFlightWarning();
    changeCounter.increment();
  }

  private synchronized void updateWithdrawnFlightWarning() {
    List<StoredFlight> open =
        flightsByStatementId.values().stream()
            .filter(each -> each.wasWithdrawn() && !each.declaredAgain())
            .toList();
    if (open.isEmpty()) {
      warnings.clear(WarningKind.NOTICE_WITHDRAWN);
    } else {
      Duration timeWaitedForHost = Duration.ofSeconds(open.getFirst().waitedSeconds());
      Sentence sentence = Sentence.of("notice.taken-back.warning", timeWaitedForHost);
      warnings.raise(
          new Views.Trouble(context.clock().instant(), WarningKind.NOTICE_WITHDRAWN, sentence));
    }
  }

  /**
   * Writes the flights to disk if they have changed, and returns whether they are stored. After a
   * failure, the next call retries.
   */
  public boolean saveIfChanged() {
    synchronized (undeclaredFlightsFile) {
      if (!hasUnsavedChanges.getAndSet(false)) {
        return true;
      }
      StoredFlights current;
      synchronized (this) {
        current = new StoredFlights(new ArrayList<>(flightsByStatementId.values()));
      }
      try {
        undeclaredFlightsFile.write(current);
        return true;
      } catch (IOException e) {
        hasUnsavedChanges.set(true);
        LOG.atWarn().setCause(e).log("cannot save the list of undeclared flights");
        return false;
      }
    }
  }
}
