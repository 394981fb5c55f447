package hotline.line.evidence.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Compares the hard-coded ranges of invisible characters, such as control and format characters,
 * with the JDK's Unicode tables.
 */
class HiddenCharactersTest {
  private static final Set<Byte> INVISIBLE_UNICODE_CATEGORIES =
      Set.of(
          Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.PRIVATE_USE,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR);

  @Test
  void hiddenCharacterRangesMatchUnicodeCategories() {
    IntStream differing =
        IntStream.rangeClosed(0, Character.MAX_CODE_POINT)
            .filter(Character::isDefined)
            .filter(c ->
                HiddenCharacters.isHidden(c)
                    != INVISIBLE_UNICODE_CATEGORIES.contains((byte) Character.getType(c)));

    assertThat(differing.toArray()).containsExactly('\t', '\n', 0x200c, 0x200d);
  }
}
