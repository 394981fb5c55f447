package hotline.bench.busysky;

import hotline.line.terms.Terms;
import hotline.testkit.link.SimulatedLink;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** Performs the steps of one run on two started nodes, and prints the cost of each. */
final class BusyDay {
  private static final String JSON = "application/json";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration STEP_TIMEOUT = Duration.ofHours(1);

  /** The nodes count as finished when they have been inactive for this time and two round trips. */
  private static final Duration QUIET_PERIOD = Duration.ofMillis(500);

  /** The size at which a batch is sent. A request may have at most 1 MiB. */
  private static final int BATCH_CHARACTERS = 900_000;

  /** The cost of one step, or of several. */
  record Cost(Duration time, Duration processorTime, long exchanges, long linkBytes) {
    static final Cost NONE = new Cost(Duration.ZERO, Duration.ZERO, 0, 0);

    Cost plus(Cost other) {
      return new Cost(
          time.plus(other.time),
          processorTime.plus(other.processorTime),
          exchanges + other.exchanges,
          linkBytes + other.linkBytes);
    }

    Cost minus(Cost other) {
      return new Cost(
          time.minus(other.time),
          processorTime.minus(other.processorTime),
          exchanges - other.exchanges,
          linkBytes - other.linkBytes);
    }
  }

  private record Activity(
      MeasuredNode.RecordProgress north, MeasuredNode.RecordProgress south, long exchanges) {
    boolean isRecordComplete() {
      return north.equals(south) && north.waiting() == 0;
    }
  }

  private final MeasuredNode north;
  private final MeasuredNode south;
  private final SimulatedLink link;
  private final Duration roundTrip;
  private Cost total = Cost.NONE;

  /** The time in the current step that was spent only on confirming that the nodes had finished. */
  private Duration idleTime = Duration.ZERO;

  BusyDay(MeasuredNode north, MeasuredNode south, SimulatedLink link, Duration roundTrip) {
    this.north = north;
    this.south = south;
    this.link = link;
    this.roundTrip = roundTrip;
  }

  /** Puts the terms in force, and waits until the nodes are idle. This is not measured. */
  void agree(Terms terms) {
    await(() -> north.recordProgress().entries() > 0);
    JsonNode _ = north.post("terms", "application/cbor", terms.encode());
    await(() -> !south.get("terms").isEmpty());
    JsonNode _ = south.post("terms/" + terms.hash().hex() + "/sign", Map.of("reason", ""));
    for (MeasuredNode node : List.of(north, south)) {
      await(() -> node.get("terms").path(0).path("state").asString("").equals("IN_FORCE"));
    }
    int _ = awaitConflicts();
  }

  /** Declares the flights, lets each party plan and apply once, and returns the total cost. */
  Cost run(List<String> northFlights, List<String> southFlights, boolean inBatches) {
    System.out.printf(
        "  %-44s %8s %8s %9s %8s %8s%n",
        "", "time, s", "CPU, s", "exchanges", "link, MB", "peak MiB");
    measure(() -> declare("North", north, northFlights, inBatches));
    measure(() -> declare("South", south, southFlights, inBatches));
    planAndApply("North", north);
    planAndApply("South", south);
    print("All", total);
    return total;
  }

  private String declare(String name, MeasuredNode node, List<String> flights, boolean inBatches) {
    List<String> batch = new ArrayList<>();
    int characters = 0;
    for (String flight : flights) {
      if (!inBatches) {
        JsonNode _ = node.post("notices", JSON, flight.getBytes(StandardCharsets.UTF_8));
        continue;
      }
      if (characters + flight.length() > BATCH_CHARACTERS) {
        sendBatch(node, batch);
        characters = 0;
      }
      batch.add(flight);
      characters += flight.length();
    }
    if (!batch.isEmpty()) {
      sendBatch(node, batch);
    }
    return "%s declares %d flights: %d conflicts".formatted(name, flights.size(), awaitConflicts());
  }

  private static void sendBatch(MeasuredNode node, List<String> batch) {
    String body = "{\"flights\":[" + String.join(",", batch) + "]}";
    for (JsonNode reply : node.post("notices/batch", JSON, body.getBytes(StandardCharsets.UTF_8))) {
      if (!reply.path("done").asBoolean()) {
        throw new IllegalStateException("a flight was refused: " + reply);
      }
    }
    batch.clear();
  }

