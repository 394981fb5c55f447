package hotline.console.notice;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.input.SortieText;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SortieRowsTest {
  private static SortieRows rowsOf(String where) {
    return new SortieRows(new SortieRows(Map.of("where", List.of(where))).matchingWhere());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "A [take off 1,465 ft, 90 kt, width 4 NM, margin 5 min, rate 5 m/s, one band]"
            + " to B [500 ft AGL, land 900 m, stay 20 min] to 47.1 N, 8.2 E [FL080, 120 kt]"
            + " to A [3,000-5,000 ft AMSL, land 1465 ft]",
        "A [take off, GND-400 ft AGL, land, stay 1 h 30 min, radius 2 km]",
        "A [250 kt] to B [FL100] to B [FL100, stay 40 min, radius 10 NM]"
      })
  void unchangedRowsGiveTheSameText(String text) {
    assertThat(rowsOf(text).isPresent()).isTrue();
    assertThat(rowsOf(text).text()).isEqualTo(text);
  }

  @Test
  void fixedPlaceIsShownWithItsStay() {
    String text = "A [250 kt] to B [FL100] to B [FL100, stay 40 min, radius 10 NM, fixed]";

    assertThat(rowsOf(text).value("stay-3")).isEqualTo("40 min, 10 NM, fixed");
    assertThat(rowsOf(text).value("level-3")).isEqualTo("FL100");
    assertThat(rowsOf(text).text()).isEqualTo(text);
  }

  @Test
  void rowsFollowATextThatAChoiceHasRaised() {
    SortieRows rows = rowsOf("A [take off] to B [FL100] to B [FL080-090, stay 9 min, 5 NM]");
    rows.fields()
        .put("where", List.of(SortieText.parse(List.of(rows.text())).raised(2_000).write()));

    assertThat(new SortieRows(rows.matchingWhere()).text())
        .isEqualTo("A [take off] to B [FL120] to B [FL100-FL110, stay 9 min, radius 5 NM]");
  }
}
