package hotline.node.service.imports;

import static java.util.Objects.requireNonNull;

import hotline.airspace.typed.InputReader;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedSpeed;
import hotline.api.input.SortieSetting;
import hotline.atlas.WorldGazetteer;
import hotline.formats.GpxPath;
import hotline.formats.GpxTimes;
import hotline.formats.SimplifiedTrack;
import hotline.node.base.Micros;
import hotline.spreadsheet.ListedSortie;
import hotline.spreadsheet.NominalBand;
import hotline.text.Sentence;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoublePredicate;

/**
 * Converts one GPX path into a sortie. The times of a track give its speeds and, unless they have
 * passed, its take-off. Elevations give the levels only if the officer says so. Whatever the file
 * states, but the sortie does not use, is compared with the sortie.
 */
final class GpxConverter {
  private static final double FEET_PER_METRE = 1 / 0.3048;

  /** Covers the error of a satellite height, which some devices give above the ellipsoid. */
  private static final long ELEVATION_MARGIN_FEET = 200;

  /** The lowest airport within this distance shows that the ground is not at sea level. */
  private static final double SURROUNDINGS_NM = 20;

  /** A stay needs a circle, even if the route has no width. */
  private static final long STAY_RADIUS_MIN_MM = TypedDistance.NAUTICAL_MILE_MM / 2;

  private final GpxPath path;
  private final SortieAnswers answers;
  private final InputReader input;
  private final SortieDraft draft;

  GpxConverter(GpxPath path, SortieAnswers answers, InputReader input, SortieDraft draft) {
    this.path = path;
    this.answers = answers;
    this.input = input;
    this.draft = draft;
  }

  /** Completes the draft, or adds its faults. */
  void convert() {
    draft.label = answers.find(SortieSetting.CALL_SIGN).orElse("");
    Optional<GpxPath> timed = GpxTimes.fromTakeOff(path);
    boolean isTimed = timed.isPresent() && path.element().equals("trk");
    Optional<Instant> planned =
        timed
            .filter(_ -> isTimed)
            .map(each -> requireNonNull(each.points().getFirst().time()))
            .filter(time -> time.isAfter(Micros.toInstant(input.nowUs())));
    Optional<Instant> takeOff =
        answer(SortieSetting.TAKE_OFF, planned.isEmpty()).map(Instant::parse).or(() -> planned);
    Optional<Double> knots = answer(SortieSetting.SPEED, !isTimed).map(TypedSpeed::parseKnots);
    Optional<String> levels = answers.ask(SortieSetting.LEVELS);
    if (takeOff.isEmpty() || levels.isEmpty() || (knots.isEmpty() && !isTimed)) {
      draft.refuse("filed.unanswered");
      return;
    }
    if (levels.get().equals(SortieAnswers.FILE_LEVELS) && !path.hasElevations()) {
      draft.refuse("gpx.no-elevations");
      return;
    }
    SimplifiedTrack track =
        knots
            .map(speed -> SimplifiedTrack.atSpeed(path, speed))
            .orElseGet(() -> SimplifiedTrack.atRecordedTimes(timed.orElseThrow()));
    ImportedLegs legs = writeLegs(track, levels.get());
    compareLevels(track, levels.get());
    if (timed.isEmpty() && GpxTimes.hasTimes(path)) {
      (path.element().equals("trk") ? draft.warnings : draft.notes)
          .add(Sentence.of("gpx.times-unused"));
    }
    timed.ifPresent(each -> compareTimes(each, takeOff.get(), knots, legs));
    draft.takeOff = takeOff.get().truncatedTo(ChronoUnit.SECONDS);
    LocalDateTime start = LocalDateTime.ofInstant(draft.takeOff, ZoneOffset.UTC);
    draft.subject =
        new ListedSortie.Subject(
            ListedSortie.GPX_DEPARTURE,
            digest(),
            start.toLocalDate(),
            Duration.ofHours(start.getHour()).plusMinutes(start.getMinute()));
    if (path.element().equals("wpt")) {
      draft.notes.add(Sentence.of("gpx.waypoint-order"));
    }
    if (path.segmentCount() > 1) {
      draft.warnings.add(Sentence.of("gpx.segments", path.segmentCount()));
    }
  }

  private Optional<String> answer(SortieSetting setting, boolean isNeeded) {
    return isNeeded ? answers.ask(setting) : answers.find(setting);
  }

  private void compareTimes(
      GpxPath timed, Instant takeOff, Optional<Double> knots, ImportedLegs legs) {
    Instant stated = requireNonNull(timed.points().getFirst().time());
    Duration difference = knots.map(it -> GpxTimes.differenceAt(it, timed)).orElse(Duration.ZERO);
    Duration offset =
        stated.isAfter(Micros.toInstant(input.nowUs()))
            ? Duration.between(stated, takeOff).abs()
            : Duration.ZERO;
    difference = difference.plus(offset);
    Duration flown = Duration.between(stated, requireNonNull(timed.points().getLast().time()));
    if (offset.compareTo(legs.marginAfter(Duration.ZERO).plusMinutes(1)) >= 0
        || difference.compareTo(legs.marginAfter(flown).plusMinutes(1)) >= 0) {
      draft.warnings.add(
          Sentence.of("gpx.times-differ", difference.truncatedTo(ChronoUnit.MINUTES)));
    }
    if (timed.points().size() < path.points().size()) {
      draft.notes.add(Sentence.of("gpx.ground-time"));
    }
  }

