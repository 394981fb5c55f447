package hotline.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.text.Sentence;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests sample files and variations of them. The files are model-written. */
class SampleFilesTest {
  private static String load(String name) throws IOException {
    try (var in = requireNonNull(SampleFilesTest.class.getResourceAsStream("files/" + name))) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  private static List<AirspaceItem> parse(byte[] file) {
    return AirspaceFile.read(file, Long.MAX_VALUE).items();
  }

  /** Returns the number, heights and radii of a NOTAM, and the keys of the item's messages. */
  private static String describe(AirspaceItem item) {
    Stream<String> messages =
        Stream.concat(
                Stream.of(item.error, item.setAsideReason).filter(Objects::nonNull),
                item.warnings.stream())
            .map(Sentence::key);
    Stream<String> values =
        Stream.concat(
            Stream.of("number", "F)", "G)").map(name -> item.properties.getOrDefault(name, "")),
            item.shapes.stream().map(shape -> shape.properties().getOrDefault("radius", "")));
    return String.join(
        " ", Stream.concat(values, messages).filter(each -> !each.isEmpty()).toList());
  }

  @ParameterizedTest(name = "{0} {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          closed-line.kml | ~ | ~ | import.closed-line
          closed-line.kml | 16.000000,59.100000,0< | 15.99,59.099,0< | import.closed-line
          closed-line.kml | 16.000000,59.100000,0< | 15,59,0< | ''
          notam-centre-zero.txt | ~ | ~ | A0101/31 SFC FL200 import.notam-area
          notam-part-number.txt | ~ | ~ | U0101/31 SFC 900M AMSL 18 km import.notam-partial
          notam-set-aside.txt | ~ | ~ | A0101/31 5 NM import.notam-doubtful
          notam-set-aside.txt | AD CLSD. AIRSPACE RESTRICTED | NO FLT | A0101/31 5 NM import.notam-doubtful
          notam-set-aside.txt | AD CLSD. AIRSPACE RESTRICTED | BIRDS | A0101/31 5 NM import.aside.no-airspace
          notam-letter-in-text.txt | ~ | ~ | A0101/31 SFC FL095 5 NM
          notam-letter-in-text.txt | (CLASS G) | (SECTORS E AND F) | A0101/31 SFC FL095 5 NM
          notam-letter-in-text.txt | (CLASS G) | (CLASS G | A0101/31 SFC FL095 5 NM
          notam-letter-in-text.txt | 0160000E. | 0160000E (9.1NM SSE HAMM DVOR/DME HMM). | A0101/31 SFC FL095 5 NM
          notam-cyrillic.txt | ~ | ~ | К0101/31 SFC FL095 7 NM
          notam-cyrillic.txt | ЭШ095 | 2900М СР.УР.МОРЯ | К0101/31 SFC 2900M AMSL 7 NM
          notam-xml.xml | ~ | ~ | A0101/31 SFC FL095 5 NM
          """)
  void fileIsReadOrHasAMessage(String name, String original, String replacement, String expected)
      throws IOException {
    assertThat(parse(load(name).replace(original, replacement).getBytes(UTF_8)))
        .map(SampleFilesTest::describe)
        .containsExactly(expected);
  }

  @Test
  void russianBulletinIsRead() throws IOException {
    AirspaceItem item = parse(load("notam-cyrillic.txt").getBytes(UTF_8)).getFirst();
    assertThat(item.properties)
        .containsEntry("number", "К0101/31")
        .containsEntry("C)", "2031-09-17T15:00Z");
  }

  @Test
  void replacementSupersedesEveryPart() throws IOException {
    String part = load("notam-part-number.txt");
    String text =
        part
            + part.replace("31A02", "31B02")
            + part.replace("U0101/31A02 NOTAMN", "U0102/31 NOTAMR U0101/31");
    assertThat(parse(text.getBytes(UTF_8)))
        .map(item -> item.error != null)
        .containsExactly(true, true, false);
  }

  @Test
  void notamThatAnXmlBulletinRepeatsIsImportedOnce() throws IOException {
    String text = load("notam-xml.xml").replaceFirst("<Notam>.*</Notam>", "$0$0");
    assertThat(parse(text.getBytes(UTF_8))).hasSize(1);
  }
}
