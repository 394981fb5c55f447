package hotline.api.query;

import static hotline.api.alarm.Ending.ACKNOWLEDGEMENT;
import static hotline.api.alarm.Ending.CAUSE_GONE;
import static hotline.api.alarm.Severity.CRITICAL;
import static hotline.api.alarm.Severity.MAJOR;
import static hotline.api.alarm.Severity.MINOR;
import static hotline.api.query.TodoItem.Rank.DUE;
import static hotline.api.query.TodoItem.Rank.IMMEDIATE;
import static hotline.api.query.TodoItem.Rank.LATER;
import static hotline.api.query.TodoItem.Rank.PAST;
import static hotline.api.query.TodoItem.Rank.STANDING;
import static hotline.api.query.TodoItem.State.QUIET;
import static hotline.api.query.TodoItem.State.UNACCEPTED;
import static hotline.api.query.TodoItem.State.UNSEEN;

import hotline.api.alarm.Ending;
import hotline.api.alarm.PagingTopic;
import hotline.api.alarm.Severity;
import hotline.api.alarm.WarningKind;
import hotline.api.query.CaseworkApi.WaitingItem;
import hotline.api.query.FlightAttentionApi.OffPlanFlight;
import hotline.api.query.FlightAttentionApi.OutOfTimeFlight;
import hotline.api.query.FlightAttentionApi.UndeclaredFlight;
import hotline.api.query.GuidanceApi.InstructionGroup;
import hotline.api.query.HealthApi.HealthCheck;
import hotline.api.query.UnrecordedStatementApi.Unrecorded;
import hotline.api.view.ArrangementViews;
import hotline.api.view.BoundaryViews;
import hotline.api.view.BroadViews;
import hotline.api.view.CallViews.VoiceCall;
import hotline.api.view.ConformanceViews.Formation;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.KeepOutViews.KeepOut;
import hotline.api.view.MessagingViews.Message;
import hotline.api.view.PlanViews.OwnConflict;
import hotline.api.view.StripViews;
import hotline.api.view.TermsViews.ChannelWord;
import hotline.api.view.Views.Offer;
import hotline.api.view.Views.Outbox;
import hotline.api.view.Views.PartyStatus;
import hotline.api.view.Views.Trouble;
import hotline.api.view.traffic.BackstopFinding;
import hotline.api.view.traffic.FlightCoverage;
import hotline.api.view.traffic.PositionViews;
import hotline.api.view.traffic.ProximityViews.Warning;
import hotline.api.view.traffic.TrafficViews.Alert;
import hotline.api.view.traffic.UnreliableTraffic;

/**
 * The kinds of item on the to-do list. Each states the type of its subject, its paging topic, what
 * ends it, and the rank, severity and state with which it begins. A rule changes the last three
 * only as the subject progresses, for example when a STOP has been answered.
 */
public enum ItemKind {
  /** Another party's STOP, or a flood of them. The next four kinds are similar. */
  STOP(Message.class, PagingTopic.STOP, IMMEDIATE, CRITICAL, UNACCEPTED, CAUSE_GONE),
  DISTRESS(Message.class, PagingTopic.DISTRESS, IMMEDIATE, CRITICAL, UNACCEPTED, CAUSE_GONE),
  WARNING(Message.class, PagingTopic.WARNING, IMMEDIATE, MAJOR, UNACCEPTED, CAUSE_GONE),
  QUESTION(Message.class, PagingTopic.QUESTION, DUE, MAJOR, UNACCEPTED, CAUSE_GONE),
  TEXT(Message.class, PagingTopic.OTHER, LATER, MINOR, UNSEEN, CAUSE_GONE),
  /** This party's open message. It sounds if it is refused, or is not responded to in time. */
  OWN_MESSAGE(Message.class, PagingTopic.OTHER, DUE, MINOR, QUIET, CAUSE_GONE),
  /** This party's question or WARNING that has been answered. */
  ANSWER(Message.class, PagingTopic.OTHER, STANDING, MINOR, UNSEEN, ACKNOWLEDGEMENT),
  /** An answered keep-out. It ranks with a STOP while it may affect this party's flights. */
  KEEP_OUT(KeepOut.class, PagingTopic.OTHER, STANDING, MAJOR, QUIET, CAUSE_GONE),
  /** This party's keep-out whose period is over, and which must be lifted or extended. */
  KEEP_OUT_OVER(KeepOut.class, PagingTopic.OTHER, DUE, MAJOR, UNACCEPTED, CAUSE_GONE),
  /** A party has more keep-outs in effect than are checked. */
  KEEP_OUTS_UNCHECKED(Void.class, PagingTopic.OTHER, STANDING, MAJOR, QUIET, CAUSE_GONE),

