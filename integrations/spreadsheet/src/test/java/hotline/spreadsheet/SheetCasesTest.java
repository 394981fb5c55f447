package hotline.spreadsheet;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the layouts in {@code sheet-cases.txt}. The cases and their expected results are
 * model-written.
 *
 * <p>A case begins with {@code === title}. Each line {@code > SETTINGS => RESULT} gives a result in
 * the notation of {@link Reviews#summarise}. The remaining lines are a CSV file. The {@link
 * #ABBREVIATIONS} are expanded everywhere.
 */
class SheetCasesTest {
  private static final Map<String, String> ABBREVIATIONS =
      Map.of(
          "$when", "Call sign,Date,Start (UTC),End (UTC)",
          "$then", "A1,2027-03-04,06:30,07:20",
          "$where", "Where,Radius (NM),Floor,Ceiling",
          "$there", "59N 16E,5,GND,FL095",
          "$time", "04T06:30 04T07:20",
          "$space", "59,16 5 NM GND/FL095");

  static Stream<Named<String>> cases() throws IOException {
    try (var in = requireNonNull(SheetCasesTest.class.getResourceAsStream("sheet-cases.txt"))) {
      return Stream.of(new String(in.readAllBytes(), UTF_8).split("(?m)^=== ", -1))
          .skip(1)
          .map(text -> Named.of(text.lines().findFirst().orElseThrow(), text));
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  void sheetIsReadCorrectlyOrNotPreselected(String abbreviated) {
    String text = abbreviated;
    for (var each : ABBREVIATIONS.entrySet()) {
      text = text.replace(each.getKey(), each.getValue());
    }
    byte[] file = text.replaceAll("\\A.*\n(> .*\n)*", "").getBytes(UTF_8);
    List<String> checks = text.lines().filter(line -> line.startsWith("> ")).toList();
    assertThat(checks).isNotEmpty();
    for (String check : checks) {
      String[] parts = check.substring(1).split("=>", 2);
      assertThat(Reviews.summarise(file, parts[0]))
          .as(
              "%s %s %s",
              text.lines().findFirst().orElseThrow(), parts[0], Reviews.remarks(file, parts[0]))
          .isEqualTo(parts[1].strip());
    }
  }
}
