package hotline.line.sheet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Position;
import hotline.line.terms.LevelAllocation;
import hotline.line.terms.LevelBand;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.line.terms.TermsSamples;
import hotline.line.terms.Zone;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests how an allocation of levels is drafted, worded and read. */
class LevelAllocationTest {
  private static final String EAST = "east = East = 46 N 9 E; 47 N 9 E; 47 N 10 E";
  private static final String WEST = "west = West = 46 N 5 E; 47 N 5 E; 47 N 6 E";
  private static final Position IN_EAST = Position.ofDegrees(46.8, 9.2);
  private static final Terms BASE = termsOf("north", "south");

  private static Terms termsOf(String... parties) {
    Terms first =
        TermsDefaults.firstTerms(
            parties[0],
            Stream.of(parties).map(TermsSamples::partyTerms).toList(),
            List.of("transit"),
            List.of(),
            List.of());
    return edit(first, "zones", EAST, WEST);
  }

  private static SheetResult attempt(Terms terms, String field, String... values) {
    return Sheet.forNextTerms(terms).buildTerms(Map.of(field, List.of(values)), 0);
  }

  private static Terms edit(Terms terms, String field, String... values) {
    SheetResult result = attempt(terms, field, values);
    assertThat(result).isInstanceOf(SheetResult.Valid.class);
    return ((SheetResult.Valid) result).terms();
  }

  private static String errorOf(Terms terms, String field, String... values) {
    return ((SheetResult.Invalid) attempt(terms, field, values)).toString();
  }

  private static List<String> rowsOf(Terms terms) {
    return Sheet.forNextTerms(terms).clause("levels").orElseThrow().values();
  }

  /** Adds zones without the checks of a draft, as another release may. */
  private static Terms withTitles(String... titles) {
    List<Zone> zones = new ArrayList<>(BASE.zones());
    Zone east = zones.getFirst();
    for (String title : titles) {
      zones.add(new Zone("z" + zones.size(), title, east.cells(), east.outline()));
    }
    return BASE.toDraft().set(Zone.CLAUSE, zones).build();
  }

  private static Optional<String> ownerAt(LevelAllocation allocation, Position at, long feet) {
    return allocation.sharesAt(at).stream()
        .filter(share -> share.includes(feet, feet))
        .map(LevelAllocation.Share::party)
        .findFirst();
  }

  @Test
  void rowBecomesAZoneWithTheFixedWording() {
    Terms terms = edit(BASE, "levels", "north = fl360 to FL370, FL300–310 = East");
    assertThat(terms.zones().getLast().title()).isEqualTo("Levels north: FL300-310 FL360-370");
    assertThat(rowsOf(terms)).containsExactly("north = FL300-310 FL360-370 = east");
    assertThat(Sheet.forNextTerms(terms).clause("zones").orElseThrow().values()).hasSize(2);
    LevelAllocation allocation = LevelAllocation.of(terms);
    assertThat(ownerAt(allocation, IN_EAST, 31_000)).contains("north");
    assertThat(ownerAt(allocation, IN_EAST, 32_000)).isEmpty();
    assertThat(ownerAt(allocation, Position.ofDegrees(46.8, 5.2), 31_000)).isEmpty();
  }

  @Test
  void levelsFollowTheirZoneAndPreventItsRemoval() {
    Terms terms = edit(BASE, "levels", "north = FL300 = east");
    Terms moved = edit(terms, "zones", "east = East = 40 N 9 E; 41 N 9 E; 41 N 10 E");
    assertThat(ownerAt(LevelAllocation.of(moved), Position.ofDegrees(40.8, 9.2), 30_000))
        .contains("north");
    assertThat(errorOf(terms, "zones", WEST)).contains("not a zone of this draft");
    assertThat(edit(terms, "levels").zones()).isEqualTo(BASE.zones());
  }

  @Test
  void patternsBeginAtFl200AndLeave2000Feet() {
    Terms alternate = edit(BASE, "levels-pattern", "alternate = = east");
    assertThat(rowsOf(alternate))
        .containsExactly(
            "north = FL200-210 FL260-270 FL320-330 FL380-390 = east",
            "south = FL230-240 FL290-300 FL350-360 FL410 = east");
    assertThat(alternate.planning().verticalLimitFt()).isEqualTo(6_000);
    Terms stacked = edit(BASE, "levels-pattern", "stacked = = east");
    assertThat(rowsOf(stacked))
        .containsExactly("north = FL200-290 = east", "south = FL310-410 = east");
    assertThat(stacked.planning()).isEqualTo(BASE.planning());
    assertThat(rowsOf(edit(stacked, "levels-pattern", "alternate = FL380-470 = east")))
        .containsExactly("north = FL380-390 FL450-470 = east", "south = FL410-430 = east");
    assertThat(rowsOf(edit(termsOf("a", "b", "c"), "levels-pattern", "stacked = FL100-200 = east")))
        .containsExactly("a = FL100-120 = east", "b = FL140-160 = east", "c = FL180-200 = east");
    assertThat(errorOf(BASE, "levels-pattern", "stacked = FL200-210 = east")).contains("too few");
    assertThat(errorOf(BASE, "levels-pattern", "stacked")).contains("have no area");
  }

