package hotline.node.own;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.flight.life.FlightEvidence;
import hotline.flight.life.FlightEvidence.Aircraft;
import hotline.flight.life.FlightEvidence.Report;
import hotline.flight.life.FlightFact;
import hotline.flight.life.FlightLife;
import hotline.flight.life.FlightPhase;
import hotline.line.base.EntityId;
import hotline.node.store.NodeDatabase;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays every sequence of up to five facts, and compares each phase with rules that read only the
 * sequence. A life is a value, so a restart at any point is covered by storing every life that
 * occurs, and reading it back.
 */
@GateTest
class FlightLifeTest {
  private static final int LENGTH_MAX = 5;
  private static final long SECOND_US = 1_000_000;
  private static final long PLANNED_US = 100 * SECOND_US;
  private static final Position BASE = Position.ofDegrees(47, 8);

  private enum Event {
    READY,
    WAIT,
    RELEASE,
    TOOK_OFF,
    TIME_UNKNOWN,
    NOT_YET,
    RETRACT,
    SEEN,
    LEFT_ROUTE,
    LANDING,
    DECLARED,
    ACTIVATION,
    DEVIATION,
    RECOVERY
  }

  private static final Set<Event> ON_GROUND = EnumSet.of(Event.WAIT, Event.RELEASE, Event.NOT_YET);
  private static final Set<Event> LEFT = EnumSet.of(Event.TOOK_OFF, Event.TIME_UNKNOWN);

  private final Set<FlightLife> lives = new LinkedHashSet<>();
  private final Set<String> phases = new HashSet<>();
  private final List<String> violations = new ArrayList<>();
  private int sequenceCount;

  @Test
  void everySequenceGivesASafePhaseAndSurvivesARestart(@TempDir Path folder) throws IOException {
    play(new ArrayList<>(), FlightLife.NEW);

    assertThat(violations.stream().limit(5)).isEmpty();
    assertThat(sequenceCount).isEqualTo(579_195);
    assertThat(phases).containsOnly("OnGround", "Releasing", "MayBeAirborne", "Airborne", "Landed");

    Map<EntityId, FlightLife> stored = new HashMap<>();
    lives.forEach(each -> stored.put(flight(stored.size()), each));
    try (NodeDatabase database = open(folder)) {
      var store = new FlightLifeStore(database);
      database.inTransaction(() -> {
        for (var each : stored.entrySet()) {
          store.update(each.getKey(), _ -> each.getValue());
        }
      });
    }
    try (NodeDatabase database = open(folder)) {
      var store = new FlightLifeStore(database);
      stored.forEach((flight, life) -> assertThat(store.of(flight)).isEqualTo(life));
    }
  }

  @Test
  void tablesOfEarlierReleasesAreMigratedOnce(@TempDir Path folder) throws IOException {
    try (NodeDatabase database = open(folder)) {
      for (String sql : PrivateMigration.RETIRED_TABLES_SQL) {
        int _ = database.executeUpdate(sql);
      }
      for (String sql :
          List.of(
              "INSERT INTO take_off VALUES (x'%s', 2, 70, 1), (x'%s', 3, 80, 0)"
                  .formatted(flight(1).hex(), flight(2).hex()),
              "INSERT INTO take_off_time VALUES (x'%s', 0, 0, 0, 1), (x'%s', 81, 47000000000, 8000000000, 0), (x'%s', 0, 0, 0, 1)"
                  .formatted(flight(1).hex(), flight(2).hex(), flight(3).hex()))) {
        int _ = database.executeUpdate(sql);
      }
    }
    try (PrivateStore store = PrivateMigrationTest.open(folder)) {
      store
          .lives()
          .update(
              flight(3),
              life -> {
                assertThat(life.press()).isEqualTo(new FlightFact.Retracted(0));
                return life.after(new FlightFact.DidNotTakeOff(5));
              });
    }
    try (PrivateStore reopened = PrivateMigrationTest.open(folder)) {
      FlightLifeStore store = reopened.lives();
      assertThat(store.of(flight(1)).press()).isEqualTo(new FlightFact.WaitAccepted(0, 2, 70));
      assertThat(store.of(flight(2)))
          .isEqualTo(
              new FlightLife(
                  new FlightFact.TookOff(0, 81, BASE, true),
                  3,
                  false,
                  null,
                  FlightLife.Tracking.NONE,
                  0));
      assertThat(store.of(flight(3)).press()).isEqualTo(new FlightFact.DidNotTakeOff(5));
    }
  }

  private static NodeDatabase open(Path folder) throws IOException {
    return NodeDatabase.open(
        folder.resolve("private.db"),
        NodeDatabase.Opener.FILE_OPENER,
        List.of(FlightLifeStore.CREATE_TABLE_SQL));
  }

  private static EntityId flight(int number) {
    return new EntityId(ByteBuffer.allocate(EntityId.LENGTH_BYTES).putInt(number).array());
  }

  private void play(List<Event> events, FlightLife life) {
    sequenceCount++;
    lives.add(life);
    check(events, life, false);
    check(events, life, true);
    for (Event next : events.size() < LENGTH_MAX ? List.of(Event.values()) : List.<Event>of()) {
      events.add(next);
      FlightFact fact = factOf(events);
      play(events, fact == null ? life : life.after(fact));
      events.removeLast();
    }
  }

