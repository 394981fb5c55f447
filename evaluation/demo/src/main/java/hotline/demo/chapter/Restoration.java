package hotline.demo.chapter;

import hotline.api.Reply;
import hotline.api.request.StatusRequest;
import hotline.api.view.PartyState;
import hotline.api.view.Views;
import hotline.casebook.guide.Caption;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.RoomElements;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Restores a suspended line: South offers a condition, and North accepts it. */
final class Restoration {
  static final String CONDITION_TEXT = "Only patrol flights, only in the east.";

  private static final long OFFER_VALIDITY_S = 600;

  private Restoration() {}

  /** Lifts the keep-out, restores the line, and shows the result. */
  static void play(DemoContext demo, TimedStop keepOut) {
    keepOut.lift();
    accept(demo, submitOffer(demo));
    demo.show(
        Caption.of("The line is open again, on a condition.", "South has lifted its keep-out.")
            .showing(DemoNames.NORTH, "/status")
            .pointingAt(DemoNames.NORTH, RoomElements.statusOf(DemoNames.SOUTH), "condition"));
  }

  /** Accepts an offer as North, and waits until both nodes show its effect. */
  static void accept(DemoContext demo, String offer) {
    demo.north()
        .submitUnlessDone(
            "accept the offer",
            new StatusRequest.Decide(offer, StatusRequest.Verb.ACCEPT, ""),
            () -> isInForceOnCondition(demo));
    awaitOffer(demo.south(), offer, "ACCEPTED");
    demo.north().await("both are in force on the condition", () -> isInForceOnCondition(demo));
    demo.narrate("North accepts: both are in force again, on that condition.", Tone.GOOD);
  }

  static boolean isInForceOnCondition(DemoContext demo) {
    return demo.parties().stream()
        .flatMap(side -> side.client().line().parties().stream())
        .allMatch(each -> each.state() == PartyState.IN_FORCE && each.condition() != null);
  }

  static String submitOffer(DemoContext demo) {
    Views.Condition condition =
        new Views.Condition(
            CONDITION_TEXT,
            List.of(new Views.Condition.Rule(DemoNames.PATROL_CATEGORY, DemoNames.CONDITION_ZONE)));
    Reply reply =
        demo.south()
            .submitOrFail(
                "offer to restore",
                new StatusRequest.Offer(condition, "We are ready to resume.", OFFER_VALIDITY_S));
    String id = Optional.ofNullable(reply.id()).orElseThrow();
    Views.Offer offer = awaitOffer(demo.north(), id, "OPEN");
    demo.narrate(
        "South offers to restore: \"%s\" (category %s in zone %s; lapses %s)"
            .formatted(
                CONDITION_TEXT,
                DemoNames.PATROL_CATEGORY,
                DemoNames.CONDITION_ZONE,
                QuantityText.formatTime(offer.lapses())));
    return id;
  }

  static Views.Offer awaitOffer(DemoParty observer, String id, String state) {
    return observer.await(
        observer.displayName() + " sees the offer " + state.toLowerCase(Locale.ROOT),
        () ->
            observer.client().restorationOffers().offers().stream()
                .filter(each -> each.id().equals(id) && each.state().name().equalsIgnoreCase(state))
                .findFirst());
  }
}
