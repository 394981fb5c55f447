package hotline.flight;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.FlightPath;
import hotline.airspace.Footprint;
import hotline.airspace.Outline;
import hotline.airspace.PathPoint;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.airspace.Volume;
import hotline.airspace.typed.Airfield;
import hotline.airspace.typed.BandReader;
import hotline.airspace.typed.EarthSurface;
import hotline.airspace.typed.Typed;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedHeight;
import hotline.flight.Sortie.Change;
import hotline.flight.Sortie.Leg;
import hotline.flight.Sortie.Piece;
import hotline.flight.Sortie.Reference;
import hotline.line.commitment.ExactVolume;
import hotline.line.terms.Limits;
import hotline.line.terms.Planning;
import hotline.line.terms.SeparationTerms;
import hotline.line.terms.Terms;
import hotline.text.BadInput;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link Sortie} leg by leg. It computes the times, cuts the legs into pieces, and
 * converts the level of each piece where it is flown. The methods throw {@link BadInput} for a
 * level that cannot be read, and for a sortie that the terms do not allow.
 *
 * <p>This class is not thread-safe.
 */
public final class SortieBuilder {
  /** The lowest rate of climb and descent that a sortie can have. */
  public static final long FEET_PER_MINUTE_MIN = 100;

  private static final long NM_MM = TypedDistance.NAUTICAL_MILE_MM;
  private static final long SECOND_US = 1_000_000;

  /** The longest piece around which a single outline can be drawn. */
  private static final long PIECE_MAX_MM = 60 * NM_MM;

  /** The margin for the difference between a geodesic and an interpolated track. */
  private static final long INTERPOLATION_MARGIN_MM = 10_000;

  /** The speed in a circuit, which limits the turns after a take-off and before a landing. */
  private static final double CIRCUIT_KNOTS = 200;

  private static final String LOWEST_LAND = "-1500 ft AMSL";
  private static final long HIGHEST_AIRFIELD_FEET = 15_000;

  /** The clauses of the terms that shape the volumes of a sortie. */
  public record Clauses(SeparationTerms separation, Planning planning, Limits limits) {
    public static Clauses of(Terms terms) {
      return new Clauses(terms.separation(), terms.planning(), terms.limits());
    }
  }

  /** A level as it was typed. A single level has the same floor and ceiling. */
  public record Level(String floor, String ceiling) {
    public static Level of(String level) {
      return new Level(level, level);
    }

    boolean isSingle() {
      return floor.equalsIgnoreCase(ceiling);
    }
  }

  /** What applies to the whole sortie. The buffers of the terms are the least tolerances. */
  public record Options(long slowestFeetPerMinute, Tolerances tolerances, boolean hasOneBand) {}

  /**
   * A leg with what the changes of level around it need.
   *
   * @param radiusMm the radius of an airborne stay, or 0
   * @param heightsOver the heights of the leg over a footprint
   */
  private record Entry(
      Leg leg,
      double knots,
      long radiusMm,
      boolean isKnown,
      List<Footprint> footprints,
      Function<Footprint, Heights> heightsOver) {}

  private final BandReader bands;
  private final Clauses terms;
  private final Options options;
  private final long marginUs;
  private final long halfWidthMm;
  private final List<Entry> entries = new ArrayList<>();
  private final List<Piece> pieces = new ArrayList<>();
  private final Position origin;
  private Position position;
  private long timeUs;

  /** The track at the end of the previous leg, if that was a straight one. */
  private @Nullable Long trackMillidegrees;

  private @Nullable Level lastLevel;

  /**
   * Begins a sortie at a place and a time. It begins in the air, unless {@link #ground} follows.
   */
  public SortieBuilder(
      BandReader bands, Clauses terms, Options options, Position origin, long startUs) {
    this.bands = bands;
    this.terms = terms;
    this.options = options;
    this.origin = origin;
    position = origin;
    timeUs = startUs;
    SeparationTerms separation = terms.separation();
    marginUs = Math.max(separation.bufferTimeUs(), options.tolerances().margin().takeOffUs());
    halfWidthMm =
        Math.max(options.tolerances().widthMm() / 2, separation.bufferHorizontalMm())
            + INTERPOLATION_MARGIN_MM;
  }

  /** Returns the time that a distance takes, in whole seconds. */
  public static long flightTimeUs(long distanceMm, double knots) {
    return Math.max(1, Math.round(3_600.0 * distanceMm / NM_MM / knots)) * SECOND_US;
  }

