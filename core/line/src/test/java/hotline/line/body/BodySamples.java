package hotline.line.body;

import hotline.airspace.Cells;
import hotline.airspace.Datum;
import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.record.cbor.CborBytes;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import hotline.record.statement.Chain;
import hotline.record.statement.Incarnation;
import hotline.record.statement.Lane;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Supplies sample statement bodies of every kind for tests. Most of them have all their optional
 * fields set.
 */
public final class BodySamples {
  private static final StatementId SAMPLE_STATEMENT_ID = StatementId.of(new byte[32]);
  private static final PublicKey SAMPLE_PUBLIC_KEY =
      SigningKey.fromSeed(new byte[SigningKey.SEED_BYTES]).publicKey();
  private static final EntityId SAMPLE_ENTITY_ID = new EntityId(new byte[16]);
  private static final Condition SAMPLE_CONDITION =
      new Condition(
          "only so",
          List.of(
              new Condition.Rule(Optional.of("transit"), Optional.empty()),
              new Condition.Rule(Optional.empty(), Optional.of("east")),
              new Condition.Rule(
                  Optional.empty(),
                  Optional.empty(),
                  Optional.of(new DailyHours(79_200, 21_600)),
                  Optional.of(new HeightBand(Datum.STANDARD_PRESSURE, 10_000, 20_000)))));
  private static final Extent SAMPLE_EXTENT =
      new Extent(
          Cells.of(0x478e3c0000000000L, 0x478fcc0000000000L),
          new HeightBand(Datum.W84, 300_000, 600_000),
          new TimeInterval(60_000_000, 120_000_000));

  private BodySamples() {}

  /** Returns a fixed list with at least one body of each kind. */
  public static List<Body> allBodies() {
    List<Body> samples = new ArrayList<>();
    Chain chain = new Chain("north", "one", new Incarnation(1, 2), Lane.URGENT);
    samples.add(
        new ChainBody.Begin(
            List.of(new ChainBody.Head(chain, 7, SAMPLE_STATEMENT_ID)), Optional.empty()));
    samples.add(new ChainBody.Withdraw(SAMPLE_STATEMENT_ID));
    samples.add(new TermsBody.Propose(new CborBytes(new byte[] {1})));
    samples.add(new TermsBody.Propose(new CborBytes(new byte[] {1}), Optional.of(7L)));
    samples.add(new TermsBody.Sign(Merkle.EMPTY_ROOT));
    samples.add(new TermsBody.Refuse(Merkle.EMPTY_ROOT, "no\nand no", "zones"));
    samples.add(new TermsBody.Begin(Merkle.EMPTY_ROOT));
    samples.add(new TermsBody.Withdraw(Merkle.EMPTY_ROOT, "why"));
    samples.add(new TermsBody.KnowRules(2));
    samples.add(new TermsBody.Join(new CborBytes(new byte[] {1})));
    samples.add(new KeyBody.Enrol("one", SAMPLE_PUBLIC_KEY));
    samples.add(new KeyBody.Revoke(SAMPLE_PUBLIC_KEY, "a laptop is missing"));
    samples.add(new KeyBody.EnrolOfficer("Анна", SAMPLE_PUBLIC_KEY));
    samples.add(new StatusBody.State(ChannelState.SUSPENDED, 5, Optional.of(SAMPLE_CONDITION), ""));
    samples.add(
        new StatusBody.State(
            ChannelState.IN_FORCE,
            5,
            Optional.empty(),
            "words",
            new Scope(Optional.of("east"), Optional.of("transit"))));
    samples.add(new StatusBody.Offer(Optional.of(SAMPLE_CONDITION), "words", 9));
    samples.add(
        new StatusBody.Offer(
            Optional.empty(),
            "words",
            9,
            Optional.of(SAMPLE_STATEMENT_ID),
            new Scope(Optional.empty(), Optional.of("transit"))));
    samples.add(new StatusBody.Accept(SAMPLE_STATEMENT_ID));
    samples.add(new StatusBody.Refuse(SAMPLE_STATEMENT_ID, "no"));
    samples.add(new StatusBody.Withdraw(SAMPLE_STATEMENT_ID));
    samples.add(
        new NoticeBody.Declare(
            SAMPLE_ENTITY_ID,
            3,
            "transit",
            List.of(SAMPLE_EXTENT, SAMPLE_EXTENT),
            Hash.of(new byte[32]),
            8,
            Optional.of(SAMPLE_STATEMENT_ID),
            List.of("relief", "tower")));
    samples.add(new NoticeBody.ChangeState(SAMPLE_ENTITY_ID, 1, NoticeState.CONTINGENT));
    samples.add(new NoticeBody.End(SAMPLE_ENTITY_ID, 1));
    samples.add(new NoticeBody.Dispute(SAMPLE_ENTITY_ID, 1, NoticeBody.Ground.OTHER, "why"));
    for (Kind kind : Kind.values()) {
      if (kind.isMessage()) {
        samples.add(MessageBody.Message.withoutContent(kind));
        samples.add(messageWithAllFields(kind));
      }
    }
    for (MessageBody.Again again :
        List.of(
            new MessageBody.Again.Translation(SAMPLE_STATEMENT_ID),
            new MessageBody.Again.ReadBack())) {
      samples.add(
          new MessageBody.Message(
              Kind.TEXT,
              List.of(),
              Optional.empty(),
              Optional.of("stop"),
              Optional.of("en"),
              Optional.empty(),
              Optional.empty(),
              List.of(),
              Optional.empty(),
              Optional.of(again)));
    }
    samples.add(new MessageBody.Delivered(SAMPLE_STATEMENT_ID));
    samples.add(new MessageBody.Displayed(SAMPLE_STATEMENT_ID, "duty"));
    samples.add(new MessageBody.Accepted(SAMPLE_STATEMENT_ID, "duty", "Anna"));
    samples.add(
        new MessageBody.Answer(
            SAMPLE_STATEMENT_ID,
            Word.NEGATIVE,
            Optional.of("text"),
            Optional.of(new NoticeRef(SAMPLE_ENTITY_ID, 2))));
    samples.add(new WatchBody.Take("duty", "Anna"));
    samples.add(new WatchBody.Handover("duty", "Борис", List.of(SAMPLE_STATEMENT_ID)));
    samples.addAll(CaseFileSamples.allBodies());
    return samples;
  }

  private static MessageBody.Message messageWithAllFields(Kind kind) {
    return new MessageBody.Message(
        kind,
        List.of(new Address("north", Optional.empty()), new Address("north", Optional.of("duty"))),
        Optional.of(77L),
        Optional.of("стоп"),
        Optional.of("ru"),
        Optional.of(new Position(46_000_000_000L, -180_000_000_000L)),
        Optional.of(new HeightBand(Datum.STANDARD_PRESSURE, 0, 35_000)),
        List.of(new NoticeRef(SAMPLE_ENTITY_ID, 1)));
  }
}
