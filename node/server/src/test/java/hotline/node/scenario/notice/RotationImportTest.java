package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.NORTH;
import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static hotline.node.scenario.TwoNodes.position;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Cells;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.api.query.ImportApi.ImportItem;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.ImportApi.ImportReview;
import hotline.api.query.ReportApi;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PointRequest;
import hotline.api.request.PointRequest.AirfieldAnswer;
import hotline.api.view.EnteredSortie;
import hotline.api.view.FlightViews;
import hotline.api.view.SpreadsheetViews.ImportQuestion;
import hotline.api.view.SpreadsheetViews.RowChange;
import hotline.flight.Tolerances;
import hotline.line.terms.ReferencePoint;
import hotline.line.terms.Zone;
import hotline.node.scenario.TwoNodes;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests sheets that have one row for each leg, with the default tolerances. They are invented. */
@GateTest
class RotationImportTest {
  private static final String STRIPS =
      """
      name,latitude,longitude,elevation (ft)
      Depot,5.02,31.20,1500
      Camp,6.30,31.10,1400
      Clinic,6.90,32.60,1350
      Ferry,4.60,32.20,2000
      Millsite,4.30,30.30,2700
      Wellhead,5.10,29.10,2400
      """;
  private static final String HEADINGS =
      "call sign,category,date,start (UTC),end (UTC),from,to,level,action,remarks\n";
  private static final String FIRST = "A1,transit,2027-01-06,06:00,06:35,Depot,Camp,FL090,,\n";
  private static final String SECOND = "A1,transit,2027-01-06,07:00,07:40,Camp,Clinic,FL070,,\n";
  private static final String THIRD = "A1,transit,2027-01-06,08:10,09:10,Clinic,Depot,FL100,,\n";
  private static final String OTHER = "B2,transit,2027-01-06,10:00,10:30,Depot,Ferry,FL070,,\n";
  private static final String PLAN = HEADINGS + FIRST + SECOND + OTHER + THIRD;

  private TwoNodes line;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException {
    line = new TwoNodes(folder);
    line.tolerances = Tolerances.DEFAULT;
    line.start();
    List<Position> corners =
        List.of(position(3.5, 27), position(3.5, 35), position(12, 35), position(12, 27));
    var area = new Zone("area", "Area", Cells.covering(new Outline(corners), 10, 64), corners);
    line.agreeOnTerms(
        line.defaultTerms()
            .toDraft()
            .set(Zone.CLAUSE, List.of(area))
            .set(ReferencePoint.CLAUSE, List.of())
            .build());
  }

  @AfterEach
  void stop() throws IOException {
    line.close();
  }

  private byte[] sample(String name) throws IOException {
    try (var in = requireNonNull(getClass().getResourceAsStream("relief/" + name))) {
      return in.readAllBytes();
    }
  }

  private void loadStrips(AirfieldAnswer areAirfields) {
    load(STRIPS.getBytes(UTF_8), areAirfields);
  }

  private void load(byte[] list, AirfieldAnswer areAirfields) {
    assertSucceeded(line.north().submit(new PointRequest.Load(list, null, null, areAirfields)));
  }

  private ImportReview review(String text, String... settings) {
    return review(text.getBytes(UTF_8), settings);
  }

  private ImportReview review(byte[] file, String... settings) {
    String id = line.north().imports().importFile(file).file();
    return line.north().imports().reviewImport(new ImportQuery(id, List.of(settings), null, null));
  }

  private ImportReview export() {
    return review(line.north().imports().exportDay("all"));
  }

  /** Returns the call sign and the change of each item, with a plus if it is ticked. */
  private static String outcome(ImportReview review) {
    return String.join(
        ", ",
        review.items().stream()
            .map(it ->
                it.label()
                    + " "
                    + requireNonNull(it.row()).change()
                    + (it.row().preselected() ? "+" : ""))
            .toList());
  }

  private static void assertOutcome(ImportReview review, String expected) {
    assertThat(outcome(review))
        .as("%s", review.items().stream().map(it -> it.faults() + "" + it.warnings()).toList())
        .isEqualTo(expected);
  }

  private static List<String> questions(ImportReview review) {
    return requireNonNull(review.spreadsheet()).questions().stream()
        .map(ImportQuestion::setting)
        .toList();
  }

  private void declare(ImportReview review) {
    List<String> keys = requireNonNull(review.spreadsheet()).preselected();
    assertThat(keys).as("%s", review.items()).isNotEmpty();
    assertSucceeded(line.north().submit(new NoticeRequest.DeclareImported(review.file(), keys)));
    line.waitUntil(() -> line.north().line().outbox().waiting() == 0, "the outbox is empty");
  }

