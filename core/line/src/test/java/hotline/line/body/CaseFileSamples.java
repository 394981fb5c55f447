package hotline.line.body;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.Opening;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborValue;
import hotline.record.cbor.Field;
import hotline.record.merkle.Hash;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Supplies sample statement bodies about breaches, incidents, working group cases and third
 * parties.
 */
public final class CaseFileSamples {
  private static final StatementId SAMPLE_STATEMENT_ID = StatementId.of(new byte[32]);
  private static final List<StatementId> SAMPLE_STATEMENT_IDS = List.of(SAMPLE_STATEMENT_ID);
  private static final NoticeRef SAMPLE_NOTICE = new NoticeRef(new EntityId(new byte[16]), 4);
  private static final EventTime EVENT_TIME = new EventTime(60_000_000, 90_000_000);
  private static final Optional<Position> EVENT_POSITION =
      Optional.of(new Position(46_000_000_000L, 7_500_000_000L));
  private static final Optional<HeightBand> HEIGHT_BAND =
      Optional.of(new HeightBand(Datum.STANDARD_PRESSURE, 10_000, 12_000));

  private CaseFileSamples() {}

  static List<Body> allBodies() {
    List<Body> samples = new ArrayList<>();
    addBreachSamples(samples);
    addIncidentSamples(samples);
    addSamplesCommonToIncidentsAndCases(samples);
    addWorkingGroupSamples(samples);
    addThirdPartySamples(samples);
    return samples;
  }

  /**
   * Returns a well-formed {@link Opening} (the data that discloses one volume) that matches no real
   * commitment.
   */
  public static Opening sampleOpening() {
    CborArray form =
        CborArray.builder()
            .add(3)
            .add(new byte[32])
            .add(new byte[] {1, 2, 3})
            .add(CborArray.of(CborValue.of(new byte[32]), CborValue.of(new byte[32])))
            .build();
    return Field.decode(form, Opening.CODEC::read).orElseThrow();
  }

  private static void addIncidentSamples(List<Body> samples) {
    samples.add(
        new IncidentBody.Open(
            "Pass near Alpha",
            EVENT_TIME,
            EVENT_POSITION,
            HEIGHT_BAND,
            "our words",
            SAMPLE_STATEMENT_IDS));
    samples.add(
        new IncidentBody.Open(
            "Pass", EVENT_TIME, Optional.empty(), Optional.empty(), "слова", List.of()));
    samples.add(new IncidentBody.Account(SAMPLE_STATEMENT_ID, "as we saw it"));
    samples.add(
        new IncidentBody.Evidence(
            IncidentBody.Sort.RECORDING,
            "radar",
            Hash.of(new byte[32]),
            7,
            Optional.of(EVENT_TIME),
            Optional.of(SAMPLE_STATEMENT_ID)));
    samples.add(
        new IncidentBody.Evidence(
            IncidentBody.Sort.TRACK,
            "track",
            Hash.of(new byte[32]),
            0,
            Optional.empty(),
            Optional.empty()));
    samples.add(
        new IncidentBody.Disclosure(
            SAMPLE_STATEMENT_ID,
            new IncidentBody.What.Volume(SAMPLE_STATEMENT_ID, sampleOpening())));
    samples.add(
        new IncidentBody.Disclosure(
            SAMPLE_STATEMENT_ID, new IncidentBody.What.Sealed(SAMPLE_STATEMENT_ID)));
    samples.add(
        new IncidentBody.Claim(
            Optional.of(SAMPLE_STATEMENT_ID),
            "too low",
            EVENT_TIME,
            EVENT_POSITION,
            Optional.of(SAMPLE_STATEMENT_ID)));
    samples.add(
        new IncidentBody.Claim(
            Optional.empty(), "they will", EVENT_TIME, Optional.empty(), Optional.empty()));
    samples.add(new IncidentBody.Attach(SAMPLE_STATEMENT_ID, SAMPLE_STATEMENT_ID));
    samples.add(
        new IncidentBody.Assess(SAMPLE_STATEMENT_ID, IncidentBody.View.DISPUTES, "not our track"));
    samples.add(
        new IncidentBody.Assess(SAMPLE_STATEMENT_ID, IncidentBody.View.NO_FIRM_INFORMATION, ""));
    samples.add(
        new IncidentBody.Finding(SAMPLE_STATEMENT_ID, "both were late", SAMPLE_STATEMENT_IDS));
  }

