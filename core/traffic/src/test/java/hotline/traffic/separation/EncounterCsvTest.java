package hotline.traffic.separation;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.Chance;
import hotline.traffic.csv.CsvColumns;
import hotline.traffic.separation.EncounterCsv.Bad;
import hotline.traffic.separation.EncounterCsv.Table;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/**
 * Tests that encounter tables are parsed strictly, that errors name their line, and that parsing
 * never throws.
 */
class EncounterCsvTest {
  private static final String HEADER_ROW =
      "T_s,id,sx_m,sy_m,sz_m,vox_mps,voy_mps,voz_mps,vix_mps,viy_mps,viz_mps,D_m,H_m\n";
  private static final String VALID_ROW = "60,a,1,2,3,10,20,30,1,2,3,926,30.48\n";

  @Test
  void columnsAreFoundByName() {
    Table table = (Table) EncounterCsv.read(HEADER_ROW + VALID_ROW);
    assertThat(table.cases())
        .containsExactly(
            new EncounterCsv.Case(
                "a",
                new Encounter(
                    new RelativeState(1, 2, 3, 9, 18, 27), new Cylinder(926, 30.48), 60)));
  }

  /** Uses the variants in which other programs and spreadsheets save the same table. */
  @Test
  void formatVariantsParseToSameTable() {
    EncounterCsv.Result plain = EncounterCsv.read(HEADER_ROW + VALID_ROW);
    String quoted = (HEADER_ROW + VALID_ROW).replaceAll("([^,\n]+)", "\"$1\"");
    assertThat(EncounterCsv.read("\uFEFF" + quoted.replace("\n", "\r\n") + "\r\n"))
        .isEqualTo(plain);
    assertThat(EncounterCsv.read((HEADER_ROW + VALID_ROW).replace(',', ';'))).isEqualTo(plain);
    assertThat(
            EncounterCsv.read(HEADER_ROW.toUpperCase(Locale.ROOT) + VALID_ROW + ",,,,,,,,,,,,\n"))
        .isEqualTo(plain);
    assertThat(EncounterCsv.read(HEADER_ROW + VALID_ROW.replace("30.48", "30.480000000000000001")))
        .isEqualTo(plain);
    assertThat(EncounterCsv.read(HEADER_ROW + VALID_ROW.replace("926", "+.926e3")))
        .isEqualTo(plain);
    Table named =
        (Table) EncounterCsv.read(HEADER_ROW + VALID_ROW.replace("a", "\"a, \"\"b\"\"\""));
    assertThat(named.cases().getFirst().id()).isEqualTo("a, \"b\"");
    assertThat(CsvColumns.cell(named.cases().getFirst().id())).isEqualTo("\"a, \"\"b\"\"\"");
  }

  @Test
  void rowOfTotalsIsRejected() {
    Bad bad =
        (Bad)
            EncounterCsv.read(
                HEADER_ROW + VALID_ROW + VALID_ROW + "120,Summe,2,4,6,20,40,60,2,4,6,1852,61");
    assertThat(bad.line()).isEqualTo(4);
    assertThat(bad.reason()).contains("totals");
  }

  @Test
  void errorNamesFirstInvalidLine() {
    assertThat(((Bad) EncounterCsv.read("")).line()).isEqualTo(1);
    assertThat(((Bad) EncounterCsv.read("id,x\n")).reason()).contains("sx_m");
    assertThat(((Bad) EncounterCsv.read(HEADER_ROW.replace("id", "no") + VALID_ROW)).line())
        .isEqualTo(1);
    assertThat(
            ((Bad) EncounterCsv.read(HEADER_ROW + VALID_ROW + VALID_ROW.replace("926", "0")))
                .line())
        .isEqualTo(3);
    assertThat(((Bad) EncounterCsv.read(HEADER_ROW + VALID_ROW.replace("30.48", "NaN"))).reason())
        .contains("H_m");
    assertThat(EncounterCsv.read(HEADER_ROW + VALID_ROW.replace("60", "-1")))
        .isInstanceOf(Bad.class);
    assertThat(EncounterCsv.read(HEADER_ROW + "1,2\n")).isInstanceOf(Bad.class);
  }

  @Test
  void parserNeverThrowsOnCorruptedText() {
    Chance.seeds()
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          StringBuilder text = new StringBuilder(HEADER_ROW + VALID_ROW + VALID_ROW);
          for (long i = chance.between(1, 6); i > 0; i--) {
            text.setCharAt(
                (int) chance.between(0, text.length() - 1), (char) chance.between(0, 300));
          }
          assertThat(EncounterCsv.read(text.toString())).isNotNull();
        });
  }
}
