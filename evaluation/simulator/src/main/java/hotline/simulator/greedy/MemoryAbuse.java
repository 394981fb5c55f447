package hotline.simulator.greedy;

import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.body.Body;
import hotline.line.body.WorkingGroupBody;
import hotline.line.terms.Granularity;
import hotline.line.terms.Terms;
import hotline.record.statement.StatementId;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Abuse strategies that fill every node's memory as far as the rules allow. */
final class MemoryAbuse {
  /**
   * The maximum heap memory that one party's notices, or its texts, may occupy at a node. It is
   * chosen so that the data of ten parties fits into 1 GiB.
   */
  private static final long MEMORY_PER_PARTY_MAX_BYTES = 52L << 20;

  private static final int SUBMITTED_NOTICES_MAX = 8_500;
  private static final int CELLS_PER_EXTENT = 128;

  private static final int SUBMITTED_MEETING_MINUTES_MAX = 4_800;
  private static final int MEETING_MINUTES_PER_CASE = 400;
  private static final String LONG_MINUTES_TEXT = "ю".repeat(7_900);
  private static final String SEAT_NAME = "delegate";

  private MemoryAbuse() {}

  /**
   * Declares the largest possible notices until one is refused, and checks how much memory they
   * occupy.
   */
  static void fillMemoryWithNotices(AbuseTestLine line) {
    Granularity granularity = line.terms().granularity();
    Terms nextTerms =
        line.terms()
            .draftSuccessor()
            .set(
                Granularity.CLAUSE,
                new Granularity(
                    granularity.cellLevelMax(),
                    CELLS_PER_EXTENT,
                    granularity.timeUs(),
                    granularity.heightMm(),
                    granularity.heightFt()))
            .build();
    line.proposeAndSignTermsByAllParties(nextTerms);
    var extents = TestNotices.largestExtents(line.nowUs(), CELLS_PER_EXTENT);
    submitUntilRefusedAndCheckMemory(
        line, SUBMITTED_NOTICES_MAX, () -> TestNotices.newNotice(line.random(), extents));
  }

  /**
   * Submits the longest possible meeting minutes to the working group until they are refused, and
   * checks how much memory they occupy.
   */
  static void fillMemoryWithMeetingMinutes(AbuseTestLine line) {
    StatementId[] openCaseId = new StatementId[1];
    int[] count = {0};
    submitUntilRefusedAndCheckMemory(
        line,
        SUBMITTED_MEETING_MINUTES_MAX,
        () -> {
          if (count[0]++ % MEETING_MINUTES_PER_CASE == 0) {
            Body opened =
                new WorkingGroupBody.Open("Zone east", List.of("hours"), List.of(), SEAT_NAME);
            openCaseId[0] = new StatementId(line.submitAsAbusiveParty(opened).id());
          }
          return new WorkingGroupBody.Minutes(
              openCaseId[0], LONG_MINUTES_TEXT + count[0], Optional.empty(), SEAT_NAME);
        });
  }

  private static void submitUntilRefusedAndCheckMemory(
      AbuseTestLine line, int maxStatementCount, Supplier<Body> bodySupplier) {
    long heapBeforeBytes = usedHeapBytes();
    Outcome lastOutcome = line.submitAsAbusiveParty(bodySupplier.get());
    for (int i = 1; i < maxStatementCount && lastOutcome.verdict() == Verdict.ACCEPTED; i++) {
      lastOutcome = line.submitAsAbusiveParty(bodySupplier.get());
    }
    long heapGrowthBytes = usedHeapBytes() - heapBeforeBytes;
    if (heapGrowthBytes > MEMORY_PER_PARTY_MAX_BYTES) {
      line.reportViolation("one party's statements occupy more than 52 MiB of every node's memory");
    }
  }

  private static long usedHeapBytes() {
    System.gc();
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }
}
