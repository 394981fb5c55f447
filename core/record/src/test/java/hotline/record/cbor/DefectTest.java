package hotline.record.cbor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class DefectTest {
  private static Optional<Defect> defectOfText(String text) {
    CborMap map = CborMap.builder().put(1, CborValue.of(text)).build();
    return Fields.findDefect(map, fields -> fields.at(1).nonBlankText(3));
  }

  @Test
  void invalidOrBlankTextYieldsSpecificDefect() {
    assertThat(defectOfText("abc")).isEmpty();
    assertThat(defectOfText("abcd")).contains(new Defect.InvalidText(3));
    assertThat(defectOfText("a\tb")).contains(new Defect.InvalidText(3));
    assertThat(defectOfText(" ")).contains(new Defect.BlankText());
  }

  @Test
  void anyOtherDefectIsDescribedWithoutItsPath() {
    CborMap map = CborMap.builder().put(1, CborValue.of("yes")).build();
    assertThat(Fields.decode(map, fields -> fields.at(1).bool()).fault())
        .contains("key 1: needed is true or false");
    assertThat(Fields.findDefect(map, fields -> fields.at(1).bool()))
        .contains(new Defect.Other("needed is true or false"));
  }
}
