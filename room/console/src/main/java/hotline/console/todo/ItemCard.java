package hotline.console.todo;

import hotline.alarms.MessageItems;
import hotline.api.query.CaseworkApi.WaitingItem;
import hotline.api.query.FlightAttentionApi;
import hotline.api.query.GuidanceApi;
import hotline.api.query.HealthApi.HealthCheck;
import hotline.api.query.ItemKind;
import hotline.api.query.TodoItem;
import hotline.api.view.BoundaryViews;
import hotline.api.view.CallViews;
import hotline.api.view.ConformanceViews;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.KeepOutViews;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.OpenItems;
import hotline.api.view.StripViews;
import hotline.api.view.Views;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.BackstopFinding;
import hotline.api.view.traffic.PositionViews;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.console.call.CallDescription;
import hotline.console.conflict.ConflictText;
import hotline.console.incident.WaitingCounts;
import hotline.console.message.MessageText;
import hotline.console.page.Format;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.console.page.Template;
import hotline.console.start.FirstSteps;
import hotline.console.traffic.AlertAdvice;
import hotline.console.traffic.TrafficText;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Renders the title and the body of each kind of to-do item. The list is on every page and in the
 * alarm stream, so an exception is confined to the item in which it occurs.
 */
public final class ItemCard {
  private static final System.Logger LOG = System.getLogger(ItemCard.class.getName());
  private static final int CAUSES_MAX = 16;

  /**
   * The failures already logged, by class and origin, because the list is rendered every second.
   */
  private static final Set<String> LOGGED_FAILURES = ConcurrentHashMap.newKeySet();

  private ItemCard() {}

  /** Returns the title. That of a message also states how far the message has progressed. */
  public static Html title(PageContext page, TodoItem item) {
    try {
      return switch (item.subject()) {
        case Message message when item.flood() == null -> messageTitle(page, message);
        case Conflict conflict -> new ConflictText(page, conflict).title();
        case GuidanceApi.InstructionGroup(var all)
            when all.size() == 1 && all.getFirst().keepOut() == null ->
            page.text("pilot.tell.name", Format.isolateValue(all.getFirst().name()));
        case CallViews.VoiceCall call ->
            new CallDescription(page, call).withMode(page.localise(item.title()));
        case null, default -> page.localise(DangerTitles.of(page, item));
      };
    } catch (RuntimeException e) {
      var _ = reportFailure(page, e);
      return plainTitle(page, item);
    }
  }

  /**
   * Returns whether an item may be folded into its title. An answer that is negative or has a text
   * is shown in full, because the officer who asked may have to act on it.
   */
  public static boolean fitsOneLine(TodoItem item) {
    return (item.isInformation() || item.kind() == ItemKind.ARRANGEMENT_FOR_PILOT)
        && !item.sounds()
        && !(item.subject() instanceof Message message
            && message.answers().stream()
                .anyMatch(each ->
                    each.word().isNegative() || (each.text() != null && !each.text().isBlank())));
  }

  /** Returns the title that the item's rule gave it, or an error message if even that fails. */
  public static Html plainTitle(PageContext page, TodoItem item) {
    try {
      return withErrorFallback(page, page.localise(item.title()));
    } catch (RuntimeException e) {
      return reportFailure(page, e);
    }
  }

  /**
   * Returns a message's title. A message that lifts a STOP must not read as "all clear" while
   * another STOP or DISTRESS of the same party is in effect.
   */
  private static Html messageTitle(PageContext page, Message message) {
    MessageText text = new MessageText(page, message);
    if (!text.isLifting() || message.own()) {
      return text.headlineWithSubject();
    }
    OpenItems open = page.api().fromMemory().messages().openItems();
    return Stream.concat(
            open.messages().stream(), open.floods().stream().map(OpenItems.Flood::newest))
        .filter(each -> each.kind().isInEffectUntilLifted() && each.from().equals(message.from()))
        .findFirst()
        .map(each ->
            page.text(
                "message.has-lifted.one", Format.party(each.from()), MessageItems.kindName(each)))
        .orElseGet(text::headline);
  }

