package hotline.node.service.imports;

import static java.util.Objects.requireNonNull;

import hotline.airspace.Position;
import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedDuration;
import hotline.api.input.SortieSetting;
import hotline.api.input.SortieText;
import hotline.formats.AtsMessage;
import hotline.formats.FiledPlan;
import hotline.formats.FiledPlan.Level;
import hotline.formats.FiledPlan.Step;
import hotline.formats.PlanRemarks;
import hotline.node.base.Micros;
import hotline.node.points.PointList;
import hotline.safetynet.flight.MemberNames;
import hotline.spreadsheet.ListedSortie;
import hotline.spreadsheet.NominalBand;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * Converts one FPL message into a sortie. A name that cannot be resolved refuses the plan until the
 * officer gives its position. What the plan states, but the sortie does not use, is compared with
 * the sortie.
 */
final class FlightPlanConverter {
  private static final long NM_MM = TypedDistance.NAUTICAL_MILE_MM;
  private static final String DEFAULT_TAXI = "5 min";

  /** Two points that are closer than this are the same place. */
  private static final long SAME_PLACE_MM = 300_000;

  /** A word of a remark is not taken for a place that lies further from the route than this. */
  private static final long NAMESAKE_RANGE_MM = 150 * NM_MM;

  /** Covers the rounding of a position to whole minutes. */
  private static final long ROUNDING_MM = NM_MM;

  /** A plan without a date that lies further ahead may be one of a flight that is over. */
  private static final Duration UNDATED_LEAD_MAX = Duration.ofHours(12);

  /** The filed speed is that of the cruise, so the climb and the approach add this much time. */
  private static final double SECONDS_PER_FOOT_OF_CRUISE = 0.03;

  /** A resolved point, with the speed, the levels and the stay that apply from there. */
  private record Point(String text, Position position, Step step, List<Level> levels) {
    long staySeconds() {
      return step.stay().toSeconds();
    }
  }

  private final AtsMessage message;
  private final FiledPlan plan;
  private final SortieAnswers answers;
  private final InputReader input;
  private final SortieDraft draft;
  private final PlanPlaces places;

  FlightPlanConverter(
      AtsMessage message,
      SortieAnswers answers,
      PointList list,
      InputReader input,
      SortieDraft draft) {
    this.message = message;
    this.answers = answers;
    this.input = input;
    this.draft = draft;
    plan = requireNonNull(message.plan());
    places = new PlanPlaces(answers, list, input, draft);
  }

  /** Completes the draft, or adds its faults. It may also throw {@link BadInput}. */
  void convert() {
    LocalDate day = message.day() == null ? assumeDay() : message.day();
    draft.subject =
        new ListedSortie.Subject(
            message.departure(), message.destination(), day, message.offBlocks());
    List<Point> points = resolvePoints();
    boolean hasStay = plan.steps().stream().anyMatch(each -> !each.stay().isZero());
    Optional<String> radius = hasStay ? answers.ask(SortieSetting.STAY_RADIUS) : Optional.empty();
    if (hasStay && radius.isEmpty()) {
      draft.refuse("filed.needs-radius");
    }
    readFormation();
    if (!draft.faults.isEmpty()) {
      return;
    }
    long radiusMm = radius.map(TypedDistance::mm).orElse(0L);
    ImportedLegs legs = writeLegs(points, radiusMm);
    draft.text = legs.land(elevationOf(plan.steps().getLast()));
    compareRemarks(points, Math.max(radiusMm, TypedDistance.mm(legs.width) / 2));
    String usualTaxi = answers.find(SortieSetting.TAXI).orElse(DEFAULT_TAXI);
    String taxi =
        plan.taxi() == null ? usualTaxi : ImportedLegs.writeSeconds(plan.taxi().toSeconds());
    long taxiUs = taxi.equals(ImportedLegs.writeSeconds(0)) ? 0 : TypedDuration.us(taxi);
    draft.takeOff = offBlocksOn(day).plusSeconds(taxiUs / 1_000_000);
    draft.notes.addFirst(Sentence.of("filed.assumed", taxi, legs.margin.write(), legs.width));
    draft.notes.addAll(places.describeOrigins());
    if (plan.hasAlternates()) {
      draft.notes.add(Sentence.of("filed.alternates"));
    }
  }

