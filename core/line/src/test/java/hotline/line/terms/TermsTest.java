package hotline.line.terms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Position;
import hotline.line.body.Kind;
import hotline.line.party.Genesis;
import hotline.line.party.Observer;
import hotline.line.party.PartyTerms;
import hotline.line.party.ThirdParty;
import hotline.line.party.WitnessParty;
import hotline.record.cbor.Decoded;
import hotline.record.merkle.Merkle;
import hotline.record.signature.PublicKey;
import hotline.record.signature.SigningKey;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the encoding, validation and default values of terms. */
class TermsTest {
  private static final Terms SAMPLE_TERMS =
      TermsDefaults.firstTerms(
          "north",
          List.of(partyTerms("north"), partyTerms("south")),
          List.of("transit"),
          List.of(
              new Zone(
                  "east",
                  "The east",
                  Cells.covering(new Circle(positionAt(46, 8), 50_000_000), 8, 16),
                  List.of(positionAt(45, 7), positionAt(45, 9), positionAt(47, 8)))),
          List.of(new ReferencePoint("alpha", "Point alpha", positionAt(46, 8))));

  @Test
  void termsSurviveRoundTripAndAreIdentifiedByHash() {
    assertThat(Terms.decode(SAMPLE_TERMS.encode())).isEqualTo(new Decoded.Value<>(SAMPLE_TERMS));
    assertThat(SAMPLE_TERMS.hash()).isEqualTo(Merkle.plain(SAMPLE_TERMS.encode()));
    Terms full = TermsSamples.TERMS_WITH_EVERY_CLAUSE;
    assertThat(Terms.decode(full.encode())).isEqualTo(new Decoded.Value<>(full));
    assertThat(full.toDraft().build()).isEqualTo(full);
  }

  @GateTest
  @Test
  void corruptedBytesAreRejectedOrDecodeToDifferentTerms() {
    byte[] bytes = TermsSamples.TERMS_WITH_EVERY_CLAUSE.encode();
    Chance chance = Chance.of(1);
    for (int i = 0; i < 800; i++) {
      byte[] other = bytes.clone();
      int index = (int) chance.between(0, bytes.length - 1);
      other[index] ^= (byte) (1 << chance.between(0, 7));
      Terms.decode(other)
          .toOptional()
          .ifPresent(terms -> assertThat(terms.encode()).isEqualTo(other).isNotEqualTo(bytes));
      assertThat(Terms.decode(Arrays.copyOf(bytes, index)).fault()).isPresent();
    }
    assertThat(Terms.decode(new byte[Terms.ENCODED_BYTES_MAX + 1]).fault()).isPresent();
  }

  @Test
  void termsCannotForbidMandatorySafetyStatementsDuringSuspension() {
    for (Kind kind : Clauses.UNSUSPENDABLE_KINDS) {
      List<Kind> kindsAllowedWhileSuspended =
          new ArrayList<>(SAMPLE_TERMS.kindsAllowedWhileSuspended());
      kindsAllowedWhileSuspended.remove(kind);
      assertThatThrownBy(() ->
              termsWith(SAMPLE_TERMS.parties(), kindsAllowedWhileSuspended, SAMPLE_TERMS.host()))
          .hasMessageContaining("remain allowed during every suspension");
      assertThat(kind.suspensionPolicy()).isEqualTo(Kind.Survival.ALWAYS);
    }
  }

  @Test
  void termsWithDuplicateKeyAreRejected() {
    PartyTerms south = partyTerms("south");
    PublicKey northCosignerKey = partyTerms("north").cosignerKey();
    List<PartyTerms> shared =
        List.of(
            partyTerms("north"),
            new PartyTerms(
                "south",
                south.rootKey(),
                south.nodes(),
                south.logKey(),
                south.outcomeKey(),
                northCosignerKey,
                south.posts()));
    assertThatThrownBy(() -> termsWith(shared, SAMPLE_TERMS.kindsAllowedWhileSuspended(), "north"))
        .hasMessageContaining("All keys in the terms must be different");
  }

