package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.Reply;
import hotline.api.query.ImportApi.ImportItem;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.ImportApi.ImportReview;
import hotline.api.query.PointApi.ListedPoint;
import hotline.api.request.PointRequest;
import hotline.api.view.SpreadsheetViews.ImportQuestion;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Imports short files in each code page on one node, so that one answer could misread the next. */
@GateTest
class ImportEncodingTest {
  private static TwoNodes line;

  @BeforeAll
  static void startLine(@TempDir Path folder) throws IOException {
    line = new TwoNodes(folder).start().agreeOnTerms();
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  private static ImportReview review(String text, String encoding, String... settings) {
    String id = line.north().imports().importFile(text.getBytes(Charset.forName(encoding))).file();
    return answer(id, settings);
  }

  private static ImportReview answer(String id, String... settings) {
    return line.north().imports().reviewImport(new ImportQuery(id, List.of(settings), null, null));
  }

  private static String sheet(String label, String start) {
    return "Call sign,Category,Date,Start (UTC),End (UTC),Where,Radius (NM),Floor,Ceiling\n%s,transit,%s,%s,09:00,47N 8E,5,FL080,FL090"
        .formatted(label, LocalDate.ofInstant(TwoNodes.START, ZoneOffset.UTC).plusDays(2), start);
  }

  @ParameterizedTest
  @CsvSource({
    "windows-1252, MÉD21",
    "windows-1251, Борт 1",
    "windows-1254, ŞAHİN1",
    "windows-1256, صقر 1"
  })
  void sheetIsAskedAboutOnceAndKeepsTheSettingsThatCameBeforeTheAnswer(
      String encoding, String label) {
    ImportReview open = review(sheet(label, "08:00"), encoding, "disclosure=broad");

    assertThat(open.items()).isEmpty();
    ImportQuestion question = requireNonNull(open.spreadsheet()).questions().getFirst();
    assertThat(question.setting()).isEqualTo("encoding");
    assertThat(label).startsWith(question.previews().get(question.choices().indexOf(encoding)));
    ImportItem item = answer(open.file(), "encoding=" + encoding).items().getFirst();
    assertThat(item.label()).isEqualTo(label);
    assertThat(requireNonNull(item.declare()).broad()).isTrue();

    ImportReview next = review(sheet(label, "08:30"), encoding, "disclosure=exact");
    assertThat(next.items()).map(ImportItem::label).containsExactly(label);
    assertThat(requireNonNull(next.spreadsheet()).notes().toString())
        .contains("read as " + encoding);
  }

  @Test
  void wrongAnswerAboutAnAirspaceFileCanBeCorrected() {
    String openAir = "AC R\nAN Полигон\nAL GND\nAH FL100\nV X=47:00:00 N 008:00:00 E\nDC 5\n";
    String id = review(openAir, "windows-1251", "encoding=cp1252").file();

    assertThat(answer(id).ansi()).isTrue();
    assertThat(answer(id, "encoding=").items()).isEmpty();
    assertThat(answer(id, "encoding=windows-1251").items())
        .map(ImportItem::label)
        .containsExactly("Полигон");
    assertThat(review(openAir + "\n", "windows-1251").items())
        .map(ImportItem::label)
        .containsExactly("Полигон");
  }

  private static Reply load(String names, String encoding, @Nullable String answer) {
    String file = "name;lat;lon\n" + names.replace("+", ";47,1;8,1\n") + ";47,31;8,52\n";
    return line.south()
        .submit(new PointRequest.Load(file.getBytes(Charset.forName(encoding)), true, answer));
  }

  @ParameterizedTest
  @CsvSource({
    "windows-1252, Mühle Süd",
    "windows-1251, Мост",
    "windows-1254, Dağı",
    "windows-1256, جسر"
  })
  void listOfPointsIsAskedAboutOnce(String encoding, String name) {
    Reply question = load(name, encoding, null);

    assertThat(question.done()).isFalse();
    assertThat(question.sentence().toString()).contains(encoding + ": “" + name + "”");
    assertSucceeded(load(name, encoding, encoding));
    assertSucceeded(load(name + "+ALPHA", encoding, null));
    assertThat(line.south().points().listedPoints("", 0, 10).points())
        .map(ListedPoint::name)
        .containsExactly("ALPHA", name);
  }

  @Test
  void answerIsRememberedForAFileThatHasOnlyShortWords() {
    assertSucceeded(load("Юг", "windows-1251", "windows-1251"));

    assertThat(load("Юг", "windows-1251", null).sentence().toString())
        .contains("read as windows-1251");
    assertThat(load("Юг+ALPHA", "windows-1251", null).done()).isFalse();
  }

  @Test
  void wordThatTwoCodePagesShareDoesNotDecideBetweenThem() {
    assertSucceeded(load("Brücke+Höhe", "windows-1252", "windows-1252"));

    assertSucceeded(load("Höhe+Säge", "windows-1252", null));
    assertThat(load("Höhe+Şile", "windows-1254", null).sentence().key())
        .isEqualTo("points.ask-encoding");
  }
}
