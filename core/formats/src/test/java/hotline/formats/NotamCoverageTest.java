package hotline.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.airspace.typed.TypedDistance;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/**
 * Guards the regular expressions for NOTAM text. It joins random phrases, and requires the area to
 * cover every position and length in the result, unless the item has a warning or an error.
 */
@GateTest
class NotamCoverageTest {
  private static final int TEXTS_PER_SEED = 3;
  private static final long TOLERANCE_MM = 5_000;

  /** Phrases in which each {@code @} is a new position, and {@code #} is a distance around each. */
  private static final List<String> PHRASES =
      List.of(
          "WI # RADIUS OF @",
          "WITHIN # OF @ (9.1NM SSE HAMM DVOR/DME HMM)",
          "CIRCLE CENTRE @ RADIUS #",
          "PSN @ (CLASS G) RADIUS #",
          "RADIUS # AROUND @ AND @",
          "# EITHER SIDE OF LINE @ - @",
          "@ - @ BUFFER #",
          "AREA: @ - @ - @",
          "@ TO @ THEN ALONG THE RIVER TO @",
          "LAUNCH SITE @",
          "ALSO AT @ AND UP TO # FROM THERE",
          "(ZONE # N OF @)",
          "В РАДИУСЕ # ОТ @");

  private static final List<String> JOINTS = List.of(". ", " AND ", ", ", " F) ALSO ", "\n");
  private static final List<String> POSITION_FORMATS =
      List.of("%02d%02d00N%03d%02d00E", "%02d%02dN %03d%02dE", "N%02d%02d00 E%03d%02d00");

  /** A position of the text, and the distance that the text gives around it. */
  private record Reach(Position centre, long mm) {}

  @Test
  void areaCoversEveryPositionAndLengthOrTheItemHasAWarning() {
    int unwarned = 0;
    long[] seeds = Chance.seeds().toArray();
    for (long seed : seeds) {
      Chance random = Chance.of(seed);
      for (int i = 0; i < TEXTS_PER_SEED; i++) {
        unwarned += checkRandomText(random) ? 1 : 0;
      }
    }
    // A parser that warned about everything would otherwise pass.
    assertThat(unwarned).isGreaterThanOrEqualTo(seeds.length / 2);
  }

  /** Returns whether the item had neither a warning nor an error. */
  private static boolean checkRandomText(Chance random) {
    List<Reach> reaches = new ArrayList<>();
    StringBuilder text = new StringBuilder(phrase(random, reaches));
    for (long more = random.between(0, 2); more > 0; more--) {
      text.append(random.pick(JOINTS)).append(phrase(random, reaches));
    }
    String notam =
        String.format(
            Locale.ROOT,
            "A0001/31 NOTAMN\nQ) LSAS/QRTCA/IV/BO/W/000/095/4630N00730E%03d\n"
                + "A) LSAS B) 3103040700 C) 3103041500\nE) FIRING %s.\nF) SFC G) FL095",
            random.between(5, 20),
            text);
    AirspaceItem item = AirspaceFile.read(notam.getBytes(UTF_8), Long.MAX_VALUE).items().getFirst();
    assertThat(item.setAsideReason).as(notam).isNull();
    if (item.error != null || !item.warnings.isEmpty()) {
      return false;
    }
    for (Reach reach : reaches) {
      for (long bearing = 0; bearing < 360_000; bearing += 45_000) {
        Position edge = reach.centre().toward(bearing, Math.max(0, reach.mm() - TOLERANCE_MM));
        assertThat(item.shapes).as(notam).anyMatch(shape -> covers(shape, edge));
      }
    }
    return true;
  }

  private static String phrase(Chance random, List<Reach> reaches) {
    String phrase = random.pick(PHRASES);
    long length = random.between(1, 9);
    String unit = random.pick(List.of("NM", " NM", "KM", "000M"));
    long mm = !phrase.contains("#") ? 0 : length * (unit.contains("NM") ? 1_852_000 : 1_000_000);
    String format = random.pick(POSITION_FORMATS);
    while (phrase.contains("@")) {
      long north = random.between(24, 36);
      long east = random.between(22, 38);
      reaches.add(new Reach(Position.ofDegrees(46 + north / 60.0, 7 + east / 60.0), mm));
      phrase = phrase.replaceFirst("@", String.format(Locale.ROOT, format, 46, north, 7, east));
    }
    return phrase.replace("#", length + unit);
  }

  private static boolean covers(Shape shape, Position point) {
    long radiusMm = TypedDistance.mm(shape.properties().getOrDefault("radius", "1 m"));
    List<Position> corners = shape.positions().stream().distinct().toList();
    return corners.stream().anyMatch(at -> at.distanceMm(point) <= radiusMm)
        || (shape.kind() == Shape.Kind.RING
            && Outline.check(corners).isEmpty()
            && new Outline(corners).contains(point));
  }
}
