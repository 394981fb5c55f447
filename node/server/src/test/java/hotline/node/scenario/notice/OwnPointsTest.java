package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.SOUTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.Reply;
import hotline.api.query.ImportApi.ImportItem;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.ImportApi.ImportReview;
import hotline.api.query.PointApi;
import hotline.api.query.PointApi.ListedPoint;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PointRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.SpreadsheetViews.ImportQuestion;
import hotline.api.view.SpreadsheetViews.RowChange;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import hotline.testkit.LiveFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Uses a party's own points on real nodes. Each test has its own names. */
@GateTest
class OwnPointsTest {
  private static TwoNodes line;
  private static LocalDate day;

  @BeforeAll
  static void startLine(@TempDir Path folder) throws IOException {
    day = LocalDate.ofInstant(TwoNodes.START, ZoneOffset.UTC).plusDays(2);
    line = new TwoNodes(folder).start().agreeOnTerms();
  }

  @AfterAll
  static void stopLine() throws IOException {
    line.close();
  }

  private static ImportReview review(String text, String... settings) {
    String id = line.north().imports().importFile(text.getBytes(UTF_8)).file();
    List<String> all =
        Stream.concat(Stream.of("category-default=transit"), Stream.of(settings)).toList();
    return line.north().imports().reviewImport(new ImportQuery(id, all, null, null));
  }

  private static String plan(
      String callSign, String from, String route, String to, LocalDate date) {
    return "(FPL-%s-IM-PC6/L-S/S-%s0800-N0120F090 %s-%s0030-DOF/%s)\n"
        .formatted(
            callSign,
            from,
            route,
            to,
            DateTimeFormatter.ofPattern("yyMMdd", Locale.ROOT).format(date));
  }

  private static List<String> questions(ImportReview review) {
    return requireNonNull(review.spreadsheet()).questions().stream()
        .map(ImportQuestion::setting)
        .toList();
  }

  private static String placeOf(ImportItem item) {
    return requireNonNull(item.row()).place();
  }

  private static void declare(ImportReview review) {
    List<String> keys = requireNonNull(review.spreadsheet()).preselected();
    assertSucceeded(line.north().submit(new NoticeRequest.DeclareImported(review.file(), keys)));
    line.waitUntil(() -> line.north().line().outbox().waiting() == 0, "the outbox is empty");
  }

  private static Reply load(String file, boolean replace) {
    return line.north().submit(new PointRequest.Load(file.getBytes(UTF_8), replace, null));
  }

  private static List<String> listed(String find) {
    return line.north().points().listedPoints(find, 0, 10).points().stream()
        .map(each -> each.name() + "=" + each.text())
        .toList();
  }

  private static String readBack(String place) {
    return line.north().fieldReader().describeTypedPosition(place).toString();
  }

  @Test
  void plansOfOneDayNeedNoAnswerOnTheNextDayOrAfterARestart() throws IOException {
    String outbound = plan("DAY1", "LSZB", "DCT WIL G5 FRI DCT", "LSGE", day);
    ImportReview first =
        review(
            outbound,
            "point-WIL=4711N00754E",
            "point-FRI=4647N00713E",
            "airway-WIL-G5-FRI=47.1N 7.7E to 46.9N 7.3E");
    assertThat(first.items().getFirst().notes().toString()).contains("from your answer");
    assertSucceeded(line.north().submit(new PointRequest.Remember(first.file(), null)));
    assertThat(review(outbound).items())
        .map(ImportItem::key)
        .containsExactly(first.items().getFirst().key());
    line.stop(NORTH);
    var _ = line.start(NORTH);

    ImportReview next =
        review(
            plan("DAY1", "LSZB", "DCT WIL G5 FRI DCT", "LSGE", day.plusDays(1))
                + plan("DAY2", "LSGE", "DCT FRI G5 WIL DCT", "LSZB", day.plusDays(1)));
    assertThat(questions(next)).isEmpty();
    assertThat(placeOf(next.items().getFirst()))
        .containsSubsequence("47.1833N", "47.1000N", "46.9000N");
    assertThat(placeOf(next.items().getLast()))
        .containsSubsequence("46.9000N", "47.1000N", "47.1833N");
    assertThat(next.items().getFirst().notes().toString())
        .containsPattern("WIL G5 FRI.*: from our points \\(remembered from an import, 20\\d\\d-")
        .contains("LSGE: from the airports");
    assertThat(questions(review(plan("DAY3", "LSZB", "DCT WIL G6 FRI DCT", "LSGE", day))))
        .as("another airway between known points")
        .containsExactly("airway-WIL-G6-FRI");
  }

