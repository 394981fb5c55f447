package hotline.line.terms;

import hotline.airspace.Cells;
import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.line.base.RulesVersion;
import hotline.line.party.Observer;
import hotline.line.party.PartyTerms;
import hotline.line.party.ThirdParty;
import hotline.line.party.WitnessParty;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Supplies sample terms for tests, with a value in every clause. */
public final class TermsSamples {
  static final List<Position> ZONE_CORNERS =
      List.of(positionAt(45, 7), positionAt(45, 9), positionAt(47, 8));

  /** Terms between North and South with every clause filled in. */
  public static final Terms TERMS_WITH_EVERY_CLAUSE =
      TermsDefaults.firstTerms(
              "north",
              List.of(partyTerms("north"), partyTerms("south")),
              List.of("transit"),
              List.of(
                  new Zone(
                      "east",
                      "The east",
                      Cells.of(0x478e3c0000000000L, 0x478fcc0000000000L),
                      ZONE_CORNERS)),
              List.of(new ReferencePoint("alpha", "Point alpha", positionAt(46, 8))))
          .toDraft()
          .set(
              PositionSharing.CLAUSE,
              List.of(
                  new PositionSharing(
                      "south",
                      "north",
                      List.of("transit"),
                      4_000_000,
                      Optional.of(new PositionSharing.Near(27_780_000, 3_000)),
                      false)))
          .set(Area.CLAUSE, Optional.of(new Area(Cells.of(0x4790000000000000L), ZONE_CORNERS)))
          .set(
              AgreedLine.CLAUSE,
              List.of(
                  new AgreedLine(
                      "gate",
                      "The gate",
                      AgreedLine.Sort.CORRIDOR,
                      List.of(positionAt(45, 7), positionAt(46, 8)),
                      18_520_000,
                      Optional.of(new HeightBand(Datum.STANDARD_PRESSURE, 10_000, 20_000)),
                      Optional.of("north"),
                      Optional.empty(),
                      600_000_000L),
                  new AgreedLine(
                      "river",
                      "The river",
                      AgreedLine.Sort.LINE,
                      ZONE_CORNERS,
                      0,
                      Optional.empty(),
                      Optional.of("south"),
                      Optional.of("north"),
                      0)))
          .set(
              RequiredSigners.CLAUSE,
              List.of(
                  new RequiredSigners(ConsentSubject.OFFER, List.of("north")),
                  new RequiredSigners(ConsentSubject.MINUTES, List.of("north", "south"))))
          .set(
              Seats.CLAUSE,
              List.of(
                  new Seats("north", List.of("chair")),
                  new Seats("south", List.of("chair", "clerk"))))
          .set(Clauses.LANGUAGES, List.of("en", "ru"))
          .set(PartyClauses.THIRD_PARTIES, List.of(new ThirdParty("relief", "Relief flights")))
          .set(PartyClauses.OBSERVERS, List.of(new Observer("un", "Observers", publicKey("un"))))
          .set(
              PartyClauses.WITNESSES,
              List.of(new WitnessParty("osce", "Witnesses", publicKey("osce"))))
          .set(Retention.CLAUSE, new Retention(30 * 86_400_000_000L, 86_400_000_000L))
          .set(Clauses.EFFECTIVE_US, Optional.of(8_000_000L))
          .set(Frequency.CLAUSE, List.of(new Frequency("guard", 121_500)))
          .set(Clauses.RULES, Optional.of(RulesVersion.TWO))
          .build();

  private TermsSamples() {}

  public static PartyTerms partyTerms(String partyName) {
    return partyTermsWithNodeAndPost(partyName, "one", "duty");
  }

  /**
   * Returns the section of the terms that describes one party, which has a single node and a single
   * post with the given names.
   */
  static PartyTerms partyTermsWithNodeAndPost(String partyName, String node, String post) {
    return new PartyTerms(
        partyName,
        publicKey(partyName + "/root"),
        List.of(new PartyTerms.NodeKey(node, publicKey(partyName + "/" + node))),
        publicKey(partyName + "/log"),
        publicKey(partyName + "/outcomes"),
        publicKey(partyName + "/cosigner"),
        List.of(post));
  }

  public static PublicKey publicKey(String keyName) {
    byte[] seed = Arrays.copyOf(keyName.getBytes(StandardCharsets.US_ASCII), SigningKey.SEED_BYTES);
    return SigningKey.fromSeed(seed).publicKey();
  }

  static Position positionAt(int latitudeDeg, int longitudeDeg) {
    return new Position(latitudeDeg * 1_000_000_000L, longitudeDeg * 1_000_000_000L);
  }
}