  /** Adds a straight leg. */
  public SortieBuilder flyTo(int row, Position to, Level level, double knots) {
    long lengthMm = position.distanceMm(to);
    long durationUs = flightTimeUs(lengthMm, knots);
    requireAllowedDuration(durationUs);
    long bearing = position.initialBearingMillidegrees(to);
    var leg = new Leg(row, false, to, referenceOf(level), timeUs, timeUs + durationUs, 0);
    if (trackMillidegrees != null) {
      double turnDegrees =
          Math.abs(Math.IEEEremainder((double) (bearing - trackMillidegrees), 360_000)) / 1e3;
      addTurn(entries.size(), level, Turn.of(knots, turnDegrees), timeUs, true);
    } else if (!entries.isEmpty() && entries.getLast().leg().isOnGround()) {
      addTurn(entries.size(), level, Turn.of(Math.min(knots, CIRCUIT_KNOTS), 180), timeUs, true);
    }
    long count =
        Math.max(
            Math.ceilDiv(durationUs, terms.planning().segmentUs()),
            Math.ceilDiv(lengthMm, PIECE_MAX_MM));
    List<Footprint> footprints = new ArrayList<>();
    Position from = position;
    for (long i = 1; i <= count; i++) {
      Position end = i == count ? to : from.toward(bearing, lengthMm * i / count);
      long endUs = leg.startUs() + durationUs * i / count / 1_000 * 1_000;
      Footprint footprint = Outline.around(List.of(position, end), halfWidthMm);
      footprints.add(footprint);
      add(new Piece(entries.size(), timeUs, endUs, volumeAlong(footprint, level, end, endUs)));
      position = end;
      timeUs = endUs;
    }
    entries.add(new Entry(leg, knots, 0, true, footprints, area -> heightsOf(level, area)));
    trackMillidegrees = to.initialBearingMillidegrees(from) + 180_000;
    lastLevel = level;
    return this;
  }

  /** Adds a stay around the present position. */
  public SortieBuilder stay(int row, long durationUs, long radiusMm, Level level) {
    requireAllowedDuration(durationUs);
    var leg = new Leg(row, true, position, referenceOf(level), timeUs, timeUs + durationUs, 0);
    var circle = new Circle(position, radiusMm);
    entries.add(new Entry(leg, 0, radiusMm, true, List.of(circle), area -> heightsOf(level, area)));
    addBlock(entries.size() - 1, circle, heightsOf(level, circle), timeUs, leg.endUs());
    timeUs = leg.endUs();
    trackMillidegrees = null;
    return this;
  }

  /**
   * Adds a take-off, a landing, or a stop on the ground at the present position.
   *
   * @param elevation the elevation above sea level, or null to look it up
   */
  public SortieBuilder ground(int row, long durationUs, @Nullable String elevation) {
    requireAllowedDuration(durationUs);
    if (trackMillidegrees != null && lastLevel != null) {
      Turn circuit = Turn.of(Math.min(entries.getLast().knots(), CIRCUIT_KNOTS), 180);
      addTurn(entries.size() - 1, lastLevel, circuit, timeUs, false);
    }
    Footprint field = BandReader.around(position);
    Optional<Heights> known =
        elevation != null ? Optional.of(convert(Level.of(elevation), field)) : findElevation(field);
    Heights heights = known.orElseGet(() -> convert(possibleElevations(field), field));
    var leg = new Leg(row, true, position, Reference.GROUND, timeUs, timeUs + durationUs, 0);
    entries.add(new Entry(leg, 0, 0, known.isPresent(), List.of(), _ -> heights));
    if (durationUs > 0) {
      addBlock(
          entries.size() - 1,
          new Circle(position, Math.max(NM_MM, halfWidthMm)),
          heights,
          timeUs,
          leg.endUs());
    }
    timeUs = leg.endUs();
    trackMillidegrees = null;
    return this;
  }

  /**
   * Returns the elevation that the party has stated for this position, or else that of the terrain
   * files, or else that of the airport.
   */
  private Optional<Heights> findElevation(Footprint field) {
    Optional<Airfield> airfield = bands.input().airfieldAt(position);
    Optional<Heights> listed =
        airfield
            .map(Airfield::elevationFt)
            .map(feet -> convert(Level.of(feet + " ft AMSL"), field));
    return airfield.filter(Airfield::isStated).isPresent()
        ? listed
        : Typed.of(() -> convert(new Level("GND", "1 ft AGL"), field))
            .asOptional()
            .or(() -> listed);
  }

