package hotline.record.cbor;

import static org.assertj.core.api.Assertions.assertThat;

import com.authlete.cbor.CBORDecoder;
import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@GateTest
class CborPropertyTest {
  private static final int INPUT_BYTES_MAX = 1 << 20;

  static LongStream seeds() {
    return Chance.seeds();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void valueRoundTripsThroughEncoding(long seed) {
    CborValue value = RandomCborValues.randomValue(Chance.of(seed), CborValue.DEPTH_MAX);
    byte[] bytes = value.encode();
    assertThat(CborReader.read(bytes, INPUT_BYTES_MAX)).isEqualTo(new Decoded.Value<>(value));
    assertThat(CborReader.read(bytes, INPUT_BYTES_MAX).orElseThrow().encode()).isEqualTo(bytes);
    assertThat(CborReader.read(bytes, INPUT_BYTES_MAX).orElseThrow()).hasSameHashCodeAs(value);
  }

  /**
   * Checks that an independent decoder reads our encoding. Its encoder cannot serve as an oracle,
   * because cbor 1.19 uses eight bytes for −2³² … −2³¹−1, where the standard requires four.
   */
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void independentDecoderReadsOurEncoding(long seed) throws IOException {
    CborValue value = RandomCborValues.randomValue(Chance.of(seed), CborValue.DEPTH_MAX);
    assertEquivalent(value, new CBORDecoder(value.encode()).next().parse());
  }

  /**
   * Changes, inserts or deletes one byte of a valid encoding. The result must be rejected or be
   * canonical.
   */
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void readerAcceptsMutatedInputOnlyIfCanonical(long seed) {
    Chance chance = Chance.of(seed);
    byte[] valid = RandomCborValues.randomValue(chance, 3).encode();
    for (int i = 0; i < 300; i++) {
      byte[] mutated = mutateOneByte(chance, valid);
      if (CborReader.read(mutated, INPUT_BYTES_MAX)
          instanceof Decoded.Value<CborValue>(CborValue value)) {
        assertThat(value.encode()).isEqualTo(mutated);
      }
    }
  }

  private static byte[] mutateOneByte(Chance chance, byte[] valid) {
    int index = (int) chance.between(0, valid.length - 1);
    int length = valid.length + (int) chance.between(-1, 1);
    byte[] mutated = new byte[length];
    for (int i = 0; i < length; i++) {
      int from = i < index || length == valid.length ? i : i + valid.length - length;
      mutated[i] = from >= 0 && from < valid.length ? valid[from] : 0;
    }
    if (index < length) {
      mutated[index] = chance.bytes(1)[0];
    }
    return mutated;
  }

  private static void assertEquivalent(CborValue value, @Nullable Object read) {
    switch (value) {
      case CborInt(long number) ->
          assertThat(read)
              .isInstanceOfSatisfying(
                  Number.class, other -> assertThat(other.longValue()).isEqualTo(number));
      case CborBytes bytes -> assertThat(read).isEqualTo(bytes.bytes());
      case CborText(String text) -> assertThat(read).isEqualTo(text);
      case CborBool bool -> assertThat(read).isEqualTo(bool == CborBool.TRUE);
      case CborNull _ -> assertThat(read).isNull();
      case CborArray array -> {
        List<?> list = (List<?>) Objects.requireNonNull(read);
        assertThat(list).hasSize(array.size());
        for (int i = 0; i < array.size(); i++) {
          assertEquivalent(array.items().get(i), list.get(i));
        }
      }
      case CborMap map -> {
        Map<?, ?> other = (Map<?, ?>) Objects.requireNonNull(read);
        assertThat(other).hasSize(map.size());
        other.forEach((key, item) ->
            assertEquivalent(map.get(((Number) key).longValue()).orElseThrow(), item));
      }
    }
  }
}
