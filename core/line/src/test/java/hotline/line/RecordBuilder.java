package hotline.line;

import static hotline.line.fixture.AirspaceSamples.entityId;
import static java.util.Optional.empty;

import hotline.airspace.Cells;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.TimeInterval;
import hotline.line.base.NoticeRef;
import hotline.line.body.Address;
import hotline.line.body.Body;
import hotline.line.body.BreachBody;
import hotline.line.body.Condition;
import hotline.line.body.Kind;
import hotline.line.body.MessageBody;
import hotline.line.body.NoticeBody;
import hotline.line.body.StatusBody;
import hotline.line.body.TermsBody;
import hotline.line.body.ThirdPartyBody;
import hotline.line.fixture.TestKeys;
import hotline.line.fixture.TestLine;
import hotline.line.fixture.TestSigner;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDraft;
import hotline.record.cbor.CborBytes;
import hotline.record.merkle.Merkle;
import hotline.record.signature.PublicKey;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/** Appends statements to a test line of three parties, and notes each unexpected outcome. */
abstract class RecordBuilder {
  static final long HOUR_US = 3_600 * TestLine.SECOND_US;
  static final long FIRST_CELL = 0x4780010000000000L;
  static final StatementId NO_ID = StatementId.of(new byte[StatementId.BYTES]);
  static final Body TEXT = MessageBody.Message.withoutContent(Kind.TEXT);
  static final Body STOP = MessageBody.Message.withoutContent(Kind.STOP);
  static final Optional<String> CHAIR = Optional.of("chair");

  /**
   * Entries that repeat a statement until a limit refuses it.
   *
   * @param variation how the content of copy n differs from the first statement
   */
  record Run(int firstIndex, int lastIndex, String variation) {}

  final TestLine line = TestLine.createUnfounded(true, "east", "north", "south");
  final List<Run> runs = new ArrayList<>();
  final List<String> mismatches = new ArrayList<>();
  final TestSigner east = line.nodeSigner("east");
  final TestSigner north = line.nodeSigner("north");
  final TestSigner south = line.nodeSigner("south");
  final TestSigner northRoot = line.rootSigner("north");
  private long nextIncarnation = 100;

  void repeat(String code, TestSigner signer, String variation, IntFunction<Body> bodies) {
    int firstIndex = line.entries.size();
    Outcome outcome;
    int copy = 0;
    do {
      outcome = line.submit(signer, bodies.apply(copy++));
    } while (outcome.verdict() == Verdict.ACCEPTED && copy < 5_000);
    check(code, outcome);
    runs.add(new Run(firstIndex, line.entries.size() - 1, variation));
  }

  StatementId ok(TestSigner signer, Body body) {
    expect("ok", signer, body);
    return new StatementId(line.outcomes.getLast().id());
  }

  void expect(String code, TestSigner signer, Body body) {
    check(code, line.submit(signer, body));
  }

  void expect(String code, TestSigner signer, Body body, Consumer<TestSigner.Draft> change) {
    TestSigner.Draft draft = line.draft(signer, body);
    change.accept(draft);
    check(code, line.submit(signer, draft));
  }

  void expectBytes(String code, byte[] entry) {
    check(code, line.appendEntry(entry, true, empty()));
  }

  void check(String code, Outcome outcome) {
    if (!outcome.code().equals(code)) {
      mismatches.add("entry %d is %s, not %s".formatted(outcome.index(), outcome.code(), code));
    }
  }

  TestSigner signer(String party, String node) {
    return new TestSigner(
        line.lineId(), party, node, TestKeys.signingKey(party + "/" + node), nextIncarnation++);
  }

  static PublicKey key(String name) {
    return TestLine.publicKey(name);
  }

  TermsDraft successor() {
    return line.terms().draftSuccessor();
  }

  static Body propose(Terms terms) {
    return new TermsBody.Propose(new CborBytes(terms.encode()));
  }

  Body offer() {
    var rule = new Condition.Rule(Optional.of("transit"), empty());
    return new StatusBody.Offer(
        Optional.of(new Condition("Transit only.", List.of(rule))), "", line.nowUs + HOUR_US);
  }

  static Extent extent(long floorFt, long... cells) {
    return new Extent(
        Cells.of(cells),
        new HeightBand(Datum.STANDARD_PRESSURE, floorFt, floorFt + 1_000),
        new TimeInterval(TestLine.START_US, TestLine.START_US + 12 * HOUR_US));
  }

  static Body declaration(int leaves, List<String> release) {
    return new NoticeBody.Declare(
        entityId(1),
        1,
        "transit",
        List.of(extent(10_000, FIRST_CELL)),
        Merkle.EMPTY_ROOT,
        leaves,
        empty(),
        release);
  }

  static NoticeRef notice(long number, long version) {
    return new NoticeRef(entityId(number), version);
  }

  static Body message(Kind kind, List<Address> to, NoticeRef... notices) {
    return new MessageBody.Message(
        kind, to, empty(), empty(), empty(), empty(), empty(), List.of(notices));
  }

  static Body breachAnswer(StatementId breach) {
    return new BreachBody.Answer(breach, BreachBody.Reply.DISPUTES, empty(), empty());
  }

  static Body relayOfNotice(long version, ThirdPartyBody.To to) {
    return new ThirdPartyBody.Relay(
        new ThirdPartyBody.What.Declared(notice(1, version)),
        to,
        ThirdPartyBody.Step.HANDED_ON,
        empty());
  }
}