  INCOMING_CALL(VoiceCall.class, PagingTopic.CALL, DUE, MAJOR, UNACCEPTED, CAUSE_GONE),
  /** A call that is connected, or is ringing at the other party. */
  ACTIVE_CALL(VoiceCall.class, PagingTopic.OTHER, DUE, MINOR, QUIET, CAUSE_GONE),
  ENDED_CALL(VoiceCall.class, PagingTopic.OTHER, STANDING, MINOR, UNSEEN, ACKNOWLEDGEMENT),
  PREDICTED_SEPARATION_LOSS(
      Alert.class, PagingTopic.TRAFFIC, IMMEDIATE, MAJOR, UNACCEPTED, CAUSE_GONE),
  SEPARATION_LOSS(Alert.class, PagingTopic.TRAFFIC, IMMEDIATE, CRITICAL, UNACCEPTED, CAUSE_GONE),
  PAST_SEPARATION_LOSS(Alert.class, PagingTopic.TRAFFIC, PAST, MINOR, UNSEEN, ACKNOWLEDGEMENT),

  /** An alert that ended because sight of an aircraft was lost. The danger may still exist. */
  CONTACT_LOST(Alert.class, PagingTopic.TRAFFIC, IMMEDIATE, MAJOR, UNACCEPTED, ACKNOWLEDGEMENT),
  /** An imminent collision of our aircraft, for which no alert has sounded as a threat. */
  BACKSTOP(BackstopFinding.class, PagingTopic.TRAFFIC, IMMEDIATE, CRITICAL, UNACCEPTED, CAUSE_GONE),
  PAST_BACKSTOP(BackstopFinding.class, PagingTopic.TRAFFIC, PAST, MINOR, UNSEEN, ACKNOWLEDGEMENT),
  /**
   * An alert that rests on another party's report. It ranks below those of this node's feeds. If it
   * concerns airspace, it is ranked and paged like an area proximity warning.
   */
  REPORTED_ALERT(
      PositionViews.ReportedAlert.class,
      PagingTopic.TRAFFIC,
      IMMEDIATE,
      MAJOR,
      UNACCEPTED,
      CAUSE_GONE),
  PAST_REPORTED_ALERT(
      PositionViews.ReportedAlert.class, PagingTopic.TRAFFIC, PAST, MINOR, UNSEEN, ACKNOWLEDGEMENT),
  REPORTED_CONTACT_LOST(
      PositionViews.ReportedAlert.class,
      PagingTopic.TRAFFIC,
      IMMEDIATE,
      MAJOR,
      UNACCEPTED,
      ACKNOWLEDGEMENT),

  /**
   * Positions that the terms provide for are missing, incomplete or switched off. This sounds if
   * another party's are lacking while one of this party's flights is active.
   */
  POSITIONS_MISSING(
      PositionViews.SharingLink.class, PagingTopic.OTHER, STANDING, MAJOR, QUIET, CAUSE_GONE),
  PROXIMITY(Warning.class, PagingTopic.PROXIMITY, DUE, MAJOR, UNACCEPTED, CAUSE_GONE),
  PAST_PROXIMITY(Warning.class, PagingTopic.PROXIMITY, PAST, MINOR, UNSEEN, ACKNOWLEDGEMENT),
  PROXIMITY_CONTACT_LOST(
      Warning.class, PagingTopic.PROXIMITY, DUE, MAJOR, UNACCEPTED, ACKNOWLEDGEMENT),
  /** The count of the crossings of an agreed line. */
  CROSSINGS(BoundaryViews.CrossingCount.class, PagingTopic.OTHER, LATER, MINOR, QUIET, CAUSE_GONE),
  /** A crossing towards this party's side, if an officer has asked for that sound. */
  CROSSING_TO_US(
      BoundaryViews.TrackCrossing.class,
      PagingTopic.OTHER,
      DUE,
      MAJOR,
      UNACCEPTED,
      ACKNOWLEDGEMENT),
  /** A crossing that another party has declared at short notice. */
  LATE_CROSSING(
      BoundaryViews.LateCrossing.class,
      PagingTopic.OTHER,
      STANDING,
      MINOR,
      UNSEEN,
      ACKNOWLEDGEMENT),

