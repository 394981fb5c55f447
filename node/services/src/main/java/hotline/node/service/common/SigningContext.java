package hotline.node.service.common;

import hotline.node.outbox.Outbox;

/** The context of a service that reads the state of the line and signs this party's statements. */
public interface SigningContext extends ViewContext {
  StatementService statements();

  /**
   * Returns the outbox, which holds this node's signed statements that are waiting to be recorded.
   */
  Outbox outbox();
}
