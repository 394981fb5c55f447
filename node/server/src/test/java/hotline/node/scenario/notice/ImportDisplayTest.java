package hotline.node.scenario.notice;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.query.ImportApi;
import hotline.api.query.ImportApi.DisplayedImport;
import hotline.api.query.ImportApi.ImportItem;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.view.ImportViews.ItemDetails;
import hotline.api.view.ImportViews.PlaceChoice;
import hotline.api.view.ImportViews.PlaceQuestion;
import hotline.api.view.SpreadsheetViews;
import hotline.line.terms.TermsDefaults;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.text.BadInput;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the order, the questions and the meetings of a review that the console displays. */
@GateTest
class ImportDisplayTest {
  private final LocalDate day = LocalDate.ofInstant(TwoNodes.START, ZoneOffset.UTC).plusDays(2);

  private String row(String callSign, Object start, String route) {
    return "%s\ttransit\t%s\t%sZ\t%s\n".formatted(callSign, day, start, route);
  }

  private static String upload(ImportApi imports, CharSequence rows) {
    return imports
        .importFile(("call sign\tcategory\tdate\tstart\troute\n" + rows).getBytes(UTF_8))
        .file();
  }

  private static DisplayedImport display(ImportApi imports, String file, String... settings) {
    return imports.displayImport(new ImportQuery(file, List.of(settings), null, null));
  }

  @Test
  void placesAreAskedAboutFirstAndTheirAnswersApplyToOneFile(@TempDir Path folder)
      throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start()) {
      var _ =
          line.agreeOnTerms(
              TermsDefaults.firstTerms(
                  TwoNodes.NORTH,
                  line.defaultTerms().parties(),
                  List.of("transit"),
                  List.of(),
                  List.of()));
      ImportApi imports = line.north().imports();
      String rows =
          row("LATE", "12:00", "LSZB [FL100, 200 kt] to LSGG")
              + row("EARLY", "06:00", "LSZB [FL100, 200 kt] to LSGG")
              + row("FIX", "14:00", "LSZB [FL100, 200 kt] to TANGO")
              + row("TOWN", "13:00", "LSZB [FL100, 200 kt] to Sion");
      String file = upload(imports, rows);

      DisplayedImport asked = display(imports, file);
      assertThat(asked.review().items())
          .map(ImportItem::label)
          .containsExactly("TOWN", "FIX", "EARLY", "LATE");
      assertThat(asked.details().getFirst().questions().getFirst().choices())
          .as("not Jerusalem, although the line has no area")
          .map(PlaceChoice::answer)
          .containsExactly("Sitten, CH");
      assertThat(asked.details().get(1).questions())
          .as("not Tanggu in China")
          .containsExactly(new PlaceQuestion("point-TANGO", "TANGO", List.of()));
      assertThat(asked.details().get(1).meetings()).isNull();
      var forPrograms = imports.reviewImport(new ImportQuery(file, null, null, null));
      assertThat(forPrograms.items().getFirst().label()).isEqualTo("LATE");
      assertThat(requireNonNull(forPrograms.spreadsheet()).questions())
          .as("the command line still declares the other rows")
          .isEmpty();

      assertThatThrownBy(() -> display(imports, file, "point-TANGO=LSZB to LSGG"))
          .isInstanceOf(BadInput.class);
      DisplayedImport answered =
          display(imports, file, "point-SION=Sitten, CH", "point-TANGO=46.6N 7.7E");
      assertThat(requireNonNull(answered.review().spreadsheet()).preselected()).hasSize(4);
      assertThat(answered.review().items().getLast().outlines().getFirst())
          .containsSequence(46_600_000_000L, 7_700_000_000L);
      assertThat(display(imports, upload(imports, rows + "\n")).details())
          .filteredOn(ItemDetails::needsAnswer)
          .hasSize(2);
    }
  }

  @Test
  void rowsAreSortedAndComparedAcrossPages(@TempDir Path folder) throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      ImportApi imports = line.north().imports();
      StringBuilder rows = new StringBuilder();
      rows.append(row("LAST", "20:01", "47N 9E [FL300, 300 kt] to 47N 8E"));
      for (int i = 1; i < SpreadsheetViews.ROWS_PER_PAGE; i++) {
        LocalTime start = LocalTime.MIDNIGHT.plusMinutes(5L * i);
        rows.append(row("SHORT" + i, start, "47N 8E [FL100, 300 kt] to 47N 8.1E"));
      }
      rows.append(row("HEADON", "20:00", "47N 8E [FL300, 300 kt] to 47N 9E"));
      String file = upload(imports, rows);

      DisplayedImport first = display(imports, file);
      assertThat(first.review().items().getLast().label()).isEqualTo("HEADON");
      assertThat(first.details().getLast().meetings()).containsExactly("LAST");
      assertThat(first.details().getFirst().meetings()).isEmpty();
      DisplayedImport second =
          imports.displayImport(new ImportQuery(file, null, null, first.review().next()));
      assertThat(second.review().items()).map(ImportItem::label).containsExactly("LAST");
      assertThat(second.details().getFirst().meetings()).containsExactly("HEADON");
    }
  }
}