  @Test
  void nameWithTwoPositionsIsAskedAboutUnlessOnlyOneIsInTheArea() {
    assertSucceeded(
        load(
            """
            name,lat,lon
            KONOL,46.98,7.68
            KONOL,-33.5,151.2
            BERSU,47.13,7.94
            BERSU,46.7,7.9
            ZRH,47.59,8.81
            Thun,46.9,7.9
            LSZB,46.913,7.498
            """,
            false));
    assertThat(readBack("KONOL")).contains("46°58.8");
    assertThat(readBack("LSZB")).as("both sources agree").contains("46°54.8");
    for (String name : List.of("BERSU", "ZRH", "Thun")) {
      assertThatThrownBy(() -> readBack(name)).hasMessageContainingAll("2 places", "our own point");
    }
    assertThat(
            questions(review(plan("TWO", "LSZB", "DCT KONOL DCT BERSU DCT THUN DCT", "LSZG", day))))
        .as("a flight plan never means a town")
        .containsExactly("point-BERSU");
    assertThat(readBack("Sion")).as("not Jerusalem").contains("46°1");
  }

  @Test
  void changingAPointMovesNoFlightAndNoOtherPartyLearnsItsName() throws IOException {
    assertSucceeded(line.north().submit(new PointRequest.Save("Hidden Pad", "47.0N 8.0E")));
    ImportReview sheet =
        review(
            "label,date,start,route\nPAD1,%s,10:00Z,\"LSZB [take off, 120 kt] to hidden-pad [FL090, land]\"\n"
                .formatted(day));
    assertThat(sheet.items().getFirst().notes().toString())
        .contains("Hidden Pad: from our points (typed in");
    declare(sheet);
    FlightViews.Notice before = flight("PAD1");
    assertThat(enteredText(before)).contains("hidden-pad");

    assertSucceeded(line.north().submit(new PointRequest.Save("Hidden Pad", "47.2N 8.3E")));
    assertThat(flight("PAD1").volumes()).isEqualTo(before.volumes());
    assertThat(enteredText(before))
        .as("what an amendment starts from")
        .contains("47°00.0'N 008°00.0'E")
        .startsWith("LSZB");
    line.awaitAllEntriesConfirmedAtSouth();
    LiveFolder.contents(line.dataFolder(SOUTH))
        .forEach((file, bytes) ->
            assertThat(
                    new String(bytes, ISO_8859_1)
                        .toLowerCase(Locale.ROOT)
                        .matches("(?s).*hidden.pad.*"))
                .as("%s", file)
                .isFalse());
  }