  private void declareByHand(String label, String where, String level, String start) {
    var route = new NoticeRequest.Route(List.of(where), level, null, null, start, null, "150 kt");
    assertSucceeded(
        line.north()
            .submit(NoticeRequest.Declare.builder("transit").label(label).route(route).build()));
  }

  /** Returns the times of the take-offs and landings of the flight that an item would declare. */
  private List<String> movements(ImportItem item) {
    var route = requireNonNull(requireNonNull(item.declare()).route());
    return requireNonNull(line.north().notices().readSortie(route, false).sortie()).legs().stream()
        .filter(leg ->
            leg.kind() == EnteredSortie.Kind.TAKE_OFF || leg.kind() == EnteredSortie.Kind.LANDING)
        .flatMap(leg -> Stream.of(leg.span().start(), leg.span().end()).distinct())
        .map(time -> time.toString().substring(11).replace(":00Z", ""))
        .toList();
  }

  @Test
  void reliefScheduleIsFourteenRotationsAfterTwoRoundsOfAnswers() throws IOException {
    load(sample("strips.csv"), AirfieldAnswer.YES);
    byte[] daily = sample("relief-daily.xlsx");
    assertThat(questions(review(daily))).containsExactly("zone", "category-default");
    assertThat(
            questions(review(daily, "zone=Africa/Juba", "category-default=transit", "ignore=FSA")))
        .isSubsetOf("local-times");
    ImportReview review = review(daily, "local-times=one-zone");

    assertThat(requireNonNull(review.spreadsheet()).preselected()).as(outcome(review)).hasSize(14);
    assertThat(review.items()).hasSize(14);
    assertThat(String.join(" ", movements(review.items().getFirst())))
        .isEqualTo("06:00 06:40 07:05 07:35 08:00 08:20 08:50 09:35 10:20 11:00");
    assertThat(review.items().stream().flatMap(item -> movements(item).stream()))
        .hasSize(2 * 68)
        .allMatch(time -> time.matches("\\d\\d:\\d[05]"));
    declare(review);

    byte[] weekly = sample("relief-weekly.xlsx");
    String[] answers = {
      "zone=Africa/Juba", "category-default=transit", "ignore=FSA", "local-times=one-zone"
    };
    assertThat(questions(review(weekly, answers))).containsExactly("date-default");
    for (ImportReview again :
        List.of(review(daily), export(), review(weekly, "date-default=2027-01-11"))) {
      assertThat(again.items())
          .map(it -> requireNonNull(it.row()).change())
          .hasSize(14)
          .containsOnly(RowChange.UNCHANGED);
    }
    ImportReview tuesday = review(weekly, "date-default=2027-01-12");
    assertThat(tuesday.items()).isEmpty();
    assertThat(requireNonNull(tuesday.spreadsheet()).notes().toString()).contains("2027-01-12: 68");
    assertThat(
            requireNonNull(review(weekly, "date-default=2027-01-13").spreadsheet()).preselected())
        .hasSize(14);
  }

  @Test
  void layoutIsAskedOnceWhetherItsRowsBeginOnTheGround() {
    loadStrips(AirfieldAnswer.NO);
    assertThat(questions(review(PLAN))).containsExactly("ends");
    assertOutcome(review(PLAN), "A1 INVALID, A1 INVALID, B2 INVALID, A1 INVALID");
    assertOutcome(review(PLAN, "ends=airborne"), "A1 NEW+, A1 NEW+, B2 NEW+, A1 NEW+");
    assertOutcome(review(PLAN, "ends=ground"), "A1 NEW+, B2 NEW+");

    ImportReview next = review(PLAN.replace("07:40", "07:41"));
    assertThat(movements(next.items().getFirst()))
        .containsExactly("06:00", "06:35", "07:00", "07:41", "08:10", "09:10");
    assertThat(movements(next.items().getLast())).containsExactly("10:00", "10:30");
    assertThat(review(PLAN, "legs=separate").items())
        .map(it -> movements(it).size())
        .containsExactly(2, 2, 2, 2);
  }

