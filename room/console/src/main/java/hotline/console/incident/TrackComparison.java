package hotline.console.incident;

import hotline.console.incident.SealedTrack.Approach;
import hotline.console.incident.SealedTrack.Point;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How far two parties' tracks of the same aircraft differ. It describes the records, and says
 * nothing about which of them is right.
 *
 * @param metres the greatest horizontal difference at the same stated time
 * @param feet the greatest difference in height; null if either party has no heights
 * @param clockSeconds how far the second party's clock would have to be ahead for the best fit
 * @param remainingMetres the greatest horizontal difference after allowing for that
 */
public record TrackComparison(
    String firstParty,
    String secondParty,
    List<Match> matches,
    double metres,
    @Nullable Double feet,
    int clockSeconds,
    double remainingMetres) {
  private static final int CLOCK_SECONDS_MAX = 120;
  private static final int SAMPLES_PER_TRACK = 40;

  /** Tracks that share no name show the same aircraft if they are this near on average. */
  private static final double SAME_AIRCRAFT_METRES = 1.5 * 1_852;

  private static final double SAME_AIRCRAFT_FEET = 1_000;

  /** The largest difference of the clocks, and the step, with which such tracks are tried. */
  private static final int MATCHING_SECONDS_MAX = 60;

  private static final int MATCHING_STEP_SECONDS = 5;

  /** A difference below this is displayed as zero, and needs no explanation. */
  private static final double NEGLIGIBLE_METRES = 0.05 * 1_852;

  /**
   * The weight of a constant displacement in the fit of the clocks. It is small, because a radar's
   * bias would otherwise pass for a part of the clock's error. It is not zero, because the two
   * cannot be told apart for one aircraft that flies straight.
   */
  private static final double DISPLACEMENT_WEIGHT = 0.02;

  /** Two parties' tracks of one aircraft. */
  public record Match(SealedTrack first, SealedTrack second) {}

  private record Candidate(Match match, double cost) {}

  /** Compares two parties' tracks, or returns empty if they show no aircraft at the same time. */
  public static Optional<TrackComparison> of(PartyTracks first, PartyTracks second) {
    List<Match> matches = match(first.tracks(), second.tracks());
    if (matches.isEmpty()) {
      return Optional.empty();
    }
    List<Approach> stated = differences(matches, 0, Integer.MAX_VALUE);
    int seconds = fitClocks(matches);
    return Optional.of(
        new TrackComparison(
            first.party(),
            second.party(),
            matches,
            greatestMetres(stated),
            stated.stream()
                .flatMap(each -> Stream.ofNullable(each.feet()))
                .max(Double::compare)
                .orElse(null),
            seconds,
            greatestMetres(differences(matches, seconds, Integer.MAX_VALUE))));
  }

  public String describeDifference() {
    return formatMiles(metres) + SealedTrack.describeHeight(feet);
  }

  public String describeRemainder() {
    return formatMiles(remainingMetres);
  }

  private static String formatMiles(double metres) {
    return String.format(Locale.ROOT, "%.1f NM", metres / 1_852);
  }

  public boolean needsExplanation() {
    return metres >= NEGLIGIBLE_METRES;
  }

  /** Returns whether a difference of the clocks would remove enough to be worth stating. */
  public boolean clocksExplainPart() {
    return clockSeconds != 0 && remainingMetres < 0.8 * metres;
  }

  public boolean clocksExplainMost() {
    return clocksExplainPart() && remainingMetres < metres / 2;
  }

  /** Returns the second party's track of an aircraft of the first party. */
  Optional<SealedTrack> counterpartOf(SealedTrack track) {
    return matches.stream()
        .filter(each -> each.first().equals(track))
        .map(Match::second)
        .findFirst();
  }

  /** Pairs the tracks one to one: first those with the same name, and then the nearest. */
  private static List<Match> match(List<SealedTrack> first, List<SealedTrack> second) {
    List<Candidate> candidates = new ArrayList<>();
    for (SealedTrack one : first) {
      for (SealedTrack other : second) {
        var match = new Match(one, other);
        costOf(match).ifPresent(cost -> candidates.add(new Candidate(match, cost)));
      }
    }
    candidates.sort(Comparator.comparingDouble(Candidate::cost));
    List<Match> matches = new ArrayList<>();
    for (Candidate each : candidates) {
      Match match = each.match();
      if (matches.stream()
          .noneMatch(taken ->
              taken.first().equals(match.first()) || taken.second().equals(match.second()))) {
        matches.add(match);
      }
    }
    return List.copyOf(matches);
  }

  private static OptionalDouble costOf(Match match) {
    SealedTrack one = match.first();
    SealedTrack other = match.second();
    if (differences(List.of(match), 0, SAMPLES_PER_TRACK).isEmpty()) {
      return OptionalDouble.empty();
    }
    boolean haveAddresses = isAddress(one.aircraft()) && isAddress(other.aircraft());
    if (haveAddresses && one.aircraft().equalsIgnoreCase(other.aircraft())) {
      return OptionalDouble.of(-2);
    }
    if (!one.callSign().isEmpty() && one.callSign().equalsIgnoreCase(other.callSign())) {
      return OptionalDouble.of(-1);
    }
    if (haveAddresses) {
      return OptionalDouble.empty();
    }
    return IntStream.iterate(
            -MATCHING_SECONDS_MAX, s -> s <= MATCHING_SECONDS_MAX, s -> s + MATCHING_STEP_SECONDS)
        .mapToObj(seconds -> differences(List.of(match), seconds, SAMPLES_PER_TRACK))
        .filter(all ->
            all.size() >= 3
                && mean(all, each -> Objects.requireNonNullElse(each.feet(), 0.0))
                    < SAME_AIRCRAFT_FEET)
        .mapToDouble(all -> mean(all, Approach::metres))
        .filter(metres -> metres < SAME_AIRCRAFT_METRES)
        .min();
  }

  private static boolean isAddress(String aircraft) {
    return aircraft.matches("\\p{XDigit}{6}");
  }

  /** Returns the shift of time that leaves the steadiest difference, by least squares. */
  private static int fitClocks(List<Match> matches) {
    int samplesMin = Math.max(3, differences(matches, 0, SAMPLES_PER_TRACK).size() / 2);
    int best = 0;
    double bestCost = Double.POSITIVE_INFINITY;
    // Small shifts are tried first, so that they win a tie.
    for (int i = 0; i <= 2 * CLOCK_SECONDS_MAX; i++) {
      int seconds = i % 2 == 0 ? -i / 2 : (i + 1) / 2;
      List<Approach> all = differences(matches, seconds, SAMPLES_PER_TRACK);
      double displacement =
          Math.hypot(mean(all, Approach::eastMetres), mean(all, Approach::northMetres));
      double cost =
          mean(all, each -> each.metres() * each.metres())
              - (1 - DISPLACEMENT_WEIGHT) * displacement * displacement;
      if (all.size() >= samplesMin && cost < bestCost) {
        best = seconds;
        bestCost = cost;
      }
    }
    return best;
  }

  /** Pairs positions of each party with where the other has the aircraft at the same true time. */
  private static List<Approach> differences(List<Match> matches, int seconds, int samplesPerTrack) {
    List<Approach> all = new ArrayList<>();
    for (Match match : matches) {
      for (Point one : sample(match.first(), samplesPerTrack)) {
        Stream.ofNullable(match.second().pointAt(one.at().plusSeconds(seconds)))
            .forEach(other -> all.add(new Approach(one, other)));
      }
      for (Point other : sample(match.second(), samplesPerTrack)) {
        Stream.ofNullable(match.first().pointAt(other.at().minusSeconds(seconds)))
            .forEach(one -> all.add(new Approach(one, other)));
      }
    }
    return all;
  }

  private static List<Point> sample(SealedTrack track, int count) {
    int size = track.points().size();
    int step = Math.ceilDiv(size, count);
    return IntStream.iterate(0, i -> i < size, i -> i + step)
        .mapToObj(track.points()::get)
        .toList();
  }

  private static double mean(List<Approach> all, ToDoubleFunction<Approach> value) {
    return all.stream().mapToDouble(value).average().orElse(0);
  }

  private static double greatestMetres(List<Approach> all) {
    return all.stream().mapToDouble(Approach::metres).max().orElse(0);
  }
}
