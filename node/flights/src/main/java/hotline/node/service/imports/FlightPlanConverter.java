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
import hotline.node.base.Micros;
import hotline.node.points.PointList;
import hotline.safetynet.flight.MemberNames;
import hotline.spreadsheet.ListedSortie;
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
import java.util.stream.Stream;

/**
 * Converts one FPL message into a sortie. A name that cannot be resolved refuses the plan until the
 * officer gives its position.
 *
 * <p>The total time of field 16 is the only ground speed that a plan has. What the stays leave of
 * it is therefore shared among the legs, in proportion to the time that each takes in still air.
 */
final class FlightPlanConverter {
  private static final long NM_MM = TypedDistance.NAUTICAL_MILE_MM;
  private static final String DEFAULT_TAXI = "5 min";

  /** Two points that are closer than this are the same place. */
  private static final long SAME_PLACE_MM = 300_000;

  /** Covers the rounding of a position to whole minutes. */
  private static final long ROUNDING_MM = NM_MM;

  /** A plan without a date that lies further ahead may be one of a flight that is over. */
  private static final Duration UNDATED_LEAD_MAX = Duration.ofHours(12);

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
    ImportedLegs legs = writeLegs(points, radius.map(TypedDistance::mm).orElse(0L));
    draft.text = legs.land(elevationOf(plan.steps().getLast()));
    String taxi = answers.find(SortieSetting.TAXI).orElse(DEFAULT_TAXI);
    long taxiUs = taxi.equals(ImportedLegs.writeSeconds(0)) ? 0 : TypedDuration.us(taxi);
    LocalDate day = message.day() == null ? assumeDay() : message.day();
    draft.takeOff = offBlocksOn(day).plusSeconds(taxiUs / 1_000_000);
    draft.subject =
        new ListedSortie.Subject(
            message.departure(), message.destination(), day, message.offBlocks());
    draft.notes.addFirst(Sentence.of("filed.assumed", taxi, legs.margin, legs.width));
    draft.notes.addAll(places.describeOrigins());
    if (plan.hasAlternates()) {
      draft.notes.add(Sentence.of("filed.alternates"));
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
    if (!step.cruise().levels().isEmpty()) {
      return step.cruise().levels();
    }
    Optional<String> answer = answers.ask(SortieSetting.VFR_LEVELS);
    if (answer.isEmpty()) {
      draft.refuse("filed.needs-levels");
    }
    return answer.stream()
        .flatMap(each -> SortieText.limitsOf(each).stream())
        .map(each -> new Level(each, input.height(each).value()))
        .toList();
  }

  private String elevationOf(Step base) {
    return answers.find(SortieSetting.ELEVATION, base.name()).orElse("");
  }

  private ImportedLegs writeLegs(List<Point> points, long radiusMm) {
    double stillAirSeconds = 0;
    long flightSeconds = plan.duration().toSeconds();
    for (int i = 0; i + 1 < points.size(); i++) {
      Point from = points.get(i);
      flightSeconds -= from.staySeconds();
      if (from.staySeconds() == 0) {
        stillAirSeconds += secondsFor(distanceMm(from, points.get(i + 1)), from);
      }
    }
    checkDuration(stillAirSeconds, flightSeconds);
    var legs =
        new ImportedLegs(
            answers,
            points.getFirst().text(),
            elevationOf(plan.steps().getFirst()),
            Math.max(0, flightSeconds),
            0);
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
        double knots = from.step().cruise().knots() * stillAirSeconds / (double) flightSeconds;
        legs.flyTo(to.text(), bandOf(from.levels()), knots);
        arriving = from.levels();
      }
      at = distanceMm(at, to) > 0 ? to : at;
    }
    return legs;
  }

  /** Refuses or questions a total time that does not fit the route, which may lack a part. */
  private void checkDuration(double stillAirSeconds, long flightSeconds) {
    boolean hasStay = flightSeconds < plan.duration().toSeconds();
    if (stillAirSeconds == 0 && !hasStay) {
      throw new BadInput("filed.no-route");
    }
    if (stillAirSeconds > 0 && flightSeconds <= 0) {
      throw new BadInput("filed.too-short");
    }
    double difference = Math.abs((double) flightSeconds - stillAirSeconds);
    if (stillAirSeconds > 0 && difference > Math.max(600, stillAirSeconds / 4)) {
      draft.warnings.add(
          Sentence.of(
              "filed.duration-differs",
              Duration.ofMinutes(Math.round(stillAirSeconds / 60)),
              Duration.ofSeconds(flightSeconds)));
    }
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