  /**
   * Returns the explanation and the buttons. If they fail to render, the title and the button that
   * acknowledges the item are still displayed.
   */
  public static Html body(PageContext page, TodoItem item, AdviceMode advice) {
    try {
      return withErrorFallback(page, selectBody(page, item, advice));
    } catch (RuntimeException e) {
      return reportFailure(page, e);
    }
  }

  private static Html selectBody(PageContext page, TodoItem item, AdviceMode advice) {
    return switch (item.kind()) {
      case STOP, DISTRESS, WARNING, QUESTION, TEXT, OWN_MESSAGE, ANSWER -> {
        OpenItems.Flood flood = item.flood();
        yield flood != null
            ? Template.of("todo/flood", page, "flood", flood)
            : new Template(
                "todo/message",
                Map.of(
                    "page",
                    page,
                    "text",
                    new MessageText(page, item.subjectAs(Message.class)),
                    "advice",
                    advice));
      }
      case KEEP_OUT, KEEP_OUT_OVER ->
          new Template(
              "todo/keepOut",
              Map.of(
                  "page",
                  page,
                  "keepOut",
                  item.subjectAs(Object.class),
                  "quiet",
                  item.kind() == ItemKind.KEEP_OUT && item.rank() != TodoItem.Rank.STOP));
      case KEEP_OUTS_UNCHECKED -> page.text("keep-out.todo.too-many.why");
      case INCOMING_CALL, ACTIVE_CALL, ENDED_CALL ->
          Template.of(
              "call/card",
              page,
              "text",
              new CallDescription(page, item.subjectAs(CallViews.VoiceCall.class)));
      case PREDICTED_SEPARATION_LOSS, SEPARATION_LOSS, PAST_SEPARATION_LOSS, CONTACT_LOST ->
          Template.of("todo/traffic", page, "alerts", Card.alertsOf(item).toList());
      case PROXIMITY, PAST_PROXIMITY, PROXIMITY_CONTACT_LOST ->
          ofSubject(page, item, "todo/proximity", "warning");
      case BACKSTOP, PAST_BACKSTOP -> ofSubject(page, item, "todo/backstop", "finding");
      case CONFLICT, DISTANT_CONFLICT -> ofSubject(page, item, "todo/conflict", "conflict");
      case CROSSINGS -> ofSubject(page, item, "boundary/count", "count");
      case CROSSING_TO_US -> ofSubject(page, item, "boundary/crossing", "crossing");
      case LATE_CROSSING ->
          link(
              page,
              Html.empty(),
              page.noticeUrl(item.subjectAs(BoundaryViews.LateCrossing.class).entity()));
      case ARRANGEMENT_FOR_PILOT -> ofSubject(page, item, "arrangement/pilot", "reminder");
      case CONFLICT_BATCH -> Template.of("todo/conflicts", page);
      case OFF_PLAN_FLIGHT -> ofSubject(page, item, "todo/offPlan", "flight");
      case OWN_AIRCRAFT_LOST,
          OWN_AIRCRAFT_OFF_PLAN,
          OWN_AIRCRAFT_IN_OTHER_LEVELS,
          OWN_AIRCRAFT_OFF_ARRANGEMENT,
          OWN_AIRCRAFT_EMERGENCY,
          OWN_AIRCRAFT_ADVISORY ->
          ofSubject(page, item, "todo/ownAircraft", "danger");
      case OWN_AIRCRAFT_UNLOCATED ->
          link(page, page.text("todo.aircraft.unlocated.why"), "/traffic#tsh");
      case EXPECTED_LOSSES -> ofSubject(page, item, "todo/expectedLosses", "losses");
      case FLIGHT_STATE_DUE -> ofSubject(page, item, "todo/flightState", "strip");
      case BROAD_FLIGHT_DUE -> ofSubject(page, item, "todo/broadDue", "flight");
      case FORMATION_SPLIT -> {
        var formation = item.subjectAs(ConformanceViews.Formation.class);
        yield link(
            page, page.localise(formation.words()), page.noticeUrl(formation.entity()) + "#nc");
      }
      case FOLLOWED_FLIGHT, STEP_NOT_RECORDED ->
          ofSubject(page, item, "takeoff/followed", "flight");
      case LATE_FLIGHT -> ofSubject(page, item, "todo/late", "flight");
      case OWN_MEETING -> ofSubject(page, item, "todo/ownMeeting", "meeting");
      case TAKE_OFF_CHECK, TAKE_OFF_WAIT, TAKE_OFF_DUE, MISSED_START, NOT_ACTIVATED ->
          ofSubject(page, item, "takeoff/card", "flight");
      case OUT_OF_TIME_FLIGHT -> ofSubject(page, item, "todo/outOfTime", "flight");
      case PAST_FLIGHTS -> link(page, page.text("todo.past-flights.why"), "/flights/past");
      case PILOT_INSTRUCTION -> ofSubject(page, item, "todo/pilots", "group");
      case OWN_CONFLICT -> ofSubject(page, item, "todo/ownConflict", "conflict");
      case REPORTED_ALERT, PAST_REPORTED_ALERT, REPORTED_CONTACT_LOST ->
          Template.of(
              "todo/reported",
              page,
              "alert",
              AlertAdvice.advisedReportOf(
                  item.parts().stream()
                      .map(each -> each.subjectAs(PositionViews.ReportedAlert.class))
                      .toList()));
      case POSITIONS_MISSING ->
          link(
              page,
              page.text(
                  item.subjectAs(PositionViews.SharingLink.class).outgoing()
                      ? "positions.to.why"
                      : "positions.from.why"),
              "/traffic#ps");

      case UNSEEN_FLIGHTS -> ofSubject(page, item, "todo/coverage", "coverage");
      case UNRELIABLE_TRAFFIC -> ofSubject(page, item, "todo/unreliable", "traffic");
      case UNDECLARED_FLIGHT -> ofSubject(page, item, "todo/undeclared", "flight");
      case SUSPENSION, RESTORATION -> ofSubject(page, item, "todo/status", "party");
      case ANNOUNCED_SUSPENSION -> ofSubject(page, item, "todo/announced", "suspension");
      case OFFER -> ofSubject(page, item, "todo/offer", "offer");
      case WAITING_OFFER ->
          link(page, Format.userText(item.subjectAs(Views.Offer.class).words()), "/status");
      case UNRECORDED_SUSPENSION,
          UNRECORDED_STATUS,
          UNRECORDED_QUESTION,
          UNRECORDED_ANSWER,
          UNRECORDED_ENDED ->
          ofSubject(page, item, "todo/unrecorded", "unrecorded");
      case CASEWORK -> caseworkBody(page, item.subjectAs(WaitingItem.class));
      case NODE_WARNING -> warningBody(page, item.subjectAs(Views.Trouble.class));
      case URGENT_ONLY -> Template.of("todo/urgentOnly", page);
      case RECORD_STALLED ->
          link(
              page,
              page.text("todo.record.why", item.subjectAs(Views.Outbox.class).waiting()),
              "/record");
      case CHECK_FAILED, CHECK_PENDING ->
          Template.of(
              "todo/health",
              page,
              "problem",
              page.localise(item.subjectAs(HealthCheck.class).problem()));
      case RULE_FAILED -> page.text("todo.fault");
      case RULE_PENDING -> Html.empty();
      case NO_TERMS -> link(page, page.text("todo.no-terms.why"), FirstSteps.PATH);
      case NO_WATCH ->
          link(
              page.text(page.hasUrgentProfile() ? "desk.nobody" : "todo.no-watch.why"),
              "/watch",
              page.text("todo.take-watch"));
      case SIGN_IN_LAPSE ->
          SignInItem.awaitsAdministrator(page)
              ? page.text("access.unconfirmed")
              : link(SignInItem.explain(page), "/sign-in", page.text("todo.sign-in.again"));
      case SOUND_TEST_FAILED ->
          link(page.text("todo.deaf.why"), "/watch", page.text("todo.take-watch"));
      case NO_OWN_STATUS ->
          link(page.text("todo.no-status.why"), "/status#fs", page.text("todo.no-status.set"));
      case NO_OTHER_STATUS -> page.text("todo.no-status.other.why");
      case LINE_UNTESTED -> Template.of("todo/test", page, "sentence", page.text("todo.test.why"));
      case NO_FEED_CONFIGURED, NO_FEED_RUNNING ->
          link(page, page.text("todo.no-feed.why"), "/traffic");
    };
  }

