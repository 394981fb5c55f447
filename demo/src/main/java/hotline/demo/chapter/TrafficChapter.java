package hotline.demo.chapter;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.AlertRequest;
import hotline.api.request.ProximityRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessagingViews;
import hotline.api.view.traffic.AlertViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.casebook.guide.Caption;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.DemoSky;
import hotline.demo.stage.SwissHours;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The chapter in which an undeclared aircraft of South converges on a flight of North. Both nodes
 * predict the loss of separation, North sends a WARNING, and South's aircraft climbs.
 */
public final class TrafficChapter implements Chapter {
  private static final String NORTH_CALLSIGN = "AFR1321";
  private static final String SOUTH_CALLSIGN = "VLG18KA";

  /** A node raises an alert up to 75 s before a loss of separation. */
  private static final Duration TIME_TO_LOSS = Duration.ofSeconds(76);

  private static final int ALERT_LEAD_MIN_S = 30;
  private static final int CLIMB_FT = 2_000;

  private final DemoSky sky;
  private final Map<String, Long> leadSByParty = new HashMap<>();
  private @Nullable Reply secondWarningReply;
  private String warningId = "";

  public TrafficChapter(DemoSky sky) {
    this.sky = sky;
  }

  @Override
  public String title() {
    return "Live traffic: predicting a loss of separation, and warning the other side";
  }

  @Override
  public void perform(DemoContext demo) {
    DemoEncounter flights =
        DemoEncounter.of(SwissHours.read(), NORTH_CALLSIGN, SOUTH_CALLSIGN, TIME_TO_LOSS);
    int northAircraft = sky.add(flights.north());
    int southAircraft = sky.add(flights.south());
    String flight = NoticesChapter.declareOne(demo, demo.north(), flights.north());
    // The area proximity warning would report the same aircraft a second time.
    switchProximityWarning(demo.north(), flight, false);
    Set<String> addresses =
        Set.of(Integer.toHexString(northAircraft), Integer.toHexString(southAircraft));
    long atNorth = awaitAlert(demo, demo.north(), addresses, flights.lossStart());
    long atSouth = awaitAlert(demo, demo.south(), addresses, flights.lossStart());
    narrateAdvice(demo, atNorth);
    demo.show(
        Caption.of(
                "An undeclared aircraft converges on %s. Both nodes predict the loss of separation %s s ahead."
                    .formatted(NORTH_CALLSIGN, Collections.min(leadSByParty.values())),
                "Each node watches its own surveillance feed, so it needs nothing from the other side"
                    + " to raise the alert. It also suggests manoeuvres.")
            .selecting(DemoNames.NORTH, "alert:" + atNorth)
            .selecting(DemoNames.SOUTH, "alert:" + atSouth));
    sendWarning(demo, atNorth);
    answerWarning(demo, atNorth);
    sky.changeLevel(southAircraft, CLIMB_FT);
    demo.parties().forEach(Housekeeping::acknowledgeTraffic);
    demo.show(
        Caption.of(
                "South acknowledges the WARNING, and its aircraft %s climbs out of the way."
                    .formatted(SOUTH_CALLSIGN),
                "North sees who acknowledged the WARNING, and when. The alert ends as soon as no"
                    + " loss of separation is predicted any more.")
            .selecting(DemoNames.NORTH, "alert:" + atNorth)
            .selecting(DemoNames.SOUTH, "alert:" + atSouth)
            .acknowledging());
    switchProximityWarning(demo.north(), flight, true);
  }

  private static void switchProximityWarning(DemoParty side, String flight, boolean on) {
    side.submitOrFail(
        "switch its area proximity warning",
        new ProximityRequest.Switch(null, flight, on, DemoNames.DUTY_POST, side.officerName()));
  }