  /** A conflict that has to be decided soon, or about which the other room has written. */
  CONFLICT(Conflict.class, PagingTopic.CONFLICT, DUE, MAJOR, UNACCEPTED, CAUSE_GONE),
  /** Any other conflict, including an arranged one, and one in which only the buffers overlap. */
  DISTANT_CONFLICT(Conflict.class, PagingTopic.CONFLICT, DUE, MINOR, QUIET, CAUSE_GONE),
  /** The reminder to pass an arrangement to a pilot. */
  ARRANGEMENT_FOR_PILOT(
      ArrangementViews.PilotReminder.class,
      PagingTopic.CONFLICT,
      DUE,
      MAJOR,
      UNSEEN,
      ACKNOWLEDGEMENT),
  /** Stands for several sounding conflicts, so that they can be acknowledged together. */
  CONFLICT_BATCH(Void.class, PagingTopic.CONFLICT, DUE, MAJOR, UNACCEPTED, CAUSE_GONE),
  /** A flight that its party has reported off its plan. This party's own flight is silent. */
  OFF_PLAN_FLIGHT(
      OffPlanFlight.class, PagingTopic.OFF_PLAN, STANDING, MAJOR, UNACCEPTED, CAUSE_GONE),
  /** This party's aircraft that has vanished in flight. It ends with a sighting or a release. */
  OWN_AIRCRAFT_LOST(
      StripViews.AircraftDanger.class,
      PagingTopic.OFF_PLAN,
      STANDING,
      MAJOR,
      UNACCEPTED,
      CAUSE_GONE),
  /** This party's aircraft that is outside its flight, and has not been reported so yet. */
  OWN_AIRCRAFT_OFF_PLAN(
      StripViews.AircraftDanger.class,
      PagingTopic.OFF_PLAN,
      STANDING,
      MAJOR,
      UNACCEPTED,
      CAUSE_GONE),
  /** This party's aircraft that is level in another party's levels, where no flight covers it. */
  OWN_AIRCRAFT_IN_OTHER_LEVELS(
      StripViews.AircraftDanger.class,
      PagingTopic.OFF_PLAN,
      STANDING,
      MAJOR,
      UNACCEPTED,
      CAUSE_GONE),
  /** This party's aircraft that does not keep to the level or the time of an arrangement. */
  OWN_AIRCRAFT_OFF_ARRANGEMENT(
      StripViews.AircraftDanger.class,
      PagingTopic.OFF_PLAN,
      STANDING,
      MAJOR,
      UNACCEPTED,
      CAUSE_GONE),
  /** This party's aircraft that reports a resolution advisory. This is silent during an alert. */
  OWN_AIRCRAFT_ADVISORY(
      StripViews.AircraftDanger.class, PagingTopic.OFF_PLAN, DUE, MAJOR, UNACCEPTED, CAUSE_GONE),
  /** The aircraft of an active flight that is flagged as on the ground, and has no position. */
  OWN_AIRCRAFT_UNLOCATED(
      StripViews.AircraftStrip.class, PagingTopic.OTHER, STANDING, MINOR, QUIET, CAUSE_GONE),
  /** This party's aircraft that are presumed landed, or whose tracks ended with their routes. */
  EXPECTED_LOSSES(
      StripViews.ExpectedLosses.class, PagingTopic.OTHER, STANDING, MINOR, QUIET, CAUSE_GONE),
  /** This party's flight that should be activated after a take-off, or ended after a landing. */
  FLIGHT_STATE_DUE(
      StripViews.AircraftStrip.class, PagingTopic.OTHER, STANDING, MINOR, QUIET, CAUSE_GONE),
  /** This party's broad flight that should be activated or ended, as its blocks begin or end. */
  BROAD_FLIGHT_DUE(BroadViews.StateDue.class, PagingTopic.OTHER, DUE, MINOR, QUIET, CAUSE_GONE),

  /**
   * This party's flight that is flown at another time. It sounds if it may conflict at that time.
   */
  LATE_FLIGHT(
      FlightAttentionApi.LateFlight.class,
      PagingTopic.OFF_PLAN,
      DUE,
      MAJOR,
      UNACCEPTED,
      CAUSE_GONE),

  /**
   * The steps that the node has recorded for a flight. It sounds only for a keep-out or an
   * arrangement.
   */
  FOLLOWED_FLIGHT(
      FlightAttentionApi.FollowedFlight.class,
      PagingTopic.OTHER,
      DUE,
      MAJOR,
      UNACCEPTED,
      CAUSE_GONE),

  /** This party's flight whose take-off, real time or landing the node could not declare. */
  STEP_NOT_RECORDED(
      FlightAttentionApi.FollowedFlight.class,
      PagingTopic.OTHER,
      DUE,
      MAJOR,
      UNACCEPTED,
      CAUSE_GONE),

  /** Two of this party's flights that will meet, of which at least one is flying. */
  OWN_MEETING(
      FlightAttentionApi.OwnMeeting.class, PagingTopic.OTHER, DUE, MINOR, QUIET, CAUSE_GONE),