  private static Html ofSubject(PageContext page, TodoItem item, String template, String name) {
    return Template.of(template, page, name, item.subjectAs(Object.class));
  }

  private static Html warningBody(PageContext page, Views.Trouble warning) {
    Html text = page.localise(warning.sentence());
    return switch (warning.id().kind()) {
      case NOT_REACHABLE -> Template.of("todo/gone", page, "warning", warning);
      case LINE_CHECK_OVERDUE -> Template.of("todo/test", page, "sentence", text);
      case BROKEN_PROMISE, DOUBLE_USED -> {
        // The full text names a file, which only an investigator needs. It begins with the party.
        String party = Format.party(warning.sentence().values().getFirst().toString());
        yield link(page, page.text("todo.misconduct.why", party), "/record#rt");
      }
      case SILENT_POST -> Template.of("watch/silentPost", page, "warning", warning);
      case NO_PAGE_LISTENS, HANDOVER_PENDING -> link(page, text, "/watch");
      case VOLUMES_LOST, AREAS_NOT_RENEWED -> link(page, text, "/flights");
      case AREAS_WITHOUT_END -> link(page, text, "/notices/import");
      case POINTS_UNREADABLE -> link(page, text, "/points");
      case FEED_FAULT, AIRCRAFT_DROPPED, CONFORMANCE_CROWDED, CONFORMANCE_FAILING, STRIPS_LOST ->
          link(page, text, "/traffic");
      case NOTICES_OUTSIDE -> {
        // The full text lists references, which the status page presents as flights.
        Object count = warning.sentence().values().getFirst();
        yield link(page, page.text("todo.notices-outside.why", count), "/status?show=flights#ou");
      }
      case NOT_ORDERED -> link(page, text, "/record");
      case SUSPENSION_UNDONE, SUSPENSION_REPEATED -> link(page, text, "/status");
      case OBSERVER -> link(page, text, "/terms");
      case OTHER_MODE -> link(page, text, "/messages");
      case UNREADABLE_STOP, UNREADABLE_DISTRESS, STOP_IN_OTHER_MODE ->
          Template.of("todo/unreadable", page, "warning", warning);
      default -> link(page, text, "/record#rt");
    };
  }

