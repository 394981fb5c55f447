package hotline.demo.chapter;

import hotline.api.Reply;
import hotline.api.query.GuidanceApi.PilotInstruction;
import hotline.api.request.AlertRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.ProximityRequest;
import hotline.api.request.RecordRequest;
import hotline.api.request.StatusRequest;
import hotline.api.request.StripRequest;
import hotline.api.request.TrafficRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.api.view.SequencerState;
import hotline.api.view.StripViews;
import hotline.api.view.traffic.FeedState;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.DemoSky;
import java.util.ArrayList;
import java.util.List;

/**
 * Returns the line to its normal state between the parts of the story. Both the story and the
 * visitor can have changed that state. Nothing is submitted for what is already normal.
 */
public final class Housekeeping {
  private Housekeeping() {}

  /** Starts the sequencer and the feeds, and opens the line on both sides without a condition. */
  public static void reopenLine(DemoContext demo) {
    if (demo.north().client().line().record().sequencer() == SequencerState.STOPPED) {
      demo.north().submitOrFail("start its sequencer", new RecordRequest.Sequencer(true));
    }
    startFeeds(demo);
    for (DemoParty side : demo.parties()) {
      if (!isOpen(side, side)) {
        side.submitOrFail(
            "open the line", new StatusRequest.State(PartyState.IN_FORCE, null, null, "Open."));
        demo.narrate(side.displayName() + " opens the line again without a condition.");
        side.await(
            side.displayName() + "'s new status is known to the other side",
            () -> isOpen(demo.otherParty(side), side));
      }
    }
  }

  private static boolean isOpen(DemoParty observer, DemoParty side) {
    return observer.client().line().parties().stream()
        .filter(each -> each.party().equals(side.party()))
        .allMatch(each -> each.state() == PartyState.IN_FORCE && each.condition() == null);
  }

  static void startFeeds(DemoContext demo) {
    for (DemoParty side : demo.parties()) {
      if (side.client().traffic().feeds().stream()
          .anyMatch(feed -> feed.state() == FeedState.STOPPED)) {
        side.submitOrFail("start its feed", new TrafficRequest.RunFeed(DemoSky.FEED_NAME, true));
      }
    }
  }

  /** Waits until a side's node has matched a flight to its aircraft, and activates the flight. */
  static void activateWhenSeen(DemoParty side, String entity) {
    side.await(
        side.displayName() + " sees its aircraft",
        () ->
            side.client().ownAircraft().strips().stream()
                .anyMatch(strip ->
                    strip.state() == StripViews.StripState.AIRBORNE
                        && strip.flight() != null
                        && strip.flight().entity().equals(entity)));
    side.submitUnlessDone(
        "activate a flight",
        new NoticeRequest.ChangeState(entity, NoticeStatus.ACTIVATED),
        () -> Sorties.find(side, entity).state() == NoticeStatus.ACTIVATED);
  }

  /**
   * Ends a flight. The request is refused if the flight has already ended, which is as good.
   *
   * @param entity empty if the flight was never declared
   */
  static void endFlight(DemoParty side, String entity) {
    if (!entity.isEmpty()) {
      Reply _ = side.client().submit(new NoticeRequest.ChangeState(entity, NoticeStatus.ENDED));
    }
  }

  /**
   * Ends a flight and takes its aircraft out of the sky, where it would otherwise fly on without a
   * flight. The aircraft is released first, so that its loss does not sound.
   */
  static void endFlightAndAircraft(DemoSky sky, DemoParty side, String entity, String callsign) {
    endFlight(side, entity);
    List<Long> strips =
        side.client().ownAircraft().strips().stream()
            .filter(strip -> strip.name().equals(callsign) && strip.canBeReleased())
            .map(StripViews.AircraftStrip::number)
            .toList();
    if (!strips.isEmpty()) {
      Reply _ =
          side.client()
              .submit(new StripRequest.Release(strips, DemoNames.DUTY_POST, side.officerName()));
    }
    sky.remove(callsign);
  }

  /** Confirms that a side's pilots have been told of the changes to their flights. */
  static void tellPilots(DemoParty side) {
    List<String> ids =
        side.client().guidance().pilotInstructions().stream().map(PilotInstruction::id).toList();
    if (!ids.isEmpty()) {
      side.submitOrFail("tell its pilots", new NoticeRequest.ConfirmInstructions(ids));
    }
  }

  /** Switches off the warning that would report the aircraft of an alert a second time. */
  static void switchOffProximityWarning(DemoParty side, String flight) {
    side.submitOrFail(
        "switch off its area proximity warning",
        new ProximityRequest.Switch(null, flight, false, DemoNames.DUTY_POST, side.officerName()));
  }

  /** Acknowledges a side's traffic alerts and area proximity warnings. */
  static void acknowledgeTraffic(DemoParty side) {
    List<Long> alerts =
        side.client().alerts().alerts(false).stream().map(TrafficViews.Alert::number).toList();
    if (!alerts.isEmpty()) {
      side.submitOrFail(
          "acknowledge the alerts",
          new AlertRequest.Accept(alerts, DemoNames.DUTY_POST, side.officerName()));
    }
    for (ProximityViews.Warning each : side.client().proximity().proximityWarnings(false)) {
      // The request is refused if the warning has just ended, which is equally good.
      Reply _ =
          side.client()
              .submit(
                  new ProximityRequest.Acknowledge(
                      each.number(), null, DemoNames.DUTY_POST, side.officerName()));
    }
  }

  /**
   * Lifts a side's own STOP and DISTRESS messages, and acknowledges and answers the messages that
   * it has received. Returns true if there was nothing to do.
   */
  static boolean closeMessages(DemoParty side) {
    List<MessageRequest> requests = new ArrayList<>();
    for (MessagingViews.Message each : side.client().messages().openItems().messages()) {
      if (each.own() && each.kind().isInEffectUntilLifted()) {
        requests.add(new MessageRequest.Lift(each.id()));
      } else if (!each.own() && awaitsAnswer(each)) {
        requests.add(
            new MessageRequest.Answer(each.id(), each.kind().validAnswers().getFirst(), null));
      } else if (!each.own()
          && each.delivery().answered() == null
          && each.delivery().accepted() == null) {
        requests.add(new MessageRequest.Accept(each.id(), DemoNames.DUTY_POST, side.officerName()));
      }
    }
    // The caller repeats this until nothing is left, so a request that was overtaken does no harm.
    for (MessageRequest request : requests) {
      Reply _ = side.client().submit(request);
    }
    return requests.isEmpty();
  }

  private static boolean awaitsAnswer(MessagingViews.Message message) {
    return message.delivery().answered() == null
        && message.kind() != MessageKind.TEXT
        && message.understood().lifts() == null;
  }
}
