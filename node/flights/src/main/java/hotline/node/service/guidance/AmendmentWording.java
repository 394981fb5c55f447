package hotline.node.service.guidance;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.alarms.SpokenLevels;
import hotline.alarms.TitleNames;
import hotline.api.input.FlightParts;
import hotline.api.input.SortieText;
import hotline.api.view.EnteredFlight;
import hotline.api.view.EnteredSortie;
import hotline.flight.FlownRoute;
import hotline.flight.Sortie;
import hotline.line.commitment.ExactVolume;
import hotline.node.base.Micros;
import hotline.node.service.sortie.VolumeViews;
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

  /**
   * How long it takes to read a phrase out. A leg that ends sooner is behind the pilot by then, as
   * is the leg that <i>Declare as flown</i> ends at the position of the track.
   */
  private static final Duration READING_TIME = Duration.ofSeconds(10);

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
   * @param legs the airborne legs of a sortie; empty for any other flight
   * @param where the route or the area as it was entered, or an empty text
   */
  record Version(
      List<String> levels,
      HeightBand band,
      Instant start,
      Instant end,
      boolean isRoute,
      Object place,
      List<EnteredSortie.Leg> legs,
      String where) {
    List<String> legLevels() {
      return legs.stream().map(EnteredSortie.Leg::level).toList();
    }

    /**
     * Describes a version.
     *
     * @param route its route; not empty
     * @param entered the flight as it was entered; null if no text describes it
     */
    static Version of(FlownRoute route, @Nullable EnteredFlight entered) {
      // A move of an airborne flight appends blocks for the change of level, and the legs that have
      // ended keep their level. The last leg of a plain route has its present one.
      Sortie built = route.sortie();
      List<ExactVolume> volumes =
          built != null && entered != null && entered.sortie() == null
              ? List.of(built.levelVolumes().getLast())
              : route.volumes();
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
            List.of(),
            entered.where());
      }
      FlightParts parts = new FlightParts(VolumeViews.toVolumeViews(planned));
      long endUs =
          planned.stream().mapToLong(each -> each.volume().times().endUs()).max().orElseThrow();
      return new Version(
          parts.levels(),
          band,
          parts.start(),
          Micros.toInstant(endUs),
          !paths.isEmpty(),
          footprints,
          List.of(),
          "");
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
          sortie.legs().stream().filter(EnteredSortie.Leg::isAirborne).toList(),
          "");
    }
  }

  /**
   * Returns the present value of everything that differed in an earlier version, or an empty
   * sentence if nothing did. All earlier versions count, because the pilot may have been told any
   * of them.
   *
   * @param earlier the earlier versions, newest first
   * @param amendedInFlight when the flight was amended, or null if it was on the ground
   * @param isUnderWay whether the aircraft has left and the start has passed, so that only the end
   *     can still be met
   */
  static Instruction describe(
      Version now,
      List<Version> earlier,
      @Nullable Instant amendedInFlight,
      boolean isUnderWay,
      SpokenPlaces places) {
    boolean isAirborne = amendedInFlight != null;
    Instant from = amendedInFlight == null ? Instant.MIN : amendedInFlight.plus(READING_TIME);
    List<Sentence> written = new ArrayList<>();
    List<Sentence> levels = new ArrayList<>();
    List<Version> otherLevels =
        earlier.stream().filter(each -> !each.levels().equals(now.levels())).toList();
    if (!now.legs().isEmpty()) {
      if (earlier.stream().anyMatch(each -> !each.legLevels().equals(now.legLevels()))) {
        List<String> all = now.legLevels();
        written.add(
            Sentence.of(
                "pilot.legs",
                new TitleNames.Identifier(
                    String.join(", ", Set.copyOf(all).size() == 1 ? all.subList(0, 1) : all))));
        levels.addAll(speakLegs(now, earlier, from, places));
      }
    } else if (!otherLevels.isEmpty()) {
      Instruction words = describeLevels(now, otherLevels, isAirborne);
      written.add(words.written());
      levels.add(words.spoken());
    }
    List<Sentence> spoken = new ArrayList<>();
    boolean startsAnew = earlier.stream().anyMatch(each -> differ(each.start(), now.start()));
    boolean isStartAhead = !isUnderWay && now.start().isAfter(from);
    if (startsAnew) {
      written.add(Sentence.of("pilot.start", now.start()));
      if (isStartAhead) {
        spoken.add(
            now.isRoute()
                ? Sentence.of("say.plan.depart", nearestMinute(now.start()))
                : Sentence.of("say.plan.not-before", minuteFrom(now.start().plusSeconds(59))));
      }
    }
    spoken.addAll(levels);
    boolean endsAnew = earlier.stream().anyMatch(each -> differ(expectedEnd(each, now), now.end()));
    if (endsAnew) {
      written.add(Sentence.of("pilot.finish", now.end()));
    }
    if (written.isEmpty()
        && earlier.stream().anyMatch(each -> each.band().floor() != now.band().floor())) {
      return Instruction.UNSPECIFIC;
    }
    if (earlier.stream().anyMatch(each -> !each.place().equals(now.place()))) {
      written.add(Sentence.of("pilot.route"));
      spoken.add(speakPlace(now, from, places));
    }
    if (endsAnew || (startsAnew && !isStartAhead)) {
      spoken.add(
          now.isRoute()
              ? Sentence.of("say.plan.arrive", nearestMinute(now.end()))
              : Sentence.of("say.plan.leave-by", minuteFrom(now.end())));
    }
    return new Instruction(
        Sentence.join(", ", written),
        spoken.isEmpty() && !written.isEmpty()
            ? Sentence.of("say.plan.unchanged")
            : Sentence.join(", ", spoken));
  }

  /** The margin of a route is at least half a minute, so its times may be rounded either way. */
  private static TitleNames.Identifier nearestMinute(Instant at) {
    return minuteFrom(at.plusSeconds(30));
  }

  private static TitleNames.Identifier minuteFrom(Instant at) {
    return ChangePhrases.time(Micros.fromInstant(at));
  }

  /** Names the points that are still ahead, or the area. */
  private static Sentence speakPlace(Version now, Instant from, SpokenPlaces places) {
    if (now.legs().isEmpty() && now.where().isBlank()) {
      return Sentence.of("pilot.amended");
    }
    if (!now.isRoute()) {
      return Sentence.of(
          "say.plan.area", places.of(String.join(", ", now.where().lines().toList())));
    }
    List<Sentence> points = new ArrayList<>();
    for (EnteredSortie.Leg leg : now.legs()) {
      if (leg.span().end().isAfter(from)) {
        Sentence place = places.of(leg.place());
        points.add(
            leg.kind() == EnteredSortie.Kind.STAY
                ? Sentence.of(
                    "say.plan.orbit",
                    new TitleNames.Identifier(leg.detail()),
                    place,
                    nearestMinute(leg.span().end()))
                : Sentence.of("say.plan.proceed", place));
      }
    }
    return points.isEmpty()
        ? Sentence.of("say.plan.route", places.of(now.where()))
        : Sentence.join(", ", points);
  }

  /**
   * Names each level that has changed on a leg that is still ahead, with the place at which it
   * begins.
   */
  private static List<Sentence> speakLegs(
      Version now, List<Version> earlier, Instant from, SpokenPlaces places) {
    List<Sentence> parts = new ArrayList<>();
    @Nullable String lastSpoken = null;
    for (int i = 0; i < now.legs().size(); i++) {
      EnteredSortie.Leg leg = now.legs().get(i);
      int index = i;
      boolean hasChanged =
          earlier.stream()
              .anyMatch(it ->
                  it.legs().size() != now.legs().size()
                      || !it.legs().get(index).level().equals(leg.level()));
      // A leg that keeps its level is named too if the pilot would otherwise stay at the new one.
      if (!leg.span().end().isAfter(from)
          || leg.level().equals(lastSpoken)
          || (!hasChanged && lastSpoken == null)) {
        continue;
      }
      boolean isPresent = !leg.span().start().isAfter(from);
      List<EnteredSortie.Leg> before =
          isPresent
              ? earlier.stream()
                  .flatMap(it ->
                      it.legs().stream().filter(old -> old.span().end().isAfter(from)).limit(1))
                  .toList()
              : now.legs().subList(Math.max(0, i - 1), i);
      Sentence level = ChangePhrases.maintain(directionTo(leg, before), speak(leg.level()));
      parts.add(
          isPresent || i == 0
              ? level
              : leg.kind() == EnteredSortie.Kind.STAY
                  ? Sentence.of("say.plan.in-orbit", places.of(leg.place()), level)
                  : Sentence.of("say.plan.after", places.of(now.legs().get(i - 1).place()), level));
      lastSpoken = hasChanged ? leg.level() : null;
    }
    return parts;
  }

  /** Returns 1 or -1 if a leg lies wholly above or below all of some others, and otherwise 0. */
  private static int directionTo(EnteredSortie.Leg leg, List<EnteredSortie.Leg> before) {
    List<Integer> directions =
        before.stream()
            .map(each -> ChangePhrases.directionBetween(each.level(), leg.level()))
            .distinct()
            .toList();
    return directions.size() == 1 ? directions.getFirst() : 0;
  }

  /** Returns the end that a pilot would assume who knows the earlier version and the new start. */
  private static Instant expectedEnd(Version earlier, Version now) {
    return now.isRoute()
        ? earlier.end().plus(Duration.between(earlier.start(), now.start()))
        : earlier.end();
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
          Sentence.of("pilot.climb", written), ChangePhrases.maintain(1, spoken));
    }
    return (isAirborne && earlier.stream().allMatch(each -> isBelow(now, each)))
        ? new Instruction(Sentence.of("pilot.descend", written), ChangePhrases.maintain(-1, spoken))
        : new Instruction(Sentence.of("pilot.levels", written), ChangePhrases.maintain(0, spoken));
  }

  /**
   * Returns whether an aircraft must climb from one version to the other, wherever it is in the
   * first.
   */
  private static boolean isBelow(Version lower, Version upper) {
    if (lower.band().datum() != upper.band().datum()) {
      return !lower.levels().isEmpty()
          && !upper.levels().isEmpty()
          && ChangePhrases.directionBetween(lower.levels().getLast(), upper.levels().getFirst())
              > 0;
    }
    if (lower.levels().size() == 1 && upper.levels().size() == 1) {
      // The band of a level includes its buffers, which can overlap those of the other level.
      return lower.band().floor() < upper.band().floor()
          || (lower.band().floor() == upper.band().floor()
              && lower.band().ceiling() < upper.band().ceiling());
    }
    return lower.band().ceiling() <= upper.band().floor();
  }

  /** Spells out a level or a band in the notation of a sortie. */
  static Sentence speak(String level) {
    List<String> limits = SortieText.limitsOf(level);
    return speak(limits.getFirst(), limits.getLast());
  }

  /** Spells out a level, or a block of levels. */
  static Sentence speak(String lowest, String highest) {
    if (lowest.equals(highest)) {
      return SpokenLevels.of(lowest);
    }
    return Sentence.of("say.block", SpokenLevels.asLimit(lowest), SpokenLevels.asLimit(highest));
  }

  private static boolean differ(Instant one, Instant other) {
    return Duration.between(one, other).abs().compareTo(TIME_TOLERANCE) > 0;
  }
}