  private static Html caseworkBody(PageContext page, WaitingItem item) {
    String list = "/" + WaitingCounts.pageOf(item.kind());
    String address =
        switch (item.kind()) {
          case BREACH -> list + "#b-" + item.id();
          case INCIDENT, CASE -> list + "/" + item.reference();
          case TERMS, OFFER_ACCEPTED, OFFER_FAILED -> list;
        };
    String text = item.subject().replace('\n', ' ');
    return new Template(
        "incident/waiting", Map.of("page", page, "item", item, "text", text, "address", address));
  }

  private static Html link(PageContext page, Html sentence, String address) {
    return link(sentence, address, page.text("todo.show"));
  }

  private static Html link(Html sentence, String address, Html label) {
    return new Template(
        "todo/link", Map.of("sentence", sentence, "address", address, "label", label));
  }

  /**
   * Returns a whole item, as a card or a row. If that fails to render, a plain item takes its
   * place, which still sounds and can still be acknowledged.
   */
  public static Html render(PageContext page, TodoList list, TodoItem item, boolean card) {
    return render(page, list, Card.of(item), card, "");
  }

  /** Returns an item of the list beside a page; see {@link TodoLayout#pinOf} for {@code pin}. */
  public static Html render(PageContext page, TodoList list, Card entry, boolean card, String pin) {
    return orPlainItem(
        page,
        entry.item().withState(entry.state()),
        new Template(
            "todo/item",
            Map.of("page", page, "list", list, "entry", entry, "card", card, "pin", pin)));
  }

