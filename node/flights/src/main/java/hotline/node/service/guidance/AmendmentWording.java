package hotline.node.service.guidance;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.alarms.SpokenLevels;
import hotline.alarms.TitleNames;
import hotline.api.input.FlightParts;
import hotline.api.input.SortieText;
import hotline.api.view.EnteredFlight;
import hotline.api.view.EnteredSortie;
import hotline.line.commitment.ExactVolume;
import hotline.node.base.Micros;
import hotline.node.service.notice.NoticeService;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Words the amendments of a flight as an instruction to its pilot. */
final class AmendmentWording {
  /** Entering a flight again can round its times, which is not worth a radio call. */
  private static final Duration TIME_TOLERANCE = Duration.ofSeconds(2);

  private AmendmentWording() {}

  /** An instruction in the released wording of the API, and as it is read out. */
  record Instruction(Sentence written, Sentence spoken) {
    static final Instruction UNSPECIFIC = new Instruction(Sentence.of("pilot.amended"));

    Instruction(Sentence words) {
      this(words, words);
    }
  }

  /**
   * What a pilot knows of one version of a flight.
   *
   * @param levels one level, or the lowest and the highest
   * @param band the heights of all volumes, which give the direction of a change of level
   * @param isRoute whether the end follows from the start
   * @param place an object that is equal for versions with the same route or area
   * @param legLevels the level of each airborne leg of a sortie; empty for any other flight
   */
  record Version(
      List<String> levels,
      HeightBand band,
      Instant start,
      Instant end,
      boolean isRoute,
      Object place,
      List<String> legLevels) {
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
      Datum datum = planned.getFirst().volume().heights().datum();
      List<HeightBand> bands =
          planned.stream()
              .map(each -> each.volume().heights())
              .filter(each -> each.datum() == datum)
              .toList();
      HeightBand band =
          new HeightBand(
              datum,
              bands.stream().mapToLong(HeightBand::floor).min().orElseThrow(),
              bands.stream().mapToLong(HeightBand::ceiling).max().orElseThrow());

      Object footprints =
          planned.stream().map(each -> each.volume().footprint()).collect(Collectors.toSet());
      if (entered != null && entered.sortie() != null) {
        return ofSortie(entered, entered.sortie(), band);
      }
      if (entered != null) {
        return new Version(
            entered.levels(),
            band,
            entered.start(),
            entered.end(),
            entered.isRoute(),
            entered.isRoute() ? entered.routeLatLng() : footprints,
            List.of());
      }
      FlightParts parts = new FlightParts(NoticeService.toVolumeViews(planned));
      long endUs =
          planned.stream().mapToLong(each -> each.volume().times().endUs()).max().orElseThrow();
      return new Version(
          parts.levels(),
          band,
          parts.start(),
          Micros.toInstant(endUs),
          !paths.isEmpty(),
          footprints,
          List.of());
    }

