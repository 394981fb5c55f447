package hotline.node.details;

import hotline.line.disclosure.DetailRequest.OnBehalfOf;
import hotline.line.terms.Limits;
import hotline.node.base.RateLimit;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Limits how often each other party may send planning enquiries, to the rate set in the terms.
 * Requests for the volumes near one of the requester's recorded notices have a higher limit.
 * Repeating them reveals nothing new, so their limit only prevents overload.
 *
 * <p>This class is thread-safe.
 */
final class EnquiryRateLimiter {
  /**
   * The factor by which the rate limit for requests about a recorded notice exceeds the rate limit
   * for planning enquiries.
   */
  static final int NOTICE_REQUEST_LIMIT_MULTIPLIER = 20;

  private static final Duration RATE_WINDOW = Duration.ofMinutes(1);

  /**
   * The number of enquiries per minute that the terms allow. The rate limits are recreated when it
   * changes. This field and the rate limits are guarded by {@code this}.
   */
  private int enquiriesPerMinute;

  private RateLimit enquiryLimit;
  private RateLimit noticeRequestLimit;

  private final LongSupplier nanoTime;

  /** Creates a limiter that measures time with {@code nanoTime}. */
  EnquiryRateLimiter(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    enquiryLimit = new RateLimit(1, RATE_WINDOW, nanoTime);
    noticeRequestLimit = new RateLimit(1, RATE_WINDOW, nanoTime);
  }

  /** Returns whether the party may make a request now, and counts the request if so. */
  synchronized boolean tryAcquire(String party, OnBehalfOf onBehalfOf, Limits limits) {
    if (limits.enquiriesPerMinute() != enquiriesPerMinute) {
      enquiriesPerMinute = limits.enquiriesPerMinute();
      enquiryLimit = new RateLimit(enquiriesPerMinute, RATE_WINDOW, nanoTime);
      noticeRequestLimit =
          new RateLimit(
              Math.multiplyExact(enquiriesPerMinute, NOTICE_REQUEST_LIMIT_MULTIPLIER),
              RATE_WINDOW,
              nanoTime);
    }
    return switch (onBehalfOf) {
      case OnBehalfOf.Own _ -> noticeRequestLimit.tryAcquire(party);
      case OnBehalfOf.Enquiry _ -> enquiryLimit.tryAcquire(party);
    };
  }
}