  private static void addSamplesCommonToIncidentsAndCases(List<Body> samples) {
    samples.add(new FileBody.Fact(SAMPLE_STATEMENT_ID, "at 19:04", SAMPLE_STATEMENT_IDS));
    samples.add(new FileBody.Due(SAMPLE_STATEMENT_ID, "south", "hand the tape over", 90_000_000));
    samples.add(new FileBody.DueDone(SAMPLE_STATEMENT_ID, ""));
    samples.add(
        new FileBody.Agree(
            SAMPLE_STATEMENT_ID, Optional.of("not the height"), Optional.of("chair")));
    samples.add(new FileBody.Agree(SAMPLE_STATEMENT_ID, Optional.empty(), Optional.empty()));
    samples.add(
        new FileBody.Veto(SAMPLE_STATEMENT_ID, "zone east", "too wide", Optional.of("chair")));
    samples.add(new FileBody.Retract(SAMPLE_STATEMENT_ID, "we were wrong"));
    samples.add(new FileBody.Close(SAMPLE_STATEMENT_ID, "", Optional.empty()));
    samples.add(new FileBody.Close(SAMPLE_STATEMENT_ID, "nothing is left", Optional.of("chair")));
    samples.add(
        new FileBody.Reopen(SAMPLE_STATEMENT_ID, "the tape was found", Optional.of("chair")));
    samples.add(new FileBody.Reopen(SAMPLE_STATEMENT_ID, "once more", Optional.empty()));
  }

  private static void addWorkingGroupSamples(List<Body> samples) {
    samples.add(
        new WorkingGroupBody.Open(
            "Zone east", List.of("hours", "heights"), SAMPLE_STATEMENT_IDS, "chair"));
    samples.add(new WorkingGroupBody.Position(SAMPLE_STATEMENT_ID, 1, "lower", "chair"));
    samples.add(
        new WorkingGroupBody.Proposal(
            SAMPLE_STATEMENT_ID,
            "by day only",
            Optional.of(SAMPLE_STATEMENT_ID),
            Optional.of(Hash.of(new byte[32])),
            "chair"));
    samples.add(
        new WorkingGroupBody.Minutes(
            SAMPLE_STATEMENT_ID, "met", Optional.of(99_000_000L), "scribe"));
    samples.add(
        new WorkingGroupBody.HandOff(SAMPLE_STATEMENT_ID, Optional.of(SAMPLE_STATEMENT_ID), ""));
  }

  private static void addThirdPartySamples(List<Body> samples) {
    samples.add(new ThirdPartyBody.Reach("civil", true, "by telephone"));
    samples.add(
        new ThirdPartyBody.Relay(
            new ThirdPartyBody.What.Message(SAMPLE_STATEMENT_ID),
            new ThirdPartyBody.To.Unit("Tower 2"),
            ThirdPartyBody.Step.CONFIRMED,
            Optional.of("read back")));
    samples.add(
        new ThirdPartyBody.Relay(
            new ThirdPartyBody.What.Declared(SAMPLE_NOTICE),
            new ThirdPartyBody.To.ThirdParty("civil"),
            ThirdPartyBody.Step.COULD_NOT,
            Optional.empty()));
  }

  private static void addBreachSamples(List<Body> samples) {
    samples.add(
        new BreachBody.Claim(
            "south",
            new BreachBody.Against.Declared(SAMPLE_NOTICE),
            EVENT_TIME,
            EVENT_POSITION,
            HEIGHT_BAND,
            Optional.of("east"),
            "outside its notice"));
    for (BreachBody.Against against :
        List.of(new BreachBody.Against.Clause(7), new BreachBody.Against.Track("two, fast, low"))) {
      samples.add(
          new BreachBody.Claim(
              "south",
              against,
              EVENT_TIME,
              Optional.empty(),
              Optional.empty(),
              Optional.empty(),
              "трижды"));
    }
    samples.add(
        new BreachBody.Answer(
            SAMPLE_STATEMENT_ID,
            BreachBody.Reply.NEEDS_TIME,
            Optional.of(95_000_000L),
            Optional.of("tapes")));
    samples.add(
        new BreachBody.Answer(
            SAMPLE_STATEMENT_ID, BreachBody.Reply.DISPUTES, Optional.empty(), Optional.empty()));
    samples.add(
        new BreachBody.FollowUp(SAMPLE_STATEMENT_ID, BreachBody.Step.NARROWED, "one of them"));
  }
}
