package hotline.node.service.common;

import hotline.node.ledger.MessageLedger;
import hotline.node.record.LocalRecord;
import hotline.node.stick.OfflineTransferStore;
import hotline.node.urgent.UrgentLane;

/**
 * The context of a service that looks up messages, which can be in the record, the urgent lane or
 * the message ledger.
 */
public interface MessageContext extends ViewContext {
  /**
   * Returns this node's copy of the record, which contains the messages that the host has ordered.
   */
  LocalRecord record();

  /**
   * Returns the urgent lane, which holds recent urgent messages, whether or not they are in the
   * record yet.
   */
  UrgentLane urgent();

  /** Returns the message ledger, which holds every message that has not been closed yet. */
  MessageLedger ledger();

  /** Returns the statements that arrived by offline transfer. */
  OfflineTransferStore stick();
}
