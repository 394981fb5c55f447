package hotline.line;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.WatchBody;
import hotline.line.fixture.AirspaceSamples;
import hotline.line.fixture.TestKeys;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.record.merkle.Frontier;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.statement.Statement;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/**
 * Tests {@link RecordCheck}, with which an outside verifier checks a copy of the record. The tests
 * use real signatures.
 */
class RecordCheckTest {
  private final TestLine line = TestLine.createWithParties(true, "north", "south");

  RecordCheckTest() {
    line.submitAccepted("north", new WatchBody.Take("duty", "Anna"));
    line.submitAccepted(
        "south", AirspaceSamples.noticeDeclaration(1, 1, AirspaceSamples.extent(46, 8, 10, 0)));
    line.submit("north", new WatchBody.Take("attic", "Anna"));
    line.submitAccepted("south", MessageBody.Message.withoutContent(Kind.STOP));
  }

  @Test
  void validRecordHasCorrectSummaryAndNoFault() {
    RecordCheck check = new RecordCheck(line.lineId(), line::merkleRootAt);
    for (int i = 0; i < line.entries.size(); i++) {
      assertThat(check.checkNext(line.entries.get(i), line.outcomes.get(i).bytes())).isEmpty();
    }
    RecordCheck.Summary summary = check.summary();
    assertThat(summary.entries()).isEqualTo(line.entries.size());
    assertThat(summary.refusals()).containsExactly(Map.entry("post-unknown", 1L));
  }

  /**
   * Checks that a forged entry is reported even if the Merkle tree has been recomputed to include
   * it, as a dishonest host would do.
   */
  @Test
  void forgedEntryInValidLogIsReported() {
    for (int index = 0; index < line.entries.size(); index++) {
      List<byte[]> forged = new ArrayList<>(line.entries);
      byte[] entry = forged.get(index).clone();
      entry[entry.length - 1] ^= 1;
      forged.set(index, entry);
      assertThat(firstFaultIndex(forged)).as("entry %d", index).contains((long) index);
    }
  }

  @Test
  void repeatedOrOmittedEntryIsReported() {
    int last = line.entries.size() - 1;
    List<byte[]> repeated = new ArrayList<>(line.entries);
    repeated.add(line.entries.get(last));
    assertThat(firstFaultIndex(repeated)).contains(last + 1L);

    List<byte[]> leftOut = new ArrayList<>(line.entries);
    leftOut.remove(last - 3);
    assertThat(firstFaultIndex(leftOut)).as("North's next statement has a gap").isPresent();
  }

  @Test
  void statementSignedWithAnotherPartysKeyIsReported() {
    TestSigner north = line.nodeSigner("north");
    TestSigner.Draft forged = line.draft(north, new WatchBody.Take("duty", "Mallory"));
    forged.signingKey = TestKeys.signingKey("south/one");
    Statement statement = forged.sign();
    List<byte[]> record = new ArrayList<>(line.entries);
    record.add(statement.bytes());
    RecordCheck check = new RecordCheck(line.lineId(), rootsByTreeSize(record));
    record
        .subList(0, record.size() - 1)
        .forEach(entry -> assertThat(check.checkNext(entry)).isEmpty());
    RecordCheck.Fault fault = check.checkNext(statement.bytes()).orElseThrow();
    assertThat(fault.index()).isEqualTo(record.size() - 1);
    assertThat(fault.code()).isEqualTo("unknown-key");
    assertThat(check.checkNext(line.entries.getFirst()))
        .as("the check continues to report the first fault")
        .contains(fault);
  }

  @Test
  void recordedOutcomeThatDiffersFromComputedOutcomeIsReported() {
    RecordCheck check = new RecordCheck(line.lineId(), line::merkleRootAt);
    int refused = line.entries.size() - 2;
    for (int i = 0; i < refused; i++) {
      assertThat(check.checkNext(line.entries.get(i), line.outcomes.get(i).bytes())).isEmpty();
    }
    Outcome real = line.outcomes.get(refused);
    byte[] falseOutcome =
        new Outcome(
                real.index(),
                real.id(),
                Verdict.ACCEPTED,
                Outcome.OK,
                real.effectsDigest(),
                Sentence.verbatim(""),
                List.of())
            .bytes();
    assertThat(check.checkNext(line.entries.get(refused), falseOutcome).orElseThrow().code())
        .isEqualTo("outcome-differs");
  }

  private Optional<Long> firstFaultIndex(List<byte[]> recordEntries) {
    RecordCheck check = new RecordCheck(line.lineId(), rootsByTreeSize(recordEntries));
    Optional<RecordCheck.Fault> fault = Optional.empty();
    for (byte[] entry : recordEntries) {
      fault = check.checkNext(entry);
    }
    return fault.map(RecordCheck.Fault::index);
  }

  private static LongFunction<Optional<Hash>> rootsByTreeSize(List<byte[]> recordEntries) {
    List<Hash> roots = new ArrayList<>(List.of(Merkle.EMPTY_ROOT));
    Frontier frontier = Frontier.EMPTY;
    for (byte[] entry : recordEntries) {
      frontier = frontier.append(Merkle.leaf(entry));
      roots.add(frontier.root());
    }
    return size -> size < roots.size() ? Optional.of(roots.get((int) size)) : Optional.empty();
  }
}
