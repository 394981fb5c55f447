package hotline.node.peer;

import java.time.Duration;

/**
 * An HTTP response together with its duration, measured from sending the request on an open
 * connection until the last byte of the response arrived.
 */
public record TimedReply(HttpReply reply, Duration elapsed) {}
