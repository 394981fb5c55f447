package hotline.console;

import hotline.airspace.Datum;
import hotline.api.request.NoticeRequest;
import hotline.api.request.RequestEnumParser;
import hotline.api.view.Certainty;
import hotline.api.view.ConflictState;
import hotline.api.view.Crossing;
import hotline.api.view.DisclosureDirection;
import hotline.api.view.FlightStage;
import hotline.api.view.FlightViews;
import hotline.api.view.LineMode;
import hotline.api.view.LineSort;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.api.view.MessageWay;
import hotline.api.view.MessagingViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.OfferState;
import hotline.api.view.PartyState;
import hotline.api.view.SignedBy;
import hotline.api.view.TermsState;
import hotline.api.view.TermsViews;
import hotline.api.view.Understood;
import hotline.api.view.Views;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Sample data for a line between North and South on one afternoon, as North sees it. */
public final class Samples {
  public static final Instant NOW = Instant.parse("2026-11-22T14:02:31Z");
  public static final String ROOT_HASH =
      "7a31c0de9f20b1e4a5c6d7e8f90112233445566778899aabbccddeeff0011223";
  private static final long NANODEGREES_PER_DEGREE = 1_000_000_000L;

  private Samples() {}

  public static Instant todayAt(String time) {
    return Instant.parse("2026-11-22T" + time + "Z");
  }

  public static String statementId(int number) {
    return String.format("%02x", number & 0xff).repeat(32);
  }

  public static String entityId(int number) {
    return String.format("%02x", number & 0xff).repeat(16);
  }

  static Views.PartyStatus partyInForce(String party, boolean own) {
    return new Views.PartyStatus(
        party,
        own,
        PartyState.IN_FORCE,
        Instant.parse("2026-11-01T00:00:00Z"),
        Instant.parse("2026-10-31T10:00:00Z"),
        null,
        "",
        statementId(own ? 1 : 2),
        true,
        own ? NOW : NOW.minusSeconds(3),
        List.of(),
        null,
        "+41 22 555 0142",
        NOW.minusSeconds(600));
  }

  public static FlightViews.Band bandInFeet(long floor, long ceiling) {
    String text = String.format(Locale.ROOT, "FL%03d–FL%03d", floor / 100, ceiling / 100);
    return new FlightViews.Band(Datum.STANDARD_PRESSURE, floor, ceiling, text);
  }

  static FlightViews.Place place(
      double lat, double lng, String from, long bearing, long nauticalMiles) {
    String text = String.format(Locale.ROOT, "%03d° %d.0 NM from %s", bearing, nauticalMiles, from);
    return new FlightViews.Place(
        Math.round(lat * NANODEGREES_PER_DEGREE),
        Math.round(lng * NANODEGREES_PER_DEGREE),
        text,
        from,
        bearing * 1_000,
        nauticalMiles * 1_852_000);
  }

  static MessagingViews.Delivery delivery(
      Instant sent, int completedSteps, @Nullable String answer) {
    List<Instant> times = new ArrayList<>();
    for (int i = 0; i < 7; i++) {
      times.add(i < completedSteps ? sent.plusSeconds(i < 5 ? i / 2 : i * 8L) : Instant.MIN);
    }
    return new MessagingViews.Delivery(
        sent,
        nullIfUnset(times.get(1)),
        nullIfUnset(times.get(2)),
        nullIfUnset(times.get(3)),
        nullIfUnset(times.get(4)),
        nullIfUnset(times.get(5)),
        nullIfUnset(times.get(6)),
        completedSteps > 5 ? "M. Okafor" : null,
        answer);
  }

  private static @Nullable Instant nullIfUnset(Instant time) {
    return time.equals(Instant.MIN) ? null : time;
  }

  public static MessagingViews.Message message(
      int number,
      String kind,
      String from,
      Instant sent,
      int completedSteps,
      @Nullable String text) {
    return message(number, kind, from, sent, sent, completedSteps, text);
  }

  /** Returns a message that was signed at the time {@code signed} of its sender's clock. */
  public static MessagingViews.Message message(
      int number,
      String kind,
      String from,
      Instant sent,
      Instant signed,
      int completedSteps,
      @Nullable String text) {
    boolean own = from.equals("north");
    boolean urgent = List.of("STOP", "DISTRESS", "WARNING", "LINE-CHECK").contains(kind);
    String alarm =
        own || kind.equals("TEXT") ? "NONE" : completedSteps > 5 ? "ACCEPTED" : "UNACCEPTED";
    return new MessagingViews.Message(
        statementId(number),
        RequestEnumParser.parse(MessageKind.class, kind),
        urgent,
        from,
        own,
        List.of(),
        signed,
        null,
        text,
        "en",
        null,
        null,
        List.of(),
        delivery(sent, completedSteps, null),
        List.of(),
        MessageAlarm.valueOf(alarm),
        false,
        urgent ? MessageWay.BOTH : MessageWay.RECORD,
        LineMode.LIVE,
        (long) number,
        SignedBy.NODE,
        null,
        Understood.NONE);
  }