  /**
   * Warns about a remark that may contradict the sortie. Its heights must all lie in the band of
   * one leg, because a block of levels is not declared by flying at each of its limits.
   */
  private void compareRemarks(List<Point> points, long reachMm) {
    PlanRemarks remarks = plan.remarks();
    if (points.stream()
        .map(each -> NominalBand.of(bandOf(each.levels())))
        .noneMatch(band ->
            remarks.heightsFeet().stream()
                .allMatch(feet -> band.filter(it -> it.contains(feet)).isPresent()))) {
      draft.warnings.add(Sentence.of("filed.remark.height"));
    }
    if (remarks.distanceMm() > reachMm
        || remarks.positions().stream()
            .anyMatch(
                at -> points.stream().allMatch(it -> it.position().distanceMm(at) > reachMm))) {
      draft.warnings.add(Sentence.of("filed.remark.place"));
    }
    comparePlaces(points, reachMm);
    if (remarks.mayCancel()) {
      draft.warnings.add(Sentence.of("filed.remark.cancelled"));
    }
    if (remarks.hasOtherTime()) {
      draft.warnings.add(Sentence.of("filed.remark.time"));
    }
  }

  /** Warns about a remark that names a place off the route, or a landing between its ends. */
  private void comparePlaces(List<Point> points, long reachMm) {
    PlanRemarks remarks = plan.remarks();
    List<Point> covered =
        remarks.mentionsLanding() ? List.of(points.getFirst(), points.getLast()) : points;
    boolean isOffRoute = false;
    boolean namesPlace = false;
    for (String word : remarks.places()) {
      List<Position> meanings =
          places.meaningsOf(word).stream()
              .filter(at -> isNear(at, points, NAMESAKE_RANGE_MM))
              .toList();
      namesPlace |= !meanings.isEmpty();
      isOffRoute |=
          !meanings.isEmpty() && meanings.stream().noneMatch(at -> isNear(at, covered, reachMm));
    }
    boolean isLocalFlight = distanceMm(points.getFirst(), points.getLast()) == 0;
    if (isOffRoute || (remarks.mentionsLanding() && !namesPlace && !isLocalFlight)) {
      draft.warnings.add(
          Sentence.of(remarks.mentionsLanding() ? "filed.remark.landing" : "filed.remark.name"));
    }
  }

  private static boolean isNear(Position place, List<Point> points, long rangeMm) {
    return points.stream().anyMatch(each -> each.position().distanceMm(place) <= rangeMm);
  }

  private void compareEstimates(PlanTiming timing, ImportedLegs legs) {
    List<String> unused = new ArrayList<>();
    List<String> missed = new ArrayList<>();
    for (FiledPlan.Estimate each : plan.estimates()) {
      OptionalDouble miss = timing.missOf(each);
      if (miss.isEmpty()) {
        unused.add(each.name());
      } else if (miss.getAsDouble()
          > (double) Math.max(60, legs.marginAfter(each.elapsed()).toSeconds())) {
        missed.add(each.name());
      }
    }
    if (!missed.isEmpty()) {
      draft.warnings.add(Sentence.of("filed.estimates-differ", missed));
    }
    if (!unused.isEmpty()) {
      draft.notes.add(Sentence.of("filed.estimates-unused", unused));
    }
  }

  private Instant offBlocksOn(LocalDate day) {
    return day.atStartOfDay().plus(requireNonNull(message.offBlocks())).toInstant(ZoneOffset.UTC);
  }