  @Test
  void inconsistentTermsAreRejected() {
    assertThatThrownBy(() ->
            termsWith(SAMPLE_TERMS.parties(), SAMPLE_TERMS.kindsAllowedWhileSuspended(), "moon"))
        .hasMessageContaining("The host must be one of the parties");
    assertThatThrownBy(() ->
            termsWith(
                SAMPLE_TERMS.parties().reversed(),
                SAMPLE_TERMS.kindsAllowedWhileSuspended(),
                "north"))
        .hasMessageContaining("Sort these entries and give each once: south, north");
    assertThatThrownBy(() -> new Planning(120_000_000, 500, 2_100, 60_000_000, 600_000_000))
        .hasMessageContaining("whole steps");
    assertThatThrownBy(() -> new Granularity(14, 32, 1, 1, 1)).hasMessageContaining("level");
    assertThatThrownBy(() -> new SeparationTerms(0, 1_000, 0, 0, 0, 0))
        .hasMessageContaining("Horizontal minimum");
    assertThatThrownBy(() ->
            new PartyTerms(
                "north",
                publicKey("a"),
                List.of(new PartyTerms.NodeKey("root", publicKey("b"))),
                publicKey("c"),
                publicKey("d"),
                publicKey("e"),
                List.of("duty")))
        .hasMessageContaining("node cannot be called root");
  }

  @Test
  void thirdPartyNamesAndObserverAndWitnessKeysMustBeUnique() {
    TermsDraft draft = TermsSamples.TERMS_WITH_EVERY_CLAUSE.toDraft();
    assertThatThrownBy(() ->
            draft
                .set(PartyClauses.THIRD_PARTIES, List.of(new ThirdParty("south", "South again")))
                .build())
        .hasMessageContaining("“south” is used twice");
    assertThatThrownBy(() ->
            TermsSamples.TERMS_WITH_EVERY_CLAUSE
                .toDraft()
                .set(
                    PartyClauses.OBSERVERS,
                    List.of(new Observer("x", "X", partyTerms("north").logKey())))
                .build())
        .hasMessageContaining("All keys in the terms must be different");
    assertThatThrownBy(() ->
            TermsSamples.TERMS_WITH_EVERY_CLAUSE
                .toDraft()
                .set(PartyClauses.WITNESSES, List.of(new WitnessParty("x", "X", publicKey("un"))))
                .build())
        .hasMessageContaining("All keys in the terms must be different");
  }

  @Test
  void requiredSignersAndSeatsAndBoundarySidesMustNamePartiesOfTerms() {
    Terms full = TermsSamples.TERMS_WITH_EVERY_CLAUSE;
    assertThatThrownBy(() ->
            full.toDraft()
                .set(
                    RequiredSigners.CLAUSE,
                    List.of(new RequiredSigners(ConsentSubject.OFFER, List.of("moon"))))
                .build())
        .hasMessageContaining("parties of the terms");
    assertThatThrownBy(() ->
            full.toDraft().set(RequiredSigners.CLAUSE, full.requiredSigners().reversed()).build())
        .hasMessageContaining("Sort these entries");
    assertThatThrownBy(() ->
            full.toDraft().set(Seats.CLAUSE, List.of(new Seats("moon", List.of("chair")))).build())
        .hasMessageContaining("parties of the terms");
    assertThatThrownBy(() ->
            full.toDraft().set(Seats.CLAUSE, List.of(new Seats("north", List.of("duty")))).build())
        .hasMessageContaining("the same name as one of its posts");
    assertThatThrownBy(() -> full.toDraft().set(Seats.CLAUSE, full.seats().reversed()).build())
        .hasMessageContaining("Sort these entries and give each once: south, north");
    assertThatThrownBy(() ->
            full.toDraft()
                .set(AgreedLine.CLAUSE, List.of(boundaryWhoseLeftSideBelongsTo("moon")))
                .build())
        .hasMessageContaining("parties of the terms");
    assertThat(full.requiredSignersFor(ConsentSubject.OFFER)).containsExactly("north");
    assertThat(full.requiredSignersFor(ConsentSubject.PROPOSAL)).containsExactly("north", "south");
    assertThat(full.seats("south")).containsExactly("chair", "clerk");
  }

  private static AgreedLine boundaryWhoseLeftSideBelongsTo(String party) {
    return new AgreedLine(
        "river",
        "The river",
        AgreedLine.Sort.LINE,
        List.of(positionAt(45, 7), positionAt(46, 8)),
        0,
        Optional.empty(),
        Optional.of(party),
        Optional.empty(),
        0);
  }

