package hotline.node.service.status;

import hotline.alarms.TitleNames;
import hotline.api.Reply;
import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.line.body.ChannelState;
import hotline.line.body.Kind;
import hotline.line.body.StatusBody;
import hotline.line.notice.Notice;
import hotline.line.notice.NoticeEffect;
import hotline.line.overtaking.UndoneSuspension;
import hotline.line.rule.Effect;
import hotline.line.status.ChannelStatus;
import hotline.line.status.StatusEffect;
import hotline.node.base.Loop;
import hotline.node.base.Micros;
import hotline.node.record.ApplyResult;
import hotline.node.record.follower.Follower;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ServiceContext;
import hotline.text.Sentence;
import java.io.Closeable;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reports the entries that get past a suspension: a restoration that was overtaken, and a flight
 * that another party has moved while the line was suspended.
 *
 * <p>If an overtaken statement lifts this party's own suspension, the monitor also signs that
 * suspension again. It does so once for each such entry, and only for an entry that arrives while
 * the node is running, so that replaying the record never suspends the line.
 */
public final class SuspensionMonitor implements Closeable {
  private static final Duration IDLE_INTERVAL = Duration.ofHours(1);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** How long to wait for later entries, in which the party may already have set its status. */
  private static final Duration SETTLING_TIME = Duration.ofSeconds(2);

  private static final Duration REPETITION_WARNING_PERIOD = Duration.ofHours(24);
  private static final int FLIGHTS_IN_WARNING_MAX = 10;

  private final ServiceContext context;
  private final Loop loop;

  /** The index of the first entry that this node has applied since it started. */
  private final long firstNewIndex;

  private volatile boolean hasMovedFlights;

  // Only the loop's thread accesses the following fields.
  private final Map<UndoneSuspension, Long> firstSeenNs = new HashMap<>();
  private final Set<UndoneSuspension> repeated = new HashSet<>();
  private final Set<String> repetitionIds = new HashSet<>();
  private Set<WarningId> raisedWarnings = Set.of();

  /** Creates the monitor without starting it. */
  public SuspensionMonitor(ServiceContext context) {
    this.context = context;
    this.firstNewIndex = context.record().size();
    this.loop = context.threads().newLoop("suspensions", this::runIteration);
  }

  public void start() {
    loop.start();
  }

  /** Wakes the monitor if a new entry concerns it. */
  public void onRecorded(ApplyResult.Recorded recorded) {
    for (Effect effect : recorded.outcome().effects()) {
      if (effect instanceof StatusEffect.StatusChanged
          || effect instanceof NoticeEffect.MovedWhileSuspended
          || (hasMovedFlights && effect instanceof NoticeEffect)) {
        loop.wake();
        return;
      }
    }
  }

  private Duration runIteration() {
    List<UndoneSuspension> undone =
        context.read(state ->
            state.undoneSuspensions().stream()
                .filter(each -> !state.agreement().hasLeft(each.suspension().party()))
                .toList());
    Map<WarningId, Sentence> due = new LinkedHashMap<>();
    for (UndoneSuspension each : undone) {
      ChannelStatus suspension = each.suspension();
      due.put(
          WarningKind.SUSPENSION_UNDONE.about(suspension.party()),
          Sentence.of(
              "warning.suspension-undone",
              suspension.party(),
              suspension.scope().describe(),
              Micros.toInstant(suspension.saidUs()),
              each.restoration().index()));
    }
    if (isRepeatedSuspensionInEffect()) {
      due.put(WarningKind.SUSPENSION_REPEATED, Sentence.of("warning.suspension-repeated"));
    }
    addMovedFlightWarnings(due);
    due.forEach(context.warnings()::raise);
    raisedWarnings.stream().filter(id -> !due.containsKey(id)).forEach(context.warnings()::clear);
    raisedWarnings = due.keySet();
    return repeatOwnSuspensions(undone) || due.containsKey(WarningKind.SUSPENSION_REPEATED)
        ? POLL_INTERVAL
        : IDLE_INTERVAL;
  }

  /** Signs this party's undone suspensions again. Returns whether any of them was still due. */
  private boolean repeatOwnSuspensions(List<UndoneSuspension> undone) {
    firstSeenNs.keySet().retainAll(undone);
    repeated.retainAll(undone);
    List<UndoneSuspension> due =
        undone.stream()
            .filter(each -> each.suspension().party().equals(context.party()))
            .filter(each -> each.restoration().index() >= firstNewIndex && !repeated.contains(each))
            .toList();
    long nowNs = context.threads().nanoTime();
    for (UndoneSuspension each : due) {
      if (nowNs - firstSeenNs.computeIfAbsent(each, _ -> nowNs) >= SETTLING_TIME.toNanos()
          && isOwnStatusSettled()) {
        repeat(each);
      }
    }
    return !due.isEmpty();
  }

  /** Returns whether this node's record holds every status of its party that the node knows of. */
  private boolean isOwnStatusSettled() {
    return context.follower().map(Follower::hasCaughtUp).orElse(true)
        && context.outbox().waitingStatements().stream()
            .noneMatch(each -> each.header().kind() == Kind.STATUS.code());
  }

  private void repeat(UndoneSuspension undone) {
    ChannelStatus suspension = undone.suspension();
    long announcedUs = suspension.isAnnouncedInAdvance() ? suspension.effectiveUs() : 0;
    Reply reply =
        context
            .statements()
            .submit(signedUs ->
                new StatusBody.State(
                    ChannelState.SUSPENDED,
                    Math.max(signedUs, announcedUs),
                    Optional.ofNullable(suspension.condition()),
                    suspension.words(),
                    suspension.scope()));
    String id = reply.id();
    if (id != null) {
      repeated.add(undone);
      repetitionIds.add(id);
    }
  }

  private boolean isRepeatedSuspensionInEffect() {
    Instant now = context.clock().instant();
    long oldestUs = Micros.fromInstant(now.minus(REPETITION_WARNING_PERIOD));
    return !repetitionIds.isEmpty()
        && context
            .read(state -> state.statuses().statusesInEffectAt(context.party(), Long.MAX_VALUE))
            .stream()
            .anyMatch(each ->
                repetitionIds.contains(each.statement().toString()) && each.saidUs() > oldestUs);
  }

  private void addMovedFlightWarnings(Map<WarningId, Sentence> due) {
    // Set the flag before the read, so that a flight that ends in between is not missed.
    hasMovedFlights = true;
    List<Notice> moved = context.read(state -> state.suspendedMoves().movedFlights());
    hasMovedFlights = !moved.isEmpty();
    moved.stream()
        .filter(each -> !each.party().equals(context.party()))
        .sorted(Comparator.comparingLong(Notice::index).reversed())
        .collect(Collectors.groupingBy(Notice::party, TreeMap::new, Collectors.toList()))
        .forEach((party, flights) ->
            due.put(
                WarningKind.MOVED_WHILE_SUSPENDED.about(party),
                Sentence.of(
                    "warning.moved-while-suspended",
                    party,
                    flights.stream()
                        .limit(FLIGHTS_IN_WARNING_MAX)
                        .map(
                            each -> TitleNames.flightCode(NoticeText.shortReference(each.entity())))
                        .toList(),
                    Micros.toInstant(flights.getFirst().saidUs()))));
  }

  @Override
  public void close() {
    loop.close();
    raisedWarnings.forEach(context.warnings()::clear);
  }
}
