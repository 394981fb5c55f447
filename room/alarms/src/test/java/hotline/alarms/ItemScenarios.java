package hotline.alarms;

import static hotline.alarms.ScriptedApi.NOW;
import static hotline.alarms.ScriptedApi.checks;
import static hotline.alarms.ScriptedApi.line;
import static hotline.alarms.ScriptedApi.party;
import static hotline.alarms.ScriptedApi.sample;
import static hotline.alarms.ScriptedApi.with;

import hotline.api.alarm.CheckName;
import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import hotline.api.query.FlightAttentionApi;
import hotline.api.query.ItemKind;
import hotline.api.query.TakeOffApi;
import hotline.api.query.UnrecordedStatementApi;
import hotline.api.view.AnswerWord;
import hotline.api.view.ArrangementViews;
import hotline.api.view.BoundaryViews;
import hotline.api.view.CallViews;
import hotline.api.view.FlightViews;
import hotline.api.view.KeepOutViews;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.OfferState;
import hotline.api.view.OpenItems;
import hotline.api.view.PartyState;
import hotline.api.view.PlanViews;
import hotline.api.view.SequencerState;
import hotline.api.view.StripViews;
import hotline.api.view.TermsViews;
import hotline.api.view.Understood;
import hotline.api.view.UnrecordedState;
import hotline.api.view.Views;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.BackstopFinding;
import hotline.api.view.traffic.PositionViews;
import hotline.api.view.traffic.ProximityViews;
import hotline.api.view.traffic.TrackEmergency;
import hotline.api.view.traffic.TrafficViews;
import hotline.api.view.traffic.UnreliableTraffic;
import hotline.text.Sentence;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The results of the queries that make the rules raise each kind of item. {@link OccurrenceTest}
 * takes every kind through its life with them. A new kind needs one line in {@link #of}.
 */
final class ItemScenarios {
  /**
   * How one item is raised.
   *
   * @param raised the results of queries, by name, while the item's cause exists
   * @param afterRequest the results once the item's source has received the acknowledgement; empty
   *     if the list keeps the acknowledgement itself
   */
  record Scenario(Map<String, Object> raised, Map<String, Object> afterRequest) {
    Scenario silencedBySource(Scenario after) {
      return new Scenario(raised, after.raised());
    }
  }

  /** Marks a kind that never sounds and cannot be acknowledged. */
  static final Scenario ALWAYS_QUIET = new Scenario(Map.of(), Map.of());

  static final TrafficViews.ContactLoss LOSS =
      new TrafficViews.ContactLoss(List.of("SOUTH1"), "mast", NOW);

  private ItemScenarios() {}

  static Scenario of(ItemKind kind) {
    return switch (kind) {
      case STOP -> alarmMessage(MessageKind.STOP);
      case DISTRESS -> alarmMessage(MessageKind.DISTRESS);
      case WARNING -> alarmMessage(MessageKind.WARNING);
      case QUESTION ->
          messages(
              with(
                  message(MessageKind.QUERY, "south"), "replyBy", NOW, "alarm", MessageAlarm.NONE));
      case TEXT -> messages(message(MessageKind.TEXT, "south"));
      case OWN_MESSAGE ->
          messages(
              with(
                  message(MessageKind.STOP, "north"),
                  "answers",
                  List.of(new MessagingViews.PartyAnswer("south", AnswerWord.UNABLE, "", NOW))));
      case ANSWER ->
          messages(
              with(
                  message(MessageKind.QUERY, "north"),
                  "delivery",
                  sample(MessagingViews.Delivery.class, "answered", NOW)));
      case KEEP_OUT_OVER ->
          listing(
              "keepOutsInEffect",
              sample(
                  KeepOutViews.KeepOut.class,
                  "own",
                  true,
                  "period",
                  KeepOutViews.KeepOutPeriod.OVER,
                  "message",
                  message(MessageKind.STOP, "north")));
      case INCOMING_CALL ->
          listing(
              "currentCalls",
              sample(CallViews.VoiceCall.class, "state", CallViews.CallState.RINGING));
      case ENDED_CALL ->
          listing(
              "currentCalls",
              sample(CallViews.VoiceCall.class, "state", CallViews.CallState.ENDED));
      case PREDICTED_SEPARATION_LOSS -> alert("state", AlertState.PREDICTED);
      case SEPARATION_LOSS -> alert("state", AlertState.CURRENT);
      case PAST_SEPARATION_LOSS -> alert("state", AlertState.PAST);
      case CONTACT_LOST -> alert("state", AlertState.PAST, "contactLost", LOSS);
      case REPORTED_ALERT -> reported(sample(PositionViews.ReportedAlert.class));
      case PAST_REPORTED_ALERT ->
          reported(sample(PositionViews.ReportedAlert.class, "state", AlertState.PAST));
      case REPORTED_CONTACT_LOST ->
          reported(
              sample(
                  PositionViews.ReportedAlert.class,
                  "state",
                  AlertState.PAST,
                  "contactLost",
                  LOSS));
      case BACKSTOP -> listing("backstopFindings", sample(BackstopFinding.class, "collision", NOW));
      case PAST_BACKSTOP -> listing("backstopFindings", sample(BackstopFinding.class));
      case PROXIMITY -> proximity("state", AlertState.CURRENT);
      case PAST_PROXIMITY -> proximity("state", AlertState.PAST);
      case PROXIMITY_CONTACT_LOST ->
          proximity(
              "state",
              AlertState.PAST,
              "contactLost",
              LOSS,
              "aircraft",
              List.of(sample(ProximityViews.Intruder.class, "exact", true)));
      // The page computes a batch from the conflicts, and acknowledges them one by one.
      case CONFLICT, CONFLICT_BATCH -> listing("conflicts", conflict());
      case ARRANGEMENT_FOR_PILOT ->
          listing(
              "conflicts",
              with(
                  conflict(),
                  "arrangement",
                  sample(
                      ArrangementViews.Arrangement.class,
                      "state",
                      ArrangementViews.ArrangementState.AGREED)));
      case CROSSING_TO_US ->
          listing(
              "crossingCounts",
              sample(
                  BoundaryViews.CrossingCount.class,
                  "alarm",
                  sample(BoundaryViews.TrackCrossing.class)));
      case LATE_CROSSING -> listing("lateCrossings", sample(BoundaryViews.LateCrossing.class));
      case OWN_AIRCRAFT_EMERGENCY -> aircraftDanger(StripViews.Concern.EMERGENCY);
      case OWN_AIRCRAFT_IN_OTHER_LEVELS -> aircraftDanger(StripViews.Concern.OTHER_LEVELS);
      case OWN_AIRCRAFT_OFF_ARRANGEMENT -> aircraftDanger(StripViews.Concern.ARRANGEMENT_BREACH);
      case OWN_AIRCRAFT_LOST -> aircraftDanger(StripViews.Concern.LOSS);
      case OWN_AIRCRAFT_ADVISORY -> aircraftDanger(StripViews.Concern.ADVISORY);
      case UNRELIABLE_TRAFFIC ->
          answering(
              "unreliableTraffic",
              sample(
                  UnreliableTraffic.class,
                  "affected",
                  List.of(sample(UnreliableTraffic.AffectedAircraft.class))));
      case OFF_PLAN_FLIGHT ->
          listing("offPlanFlights", sample(FlightAttentionApi.OffPlanFlight.class));
      case OWN_AIRCRAFT_OFF_PLAN -> aircraftDanger(StripViews.Concern.DEVIATION);
      case OUT_OF_TIME_FLIGHT ->
          listing(
              "outOfTimeFlights", sample(FlightAttentionApi.OutOfTimeFlight.class, "urgent", true));
      case LATE_FLIGHT ->
          listing(
              "lateFlights",
              sample(FlightAttentionApi.LateFlight.class, "conflicts", List.of("N-8ZHAX")));
      case TAKE_OFF_DUE, NOT_ACTIVATED ->
          listing(
              "takeOffs",
              sample(
                  TakeOffApi.TakeOff.class,
                  "stage",
                  kind == ItemKind.TAKE_OFF_DUE
                      ? TakeOffApi.TakeOffStage.DUE
                      : TakeOffApi.TakeOffStage.NOT_ACTIVATED));
      case TAKE_OFF_CHECK, TAKE_OFF_WAIT, MISSED_START -> ALWAYS_QUIET;
      case FOLLOWED_FLIGHT ->
          listing(
              "followedFlights",
              sample(
                  FlightAttentionApi.FollowedFlight.class,
                  "recorded",
                  true,
                  "warnings",
                  List.of(Sentence.of("follow.arranged"))));
      case STEP_NOT_RECORDED ->
          listing(
              "followedFlights",
              sample(FlightAttentionApi.FollowedFlight.class, "recorded", false));
      case OWN_CONFLICT -> listing("ownConflicts", sample(PlanViews.OwnConflict.class));
      case UNDECLARED_FLIGHT ->
          listing("undeclaredFlights", sample(FlightAttentionApi.UndeclaredFlight.class))
              .silencedBySource(listing("undeclaredFlights"));
      case SUSPENSION -> south("state", PartyState.SUSPENDED);
      case ANNOUNCED_SUSPENSION ->
          listing(
              "statusDeclarations",
              sample(
                  TermsViews.ChannelWord.class, "party", "south", "state", PartyState.SUSPENDED));
      case RESTORATION -> south("restored", NOW);
      case OFFER -> listing("offers", sample(Views.Offer.class, "state", OfferState.OPEN));
      case UNRECORDED_SUSPENSION ->
          unrecorded("status", sample(TermsViews.ChannelWord.class, "state", PartyState.SUSPENDED));
      case UNRECORDED_STATUS ->
          unrecorded(
              "status", sample(TermsViews.ChannelWord.class, "state", party("south").state()));
      case UNRECORDED_QUESTION -> unrecorded("text", "Is the range active?");
      case UNRECORDED_ANSWER -> unrecorded("word", AnswerWord.UNABLE);
      case UNRECORDED_ENDED -> unrecorded("state", UnrecordedState.REFUSED);
      case NODE_WARNING -> answering("line", warning(WarningKind.NOT_REACHABLE.about("south")));
      case URGENT_ONLY ->
          answering(
              "line",
              warning(WarningKind.URGENT_ONLY),
              "urgentOnly",
              Optional.of(Sentence.verbatim("Closed.")));
      case RECORD_STALLED ->
          answering(
              "line",
              line("record", sample(Views.RecordState.class, "sequencer", SequencerState.STOPPED)));
      case CHECK_FAILED -> answering("checks", checks(CheckName.PORT));
      case RULE_FAILED ->
          answering("offPlanFlights", new IllegalStateException("a deliberate bug"));
      case NO_FEED_CONFIGURED -> listing("feeds");
      case KEEP_OUT, KEEP_OUTS_UNCHECKED, ACTIVE_CALL -> ALWAYS_QUIET;
      case OWN_AIRCRAFT_UNLOCATED, EXPECTED_LOSSES, FLIGHT_STATE_DUE, BROAD_FLIGHT_DUE ->
          ALWAYS_QUIET;
      case POSITIONS_MISSING ->
          answering(
              "sharedTraffic",
              sample(
                  PositionViews.SharedTraffic.class,
                  "links",
                  List.of(
                      sample(
                          PositionViews.SharingLink.class,
                          "state",
                          PositionViews.SharingState.WITHHELD,
                          "missedSince",
                          NOW))));
      case DISTANT_CONFLICT, UNSEEN_FLIGHTS, FORMATION_SPLIT, CROSSINGS, WAITING_OFFER, CASEWORK ->
          ALWAYS_QUIET;
      case OWN_MEETING, PAST_FLIGHTS -> ALWAYS_QUIET;
      case CHECK_PENDING, RULE_PENDING, NO_TERMS, NO_WATCH, NO_OWN_STATUS -> ALWAYS_QUIET;
      case NO_OTHER_STATUS, LINE_UNTESTED, NO_FEED_RUNNING -> ALWAYS_QUIET;
      case PILOT_INSTRUCTION, SIGN_IN_LAPSE, SOUND_TEST_FAILED -> ALWAYS_QUIET;
    };
  }

  /** Returns a scenario in which one query returns a list of these elements. */
  static Scenario listing(String query, Object... elements) {
    return answering(query, List.of(elements));
  }

  static Scenario answering(Object... queriesAndResults) {
    Map<String, Object> answers = new HashMap<>();
    for (int i = 0; i < queriesAndResults.length; i += 2) {
      answers.put((String) queriesAndResults[i], queriesAndResults[i + 1]);
    }
    return new Scenario(answers, Map.of());
  }

  static FlightViews.Conflict conflict() {
    return sample(FlightViews.Conflict.class, "overlapEnd", NOW.plusSeconds(900));
  }

  /** Returns a line that has one warning, which is an alarm. */
  static Views.Line warning(WarningId id) {
    return line("troubles", List.of(new Views.Trouble(NOW, id, "A fault.", true)));
  }

  static Scenario reported(PositionViews.ReportedAlert... alerts) {
    return answering(
        "sharedTraffic", sample(PositionViews.SharedTraffic.class, "alerts", List.of(alerts)));
  }

  /** Returns a message that has been delivered, but not acknowledged. */
  private static MessagingViews.Message message(MessageKind kind, String from) {
    boolean own = from.equals("north");
    return sample(
        MessagingViews.Message.class,
        "id",
        "01".repeat(32),
        "kind",
        kind,
        "urgent",
        kind != MessageKind.TEXT && kind != MessageKind.QUERY,
        "from",
        from,
        "own",
        own,
        "delivery",
        sample(MessagingViews.Delivery.class, "recorded", NOW, "delivered", NOW),
        "alarm",
        own || kind == MessageKind.TEXT ? MessageAlarm.NONE : MessageAlarm.UNACCEPTED,
        "index",
        1L,
        "understood",
        Understood.NONE);
  }

  private static Scenario messages(MessagingViews.Message message) {
    return answering("openItems", new OpenItems(List.of(message), List.of()));
  }

  private static Scenario alarmMessage(MessageKind kind) {
    MessagingViews.Message message = message(kind, "south");
    var acknowledged = with(message.delivery(), "accepted", NOW, "acceptedBy", "Ann");
    return messages(message)
        .silencedBySource(
            messages(with(message, "alarm", MessageAlarm.ACCEPTED, "delivery", acknowledged)));
  }

  private static Scenario alert(Object... components) {
    TrafficViews.Alert alert = sample(TrafficViews.Alert.class, components);
    return listing("alerts", alert);
  }

  private static Scenario aircraftDanger(StripViews.Concern concern) {
    var danger =
        sample(
            StripViews.AircraftDanger.class,
            "concern",
            concern,
            "key",
            "aircraft-" + concern + ":1.1",
            "emergency",
            TrackEmergency.GENERAL,
            "flight",
            "a",
            "proposal",
            NoticeStatus.NONCONFORMING);
    return answering(
        "stripsNeedingAttention",
        new StripViews.Attention("north", List.of(danger), List.of(), List.of(), List.of()));
  }

  private static Scenario proximity(Object... components) {
    return listing("proximityWarnings", sample(ProximityViews.Warning.class, components));
  }

  private static Scenario south(Object... components) {
    return answering("line", line("parties", List.of(party("north"), party("south", components))));
  }

  private static Scenario unrecorded(Object... components) {
    return listing(
        "unrecorded",
        with(sample(UnrecordedStatementApi.Unrecorded.class, "open", true), components));
  }
}
