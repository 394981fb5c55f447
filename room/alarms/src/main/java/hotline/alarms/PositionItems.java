package hotline.alarms;

import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.PositionViews;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.PositionViews.SharingLink;
import hotline.api.view.traffic.PositionViews.SharingState;
import hotline.api.view.traffic.TrafficViews;
import hotline.text.Sentence;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Creates the items for the alerts that rest on shared positions, and for missing positions. */
public final class PositionItems {
  private PositionItems() {}

  static List<TodoItem> of(RuleContext context) {
    PositionViews.SharedTraffic shared = context.api().positions().sharedTraffic();
    Duration timeOffset =
        shared.alerts().isEmpty() ? Duration.ZERO : FlightItems.recordingTimeOffset(context);
    return Stream.concat(
            shared.alerts().stream()
                .filter(each ->
                    ContactLossItems.isListed(each.state(), each.occurrence(), each.contactLost()))
                .map(each -> toItem(each, timeOffset)),
            shared.links().stream()
                .filter(PositionItems::needsAttention)
                .map(PositionItems::toItem))
        .toList();
  }

  private static TodoItem toItem(ReportedAlert alert, Duration timeOffset) {
    boolean past = alert.state() == AlertState.PAST;
    TrafficViews.ContactLoss loss = alert.contactLost();
    ItemKind ended = loss == null ? ItemKind.PAST_REPORTED_ALERT : ItemKind.REPORTED_CONTACT_LOST;
    // Each party has its own group, so that its reports cannot crowd out any other item.
    TodoItem item =
        TodoItem.of(
                past ? ended : ItemKind.REPORTED_ALERT,
                "reported-" + alert.party() + ":" + alert.id(),
                alert,
                title(alert))
            .withParty(alert.party())
            .withRaised(alert.raised())
            .withTime(past ? null : alert.begins().plus(timeOffset));
    if (alert.aircraft() == null && item.sounds()) {
      item = item.withRank(TodoItem.Rank.DUE);
    }
    return ContactLossItems.complete(item, alert.occurrence(), loss);
  }

  /** Returns the title of an alert, which names the party on whose report it rests. */
  public static Sentence title(ReportedAlert alert) {
    Sentence reported =
        reportedName(
            new TitleNames.Identifier(TitleNames.flightCode(alert.reference())), alert.party());
    TrafficViews.Aircraft aircraft = alert.aircraft();
    TrafficViews.ContactLoss loss = alert.contactLost();
    if (aircraft == null && ReportedAlert.KEEP_OUT.equals(alert.airspace())) {
      Sentence keepOut = Sentence.of("obstacle.keep-out.own");
      return switch (alert.state()) {
        case PREDICTED -> Sentence.of("proximity.strangers.predicted", reported);
        case CURRENT -> Sentence.of("proximity.strangers.current", reported);
        case PAST ->
            loss == null
                ? Sentence.of("proximity.past", keepOut)
                : Sentence.of("todo.contact-lost.area", reported, keepOut);
      };
    }
    if (aircraft == null) {
      var flight = new TitleNames.Identifier(String.valueOf(alert.airspace()));
      return switch (alert.state()) {
        case PREDICTED -> Sentence.of("positions.area.predicted", reported, flight);
        case CURRENT -> Sentence.of("positions.area.current", reported, flight);
        case PAST ->
            loss == null
                ? Sentence.of("todo.traffic.past", flight, reported)
                : Sentence.of("todo.contact-lost.area", reported, flight);
      };
    }
    var seen =
        new TitleNames.Identifier(Objects.requireNonNullElse(aircraft.callsign(), aircraft.id()));
    return FlightItems.title(alert.state(), loss, seen, reported);
  }

  static Sentence reportedName(TitleNames.Identifier flight, String party) {
    return Sentence.of("positions.aircraft", flight, TitleNames.party(party));
  }

  private static boolean needsAttention(SharingLink link) {
    return link.state() != SharingState.IDLE && link.state() != SharingState.RUNNING;
  }

  private static TodoItem toItem(SharingLink link) {
    Sentence title =
        Sentence.of(
            "positions.item",
            direction(link),
            Sentence.displayNameOf("positions.state", link.state()));
    if (link.state() == SharingState.INCOMPLETE && !link.droppedOut().isEmpty()) {
      title =
          Sentence.of(
              "positions.dropped-out",
              title,
              ContactLossItems.names(
                  link.droppedOut().stream().map(TitleNames::flightCode).toList()));
    }
    if (!link.endangered().isEmpty()) {
      title = Sentence.of("positions.endangered", title, ContactLossItems.names(link.endangered()));
    }
    // A change of the party's state alone does not sound again.
    Object stage = Objects.requireNonNullElse(link.missedSince(), link.state());
    TodoItem item =
        TodoItem.of(
                ItemKind.POSITIONS_MISSING,
                "positions-" + link.party() + ":" + link.outgoing() + stage,
                link,
                title)
            .withParty(link.party());
    return link.missedSince() == null ? item : item.withState(TodoItem.State.UNACCEPTED);
  }

  /** Names the direction of a link, as in "Positions from South". */
  public static Sentence direction(SharingLink link) {
    return Sentence.of(
        link.outgoing() ? "positions.to" : "positions.from", TitleNames.party(link.party()));
  }
}
