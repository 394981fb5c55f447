package hotline.console;

import static hotline.console.EncounterFixture.with;
import static java.util.Objects.requireNonNull;

import hotline.api.query.GuidanceApi.PilotInstruction;
import hotline.api.view.AnswerWord;
import hotline.api.view.FlightViews;
import hotline.api.view.KeepOutViews;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.MessagingViews.PartyAnswer;
import hotline.api.view.NoticeStatus;
import hotline.api.view.StripViews;
import hotline.api.view.traffic.AlertAlarm;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.AlertViews;
import hotline.api.view.traffic.BackstopFinding;
import hotline.api.view.traffic.DangerOccurrence;
import hotline.api.view.traffic.PilotCall;
import hotline.api.view.traffic.PositionViews;
import hotline.api.view.traffic.PredictedMiss;
import hotline.api.view.traffic.PredictedMiss.MissThreat;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.TrafficViews.Aircraft;
import hotline.api.view.traffic.TrafficViews.Alert;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stages dangers for the aircraft NOR1 to NOR9 on a fake line. Each flies a flight with another
 * name, PATROL1 to PATROL9, and is one degree of longitude from the next.
 */
final class SampleDangers {
  static final List<String> LANGUAGES = List.of("en", "ru", "tr", "ar");
  static final String GENERATED_WARNING =
      "Two aircraft are predicted to lose separation at 08:01:05Z. One is at 208° 51.8 NM from"
          + " Zurich, FL380, track 290, 430 kt. The other is at 218° 60.8 NM from Zurich, FL380,"
          + " track 027, 470 kt. Is one yours? Say what it will do.";

  /** Makes a phrase as long as one that gives the traffic's direction and level. */
  private static final Map<String, String> TRAFFIC_DETAILS =
      Map.of(
          "en", "crossing left to right, 1000 feet above, descending",
          "ru", "пересекает слева направо, выше на 1000 футов, снижается",
          "tr", "soldan sağa doğru geçiyor, 1000 fit yukarıda, alçalıyor",
          "ar", "تعبر من اليسار إلى اليمين، أعلى بمقدار 1000 قدم، في هبوط");

  private static final String KEEP_OUT_ID = Samples.statementId(70);
  private static final Sentence KEEP_OUT_PLACE = Sentence.verbatim("010° 45 NM Tadmur");

  private final FakeLine line;
  private final String language;
  private int number = 100;

  SampleDangers(FakeLine line, String language) {
    this.line = line;
    this.language = language;
    line.alerts.clear();
    line.tracks = List.of();
    line.strips = List.of();
  }

  /**
   * Stages a STOP, three or four aircraft with a phrase each, and a random choice of further
   * dangers and messages.
   */
  void stageMix(long seed) {
    Random random = new Random(seed * 7_919 + 13);
    int stage = random.nextInt(4);
    Message stop = stop(61, stage == 0 ? 6 : 4);
    line.addMessage(stage == 1 ? answered(stop) : stop);
    boolean hasKeepOut = random.nextBoolean();
    if (hasKeepOut) {
      keepOut(random.nextBoolean());
    }
    int count = 3 + random.nextInt(2);
    for (int n = 1; n <= count; n++) {
      MissThreat threat =
          List.of(MissThreat.values()).get(random.nextInt(MissThreat.values().length));
      int kind = random.nextInt(4);
      if (kind == 0 && hasKeepOut) {
        entersKeepOut(n, random.nextBoolean());
      } else if (kind == 1) {
        reportedAlert(n, threat, 20 + random.nextInt(90));
      } else {
        var _ = alert(n, threat, 20 + random.nextInt(90), random.nextInt(3));
        if (random.nextInt(3) == 0) {
          warning(n, GENERATED_WARNING);
        }
      }
      addFurtherDanger(n, random);
    }
    if (random.nextInt(3) == 0) {
      danger(count + 1, StripViews.Concern.LOSS);
    }
    if (random.nextBoolean()) {
      line.addMessage(
          SampleMessages.withReplyDeadline(
              Samples.message(63, "QUERY", "south", Samples.NOW, 4, "Is your tanker airborne?"),
              Samples.NOW.plusSeconds(45)));
    }
  }

  private void addFurtherDanger(int n, Random random) {
    switch (random.nextInt(6)) {
      case 0 -> intruder(n);
      case 1 -> danger(n, StripViews.Concern.DEVIATION);
      case 2 -> danger(n, StripViews.Concern.EMERGENCY);
      case 3 -> {
        var _ = alert(n, MissThreat.CLOSE_PASS, 115, 0);
        intruder(n);
      }
      default -> {}
    }
  }

  static Message stop(int number, int completedSteps) {
    return Samples.message(
        number, "STOP", "south", Samples.NOW, completedSteps, "Stop all operations near Bern");
  }

  private static Message answered(Message message) {
    return SampleMessages.withAnswer(
        message, new PartyAnswer("north", AnswerWord.WILCO, null, Samples.NOW));
  }