  @Test
  void sheetThatIsImportedAgainOffersTheCorrectedPointWithoutTickingIt() {
    assertSucceeded(line.north().submit(new PointRequest.Save("Camp", "47.0N 8.0E")));
    String sheet =
        """
        label,date,start,end,where,route,radius,floor,ceiling
        CAMP1,%s,13:00Z,,,"LSZB [take off, 120 kt] to Camp [FL090, land]",,,
        CAMP2,%<s,14:00Z,14:30Z,Camp,,8 NM,FL080,FL090
        CAMP3,%<s,15:00Z,15:30Z,,LSZB to Camp,,FL080,FL080
        CAMP4,%<s,16:00Z,16:30Z,Camp; 46.8N 8.0E; 46.8N 7.8E,,,FL080,FL090
        """
            .formatted(day.plusDays(1));
    declare(review(sheet));
    line.waitUntil(
        () -> line.north().notices().notices(false).toString().contains("CAMP4"), "all are listed");
    assertThat(review(sheet).items())
        .hasSize(4)
        .allMatch(item -> requireNonNull(item.row()).change() == RowChange.UNCHANGED);

    assertSucceeded(line.north().submit(new PointRequest.Save("Camp", "47.05N 8.05E")));
    ImportReview corrected = review(sheet);
    assertThat(corrected.items())
        .allMatch(item -> requireNonNull(item.row()).change() == RowChange.CHANGED)
        .allMatch(item -> item.warnings().toString().contains("has been corrected"));
    assertThat(requireNonNull(corrected.spreadsheet()).preselected()).isEmpty();
  }

  private static FlightViews.Notice flight(String label) {
    return line.north().notices().notices(false).stream()
        .filter(each -> label.equals(each.label()))
        .findFirst()
        .orElseThrow();
  }

  private static String enteredText(FlightViews.Notice flight) {
    return line.north()
        .notices()
        .enteredFlight(flight.entity(), flight.version())
        .orElseThrow()
        .where();
  }

  @Test
  void unusableRowIsNamedAndDoesNotHoldUpTheOthers() {
    assertSucceeded(
        load("Points of 2027\n\nIdent;Name;Lat;N/S;Lon;E/W\nFILEA;A, b;34,5;S;58,25;W\n", false));
    assertSucceeded(load("<gpx><wpt lat='47.5' lon='8.5'><name>FILEB</name></wpt></gpx>", false));
    assertSucceeded(load("name,lat,lon\nFILE\u00a0E,4.75E+01,-8.5E-01\n", false));
    assertThat(listed("file"))
        .containsExactly("FILE E=47.5 N 000.85 W", "FILEA=34.5 S 058.25 W", "FILEB=47.5 N 008.5 E");
    for (String row :
        List.of("FILED,95,8", "FILED,0,0", "FILED,47,5,8,5", "FILED,,", "47N008E,47,8")) {
      assertThat(load("name,lat,lon\nFILEC,47,8\n" + row, false).sentence().toString())
          .as(row)
          .contains("saved: 1.", "left out: 1. Line 3 (" + row.split(",", 2)[0] + "): ");
    }
    assertThat(load("name,lat,x1,lon,x2\nFILEC,46,30,8,30", true).done()).isFalse();
    assertThat(listed("FILE")).hasSize(4).contains("FILEC=47.0 N 008.0 E");
  }

