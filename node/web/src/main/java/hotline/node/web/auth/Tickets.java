package hotline.node.web.auth;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Issues the single-use tickets in the links that open the node's web interface. A ticket is valid
 * for ten minutes, and at most 32 are outstanding. This class is thread-safe.
 */
public final class Tickets {
  public static final Duration TICKET_LIFETIME = Duration.ofMinutes(10);
  private static final int OUTSTANDING_TICKETS_MAX = 32;

  private final InstantSource clock;
  private final Supplier<String> tokenGeneration;

  /** The expiry times by the digest of the ticket, oldest first. Guarded by this. */
  private final Map<String, Instant> expiryByDigest = new LinkedHashMap<>();

  /**
   * Creates an issuer without outstanding tickets.
   *
   * @param tokenGeneration returns a value that changes when the API token is rotated, which
   *     invalidates all tickets that were issued before
   */
  public Tickets(InstantSource clock, Supplier<String> tokenGeneration) {
    this.clock = clock;
    this.tokenGeneration = tokenGeneration;
  }

  private String digestOf(String ticket) {
    return Secrets.digest(tokenGeneration.get() + " " + ticket);
  }

  /** Issues a ticket, and invalidates the oldest one if there are too many. */
  public synchronized String issue() {
    Instant now = clock.instant();
    expiryByDigest.values().removeIf(expiry -> !expiry.isAfter(now));
    if (expiryByDigest.size() >= OUTSTANDING_TICKETS_MAX) {
      expiryByDigest.remove(expiryByDigest.keySet().iterator().next());
    }
    String ticket = Secrets.generateSecret();
    expiryByDigest.put(digestOf(ticket), now.plus(TICKET_LIFETIME));
    return ticket;
  }

  /** Returns whether a ticket can still be used. */
  public synchronized boolean isValid(String ticket) {
    Instant expiry = expiryByDigest.get(digestOf(ticket));
    return expiry != null && expiry.isAfter(clock.instant());
  }

  /** Redeems a ticket, and returns false if it is unknown, already used or expired. */
  public synchronized boolean redeem(String ticket) {
    Instant expiry = expiryByDigest.remove(digestOf(ticket));
    return expiry != null && expiry.isAfter(clock.instant());
  }
}
