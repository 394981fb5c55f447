package hotline.demo.chapter;

import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A constructed day of fighters, tankers, transports, helicopters and drones, which no aircraft of
 * the demo's sky flies. Each side declares the rows of its sheet, and one locked sortie. South's
 * crosses the orbit of North's, so these two conflict whatever the planners do.
 */
final class DemoDay {
  /** The minutes from now after which no sortie of the day flies. */
  static final int END_MIN = 600;

  static final String LOCKED_CALLSIGN = "SPOT1";

  /** The day begins after the flights of the other chapters, and their keep-out, have ended. */
  private static final Duration LEAD_TIME = Duration.ofMinutes(60);

  private static final LocalTime FIRST_START_IN_SHEETS = LocalTime.of(6, 0);
  private static final String ORBIT_LEGS =
      "LSGG [take off 1411 ft, 300 kt, rate 3000 ft/min]"
          + " to La Chaux-de-Fonds [FL140-160, stay 70 min, 8 NM] to LSGG [FL160, land 1411 ft]";
  private static final String CROSSING_LEGS =
      "LSMD [take off 1470 ft, 280 kt, rate 1500 ft/min] to La Chaux-de-Fonds [FL140]"
          + " to LSGG [land 1411 ft]";

  private final Instant start = Instant.now().truncatedTo(ChronoUnit.MINUTES).plus(LEAD_TIME);

  /** Declares North's sorties, and returns the one that is locked. */
  String declareNorth(DemoContext demo) {
    Instant takeOff = start.plus(Duration.ofMinutes(15));
    return declare(
        demo,
        demo.north(),
        Sorties.of(LOCKED_CALLSIGN, DemoNames.PATROL_CATEGORY, takeOff, ORBIT_LEGS));
  }

  /** Declares South's sorties, and returns the one that is locked. */
  String declareSouth(DemoContext demo) {
    Instant takeOff = start.plus(Duration.ofMinutes(50));
    return declare(
        demo,
        demo.south(),
        Sorties.of("CARGO60", DemoNames.TRANSIT_CATEGORY, takeOff, CROSSING_LEGS));
  }

  private String declare(DemoContext demo, DemoParty side, NoticeRequest.Declare locked) {
    List<NoticeRequest.Declare> sorties = new ArrayList<>(readSheet(side.party(), start));
    sorties.add(locked);
    NoticesChapter.declareRequests(demo, Map.of(side, sorties));
    String entity = side.awaitNoticeId(String.valueOf(locked.label()));
    side.submitOrFail("lock a flight", new PlanRequest.Lock(entity, true, true, true));
    return entity;
  }

  /** Returns the sorties of a party's sheet, shifted so that the day begins at {@code start}. */
  private static List<NoticeRequest.Declare> readSheet(String party, Instant start) {
    String name = "day-%s.csv".formatted(party);
    try (InputStream sheet = Objects.requireNonNull(DemoDay.class.getResourceAsStream(name))) {
      return new String(sheet.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .skip(1)
          .map(row -> toSortie(row, start))
          .toList();
    } catch (IOException e) {
      throw new DemoException("The demo's day is damaged. Rebuild or reinstall Hotline.", e);
    }
  }

  /** Converts a row with the columns call sign, category, date, start and route. */
  private static NoticeRequest.Declare toSortie(String row, Instant dayStart) {
    String[] cells = row.replace("\"", "").split(",", 5);
    LocalTime start = LocalTime.parse(cells[3].replace("Z", ""));
    Instant takeOff = dayStart.plus(Duration.between(FIRST_START_IN_SHEETS, start));
    return Sorties.of(cells[0], cells[1], takeOff, cells[4]);
  }
}
