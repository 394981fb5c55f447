package hotline.casebook.cases;

import hotline.api.query.ImportApi;
import hotline.api.view.FlightViews;
import hotline.casebook.play.CaseDescription;
import hotline.casebook.play.DutyRoom;
import hotline.casebook.play.OfficerTask;
import hotline.casebook.play.Scenario;
import hotline.casebook.play.ScenarioRun;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

final class Case11TwoCeilings implements Scenario {
  @Override
  public CaseDescription description() {
    return CaseDescription.preventable(
        "Two ceilings",
        """
        A NOTAM near MH17 gave two different ceilings.
        """,
        List.of("Dutch Safety Board, report of October 2015, Appendix W"),
        """
        South imports an invented NOTAM whose text ends at FL320 and whose field G) ends at FL530.
        It asks the NOTAM office, and declares the right ceiling.
        """,
        """
        The line cannot tell which ceiling is meant. It finds only flight levels in the text, and
        compares no height above ground.
        """);
  }

  @Override
  public String runAndSummarise(ScenarioRun run) {
    DutyRoom north = run.north();
    DutyRoom south = run.south();
    run.narrate("South imports a NOTAM that ends at FL320 in its text and at FL530 in field G).");
    ImportApi.ImportItem contradictory = importNotamWithCeiling(south, 530);
    List<String> warnings = contradictory.warnings().stream().map(Object::toString).toList();
    run.check(
        "The import warns, and names both ceilings.",
        warnings.stream().anyMatch(each -> each.contains("FL320") && each.contains("FL530")));
    ImportApi.ImportItem corrected = importNotamWithCeiling(south, 320);
    run.check("With one ceiling there is no warning.", corrected.warnings().isEmpty());

    run.narrate("The NOTAM office confirms: FL100 to FL320, 5 NM around Zurich, in an hour.");
    run.injectFaultBeforeMessageTo(north);
    run.performOfficerTask(
        new OfficerTask(
            "Declare that flight",
            DutyRoom.ASSUMED_FORM_ENTRY_TIME,
            () -> !south.api().notices().notices(false).isEmpty()),
        () -> south.submitAndConfirm(Objects.requireNonNull(corrected.declare())));
    run.waitUntil("North had the flight", () -> !north.api().notices().notices(false).isEmpty());
    FlightViews.Band band = north.api().notices().notices(false).getFirst().band();
    run.check("North sees one band of heights, which includes FL320.", band.ceiling() >= 32_000);
    return "The import gives %d warning with both ceilings before anything is declared."
        .formatted(warnings.size());
  }

  private static ImportApi.ImportItem importNotamWithCeiling(DutyRoom room, int ceiling) {
    var time = DateTimeFormatter.ofPattern("uuMMddHHmm", Locale.ROOT).withZone(ZoneOffset.UTC);
    Instant start = room.currentTime().plus(Duration.ofHours(1));
    String notam =
        """
        A0001/26 NOTAMN
        Q) LSAS/QRTCA/IV/BO/W/100/%3$d/4727N00833E005
        A) LSAS B) %1$s C) %2$s
        E) TEMPORARY RESTRICTED AREA ACTIVE FM FL100 TO FL320.
        F) FL100 G) FL%3$d
        """
            .formatted(time.format(start), time.format(start.plusSeconds(3_600)), ceiling);
    String file = room.api().imports().importFile(notam.getBytes(StandardCharsets.UTF_8)).file();
    var query = new ImportApi.ImportQuery(file, List.of("category-default=transit"), null, null);
    return room.api().imports().reviewImport(query).items().getFirst();
  }
}