  private void planAndApply(String name, MeasuredNode node) {
    measure(() -> {
      JsonNode _ = node.post("plan", Map.of());
      return "%s plans %d moves".formatted(name, awaitPlan(node).path("moves").size());
    });
    JsonNode plan = node.get("plan");
    if (plan.path("moves").isEmpty()) {
      return;
    }
    measure(() -> {
      JsonNode _ = node.post("plan/" + plan.path("id").asString() + "/apply", Map.of());
      JsonNode applied = awaitPlan(node);
      if (!applied.path("moves").valueStream().allMatch(each -> each.path("applied").asBoolean())) {
        throw new IllegalStateException("the plan was not applied: " + applied.path("summary"));
      }
      return "%s applies them: %d conflicts".formatted(name, awaitConflicts());
    });
  }

  private static JsonNode awaitPlan(MeasuredNode node) {
    await(() -> List.of("READY", "FAILED").contains(node.get("plan").path("state").asString()));
    JsonNode plan = node.get("plan");
    if (!plan.path("state").asString().equals("READY")) {
      throw new IllegalStateException("the plan failed: " + plan.path("summary"));
    }
    return plan;
  }

  /**
   * Waits until both nodes show the same number of conflicts, all exact and notified, and returns
   * that number. The list is costly to build, so it is read only while both nodes are inactive.
   */
  int awaitConflicts() {
    Duration quietPeriod = QUIET_PERIOD.plus(roundTrip.multipliedBy(2));
    long deadlineNs = System.nanoTime() + STEP_TIMEOUT.toNanos();
    Activity last = activity();
    long lastChangeNs = System.nanoTime();
    while (System.nanoTime() < deadlineNs) {
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      Activity now = activity();
      if (!now.equals(last) || !now.isRecordComplete()) {
        last = now;
        lastChangeNs = System.nanoTime();
      } else if (System.nanoTime() - lastChangeNs > quietPeriod.toNanos()) {
        JsonNode atNorth = north.get("conflicts");
        JsonNode atSouth = south.get("conflicts");
        if (atNorth.size() == atSouth.size()
            && areSettled(atNorth)
            && areSettled(atSouth)
            && activity().equals(last)) {
          idleTime = Duration.ofNanos(System.nanoTime() - lastChangeNs);
          return atNorth.size();
        }
        lastChangeNs = System.nanoTime();
      }
    }
    throw new IllegalStateException("the conflicts did not settle");
  }

  private static boolean areSettled(JsonNode conflicts) {
    return conflicts
        .valueStream()
        .allMatch(each ->
            each.path("certainty").asString().equals("EXACT") && each.hasNonNull("messageId"));
  }

  private Activity activity() {
    return new Activity(north.recordProgress(), south.recordProgress(), north.exchangeCount());
  }

  private static void await(BooleanSupplier condition) {
    long deadlineNs = System.nanoTime() + STEP_TIMEOUT.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > deadlineNs) {
        throw new IllegalStateException("the nodes did not reach the expected state");
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  /** Performs a step, which returns its description. */
  private void measure(Supplier<String> step) {
    idleTime = Duration.ZERO;
    Cost before = readMeters();
    String description = step.get();
    Cost cost = readMeters().minus(before).minus(new Cost(idleTime, Duration.ZERO, 0, 0));
    total = total.plus(cost);
    print(description, cost);
  }

  /** Both nodes log every exchange, so North's log counts those of both directions. */
  private Cost readMeters() {
    return new Cost(
        Duration.ofNanos(System.nanoTime()),
        north.processorTime().plus(south.processorTime()),
        north.exchangeCount(),
        link.transmittedBytes());
  }

  private void print(String description, Cost cost) {
    System.out.printf(
        Locale.ROOT,
        "  %-44s %8.1f %8.1f %9d %8.1f %8d%n",
        description,
        cost.time().toMillis() / 1e3,
        cost.processorTime().toMillis() / 1e3,
        cost.exchanges(),
        cost.linkBytes() / 1e6,
        Math.max(north.peakResidentMib(), south.peakResidentMib()));
  }
}
