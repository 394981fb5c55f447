package hotline.node.scenario.notice;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.node.scenario.Canary;
import hotline.node.scenario.CanaryScanner;
import hotline.record.cbor.CborArray;
import hotline.record.cbor.CborValue;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that {@link CanaryScanner}, which searches for leaked secrets, finds every encoding of
 * every kind of secret value, and reports no false positives.
 */
@GateTest
class CanaryScannerTest {
  private static final Position SECRET_POSITION = new Position(-33_481_926_357L, 151_739_284_615L);
  private static final Instant SECRET_INSTANT = Instant.parse("2026-11-23T04:17:39.482617Z");

  @TempDir Path folder;

  private static List<Canary> sampleCanaries(Chance chance) {
    List<Canary> all = new ArrayList<>(Canary.forCoordinates("place", SECRET_POSITION));
    all.add(Canary.forCoordinatePair("place as a pair", SECRET_POSITION));
    all.add(Canary.forHeightBand("metres", new HeightBand(Datum.W84, 3_741_927, 4_186_533)));
    all.add(Canary.forHeightBand("feet", new HeightBand(Datum.STANDARD_PRESSURE, 10_347, 12_653)));
    all.add(Canary.forInstant("moment", SECRET_INSTANT));
    all.add(Canary.forText("call sign", "Kestrel 77 \"home\""));
    all.add(Canary.forSecret("salt", chance.bytes(32)));
    return all;
  }

  private static CanaryScanner.ScanResult scan(CanaryScanner scanner, byte[] bytes) {
    CanaryScanner.ScanResult found = new CanaryScanner.ScanResult();
    scanner.scan(bytes, "here", found);
    return found;
  }

  /** Surrounds the bytes with random noise. */
  private static byte[] surroundWithNoise(Chance chance, byte[] payload) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(chance.bytes((int) chance.between(0, 2_000)));
    out.writeBytes(payload);
    out.writeBytes(chance.bytes((int) chance.between(0, 2_000)));
    return out.toByteArray();
  }

  private static byte[] gzip(byte[] bytes) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (OutputStream zip = new GZIPOutputStream(out)) {
      zip.write(bytes);
    }
    return out.toByteArray();
  }

  private static byte[] deflate(byte[] bytes) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (OutputStream zip = new DeflaterOutputStream(out)) {
      zip.write(bytes);
    }
    return out.toByteArray();
  }

  @Test
  void everyEncodingIsFoundInPlainAndCompressedData() throws IOException {
    Chance chance = Chance.of(Chance.seeds().findFirst().orElseThrow());
    List<Canary> canaries = sampleCanaries(chance);
    CanaryScanner scanner = new CanaryScanner(canaries);
    int forms = 0;
    for (Canary canary : canaries) {
      for (Canary.EncodedForm form : canary.forms()) {
        byte[] plain = surroundWithNoise(chance, form.bytes());
        assertThat(scan(scanner, plain).contains(canary, form, "here")).as("%s", form).isTrue();
        byte[] nested = surroundWithNoise(chance, gzip(surroundWithNoise(chance, deflate(plain))));
        assertThat(scan(scanner, nested).contains(canary, form, "here")).as("%s", form).isTrue();
        forms++;
      }
    }
    assertThat(forms).isGreaterThan(500);
    assertThat(scan(scanner, chance.bytes(4 << 20)).canaryNames()).isEmpty();
  }

  /**
   * The seconds of a timestamp may have the same digits as a secret coordinate, which is not a
   * leak. The scanner must still report those digits outside a timestamp.
   */
  @Test
  void secondsOfATimestampAreNotMistakenForACoordinate() throws IOException {
    CanaryScanner scanner = new CanaryScanner(sampleCanaries(Chance.of(1)));
    String time = "{\"signed\":\"2026-11-23T12:31:28.9156Z\"}";
    assertThat(scan(scanner, time.getBytes(StandardCharsets.UTF_8)).canaryNames()).isEmpty();
    for (String place : List.of("33 28.9156", "at 28.9156", ":28.9156", "T12:31 28.9156")) {
      assertThat(scan(scanner, place.getBytes(StandardCharsets.UTF_8)).canaryNames())
          .as(place)
          .contains("place latitude");
    }
  }

  /**
   * The scanner must also find secret values that were encoded by code other than {@link Canary}'s
   * own encoders.
   */
  @Test
  void independentlyEncodedValuesAreFound() throws IOException {
    Chance chance = Chance.of(Chance.seeds().findFirst().orElseThrow());
    CanaryScanner scanner = new CanaryScanner(sampleCanaries(chance));
    byte[] cbor =
        CborArray.of(
                CborValue.of(SECRET_POSITION.latNanodegrees()),
                CborValue.of(SECRET_POSITION.lngNanodegrees()))
            .encode();
    String json = "{\"lat\":-33.481926357,\"lng\":151.7393}";
    for (String text :
        List.of(
            HexFormat.of().formatHex(cbor),
            Base64.getEncoder().encodeToString(cbor),
            Base64.getUrlEncoder().encodeToString(surroundWithNoise(chance, cbor)),
            "33.48193 S 151.73928 E",
            "33°28.9156'S 151°44.3571'E",
            "33°28'54.935\"S 151°44'21.425\"E",
            "-33.4819264,151.7392846",
            json,
            Base64.getEncoder().encodeToString(json.getBytes(StandardCharsets.UTF_8)))) {
      assertThat(scan(scanner, text.getBytes(StandardCharsets.UTF_16LE)).canaryNames())
          .as(text)
          .anyMatch(name -> name.startsWith("place"));
      assertThat(scan(scanner, text.getBytes(StandardCharsets.UTF_8)).canaryNames())
          .as(text)
          .contains("place latitude", "place longitude");
    }
    assertThat(scan(scanner, cbor).canaryNames()).contains("place latitude", "place longitude");
  }

  /**
   * Rounded positions, heights and times are published in the record by design, so the scanner must
   * not report them as leaks.
   */
  @Test
  void valuesRoundedAsTheTermsRequireAreNotFound() {
    CanaryScanner scanner =
        new CanaryScanner(sampleCanaries(Chance.of(Chance.seeds().findFirst().orElseThrow())));
    String coarse = "33.5 S 151.7 E 2026-11-23T04:17:00Z 10000 13000 3600000 4200000";
    assertThat(scan(scanner, coarse.getBytes(StandardCharsets.UTF_8)).canaryNames()).isEmpty();
  }

  @Test
  void secretSpanningTwoReadBuffersIsFound() throws IOException {
    Chance chance = Chance.of(Chance.seeds().findFirst().orElseThrow());
    Canary secret = Canary.forSecret("salt", chance.bytes(32));
    byte[] bytes = new byte[33 << 20];
    byte[] form = secret.forms().getFirst().bytes();
    System.arraycopy(form, 0, bytes, (16 << 20) - 7, form.length);
    Path file = folder.resolve("large");
    Files.write(file, bytes);
    CanaryScanner.ScanResult found = new CanaryScanner.ScanResult();
    new CanaryScanner(List.of(secret)).scan(file, "file", found);
    assertThat(found.contains(secret)).isTrue();
  }
}
