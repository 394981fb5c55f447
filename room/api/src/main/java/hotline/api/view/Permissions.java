package hotline.api.view;

import hotline.text.Sentence;
import java.util.Map;

/**
 * What the node would accept from this party now. The pages take every such statement from this
 * record, and have no rules of their own.
 *
 * @param moveLimits the limits of a move that is {@link Grant#LIMITED}
 */
public record Permissions(Map<LineAction, Grant> grants, Sentence moveLimits) {
  /** The permissions of a node that has no terms in force, or whose record is closed. */
  public static final Permissions NONE = new Permissions(Map.of(), Sentence.EMPTY);

  /** How far an action is allowed. */
  public enum Grant {
    YES,
    /** The action is refused for the flights that lie within a suspended zone or category. */
    PARTLY,
    /** A flight that was flying or in conflict before the suspension can be moved within limits. */
    LIMITED,
    NO
  }

  public Permissions {
    grants = Map.copyOf(grants);
  }

  public Grant grantOf(LineAction action) {
    return grants.getOrDefault(action, Grant.NO);
  }

  public boolean allows(LineAction action) {
    return grantOf(action) != Grant.NO;
  }

  public boolean allows(MessageKind kind) {
    return switch (kind) {
      case STOP, DISTRESS, WARNING, LINE_CHECK -> true;
      case QUERY -> allows(LineAction.QUERY);
      case TEXT -> allows(LineAction.TEXT);
      case CONFLICT -> allows(LineAction.CONFLICT);
    };
  }
}
