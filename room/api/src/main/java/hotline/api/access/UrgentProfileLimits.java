package hotline.api.access;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.ArrangementRequest;
import hotline.api.request.BoundaryRequest;
import hotline.api.request.BreachRequest;
import hotline.api.request.CallRequest;
import hotline.api.request.CaseRequest;
import hotline.api.request.FileRequest;
import hotline.api.request.IncidentRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.request.TermsRequest;
import hotline.api.view.LineAction;
import hotline.api.view.MessageKind;
import hotline.api.view.PartyState;
import hotline.api.view.UrgentProfile;
import hotline.text.Sentence;
import java.util.List;

/**
 * Lists the requests that cannot work if the other party has only the {@link UrgentProfile},
 * because that party would never learn of them. The node refuses them, and the pages omit them.
 */
public final class UrgentProfileLimits {
  private static final List<Class<? extends Request>> EXCLUDED_TYPES =
      List.of(
          ArrangementRequest.class,
          BoundaryRequest.OpenFromEvent.class,
          BreachRequest.class,
          CallRequest.RingParty.class,
          CaseRequest.class,
          FileRequest.class,
          IncidentRequest.class,
          NoticeRequest.Dispute.class,
          StatusRequest.Offer.class,
          StatusRequest.Decide.class,
          TermsRequest.ProposeRules.class);

  private UrgentProfileLimits() {}

  /** Returns whether every request of the given type is excluded. */
  public static boolean excludes(Class<? extends Request> type) {
    return EXCLUDED_TYPES.stream().anyMatch(each -> each.isAssignableFrom(type));
  }

  /** Returns whether messages of the given kind are excluded. */
  public static boolean excludes(MessageKind kind) {
    return !kind.raisesAlarm() && kind != MessageKind.LINE_CHECK;
  }

  /** Returns whether the given action is excluded. */
  public static boolean excludes(LineAction action) {
    return switch (action) {
      case QUERY, TEXT, CONFLICT -> excludes(MessageKind.valueOf(action.name()));
      case DECLARE, MOVE -> excludes(NoticeRequest.Declare.class);
      case ACTIVATE -> excludes(NoticeRequest.ChangeState.class);
      case DISPUTE -> excludes(NoticeRequest.Dispute.class);
      case OPEN -> excludes(new StatusRequest.State(PartyState.IN_FORCE, null, null, ""));
      case RESTRICT -> excludes(new StatusRequest.State(PartyState.SUSPENDED, null, null, ""));
      case OFFER -> excludes(StatusRequest.Offer.class);
    };
  }

  /** Returns whether the given request is excluded. */
  public static boolean excludes(Request request) {
    return switch (request) {
      case MessageRequest.Send send -> excludes(send.kind());
      // A party that suspended the line before the profile was set must be able to resume it.
      case StatusRequest.State status ->
          status.state() != PartyState.IN_FORCE || status.condition() != null;
      default -> excludes(request.getClass());
    };
  }

  /** Returns the refusal of an excluded action. */
  public static Reply refusal(UrgentProfile profile) {
    return Reply.refused(
        RefusalCodes.URGENT_PROFILE, Sentence.of("profile.refused", profile.displayName()));
  }
}
