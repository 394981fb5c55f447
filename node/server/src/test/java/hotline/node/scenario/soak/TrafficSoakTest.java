package hotline.node.scenario.soak;

import static hotline.node.scenario.soak.SoakedLine.PARTIES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;

import hotline.testkit.LongTest;
import hotline.testkit.Suite;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Plays the same {@link SoakedDay} N times, and compares what the nodes hold on days N/3 and N. N
 * is 21, or 90 under {@code .ci/long --all}. {@code -Dhotline.soak.days=N} sets it, to at least 21.
 */
@LongTest
@Isolated
class TrafficSoakTest {
  private static final int LAST_DAY =
      Integer.getInteger("hotline.soak.days", Suite.includesAll() ? 90 : 21);
  private static final int EARLY_DAY = LAST_DAY / 3;

  /** The tables whose growth {@code capacity.md} documents. */
  private static final List<String> GROWING_TABLES =
      List.of(
          "alerts.db/alert",
          "messages.db/ledger_message",
          "messages.db/ledger_reply",
          "private.db/answered",
          "private.db/conflict_known",
          "private.db/conflict_minima",
          "private.db/disclosure",
          "private.db/flight_members",
          "private.db/flight_source",
          "private.db/flown_by",
          "private.db/given",
          "private.db/opened",
          "private.db/opened_checksum",
          "private.db/own_notice",
          "private.db/own_volume",
          "private.db/own_volume_checksum",
          "tracks.db/picture");

  /**
   * The fields with a fixed limit that they need not reach by day 30. A name that ends in a dot
   * stands for all fields of its class.
   */
  private static final List<String> FIELDS_WITH_LIMITS =
      List.of(
          // The rules limit the state, and these copies of it.
          "LineState.",
          "RecordedMessages.",
          // The weekly statistics of the line are the exception: they gain a few tallies a week.
          "ActivityStatistics.talliesByWeekPlaceAndParty",
          // UrgentMemoryBudget limits the urgent statements and their indexes.
          "UrgentMemoryBudget.",
          "UrgentStore.",
          "ReplyIndex.",
          "MessageLedger$Summary.reviewed",
          "MessageLedger$Summary.liftTimesUs",
          // Each of these has its limit in its class.
          "AnswerStatistics.",
          "AnsweredExtents.cachedRows",
          "AtomicFiles.durableDirectories",
          "CallRegistry.deferredStatementsByParty",
          "CommitmentCache.entries",
          "Confirmations.confirmationHistory",
          "ConflictStatistics.questionsBySender",
          "ConflictStatistics.sides",
          "ConflictTracker.pairStates",
          "ConflictTracker.pairsByNotice",
          "CrossingLog.crossings",
          "DisclosedPathCache.disclosedNotices",
          "FlightHistory.blocks",
          "IdIndex.",
          "InMemoryLogTail.",
          "RecentDigests.digests",
          "UrgentChain.",
          "WeightedCache.entries");

  @TempDir Path folder;

