package hotline.line.evidence.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares the streaming parser with the definition that released bundles were made by. */
class EvidenceTrackConverterTest {
  private static final List<String> LINE_ENDS = List.of("\n", "\r", "\r\n");
  private static final List<String> INSERTIONS =
      List.of(",", "\n", "\r", "1", "-", ".", " ", "123456789", "\u00e2", "\u00c2\u0085");

  private static List<String> parseWhole(byte[] csv) {
    List<String> points = new ArrayList<>();
    String degrees = "-?[0-9]{1,3}(\\.[0-9]{1,9})?";
    for (String line :
        new String(csv, StandardCharsets.UTF_8).lines().skip(1).limit(100_000).toList()) {
      String[] fields = line.split(",", 5);
      if (fields.length < 3 || !fields[1].matches(degrees) || !fields[2].matches(degrees)) {
        return List.of();
      }
      points.add("[" + fields[2] + "," + fields[1] + "]");
    }
    return points;
  }

  private static List<String> parseInPieces(byte[] csv, int pieceBytes) {
    return EvidenceTrackConverter.parseTrackPoints(sink -> {
      for (int i = 0; i < csv.length; i += pieceBytes) {
        sink.accept(Arrays.copyOfRange(csv, i, Math.min(csv.length, i + pieceBytes)));
      }
    });
  }

  @Test
  void piecesGiveTheSamePointsAsTheWholeFile() {
    Random random = new Random(1);
    int tracks = 0;
    for (int i = 0; i < 3_000; i++) {
      StringBuilder text = new StringBuilder("time,lat,lng");
      for (int row = random.nextInt(4); row > 0; row--) {
        text.append(LINE_ENDS.get(random.nextInt(3)));
        text.append(random.nextBoolean() ? "t,47.5,-108.123456789" : "t,-4,8,900,x,y");
      }
      text.append(random.nextBoolean() ? LINE_ENDS.get(random.nextInt(3)) : "");
      for (int change = random.nextInt(3); change > 0; change--) {
        text.insert(
            random.nextInt(text.length() + 1), INSERTIONS.get(random.nextInt(INSERTIONS.size())));
      }
      byte[] csv = text.toString().getBytes(StandardCharsets.ISO_8859_1);
      List<String> expected = parseWhole(csv);
      assertThat(parseInPieces(csv, 1 + random.nextInt(9))).as("%s", text).isEqualTo(expected);
      tracks += expected.size() > 1 ? 1 : 0;
    }
    assertThat(tracks).isGreaterThan(500);
  }

  @Test
  void rowsBeyondTheLimitAreIgnored() {
    byte[] csv =
        ("head\n" + "t,1,2\n".repeat(100_000) + "not a row").getBytes(StandardCharsets.US_ASCII);
    assertThat(parseInPieces(csv, 4_096)).hasSize(100_000);
  }
}