  /** Waits until a side has an alert about the two aircraft, and returns the alert's number. */
  private long awaitAlert(
      DemoContext demo, DemoParty side, Set<String> addresses, Instant lossStart) {
    TrafficViews.Alert alert =
        side.await(
            side.displayName() + " predicts the loss of separation",
            () ->
                side.client().alerts().alerts(true).stream()
                    .filter(each ->
                        addresses.containsAll(List.of(each.first().id(), each.second().id())))
                    .findFirst());
    long leadS = Duration.between(alert.raised(), lossStart).toSeconds();
    leadSByParty.put(side.party(), leadS);
    demo.narrate(
        "%s tracks %s aircraft, and raises alert %s, %s s before the recorded loss of separation."
            .formatted(
                side.displayName(),
                side.client().traffic().trafficSummary().watched(),
                alert.number(),
                leadS),
        Tone.CARE);
    return alert.number();
  }

  private static AlertViews.Detail alertAtNorth(DemoContext demo, long number) {
    return demo.north().client().alerts().alert(number).orElseThrow();
  }

  private static void narrateAdvice(DemoContext demo, long number) {
    AlertViews.Detail detail = alertAtNorth(demo, number);
    demo.narrate(
        "The advice, which either or both aircraft can follow, checked against every other"
            + " aircraft and notice:");
    Table table = new Table("aircraft", "request", "effect", "side effects");
    for (AlertViews.Advice each :
        detail.coordinated().stream()
            .map(AlertViews.Coordinated::advice)
            .filter(Objects::nonNull)
            .toList()) {
      TrafficViews.Aircraft first = detail.alert().first();
      TrafficViews.Aircraft aircraft =
          each.aircraft().equals(first.id()) ? first : detail.alert().second();
      table.addRow(
          QuantityText.textOrDash(aircraft.callsign()),
          each.words().toString(),
          QuantityText.toLowerCaseWords(each.effect()),
          each.solvesWithoutSideEffects() ? "none found" : "some");
    }
    demo.printTable(table);
  }

  private void sendWarning(DemoContext demo, long number) {
    DemoParty north = demo.north();
    AlertRequest warn = new AlertRequest.Warn(number, DemoNames.DUTY_POST, north.officerName());
    north.submitUnlessDone(
        "warn of an alert",
        warn,
        () -> alertAtNorth(demo, number).alert().life().warning() != null);
    warningId = Objects.requireNonNull(alertAtNorth(demo, number).alert().life().warning());
    MessagingViews.Message received =
        demo.south()
            .awaitMessage("WARNING alarms", warningId, each -> each.alarm() != MessageAlarm.NONE);
    demo.narrate("North's officer presses WARNING on this alert, and South receives:", Tone.BAD);
    demo.addDetail(QuantityText.textOrDash(received.text()));
    secondWarningReply = north.client().submit(warn);
    demo.show(
        Caption.of(
                "North's officer sends a WARNING with one press.",
                "It gives the positions, levels and tracks of both aircraft, and sounds in South's"
                    + " room.")
            .selecting(DemoNames.SOUTH, "message:" + warningId));
  }

  private void answerWarning(DemoContext demo, long number) {
    DemoParty south = demo.south();
    south.acknowledge(warningId);
    AnswerWord word = south.message(warningId).orElseThrow().kind().validAnswers().getFirst();
    south.answer(warningId, word, "Ours is climbing.");
    demo.north()
        .await(
            "North sees the acknowledgement",
            () -> alertAtNorth(demo, number).alert().life().warningAccepted() != null);
    demo.narrate(
        "South's officer acknowledges it. North's alert shows this, and prevents a second WARNING.");
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    checks.recordCheck(
        demo.parties().stream()
            .allMatch(side -> leadSByParty.getOrDefault(side.party(), 0L) >= ALERT_LEAD_MIN_S),
        "each side predicted, at least "
            + ALERT_LEAD_MIN_S
            + " s ahead, a loss that an exhaustive search of the recording confirms");
    MessagingViews.Message warning =
        demo.south().awaitMessage("WARNING is recorded", warningId, each -> each.index() != null);
    checks.recordCheck(
        secondWarningReply != null
            && secondWarningReply.code().equals(RefusalCodes.ALERT_WARNED)
            && warning.delivery().accepted() != null
            && TimedStop.countOccurrencesInRecord(demo.south(), warningId) == 1,
        "one WARNING raised an alarm at the other side and was acknowledged; a second press sent"
            + " nothing");
  }
}