  static FlightViews.Volume quadrilateralVolume(
      int item,
      double lat,
      double lng,
      double size,
      FlightViews.Band band,
      Instant start,
      Instant end) {
    List<Long> outline = new ArrayList<>();
    for (double[] corner :
        new double[][] {{0, 0}, {size, size / 4}, {size, size * 1.5}, {size / 5, size * 1.4}}) {
      outline.add(Math.round((lat + corner[0]) * NANODEGREES_PER_DEGREE));
      outline.add(Math.round((lng + corner[1]) * NANODEGREES_PER_DEGREE));
    }
    return new FlightViews.Volume(item, outline, null, band, start, end, null);
  }

  public static FlightViews.Notice notice(
      String reference,
      String party,
      String category,
      @Nullable String label,
      FlightViews.Band band,
      String start,
      String end,
      List<FlightViews.Volume> volumes,
      int conflicts) {
    int number = Integer.parseInt(reference.substring(2));
    boolean own = party.equals("north");
    long seconds = todayAt(start).getEpochSecond() - NOW.getEpochSecond();
    return new FlightViews.Notice(
        entityId(number),
        reference,
        party,
        own,
        own ? 3 : 1,
        seconds < 0 && todayAt(end).isAfter(NOW) ? NoticeStatus.ACTIVATED : NoticeStatus.ACCEPTED,
        category,
        label,
        band,
        todayAt(start),
        todayAt(end),
        seconds,
        seconds > 0 && seconds < 600,
        List.of(),
        volumes,
        List.of("478c04", "478c0c", "479aac"),
        conflicts,
        List.of(),
        delivery(todayAt("13:40:00"), own && number == 416 ? 2 : 5, null),
        LineMode.LIVE,
        List.of(),
        List.of(),
        null,
        null,
        seconds < 0 && todayAt(end).isAfter(NOW) ? FlightStage.AIRBORNE : FlightStage.ON_GROUND);
  }

  public static Crossing lateRiverCrossing(String words) {
    return new Crossing(
        "river",
        LineSort.LINE,
        true,
        todayAt("14:20:00"),
        600,
        240,
        true,
        Sentence.verbatim(words));
  }

  /** Returns a copy of the notice with one crossing of a boundary that the terms define. */
  public static FlightViews.Notice withRiverCrossing(FlightViews.Notice one) {
    return new FlightViews.Notice(
        one.entity(),
        one.reference(),
        one.party(),
        one.own(),
        one.version(),
        one.state(),
        one.category(),
        one.label(),
        one.band(),
        one.start(),
        one.end(),
        one.startsInSeconds(),
        one.late(),
        one.covered(),
        one.volumes(),
        one.cellTokens(),
        one.conflicts(),
        one.disputes(),
        one.delivery(),
        one.mode(),
        one.release(),
        List.of(lateRiverCrossing("crosses the river: 10 min notice required, 4 min given (late)")),
        null,
        null,
        one.phase());
  }

  static List<FlightViews.Notice> notices() {
    FlightViews.Band low = bandInFeet(18_000, 20_000);
    FlightViews.Band high = bandInFeet(19_000, 26_000);
    List<Long> hospital = List.of(46_900_000_000L, 7_900_000_000L);
    FlightViews.Band metres = new FlightViews.Band(Datum.W84, 0, 900_000, "0–900 m W84");
    return List.of(
        notice(
            "S-0287",
            "south",
            "refuelling",
            null,
            high,
            "13:50:00",
            "14:50:00",
            List.of(
                quadrilateralVolume(
                    0, 47.1, 8.6, 0.35, high, todayAt("13:50:00"), todayAt("14:50:00"))),
            1),
        notice(
            "N-0415",
            "north",
            "rescue",
            "REGA 7",
            metres,
            "14:10:00",
            "16:00:00",
            List.of(
                new FlightViews.Volume(
                    0,
                    hospital,
                    9_260_000L,
                    metres,
                    todayAt("14:10:00"),
                    todayAt("16:00:00"),
                    null)),
            0),
        notice(
            "N-0412",
            "north",
            "patrol",
            "DLH4YK",
            low,
            "14:20:00",
            "15:10:00",
            List.of(
                quadrilateralVolume(
                    0, 47.2, 8.2, 0.3, low, todayAt("14:20:00"), todayAt("14:45:00")),
                quadrilateralVolume(
                    1, 47.25, 8.5, 0.3, low, todayAt("14:45:00"), todayAt("15:10:00"))),
            1),
        notice("S-0288", "south", "survey", null, metres, "15:00:00", "17:00:00", List.of(), 0),
        notice(
            "N-0416",
            "north",
            "transit",
            "SWR61K",
            bandInFeet(28_000, 30_000),
            "15:05:00",
            "15:35:00",
            List.of(
                quadrilateralVolume(
                    0, 46.8, 8.9, 0.2, low, todayAt("15:05:00"), todayAt("15:35:00"))),
            0));
  }

