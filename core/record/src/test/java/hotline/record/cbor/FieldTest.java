package hotline.record.cbor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FieldTest {
  private record SampleHead(String party, long sequence) {
    SampleHead {
      if (party.equals("nobody")) {
        throw new IllegalArgumentException("nobody cannot speak");
      }
    }
  }

  private record SampleBody(List<SampleHead> heads, Optional<String> comment, boolean urgent) {}

  private static Decoded<SampleBody> decodeBody(CborMap map) {
    return Fields.decode(
        map,
        fields ->
            new SampleBody(
                fields.list(
                    1,
                    0,
                    2,
                    item ->
                        item.tuple(2, head -> new SampleHead(head.name(0), head.integer(1, 0, 9)))),
                fields.nullable(2, words -> words.text(5)),
                fields.bool(3)));
  }

  private static CborMap encodeBody(CborValue words, CborValue... heads) {
    return CborMap.builder()
        .put(1, CborArray.of(heads))
        .put(2, words)
        .put(3, CborBool.TRUE)
        .build();
  }

  private static CborArray encodeHead(String party, long sequence) {
    return CborArray.builder().add(party).add(sequence).build();
  }

  @Test
  void decodesValidBody() {
    assertThat(decodeBody(encodeBody(CborNull.NULL, encodeHead("north", 3))).orElseThrow())
        .isEqualTo(new SampleBody(List.of(new SampleHead("north", 3)), Optional.empty(), true));
    assertThat(decodeBody(encodeBody(CborValue.of("a\nb"))).orElseThrow())
        .isEqualTo(new SampleBody(List.of(), Optional.of("a\nb"), true));
  }

  @Test
  void errorNamesKeyOfFirstInvalidField() {
    assertThat(decodeBody(encodeBody(CborNull.NULL, encodeHead("north", 10))).fault())
        .contains("key 1[0].1: needed is a whole number from 0 to 9");
    assertThat(
            decodeBody(encodeBody(CborNull.NULL, encodeHead("north", 1), encodeHead("nobody", 1)))
                .fault())
        .contains("key 1[1]: nobody cannot speak");
    assertThat(decodeBody(encodeBody(CborNull.NULL, CborNull.NULL)).fault())
        .contains("key 1[0]: needed is an array of 2");
    assertThat(
            decodeBody(
                    encodeBody(
                        CborNull.NULL, encodeHead("a", 0), encodeHead("b", 0), encodeHead("c", 0)))
                .fault())
        .contains("key 1: needed is an array of 0 to 2");
    assertThat(decodeBody(encodeBody(CborValue.of("123456"))).fault())
        .contains("key 2: needed is a text of at most 5 characters, without control characters");
  }

  @Test
  void missingAndUnknownKeysAreRefused() {
    assertThat(decodeBody(CborMap.empty()).fault()).contains("key 1 is missing");
    CborMap withUnknownKey =
        CborMap.builder()
            .put(1, CborArray.of())
            .put(2, CborNull.NULL)
            .put(3, CborBool.FALSE)
            .put(-4, 0)
            .build();
    assertThat(decodeBody(withUnknownKey).fault()).contains("key -4 is unknown");
    Function<Field, Long> readFirstOnly = pair -> pair.tuple(2, fields -> fields.integer(0, 0, 9));
    assertThat(Field.decode(CborArray.builder().add(1).add(2).build(), readFirstOnly).fault())
        .contains("key 1 is unknown");
  }

  @Test
  void accessorsRejectValuesOfOtherTypes() {
    List<CborValue> kinds =
        List.of(
            CborValue.of(1),
            CborValue.of(new byte[1]),
            CborValue.of("a"),
            CborArray.of(),
            CborMap.empty(),
            CborBool.TRUE);
    List<Function<Field, Object>> accessors =
        List.of(
            field -> field.integer(0, 1),
            field -> field.bytes(1),
            Field::name,
            field -> field.list(0, 0, Field::value),
            field -> field.map(_ -> 1),
            Field::bool);
    for (int kind = 0; kind < kinds.size(); kind++) {
      for (int accessor = 0; accessor < accessors.size(); accessor++) {
        assertThat(Field.decode(kinds.get(kind), accessors.get(accessor)).toOptional().isPresent())
            .as("kind %d, accessor %d", kind, accessor)
            .isEqualTo(kind == accessor);
      }
    }
  }

  @Test
  void rangeBoundsAreInclusive() {
    assertThat(decodeIntFromFiveToSix(4).fault()).isPresent();
    assertThat(decodeIntFromFiveToSix(5).toOptional()).contains(5);
    assertThat(decodeIntFromFiveToSix(6).toOptional()).contains(6);
    assertThat(decodeIntFromFiveToSix(7).fault()).isPresent();
    for (int length = 0; length < 5; length++) {
      assertThat(
              Field.decode(CborValue.of(new byte[length]), field -> field.bytes(2, 3))
                  .toOptional()
                  .isPresent())
          .isEqualTo(length == 2 || length == 3);
    }
  }

  private static Decoded<Integer> decodeIntFromFiveToSix(long value) {
    return Field.decode(CborValue.of(value), field -> field.small(5, 6));
  }

  /** The length limit counts code points, so a surrogate pair is one character. */
  @Test
  void textLengthIsCountedInCodePoints() {
    String five = "✈".repeat(2) + "🛩".repeat(3);
    assertThat(Field.decode(CborValue.of(five), field -> field.text(5)).orElseThrow())
        .isEqualTo(five);
    assertThat(Field.decode(CborValue.of(five + "a"), field -> field.text(5)).fault()).isPresent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"\0", "\r", "\t", "\u007f", "\u0085", "a\u001bb"})
  void controlCharactersAreRefused(String text) {
    assertThat(Field.decode(CborValue.of(text), field -> field.text(9)).fault()).isPresent();
  }

  /**
   * Unusual characters are preserved as written. Displaying them safely is the page's
   * responsibility.
   */
  @ParameterizedTest
  @ValueSource(strings = {"\u202e", "\u2066", "\u200d", "e\u0301", "\ufffe"})
  void textPreservesUnusualCharacters(String text) {
    assertThat(Field.decode(CborValue.of(text), field -> field.text(9)).orElseThrow())
        .isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "north", "n-1", "a--", "abcdefghijklmnopqrstuvwxyz01234"})
  void acceptsValidNames(String name) {
    assertThat(Names.isName(name)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "A", "1a", "-a", "a_b", "a b", "ä", "а", "abcdefghijklmnopqrstuvwxyz012345"})
  void rejectsInvalidNames(String text) {
    assertThat(Names.isName(text)).isFalse();
    assertThat(Field.decode(CborValue.of(text), Field::name).fault()).isPresent();
  }
}
