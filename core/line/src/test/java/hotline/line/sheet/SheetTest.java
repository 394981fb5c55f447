package hotline.line.sheet;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.line.terms.Area;
import hotline.line.terms.NonRvsmZone;
import hotline.line.terms.SheetClause;
import hotline.line.terms.SheetText;
import hotline.line.terms.Terms;
import hotline.line.terms.TermsDefaults;
import hotline.line.terms.TermsSamples;
import hotline.line.terms.TermsText;
import hotline.line.terms.Zone;
import hotline.line.terms.ZoneMinima;
import hotline.record.cbor.Decoded;
import hotline.testkit.GateTest;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Tests that every clause of the terms can be edited in a sheet (the terms as an editable text
 * file), and that each error is reported for the clause that caused it.
 */
class SheetTest {
  private static final long NOW_US = 1_795_000_000_000_000L;
  private static final Terms SAMPLE_TERMS = NonRvsmZone.addTo(TermsSamples.TERMS_WITH_EVERY_CLAUSE);
  private static final Sheet SAMPLE_SHEET = Sheet.forFirstTerms(SAMPLE_TERMS);
  private static final String NEW_PUBLIC_KEY_TEXT =
      SheetText.formatKey(TermsSamples.publicKey("new"));

  /**
   * For each clause of the terms, by name, a valid value that differs from the one in the sample
   * terms.
   */
  private static final Map<String, List<String>> ALTERNATIVE_VALUES_BY_CLAUSE =
      buildAlternativeValues();

  /**
   * For each clause of the terms, by name, an invalid value and a part of the error message that it
   * must cause.
   */
  private static final Map<String, List<String>> INVALID_VALUE_AND_ERROR_BY_CLAUSE =
      buildInvalidValues();

  private static Map<String, List<String>> buildAlternativeValues() {
    Map<String, List<String>> all = new LinkedHashMap<>();
    all.put("host", List.of("south"));
    all.put("epoch", List.of("2"));
    all.put(
        "keys-north",
        clauseValuesWithReplacement("keys-north", 0, "root = " + NEW_PUBLIC_KEY_TEXT));
    all.put(
        "keys-south",
        clauseValuesWithReplacement("keys-south", 1, "node one = " + NEW_PUBLIC_KEY_TEXT));
    all.put("posts-north", List.of("duty", "tower"));
    all.put("posts-south", List.of("tower"));
    all.put("separation-horizontal", List.of("6 NM"));
    all.put("separation-vertical", List.of("1,200 ft".replace(",", "")));
    all.put("buffer-horizontal", List.of("3.1250 km"));
    all.put("buffer-vertical", List.of("600ft"));
    all.put("buffer-time", List.of("1.5 s"));
    all.put("datum-margin", List.of("2500 ft"));
    all.put("planning-segment", List.of("1 min"));
    all.put("planning-height-step", List.of("1000 ft"));
    all.put("planning-height-limit", List.of("3000 ft"));
    all.put("planning-time-step", List.of("2 min"));
    all.put("planning-time-limit", List.of("20 min"));
    all.put("record-cell-level", List.of("9"));
    all.put("record-cells", List.of("16"));
    all.put("record-times", List.of("5 min"));
    all.put("record-heights-w84", List.of("100 m"));
    all.put("record-heights-std", List.of("500 ft"));
    all.put("categories", List.of("transit", "survey"));
    all.put("zones", List.of("east = The far east = 46 N 8 E; 46 N 9 E; 47 N 9 E"));
    all.put("levels", List.of("north = FL300-310"));
    all.put("rvsm-approved", List.of("yes"));
    all.put("points", List.of("alpha = Point alpha = N 46 30.0 E 008 00.0"));
    all.put("while-suspended", clauseValuesWithAddition("while-suspended", "NOTICE"));
    all.put("notice-volumes", List.of("100"));
    all.put("notice-duration", List.of("2 days"));
    all.put("enquiry-cells", List.of("100"));
    all.put("enquiry-duration", List.of("6 h"));
    all.put("enquiry-per-minute", List.of("60"));
    all.put("reply-by", List.of("2 min"));
    all.put("accept-by", List.of("20 s"));
    all.put("line-check-every", List.of("15 min"));
    all.put("notice-lead", List.of("0 s"));
    all.put("telemetry-every", List.of("10 s"));
    all.put("area", List.of());
    all.put(
        "lines",
        clauseValuesWithReplacement(
            "lines", 0, "gate = The gate = corridor = 45 N 7 E; 46 N 9 E = width 9 NM"));
    all.put("agree-offer", List.of());
    all.put("agree-proposal", List.of("south"));
    all.put("agree-minutes", List.of("north"));
    all.put("seats-north", List.of("chair", "legal"));
    all.put("seats-south", List.of());
    all.put("languages", List.of("en", "fr"));
    all.put("liars", List.of("1")); // With two parties, 1 is the only valid value.
    all.put("third-parties", List.of());
    all.put("observers", List.of("un = Observers = " + NEW_PUBLIC_KEY_TEXT));
    all.put(
        "witnesses",
        clauseValuesWithAddition("witnesses", "seal = The seal = " + NEW_PUBLIC_KEY_TEXT));
    all.put("keep-record", List.of("3653 days"));
    all.put("keep-private", List.of("2 days"));
    all.put("effective", List.of("2026-12-01T00:00Z"));
    all.put("frequencies", List.of("guard = 121.500 MHz", "guard-uhf = 243 MHz"));
    all.put("rules", List.of("1"));
    all.put("shared-positions", List.of("south = north = transit = 10 s = always = continue"));
    return all;
  }