  @Test
  void nothingGrowsAndEveryDaySoundsLikeTheFirst() throws Exception {
    Map<Integer, Counts> countsByDay = new LinkedHashMap<>();
    Map<Integer, List<String>> soundsByDay = new LinkedHashMap<>();
    try (SoakedLine line = new SoakedLine(folder)) {
      line.open();
      for (int number = 1; number <= LAST_DAY; number++) {
        SoakedDay day = new SoakedDay(line, number);
        day.playTraffic();
        if (number == EARLY_DAY || number == LAST_DAY) {
          countsByDay.put(number, count(line));
        }
        day.playRest();
        soundsByDay.put(number, day.sounds());
        System.out.printf("soak: day %d had %d sounds%n", number, day.sounds().size());
      }
    }
    Counts early = List.copyOf(countsByDay.values()).getFirst();
    Counts last = List.copyOf(countsByDay.values()).getLast();
    List<String> firstSounds = List.copyOf(soundsByDay.values()).getFirst();
    print(early, last);
    System.out.printf("soak: %d sounds on day 1: %s%n", firstSounds.size(), firstSounds);

    assertThat(String.join("\n", firstSounds))
        .contains(
            "CONFLICT",
            "PREDICTED_SEPARATION_LOSS",
            "proximity.keep-out.current",
            "OWN_AIRCRAFT_EMERGENCY",
            "OWN_AIRCRAFT_LOST");
    // A leak adds at least one on each day. Smaller differences are normal, because the JDK's pools
    // vary by a few threads, and expired rows are deleted only periodically.
    int days = LAST_DAY - EARLY_DAY;
    assertSoftly(softly -> {
      softly.assertThat(last.traffic()).isEqualTo(early.traffic()).doesNotContainValue(0L);
      softly
          .assertThat(increases(early.rows(), last.rows(), days))
          .as("the tables that grew")
          .allMatch(name -> GROWING_TABLES.stream().anyMatch(each -> name.contains(each + ":")));
      softly.assertThat(increases(early.threads(), last.threads(), days / 2)).isEmpty();
      softly.assertThat(increases(early.objects(), last.objects(), days)).isEmpty();
      soundsByDay.entrySet().stream()
          .filter(each -> !each.getValue().equals(firstSounds))
          .limit(1)
          .forEach(each ->
              softly
                  .assertThat(each.getValue())
                  .as("the sounds of day " + each.getKey())
                  .containsExactlyElementsOf(firstSounds));
    });
  }

  /** What the nodes hold at the end of a day's traffic, by name. */
  private record Counts(
      SortedMap<String, Long> traffic,
      SortedMap<String, Long> rows,
      SortedMap<String, Long> threads,
      SortedMap<String, Long> objects) {}

  private Counts count(SoakedLine line) throws IOException, SQLException, IllegalAccessException {
    var all = new Counts(new TreeMap<>(), new TreeMap<>(), Census.threads(folder), new TreeMap<>());
    for (String party : PARTIES) {
      all.traffic().put(party + " tracks", (long) line.api(party).traffic().tracks(10_000).size());
      all.traffic().put(party + " strips", (long) line.api(party).ownAircraft().strips().size());
      Census.rows(line.dataFolder(party))
          .forEach((table, count) -> all.rows().put(party + " " + table, count));
      Census.objects(
              line.node(party), field -> FIELDS_WITH_LIMITS.stream().anyMatch(field::startsWith))
          .forEach((field, count) -> all.objects().put(party + " " + field, count));
    }
    return all;
  }

  /** Describes the counts that have increased by at least the given amount. */
  private static List<String> increases(
      Map<String, Long> early, Map<String, Long> last, int amountMin) {
    return last.entrySet().stream()
        .filter(each -> each.getValue() - early.getOrDefault(each.getKey(), 0L) >= amountMin)
        .map(each ->
            "%s: %d to %d"
                .formatted(each.getKey(), early.getOrDefault(each.getKey(), 0L), each.getValue()))
        .toList();
  }

  private static void print(Counts early, Counts last) {
    printRow("day", EARLY_DAY, LAST_DAY);
    printEach(early.traffic(), last.traffic());
    printEach(early.rows(), last.rows());
    printRow("threads of both nodes and the JVM", sum(early.threads()), sum(last.threads()));
    printRow("references in both nodes", sum(early.objects()), sum(last.objects()));
  }

  private static void printEach(Map<String, Long> early, Map<String, Long> last) {
    last.forEach((name, count) -> printRow(name, early.getOrDefault(name, 0L), count));
  }

  private static long sum(Map<String, Long> counts) {
    return counts.values().stream().mapToLong(Long::longValue).sum();
  }

  private static void printRow(String name, long early, long last) {
    System.out.printf("soak: %-40s %7d %7d%n", name, early, last);
  }
}