  @Test
  void revisedSheetAmendsItsRotationAndDropsNoLegInSilence() {
    loadStrips(AirfieldAnswer.YES);
    String faulty = PLAN.replace("FL070,,\nB2", "high,,\nB2");
    assertOutcome(review(faulty), "A1 NEW, A1 INVALID, B2 NEW+, A1 NEW");
    ImportReview remarked = review(PLAN.replace("FL100,,", "FL100,,and return"));
    assertOutcome(remarked, "A1 NEW, B2 NEW+");
    assertThat(remarked.items().getFirst().warnings().toString()).contains("J5");
    assertThat(
            requireNonNull(
                    review(PLAN.replace("FL100,,", "FL100,broad,")).items().getFirst().declare())
                .broad())
        .isTrue();
    assertOutcome(
        review(PLAN.replace("A1,transit,2027-01-06,08", "A1,transit,2027-01-07,08")),
        "A1 NEW+, B2 NEW+, A1 NEW+");
    declare(review(PLAN));

    assertOutcome(review(faulty), "A1 CHANGED, A1 INVALID, B2 UNCHANGED, A1 NEW");
    assertOutcome(review(PLAN.replace(SECOND, "")), "A1 CHANGED, B2 UNCHANGED, A1 NEW");
    assertOutcome(
        review(PLAN.replace("FL090,,", "FL090,cancel,")),
        "A1 UNCHANGED, A1 CHANGED+, B2 UNCHANGED");
    assertOutcome(review(HEADINGS + SECOND.replace(",,", ",cancel,")), "A1 CANCELLED");
    assertOutcome(
        review(PLAN.replaceAll("(A1.*),,", "$1,cancel,")),
        "A1 CANCELLED+, A1 UNCHANGED, B2 UNCHANGED, A1 UNCHANGED");
    assertOutcome(review(HEADINGS + "A1,,2027-01-06,,,,,,cancel,"), "A1 CANCELLED+");
    assertOutcome(review(HEADINGS + OTHER.replace(",,", ",cancel,")), "B2 CANCELLED+");
    assertOutcome(
        review(HEADINGS + OTHER.replace("10:00", "12:00").replace(",,", ",cancel,")),
        "B2 UNCHANGED");
    assertOutcome(
        review(PLAN + "A1,transit,2027-01-06,14:00,14:30,Millsite,Depot,FL070,,"),
        "A1 UNCHANGED, B2 UNCHANGED, A1 NEW+");

    String longer =
        PLAN.replace("FL100", "FL120") + "A1,transit,2027-01-06,09:30,10:00,Depot,Millsite,FL080,,";
    assertOutcome(review(longer), "A1 CHANGED+, B2 UNCHANGED");
    declare(review(longer));
    assertThat(line.north().notices().notices(false))
        .map(it -> it.label() + " " + it.version())
        .containsExactlyInAnyOrder("A1 2", "B2 1");
  }

  @Test
  void flightsThatWereDeclaredRowByRowWithoutTolerancesStaySo() throws IOException {
    line.tolerances = Tolerances.NONE;
    line.stop(NORTH);
    line.start(NORTH);
    loadStrips(AirfieldAnswer.NO);
    String sorties =
        "call sign,category,date,start,route\nC3,transit,2027-01-06,12:00Z,\"Millsite [FL080, 150 kt] to Wellhead\"";
    declare(review(PLAN, "ends=airborne"));
    declare(review(sorties));
    declareByHand("D4", "5N 31E to 6N 31E", "9000 ft AMSL", "2027-01-06T15:00Z");
    line.tolerances = Tolerances.DEFAULT;
    line.stop(NORTH);
    line.start(NORTH);
    declareByHand("E5", "5N 32E to 6N 32E to 6N 33E", "9000 ft AMSL", "2027-01-06T15:00Z");
    assertThat(questions(export())).isEmpty();
    assertThat(outcome(export()).split(", ")).hasSize(7).allMatch(it -> it.endsWith("UNCHANGED"));
    loadStrips(AirfieldAnswer.YES);

    assertOutcome(review(sorties), "C3 UNCHANGED");
    assertOutcome(review(PLAN), "A1 UNCHANGED, A1 UNCHANGED, B2 UNCHANGED, A1 UNCHANGED");
    assertThat(review(PLAN).items().getFirst().warnings().toString()).contains("without its climb");
    assertThat(outcome(export()).split(", ")).hasSize(7).allMatch(it -> it.endsWith("UNCHANGED"));
    assertOutcome(
        review(PLAN.replace(THIRD, "")), "A1 UNCHANGED, A1 UNCHANGED, B2 UNCHANGED, A1 MISSING");

    // Each leg is delayed into the period of the next, and must still amend its own flight.
    ImportReview later =
        review(
            PLAN.replace("07:00,07:40", "08:00,08:40")
                .replace("06:00,06:35", "07:00,07:35")
                .replace("08:10,09:10", "09:15,10:15"));
    List<String> flights =
        review(PLAN).items().stream().map(it -> requireNonNull(it.row()).flight()).toList();
    assertOutcome(later, "A1 CHANGED+, A1 CHANGED+, B2 UNCHANGED, A1 CHANGED+");
    assertThat(later.items()).map(it -> requireNonNull(it.row()).flight()).isEqualTo(flights);
    assertThat(movements(later.items().getFirst())).containsExactly("07:00", "07:35");
  }