  private static Map<String, List<String>> buildInvalidValues() {
    Map<String, List<String>> all = new LinkedHashMap<>();
    all.put("host", List.of("west", "The host must be one of the parties."));
    all.put("epoch", List.of("0", "give 1 to"));
    all.put("keys-north", List.of("root = abc", "“abc” is not a public key"));
    all.put("keys-south", List.of("root = " + NEW_PUBLIC_KEY_TEXT, "The key “log” is missing."));
    all.put("posts-north", List.of("Duty!", "is not a valid name"));
    all.put("posts-south", List.of("chair", "have the same name as one of its posts"));
    all.put("separation-horizontal", List.of("2000 km", "1000 km, not 2000 km."));
    all.put("separation-vertical", List.of("0 ft", "1 ft to 50000 ft, not 0 ft."));
    all.put("buffer-horizontal", List.of("3", "Give a distance with its unit"));
    all.put("buffer-vertical", List.of("600 m", "Give whole feet"));
    all.put(
        "buffer-time", List.of("2 h", "Buffer before and after a path: give 0 s to 1 h, not 2 h."));
    all.put("datum-margin", List.of("much", "Give whole feet"));
    all.put("planning-segment", List.of("0 s", "give 1 s to 24 h, not 0 s."));
    all.put("planning-height-step", List.of("300 ft", "whole steps"));
    all.put("planning-height-limit", List.of("2100 ft", "whole steps"));
    all.put("planning-time-step", List.of("7 min", "whole steps"));
    all.put("planning-time-limit", List.of("90 s", "whole steps"));
    all.put("record-cell-level", List.of("14", "S2 cells in the record: give 0 to 13, not 14."));
    all.put("record-cells", List.of("some", "is not a number"));
    all.put("record-times", List.of("0.0000001 s", "Give a duration with its unit"));
    all.put("record-heights-w84", List.of("0 m", "Step of W84 heights"));
    all.put("record-heights-std", List.of("FL10", "Give whole feet"));
    all.put("categories", List.of("", "Categories of activity: give 1 to"));
    all.put("zones", List.of("east = East = 46 N 8 E; 46 N 9 E", "“east = East"));
    all.put("levels", List.of("north = FL310-300", "Write the lower level first"));
    all.put("rvsm-approved", List.of("maybe", "yes, no"));
    all.put("points", List.of("alpha = 46 N 8 E", "as NAME = TITLE = POSITION"));
    all.put("while-suspended", List.of("STOP", "remain allowed during every suspension"));
    all.put("notice-volumes", List.of("0", "volumes in one notice: give 1"));
    all.put("notice-duration", List.of("31 days", "30 days, not 31 days."));
    all.put("enquiry-cells", List.of("-1", "give 1 to 512, not -1."));
    all.put("enquiry-duration", List.of("soon", "Give a duration with its unit"));
    all.put("enquiry-per-minute", List.of("60001", "not 60001"));
    all.put(
        "reply-by",
        List.of("8 days", "Time to answer a question: give 1 s to 7 days, not 8 days."));
    all.put("accept-by", List.of("30", "Give a duration with its unit"));
    all.put("line-check-every", List.of("0.5 s", "not 0.5 s."));
    all.put("notice-lead", List.of("9 days", "not 9 days."));
    all.put("telemetry-every", List.of("0.5 s", "not 0.5 s."));
    all.put("area", List.of("46 N", "“46 N”: Give a position"));
    all.put("lines", List.of("gate = Gate = wall = 45 N 7 E; 46 N 9 E", "one of: line, corridor."));
    all.put("agree-offer", List.of("west", "“west” is not one of the parties"));
    all.put("agree-proposal", List.of("west", "“west” is not one of the parties"));
    all.put("agree-minutes", List.of("west", "“west” is not one of the parties"));
    all.put("seats-north", List.of("duty", "have the same name as one of its posts"));
    all.put("seats-south", List.of("the clerk", "is not a valid name"));
    all.put("languages", List.of("english", "two or three letters"));
    all.put("liars", List.of("3", "no receipt is possible"));
    all.put("third-parties", List.of("relief", "Write it as NAME = TITLE"));
    all.put(
        "observers",
        List.of("north = The north = " + NEW_PUBLIC_KEY_TEXT, "“north” is used twice"));
    all.put("witnesses", List.of("osce = Witnesses = 1234", "is not a public key"));
    all.put("keep-record", List.of("1 h", "keep the record: give 24 h"));
    all.put("keep-private", List.of("31 days", "The record must be kept at least as long"));
    all.put("effective", List.of("tomorrow", "Give a time in UTC"));
    all.put("frequencies", List.of("guard = 121.5", "Write it as NAME = 121.5 MHz"));
    all.put("rules", List.of("9", "This version of Hotline supports the rules up to version"));
    all.put(
        "shared-positions",
        List.of("south = north = cargo = 4 s = always = pause", "“cargo” is not a valid value"));
    return all;
  }

