package hotline.demo.chapter;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.AlertRequest;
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
import hotline.demo.stage.FlightTracks;
import hotline.demo.stage.RoomElements;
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
 * predict the loss of separation, North sends a WARNING, and South's pilot follows the advice.
 */
public final class TrafficChapter implements Chapter {
  private static final String NORTH_CALLSIGN = "NOR52";
  private static final String SOUTH_CALLSIGN = "SOU67";
  private static final String ANSWER_TEXT = "We are passing the advice to our pilot.";

  /** The two recorded flights are also in the busy hour, so here they fly below all others. */
  private static final int LOWERED_BY_FT = 23_000;

  /** These aircraft are first predicted to lose separation about 62 s before they do. */
  private static final Duration TIME_TO_LOSS = Duration.ofSeconds(66);

  private static final int ALERT_LEAD_MIN_S = 30;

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
        DemoEncounter.of(SwissHours.read(), "AFR1321", "VLG18KA", TIME_TO_LOSS)
            .lowered(LOWERED_BY_FT, NORTH_CALLSIGN, SOUTH_CALLSIGN);
    // The aircraft with the lower address is the one that is advised to change its level.
    int southAircraft = sky.add(flights.south());
    int northAircraft = sky.add(flights.north());
    String flight = NoticesChapter.declareOne(demo, demo.north(), flights.north());
    Housekeeping.switchOffProximityWarning(demo.north(), flight);
    Set<String> addresses =
        Set.of(Integer.toHexString(northAircraft), Integer.toHexString(southAircraft));
    long atNorth = awaitAlert(demo, demo.north(), addresses, flights.lossStart());
    long atSouth = awaitAlert(demo, demo.south(), addresses, flights.lossStart());
    narrateAdvice(demo, atNorth);
    demo.show(
        Caption.of(
                "An undeclared aircraft converges on %s. Both nodes raise an alert %s s ahead."
                    .formatted(NORTH_CALLSIGN, Collections.min(leadSByParty.values())),
                "Each node watches its own surveillance feed, so it needs nothing from the other side"
                    + " to raise the alert. It also suggests manoeuvres.")
            .selecting(DemoNames.NORTH, "alert:" + atNorth)
            .selecting(DemoNames.SOUTH, "alert:" + atSouth)
            .pointingAt(
                DemoNames.NORTH, RoomElements.cardSelecting("alert:" + atNorth), NORTH_CALLSIGN));
    sendWarning(demo, atNorth);
    answerWarning(demo, atNorth);
    followAdvice(demo.south().client().alerts().alert(atSouth).orElseThrow(), southAircraft);
    demo.parties().forEach(Housekeeping::acknowledgeTraffic);
    demo.show(
        Caption.of(
                "South acknowledges the WARNING, and calls the pilot of %s."
                    .formatted(SOUTH_CALLSIGN),
                "North reads the answer: " + ANSWER_TEXT)
            .showing(DemoNames.NORTH, "/messages/" + warningId)
            .selecting(DemoNames.SOUTH, "alert:" + atSouth)
            .pointingAt(DemoNames.NORTH, RoomElements.MESSAGE_PANE + " .answer", ANSWER_TEXT));
    Housekeeping.endFlight(demo.north(), flight);
  }

  private void followAdvice(AlertViews.Detail alert, int address) {
    long nowUs = SwissHours.toEpochMicros(Instant.now());
    alert.coordinated().stream()
        .map(AlertViews.Coordinated::advice)
        .filter(Objects::nonNull)
        .filter(advice -> advice.aircraft().equals(Integer.toHexString(address)))
        .flatMap(advice -> FlightTracks.findInstruction(advice.words().toString()).stream())
        .forEach(instruction ->
            sky.changeTrack(address, track -> FlightTracks.following(track, instruction, nowUs)));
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
    demo.showPress(north, RoomElements.cardSelecting("alert:" + number) + " button", "Warn South");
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
            .selecting(DemoNames.SOUTH, "message:" + warningId)
            .pointingAt(DemoNames.SOUTH, RoomElements.messageCard(warningId), "WARNING"));
  }

  private void answerWarning(DemoContext demo, long number) {
    DemoParty south = demo.south();
    south.acknowledge(warningId);
    AnswerWord word = south.message(warningId).orElseThrow().kind().validAnswers().getFirst();
    south.answer(warningId, word, ANSWER_TEXT);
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
