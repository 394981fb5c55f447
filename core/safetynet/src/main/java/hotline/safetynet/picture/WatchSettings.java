package hotline.safetynet.picture;

import hotline.airspace.Minima;
import hotline.line.terms.Terms;
import hotline.safetynet.flight.ConformanceLimits;
import hotline.traffic.track.SilenceLimits;
import hotline.traffic.watch.LiveWatch;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The settings of the checks.
 *
 * @param minima the minima for all areas; if null, those of the terms apply, less {@code jitterFt}
 * @param ours the standing list: the names of the aircraft that are ours without a flight
 * @param soundsAll whether every alert sounds
 */
public record WatchSettings(
    @Nullable Minima minima,
    int jitterFt,
    int lookAheadS,
    ConformanceLimits conformance,
    Map<String, SilenceLimits> limitsByFeed,
    List<String> ours,
    boolean soundsAll) {
  /** The minima without terms: 5 NM, and 1,000 ft less the jitter of two reported heights. */
  public static final Minima DEFAULT_MINIMA = new Minima(9_260_000, 800);

  public static final WatchSettings DEFAULT =
      new WatchSettings(null, 200, 120, ConformanceLimits.DEFAULT, Map.of(), List.of(), false);

  /** Gives a watch these settings, and the terms as far as the settings do not override them. */
  public void applyTo(LiveWatch watch, Optional<Terms> terms) {
    Minima fixed = minima;
    if (fixed == null) {
      TermsMinima agreed = TermsMinima.of(terms, jitterFt);
      watch.minima(agreed.largestMinima(), agreed);
    } else {
      watch.minima(fixed, (_, _) -> fixed);
    }
    watch.checkCourses();
    watch.setLookAheadS(lookAheadS);
    watch.setDatumMarginFt(TermsMinima.datumMarginFt(terms));
  }
}
