package hotline.api.alarm;

/** The health checks of a node. The console shows "Nothing to do" only if they pass. */
public enum CheckName {
  /**
   * Checks that another party's node responds on the connection that is used for STOP messages.
   * There is one check for each other party.
   */
  PEER,
  /**
   * Checks that another party's clock agrees with this node's clock. There is one check for each
   * other party.
   */
  CLOCK,
  /**
   * Checks that the host is recording statements, and that this node's copy of the record is up to
   * date.
   */
  RECORD,
  /**
   * Checks that a party has not suspended the line or a part of it. Each party is checked
   * separately.
   */
  STATUS,
  /** Checks that an officer of this party is on watch. */
  WATCH,
  /** Checks that an open console page, or another system of this party, can sound alarms. */
  SOUND,
  /**
   * Checks that a surveillance feed is delivering positions and heights. There is one check for
   * each feed.
   */
  FEED,
  /** Checks that the live traffic is being updated and searched for losses of separation. */
  TRAFFIC,
  /**
   * Checks that a port of this node accepts connections. Each port is checked separately, and is
   * identified by the name of its setting.
   */
  PORT,
  /**
   * Checks that a background task of this node runs on schedule. There is one check for each task.
   */
  TASK,
  /** Checks that a connector can reach its destination. There is one check for each connector. */
  CONNECTOR
}