  private static List<String> clauseValues(String clauseName) {
    return SAMPLE_SHEET.clause(clauseName).orElseThrow().values();
  }

  private static List<String> clauseValuesWithReplacement(
      String clauseName, int index, String value) {
    List<String> all = new ArrayList<>(clauseValues(clauseName));
    all.set(index, value);
    return all;
  }

  private static List<String> clauseValuesWithAddition(String clauseName, String value) {
    List<String> all = new ArrayList<>(clauseValues(clauseName));
    all.add(value);
    return all;
  }

  private static Terms requireValidTerms(SheetResult sheetResult) {
    return sheetResult instanceof SheetResult.Valid(Terms terms)
        ? terms
        : org.assertj.core.api.Assertions.fail(sheetResult.toString());
  }

  @Test
  void validAndInvalidSampleValuesExistForEveryClause() {
    List<String> names = SAMPLE_SHEET.fields().stream().map(SheetClause::name).toList();
    assertThat(ALTERNATIVE_VALUES_BY_CLAUSE.keySet()).containsExactlyElementsOf(names);
    assertThat(INVALID_VALUE_AND_ERROR_BY_CLAUSE.keySet()).containsExactlyElementsOf(names);
    assertThat(names).doesNotHaveDuplicates();
  }

  @Test
  void termsSurviveRoundTripThroughSheet() {
    Terms plain =
        TermsDefaults.firstTerms(
            "south",
            List.of(TermsSamples.partyTerms("north"), TermsSamples.partyTerms("south")),
            List.of("other"),
            List.of(),
            List.of());
    Map<String, List<String>> all =
        SAMPLE_SHEET.fields().stream()
            .collect(Collectors.toMap(SheetClause::name, SheetClause::values));
    Terms read = requireValidTerms(Sheet.forFirstTerms(plain).buildTerms(all, NOW_US));
    // The grid cells of the zones and the area are recomputed from their outlines, so they are
    // excluded from the comparison. Everything else must be unchanged.
    assertThat(
            read.toDraft()
                .set(Zone.CLAUSE, SAMPLE_TERMS.zones())
                .set(Area.CLAUSE, SAMPLE_TERMS.area())
                .build())
        .isEqualTo(SAMPLE_TERMS);
    assertThat(read.regions().getFirst().outline())
        .isEqualTo(SAMPLE_TERMS.regions().getFirst().outline());
  }