  /** Returns the first day on which the flight is not yet over. */
  private LocalDate assumeDay() {
    Instant now = Micros.toInstant(input.nowUs());
    LocalDate day = LocalDate.ofInstant(now, ZoneOffset.UTC).minusDays(1);
    while (offBlocksOn(day).plus(plan.duration()).isBefore(now)) {
      day = day.plusDays(1);
    }
    boolean isPlain =
        offBlocksOn(day).isBefore(now.plus(UNDATED_LEAD_MAX)) && offBlocksOn(day).isAfter(now);
    (isPlain ? draft.notes : draft.warnings).add(Sentence.of("filed.no-date", day.toString()));
    return day;
  }

  private void readFormation() {
    if (plan.aircraftCount() > 1) {
      List<String> members =
          answers.find(SortieSetting.FORMATION, message.callSign()).stream()
              .flatMap(names -> MemberNames.parse(List.of(names)).stream())
              .filter(each -> !each.equalsIgnoreCase(message.callSign()))
              .toList();
      draft.members = members.isEmpty() ? null : members;
      draft.notes.add(
          members.isEmpty()
              ? Sentence.of("filed.formation.unnamed", plan.aircraftCount())
              : Sentence.of("filed.formation.named", plan.aircraftCount(), members));
    }
  }