  /** Returns the range of an unknown elevation, which reaches up to the estimated ground. */
  private Level possibleElevations(Footprint field) {
    EarthSurface earth = bands.surface();
    OptionalLong highestMm =
        earth == null ? OptionalLong.empty() : earth.estimateHighestGroundMm(field);
    long feet =
        highestMm.isPresent()
            ? Math.ceilDiv(10 * highestMm.getAsLong(), Datum.TENTHS_OF_MM_PER_FOOT)
            : HIGHEST_AIRFIELD_FEET;
    return new Level(LOWEST_LAND, feet + " ft AMSL");
  }

  /** Returns whether the elevation of a base had to be assumed. */
  public boolean hasUnknownElevation() {
    return entries.stream().anyMatch(each -> !each.isKnown());
  }

  /**
   * Returns the sortie, which must have at least one leg in the air.
   *
   * @param text see {@link Sortie#text}
   */
  public Sortie build(String text) {
    List<Change> changes = new ArrayList<>();
    for (int i = 1; i < entries.size(); i++) {
      changes.add(changeInto(i));
    }
    long rate = options.slowestFeetPerMinute();
    var assumptions =
        new Sortie.Assumptions(
            rate,
            marginUs,
            terms.separation().datumMarginFt(),
            options.hasOneBand(),
            new Sortie.Rates(rate, rate),
            options.tolerances());
    List<Leg> legs = entries.stream().map(Entry::leg).toList();
    var punctual = new Sortie(text, origin, assumptions, legs, pieces, changes);
    long marginsUs = marginUs + punctual.marginAtEndUs(legs.size() - 1);
    requireAllowedDuration(0, marginsUs);
    List<Piece> widened = pieces.stream().map(each -> widen(each, punctual)).toList();
    return new Sortie(text, origin, assumptions, legs, widened, changes);
  }

  /**
   * Gives a piece its margin of time. A stay is also lengthened by the time in which the aircraft
   * enters and leaves it at its edge.
   */
  private Piece widen(Piece piece, Sortie punctual) {
    long entryUs = crossingUs(piece.leg(), -1);
    long exitUs = crossingUs(piece.leg(), 1);
    Volume volume = piece.level().volume();
    TimeInterval times =
        punctual.withMargin(piece.leg(), piece.startUs() - entryUs, piece.endUs() + exitUs);
    return new Piece(
        piece.leg(),
        piece.startUs(),
        piece.endUs(),
        new ExactVolume(
            new Volume(volume.footprint(), volume.heights(), times), piece.level().path()));
  }

  /**
   * Returns the time that the aircraft needs between the centre and the edge of a stay, or 0 if the
   * leg is no stay in the air.
   *
   * @param step -1 for the way in, or 1 for the way out
   */
  private long crossingUs(int stay, int step) {
    Position centre = entries.get(stay).leg().place();
    long radiusMm = entries.get(stay).radiusMm();
    long totalUs = 0;
    Position near = centre;
    for (int i = stay + step;
        i >= 0 && i < entries.size() && near.distanceMm(centre) < radiusMm;
        i += step) {
      Leg leg = entries.get(i).leg();
      if (leg.isStay()) {
        break;
      }
      totalUs +=
          Math.min(
              leg.endUs() - leg.startUs(),
              flightTimeUs(radiusMm + near.distanceMm(centre), entries.get(i).knots()));
      near = step > 0 ? leg.place() : i == 0 ? origin : entries.get(i - 1).leg().place();
    }
    return totalUs;
  }

  private Change changeInto(int index) {
    Entry previous = entries.get(index - 1);
    Entry next = entries.get(index);
    boolean endsAtLeg =
        next.leg().isOnGround() || (next.leg().isStay() && !previous.leg().isStay());
    // Both levels are converted over the leg in which the change is flown, and where it adjoins.
    List<Footprint> below =
        Stream.concat(
                previous.footprints().reversed().stream().limit(endsAtLeg ? Long.MAX_VALUE : 1),
                next.footprints().stream().limit(endsAtLeg ? 1 : Long.MAX_VALUE))
            .toList();
    return new Change(
        heightsOver(previous, below),
        heightsOver(next, below),
        endsAtLeg,
        crossingUs(index, -1),
        crossingUs(index - 1, 1));
  }

