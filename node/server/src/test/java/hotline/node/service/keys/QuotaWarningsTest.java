package hotline.node.service.keys;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.api.view.Views;
import hotline.line.Entry;
import hotline.line.LineState;
import hotline.line.Outcome;
import hotline.line.VerifiedSignature;
import hotline.line.base.EntityId;
import hotline.line.base.RulesVersion;
import hotline.line.body.Body;
import hotline.line.body.ChainBody;
import hotline.line.body.EventTime;
import hotline.line.body.IncidentBody;
import hotline.line.body.KeyBody;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.TermsBody;
import hotline.line.casefile.TextBudget;
import hotline.line.party.Genesis;
import hotline.line.party.PartyTerms;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.record.cbor.CborBytes;
import hotline.record.merkle.Merkle;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Basis;
import hotline.record.statement.Chain;
import hotline.record.statement.Header;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.Mode;
import hotline.record.statement.Statement;
import hotline.record.statement.Statements;
import hotline.testkit.GateTest;
import hotline.testkit.LongTest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Tests that a party is warned once it has used three quarters of its node starts, keys or bytes of
 * text, or half of its quota of live notices.
 */
@GateTest
class QuotaWarningsTest {
  private static final int QUOTA_WARNING_THRESHOLD_COUNT = 768;

  private int nodeStartCount;

  @Test
  void nodeStartAndKeyQuotasRaiseWarningsUnderRulesVersionOne() {
    LineState state = newLineState(RulesVersion.ONE);
    for (int i = 0; i < QUOTA_WARNING_THRESHOLD_COUNT - 1; i++) {
      sendStopInNewChain(state);
      revokeKeyInNewChain(state);
    }
    assertThat(warningCodes(state)).isEmpty();
    sendStopInNewChain(state);
    assertThat(warningCodes(state)).containsExactly("starts-low-one");
    revokeKeyInNewChain(state);
    assertThat(warningCodes(state))
        .containsExactly("starts-low-root", "starts-low-one", "keys-low");
  }

  @Test
  void nodeStartsAreNotLimitedUnderRulesVersionTwo() {
    LineState state = newLineState(RulesVersion.TWO);
    for (int i = 0; i < QUOTA_WARNING_THRESHOLD_COUNT; i++) {
      sendStopInNewChain(state);
    }
    assertThat(warningCodes(state)).isEmpty();
  }

  @Test
  @LongTest
  void nearlyExhaustedTextQuotaRaisesWarning() {
    LineState state = newLineState(RulesVersion.TWO);
    EventTime noon = new EventTime(0, 0);
    String longest = "ю".repeat(IncidentBody.TEXT_LENGTH_MAX);
    Body claim =
        new IncidentBody.Claim(Optional.empty(), longest, noon, Optional.empty(), Optional.empty());
    long before = 0;
    while (warningCodes(state).isEmpty()) {
      before = state.motionsAndTasks().textBudgetBytesUsed("north");
      applyInNewChain(state, "north", "one", claim);
    }
    assertThat(warningCodes(state)).containsExactly("texts-low");
    assertThat(before).isLessThan(TextBudget.BYTES_PER_PARTY_MAX * 3 / 4);
    assertThat(state.motionsAndTasks().textBudgetBytesUsed("north"))
        .isGreaterThanOrEqualTo(TextBudget.BYTES_PER_PARTY_MAX * 3 / 4);
  }

  @Test
  void halfOfTheNoticeQuotaRaisesWarningUntilFlightsAreEnded() {
    LineState state = newLineState(RulesVersion.TWO);
    var circle = new Circle(Position.ofDegrees(47, 8), 150_000_000);
    Cells cells =
        Cells.covering(circle, state.terms().orElseThrow().granularity().cellLevelMax(), 32);
    long hourUs = 3_600_000_000L;
    List<Extent> extents =
        LongStream.range(0, 8)
            .mapToObj(i -> new TimeInterval(i * hourUs, (i + 1) * hourUs))
            .map(times ->
                new Extent(cells, new HeightBand(Datum.STANDARD_PRESSURE, 10_000, 11_000), times))
            .toList();
    // The specification gives the weight of a notice, and the quota of 40 MiB.
    long weight = 700 + 8 * (300 + 8L * cells.count());
    long count = Math.ceilDiv(20L << 20, weight);
    for (long i = 0; i < count; i++) {
      assertThat(warningCodes(state)).isEmpty();
      var flight =
          new NoticeBody.Declare(
              entity(i), 1, "transit", extents, Merkle.EMPTY_ROOT, 4, Optional.empty());
      applyInNewChain(state, "north", "one", flight);
    }
    assertThat(warningCodes(state)).containsExactly("notices-low");
    assertThat(QuotaWarnings.warningsFor(state, "south", Instant.EPOCH)).isEmpty();

    applyInNewChain(state, "north", "one", new NoticeBody.End(entity(0), 1));
    assertThat(warningCodes(state)).isEmpty();
  }