  /**
   * The event with index {@code i} happens at second {@code i + 1}, well before the planned time.
   */
  private static long timeOf(int index) {
    return (index + 1) * SECOND_US;
  }

  private static @Nullable FlightFact factOf(List<Event> events) {
    long nowUs = timeOf(events.size() - 1);
    return switch (events.getLast()) {
      case READY -> new FlightFact.FoundReady(nowUs);
      case WAIT -> new FlightFact.WaitAccepted(nowUs, 1, PLANNED_US);
      case RELEASE -> new FlightFact.ReleaseAccepted(nowUs, 1, PLANNED_US);
      case TOOK_OFF -> new FlightFact.TookOff(nowUs, nowUs, BASE, true);
      case TIME_UNKNOWN -> new FlightFact.TimeUnknown(nowUs);
      case NOT_YET -> new FlightFact.DidNotTakeOff(nowUs);
      case RETRACT -> new FlightFact.Retracted(nowUs);
      case SEEN ->
          new FlightFact.Seen(
              1, "4b1805", timeOf(events.indexOf(Event.SEEN)), true, 1, PLANNED_US, 0, 0);
      case LEFT_ROUTE -> new FlightFact.LeftRoute();
      case LANDING -> new FlightFact.LandingSeen();
      case DECLARED -> new FlightFact.RealTimeDeclared();
      case ACTIVATION, DEVIATION, RECOVERY -> null;
    };
  }

  private void check(List<Event> events, FlightLife life, boolean isBroad) {
    int activation = events.indexOf(Event.ACTIVATION);
    int recovery = events.lastIndexOf(Event.RECOVERY);
    boolean deviates = events.contains(Event.DEVIATION);
    FlightPhase phase =
        life.phase(
            new FlightEvidence(
                1,
                deviates ? Report.DEVIATING : activation >= 0 ? Report.ACTIVATED : Report.NONE,
                timeOf(activation),
                isBroad,
                PLANNED_US,
                Aircraft.NOT_SEEN_FLYING,
                recovery < 0 ? -1 : timeOf(recovery),
                timeOf(events.size())));
    phases.add(phase.getClass().getSimpleName());

    int onGround = last(events, ON_GROUND);
    int anyOnGround = Math.max(onGround, events.lastIndexOf(Event.READY));
    int left = last(events, LEFT);
    int retraction = events.lastIndexOf(Event.RETRACT);
    int seen = events.lastIndexOf(Event.SEEN);
    boolean isOnRoute = seen > last(events, EnumSet.of(Event.LEFT_ROUTE, Event.LANDING));
    boolean isReleasedBroad = isBroad && onGround >= 0 && events.get(onGround) == Event.RELEASE;
    Map<String, Boolean> holds = new HashMap<>();
    holds.put(
        "a reported take-off stands until an officer takes it back",
        left <= Math.max(onGround, retraction)
            || phase instanceof FlightPhase.Airborne
            || phase instanceof FlightPhase.Landed);
    holds.put(
        "a track on the route, or a deviation, outweighs every press",
        !(isOnRoute || deviates) || phase.isAirborne() || (deviates && phase.mayHaveLeft()));
    holds.put(
        "doubt counts as airborne",
        (retraction <= onGround
                && recovery <= anyOnGround
                && events.indexOf(Event.SEEN) <= anyOnGround)
            || phase.mayHaveLeft());
    holds.put(
        "Ready alone does not take back the activation of an exact flight",
        isBroad || activation < 0 || onGround >= 0 || phase.mayHaveLeft());
    holds.put(
        "a flight without any sign of a take-off is on the ground",
        left >= 0
            || retraction >= 0
            || recovery >= 0
            || seen >= 0
            || deviates
            || isReleasedBroad
            || (!isBroad && activation >= 0)
            || !phase.mayHaveLeft());
    holds.put(
        "an officer can say that a flight without a track has not left",
        events.isEmpty()
            || events.getLast() != Event.NOT_YET
            || isOnRoute
            || deviates
            || phase instanceof FlightPhase.OnGround);
    holds.put(
        "only a track lands a flight",
        !(phase instanceof FlightPhase.Landed)
            || (seen >= 0 && events.lastIndexOf(Event.LANDING) > seen));
    holds.put(
        "a track is not followed against a later press",
        life.seen() == null
            || onGround < Math.max(left, events.indexOf(Event.SEEN))
            || !life.mayFollow(life.seen()));
    holds.put(
        "a stated time is owed to the record until it has been declared",
        life.owesAmendment()
            == (left
                > Math.max(Math.max(onGround, retraction), events.lastIndexOf(Event.DECLARED))));
    holds.forEach((rule, isKept) -> {
      if (!isKept) {
        violations.add(
            "%s: %s %s gives %s".formatted(rule, isBroad ? "broad" : "exact", events, phase));
      }
    });
  }

  private static int last(List<Event> events, Set<Event> kinds) {
    int index = events.size() - 1;
    while (index >= 0 && !kinds.contains(events.get(index))) {
      index--;
    }
    return index;
  }
}
