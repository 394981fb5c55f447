package hotline.api.query;

import hotline.api.request.StatusRequest;
import hotline.api.view.Permissions;
import java.util.List;

/** Tells the node's own pages what the rules of the line would accept from this party now. */
public interface PermissionApi {
  Permissions onLine();

  /**
   * Returns the permissions for statements about one flight, or those of the line if the flight is
   * unknown.
   */
  Permissions forFlight(String entity);

  /** Returns the permissions that would remain if this party suspended the whole line. */
  Permissions ifSuspended();

  /** Returns the ways in which this party can respond to an open offer. */
  List<StatusRequest.Verb> responsesTo(String offer);

  /** Returns the parties that have left the line, and that no message reaches any longer. */
  List<String> departedParties();
}
