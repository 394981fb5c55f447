package hotline.bench.planning;

import hotline.bench.CompressedTables;
import hotline.line.terms.Planning;
import hotline.line.terms.TermsDefaults;
import hotline.planner.Displacement;
import hotline.planner.MoveConstraints;
import hotline.planner.MoveLimits;
import hotline.planner.MoveRestrictions;
import hotline.planner.OtherFlight;
import hotline.planner.OwnFlight;
import hotline.planner.Planner;
import hotline.planner.PlanningProblem;
import hotline.planner.Resolution;
import hotline.traffic.RecordedTraffic;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares the planner with {@link SingleShiftBaseline} on recorded traffic, under the default
 * terms. Each party is given the flights of one recorded hour. The parties then plan in turn, up to
 * three times each, and each sees only the other's current plans. All flights are planned before
 * they start.
 *
 * <p>Usage: {@code PlannerRounds FILE [CASE...]}. FILE is the recording of Swiss air traffic on 1
 * August 2018, or the demo's extract of it. The case {@code 9+11} gives one party the hour from
 * 09:00 UTC, and the other the hour from 11:00 UTC. The case {@code 9+11x10} places ten copies of
 * that traffic side by side. Both cases run by default.
 *
 * <p>In the output, the column "new own" counts the new conflicts between flights of the same
 * party. The column "own losses" counts the pairs of one party's aircraft whose recorded tracks
 * come within 5 NM and 800 ft only after the moves.
 *
 * <p>The reported time is that of the slowest single plan, including the geometry. There is no
 * warm-up, so the first case includes just-in-time compilation, as a node's first plan does.
 */
public final class PlannerRounds {
  private static final Instant RECORDING_DAY = Instant.parse("2018-08-01T00:00:00Z");
  private static final Pattern CASE_PATTERN =
      Pattern.compile("(\\d\\d?)\\+(\\d\\d?)(?:x(\\d\\d?))?");

  /** The constraints that a node gives to flights far above the terrain that have not started. */
  private static final MoveConstraints CONSTRAINTS =
      new MoveConstraints(
          MoveConstraints.UNLIMITED_FEET,
          MoveConstraints.UNLIMITED_FEET,
          true,
          OptionalLong.empty());

  private static final int PLANS_PER_PARTY = 3;
  private static final String ROW_FORMAT = "%-9s %7s %9s  %-8s %5s %7s %10s %5s %7s %8s %7s  %s%n";

  private PlannerRounds() {}

  /**
   * Runs the planner and the baseline method on each traffic sample named in the arguments, and
   * prints a table of the results.
   */
  public static void main(String[] args) throws IOException {
    List<String> cases =
        args.length > 1 ? List.of(args).subList(1, args.length) : List.of("9+11", "9+11x10");
    if (args.length == 0 || !cases.stream().allMatch(CASE_PATTERN.asMatchPredicate())) {
      System.out.println("Usage: PlannerRounds FILE.csv.gz [HOUR+HOUR[xCOPIES]]...");
      System.exit(2);
    }
    RecordedTraffic traffic = CompressedTables.read(Path.of(args[0]));
    System.out.printf(
        Locale.ROOT,
        ROW_FORMAT,
        "case",
        "flights",
        "conflicts",
        "method",
        "left",
        "new own",
        "own losses",
        "moved",
        "mean ft",
        "mean min",
        "seconds",
        "left after each plan");
    for (String name : cases) {
      comparePlanners(name, flightsForCase(traffic, name));
    }
  }

  private static TwoPartyFlights flightsForCase(RecordedTraffic traffic, String name) {
    Matcher parts = CASE_PATTERN.matcher(name);
    if (!parts.matches()) {
      throw new IllegalArgumentException("invalid case, expected HOUR+HOUR[xCOPIES]: " + name);
    }
    return TwoPartyFlights.of(
        traffic,
        RECORDING_DAY.plus(Duration.ofHours(Integer.parseInt(parts.group(1)))),
        RECORDING_DAY.plus(Duration.ofHours(Integer.parseInt(parts.group(2)))),
        parts.group(3) == null ? 1 : Integer.parseInt(parts.group(3)));
  }

