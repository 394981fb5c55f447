package hotline.node.scenario.notice;

import static hotline.api.view.SpreadsheetViews.RowChange.CHANGED;
import static hotline.api.view.SpreadsheetViews.RowChange.MISSING;
import static hotline.api.view.SpreadsheetViews.RowChange.NEW;
import static hotline.api.view.SpreadsheetViews.RowChange.UNCHANGED;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.typed.InputReader;
import hotline.api.input.FieldReader;
import hotline.api.query.ImportApi.ImportItem;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.ImportApi.ImportReview;
import hotline.api.request.NoticeRequest;
import hotline.api.view.BroadViews.FlightCounts;
import hotline.api.view.FlightViews;
import hotline.api.view.SpreadsheetViews;
import hotline.node.config.Disclosure;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the import and export of a day plan on real nodes. */
@GateTest
class SpreadsheetImportTest {
  private static final String PLAN =
      """
      Day plan
      Ref,Call sign,Category,Date,Start (UTC),End (UTC),From,To,Where,Radius,Floor,Ceiling,Aboard
      1,RLF21,transit,DAY,06:30,07:00,47N 8E,47N 9E,,3 NM,GND,8500 ft AMSL,PASSENGER
      2,=1+1,transit,DAY,23:30,00:40,,,47.2N 8.55E,5 NM,FL080,FL100,PASSENGER
      3,RLF23,transit,DAY,0900,0910,47.3N 8E,47.3N 9E,,,FL200,FL200,PASSENGER
      """;

  private static final InputReader INPUT = InputReader.at(0);

  /** Fixed once, so that a test that runs across midnight imports the same plan each time. */
  private final LocalDate day = LocalDate.ofInstant(TwoNodes.START, ZoneOffset.UTC).plusDays(2);

  private static ImportReview review(TwoNodes line, byte[] file, String... settings) {
    String id = line.south().imports().importFile(file).file();
    return line.south().imports().reviewImport(new ImportQuery(id, List.of(settings), null, null));
  }

  private ImportReview review(TwoNodes line, String text, String... settings) {
    return review(line, text.replace("DAY", day.toString()).getBytes(UTF_8), settings);
  }

  private static List<SpreadsheetViews.RowChange> changes(ImportReview review) {
    review.items().forEach(item -> assertThat(item.faults()).isEmpty());
    return review.items().stream().map(item -> requireNonNull(item.row()).change()).toList();
  }

  private static void declare(TwoNodes line, ImportReview review) {
    List<String> keys = requireNonNull(review.spreadsheet()).preselected();
    assertSucceeded(line.south().submit(new NoticeRequest.DeclareImported(review.file(), keys)));
    awaitRecorded(line);
  }

  private static void awaitRecorded(TwoNodes line) {
    line.waitUntil(() -> line.south().line().outbox().waiting() == 0, "the outbox is empty");
  }

  @Test
  void rowsStayBroadWhenTheyAreImportedAgainOrExported(@TempDir Path folder) throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      declare(line, review(line, PLAN, "ignore=Aboard", "disclosure=broad"));
      assertThat(changes(review(line, PLAN))).containsOnly(UNCHANGED);
      byte[] exported = line.south().imports().exportDay("all");
      assertThat(changes(review(line, exported))).containsOnly(UNCHANGED);

      declare(line, review(line, PLAN.replace("FL100", "FL120"), "disclosure=exact"));
      assertThat(line.south().notices().notices(false))
          .hasSize(3)
          .anyMatch(each -> each.version() == 2)
          .allMatch(each -> each.broad() != null);

