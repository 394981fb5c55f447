package hotline.api.view;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** The views that tell this party what the others have been given of its flights. */
public final class DisclosureViews {
  /** The number of days that a {@link DisclosureTotal} covers. */
  public static final int TOTAL_DAYS = 30;

  private DisclosureViews() {}

  /**
   * What the log of disclosures has lost to a damaged database.
   *
   * @param incompleteUntil until when exchanges may be missing, or null if the log is complete
   */
  public record DisclosureGap(@Nullable Instant incompleteUntil) {}

  /** What another party named as the reason for requesting exact volumes. */
  public enum DisclosureBasis {
    /** A flight that it has declared. */
    FLIGHT,
    /** A planning enquiry. */
    ENQUIRY
  }

  /**
   * The exact volumes of one version of a flight that one party has been given on one basis.
   *
   * @param volumes the number of different volumes that it has been given
   * @param totalVolumes the number of volumes of that version, or null if they are not stored
   * @param broad whether that version is broad, so that its volumes are only blocks
   */
  public record GivenVolumes(
      String party,
      DisclosureBasis basis,
      long version,
      int volumes,
      @Nullable Integer totalVolumes,
      boolean broad,
      Instant first,
      Instant last) {}

  /**
   * The sum of the {@link GivenVolumes} of one party and basis whose last answer is recent.
   *
   * @param flights the number of different flights
   */
  public record DisclosureTotal(
      String party, DisclosureBasis basis, int flights, long volumes, Instant last) {}
}
