package hotline.spreadsheet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests whether a row is ticked as exact, ticked as broad, or left to the officer. */
class RowDisclosureTest {
  private static final String HEADINGS =
      "call sign,date,start (UTC),end (UTC),from,to,radius,floor,ceiling,";
  private static final String ROW =
      "RLF21,2027-03-04,01:30,01:50,46.9N 7.5E,47.2N 8.4E,3 NM,FL080,FL100,";

  private static String resultOf(String sheet, String settings) {
    RowDecision decision =
        Reviews.review(
                sheet.getBytes(UTF_8),
                Reviews.mapping("remarks=accept" + (settings.isEmpty() ? "" : ";" + settings)))
            .decisions()
            .getFirst();
    assertThat(decision.faults).isEmpty();
    if (decision.isPreselected()) {
      return decision.isBroad() ? "broad" : "exact";
    }
    return decision.warnings.getLast().key().replace("spreadsheet.", "");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          disclosure        | broad              | ''                   | broad
          Disclosure level  | BROAD.             | ''                   | broad
          Exact/Broad       | Broad              | ''                   | broad
          Раскрытие         | Обобщённый         | ''                   | broad
          Açıklama          | GENİŞ              | ''                   | broad
          الكشف             | عامة               | ''                   | broad
          action            | broad              | ''                   | broad
          Действие          | обобщенный         | ''                   | broad
          İşlem             | Geniş              | ''                   | broad
          الإجراء           | عامّة               | ''                   | broad
          action,disclosure | exact,broad        | ''                   | broad
          action,disclosure | broad,exact        | ''                   | broad
          disclosure        | ''                 | disclosure=broad     | broad
          Remarks           | declare broad      | disclosure=broad     | broad
          action            | exact              | ''                   | exact
          action            | exact              | disclosure=broad     | exact
          Действие          | Точный             | disclosure=broad     | exact
          İfşa              | Kesin              | disclosure=broad     | exact
          الإفصاح           | دقيقة              | disclosure=broad     | exact
          Exact or broad    | exact              | ''                   | exact
          Durum             | Kesin              | ''                   | exact
          Durum             | Kesin              | disclosure=broad     | may-be-confirmed
          Açıklama          | Kesin              | disclosure=broad     | broad
          Remarks           | crew from abroad   | ''                   | exact
          Remarks           | broadcast crew     | ''                   | exact
          Broad?            | no                 | ''                   | exact
          Remarks           | declare broad      | ''                   | may-be-broad
          Remarks           | not exact please   | ''                   | may-be-broad
          Crew              | BROAD              | ignore=Crew          | may-be-broad
          Примечание        | заявить обобщённо  | ''                   | may-be-broad
          Notlar            | geniş bildir       | ''                   | may-be-broad
          ملاحظات           | رحلة عامة          | ''                   | may-be-broad
          disclosure        | broad              | ignore=disclosure    | may-be-broad
          action            | broad              | action=-             | may-be-broad
          Broad?            | x                  | ignore=Broad?        | may-be-broad
          Exact?            | no                 | ignore=Exact?        | may-be-broad
          action,Remarks    | exact,keep broad   | ''                   | may-be-broad
          disclosure        | secret             | ''                   | import.bad-value
          """)
  void cellsDecideOrUntick(String headings, String cells, String settings, String expected) {
    assertThat(resultOf(HEADINGS + headings + "\n" + ROW + cells, settings)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "All flights broad, '', may-be-broad",
    "'', Declare broadly, may-be-broad",
    "Plan, '', exact"
  })
  void titleOrFootnoteThatMentionsBroadUnticksTheRows(
      String title, String footnote, String expected) {
    assertThat(resultOf(title + "\n" + HEADINGS + "Crew\n" + ROW + "A\n\n" + footnote, ""))
        .isEqualTo(expected);
  }
}
