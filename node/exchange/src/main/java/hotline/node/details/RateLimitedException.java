package hotline.node.details;

import java.io.IOException;

/**
 * Thrown when another party refuses a request because the rate limit of the terms has been reached.
 */
public final class RateLimitedException extends IOException {
  private static final long serialVersionUID = 1;

  private final String party;

  RateLimitedException(String party) {
    super(party + " did not provide details: too-many-enquiries");
    this.party = party;
  }

  /** Returns the party that refused the request. */
  public String party() {
    return party;
  }
}
