package hotline.bench.planning;

import hotline.flight.SortieBuilder;
import hotline.flight.FlightAirspace;
import hotline.flight.FlownRoute;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.planning.KnownVolumes;
import hotline.line.planning.NoticeVolumes;
import hotline.line.terms.TermsDefaults;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Counts the conflicts between two parties' {@linkplain DrawnSorties sorties}, when they are exact,
 * broad, and broad with one band.
 *
 * <p>Usage: {@code SortieRounds [FEET-PER-MINUTE]}. The argument replaces the default for the slowest rate of climb and descent. It uses the days with the seeds 1 to 6.
 */
public final class SortieRounds {
  private static final int DAYS = 6; private static final long DEFAULT_FEET_PER_MINUTE = 1_000;

  private SortieRounds() {}

  public static void main(String[] args) { long rate = args.length == 0 ? DEFAULT_FEET_PER_MINUTE : Long.parseLong(args[0]);
    System.out.printf("%4s %8s %6s %6s %9s%n", "seed", "sorties", "exact", "broad", "one band");
    for (long seed = 1; seed <= DAYS; seed++) {
      List<List<FlightAirspace>> exact = day(seed, rate, false, FlightAirspace::exact);
      System.out.printf(
          Locale.ROOT,
          "%4d %8d %6d %6d %9d%n",
          seed,
          exact.getFirst().size() + exact.getLast().size(),
          countConflicts(exact),
          countConflicts(day(seed, rate, false, FlightAirspace::broad)),
          countConflicts(day(seed, rate, true, FlightAirspace::broad)));
    }
  }

  /** Returns the flights of both parties. */
  private static List<List<FlightAirspace>> day(
      long seed, long rate, boolean hasOneBand, Function<FlownRoute, FlightAirspace> form) {
    return Stream.of(0, 1)
        .<List<FlightAirspace>>map(party ->
            DrawnSorties.draw(seed, party, new SortieBuilder.Options(rate, 0, 0, hasOneBand)).stream()
                .map(FlownRoute::of)
                .map(form)
                .collect(Collectors.toCollection(ArrayList::new)))
        .toList();
  }

  /** Counts the pairs that conflict, with the node's own check and not with the planner's. */
  private static int countConflicts(List<List<FlightAirspace>> parties) {
    KnownVolumes others = KnownVolumes.of(noticesOf(parties, 1), TermsDefaults.SEPARATION);
    return noticesOf(parties, 0).stream().mapToInt(each -> others.conflictsOf(each).size()).sum();
  }

  private static List<NoticeVolumes> noticesOf(List<List<FlightAirspace>> parties, int party) {
    List<FlightAirspace> flights = parties.get(party);
    return IntStream.range(0, flights.size())
        .mapToObj(i -> new NoticeVolumes(refOf(party, i), flights.get(i).declared()))
        .toList();
  }

  private static NoticeRef refOf(int party, int index) {
    return new NoticeRef(
        new EntityId(
            ByteBuffer.allocate(EntityId.LENGTH_BYTES).putInt(party).putInt(index).array()),
        1);
  }
}