  @Test
  void bandsSurviveTheLimitOfATitle() {
    String party = "p".repeat(24);
    Terms base = termsOf("north", party);
    var random = new SplittableRandom(119);
    for (int round = 0; round < 10; round++) {
      List<LevelBand> bands = new ArrayList<>();
      for (int level = random.nextInt(30); level < 950; level += 21 + random.nextInt(60)) {
        bands.add(new LevelBand(level, level + random.nextInt(3) * 10));
      }
      Terms terms = edit(base, "levels", party + " = " + LevelBand.format(bands) + " = east");
      assertThat(LevelAllocation.of(terms).bandsAt(party, IN_EAST)).isEqualTo(bands);
      assertThat(rowsOf(terms)).hasSize(1);
    }
  }

  @Test
  void draftIsRefusedIfBandsThatCanMeetAreTooClose() {
    assertThat(errorOf(BASE, "levels", "north = FL300-310 = east", "south = FL315 = east"))
        .contains("FL300-310 of north and FL315 of south are less than 1000 ft apart");
    assertThat(errorOf(BASE, "levels", "north = FL410 = east", "south = FL420 = east"))
        .contains("2000 ft");
    assertThat(errorOf(BASE, "levels", "west = FL300 = east")).contains("not a party");
    assertThat(rowsOf(edit(BASE, "levels", "north = FL300 = east", "south = FL300 = west")))
        .hasSize(2);
    Terms tight = edit(BASE, "levels", "north = FL300 = east", "south = FL310 = east");
    assertThat(errorOf(tight, "separation-vertical", "2000 ft")).contains("2000 ft apart");
    assertThat(errorOf(tight, "zones", EAST + " = 5 NM = 2000 ft")).contains("2000 ft apart");
  }

  /** Adds a share in one of the finest cells around a position, without the checks of a draft. */
  private static Terms withShare(Terms terms, String party, int level, double lng) {
    Cells cells = Cells.covering(new Circle(Position.ofDegrees(47, lng), 1), 13, 6);
    List<Zone> zones =
        LevelAllocation.add(
            terms.zones(),
            party,
            List.of(new LevelBand(level, level)),
            cells,
            Cells.corners(cells.id(0)));
    return terms.toDraft().set(Zone.CLAUSE, zones).build();
  }

  private static List<Sentence> cautionsOf(Terms terms) {
    return LevelAllocation.of(terms).findCautions(terms.minima());
  }

  @Test
  void neighbouringZonesAreTooCloseOnlyWithinBothMinima() {
    Terms north = withShare(BASE, "north", 250, 8);
    // At this latitude, 0.1 degrees of longitude are 4.1 NM, and a cell is less than 1 NM wide.
    assertThat(cautionsOf(withShare(north, "south", 250, 8.04)))
        .singleElement()
        .asString()
        .contains("FL250 of north and FL250 of south", "5 NM");
    assertThat(cautionsOf(withShare(north, "south", 255, 8.1))).hasSize(1);
    assertThat(cautionsOf(withShare(north, "south", 260, 8.04))).isEmpty();
    assertThat(cautionsOf(withShare(north, "south", 250, 8.18))).isEmpty();
    assertThat(cautionsOf(withShare(north, "north", 250, 8.04))).isEmpty();
    assertThat(cautionsOf(withShare(withShare(BASE, "north", 410, 8), "south", 420, 8.04)))
        .hasSize(1);
  }

  @Test
  void draftIsRefusedIfItBringsNeighbouringZonesWithinTheMinima() {
    Terms apart = withShare(withShare(BASE, "north", 250, 8), "south", 250, 8.18);
    assertThat(errorOf(apart, "separation-horizontal", "10 NM")).contains("less than 10 NM apart");
    assertThatThrownBy(
            () -> LevelAllocation.requireNoNewProblem(apart, withShare(apart, "south", 250, 8.04)))
        .hasMessageContaining("less than 5 NM apart");
  }

  @Test
  void neighbouringZonesInSignedTermsRemainInUse() {
    Terms signed = withShare(withShare(BASE, "north", 250, 8), "south", 250, 8.04);
    assertThat(LevelAllocation.of(signed).shares()).hasSize(2);
    assertThat(LevelAllocation.of(signed).problems()).isEmpty();
    assertThat(cautionsOf(edit(signed, "reply-by", "3 min"))).hasSize(1);
  }

  @Test
  void badAllocationInSignedTermsIsReportedAndNotUsed() {
    Terms terms =
        withTitles(
            "Levels north: FL300-310",
            "Levels south: FL310-320",
            "Levels south: FL100-90",
            "levels north: FL050",
            "Levels east: FL400",
            "Levels of the training area");
    LevelAllocation allocation = LevelAllocation.of(terms);
    assertThat(allocation.isEmpty()).isTrue();
    assertThat(allocation.problems()).hasSize(4);
    assertThat(edit(terms, "reply-by", "3 min").zones())
        .as("another change is not held up, and alters no zone")
        .isEqualTo(terms.zones());
  }
}