  @Test
  void unchangedSheetLeavesTermsUnchanged() {
    assertThat(requireValidTerms(SAMPLE_SHEET.buildTerms(Map.of(), NOW_US)))
        .isEqualTo(SAMPLE_TERMS);
    assertThat(
            requireValidTerms(
                    SAMPLE_SHEET.buildTerms(Map.of("reply-by", clauseValues("reply-by")), NOW_US))
                .encode())
        .isEqualTo(SAMPLE_TERMS.encode());
    Terms next = requireValidTerms(Sheet.forNextTerms(SAMPLE_TERMS).buildTerms(Map.of(), NOW_US));
    assertThat(next.number()).isEqualTo(2);
    assertThat(next.previousTermsHash()).contains(SAMPLE_TERMS.hash());
    assertThat(next.effectiveUs()).isEmpty();
  }

  @GateTest
  @Test
  void changingOneClauseChangesNoOther() {
    ALTERNATIVE_VALUES_BY_CLAUSE.forEach((name, values) -> {
      Terms changed = requireValidTerms(SAMPLE_SHEET.buildTerms(Map.of(name, values), NOW_US));
      assertThat(TermsText.diff(SAMPLE_TERMS, changed))
          // The minima above FL290 follow the general ones.
          .filteredOn(each ->
              !(name.startsWith("separation-") && each.what().key().endsWith("without-rvsm")))
          .as(name)
          .hasSize(name.equals("liars") ? 0 : 1)
          .allMatch(each -> each.number().equals(SAMPLE_SHEET.clause(name).orElseThrow().number()));
    });
  }

  @GateTest
  @Test
  void invalidValueIsReportedOnlyForItsClause() {
    INVALID_VALUE_AND_ERROR_BY_CLAUSE.forEach((name, bad) -> {
      SheetResult sheetResult =
          SAMPLE_SHEET.buildTerms(Map.of(name, List.of(bad.getFirst())), NOW_US);
      assertThat(sheetResult).as(name).isInstanceOf(SheetResult.Invalid.class);
      SheetResult.FieldError clauseError = ((SheetResult.Invalid) sheetResult).wrong().getFirst();
      assertThat(((SheetResult.Invalid) sheetResult).wrong()).hasSize(1);
      assertThat(clauseError.name()).isEqualTo(name);
      assertThat(clauseError.number()).isEqualTo(SAMPLE_SHEET.clause(name).orElseThrow().number());
      assertThat(clauseError.sentence()).as(name).containsIgnoringCase(bad.get(1)).endsWith(".");
    });
  }

  @Test
  void allInvalidClausesAreReportedAndValidOnesAreNot() {
    Map<String, List<String>> valuesByClause = new LinkedHashMap<>(ALTERNATIVE_VALUES_BY_CLAUSE);
    for (String name : List.of("reply-by", "points", "languages")) {
      valuesByClause.put(
          name,
          List.of(INVALID_VALUE_AND_ERROR_BY_CLAUSE.getOrDefault(name, List.of()).getFirst()));
    }
    assertThat(SAMPLE_SHEET.buildTerms(valuesByClause, NOW_US))
        .isInstanceOfSatisfying(
            SheetResult.Invalid.class,
            bad ->
                assertThat(bad.wrong().stream().map(SheetResult.FieldError::name))
                    .contains("points", "reply-by", "languages")
                    .doesNotContain("zones", "posts-north", "lines", "separation-vertical"));
  }