  /** The answer of a take-off check. It is silent, because an officer has just asked for it. */
  TAKE_OFF_CHECK(TakeOffApi.TakeOff.class, PagingTopic.OTHER, DUE, MAJOR, QUIET, CAUSE_GONE),
  /** This party's flight that waits on the ground for a later take-off. */
  TAKE_OFF_WAIT(TakeOffApi.TakeOff.class, PagingTopic.OTHER, DUE, MINOR, QUIET, CAUSE_GONE),
  /** The reminder that such a wait is over. */
  TAKE_OFF_DUE(TakeOffApi.TakeOff.class, PagingTopic.OTHER, DUE, MAJOR, UNACCEPTED, CAUSE_GONE),
  /** This party's flight whose start has passed without an activation or a track. */
  MISSED_START(TakeOffApi.TakeOff.class, PagingTopic.OTHER, DUE, MINOR, QUIET, CAUSE_GONE),
  /** This party's flight that was amended for its take-off, but could not be activated. */
  NOT_ACTIVATED(TakeOffApi.TakeOff.class, PagingTopic.OTHER, DUE, MAJOR, UNACCEPTED, CAUSE_GONE),
  /** This party's aircraft that reports an emergency. */
  OWN_AIRCRAFT_EMERGENCY(
      StripViews.AircraftDanger.class,
      PagingTopic.OFF_PLAN,
      IMMEDIATE,
      MAJOR,
      UNACCEPTED,
      CAUSE_GONE),
  /** This party's flight from which a member has split off. */
  FORMATION_SPLIT(Formation.class, PagingTopic.OTHER, STANDING, MINOR, QUIET, CAUSE_GONE),
  /** A flight that is activated outside its time. It sounds if other traffic is there soon. */
  OUT_OF_TIME_FLIGHT(
      OutOfTimeFlight.class, PagingTopic.OFF_PLAN, STANDING, MAJOR, UNACCEPTED, CAUSE_GONE),
  /** This party's past flights that an officer must end. The subject is the oldest of them. */
  PAST_FLIGHTS(
      FlightAttentionApi.PastFlight.class, PagingTopic.OTHER, STANDING, MINOR, QUIET, CAUSE_GONE),
  /** Two of this party's flights that a partly applied plan has left in conflict. */
  OWN_CONFLICT(OwnConflict.class, PagingTopic.CONFLICT, DUE, MAJOR, UNACCEPTED, CAUSE_GONE),

  /** What one or more pilots have to be told. It ends when an officer confirms that they were. */
  PILOT_INSTRUCTION(InstructionGroup.class, PagingTopic.OTHER, DUE, MAJOR, QUIET, CAUSE_GONE),

