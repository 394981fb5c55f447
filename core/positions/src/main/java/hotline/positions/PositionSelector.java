package hotline.positions;

import hotline.airspace.Cells;
import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.line.base.EntityId;
import hotline.line.disclosure.PositionBatch;
import hotline.line.disclosure.PositionBatch.Report;
import hotline.line.terms.PositionSharing;
import hotline.traffic.report.AircraftLimits;
import hotline.traffic.report.Place;
import hotline.traffic.track.Track;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Builds the batch that a party sends at one instant. This is the only source of such batches. */
public final class PositionSelector {
  /** The scope that decides which aircraft come first if the agreement has none. */
  private static final PositionSharing.Near PRIORITY_SCOPE =
      new PositionSharing.Near(15 * 1_852_000L, 3_000);

  private static final int SEARCH_CELL_LEVEL = 9;
  private static final int SEARCH_CELLS_MAX = 8;

  /**
   * A position that is sent.
   *
   * @param nearFlight one of the receiver's flights that the aircraft is near, if there is one
   */
  public record Selected(Report report, Optional<EntityId> nearFlight) {}

  /** The positions to send, and whether others had to be omitted. */
  public record Selection(List<Selected> positions, boolean truncated) {
    public PositionBatch toBatch() {
      return new PositionBatch(
          truncated ? PositionBatch.Status.TRUNCATED : PositionBatch.Status.COMPLETE,
          positions.stream().map(Selected::report).toList());
    }
  }

  private PositionSelector() {}

  /**
   * Selects the airborne aircraft that are within the agreed scope. A doubtful position is omitted,
   * and makes the selection incomplete wherever it is, because the aircraft may be elsewhere. So
   * does a position that may be late, although it is sent.
   *
   * @param tracks the track of each of the sender's flights, from its own feeds
   * @param nowUs the present time on the clock of those tracks
   * @param limit the number of positions for which there is room
   */
  public static Selection select(
      SharingPlan plan, Map<EntityId, Track> tracks, long nowUs, int limit) {
    Optional<PositionSharing.Near> scope = plan.agreement().near();
    List<Selected> selected = new ArrayList<>();
    boolean hasDoubtful = false;
    for (EntityId flight : plan.flights()) {
      Track track = tracks.get(flight);
      Report report = track == null ? null : toReport(flight, track, nowUs);
      if (track != null && report != null && track.isDoubtful()) {
        hasDoubtful = true;
      } else if (report != null) {
        Optional<EntityId> nearFlight = findNearFlight(report, scope.orElse(PRIORITY_SCOPE), plan);
        hasDoubtful |= track != null && track.assessment().delayUs() > 0;
        if (scope.isEmpty() || nearFlight.isPresent()) {
          selected.add(new Selected(report, nearFlight));
        }
      }
    }
    selected.sort(Comparator.comparing(each -> each.nearFlight().isEmpty()));
    int room = Math.min(limit, PositionBatch.REPORTS_MAX);
    return new Selection(
        selected.stream().limit(room).toList(), hasDoubtful || selected.size() > room);
  }

  private static @Nullable Report toReport(EntityId flight, Track track, long nowUs) {
    Place place = track.place();
    long ageMs = Math.max(0, (nowUs - track.placeUs()) / 1_000);
    if (place == null
        || track.state() != Track.State.LIVE
        || track.onGround()
        || ageMs > PositionBatch.AGE_MAX_MS) {
      return null;
    }
    boolean hasOneVelocity = !hasDisputedVelocity(track);
    return new Report(
        flight,
        (int) ageMs,
        rounded(place.latNanodegrees(), PositionBatch.COORDINATE_UNIT_NANODEGREES),
        rounded(place.lngNanodegrees(), PositionBatch.COORDINATE_UNIT_NANODEGREES),
        Optional.ofNullable(track.pressureFt()),
        Optional.ofNullable(track.geometricFt()),
        Optional.ofNullable(track.trackMillidegrees())
            .filter(_ -> hasOneVelocity)
            .map(each -> rounded(each, 100) % 3_600),
        Optional.ofNullable(track.speedMilliknots())
            .filter(_ -> hasOneVelocity)
            .map(each -> rounded(each, 1_000)),
        Optional.ofNullable(track.climbFpm()));
  }

  /**
   * Returns whether the sender also checks the aircraft with a very different velocity. A report
   * has room for only one, so it then gives none, and the receiver derives it from the positions.
   */
  private static boolean hasDisputedVelocity(Track track) {
    Integer speed = track.speedMilliknots();
    Integer direction = track.trackMillidegrees();
    if (speed == null || direction == null) {
      return false;
    }
    double mps = speed / 1_000.0 / AircraftLimits.KNOTS_PER_MPS;
    double eastMps = mps * Math.sin(Math.toRadians(direction / 1_000.0));
    double northMps = mps * Math.cos(Math.toRadians(direction / 1_000.0));
    return track.assessment().alternatives().stream()
        .anyMatch(
            each -> Math.hypot(each.eastMps() - eastMps, each.northMps() - northMps) > mps / 2);
  }

  static int rounded(long value, long unit) {
    return Math.toIntExact(Math.floorDiv(value + unit / 2, unit));
  }

  private static Optional<EntityId> findNearFlight(
      Report report, PositionSharing.Near scope, SharingPlan plan) {
    Circle reach = new Circle(report.position(), scope.distanceMm());
    // Comparing two sets of cells is much cheaper than the exact test.
    Cells around = Cells.covering(reach, SEARCH_CELL_LEVEL, SEARCH_CELLS_MAX);
    return plan.airspace().stream()
        .filter(
            each -> isNear(each.extent().heights(), report, scope.heightFt(), plan.datumMarginFt()))
        .filter(each -> each.extent().cells().meets(around) && each.extent().cells().meets(reach))
        .filter(each ->
            CellDistance.isWithin(report.position(), scope.distanceMm(), each.extent().cells()))
        .map(SharingPlan.Airspace::flight)
        .findFirst();
  }

  /** An aircraft without any height may be at the height of the band, and so counts as near. */
  private static boolean isNear(HeightBand band, Report report, long scopeFt, long marginFt) {
    boolean byPressure =
        report.geometricFt().isEmpty()
            || (band.datum().isInFeet() && report.pressureFt().isPresent());
    Optional<Integer> feet = byPressure ? report.pressureFt() : report.geometricFt();
    if (feet.isEmpty()) {
      return true;
    }
    OptionalLong outsideFt =
        byPressure
            ? band.outsideFeet(Datum.STANDARD_PRESSURE, feet.get(), marginFt)
            : band.outsideFeet(Datum.W84, feet.get() * Datum.TENTHS_OF_MM_PER_FOOT / 10, marginFt);
    return outsideFt.orElse(0) <= scopeFt;
  }
}