    private static Version ofSortie(EnteredFlight entered, EnteredSortie sortie, HeightBand band) {
      List<String> radii =
          sortie.legs().stream()
              .filter(leg -> leg.kind() == EnteredSortie.Kind.STAY)
              .map(EnteredSortie.Leg::detail)
              .toList();
      return new Version(
          entered.levels(),
          band,
          entered.start(),
          entered.end(),
          true,
          List.of(entered.routeLatLng(), radii),
          sortie.legs().stream()
              .filter(EnteredSortie.Leg::isAirborne)
              .map(EnteredSortie.Leg::level)
              .toList());
    }
  }

  /**
   * Returns the present value of everything that differed in an earlier version, or an empty
   * sentence if nothing did. All earlier versions count, because the pilot may have been told any
   * of them.
   *
   * @param earlier the earlier versions, newest first
   */
  static Instruction describe(Version now, List<Version> earlier, boolean isAirborne) {
    List<Instruction> parts = new ArrayList<>();
    List<Version> otherLevels =
        earlier.stream().filter(each -> !each.levels().equals(now.levels())).toList();
    if (!now.legLevels().isEmpty()) {
      if (earlier.stream().anyMatch(each -> !each.legLevels().equals(now.legLevels()))) {
        parts.add(describeLegs(now.legLevels()));
      }
    } else if (!otherLevels.isEmpty()) {
      parts.add(describeLevels(now, otherLevels, isAirborne));
    }
    if (earlier.stream().anyMatch(each -> differ(each.start(), now.start()))) {
      parts.add(new Instruction(Sentence.of("pilot.start", now.start())));
    }
    if (earlier.stream().anyMatch(each -> differ(expectedEnd(each, now), now.end()))) {
      parts.add(new Instruction(Sentence.of("pilot.finish", now.end())));
    }
    if (parts.isEmpty()
        && earlier.stream().anyMatch(each -> each.band().floor() != now.band().floor())) {
      parts.add(Instruction.UNSPECIFIC);
    } else if (earlier.stream().anyMatch(each -> !each.place().equals(now.place()))) {
      parts.add(new Instruction(Sentence.of("pilot.route")));
    }
    return new Instruction(
        Sentence.join(", ", parts.stream().map(Instruction::written).toList()),
        Sentence.join(", ", parts.stream().map(Instruction::spoken).toList()));
  }

  /** Returns the end that a pilot would assume who knows the earlier version and the new start. */
  private static Instant expectedEnd(Version earlier, Version now) {
    return now.isRoute()
        ? earlier.end().plus(Duration.between(earlier.start(), now.start()))
        : earlier.end();
  }

  /** Lists the levels of a sortie. Their range would read as permission to fly a whole block. */
  private static Instruction describeLegs(List<String> legs) {
    List<String> levels = Set.copyOf(legs).size() == 1 ? legs.subList(0, 1) : legs;
    List<Sentence> spoken =
        levels.stream()
            .map(SortieText::limitsOf)
            .map(it -> speak(it.getFirst(), it.getLast()))
            .toList();
    return new Instruction(
        Sentence.of("pilot.legs", new TitleNames.Identifier(String.join(", ", levels))),
        Sentence.of("pilot.legs", Sentence.join(", ", spoken)));
  }

  private static Instruction describeLevels(
      Version now, List<Version> earlier, boolean isAirborne) {
    if (now.levels().isEmpty()) {
      return Instruction.UNSPECIFIC;
    }
    var written = new TitleNames.Identifier(String.join("–", now.levels()));
    Sentence spoken = speak(now.levels().getFirst(), now.levels().getLast());
    if (isAirborne && earlier.stream().allMatch(each -> isBelow(each, now))) {
      return new Instruction(
          Sentence.of("pilot.climb", written), Sentence.of("say.planned.climb", spoken));
    }
    return (isAirborne && earlier.stream().allMatch(each -> isBelow(now, each)))
        ? new Instruction(
            Sentence.of("pilot.descend", written), Sentence.of("say.planned.descend", spoken))
        : new Instruction(
            Sentence.of("pilot.levels", written), Sentence.of("say.planned.levels", spoken));
  }

  /**
   * Returns whether an aircraft must climb from one version to the other, wherever it is in the
   * first.
   */
  private static boolean isBelow(Version lower, Version upper) {
    if (lower.band().datum() != upper.band().datum()) {
      return false;
    }
    if (lower.levels().size() == 1
        && upper.levels().size()
            == 1) { // The band of a level includes its buffers, which can overlap those of the
      // other level.
      return lower.band().floor() < upper.band().floor()
          || (lower.band().floor() == upper.band().floor()
              && lower.band().ceiling() < upper.band().ceiling());
    }
    return lower.band().ceiling() <= upper.band().floor();
  }

  /** Spells out a level, or a block of levels. */
  static Sentence speak(String lowest, String highest) {
    return lowest.equals(highest)
        ? SpokenLevels.of(lowest)
        : Sentence.of("say.block", SpokenLevels.of(lowest), SpokenLevels.of(highest));
  }

  private static boolean differ(Instant one, Instant other) {
    return Duration.between(one, other).abs().compareTo(TIME_TOLERANCE) > 0;
  }
}
