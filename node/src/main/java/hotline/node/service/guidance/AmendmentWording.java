package hotline.node.service.guidance;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.alarms.TitleNames;
import hotline.api.input.FlightParts;
import hotline.api.view.EnteredFlight;
import hotline.line.commitment.ExactVolume;
import hotline.node.base.Micros;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Words the amendments of a flight as an instruction to its pilot. */
final class AmendmentWording {
  /** Entering a flight again can round its times, which is not worth a radio call. */
  private static final Duration TIME_TOLERANCE = Duration.ofSeconds(2);

  private AmendmentWording() {}

  /**
   * What a pilot knows of one version of a flight.
   *
   * @param levels one level, or the lowest and the highest
   * @param floor the floor of the first volume, which gives the direction of a change of level
   * @param place an object that is equal for versions with the same route or area
   */
  record Version(List<String> levels, long floor, Instant start, Instant end, Object place) {
    /**
     * Describes a version.
     *
     * @param volumes its volumes; not empty
     * @param entered the flight as it was entered; null if no text describes it
     */
    static Version of(List<ExactVolume> volumes, @Nullable EnteredFlight entered) {
      // A move of an airborne flight appends blocks for the change of level.
      List<ExactVolume> paths = volumes.stream().filter(each -> each.path() != null).toList();
      List<ExactVolume> planned = paths.isEmpty() ? volumes : paths;
      HeightBand band = planned.getFirst().volume().heights();
      long floor =
          band.datum().isInFeet() ? band.floor() * Datum.TENTHS_OF_MM_PER_FOOT : band.floor() * 10;
      Object footprints =
          planned.stream().map(each -> each.volume().footprint()).collect(Collectors.toSet());
      if (entered != null) {
        return new Version(
            entered.levels(),
            floor,
            entered.start(),
            entered.end(),
            entered.isRoute() ? entered.routeLatLng() : footprints);
      }
      FlightParts parts = new FlightParts(ObstacleFinder.toViews(planned));
      long endUs =
          planned.stream().mapToLong(each -> each.volume().times().endUs()).max().orElseThrow();
      return new Version(parts.levels(), floor, parts.start(), Micros.toInstant(endUs), footprints);
    }
  }

  /**
   * Returns the present value of everything that differed in an earlier version, or an empty
   * sentence if nothing did. All earlier versions count, because the pilot may have been told any
   * of them.
   *
   * @param earlier the earlier versions, newest first
   */
  static Sentence describe(Version now, List<Version> earlier) {
    List<Sentence> parts = new ArrayList<>();
    List<Version> otherLevels =
        earlier.stream().filter(each -> !each.levels().equals(now.levels())).toList();
    if (!otherLevels.isEmpty()) {
      parts.add(describeLevels(now, otherLevels));
    }
    if (earlier.stream().anyMatch(each -> differ(each.start(), now.start()))) {
      parts.add(Sentence.of("pilot.start", now.start()));
    } else if (earlier.stream().anyMatch(each -> differ(each.end(), now.end()))) {
      parts.add(Sentence.of("pilot.finish", now.end()));
    }
    if (parts.isEmpty() && earlier.stream().anyMatch(each -> each.floor() != now.floor())) {
      parts.add(Sentence.of("pilot.amended"));
    } else if (earlier.stream().anyMatch(each -> !each.place().equals(now.place()))) {
      parts.add(Sentence.of("pilot.route"));
    }
    return Sentence.join(", ", parts);
  }

  private static Sentence describeLevels(Version now, List<Version> earlier) {
    if (now.levels().isEmpty()) {
      return Sentence.of("pilot.amended");
    }
    var levels = new TitleNames.Identifier(String.join("–", now.levels()));
    if (earlier.stream().allMatch(each -> each.floor() < now.floor())) {
      return Sentence.of("pilot.climb", levels);
    }
    return earlier.stream().allMatch(each -> each.floor() > now.floor())
        ? Sentence.of("pilot.descend", levels)
        : Sentence.of("pilot.levels", levels);
  }

  private static boolean differ(Instant one, Instant other) {
    return Duration.between(one, other).abs().compareTo(TIME_TOLERANCE) > 0;
  }
}
