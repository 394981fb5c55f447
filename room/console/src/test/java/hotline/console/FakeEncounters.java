package hotline.console;

import hotline.api.query.EncounterApi;
import hotline.api.view.traffic.EncounterViews.EncounterAdvice;
import hotline.api.view.traffic.EncounterViews.EncounterAircraft;
import hotline.api.view.traffic.EncounterViews.EncounterCluster;
import hotline.api.view.traffic.EncounterViews.EncounterFinding;
import hotline.api.view.traffic.EncounterViews.EncounterKind;
import hotline.api.view.traffic.EncounterViews.EncounterLog;
import hotline.api.view.traffic.EncounterViews.EncounterPeriod;
import hotline.api.view.traffic.EncounterViews.EncounterPlace;
import hotline.api.view.traffic.EncounterViews.EncounterTimes;
import hotline.api.view.traffic.EncounterViews.EncounterTotals;
import hotline.api.view.traffic.EncounterViews.LoggedEncounter;
import hotline.text.BadInput;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Supplies a log with one alert, and one crossing whose tracks are no longer kept. */
final class FakeEncounters implements EncounterApi {
  @Override
  public EncounterLog encounterLog(
      String from, String to, String kind, boolean own, String cell, int offset, int limit) {
    if (from.equals("never")) {
      throw new BadInput("encounters.error.time", from);
    }
    var place = new EncounterPlace(47_000_000_000L, 8_000_000_000L);
    var aircraft =
        List.of(
            new EncounterAircraft("4b1805", "NOR2", true),
            new EncounterAircraft("004711", "SOU7", false));
    var alert =
        new LoggedEncounter(
            EncounterKind.ALERT,
            null,
            7,
            Samples.NOW.minusSeconds(600),
            aircraft,
            null,
            place,
            1_852_000L,
            null,
            List.of(EncounterFinding.INFRINGED),
            2,
            95L,
            List.of(new EncounterAdvice("NOR2", 1, "CLIMB", "FL210")),
            4L,
            true);
    var crossing =
        new LoggedEncounter(
            EncounterKind.CROSSING,
            null,
            1,
            Samples.NOW.minusSeconds(7_000),
            aircraft.subList(1, 2),
            "L1",
            place,
            null,
            null,
            List.of(),
            0,
            null,
            List.of(),
            null,
            false);
    var totals =
        new EncounterTotals(
            2,
            2,
            7_200,
            2,
            1,
            1,
            0,
            0L,
            new EncounterTimes(1, 95L, 95L, 95L),
            new EncounterTimes(1, 4L, 4L, 4L));
    return new EncounterLog(
        Samples.NOW.minusSeconds(7_200),
        Samples.NOW,
        totals,
        List.of(new EncounterPeriod(Samples.NOW.minusSeconds(7_200), Samples.NOW, 2, 7_200)),
        List.of(new EncounterCluster("1", place, 2)),
        List.of(alert, crossing),
        null,
        Samples.NOW.minusSeconds(3_600));
  }

  @Override
  public byte[] exportEncounters(String from, String to, String kind, boolean own, String cell) {
    return (from + "," + own).getBytes(StandardCharsets.UTF_8);
  }
}