  private static void comparePlanners(String name, TwoPartyFlights filed) {
    TwoPartyFlights planned = filed.copy();
    List<Integer> remainingCounts = new ArrayList<>();
    long longestNs = 0;
    for (TwoPartyFlights turn = planned;
        remainingCounts.size() < 2 * PLANS_PER_PARTY && !remainingCounts.contains(0);
        turn = turn.withPartiesSwapped()) {
      PlanningProblem<Integer> problem = planningProblem(turn.north(), turn.south());
      long startNs = System.nanoTime();
      Resolution<Integer> resolution = Planner.resolve(problem);
      longestNs = Math.max(longestNs, System.nanoTime() - startNs);
      Map<Integer, Displacement> moves = resolution.displacements();
      turn.north()
          .replaceAll(
              each -> moves.containsKey(each.id()) ? each.movedBy(moves.get(each.id())) : each);
      remainingCounts.add(resolution.remaining().size());
      if (moves.isEmpty() && remainingCounts.size() > 1) {
        break;
      }
    }
    TwoPartyFlights shifted = filed.copy();
    long startNs = System.nanoTime();
    SingleShiftBaseline.resolve(shifted);
    long baselineNs = System.nanoTime() - startNs;

    Set<TwoPartyFlights.FlightPair> own = filed.samePartyConflicts();
    InitialConflicts before =
        new InitialConflicts(name, filed.conflicts().size(), own, filed.samePartyLosses(own));
    before.printRow("baseline", shifted, baselineNs, "");
    before.printRow("planner", planned, longestNs, remainingCounts.toString());
  }

  private static PlanningProblem<Integer> planningProblem(
      List<FiledFlight> own, List<FiledFlight> others) {
    Planning rules = TermsDefaults.PLANNING;
    return new PlanningProblem<>(
        own.stream()
            .map(each ->
                new OwnFlight<>(
                    each.id(), each.toPlannerVolumes(), each.offset(), false, false, CONSTRAINTS))
            .toList(),
        others.stream().map(each -> new OtherFlight<>(each.id(), each.toPlannerVolumes())).toList(),
        TermsDefaults.SEPARATION.minimaWith(List.of()),
        new MoveLimits(
            rules.verticalStepFt(),
            rules.verticalLimitFt(),
            rules.timeStepUs(),
            rules.timeLimitUs()),
        0,
        MoveRestrictions.none());
  }

  /** The conflicts and losses of separation in a traffic sample, before any flight is moved. */
  private record InitialConflicts(
      String name,
      int conflicts,
      Set<TwoPartyFlights.FlightPair> ownConflicts,
      Set<TwoPartyFlights.FlightPair> losses) {
    void printRow(String method, TwoPartyFlights after, long ns, String rounds) {
      Set<TwoPartyFlights.FlightPair> own = after.samePartyConflicts();
      List<Displacement> moves = after.movedFlights().stream().map(FiledFlight::offset).toList();
      double feet = moves.stream().mapToLong(each -> Math.abs(each.feet())).average().orElse(0);
      double us = moves.stream().mapToLong(each -> Math.abs(each.us())).average().orElse(0);
      System.out.printf(
          Locale.ROOT,
          ROW_FORMAT,
          name,
          after.flightCount(),
          conflicts,
          method,
          after.conflicts().size(),
          own.stream().filter(pair -> !ownConflicts.contains(pair)).count(),
          after.samePartyLosses(own).stream().filter(pair -> !losses.contains(pair)).count(),
          moves.size(),
          Math.round(feet),
          String.format(Locale.ROOT, "%.1f", us / 60e6),
          String.format(Locale.ROOT, "%.2f", ns / 1e9),
          rounds);
    }
  }
}