  /** The active flights without a trusted position, for which an alert may be missing or wrong. */
  UNSEEN_FLIGHTS(FlightCoverage.class, PagingTopic.OTHER, STANDING, MINOR, QUIET, CAUSE_GONE),
  /** Doubtful or missing positions. They sound for an own aircraft, and for an open alert. */
  UNRELIABLE_TRAFFIC(
      UnreliableTraffic.class, PagingTopic.FAULT, STANDING, MAJOR, UNACCEPTED, CAUSE_GONE),
  UNDECLARED_FLIGHT(
      UndeclaredFlight.class, PagingTopic.OTHER, DUE, MAJOR, UNACCEPTED, ACKNOWLEDGEMENT),
  /** A suspension of the line or of a part of it. This party's own suspension is silent. */
  SUSPENSION(PartyStatus.class, PagingTopic.SUSPENSION, STANDING, MAJOR, UNACCEPTED, CAUSE_GONE),
  /**
   * A suspension that takes effect later. It sounds again, as a {@code SUSPENSION}, at that time.
   */
  ANNOUNCED_SUSPENSION(
      ChannelWord.class, PagingTopic.SUSPENSION, DUE, MAJOR, UNACCEPTED, CAUSE_GONE),
  RESTORATION(PartyStatus.class, PagingTopic.OTHER, STANDING, MINOR, UNACCEPTED, ACKNOWLEDGEMENT),
  OFFER(Offer.class, PagingTopic.OTHER, DUE, MAJOR, UNACCEPTED, CAUSE_GONE),
  /** An offer that waits for another party's answer. */
  WAITING_OFFER(Offer.class, PagingTopic.OTHER, DUE, MINOR, QUIET, CAUSE_GONE),
  UNRECORDED_SUSPENSION(
      Unrecorded.class, PagingTopic.SUSPENSION, STANDING, MAJOR, UNACCEPTED, CAUSE_GONE),
  UNRECORDED_STATUS(Unrecorded.class, PagingTopic.OTHER, STANDING, MINOR, UNSEEN, CAUSE_GONE),
  UNRECORDED_QUESTION(Unrecorded.class, PagingTopic.OTHER, DUE, MAJOR, UNACCEPTED, CAUSE_GONE),
  UNRECORDED_ANSWER(Unrecorded.class, PagingTopic.OTHER, STANDING, MAJOR, UNACCEPTED, CAUSE_GONE),
  /** A statement that arrived directly, and was then withdrawn or refused. */
  UNRECORDED_ENDED(
      Unrecorded.class, PagingTopic.OTHER, STANDING, MAJOR, UNACCEPTED, ACKNOWLEDGEMENT),
  /** A breach claim, incident, case, proposal or accepted offer that waits for this party. */
  CASEWORK(WaitingItem.class, PagingTopic.OTHER, LATER, MINOR, QUIET, CAUSE_GONE),
  /** A warning of the node. Its {@link WarningKind} decides whether it sounds, and what ends it. */
  NODE_WARNING(Trouble.class, PagingTopic.FAULT, STANDING, MAJOR, QUIET, CAUSE_GONE),
  /** The record is unavailable. This is silent while the node is starting. */
  URGENT_ONLY(Void.class, PagingTopic.FAULT, STANDING, MAJOR, UNACCEPTED, CAUSE_GONE),
  RECORD_STALLED(Outbox.class, PagingTopic.FAULT, STANDING, MAJOR, QUIET, CAUSE_GONE),
  /** Failed health checks. They sound if nothing else would raise an alarm for the fault. */
  CHECK_FAILED(HealthCheck.class, PagingTopic.FAULT, STANDING, MAJOR, QUIET, CAUSE_GONE),
  CHECK_PENDING(HealthCheck.class, PagingTopic.FAULT, LATER, MINOR, QUIET, CAUSE_GONE),
  /** A part of the list cannot be computed. */
  RULE_FAILED(Void.class, PagingTopic.FAULT, IMMEDIATE, MAJOR, UNACCEPTED, CAUSE_GONE),
  /** A part of the list is still being computed for the first time. */
  RULE_PENDING(Void.class, PagingTopic.FAULT, LATER, MINOR, QUIET, CAUSE_GONE),
  NO_TERMS(Void.class, PagingTopic.OTHER, LATER, MINOR, QUIET, CAUSE_GONE),
  NO_WATCH(Void.class, PagingTopic.OTHER, LATER, MINOR, QUIET, CAUSE_GONE),
  NO_OWN_STATUS(Void.class, PagingTopic.OTHER, LATER, MINOR, QUIET, CAUSE_GONE),
  NO_OTHER_STATUS(Void.class, PagingTopic.OTHER, LATER, MINOR, QUIET, CAUSE_GONE),
  LINE_UNTESTED(Void.class, PagingTopic.OTHER, LATER, MINOR, QUIET, CAUSE_GONE),
  NO_FEED_CONFIGURED(Void.class, PagingTopic.OTHER, LATER, MINOR, UNSEEN, ACKNOWLEDGEMENT),
  NO_FEED_RUNNING(Void.class, PagingTopic.OTHER, LATER, MINOR, QUIET, CAUSE_GONE),
  /** The user's sign-in is about to lapse. Only the screen concerned lists this. */
  SIGN_IN_LAPSE(Void.class, PagingTopic.OTHER, STANDING, MAJOR, QUIET, CAUSE_GONE),
  /** The officer heard no test sound. Only the screen concerned lists this. */
  SOUND_TEST_FAILED(Void.class, PagingTopic.OTHER, LATER, MINOR, QUIET, CAUSE_GONE);

  final Class<?> subjectType;
  final PagingTopic topic;
  final TodoItem.Rank rank;
  final Severity severity;
  final TodoItem.State state;
  private final Ending ending;

  ItemKind(
      Class<?> subjectType,
      PagingTopic topic,
      TodoItem.Rank rank,
      Severity severity,
      TodoItem.State state,
      Ending ending) {
    this.subjectType = subjectType;
    this.topic = topic;
    this.rank = rank;
    this.severity = severity;
    this.state = state;
    this.ending = ending;
  }

  public Ending ending() {
    return ending;
  }

  /**
   * Returns whether such an item reports a fault of the running process. Its acknowledgement is not
   * stored, because the same fault after a restart is news.
   */
  public boolean endsWithProcess() {
    return this == CHECK_FAILED || this == RULE_FAILED;
  }
}
