package hotline.spreadsheet.table;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.text.BadInput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a number with very many digits never reaches the library that would convert it. */
class WorkbookNumbersTest {
  private static final String DIGITS = "1".repeat(2_000);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<c r='A1'><v>%s</v></c>",
        "<c r='A1' t='n'><f>B1</f><v>%s</v></c>",
        "<c r='A1'><c t='str'><v>%s</v></c></c>"
      })
  void longNumberIsRefused(String cell) {
    assertThatThrownBy(() -> scan(cell.formatted(DIGITS)))
        .isInstanceOfSatisfying(
            BadInput.class, e -> assertThat(e.sentence().key()).isEqualTo("spreadsheet.damaged"));
  }

  @Test
  void longTextAndOrdinaryNumberAreAccepted() throws IOException {
    String text = "<c t='str'><f>B1</f><v>" + DIGITS + "</v></c>";
    String number = "<c><v>-1.2345678901234567E-300</v></c>";
    assertThat(scan(text + number).hasUncomputedFormula()).isFalse();
  }

  private static WorkbookScan scan(String cells) throws IOException {
    var bytes = new ByteArrayOutputStream();
    try (var zip = new ZipOutputStream(bytes)) {
      zip.putNextEntry(new ZipEntry("xl/worksheets/sheet1.xml"));
      zip.write(("<row>" + cells + "</row>").getBytes(UTF_8));
    }
    var channel = new SeekableInMemoryByteChannel(bytes.toByteArray());
    try (ZipFile zip = ZipFile.builder().setSeekableByteChannel(channel).get()) {
      return WorkbookScan.of(zip, bytes.size(), Long.MAX_VALUE);
    }
  }
}
