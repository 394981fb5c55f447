package hotline.node.feed;

import hotline.airspace.Minima;
import hotline.airspace.Position;
import hotline.line.terms.SeparationTerms;
import hotline.line.terms.Terms;
import hotline.line.terms.Zone;
import hotline.line.terms.ZoneMinima;
import hotline.node.config.TrafficConfig;
import hotline.traffic.watch.LiveWatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * How near live aircraft may come, by the terms in force: their minima, those of the zones that
 * have their own, and above FL 410, where reported heights are less exact, 2,000 ft.
 *
 * <p>Reported heights jitter: aircraft properly 1,000 ft apart read up to 100 ft less each. The
 * jitter of the settings is taken off every vertical minimum, but never more than half of it. For
 * the same reason, the larger minimum begins only above 41,000 ft plus the jitter.
 */
public final class TermsMinima implements LiveWatch.MinimaByPlace {
  /** Above it levels are 2,000 ft apart. */
  static final int HIGH_FT = 41_000;

  private static final int HIGH_VERTICAL_FT = 2_000;

  private final Minima elsewhere;
  private final List<Own> zones;
  private final long highFt;

  /** Up to this reading, an aircraft may be flying at FL 410. */
  private final int highAboveFt;

  /** A zone with minima of its own. */
  private record Own(Zone zone, Minima minima) {}

  private TermsMinima(Minima elsewhere, List<Own> zones, long highFt, int jitterFt) {
    this.elsewhere = elsewhere;
    this.zones = zones;
    this.highFt = highFt;
    this.highAboveFt = HIGH_FT + jitterFt;
  }

  /**
   * The minima of these terms, less the jitter; without terms {@link TrafficConfig#STANDARD} alone.
   */
  public static TermsMinima of(Optional<Terms> terms, int jitterFt) {
    return terms.isEmpty()
        ? new TermsMinima(
            TrafficConfig.STANDARD, List.of(), TrafficConfig.STANDARD.verticalFeet(), 0)
        : of(terms.get().separation(), terms.get().zones(), jitterFt);
  }

  public static TermsMinima of(SeparationTerms apart, List<Zone> named, int jitterFt) {
    List<Own> zones = new ArrayList<>();
    for (Zone zone : named) {
      ZoneMinima own = zone.minima();
      if (own != null) {
        zones.add(new Own(zone, less(own.minima(), jitterFt)));
      }
    }
    return new TermsMinima(
        less(apart.minima(), jitterFt),
        List.copyOf(zones),
        less(HIGH_VERTICAL_FT, jitterFt),
        jitterFt);
  }

  /** Returns the margin between datums of these terms, or the default margin without terms. */
  public static long datumMarginFt(Optional<Terms> terms) {
    return terms.map(each -> each.separation().datumMarginFt()).orElse(LiveWatch.DATUM_MARGIN_FT);
  }

  private static Minima less(Minima minima, int jitterFt) {
    return new Minima(minima.horizontalMm(), less(minima.verticalFeet(), jitterFt));
  }

  private static long less(long verticalFt, int jitterFt) {
    return Math.max(verticalFt - jitterFt, Math.ceilDiv(verticalFt, 2));
  }

  /** No place has larger ones. */
  public Minima widest() {
    return zones.stream().map(Own::minima).reduce(high(elsewhere), Minima::larger);
  }

  private Minima high(Minima minima) {
    return minima.larger(new Minima(minima.horizontalMm(), highFt));
  }

  /** In several zones the larger of them, in each direction. */
  @Override
  public Minima at(Position place, int pressureFt) {
    Minima here =
        zones.stream()
            .filter(each -> each.zone().cells().contains(place))
            .map(Own::minima)
            .reduce(Minima::larger)
            .orElse(elsewhere);
    return pressureFt > highAboveFt ? high(here) : here;
  }
}
