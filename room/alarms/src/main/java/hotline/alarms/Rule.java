package hotline.alarms;

import hotline.api.alarm.PagingTopic;
import hotline.api.query.TodoItem;
import java.util.List;

/** The rules of the to-do list. Each is evaluated on its own, and yields items of these topics. */
enum Rule {
  INCOMING_MESSAGES(
      PagingTopic.STOP, PagingTopic.DISTRESS, PagingTopic.WARNING, PagingTopic.QUESTION),
  OWN_MESSAGES(PagingTopic.OTHER),
  ROUTINE_MESSAGES(PagingTopic.QUESTION, PagingTopic.OTHER),
  KEEP_OUTS(PagingTopic.OTHER),
  CALLS(PagingTopic.CALL),
  UNRECORDED(PagingTopic.SUSPENSION, PagingTopic.OTHER),
  CONFLICTS(PagingTopic.CONFLICT),
  OFF_PLAN(PagingTopic.OFF_PLAN),
  OWN_AIRCRAFT(PagingTopic.OFF_PLAN),

  OUT_OF_TIME(PagingTopic.OFF_PLAN),
  LATE_FLIGHTS(PagingTopic.OFF_PLAN),
  OWN_MEETINGS(PagingTopic.OTHER),
  TAKE_OFFS(PagingTopic.OTHER),
  OWN_CONFLICTS(PagingTopic.CONFLICT),
  PILOTS(PagingTopic.OTHER),
  UNDECLARED(PagingTopic.OTHER),
  UNSEEN(PagingTopic.OTHER),
  FORMATIONS(PagingTopic.OTHER),
  UNRELIABLE(PagingTopic.FAULT),
  TRAFFIC(PagingTopic.TRAFFIC),
  BACKSTOP(PagingTopic.TRAFFIC),
  PROXIMITY(PagingTopic.PROXIMITY),
  CROSSINGS(PagingTopic.OTHER),
  LATE_CROSSINGS(PagingTopic.OTHER),
  POSITIONS(PagingTopic.TRAFFIC, PagingTopic.PROXIMITY, PagingTopic.OTHER),
  CASEWORK(PagingTopic.OTHER),
  WARNINGS(PagingTopic.FAULT),
  RECORD_WARNINGS(PagingTopic.FAULT),
  LINE(PagingTopic.SUSPENSION, PagingTopic.OTHER),
  HEALTH(PagingTopic.FAULT);

  @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
  private final List<PagingTopic> topics;

  Rule(PagingTopic... topics) {
    this.topics = List.of(topics);
  }

  List<PagingTopic> topics() {
    return topics;
  }

  List<TodoItem> evaluate(RuleContext context) {
    return switch (this) {
      case INCOMING_MESSAGES -> MessageItems.of(context, each -> each.urgent() && !each.own());
      case OWN_MESSAGES -> MessageItems.of(context, each -> each.urgent() && each.own());
      case ROUTINE_MESSAGES -> MessageItems.ofRoutine(context);
      case KEEP_OUTS -> KeepOutItems.of(context);
      case CALLS -> CallItems.of(context);
      case UNRECORDED -> UnrecordedItems.of(context);
      case CONFLICTS -> ConflictItems.of(context);
      case OFF_PLAN -> UncheckedFlightItems.offPlanItems(context);
      case OWN_AIRCRAFT -> OwnAircraftItems.of(context);

      case OUT_OF_TIME -> UncheckedFlightItems.outOfTimeItems(context);
      case LATE_FLIGHTS -> LateFlightItems.offers(context);
      case OWN_MEETINGS -> LateFlightItems.meetings(context);
      case TAKE_OFFS -> TakeOffItems.of(context);
      case OWN_CONFLICTS -> UncheckedFlightItems.ownConflictItems(context);
      case PILOTS -> PilotItems.of(context);
      case UNDECLARED -> UncheckedFlightItems.undeclaredItems(context);
      case UNSEEN -> FlightItems.unseenItems(context);
      case FORMATIONS -> FlightItems.splitFormationItems(context);
      case UNRELIABLE -> UnreliableTrafficItems.of(context.api().traffic().unreliableTraffic());
      case TRAFFIC -> FlightItems.alertItems(context);
      case BACKSTOP -> BackstopItems.of(context);
      case PROXIMITY -> ProximityItems.of(context);
      case CROSSINGS -> CrossingItems.seen(context);
      case LATE_CROSSINGS -> CrossingItems.declared(context);
      case POSITIONS -> PositionItems.of(context);
      case CASEWORK -> CaseworkItems.of(context);
      case WARNINGS -> WarningItems.ofNode(context);
      case RECORD_WARNINGS -> WarningItems.ofRecord(context);
      case LINE -> LineItems.of(context);
      case HEALTH -> HealthItems.of(context);
    };
  }

  /** Returns whether the rule's queries are ready to report every item. */
  boolean isReady(RuleContext context) {
    return (watchesTraffic() || context.api().urgentOnly().isEmpty())
        && !(this == CONFLICTS && ConflictItems.isRestoring(context));
  }

  /** Returns whether the rule is given only {@link RuleContext#fromMemory}. */
  boolean readsOnlyMemory() {
    return switch (this) {
      case INCOMING_MESSAGES, OWN_MESSAGES, KEEP_OUTS, CALLS, WARNINGS -> true;
      default -> watchesTraffic();
    };
  }

  /** Returns whether the rule reads only the checks of live traffic, which need no record. */
  private boolean watchesTraffic() {
    return switch (this) {
      case OWN_AIRCRAFT, FORMATIONS, UNRELIABLE, TRAFFIC, PROXIMITY, CROSSINGS, POSITIONS -> true;
      case BACKSTOP -> true;
      default -> false;
    };
  }

  /** Returns whether a delay of seconds matters, so that the rule is never given a pause. */
  boolean isTimeCritical() {
    return this == INCOMING_MESSAGES
        || this == ROUTINE_MESSAGES
        || this == CALLS
        || this == TRAFFIC
        || this == BACKSTOP
        || this == POSITIONS;
  }
}
