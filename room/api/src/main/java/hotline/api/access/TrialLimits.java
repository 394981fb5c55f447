package hotline.api.access;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.AlertRequest;
import hotline.api.request.ConnectorRequest;
import hotline.api.request.LayerRequest;
import hotline.api.request.RecordRequest;
import hotline.api.request.Request;
import hotline.api.request.StripRequest;
import hotline.api.request.TodoRequest;
import hotline.api.request.TrafficRequest;
import hotline.text.Sentence;
import java.util.List;

/**
 * Lists the requests that work in a trial, which has no other party. The node refuses all others,
 * and the pages omit them.
 */
public final class TrialLimits {
  private static final List<Class<? extends Request>> LOCAL_TYPES =
      List.of(
          AlertRequest.class,
          ConnectorRequest.class,
          LayerRequest.class,
          RecordRequest.class,
          StripRequest.class,
          TodoRequest.class,
          TrafficRequest.RunFeed.class);

  private TrialLimits() {}

  /** Returns whether the requests of the given type need another party. */
  public static boolean excludes(Class<? extends Request> type) {
    return type == AlertRequest.Warn.class
        || LOCAL_TYPES.stream().noneMatch(each -> each.isAssignableFrom(type));
  }

  /** Returns the refusal of an excluded request. */
  public static Reply refusal() {
    return Reply.refused(RefusalCodes.TRIAL, Sentence.of("trial.refused"));
  }
}