  static Html orPlainItem(PageContext page, TodoItem item, Html whole) {
    return new Html.WithFallback(
        whole,
        e ->
            new Template(
                "todo/failed",
                Map.of("page", page, "item", item, "problem", reportFailure(page, e))));
  }

  /** Returns the line that replaces the body of a conflict when it is a row. */
  public static Html conflictSummary(PageContext page, TodoItem item) {
    return withErrorFallback(page, ofSubject(page, item, "todo/conflictSummary", "conflict"));
  }

  /** Returns what is selected on the map when the item is pressed, or null. */
  public static @Nullable String selectionKey(TodoItem item) {
    return switch (item.subject()) {
      case Conflict conflict -> ConflictText.selectionKey(conflict);
      case TrafficViews.Alert alert when alert.state() != AlertState.PAST ->
          "alert:" + alert.number();
      case Message message
          when item.flood() == null
              && (message.place() != null || message.understood().keepOut() != null) ->
          "message:" + message.id();
      case KeepOutViews.KeepOut keepOut -> "message:" + keepOut.id();
      case FlightAttentionApi.OffPlanFlight flight -> "flight:" + flight.entity();
      case ConformanceViews.Flight flight -> "flight:" + flight.entity();
      case BackstopFinding finding when finding.collision() != null ->
          TrafficText.selectionKey(finding.ownTrack());
      case StripViews.AircraftDanger danger when danger.aircraft().track() != null ->
          TrafficText.selectionKey(danger.aircraft().track());
      case null, default -> null;
    };
  }

  /**
   * Returns the ids of the tracks that the map must show for an item, each on a line of its own.
   */
  public static String tracksOf(TodoItem item) {
    return switch (item.subject()) {
      case ProximityViews.Warning warning ->
          warning.aircraft().stream()
              .map(each -> each.aircraft().id())
              .collect(Collectors.joining("\n"));
      case PositionViews.ReportedAlert alert when alert.aircraft() != null -> alert.aircraft().id();
      case BoundaryViews.TrackCrossing crossing -> crossing.track();
      case BackstopFinding finding -> finding.ownTrack();
      case TrafficViews.Track track -> track.id();
      case null, default -> "";
    };
  }

  /** Returns what the item's keep-out states, or null if the item is about something else. */
  public static KeepOutViews.@Nullable KeepOutArea keepOutAreaOf(TodoItem item) {
    return switch (item.subject()) {
      case KeepOutViews.KeepOut keepOut -> keepOut.area();
      case Message message when item.flood() == null -> message.understood().keepOut();
      case null, default -> null;
    };
  }

  /** Wraps a fragment so that an error message replaces it if rendering fails. */
  static Html withErrorFallback(PageContext page, Html fragment) {
    return new Html.WithFallback(fragment, e -> reportFailure(page, e));
  }

  /** Returns the result of a query that only refines the list, or the fallback if it fails. */
  static <T> T orElse(PageContext page, Supplier<T> query, T fallback) {
    try {
      return query.get();
    } catch (RuntimeException e) {
      var _ = reportFailure(page, e);
      return fallback;
    }
  }

  private static Html reportFailure(PageContext page, RuntimeException e) {
    // The template engine wraps every exception in one that names only the template.
    Throwable cause = e;
    for (int depth = 0; depth < CAUSES_MAX && cause.getCause() != null; depth++) {
      cause = cause.getCause();
    }
    if (LOGGED_FAILURES.add(
        cause.getClass() + " " + Stream.of(cause.getStackTrace()).findFirst())) {
      LOG.log(System.Logger.Level.ERROR, "Cannot render an item of the to-do list: " + cause, e);
    }
    return page.text("todo.fault");
  }
}