  private static Heights heightsOver(Entry entry, List<Footprint> footprints) {
    return footprints.stream()
        .map(entry.heightsOver())
        .reduce((one, other) -> one.including(other, 0))
        .orElseThrow();
  }

  /** Adds a block for a turn at the present position, unless the corridor contains it. */
  private void addTurn(int leg, Level level, Turn turn, long atUs, boolean follows) {
    if (turn.overshootMm() > halfWidthMm) {
      var circle = new Circle(position, turn.reachMm());
      addBlock(
          leg,
          circle,
          heightsOf(level, circle),
          follows ? atUs : atUs - turn.durationUs(),
          follows ? atUs + turn.durationUs() : atUs);
    }
  }

  private void addBlock(int leg, Footprint footprint, Heights heights, long startUs, long endUs) {
    var times = new TimeInterval(startUs, endUs);
    add(
        new Piece(
            leg,
            startUs,
            endUs,
            new ExactVolume(new Volume(footprint, heights.toBand(), times), null)));
  }

  /**
   * Returns a path for one flight level. A band or a width needs a block, because the minima
   * protect only the centre line of a path.
   */
  private ExactVolume volumeAlong(Footprint footprint, Level level, Position end, long endUs) {
    Heights heights = heightsOf(level, footprint);
    TimeInterval times = new TimeInterval(timeUs, endUs);
    if (heights.floor() != heights.ceiling() || options.tolerances().widthMm() > 0) {
      return new ExactVolume(new Volume(footprint, heights.toBand(), times), null);
    }
    long bufferFeet = terms.separation().bufferVerticalFt();
    return new ExactVolume(
        new Volume(footprint, heights.widenedBy(bufferFeet).toBand(), times),
        new FlightPath(
            List.of(
                new PathPoint(timeUs, position, heights.floor()),
                new PathPoint(endUs, end, heights.floor())),
            heights.datum()));
  }

  /** Returns the heights at which an aircraft may be while it keeps a level. */
  private Heights heightsOf(Level level, Footprint footprint) {
    Heights heights = convert(level, footprint);
    return referenceOf(level) == Reference.TOLERANT_ALTITUDE
        ? heights.widenedBy(options.tolerances().verticalFeet())
        : heights;
  }

  private Heights convert(Level level, Footprint footprint) {
    if (!level.isSingle()) {
      return Heights.of(bands.read(level.floor(), level.ceiling(), footprint).band());
    }
    return bands
        .readLevel(level.floor(), footprint)
        .map(reading -> Heights.of(reading.band()))
        .orElseGet(() -> {
          TypedHeight.Height exact = bands.input().height(level.floor());
          return new Heights(exact.datum(), exact.value(), exact.value());
        });
  }

  private Reference referenceOf(Level level) {
    if (TypedHeight.isSurface(level.floor())) {
      return Reference.FROM_SURFACE;
    }
    if (level.isSingle()
        && !BandReader.isExact(level.floor())
        && options.tolerances().verticalFeet() > 0) {
      return Reference.TOLERANT_ALTITUDE;
    }
    return Stream.of(level.floor(), level.ceiling())
            .allMatch(each ->
                BandReader.isExact(each)
                    && bands.input().height(each).datum() == Datum.STANDARD_PRESSURE)
        ? Reference.PRESSURE
        : Reference.ALTITUDE;
  }

  private void add(Piece piece) {
    if (pieces.size() == terms.limits().volumesPerNotice()) {
      throw new BadInput("sortie.too-many-volumes", pieces.size());
    }
    pieces.add(piece);
  }

  private void requireAllowedDuration(long furtherUs) {
    requireAllowedDuration(furtherUs, 2 * marginUs);
  }

  private void requireAllowedDuration(long furtherUs, long marginsUs) {
    long startUs = entries.isEmpty() ? timeUs : entries.getFirst().leg().startUs();
    long allowedUs = terms.limits().noticeDurationUs() - marginsUs;
    if (timeUs - startUs + furtherUs > allowedUs) {
      throw new BadInput(
          "notice.route.too-long",
          Duration.of(timeUs - startUs + furtherUs, ChronoUnit.MICROS),
          Duration.of(Math.max(0, allowedUs), ChronoUnit.MICROS));
    }
  }
}