  @Test
  void planningStepAndItsLimitCanBeChangedTogether() {
    Map<String, List<String>> both =
        Map.of(
            "planning-time-step", List.of("45 s"),
            "planning-time-limit", List.of("450 s"));
    assertThat(requireValidTerms(SAMPLE_SHEET.buildTerms(both, NOW_US)).planning().timeLimitUs())
        .isEqualTo(450_000_000);
    Map<String, List<String>> three = new LinkedHashMap<>(both);
    three.put("languages", List.of("english"));
    assertThat(SAMPLE_SHEET.buildTerms(three, NOW_US))
        .isInstanceOfSatisfying(
            SheetResult.Invalid.class, bad -> assertThat(bad.wrong()).hasSize(1));
  }

  @Test
  void zoneKeepsItsGridCellsIfItsOutlineIsUnchanged() {
    String renamed = clauseValues("zones").getFirst().replace("The east", "East");
    Terms changed =
        requireValidTerms(SAMPLE_SHEET.buildTerms(Map.of("zones", List.of(renamed)), NOW_US));
    assertThat(changed.regions().getFirst().title()).isEqualTo("East");
    assertThat(changed.regions().getFirst().cells())
        .isEqualTo(SAMPLE_TERMS.regions().getFirst().cells());
  }

  @Test
  void zoneCanHaveItsOwnSeparationMinima() {
    String zoneWithMinima = clauseValues("zones").getFirst() + " = 3 NM = 1000 ft";
    Terms changed =
        requireValidTerms(
            SAMPLE_SHEET.buildTerms(
                Map.of("zones", List.of(zoneWithMinima + " = SFC to UNL")), NOW_US));
    assertThat(changed.regions().getFirst().minima()).isEqualTo(new ZoneMinima(5_556_000, 1_000));
    assertThat(Terms.decode(changed.encode())).isEqualTo(new Decoded.Value<>(changed));
    assertThat(Sheet.forNextTerms(changed).clause("zones").orElseThrow().values().getFirst())
        .isEqualTo(zoneWithMinima);
    assertThat(
            SAMPLE_SHEET.buildTerms(
                Map.of("zones", List.of(zoneWithMinima.replace("3 NM", "0 NM"))), NOW_US))
        .isInstanceOf(SheetResult.Invalid.class);
    assertThat(SAMPLE_SHEET.buildTerms(Map.of("zones", List.of(zoneWithMinima + " = 1")), NOW_US))
        .isInstanceOf(SheetResult.Invalid.class);
  }

  @Test
  void minimaOfAZoneCanHaveAFloorAndACeiling() {
    String zone = clauseValues("zones").getFirst() + " = 0.5 NM = 250 ft";
    for (String levels : List.of("SFC to FL050", "FL290 to UNL", "1250 ft STD to FL100")) {
      Terms changed =
          requireValidTerms(
              SAMPLE_SHEET.buildTerms(Map.of("zones", List.of(zone + " = " + levels)), NOW_US));
      assertThat(Terms.decode(changed.encode())).isEqualTo(new Decoded.Value<>(changed));
      assertThat(Sheet.forNextTerms(changed).clause("zones").orElseThrow().values().getFirst())
          .endsWith("250 ft = " + levels);
      assertThat(changed.toString()).contains("from " + levels);
    }
    for (String levels :
        List.of(
            "FL100 to FL100", "FL100 to SFC", "SFC to 3000 ft AMSL", "SFC to 900 m W84", "FL50")) {
      assertThat(SAMPLE_SHEET.buildTerms(Map.of("zones", List.of(zone + " = " + levels)), NOW_US))
          .as(levels)
          .isInstanceOf(SheetResult.Invalid.class);
    }
  }

  @Test
  void unknownClauseNameIsReported() {
    assertThat(SAMPLE_SHEET.buildTerms(Map.of("reply-bye", List.of("1 s")), NOW_US))
        .isEqualTo(
            new SheetResult.Invalid(
                List.of(
                    new SheetResult.FieldError(
                        "reply-bye",
                        "",
                        Sentence.verbatim("No clause of the sheet has this name.")))));
    assertThat(SAMPLE_SHEET.clause("reply-bye")).isEqualTo(Optional.empty());
  }
}
