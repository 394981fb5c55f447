package hotline.safetynet.picture;

import hotline.airspace.AgreedMinima;
import hotline.airspace.LevelTable;
import hotline.airspace.Minima;
import hotline.airspace.Position;
import hotline.line.terms.NonRvsmZone;
import hotline.line.terms.SeparationTerms;
import hotline.line.terms.Terms;
import hotline.line.terms.Zone;
import hotline.traffic.watch.LiveWatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The {@link AgreedMinima} as they apply to live aircraft.
 *
 * <p>Reported heights jitter, so each of two aircraft that are correctly 1,000 ft apart may be
 * reported up to 100 ft closer to the other. The configured jitter is subtracted from every
 * vertical minimum, but never more than half of it. For the same reason, the larger minimum applies
 * only above 41,000 ft plus the jitter. The {@link NonRvsmZone} likewise begins above 29,000 ft
 * plus the jitter. The floor and ceiling of any other zone get no such allowance.
 *
 * <p>That zone concerns the parties' aircraft. It does not apply between two strangers, which are
 * mostly airliners that are correctly 1,000 ft apart.
 */
public final class TermsMinima implements LiveWatch.MinimaByPlace {
  private final AgreedMinima agreed;
  private final int jitterFt;
  private final boolean hasZonesWithLevels;
  private final @Nullable TermsMinima betweenStrangers;

  private TermsMinima(AgreedMinima agreed, int jitterFt, @Nullable TermsMinima betweenStrangers) {
    this.betweenStrangers = betweenStrangers;
    this.agreed = agreed;
    this.jitterFt = jitterFt;
    hasZonesWithLevels = agreed.zones().stream().anyMatch(AgreedMinima.Zone::hasLevels);
  }

  /**
   * Returns the separation minima of the given terms, with the vertical minima reduced by {@code
   * jitterFt} to allow for fluctuations in reported heights. Without terms, {@link
   * WatchSettings#DEFAULT_MINIMA} applies.
   */
  public static TermsMinima of(Optional<Terms> terms, int jitterFt) {
    return terms.isEmpty()
        ? new TermsMinima(AgreedMinima.uniform(WatchSettings.DEFAULT_MINIMA), 0, null)
        : of(terms.get().separation(), terms.get().zones(), jitterFt);
  }

  public static TermsMinima of(SeparationTerms separation, List<Zone> namedZones, int jitterFt) {
    AgreedMinima ofRegions =
        separation.minimaWith(namedZones.stream().filter(zone -> !NonRvsmZone.is(zone)).toList());
    List<AgreedMinima.Zone> zones = new ArrayList<>(ofRegions.zones());
    separation
        .minimaWith(namedZones.stream().filter(NonRvsmZone::is).toList())
        .zones()
        .forEach(zone -> zones.add(aboveJitter(zone, jitterFt)));
    return new TermsMinima(
        AgreedMinima.of(ofRegions.general(), zones),
        jitterFt,
        new TermsMinima(ofRegions, jitterFt, null));
  }

  private static AgreedMinima.Zone aboveJitter(AgreedMinima.Zone zone, int jitterFt) {
    long floorFt =
        Math.max(zone.floorFeet(), LevelTable.WITHOUT_RVSM.wideAboveFeet() + jitterFt + 1);
    return new AgreedMinima.Zone(
        zone.title(), zone.cells(), zone.minima(), floorFt, zone.ceilingFeet());
  }

  @Override
  public TermsMinima betweenStrangers() {
    return betweenStrangers == null ? this : betweenStrangers;
  }

  /**
   * Returns the margin, in feet, that the terms allow when heights with different datums are
   * compared. Returns the default margin if no terms are in force.
   */
  public static long datumMarginFt(Optional<Terms> terms) {
    return terms
        .map(each -> each.separation().datumMarginFt())
        .orElse(LiveWatch.DEFAULT_DATUM_MARGIN_FT);
  }

  private Minima subtractJitterAllowance(Minima minima) {
    long verticalFt = minima.verticalFeet();
    return new Minima(
        minima.horizontalMm(), Math.max(verticalFt - jitterFt, Math.ceilDiv(verticalFt, 2)));
  }

  /** Returns the largest minima that apply anywhere. */
  public Minima largestMinima() {
    return subtractJitterAllowance(agreed.largest());
  }

  /** Returns the agreed minima of an aircraft, before the jitter is subtracted from them. */
  public AgreedMinima.Applied agreedAt(Position position, int pressureFt) {
    return agreed.between(position, pressureFt, pressureFt, isHigh(pressureFt));
  }

  /**
   * Returns the agreed minima of an aircraft without a pressure altitude. It has the smaller minima
   * of a zone only if it is between their floor and ceiling by more than the datum margin.
   */
  public AgreedMinima.Applied agreedAtGeometricHeight(Position position, int heightFt) {
    long marginFt = agreed.general().datumMarginFeet();
    return agreed.between(position, heightFt - marginFt, heightFt + marginFt, isHigh(heightFt));
  }

  private boolean isHigh(int heightFt) {
    return (long) heightFt - jitterFt > AgreedMinima.HIGH_LEVELS_ABOVE_FEET;
  }

  @Override
  public Minima atGeometricHeight(Position position, int heightFt) {
    return subtractJitterAllowance(agreedAtGeometricHeight(position, heightFt).minima());
  }

  @Override
  public boolean hasZonesWithLevels() {
    return hasZonesWithLevels;
  }

  @Override
  public Minima at(Position position, int pressureFt) {
    return subtractJitterAllowance(agreedAt(position, pressureFt).minima());
  }
}
