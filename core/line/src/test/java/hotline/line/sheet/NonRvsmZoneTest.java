package hotline.line.sheet;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Minima;
import hotline.airspace.Position;
import hotline.line.terms.NonRvsmZone;
import hotline.line.terms.SeparationTerms;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.line.terms.TermsSamples;
import hotline.line.terms.TermsText;
import hotline.testkit.Chance;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the minima above FL290, and those of zones, in first terms and through later drafts. */
class NonRvsmZoneTest {
  private static final long NM_MM = 1_852_000;
  private static final String VALLEY = "valley = Valley = 46 N 9 E; 47 N 9 E; 47 N 10 E";
  private static final Position IN_VALLEY = Position.ofDegrees(46.8, 9.2);
  private static final Terms PLAIN =
      TermsDefaults.firstTerms(
          "north",
          List.of(TermsSamples.partyTerms("north"), TermsSamples.partyTerms("south")),
          List.of("transit"),
          List.of(),
          List.of());
  private static final Terms FIRST = valid(Sheet.forFirstTerms(PLAIN).buildTerms(Map.of(), 0));

  static LongStream seeds() {
    return Chance.seeds();
  }

  private static Terms valid(SheetResult result) {
    assertThat(result).isInstanceOf(SheetResult.Valid.class);
    return ((SheetResult.Valid) result).terms();
  }

  private static SheetResult attempt(Terms terms, String field, String... values) {
    return Sheet.forNextTerms(terms).buildTerms(Map.of(field, List.of(values)), 0);
  }

  private static Terms edit(Terms terms, String field, String... values) {
    return valid(attempt(terms, field, values));
  }

  private static Minima minimaAt(Terms terms, Position position, long feet) {
    Minima minima = terms.minima().at(position, feet).minima();
    return new Minima(minima.horizontalMm(), minima.verticalFeet());
  }

  @Test
  void firstTermsRequire2000FeetAboveFl290EverywhereUnlessAllAircraftAreApproved() {
    for (Position place :
        List.of(IN_VALLEY, Position.ofDegrees(90, 0), Position.ofDegrees(-30, 180))) {
      assertThat(minimaAt(FIRST, place, 29_000)).isEqualTo(new Minima(5 * NM_MM, 1_000));
      assertThat(minimaAt(FIRST, place, 29_100)).isEqualTo(new Minima(5 * NM_MM, 2_000));
    }
    assertThat(TermsText.paragraphs(FIRST))
        .extracting(Object::toString)
        .contains("11 Aircraft without RVSM approval: 5 NM or 2000 ft above FL290, everywhere");
    assertThat(Sheet.forNextTerms(FIRST).clause("zones").orElseThrow().values()).isEmpty();

    Map<String, List<String>> approved = Map.of("rvsm-approved", List.of("yes"));
    assertThat(valid(Sheet.forFirstTerms(PLAIN).buildTerms(approved, 0))).isEqualTo(PLAIN);
  }

  @Test
  void laterTermsGainOrLoseTheZoneOnlyOnRequest() {
    assertThat(edit(PLAIN, "reply-by", "2 min").zones()).isEmpty();
    assertThat(edit(PLAIN, "rvsm-approved", "no").zones()).isEqualTo(FIRST.zones());
    assertThat(edit(edit(FIRST, "zones", VALLEY), "zones").zones()).isEqualTo(FIRST.zones());
    assertThat(edit(FIRST, "rvsm-approved", "yes").zones()).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void zoneStatesTheGeneralMinimaOr2000FeetAfterAnyEdits(long seed) {
    Chance chance = Chance.of(seed);
    Terms terms = FIRST;
    for (int i = 0; i < 4; i++) {
      long miles = chance.between(1, 20);
      long feet = 500 * chance.between(1, 8);
      terms = edit(terms, "separation-horizontal", miles + " NM");
      terms = edit(terms, "separation-vertical", feet + " ft");
      var expected = new Minima(miles * NM_MM, Math.max(feet, 2_000));
      assertThat(minimaAt(terms, IN_VALLEY, 35_000)).isEqualTo(expected);
      // Software that takes it for an ordinary zone reads the stated values.
      assertThat(terms.zones())
          .singleElement()
          .matches(each -> each.minima() != null && each.minima().minima().equals(expected));
    }
  }

  @Test
  void zoneThatOtherSoftwareHasLeftBehindDoesNotLowerTheGeneralMinima() {
    var larger = new SeparationTerms(10 * NM_MM, 3_000, NM_MM, 500, 30_000_000, 3_000);
    Terms stale = FIRST.draftSuccessor().set(SeparationTerms.CLAUSE, larger).build();
    assertThat(minimaAt(stale, IN_VALLEY, 35_000)).isEqualTo(new Minima(10 * NM_MM, 3_000));
    assertThat(stale.toString()).contains("10 NM or 3000 ft above FL290");
  }

  @Test
  void overlappingZoneCanRaiseTheMinimaAboveFl290ButNotLowerThem() {
    Terms terms = edit(FIRST, "zones", VALLEY + " = 8 NM = 500 ft = SFC to UNL");
    assertThat(minimaAt(terms, IN_VALLEY, 29_000)).isEqualTo(new Minima(8 * NM_MM, 500));
    assertThat(minimaAt(terms, IN_VALLEY, 33_000)).isEqualTo(new Minima(8 * NM_MM, 2_000));
    assertThat(NonRvsmZone.isIn(terms)).isTrue();
  }

  @Test
  void smallerMinimaNeedTheirLevelsUnlessTheyAreAlreadyAgreed() {
    for (String minima : List.of(" = 1 NM = 1000 ft", " = 8 NM = 500 ft")) {
      assertThat(attempt(FIRST, "zones", VALLEY + minima).toString())
          .contains("Invalid", "give the levels at which they apply");
    }
    assertThat(edit(FIRST, "zones", VALLEY + " = 5 NM = 3000 ft").regions()).hasSize(1);

    Terms agreed = edit(FIRST, "zones", VALLEY + " = 1 NM = 500 ft = SFC to UNL");
    String other = "hill = Hill = 40 N 9 E; 41 N 9 E; 41 N 10 E";
    assertThat(edit(agreed, "zones", VALLEY + " = 1 NM = 500 ft", other).regions()).hasSize(2);
  }

  @Test
  void patternsDivideTheLevelsOfTheTableWithoutRvsm() {
    Terms zoned = edit(FIRST, "zones", VALLEY);
    Terms alternate = edit(zoned, "levels-pattern", "alternate = FL200-410 = valley");
    assertThat(Sheet.forNextTerms(alternate).clause("levels").orElseThrow().values())
        .containsExactly(
            "north = FL200-210 FL260-270 FL330-350 FL410 = valley",
            "south = FL230-240 FL290-310 FL370-390 = valley");
    assertThat(alternate.planning().verticalLimitFt()).isEqualTo(8_000);
    Terms stacked = edit(zoned, "levels-pattern", "stacked = FL200-410 = valley");
    assertThat(Sheet.forNextTerms(stacked).clause("levels").orElseThrow().values())
        .containsExactly("north = FL200-260 = valley", "south = FL280-410 = valley");
    assertThat(
            attempt(zoned, "levels", "north = FL330 = valley", "south = FL340 = valley").toString())
        .contains("2000 ft apart");
  }
}