  private void compareLevels(SimplifiedTrack track, String levels) {
    boolean usesElevations = levels.equals(SortieAnswers.FILE_LEVELS);
    List<NominalBand> bands =
        track.legs().stream()
            .flatMap(leg -> NominalBand.of(usesElevations ? bandOf(leg.points()) : levels).stream())
            .toList();
    if (bands.isEmpty()) {
      return; // Heights above the ground cannot be compared.
    }
    DoublePredicate isAbove = feet -> bands.stream().allMatch(band -> band.isBelow(feet));
    boolean hasOtherLevel =
        path.levels().stream()
            .anyMatch(level ->
                level.isRemark()
                    ? isAbove.test(level.feet().getFirst())
                    : level.feet().stream()
                        .noneMatch(feet -> bands.stream().anyMatch(it -> it.contains(feet))));
    // An elevation is that of the aircraft, or of the ground below it.
    if (hasOtherLevel
        || (path.hasElevations()
            && path.points().stream().mapToDouble(GpxConverter::feetOf).anyMatch(isAbove))) {
      draft.warnings.add(Sentence.of("gpx.other-level"));
    }
    if (usesElevations && beginsBelowItsBase()) {
      draft.warnings.add(Sentence.of("gpx.relative-elevations"));
    }
  }

  /**
   * Returns whether the elevations seem to be measured from the take-off, as those of drones are.
   */
  private boolean beginsBelowItsBase() {
    GpxPath.Point first = path.points().getFirst();
    double startFeet = feetOf(first);
    return answers
        .find(SortieSetting.ELEVATION, ImportedLegs.nameOf(first.position()))
        .flatMap(NominalBand::of)
        .map(NominalBand::floorFeet)
        .or(() ->
            WorldGazetteer.airportElevationFtNear(first.position(), SURROUNDINGS_NM).stream()
                .filter(_ -> Math.abs(startFeet) < ELEVATION_MARGIN_FEET)
                .mapToObj(feet -> (double) feet)
                .findFirst())
        .filter(baseFeet -> baseFeet > startFeet + 2 * ELEVATION_MARGIN_FEET)
        .isPresent();
  }

  /** Writes the text of the sortie. */
  private ImportedLegs writeLegs(SimplifiedTrack track, String levels) {
    boolean usesElevations = levels.equals(SortieAnswers.FILE_LEVELS);
    var legs =
        new ImportedLegs(
            answers,
            ImportedLegs.write(track.origin()),
            elevationOf(path.points().getFirst(), usesElevations),
            0,
            track.deviationMm());
    for (SimplifiedTrack.Leg leg : track.legs()) {
      String level = usesElevations ? bandOf(leg.points()) : levels;
      if (leg.knots() > 0) {
        legs.flyTo(ImportedLegs.write(leg.to()), level, leg.knots());
      } else {
        legs.stay(
            level,
            Math.round(leg.seconds()),
            Math.max(STAY_RADIUS_MIN_MM, TypedDistance.mm(legs.width) / 2));
      }
    }
    draft.text = legs.land(elevationOf(path.points().getLast(), usesElevations));
    draft.notes.add(Sentence.of("gpx.assumed", legs.margin.write(), legs.width));
    if (track.legs().size() + 1 < path.points().size()) {
      draft.notes.add(
          Sentence.of(
              "gpx.simplified",
              path.points().size(),
              track.legs().size(),
              ImportedLegs.writeMm(track.deviationMm())));
    }
    return legs;
  }

  private String elevationOf(GpxPath.Point base, boolean usesElevations) {
    return answers
        .find(SortieSetting.ELEVATION, ImportedLegs.nameOf(base.position()))
        .orElseGet(() -> usesElevations ? Math.round(feetOf(base)) + " ft" : "");
  }

  private static double feetOf(GpxPath.Point point) {
    return requireNonNull(point.elevationM()) * FEET_PER_METRE;
  }

  private static String bandOf(List<GpxPath.Point> points) {
    DoubleSummaryStatistics feet =
        points.stream().mapToDouble(GpxConverter::feetOf).summaryStatistics();
    long floor = 100 * (long) Math.floor(feet.getMin() / 100) - ELEVATION_MARGIN_FEET;
    long ceiling = 100 * (long) Math.ceil(feet.getMax() / 100) + ELEVATION_MARGIN_FEET;
    return (floor < 0 || ceiling <= 0 ? "GND" : floor + " ft AMSL")
        + "-"
        + Math.max(ceiling, ELEVATION_MARGIN_FEET)
        + " ft AMSL";
  }

  /** Identifies the path by its positions, so that a file which is saved again still matches. */
  private String digest() {
    ByteBuffer positions = ByteBuffer.allocate(2 * Long.BYTES * path.points().size());
    for (GpxPath.Point each : path.points()) {
      positions.putLong(each.position().latNanodegrees()).putLong(each.position().lngNanodegrees());
    }
    return ImportService.hashHex(positions.array()).substring(0, 8).toUpperCase(Locale.ROOT);
  }
}
