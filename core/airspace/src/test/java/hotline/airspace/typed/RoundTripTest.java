package hotline.airspace.typed;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Position;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests that values formatted by the JDK in various locales and styles parse back unchanged. */
class RoundTripTest {
  private static final InputReader INPUT_READER = new InputReader(0, List.of(), 1_000);

  private static void forEachSeed(Consumer<Chance> check) {
    Chance.seeds().limit(200).mapToObj(Chance::of).forEach(check);
  }

  // The format strings are test data, so they cannot be checked at compile time.
  @SuppressWarnings("AnnotateFormatMethod")
  private static String formatInRandomStyle(Chance chance, String form, Object... values) {
    Locale locale =
        Locale.forLanguageTag(chance.pick(List.of("en", "de", "de-CH", "fr", "ru", "ar-EG")));
    String text = String.format(locale, form, values);
    return chance.pick(
        List.of(
            text,
            text.toLowerCase(Locale.ROOT),
            " " + text.replace(" ", "\t "),
            text.replace('-', '−')));
  }

  @GateTest
  @Test
  void numbersDistancesHeightsAndDurationsRoundTrip() {
    forEachSeed(chance -> {
      BigDecimal number = BigDecimal.valueOf(chance.between(-999_999_999, 999_999_999), 2);
      assertThat(TypedNumber.read(formatInRandomStyle(chance, "%,.2f", number)))
          .isEqualByComparingTo(number);
      long n = chance.between(1, 99_999);
      assertThat(TypedDistance.mm(TypedDistance.write(n))).isEqualTo(n);
      Map.of("NM", 185_200, "km", 100_000, "metres", 100)
          .forEach((unit, mm) ->
              assertThat(TypedDistance.mm(formatInRandomStyle(chance, "%,.1f %s", n / 10.0, unit)))
                  .isEqualTo(n * mm));
      Map.of("%dft STD", n, "%,.1f feet QNE", n, "%d FT AMSL", n + 1_400, "QNH %d ft", n + 1_400)
          .forEach((form, feet) ->
              assertThat(
                      INPUT_READER
                          .band(
                              "GND",
                              formatInRandomStyle(chance, form.replace("%d", "%.0f"), (double) n))
                          .ceiling())
                  .isEqualTo(feet));
      assertThat(
              TypedDuration.us(
                  formatInRandomStyle(chance, "%d h %dmin %d s", n / 3_600, n / 60 % 60, n % 60)))
          .isEqualTo(n * 1_000_000);
    });
  }

  @GateTest
  @Test
  void positionsRoundTrip() {
    forEachSeed(chance -> {
      long lat = chance.between(-90 * 360_000, 90 * 360_000);
      long lng = chance.between(-180 * 360_000, 180 * 360_000);
      double north = lat / 360_000.0;
      double east = lng / 360_000.0;
      List<String> texts = new ArrayList<>();
      for (String form :
          List.of(
              "%s%02d%05.2f", "%s°%d′%.2f″", "%s %d %.2f", "%s:%02d:%05.2f", "%s-%02d-%05.2f")) {
        String ns = lat < 0 ? "S" : "N";
        String ew = lng < 0 ? "W" : "E";
        String a = formatAngle(chance, form.replace("%s", "%02d"), Math.abs(lat));
        String b = formatAngle(chance, form.replace("%s", "%03d"), Math.abs(lng));
        String gap = chance.pick(List.of("", " ", ", ", "/", ";"));
        texts.addAll(
            List.of(
                a + ns + gap + b + ew,
                ns + a + gap + ew + b,
                b + ew + gap + a + ns,
                ew + b + gap + ns + a));
      }
      for (String form : List.of("%.9f %.9f", "%.12f, %.12f", "%.9f°;%.9f°", "%.9f,%.9f")) {
        texts.add(formatInRandomStyle(chance, form, north, east));
      }
      texts.add(String.format(Locale.ROOT, "geo:%.9f,%.9f;u=35", north, east));
      texts.add(String.format(Locale.ROOT, "POINT (%.9f %.9f)", east, north));
      for (String text : texts) {
        assertThat(TypedPosition.read(text).asOptional())
            .as(text)
            .contains(Position.ofDegrees(north, east));
      }
    });
  }

  private static String formatAngle(Chance chance, String form, long hundredths) {
    return formatInRandomStyle(
        chance, form, hundredths / 360_000, hundredths / 6_000 % 60, hundredths % 6_000 / 100.0);
  }

  @Test
  void timesRoundTrip() {
    forEachSeed(chance -> {
      Instant time = Instant.ofEpochSecond(60 * chance.between(27_000_000, 68_000_000));
      for (String form :
          List.of(
              "yyyy-MM-dd'T'HH:mm:ssxxx",
              "yyyy/MM/dd HH:mm:ss.SSSx",
              "yyyyMMdd'T'HHmmssxx",
              "yyMMddHHmm",
              "yyyyMMddHHmm",
              "ddHHmm'Z'MMMyy",
              "d.M.yyyy H:mm",
              "EEE, d MMM yyyy HH:mm:ss 'GMT'",
              "MMMM d, yyyy 'at' h:mm a",
              "HH:mm 'UTC' yyyy-MM-dd")) {
        var zone =
            ZoneOffset.ofTotalSeconds(
                form.endsWith("x") ? 1_800 * (int) chance.between(-24, 28) : 0);
        String text =
            formatInRandomStyle(
                chance,
                "%s",
                DateTimeFormatter.ofPattern(form, Locale.US).format(time.atOffset(zone)));
        assertThat(TypedTime.read(text, 0).asOptional())
            .as(text)
            .contains(time.toEpochMilli() * 1_000);
      }
    });
  }
}
