package hotline.record.cbor;

import static hotline.record.cbor.Codec.BOOL;
import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Codec.integer;
import static hotline.record.cbor.Codec.text;
import static hotline.record.cbor.Key.addedKey;
import static hotline.record.cbor.Key.key;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests that one codec definition encodes a record, decodes it and reports the location of errors.
 */
class RecordCodecTest {
  private record Point(long x, long y) {
    static final RecordCodec<Point> CODEC =
        RecordCodec.of(
            key(0, "x", integer(0, 9), Point::x), key(1, "y", integer(0, 9), Point::y), Point::new);

    Point {
      if (x == y) {
        throw new IllegalArgumentException("a point is not on the diagonal");
      }
    }
  }

  private record Path(
      String name, Optional<String> words, List<Point> points, Optional<Boolean> closed) {
    static final RecordCodec<Path> CODEC =
        RecordCodec.of(
            key(1, "name", NAME, Path::name),
            key(
                2,
                "words",
                text(5).where(value -> !value.isBlank(), "words").nullable(),
                Path::words),
            key(3, "points", Point.CODEC.inArray().list(1, 2), Path::points),
            addedKey(4, "closed", BOOL, Path::closed),
            Path::new);
  }

  private static final Path PATH_WITH_OPTIONAL_FIELDS =
      new Path("way", Optional.of("long"), List.of(new Point(1, 2)), Optional.of(true));

  private static final Path PATH_WITHOUT_OPTIONAL_FIELDS =
      new Path("way", Optional.empty(), List.of(new Point(1, 2)), Optional.empty());

  @Test
  void recordRoundTripsThroughCodec() {
    assertThat(Path.CODEC.encode(PATH_WITH_OPTIONAL_FIELDS))
        .hasToString(
            "{1: "
                + CborValue.of("way")
                + ", 2: "
                + CborValue.of("long")
                + ", 3: "
                + CborArray.of(CborArray.of(CborValue.of(1), CborValue.of(2)))
                + ", 4: TRUE}");
    assertThat(Path.CODEC.encode(PATH_WITHOUT_OPTIONAL_FIELDS).keys()).containsExactly(1, 2, 3);
    for (Path path : List.of(PATH_WITH_OPTIONAL_FIELDS, PATH_WITHOUT_OPTIONAL_FIELDS)) {
      assertThat(Path.CODEC.decode(Path.CODEC.encode(path))).isEqualTo(new Decoded.Value<>(path));
    }
  }

  @Test
  void errorNamesPathOfInvalidField() {
    assertThat(decodeErrorWithValue(1, CborValue.of("Way"))).startsWith("key 1: needed is a name");
    assertThat(decodeErrorWithValue(2, CborValue.of(" "))).isEqualTo("key 2: needed is words");
    assertThat(decodeErrorWithValue(3, CborArray.of()))
        .isEqualTo("key 3: needed is an array of 1 to 2");
    assertThat(decodeErrorWithValue(3, CborArray.of(encodePoint(1, 10))))
        .isEqualTo("key 3[0].1: needed is a whole number from 0 to 9");
    assertThat(decodeErrorWithValue(3, CborArray.of(encodePoint(3, 3))))
        .isEqualTo("key 3[0]: a point is not on the diagonal");
    assertThat(decodeErrorWithValue(4, CborNull.NULL)).isEqualTo("key 4: needed is true or false");
    assertThat(decodeErrorWithValue(5, CborNull.NULL)).isEqualTo("key 5 is unknown");
    assertThat(Path.CODEC.decode(CborMap.empty()).fault()).contains("key 1 is missing");
  }

  @Test
  void codecFormListsFieldsInDocumentationNotation() {
    assertThat(Path.CODEC.form()).isEqualTo("1 name; 2 words? ≤5; 3 points 1..2×[x, y]; 4 closed°");
  }

  private static CborArray encodePoint(long x, long y) {
    return CborArray.of(CborValue.of(x), CborValue.of(y));
  }

  private static String decodeErrorWithValue(long key, CborValue value) {
    CborMap.Builder map = CborMap.builder().put(key, value);
    CborMap good = Path.CODEC.encode(PATH_WITHOUT_OPTIONAL_FIELDS);
    for (long each : good.keys()) {
      if (each != key) {
        map.put(each, good.get(each).orElseThrow());
      }
    }
    return Path.CODEC.decode(map.build()).fault().orElseThrow();
  }
}