      // The export itself says that its flights are broad.
      String file = line.north().imports().importFile(exported).file();
      assertThat(
              line.north()
                  .imports()
                  .reviewImport(new ImportQuery(file, List.of(), null, null))
                  .items())
          .map(each -> requireNonNull(each.declare()).broad())
          .containsExactly(true, true, true);
    }
  }

  @Test
  void deletedRowIsMissingAlthoughOtherRowsCannotBeDeclared(@TempDir Path folder) throws Exception {
    String headings = "call sign,category,date,start (UTC),end (UTC),from,to,level\n";
    String row = "%s,transit,DAY,%s:00,%<s:20,47.3N 8E,47.3N 9E,FL200\n";
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      declare(
          line,
          review(
              line,
              headings
                  + row.formatted("A1", "07")
                  + row.formatted("A1", "08")
                  + row.formatted("B2", "09")));

      ImportReview next =
          review(
              line,
              headings
                  + (row.formatted("A1", "08") + row.formatted("C3", "10"))
                      .replace("FL200", "high"));

      assertThat(next.items())
          .filteredOn(item -> requireNonNull(item.row()).change() == MISSING)
          .map(item -> item.label() + " " + String.valueOf(item.from()).substring(11, 13))
          .containsExactlyInAnyOrder("A1 07", "B2 09");
    }
  }

  @Test
  void importStaysBroadWhenItsSheetGainsOrLosesAColumn(@TempDir Path folder) throws Exception {
    String sheet =
        """
        ref,call sign,category,date,start (UTC),end (UTC),from,to,level%s
        %s,RLF%2$s,transit,DAY,0%2$s:07,0%2$s:27,47.3N 8E,47.3N 9E,FL200%s
        """;
    try (TwoNodes line = new TwoNodes(folder)) {
      line.northDisclosure = Disclosure.BROAD;
      line.start().agreeOnTerms();
      String file =
          line.north()
              .imports()
              .importFile(sheet.formatted("", 1, "").replace("DAY", day.toString()).getBytes(UTF_8))
              .file();
      assertThat(
              ImportItem.countFlights(
                  line.north()
                      .imports()
                      .reviewImport(new ImportQuery(file, null, null, null))
                      .items()))
          .as("at a party whose default is broad")
          .isEqualTo(new FlightCounts(0, 1));

      declare(line, review(line, sheet.formatted("", 1, ""), "disclosure=broad"));
      declare(line, review(line, sheet.formatted(",crew", 2, ",A")));

      ImportReview exact = review(line, sheet.formatted(",fuel", 3, ",9"), "disclosure=exact");
      assertThat(requireNonNull(exact.spreadsheet()).flights()).isEqualTo(new FlightCounts(1, 0));
      ImportReview next = review(line, sheet.formatted(",pax", 3, ",9"));
      assertThat(requireNonNull(next.spreadsheet()).flights()).isEqualTo(new FlightCounts(1, 0));

      declare(line, review(line, sheet.formatted(",disclosure", 4, ",broad")));
      ImportReview last = review(line, sheet.formatted(",cargo", 5, ",A"));
      assertThat(requireNonNull(last.spreadsheet()).flights()).isEqualTo(new FlightCounts(0, 1));
      declare(line, last);
      assertThat(line.south().notices().notices(false))
          .hasSize(4)
          .allMatch(each -> each.broad() != null);
    }
  }

  @Test
  void sheetDeclaresNothingTwiceAndItsExportImportsUnchanged(@TempDir Path folder)
      throws Exception {
    try (TwoNodes line = new TwoNodes(folder).start().agreeOnTerms()) {
      assertAnswersAreRemembered(line);
      assertOnlyThePageShowsUnreadCellsAndNeedsTheirDismissal(line);
      assertSavedUnitYieldsToTheTitle(line);
      assertPlaceWithItsCountryIsRead(line);
      assertRowThatTheNodeRefusesIsNotPreselected(line);
      assertTimetableNeedsTwoAnswers(line);
      assertLocalTimesOfSeveralCountriesAreQuestioned(line);
      assertOnlyThePageQuotesARemark(line);
      ImportReview first = review(line, PLAN);
      assertThat(changes(first)).containsExactly(NEW, NEW, NEW);
      declare(line, first);
      declare(line, first);
      for (FlightViews.Notice each : line.south().notices().notices(false)) {
        assertSucceeded(
            line.south().submit(new NoticeRequest.Shift(each.entity(), 1_000L, 120L, null)));
      }
      awaitRecorded(line);
      line.stop(TwoNodes.SOUTH);
      line.start(TwoNodes.SOUTH);
      assertThat(changes(review(line, PLAN))).containsExactly(UNCHANGED, UNCHANGED, UNCHANGED);
      ImportReview exported = review(line, line.south().imports().exportDay("all"));
      assertThat(changes(exported)).containsExactly(UNCHANGED, UNCHANGED, UNCHANGED);
      assertThat(exported.items().toString()).contains("label==1+1", "FL210", "T09:02:00Z");

      ImportReview changed =
          review(line, PLAN.replace("FL100", "FL120").replaceAll("3,RLF23.*", ""));
      assertThat(changes(changed)).containsExactly(UNCHANGED, CHANGED, MISSING);
      // Neither the row that undoes a move nor the missing flight is preselected.
      assertThat(requireNonNull(changed.spreadsheet()).preselected()).isEmpty();
      List<String> ticked = List.of(changed.items().get(1).key());
      assertSucceeded(
          line.south().submit(new NoticeRequest.DeclareImported(changed.file(), ticked)));
      awaitRecorded(line);
      assertThat(line.south().notices().notices(false))
          .extracting(FlightViews.Notice::version)
          .containsExactlyInAnyOrder(2, 2, 3);

      String otherSheet = PLAN.replace("RLF21", "MED7").replace("47N 8E,", "46.5N 8E,");
      assertThat(changes(review(line, otherSheet))).startsWith(NEW).endsWith(MISSING);
      String cancelled =
          PLAN.replace("Aboard", "Action")
              .replaceFirst("PASSENGER", "cancel")
              .replace("PASSENGER", "");
      declare(line, review(line, cancelled));
      assertThat(line.south().notices().notices(false))
          .extracting(FlightViews.Notice::label)
          .containsExactlyInAnyOrder("=1+1", "RLF23");
      assertFlightsEnteredByHandImportUnchanged(line);
    }
    assertNoFileContains(folder, "PASSENGER");
  }

  private void assertFlightsEnteredByHandImportUnchanged(TwoNodes line) {
    List<String> points = List.of("46.6 N 7.6 E", "46.9 N 8.1 E", "46.7 N 8.6 E");
    String start = day + "T12:00Z";
    String end = day + "T12:30Z";
    for (String level : List.of("FL150", "9000 ft AMSL")) {
      var route = new NoticeRequest.Route(points, level, null, null, start, end, null);
      assertSucceeded(
          line.south()
              .submit(NoticeRequest.Declare.builder("transit").label(level).route(route).build()));
    }
    List<NoticeRequest.Volume> areas =
        List.of(
            new NoticeRequest.Volume(points, null, "FL200", "FL210", start, end, null),
            new NoticeRequest.Volume(
                List.of("47.4 N 8 E"), "4 NM", "FL230", "FL240", end, day + "T13:00Z", null));
    assertSucceeded(
        line.south()
            .submit(
                NoticeRequest.Declare.builder("transit").label("AREAS").volumes(areas).build()));
    awaitRecorded(line);

    byte[] export = line.south().imports().exportDay("all");
    assertThat(changes(review(line, export))).hasSize(5).containsOnly(UNCHANGED);

    // Another party has none of these flights, so its review shows what each row would declare.
    String id = line.north().imports().importFile(export).file();
    Map<String, NoticeRequest.Declare> rows = new HashMap<>();
    line.north()
        .imports()
        .reviewImport(new ImportQuery(id, null, null, null))
        .items()
        .forEach(item -> rows.put(item.label(), requireNonNull(item.declare())));
    NoticeRequest.Route path = requireNonNull(requireNonNull(rows.get("FL150")).route());
    assertThat(path.points())
        .map(INPUT::position)
        .isEqualTo(points.stream().map(INPUT::position).toList());
    assertThat(List.of(path.floor(), path.start(), path.end()))
        .containsExactly("FL150", day + "T12:00:00Z", day + "T12:30:00Z");
    NoticeRequest.Route low = requireNonNull(requireNonNull(rows.get("9000 ft AMSL")).route());
    assertThat(low.points()).isEqualTo(path.points());
    assertThat(List.of(low.floor(), low.ceiling())).containsOnly("9000 ft AMSL");
    for (FlightViews.Notice notice : line.south().notices().notices(false)) {
      if ("AREAS".equals(notice.label())) {
        notice
            .volumes()
            .forEach(each -> assertEncloses(requireNonNull(rows.get(notice.label())), each));
      }
    }
  }

  private void assertEncloses(NoticeRequest.Declare row, FlightViews.Volume volume) {
    for (String corner : FieldReader.toExactRequestVolume(volume).outline()) {
      assertThat(row.volumes())
          .anyMatch(each ->
              INPUT.footprint(each.outline(), each.radius()).contains(INPUT.position(corner))
                  && INPUT.height(each.floor()).value() <= volume.band().floor()
                  && INPUT.height(each.ceiling()).value() >= volume.band().ceiling()
                  && !Instant.parse(each.start()).isAfter(volume.start())
                  && !Instant.parse(each.end()).isBefore(volume.end()));
    }
  }

  private void assertAnswersAreRemembered(TwoNodes line) {
    String local = PLAN.replace(" (UTC)", "").replace("DAY", "04/03/2090");
    review(line, local, "date-order=DMY", "zone=+03:00");
    assertThat(review(line, local + "\n").items().getFirst().from())
        .hasToString("2090-03-04T03:30:00Z");
  }

  private void assertOnlyThePageShowsUnreadCellsAndNeedsTheirDismissal(TwoNodes line) {
    String plan = PLAN.replace("Aboard", "Crew");
    ImportReview review = review(line, plan);
    assertThat(requireNonNull(review.spreadsheet()).preselected()).hasSize(3);
    assertThat(review.toString()).contains("Crew").doesNotContain("PASSENGER");
    var page =
        line.south().imports().displayImport(new ImportQuery(review.file(), null, null, null));
    assertThat(page.tables().toString()).contains("PASSENGER");
    assertThat(requireNonNull(page.review().spreadsheet()).preselected()).isEmpty();

    review(line, plan, "ignore=Crew");
    var next = new ImportQuery(review(line, plan + "\n").file(), null, null, null);
    var summary = requireNonNull(line.south().imports().displayImport(next).review().spreadsheet());
    assertThat(summary.preselected()).hasSize(3);
    assertThat(summary.notes().toString()).contains("ignore=Crew");
  }

  private void assertSavedUnitYieldsToTheTitle(TwoNodes line) {
    String plan = PLAN.replace("Aboard", "Pilot").replace("8500 ft AMSL", "2900");
    review(line, plan, "height-unit=ft", "height-reference=AMSL");
    String metric = plan.replace("Day plan", "Heights in metres");
    assertThat(requireNonNull(review(line, metric).spreadsheet()).questions())
        .extracting(SpreadsheetViews.ImportQuestion::setting)
        .containsExactly("height-unit");
    assertThat(review(line, metric, "height-unit=m").items().getFirst().heights())
        .hasToString("GND to 2900 m AMSL");
  }

  private void assertPlaceWithItsCountryIsRead(TwoNodes line) throws IOException {
    try (var in = requireNonNull(getClass().getResourceAsStream("country-name.csv"))) {
      String text = new String(in.readAllBytes(), UTF_8).replace("2031-09-17", "DAY");
      var item = review(line, text, "category-default=transit").items().getFirst();
      assertThat(item.faults()).isEmpty();
      assertThat(item.outlines().getFirst().getFirst()).isBetween(37_900_000_000L, 38_100_000_000L);
    }
  }

  private static List<String> questions(ImportReview review) {
    return requireNonNull(review.spreadsheet()).questions().stream()
        .map(SpreadsheetViews.ImportQuestion::setting)
        .toList();
  }

  private void assertTimetableNeedsTwoAnswers(TwoNodes line) {
    String timetable =
        """
        Flight No,Category,Date,ETD (UTC),ETA (UTC),Origin,Destination
        UN2,transit,DAY,06:00,07:00,HJJJ,HJMK
        UN3,transit,DAY,08:00,09:10,EGLL,CDG
        """;
    ImportReview first = review(line, timetable);
    assertThat(questions(first)).containsExactly("missing-values", "airports");
    assertThat(requireNonNull(first.spreadsheet()).questions().getLast().question().toString())
        .contains("HJJJ = Juba", "HJMK = Malakal", "EGLL = London Heathrow", "CDG = Charles");
    ImportReview answered =
        review(line, timetable, "missing-values=FL100-FL200, 5 NM", "airports=accept");
    assertThat(changes(answered)).containsExactly(NEW, NEW);
    assertThat(requireNonNull(answered.spreadsheet()).preselected()).hasSize(2);
    assertThat(questions(review(line, timetable + "\n"))).as("in another file").hasSize(2);
  }

  private void assertLocalTimesOfSeveralCountriesAreQuestioned(TwoNodes line) {
    String timetable =
        """
        Flight No,Category,Date,ETD (LT),ETA (LT),Origin,Destination,Floor,Ceiling
        UN1,transit,DAY,09:00,10:10,"HKJK, KE","HSSJ, SS",FL100,FL200
        """;
    assertThat(questions(review(line, timetable, "zone=Africa/Nairobi")))
        .containsExactly("local-times");
    assertThat(changes(review(line, timetable.replace("HSSJ, SS", "HKMO, KE"))))
        .containsExactly(NEW);
  }

  private void assertOnlyThePageQuotesARemark(TwoNodes line) {
    ImportReview review = review(line, PLAN.replace("Aboard", "Remarks"));
    assertThat(review.toString()).contains("remark in M3").doesNotContain("PASSENGER");
    var page =
        line.south().imports().displayImport(new ImportQuery(review.file(), null, null, null));
    assertThat(page.review().items().getFirst().notes().getFirst().toString())
        .contains("M3", "PASSENGER");
  }

  private void assertRowThatTheNodeRefusesIsNotPreselected(TwoNodes line) {
    ImportReview withoutTerrain = review(line, PLAN.replace("8500 ft AMSL", "500 ft AGL"));
    assertThat(withoutTerrain.items().getFirst().faults().toString()).contains("A3", "500 ft AGL");
    assertThat(requireNonNull(withoutTerrain.spreadsheet()).preselected()).hasSize(2);
  }

  private void assertNoFileContains(Path folder, String text) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file, ISO_8859_1).contains(text)).as("%s", file).isFalse();
      }
    }
  }
}