  public static FlightViews.Conflict conflict(ConflictState state) {
    return new FlightViews.Conflict(
        "C-31",
        entityId(412),
        "N-0412",
        entityId(287),
        "S-0287",
        "south",
        Certainty.EXACT,
        state,
        "north",
        todayAt("14:20:00"),
        todayAt("14:50:00"),
        bandInFeet(19_000, 20_000),
        place(47.35, 8.66, "ZUE", 124, 11),
        todayAt("14:26:10"),
        3_704_000L,
        700L,
        statementId(91),
        true,
        null,
        false,
        null,
        false,
        false,
        null,
        null,
        List.of(),
        false,
        false,
        false);
  }

  static TermsViews.Terms terms(long number, String state, List<String> signedBy, String margin) {
    String hash = statementId((int) number + 100);
    return new TermsViews.Terms(
        hash,
        number,
        TermsState.valueOf(state),
        signedBy,
        SampleChannel.clauses(margin),
        List.of(
            new TermsViews.Terms.Zone(
                "z-alps",
                "Alpine zone",
                List.of(
                    46_700_000_000L,
                    8_000_000_000L,
                    46_700_000_000L,
                    9_200_000_000L,
                    47_300_000_000L,
                    9_200_000_000L,
                    47_300_000_000L,
                    8_000_000_000L),
                new TermsViews.Terms.ZoneMinima(926_000, 250, null, null))),
        List.of(place(47.46, 8.55, "ZUE", 0, 0), place(46.91, 7.50, "BER", 0, 0)),
        List.of("patrol", "rescue", "refuelling", "transit", "survey"),
        List.of("STOP", "DISTRESS", "WARNING", "LINE-CHECK", "QUERY", "TEXT"),
        9_260_000,
        1_000,
        null,
        null,
        null,
        null,
        List.of(
            new TermsViews.Terms.Seats("north", List.of("chair", "scribe")),
            new TermsViews.Terms.Seats("south", List.of("envoy"))),
        List.of(SampleProximity.agreedLine(bandInFeet(0, 24_500))),
        List.of("north", "south"),
        null);
  }

  public static Views.Offer offer() {
    return new Views.Offer(
        statementId(99),
        "south",
        false,
        new Views.Condition(
            "Only rescue flights in the Alpine zone, and patrol nowhere else.",
            List.of(new Views.Condition.Rule("rescue", "z-alps"))),
        "South returns to “in force” for rescue flights.",
        NOW.minusSeconds(200),
        NOW.plusSeconds(13_100),
        OfferState.OPEN,
        List.of(),
        new Views.Scope(null, null),
        null);
  }

  /** Returns the notice that results from a declaration. */
  static FlightViews.Notice declaredNotice(NoticeRequest.Declare notice) {
    FlightViews.Band band = bandInFeet(10_000, 12_000);
    return notice(
        "N-0417",
        "north",
        notice.category(),
        notice.label(),
        band,
        "14:40:00",
        "15:00:00",
        List.of(
            quadrilateralVolume(0, 47.0, 8.0, 0.1, band, todayAt("14:40:00"), todayAt("15:00:00"))),
        0);
  }

  static List<FlightViews.Disclosure> disclosures() {
    Instant at = todayAt("13:41:12");
    return List.of(
        new FlightViews.Disclosure(
            at,
            DisclosureDirection.GIVEN,
            "south",
            "S-0287, its own notice",
            2,
            1,
            statementId(70)),
        new FlightViews.Disclosure(
            at.plusSeconds(1),
            DisclosureDirection.RECEIVED,
            "south",
            "N-0412, our notice",
            1,
            0,
            statementId(71)));
  }
}