  /**
   * Tries every combination of the number of parties and the number of them that may be dishonest.
   * Whenever the terms are valid, the quorum of cosigners must be attainable, and any two quorums
   * must have an honest party in common.
   */
  @Test
  void anyTwoQuorumsShareAnHonestParty() {
    for (int parties = 2; parties <= 10; parties++) {
      List<PartyTerms> all =
          Stream.of("a", "b", "c", "d", "e", "f", "g", "h", "i", "j")
              .limit(parties)
              .map(TermsTest::partyTerms)
              .toList();
      for (int faultyParties = 0; faultyParties <= 10; faultyParties++) {
        int quorum = (parties + faultyParties) / 2 + 1;
        TermsDraft draft =
            SAMPLE_TERMS
                .toDraft()
                .set(PartyClauses.PARTIES, all)
                .set(Clauses.HOST, "a")
                .set(Seats.CLAUSE, List.of())
                .set(Clauses.MAX_FAULTY_PARTIES, faultyParties);
        if (faultyParties >= 1 && quorum <= parties) {
          assertThat(draft.build().quorum()).isEqualTo(quorum);
          assertThat(2 * quorum - parties).isGreaterThan(faultyParties);
        } else {
          assertThatThrownBy(draft::build).hasMessageContaining("no receipt is possible");
        }
      }
    }
  }

  @Test
  void defaultTermsHaveExpectedValues() {
    assertThat(TermsText.paragraphs(SAMPLE_TERMS).stream().map(ClauseText::toString))
        .contains(
            "7.1 Separation: 5 NM or 1000 ft",
            "7.2 Buffers: 2.5 NM, 500 ft and 30 s around each path",
            "7.3 Heights of different datums: compared with a margin of 3000 ft",
            "8 Planning: volumes of 2 min; shifts of 500 ft up to 2000 ft, or of 1 min up to 10"
                + " min",
            "9 What the record shows: at most 32 cells of level 10 or coarser; times to 1 min,"
                + " heights to 300 m or 1000 ft",
            "15.1 Reply within: 1 min",
            "21 Receipt: a statement is confirmed when 2 of 2 parties, and all parties that it"
                + " affects, have cosigned it; up to 1 may be dishonest");
  }

  @Test
  void lineIdIsHashOfWholeGenesis() {
    List<Genesis.Founder> founders =
        List.of(
            new Genesis.Founder("north", publicKey("n")),
            new Genesis.Founder("south", publicKey("s")));
    Genesis genesis = new Genesis("Syria East 2", founders, new byte[16]);
    assertThat(genesis.lineId().hash()).isEqualTo(Merkle.plain(genesis.encoded().encode()));
    assertThat(genesis.recordLogOrigin())
        .isEqualTo("hotline/syria-east-2/" + genesis.lineId().toString().substring(0, 16));
    byte[] nonce = new byte[16];
    nonce[0] = 1;
    assertThat(new Genesis("Syria East 2", founders, nonce).lineId())
        .isNotEqualTo(genesis.lineId());
    assertThatThrownBy(() -> new Genesis("x", founders.reversed(), new byte[16]))
        .hasMessageContaining("sorted by name");
    assertThatThrownBy(() -> new Genesis("x", founders.subList(0, 1), new byte[16]))
        .hasMessageContaining("2 to 10 parties");
  }

  private static Terms termsWith(
      List<PartyTerms> parties, List<Kind> kindsAllowedWhileSuspended, String host) {
    return SAMPLE_TERMS
        .toDraft()
        .set(PartyClauses.PARTIES, parties)
        .set(Clauses.KINDS_ALLOWED_WHILE_SUSPENDED, kindsAllowedWhileSuspended)
        .set(Clauses.HOST, host)
        .build();
  }

  private static PartyTerms partyTerms(String partyName) {
    return new PartyTerms(
        partyName,
        publicKey(partyName + "/root"),
        List.of(new PartyTerms.NodeKey("one", publicKey(partyName + "/one"))),
        publicKey(partyName + "/log"),
        publicKey(partyName + "/outcomes"),
        publicKey(partyName + "/cosigner"),
        List.of("duty"));
  }

  private static PublicKey publicKey(String keyName) {
    byte[] seed = Arrays.copyOf(keyName.getBytes(StandardCharsets.US_ASCII), SigningKey.SEED_BYTES);
    return SigningKey.fromSeed(seed).publicKey();
  }

  private static Position positionAt(int latitudeDeg, int longitudeDeg) {
    return new Position(latitudeDeg * 1_000_000_000L, longitudeDeg * 1_000_000_000L);
  }
}