  @Test
  void fullListSurvivesAnExportAndADamagedFileIsNotOverwritten(@TempDir Path folder)
      throws IOException {
    try (TwoNodes own = new TwoNodes(folder).start()) {
      String file =
          IntStream.range(0, PointApi.POINTS_MAX)
              .mapToObj(i -> "P%d,%d.%04d,8.5,\n".formatted(i, 30 + i / 10_000, i % 10_000))
              .collect(Collectors.joining("", "name,lat,lon,via\nP1 G5 P2,,,DCT\n", ""));
      assertSucceeded(own.north().submit(new PointRequest.Load(file.getBytes(UTF_8), null, null)));
      assertThat(own.north().submit(new PointRequest.Save("MORE", "47N 8E")).sentence().key())
          .isEqualTo("points.full");
      assertSucceeded(
          own.south()
              .submit(new PointRequest.Load(own.north().points().exportPoints(), null, null)));
      assertThat(own.south().points().listedPoints("", 0, 200_000).points())
          .map(ListedPoint::text)
          .hasSize(PointApi.POINTS_MAX + 1)
          .isEqualTo(
              own.north().points().listedPoints("", 0, 200_000).points().stream()
                  .map(ListedPoint::text)
                  .toList());

      own.stop(SOUTH);
      Path stored = Files.writeString(own.dataFolder(SOUTH).resolve("points.json"), "{}");
      var _ = own.start(SOUTH);
      assertThat(own.south().submit(new PointRequest.Remove("P1")).sentence().key())
          .isEqualTo("points.unreadable");
      assertThat(stored).hasContent("{}");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void damagedListSoundsAndNoNameBecomesATown(boolean isStillJson, @TempDir Path folder)
      throws IOException {
    try (var own = new TwoNodes(folder).start().agreeOnTerms()) {
      assertSucceeded(own.south().submit(new PointRequest.Save("BERN", "47.3N 7.2E")));
      own.stop(SOUTH);
      Path file = own.dataFolder(SOUTH).resolve("points.json");
      String intact = Files.readString(file);
      Files.writeString(
          file, isStillJson ? intact.replace("BERN", "BERO") : intact.substring(0, 50));
      var _ = own.start(SOUTH);

      assertThat(own.south().todo().todoItems())
          .anyMatch(each -> each.sounding() && each.title().toString().contains("points"));
      assertThat(
              own.south()
                  .submit(own.circleNotice("BERN", "5 NM", 10_000, 60))
                  .sentence()
                  .toString())
          .contains("may be one of our points");
      assertSucceeded(own.south().submit(own.circleNotice("Bern, CH", "5 NM", 10_000, 60)));
      assertSucceeded(own.south().submit(own.circleNotice("47.3N 7.2E", "5 NM", 20_000, 60)));

      Files.writeString(file, intact);
      assertThat(own.south().points().listedPoints("", 0, 10).count()).isOne();
      assertThat(own.south().line().troubles()).noneMatch(each -> each.code().contains("points"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"unreadable", "other-mode", "posts", "positions"})
  void otherDamagedFileThatChangesAnAnswerSounds(String name, @TempDir Path folder)
      throws IOException {
    try (var own = new TwoNodes(folder)) {
      Files.writeString(own.dataFolder(NORTH).resolve(name + ".json"), "{");
      assertThat(own.start().north().line().troubles())
          .anyMatch(each -> each.alarm() && each.code().equals("damaged-" + name));
    }
  }

  /** Reading a sortie reads the clock, so the readings of the clock count the work. */
  @Test
  void sheetIsReadAgainOnlyIfWhatItMeansCanHaveChanged() {
    int rowCount = 40;
    String sheet =
        IntStream.range(0, rowCount)
            .mapToObj(i ->
                "W%d,%s,12:%02dZ,\"LSZB [take off, 120 kt] to Work [FL090, land]\"\n"
                    .formatted(i, day, i))
            .collect(Collectors.joining("", "label,date,start,route\n", ""));
    assertSucceeded(line.north().submit(new PointRequest.Save("Work", "47.0N 8.0E")));
    var firstRow = new ImportQuery(review(sheet).file(), null, "#1", null);
    // Two steps cannot both pass midnight, when a sheet is read again.
    int fewest = Integer.MAX_VALUE;
    for (int step = 0; step < 2; step++) {
      line.advanceClockMinutes(2);
      fewest = Math.min(fewest, countClockReads(firstRow));
    }
    assertThat(fewest).isLessThan(rowCount);
    assertSucceeded(line.north().submit(new PointRequest.Save("Work", "47.1N 8.0E")));
    assertThat(countClockReads(firstRow)).isGreaterThan(rowCount);
    assertThat(
            requireNonNull(line.north().imports().reviewImport(firstRow).items().getFirst().row())
                .change())
        .isEqualTo(RowChange.NEW);
  }

  private static int countClockReads(ImportQuery query) {
    Thread caller = Thread.currentThread();
    var count = new AtomicInteger();
    line.onClockRead = () -> count.addAndGet(Thread.currentThread().equals(caller) ? 1 : 0);
    var _ = line.north().imports().reviewImport(query);
    line.onClockRead = () -> {};
    return count.get();
  }
}