  @Test
  void movedRouteWithTolerancesIsExportedAtItsOwnLevel() {
    String plan = HEADINGS + "A1,transit,2027-01-06,06:00,06:35,5N 31E,6N 31E,9000 ft AMSL,,";
    declare(review(plan));
    FlightViews.Notice flight = line.north().notices().notices(false).getFirst();
    assertSucceeded(
        line.north().submit(new NoticeRequest.Shift(flight.entity(), 1_000L, 120L, null)));

    assertOutcome(review(plan), "A1 UNCHANGED");
    assertOutcome(export(), "A1 UNCHANGED");
    assertThat(export().items().getFirst().heights().toString()).matches("10,?000 ft AMSL");
  }

  @Test
  void corridorReachesTheGroundNearItsAirfields() {
    loadStrips(AirfieldAnswer.YES);
    String plan =
        "call sign,category,date,start,end,from,to,radius,level\nA1,transit,2027-01-06,06:00Z,07:10Z,Depot,8N 31E,5 NM,FL100-FL200";
    assertThat(requireNonNull(review(plan).items().getFirst().declare()).volumes())
        .map(NoticeRequest.Volume::floor)
        .containsExactly("FL100", "GND");
    declare(review(plan));
    assertOutcome(export(), "A1 UNCHANGED");
  }

  @Test
  void sheetMissesOnlyItsOwnFlights() {
    loadStrips(AirfieldAnswer.YES);
    String ranges =
        """
        call sign,category,date,start,end,where,radius,floor,ceiling
        NORTH,transit,2027-01-06,06:00Z,10:00Z,5.55N 31.63E,5 NM,GND,FL120
        EAST,transit,2027-01-06,09:00Z,13:00Z,6.45N 32.40E,8 NM,GND,FL080
        """;
    declare(review(PLAN));
    assertOutcome(review(ranges), "NORTH NEW+, EAST NEW+");
    declare(review(ranges));
    assertOutcome(review(ranges.replaceAll("EAST.*", "")), "NORTH UNCHANGED, EAST MISSING");
    assertOutcome(review(PLAN.replace(OTHER, "")), "A1 UNCHANGED, B2 MISSING");
  }

  @Test
  void acceptedRemarksAreRememberedForTheLayout() {
    loadStrips(AirfieldAnswer.YES);
    String vaccines = HEADINGS + OTHER.replace(",,", ",,Vaccines");
    String water = HEADINGS + OTHER.replace(",,", ",,Water");
    assertOutcome(review(vaccines), "B2 NEW");
    assertOutcome(review(vaccines, "remarks=accept"), "B2 NEW+");
    assertOutcome(review(water), "B2 NEW");
    assertOutcome(review(water, "remarks=accept"), "B2 NEW+");
    assertOutcome(review(vaccines.replace("Vaccines", "VACCINES")), "B2 NEW+");
    assertOutcome(review(water, "remarks="), "B2 NEW");
  }

  @Test
  void repeatedDayDoesNotTickAnEmergency() {
    loadStrips(AirfieldAnswer.YES);
    declare(review(PLAN));
    declareByHand("MEDEVAC1", "Depot to Millsite", "FL080", "2027-01-06T11:00Z");
    line.setClock(Instant.parse("2027-01-06T11:40:00Z"));
    declareByHand("UNO901", "Depot to Camp", "FL090", "2027-01-06T12:00Z");

    String file =
        line.north()
            .reports()
            .repeatFlights(new ReportApi.RepeatQuery("2027-01-06", "2027-01-07", null))
            .file();
    ImportReview copies =
        line.north().imports().reviewImport(new ImportQuery(file, null, null, null));
    assertOutcome(copies, "A1 NEW+, B2 NEW+, MEDEVAC1 NEW, UNO901 NEW");
    declare(copies);
    assertOutcome(review(PLAN.replace("01-06", "01-07")), "A1 UNCHANGED, B2 UNCHANGED");
  }
}
