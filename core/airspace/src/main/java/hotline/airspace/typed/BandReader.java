package hotline.airspace.typed;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.Footprint;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.typed.EarthSurface.Ground;
import hotline.airspace.typed.EarthSurface.SeaLevel;
import hotline.airspace.typed.VerticalLimit.Reference;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Parses the floor and ceiling of an area whose position is known, and converts them outward into a
 * band that contains every height that they could denote there.
 *
 * <p>A band that refers only to sea level and the ground becomes a W84 band. Two such bands can
 * then be compared without the large margin that the weather requires between W84 heights and
 * flight levels. All other bands are widened as by {@link InputReader#band}. The methods throw
 * {@link BadInput} for invalid text, and for an AGL ceiling over unknown terrain.
 *
 * @param surface the heights of sea level and the ground; if null, no band is converted to W84
 * @param allowanceFeet the altimeter error that is allowed for at each converted limit
 */
public record BandReader(InputReader input, @Nullable EarthSurface surface, long allowanceFeet) {
  /** The radius of the area that a single position stands for, as in a message. */
  private static final long POSITION_RADIUS_MM = TypedDistance.NAUTICAL_MILE_MM;

  private static final long MM_PER_METRE = 1_000;

  /**
   * A converted band.
   *
   * @param readBack explains the conversion to the user; empty if the heights were exact
   */
  public record Reading(HeightBand band, Sentence readBack) {}

  /**
   * A ceiling above ground that was converted with an estimate of the ground.
   *
   * @param ceiling the ceiling above sea level, which {@link #read} accepts
   * @param note tells the user that it is an estimate
   */
  public record EstimatedCeiling(String ceiling, Sentence note) {}

  /** Returns a reader that knows neither the geoid nor the terrain. */
  public static BandReader withoutTerrain(InputReader input) {
    return new BandReader(input, null, 0);
  }

  /** Returns the area that a single position stands for, which reaches 1 NM around it. */
  public static Footprint around(Position position) {
    return new Circle(position, POSITION_RADIUS_MM);
  }

  /** Parses a floor and a ceiling that apply within 1 NM of a position, if one is given. */
  public Reading readNear(String floor, String ceiling, @Nullable Position position) {
    return read(floor, ceiling, position == null ? null : around(position));
  }

  /**
   * Parses a floor and a ceiling.
   *
   * @param footprint the area to which they apply, or null if it is unknown
   */
  public Reading read(String floor, String ceiling, @Nullable Footprint footprint) {
    VerticalLimit low = VerticalLimit.read(floor);
    VerticalLimit high = VerticalLimit.read(ceiling);
    if (surface == null || footprint == null) {
      return widen(floor, ceiling);
    }
    if (isLocal(low) && isLocal(high)) {
      requireDepth(floor, ceiling);
      return convert(floor, ceiling, surface, footprint);
    }
    if (high.reference() != Reference.GROUND || high.isSurface()) {
      return widen(floor, ceiling);
    }
    Ground ground = groundUnderCeiling(ceiling, surface, footprint);
    Reading widened =
        widen(floor, TypedHeight.aboveSea(ceiling, ground.highestMm() + ground.marginMm()));
    Sentence explanation = describeLimit(ceiling, heightMm(high) + ground.highestMm());
    return new Reading(widened.band(), explanation.followedBy(widened.readBack()));
  }

  /**
   * Measures an AGL ceiling from the {@linkplain EarthSurface#estimateHighestGroundMm estimated
   * ground}, where the terrain files do not cover an area. The result can be thousands of feet too
   * high. That suits an area that others must avoid, but not a flight, which would then conflict
   * with the aircraft that are well above it.
   *
   * @param area the parts of the area, which get one ceiling
   * @return empty if the ceiling needs no estimate, or if there is none
   */
  public Optional<EstimatedCeiling> estimateCeiling(
      String floor, String ceiling, List<Footprint> area) {
    VerticalLimit high = VerticalLimit.read(ceiling);
    if (surface == null || high.reference() != Reference.GROUND || high.isSurface()) {
      return Optional.empty();
    }
    requireDepth(floor, ceiling);
    Sentence cause = null;
    long groundMm = Long.MIN_VALUE;
    for (Footprint part : area) {
      try {
        Ground ground = surface.ground(part);
        groundMm = Math.max(groundMm, ground.highestMm() + ground.marginMm());
      } catch (BadInput unknown) {
        OptionalLong estimateMm = surface.estimateHighestGroundMm(part);
        if (estimateMm.isEmpty()) {
          return Optional.empty();
        }
        groundMm = Math.max(groundMm, estimateMm.getAsLong());
        cause = unknown.sentence();
      }
    }
    if (cause == null) {
      return Optional.empty();
    }
    high.requireInRangeOf(Datum.W84);
    String altitude = (long) Math.ceil(toFeet(groundMm + heightMm(high))) + " ft AMSL";
    Sentence note = Sentence.of("height.ceiling-estimated", ceiling.strip(), altitude);
    // A missing or damaged file is reported, whereas having no files is normal.
    boolean hasFiles = !cause.key().equals("terrain.not-configured");
    return Optional.of(new EstimatedCeiling(altitude, hasFiles ? note.followedBy(cause) : note));
  }

  /**
   * Parses the single level at which an aircraft crosses a footprint.
   *
   * @return the band that contains the level, or empty if the level is exact; use {@link
   *     InputReader#height} in that case
   */
  public Optional<Reading> readLevel(String level, Footprint footprint) {
    VerticalLimit limit = VerticalLimit.read(level);
    if (surface != null && limit.needsMargin()) {
      return Optional.of(convert(level, level, surface, footprint));
    }
    return TypedRoute.parseUncertainLevel(level, input)
        .map(band -> new Reading(band, describeWidening(input.widenedFeet(level))));
  }

  /** Returns whether the text is a flight level or a W84 height, which need no conversion. */
  public static boolean isExact(String height) {
    return VerticalLimit.read(height).datum().isPresent();
  }

  /** Returns an altitude above sea level in whole feet, or empty for any other height. */
  public static Optional<Long> altitudeFeet(String height) {
    VerticalLimit limit = VerticalLimit.read(height);
    long feet = limit.toDatumUnits(Datum.STANDARD_PRESSURE, RoundingMode.FLOOR);
    return limit.reference() == Reference.SEA
            && feet == limit.toDatumUnits(Datum.STANDARD_PRESSURE, RoundingMode.CEILING)
        ? Optional.of(feet)
        : Optional.empty();
  }

  /** Returns an AMSL or AGL height that is higher by the given distance, in the same reference. */
  public static String raise(String height, long feet) {
    VerticalLimit limit = VerticalLimit.read(height).plusFeet(feet);
    long wholeFeet = limit.toDatumUnits(Datum.STANDARD_PRESSURE, RoundingMode.FLOOR);
    boolean isWhole =
        wholeFeet == limit.toDatumUnits(Datum.STANDARD_PRESSURE, RoundingMode.CEILING);
    return (isWhole ? wholeFeet + " ft" : TypedDistance.write(heightMm(limit)))
        + (limit.reference() == Reference.GROUND ? " AGL" : " AMSL");
  }

  private static boolean isLocal(VerticalLimit limit) {
    return limit.reference() == Reference.SEA || limit.reference() == Reference.GROUND;
  }

  private static void requireDepth(String floor, String ceiling) {
    VerticalLimit low = VerticalLimit.read(floor);
    VerticalLimit high = VerticalLimit.read(ceiling);
    boolean isEmpty =
        low.reference() == high.reference() && low.heightMm().compareTo(high.heightMm()) >= 0;
    if (isEmpty || high.isSurface()) {
      throw ceilingBelowFloor(floor, ceiling);
    }
  }

  private Reading widen(String floor, String ceiling) {
    return new Reading(
        input.band(floor, ceiling),
        describeWidening(Math.max(input.widenedFeet(floor), input.widenedFeet(ceiling))));
  }

  private static Sentence describeWidening(long feet) {
    return feet == 0 ? Sentence.EMPTY : Sentence.of("field.widened", feet);
  }

  private Reading convert(String floor, String ceiling, EarthSurface earth, Footprint footprint) {
    if (input.datumMarginFeet() == 0) {
      // Without that margin, the result would be compared with flight levels as if it were one.
      throw new BadInput("input.no-margin");
    }
    VerticalLimit low = VerticalLimit.read(floor);
    VerticalLimit high = VerticalLimit.read(ceiling);
    low.requireInRangeOf(Datum.W84);
    high.requireInRangeOf(Datum.W84);
    List<Sentence> notes = new ArrayList<>();
    Ground seaLevel = new Ground(0, 0, 0);
    Ground underCeiling =
        high.reference() == Reference.GROUND
            ? groundUnderCeiling(ceiling, earth, footprint)
            : seaLevel;
    Ground underFloor =
        low.reference() == Reference.GROUND ? groundUnderFloor(earth, footprint, notes) : seaLevel;
    long floorAmslMm = underFloor.lowestMm() + heightMm(low);
    long ceilingAmslMm = underCeiling.highestMm() + heightMm(high);
    if (floorAmslMm > ceilingAmslMm) {
      throw ceilingBelowFloor(floor, ceiling);
    }
    if (low.reference() == Reference.GROUND && notes.isEmpty()) {
      notes.add(
          Sentence.of("height.floor-above-sea", floor.strip(), Math.round(toFeet(floorAmslMm))));
    }
    if (high.reference() == Reference.GROUND) {
      notes.add(describeLimit(ceiling, ceilingAmslMm));
    }
    long terrainMarginMm = Math.max(underFloor.marginMm(), underCeiling.marginMm());
    notes.add(
        terrainMarginMm == 0
            ? Sentence.of("height.allowance", allowanceFeet)
            : Sentence.of(
                "height.allowance-and-terrain",
                allowanceFeet,
                Math.round(toFeet(terrainMarginMm))));
    SeaLevel sea = earth.seaLevel(footprint);
    long allowanceMm = toMm(allowanceFeet);
    return new Reading(
        wholeMetres(
            floorAmslMm - underFloor.marginMm() - allowanceMm + sea.lowestMm(),
            ceilingAmslMm + underCeiling.marginMm() + allowanceMm + sea.highestMm()),
        notes.stream().reduce(Sentence::followedBy).orElseThrow());
  }

  /** Rounds a band outward to the metres in which it is displayed, and limits it to the datum. */
  private static HeightBand wholeMetres(long floorMm, long ceilingMm) {
    long floor = Math.floorDiv(floorMm, MM_PER_METRE) * MM_PER_METRE;
    long ceiling = Math.ceilDiv(ceilingMm, MM_PER_METRE) * MM_PER_METRE;
    return new HeightBand(
        Datum.W84,
        Math.clamp(floor, Datum.W84.least(), Datum.W84.most() - MM_PER_METRE),
        Math.clamp(ceiling, Datum.W84.least() + MM_PER_METRE, Datum.W84.most()));
  }

  private static Ground groundUnderCeiling(String ceiling, EarthSurface earth, Footprint area) {
    try {
      return earth.ground(area);
    } catch (BadInput unknown) {
      throw new BadInput("input.ceiling-needs-terrain", ceiling.strip(), unknown.sentence());
    }
  }

  /**
   * Returns the ground from which a floor is measured. Where it is unknown, the lowest land on
   * Earth is a safe substitute, and a note to that effect is added.
   */
  private static Ground groundUnderFloor(EarthSurface earth, Footprint area, List<Sentence> notes) {
    try {
      return earth.ground(area);
    } catch (BadInput unknown) {
      notes.add(unknown.sentence());
      notes.add(Sentence.of("height.lowest-land", -TypedHeight.LOWEST_GROUND_FEET));
      long lowestMm = toMm(TypedHeight.LOWEST_GROUND_FEET);
      return new Ground(lowestMm, lowestMm, 0);
    }
  }

  private static Sentence describeLimit(String ceiling, long amslMm) {
    return Sentence.of("height.ceiling-above-sea", ceiling.strip(), Math.round(toFeet(amslMm)));
  }

  private static BadInput ceilingBelowFloor(String floor, String ceiling) {
    return new BadInput("input.impossible.ceiling-below-floor", ceiling.strip(), floor.strip());
  }

  private static long heightMm(VerticalLimit limit) {
    return limit.toDatumUnits(Datum.W84, RoundingMode.HALF_EVEN);
  }

  private static long toMm(long feet) {
    return Math.ceilDiv(feet * Datum.TENTHS_OF_MM_PER_FOOT, 10);
  }

  private static double toFeet(long mm) {
    return 10.0 * mm / Datum.TENTHS_OF_MM_PER_FOOT;
  }
}