  private List<Point> resolvePoints() {
    List<Step> steps = plan.steps();
    List<Point> points = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      List<Level> levels = levelsOf(step);
      for (String place : places.resolve(steps, i)) {
        points.add(new Point(place, input.position(place), step, levels));
      }
    }
    return points;
  }

  private List<Level> levelsOf(Step step) {
    List<Level> filed = step.cruise().levels();
    if (!filed.isEmpty() && !step.cruise().isOpenClimb()) {
      return filed;
    }
    Optional<String> answer =
        answers.ask(filed.isEmpty() ? SortieSetting.VFR_LEVELS : SortieSetting.CLIMB_TOP);
    if (answer.isEmpty()) {
      draft.refuse(filed.isEmpty() ? "filed.needs-levels" : "filed.needs-climb-top");
    }
    return Stream.concat(
            filed.stream(),
            answer.stream()
                .flatMap(each -> SortieText.limitsOf(each).stream())
                .map(each -> new Level(each, input.height(each).value())))
        .toList();
  }

  private String elevationOf(Step base) {
    return answers.find(SortieSetting.ELEVATION, base.name()).orElse("");
  }

  private ImportedLegs writeLegs(List<Point> points, long radiusMm) {
    List<PlanTiming.Waypoint> route = toWaypoints(points);
    double stillAirSeconds = route.stream().mapToDouble(PlanTiming.Waypoint::stillAirSeconds).sum();
    long flightSeconds =
        plan.duration().toSeconds()
            - route.stream().mapToLong(PlanTiming.Waypoint::staySeconds).sum();
    long uncertainSeconds = checkDuration(points, stillAirSeconds, flightSeconds);
    var timing = new PlanTiming(route, plan.duration(), plan.estimates());
    var legs =
        new ImportedLegs(
            answers,
            points.getFirst().text(),
            elevationOf(plan.steps().getFirst()),
            uncertainSeconds,
            0);
    compareEstimates(timing, legs);
    // A flight that only stays at its aerodrome does so for all of its time.
    long spareSeconds = stillAirSeconds == 0 ? Math.max(0, flightSeconds) : 0;
    Point at = points.getFirst();
    List<Level> arriving = at.levels();
    for (int i = 0; i + 1 < points.size(); i++) {
      Point from = points.get(i);
      Point to = points.get(i + 1);
      if (from.staySeconds() > 0) {
        // The change of level may be flown before the stay or in it, so the stay has both levels.
        String band = bandOf(Stream.concat(arriving.stream(), from.levels().stream()).toList());
        writeStay(legs, from, to, band, from.staySeconds() + spareSeconds, radiusMm);
        spareSeconds = 0;
        arriving = from.levels();
      } else if (distanceMm(at, to) > 0) {
        double pace = timing.legSeconds(i) / route.get(i).stillAirSeconds();
        double knots = from.step().cruise().knots() / (pace > 0 ? pace : 1);
        legs.flyTo(to.text(), bandOf(from.levels()), knots);
        arriving = from.levels();
      }
      at = distanceMm(at, to) > 0 ? to : at;
    }
    return legs;
  }

  private static List<PlanTiming.Waypoint> toWaypoints(List<Point> points) {
    List<PlanTiming.Waypoint> route = new ArrayList<>();
    for (int i = 0; i < points.size(); i++) {
      Point from = points.get(i);
      long mm =
          from.staySeconds() > 0
              ? 0
              : distanceMm(from, points.get(Math.min(i + 1, points.size() - 1)));
      route.add(
          new PlanTiming.Waypoint(
              from.step().name(), from.position(), secondsFor(mm, from), from.staySeconds()));
    }
    return route;
  }

  /**
   * Refuses or questions a total time that does not fit the route, which may lack a part.
   *
   * @return what to add to the margin, because the plan does not say at which end of the flight the
   *     time for the climb and the approach is spent
   */
  private long checkDuration(List<Point> points, double stillAirSeconds, long flightSeconds) {
    boolean hasStay = flightSeconds < plan.duration().toSeconds();
    if (stillAirSeconds == 0 && !hasStay) {
      throw new BadInput("filed.no-route");
    }
    if (stillAirSeconds > 0 && flightSeconds <= 0) {
      throw new BadInput("filed.too-short");
    }
    double extraSeconds = stillAirSeconds == 0 ? 0 : (double) flightSeconds - stillAirSeconds;
    double windSeconds = Math.max(600, stillAirSeconds / 4);
    long highestFeet =
        points.stream()
            .flatMap(each -> each.levels().stream())
            .mapToLong(Level::feet)
            .max()
            .orElse(0);
    double climbSeconds = SECONDS_PER_FOOT_OF_CRUISE * (double) Math.max(0, highestFeet);
    if (extraSeconds < -windSeconds || extraSeconds > windSeconds + climbSeconds) {
      draft.warnings.add(
          Sentence.of(
              "filed.duration-differs",
              Duration.ofMinutes(Math.round(stillAirSeconds / 60)),
              Duration.ofSeconds(flightSeconds)));
    }
    return Math.round(Math.clamp(extraSeconds - windSeconds, 0, climbSeconds) / 2);
  }

  /** Writes a stay as one circle, which contains the given radius around both of its points. */
  private void writeStay(
      ImportedLegs legs, Point entry, Point exit, String band, long seconds, long radiusMm) {
    long halfMm = distanceMm(entry, exit) / 2;
    long roundingMm = entry.step().position() == null ? 0 : ROUNDING_MM;
    if (halfMm == 0) {
      legs.stay(band, seconds, radiusMm + roundingMm);
      return;
    }
    Position from = entry.position();
    Position centre = from.toward(from.initialBearingMillidegrees(exit.position()), halfMm);
    long legSeconds = Math.clamp(Math.round(secondsFor(halfMm, entry)), 1, seconds / 3);
    double knots = 3_600.0 * (double) halfMm / NM_MM / (double) legSeconds;
    legs.flyTo(ImportedLegs.write(centre), band, knots);
    legs.stay(band, seconds - 2 * legSeconds, radiusMm + roundingMm + halfMm);
    legs.flyTo(exit.text(), band, knots);
  }

  private static double secondsFor(long mm, Point from) {
    return 3_600.0 * (double) mm / NM_MM / from.step().cruise().knots();
  }

  private static long distanceMm(Point from, Point to) {
    long mm = from.position().distanceMm(to.position());
    return mm < SAME_PLACE_MM ? 0 : mm;
  }

  /** Returns the band of some levels. Of two with one height, the altitude has the wider margin. */
  private static String bandOf(List<Level> levels) {
    Level low = Collections.min(levels, Comparator.comparingLong(Level::feet));
    Level high = Collections.max(levels, Comparator.comparingLong(Level::feet));
    return low.feet() < high.feet()
        ? SortieText.levelOf(low.text(), high.text())
        : levels.stream()
            .map(Level::text)
            .filter(it -> it.endsWith("AMSL"))
            .findFirst()
            .orElse(low.text());
  }
}