  private static EntityId entity(long number) {
    return new EntityId(ByteBuffer.allocate(EntityId.LENGTH_BYTES).putLong(number + 1).array());
  }

  private static List<String> warningCodes(LineState state) {
    return QuotaWarnings.warningsFor(state, "north", Instant.EPOCH).stream()
        .map(Views.Trouble::code)
        .toList();
  }

  private void sendStopInNewChain(LineState state) {
    applyInNewChain(state, "north", "one", MessageBody.Message.withoutContent(Kind.STOP));
  }

  private void revokeKeyInNewChain(LineState state) {
    applyInNewChain(
        state,
        "north",
        "root",
        new KeyBody.Revoke(seededKey("key" + nodeStartCount).publicKey(), ""));
  }

  private LineState newLineState(RulesVersion rules) {
    Genesis genesis =
        new Genesis(
            rules,
            "Test line",
            List.of(
                new Genesis.Founder("north", seededKey("northroot").publicKey()),
                new Genesis.Founder("south", seededKey("southroot").publicKey())),
            new byte[Genesis.NONCE_BYTES]);
    LineState state = LineState.of(genesis.lineId());
    Terms first =
        TermsDefaults.firstTerms(
            "north",
            List.of(partyTerms("north"), partyTerms("south")),
            List.of("transit"),
            List.of(),
            List.of());
    applyInNewChain(state, "north", "root", new ChainBody.Begin(List.of(), Optional.of(genesis)));
    applyInNewChain(state, "north", "root", new TermsBody.Propose(new CborBytes(first.encode())));
    applyInNewChain(state, "south", "root", new TermsBody.Sign(first.hash()));
    return state;
  }

  /** Applies a statement in a new chain, as a node would after a restart. */
  private void applyInNewChain(LineState state, String party, String node, Body body) {
    nodeStartCount++;
    Lane lane = body.kind().allowedLanes() == Kind.Lanes.URGENT ? Lane.URGENT : Lane.ROUTINE;
    Chain chain = new Chain(party, node, new Incarnation(0, nodeStartCount), lane);
    boolean needsBegin = lane == Lane.ROUTINE && !(body instanceof ChainBody);
    Statement begin =
        needsBegin
            ? signAndApply(state, chain, null, new ChainBody.Begin(List.of(), Optional.empty()))
            : null;
    Statement _ = signAndApply(state, chain, begin, body);
  }

  private static Statement signAndApply(
      LineState state, Chain chain, @Nullable Statement previousStatement, Body body) {
    Header header =
        new Header(
            state.line(),
            chain,
            previousStatement == null ? 0 : 1,
            previousStatement == null ? null : previousStatement.id(),
            body instanceof NoticeBody
                ? new Basis(state.appliedEntryCount(), Merkle.EMPTY_ROOT)
                : null,
            body instanceof NoticeBody ? state.terms().orElseThrow().hash() : null,
            Mode.LIVE,
            body.kind().code(),
            state.appliedEntryCount());
    SigningKey signer = seededKey(chain.party() + chain.node());
    Statement statement = Statements.sign(signer, header, body.content());
    VerifiedSignature verified = new VerifiedSignature(statement.id(), signer.publicKey());
    Outcome outcome =
        state.apply(
            new Entry(
                state.appliedEntryCount(),
                statement.bytes(),
                true,
                true,
                false,
                Optional.of(verified)));
    assertThat(outcome.code()).isEqualTo(Outcome.OK);
    return statement;
  }

  private static PartyTerms partyTerms(String name) {
    return new PartyTerms(
        name,
        seededKey(name + "root").publicKey(),
        List.of(new PartyTerms.NodeKey("one", seededKey(name + "one").publicKey())),
        seededKey(name + "log").publicKey(),
        seededKey(name + "outcomes").publicKey(),
        seededKey(name + "cosigner").publicKey(),
        List.of("duty"));
  }

  private static SigningKey seededKey(String name) {
    return SigningKey.fromSeed(
        Arrays.copyOf(name.getBytes(StandardCharsets.US_ASCII), SigningKey.SEED_BYTES));
  }
}