  private static <T> List<T> append(List<T> list, T element) {
    return Stream.concat(list.stream(), Stream.of(element)).distinct().toList();
  }

  /** Returns an aircraft, which is given a track at the place of NORn. */
  private Aircraft aircraft(String callSign, int n, boolean own) {
    line.tracks =
        append(
            line.tracks,
            with(
                EncounterFixture.OURS,
                Map.of(
                    "id",
                    callSign,
                    "callsign",
                    callSign,
                    "lngNanodegrees",
                    (6 + n) * 1_000_000_000L + (own ? -100_000_000 : 100_000_000),
                    "trackDegrees",
                    own ? 90 : 270)));
    return new Aircraft(callSign, callSign, 38_000, own);
  }

  Aircraft ours(int n) {
    line.strips = append(line.strips, strip(n));
    return aircraft("NOR" + n, n, true);
  }

  private static StripViews.AircraftStrip strip(int n) {
    var flight =
        new StripViews.StripFlight(Samples.entityId(n), "PATROL" + n, NoticeStatus.ACTIVATED, 1);
    return with(
        SampleStrips.strip(n, StripViews.StripState.AIRBORNE, null),
        Map.of("name", "NOR" + n, "track", "NOR" + n, "flight", flight));
  }

  private PilotCall call(String callSign, int cautions) {
    Sentence traffic =
        Sentence.join(
            ", ",
            List.of(
                Sentence.of("say.traffic", 11, 13),
                Sentence.verbatim(requireNonNull(TRAFFIC_DETAILS.get(language)))));
    return new PilotCall(
        List.of(Sentence.of("traffic.advice.partial"), Sentence.of("traffic.advice.call"))
            .subList(0, cautions),
        Sentence.of("say.level", callSign, Sentence.of("say.now.descend", 370), traffic),
        Sentence.of("say.plain.descend", 370),
        null);
  }

  private static DangerOccurrence occurrence(String key, MissThreat threat, Instant at) {
    return new DangerOccurrence(
        key, null, null, null, null, new PredictedMiss(threat, at, 185_200, 100));
  }

  Alert alert(int n, MissThreat threat, int seconds, int cautions) {
    return alert(ours(n), aircraft("UNK" + (number + 1), n, false), threat, seconds, cautions);
  }

  /** Adds an alert in which each of this party's aircraft has a phrase. */
  Alert alert(Aircraft first, Aircraft second, MissThreat threat, int seconds, int cautions) {
    Instant at = Samples.todayAt("08:00:00").plusSeconds(seconds);
    number++;
    Alert alert =
        with(
            SampleTraffic.alert(
                number, "PREDICTED", "UNACCEPTED", occurrence("traffic:" + number, threat, at)),
            Map.of("first", first, "second", second, "closestApproach", at));
    AlertViews.Detail detail = SampleTraffic.alertDetail(alert);
    AlertViews.Coordinated sample = detail.coordinated().getLast();
    List<AlertViews.Coordinated> advice = new ArrayList<>();
    for (Aircraft each : Stream.of(first, second).filter(Aircraft::own).toList()) {
      var manoeuvre = with(requireNonNull(sample.advice()), Map.of("aircraft", each.id()));
      advice.add(
          with(
              sample,
              Map.of(
                  "aircraft", each.id(), "advice", manoeuvre, "call", call(each.id(), cautions))));
    }
    line.alertDetails.put(alert.number(), with(detail, Map.of("coordinated", advice)));
    line.alerts.add(alert);
    return alert;
  }

  void reportedAlert(int n, MissThreat threat, int seconds) {
    Instant at = Samples.todayAt("08:00:00").plusSeconds(seconds);
    PilotCall call = call("NOR" + n, 1);
    var alert =
        new PositionViews.ReportedAlert(
            n + ".1",
            AlertState.PREDICTED,
            "south",
            Samples.entityId(280 + n),
            "S-028" + n,
            ours(n),
            null,
            Samples.todayAt("07:59:30"),
            at.minusSeconds(15),
            null,
            call.manoeuvre(),
            at,
            null,
            null,
            occurrence("reported-south:" + n + ".1", threat, at),
            call);
    line.sharedTraffic =
        with(line.sharedTraffic, Map.of("alerts", append(line.sharedTraffic.alerts(), alert)));
  }

  /** Adds a finding of the backstop, which rests on the feeds unless a party is given. */
  void finding(int n, String traffic, @Nullable String party) {
    String name = ours(n).id();
    line.backstopFindings.add(
        new BackstopFinding(
            "backstop:" + ++number,
            party,
            name,
            name,
            traffic,
            traffic,
            Samples.NOW,
            Samples.NOW.plusSeconds(25),
            trafficCall(name),
            traffic.startsWith("NOR") ? trafficCall(traffic) : null,
            null));
  }

