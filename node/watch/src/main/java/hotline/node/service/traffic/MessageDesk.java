package hotline.node.service.traffic;

import hotline.node.service.message.MessageService;

/**
 * Gives the views of live traffic the two services of the duty room that they use. Both work with
 * or without the record.
 */
public interface MessageDesk {
  /** Returns the service that currently sends messages. */
  MessageService messages();

  /** Returns the officer whom a request names, or else the officer on watch at its post. */
  String resolveOfficer(String post, String requestedName);
}
