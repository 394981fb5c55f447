package hotline.bench;

import hotline.airspace.Cells;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.agreement.ChainEffect;
import hotline.line.agreement.TermsEffect;
import hotline.line.base.EntityId;
import hotline.line.body.Address;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeState;
import hotline.line.body.Word;
import hotline.line.message.Delivery;
import hotline.line.message.LineMessage;
import hotline.line.message.MessageEffect;
import hotline.line.notice.Notice;
import hotline.line.notice.NoticeEffect;
import hotline.line.party.Genesis;
import hotline.line.party.PartyTerms;
import hotline.line.rule.Effect;
import hotline.line.statistics.Statistics;
import hotline.line.terms.ReferencePoint;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Measures how fast the line's statistics are computed from 100,000 entries. JMH counts each entry
 * as one operation. Each group of four entries is a notice, its activation, a message and its
 * answer. The entries cover two parties, one year and forty named points.
 */
@State(Scope.Benchmark)
public class StatisticsBenchmark {
  private static final int ENTRY_COUNT = 100_000;
  private static final long START_US = 1_800_000_000_000_000L;
  private static final long YEAR_US = 365L * 86_400_000_000L;

  private final SplittableRandom random = new SplittableRandom(1);
  private final List<Outcome> outcomes = new ArrayList<>();
  private final List<Cells> areas = new ArrayList<>();

  /** Generates the outcomes of the 100,000 entries from which the statistics are computed. */
  @Setup
  public void generateOutcomes() {
    areas.addAll(RandomLocations.randomAreas(random, 400));
    List<PartyTerms> parties =
        List.of(InMemoryLine.partyTerms("north"), InMemoryLine.partyTerms("south"));
    Genesis genesis =
        new Genesis(
            "Bench",
            List.of(
                new Genesis.Founder("north", InMemoryLine.publicKeyFor("northroot")),
                new Genesis.Founder("south", InMemoryLine.publicKeyFor("southroot"))),
            new byte[Genesis.NONCE_BYTES]);
    List<ReferencePoint> points =
        IntStream.range(0, 40)
            .mapToObj(i ->
                new ReferencePoint("p" + i, "Point " + i, RandomLocations.randomPosition(random)))
            .toList();
    Terms terms = TermsDefaults.firstTerms("north", parties, List.of("transit"), List.of(), points);
    addOutcome(new ChainEffect.Founded(genesis, Mode.LIVE));
    addOutcome(new TermsEffect.InForce(terms.hash(), terms, 1, "south", START_US));
    for (long i = 0; outcomes.size() < ENTRY_COUNT; i++) {
      String party = i % 2 == 0 ? "north" : "south";
      String other = i % 2 == 0 ? "south" : "north";
      long signedAtUs = START_US + i * (4 * YEAR_US / ENTRY_COUNT);
      Notice notice = sampleNotice(i, party, signedAtUs);
      LineMessage message = sampleMessage(i, party, other, signedAtUs);
      addOutcome(new NoticeEffect.Declared(notice));
      addOutcome(new NoticeEffect.Moved(notice.entity(), NoticeState.ACTIVATED, i));
      addOutcome(new MessageEffect.MessageArrived(message));
      addOutcome(new MessageEffect.DeliveryChanged(message.id(), answeredDelivery(message, other)));
    }
  }

  /** Adds every entry's outcome to new statistics, and returns the resulting report. */
  @Benchmark
  @OperationsPerInvocation(ENTRY_COUNT)
  public Object count() {
    Statistics statistics = new Statistics();
    outcomes.forEach(statistics::countEntry);
    return statistics.report(START_US + YEAR_US);
  }

  private void addOutcome(Effect effect) {
    outcomes.add(
        new Outcome(
            outcomes.size(),
            Merkle.EMPTY_ROOT,
            Verdict.ACCEPTED,
            Outcome.OK,
            Merkle.EMPTY_ROOT,
            Sentence.verbatim(""),
            List.of(effect)));
  }

  private Notice sampleNotice(long number, String party, long signedAtUs) {
    Extent extent =
        new Extent(
            areas.get(random.nextInt(areas.size())),
            new HeightBand(Datum.STANDARD_PRESSURE, 10_000, 11_000),
            new TimeInterval(signedAtUs + 300_000_000, signedAtUs + 2_100_000_000));
    return new Notice(
        new EntityId(ByteBuffer.allocate(EntityId.LENGTH_BYTES).putLong(number).array()),
        party,
        1,
        NoticeState.ACCEPTED,
        Mode.LIVE,
        "transit",
        List.of(extent),
        Merkle.EMPTY_ROOT,
        32,
        null,
        List.of(),
        signedAtUs,
        number,
        number,
        List.of());
  }

  private static LineMessage sampleMessage(
      long number, String party, String other, long signedAtUs) {
    byte[] id = ByteBuffer.allocate(Hash.LENGTH).putLong(number).array();
    return new LineMessage(
        StatementId.of(id),
        party,
        MessageBody.Message.withoutContent(Kind.QUERY),
        Lane.ROUTINE,
        Mode.LIVE,
        signedAtUs,
        number,
        List.of(new Address(other, Optional.of("duty"))),
        List.of());
  }

  private Delivery answeredDelivery(LineMessage message, String answeringParty) {
    long timeUs = message.saidUs() + random.nextLong(1_000_000, 300_000_000);
    return new Delivery(
        answeringParty,
        null,
        null,
        null,
        List.of(new Delivery.Answered(message.id(), timeUs, Word.AFFIRM, null, null, Mode.LIVE)));
  }
}