  private static Sentence trafficCall(String callSign) {
    return Sentence.of(
        "backstop.say",
        callSign,
        Sentence.of("backstop.say.clock", 2),
        Sentence.of("backstop.say.miles", 3),
        Sentence.of("backstop.say.same-level"));
  }

  /** Adds South's WARNING about the place of NORn. */
  void warning(int n, String text) {
    var place =
        new FlightViews.Place(
            46_912_000_000L, (6 + n) * 1_000_000_000L, "near Bern", null, null, null);
    line.addMessage(
        with(
            Samples.message(++number, "WARNING", "south", Samples.NOW, 4, text),
            Map.of("place", place, "band", Samples.bandInFeet(37_900, 38_100))));
  }

  /** Adds traffic in the airspace of the flight of NORn. */
  void intruder(int n) {
    var _ = ours(n);
    line.proximityWarnings.add(
        with(
            EncounterFixture.areaWarning(++number, 1),
            Map.of("entity", Samples.entityId(n), "label", "PATROL" + n)));
  }

  void danger(int n, StripViews.Concern concern) {
    var _ = ours(n);
    var danger =
        with(
            SampleStrips.attentionFor(concern).dangers().getFirst(),
            Map.of(
                "key",
                "aircraft-" + concern + ":" + n + ".1",
                "aircraft",
                strip(n),
                "proposal",
                concern == StripViews.Concern.LOSS
                    ? NoticeStatus.CONTINGENT
                    : NoticeStatus.NONCONFORMING));
    StripViews.Attention before = line.stripsNeedingAttention;
    line.stripsNeedingAttention =
        with(before, Map.of("party", "north", "dangers", append(before.dangers(), danger)));
  }

  /** Adds South's keep-out 4536. */
  void keepOut(boolean isAnswered) {
    Sentence where = Sentence.verbatim("010° true 45 NM from Tadmur, radius 8.6 NM");
    var area =
        new KeepOutViews.KeepOutArea(
            KeepOutViews.KeepOutShape.CIRCLE,
            List.of(47_000_000_000L, 8_000_000_000L),
            9_260_000L,
            Samples.bandInFeet(0, 15_000),
            Samples.NOW,
            Samples.NOW.plusSeconds(1_800),
            null,
            where,
            new KeepOutViews.KeepOutLabel(
                "4536", KEEP_OUT_PLACE, where, "GND–FL150", "47N 008E", "GND–FL150", null));
    Message plain = Samples.message(70, "STOP", "south", Samples.NOW, 4, "Keep out.");
    Message sent =
        with(plain, Map.of("understood", with(plain.understood(), Map.of("keepOut", area))));
    Message message = isAnswered ? answered(sent) : sent;
    line.addMessage(message);
    line.keepOuts.add(
        new KeepOutViews.KeepOut(
            KEEP_OUT_ID,
            "south",
            false,
            Samples.NOW,
            message,
            area,
            List.of(
                Samples.quadrilateralVolume(
                    0, 47, 8, 0.2, area.band(), area.start(), Samples.NOW.plusSeconds(1_800))),
            KeepOutViews.KeepOutPeriod.CURRENT,
            KeepOutViews.KeepOutCheck.CHECKED,
            null,
            List.of(),
            new KeepOutViews.KeepOutEffect(List.of(), List.of(), List.of(), List.of()),
            Sentence.EMPTY,
            false));
  }

  /** Warns that NORn is about to enter that keep-out. */
  void entersKeepOut(int n, boolean mustBeTold) {
    ProximityViews.Warning sample =
        SampleProximity.warning(++number, false, AlertState.PREDICTED, AlertAlarm.UNACCEPTED);
    Sentence name =
        Sentence.of("message.from", Sentence.of("keep-out.noun").followedBy("4536"), "South");
    line.proximityWarnings.add(
        with(
            sample,
            Map.of(
                "entity",
                KEEP_OUT_ID,
                "keepOut",
                true,
                "keepOutName",
                Sentence.of("keep-out.with-place", name, KEEP_OUT_PLACE),
                "aircraft",
                List.of(with(sample.aircraft().getFirst(), Map.of("aircraft", ours(n)))))));
    if (mustBeTold) {
      instruction(n);
    }
  }

  /** Adds the instruction for the pilot of NORn to stay out of that keep-out. */
  void instruction(int n) {
    Sentence words =
        Sentence.of(
            "say.effective",
            hotline.alarms.SpokenLevels.stayClearOf(line.keepOuts.getFirst().area().label()),
            Sentence.of("say.effective.now"),
            Sentence.of("say.effective.until", Samples.NOW.plusSeconds(1_800)));
    line.pilotInstructions.add(
        new PilotInstruction(
            n + "." + KEEP_OUT_ID,
            Samples.entityId(n),
            "PATROL" + n,
            words,
            KEEP_OUT_ID,
            false,
            Sentence.join(", ", List.of("PATROL" + n, words))));
  }
}
