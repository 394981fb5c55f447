package hotline.bench.planning;

import hotline.airspace.AgreedMinima;
import hotline.flight.FlightAirspace;
import hotline.flight.FlownFlight;
import hotline.flight.FlownRoute;
import hotline.flight.KnownTraffic;
import hotline.flight.PlannerFlights;
import hotline.flight.Sortie;
import hotline.flight.SortieBuilder;
import hotline.flight.StayMove;
import hotline.flight.StaySearch;
import hotline.flight.Timing;
import hotline.flight.Tolerances;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.planning.KnownVolumes;
import hotline.line.planning.NoticeVolumes;
import hotline.line.terms.TermsDefaults;
import hotline.node.service.guidance.TerrainConstraints;
import hotline.node.service.sortie.SortieReader;
import hotline.planner.Displacement;
import hotline.planner.MoveConstraints;
import hotline.planner.MoveLimits;
import hotline.planner.MoveRestrictions;
import hotline.planner.OtherFlight;
import hotline.planner.OwnFlight;
import hotline.planner.Planner;
import hotline.planner.PlanningProblem;
import hotline.planner.Resolution;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Counts the conflicts between two parties' {@linkplain DrawnSorties sorties}, when they are exact,
 * broad, and broad with one band. The parties then plan the exact sorties in turn, twice each
 * within the default limits, and twice each searching twice as far and moving stays. Each sees only
 * the other's current plans.
 *
 * <p>Usage: {@code SortieRounds [FEET-PER-MINUTE]}. The argument replaces the default rates of
 * climb and descent. It uses the days with the seeds 1 to 6.
 */
public final class SortieRounds {
  private static final int DAYS = 6;
  private static final Sortie.Rates DEFAULT_RATES = new Sortie.Rates(1_000, 750);

  private static final int PLANS = 4;
  private static final AgreedMinima MINIMA = TermsDefaults.SEPARATION.minimaWith(List.of());
  private static final MoveLimits LIMITS =
      new MoveLimits(
          TermsDefaults.PLANNING.verticalStepFt(),
          TermsDefaults.PLANNING.verticalLimitFt(),
          TermsDefaults.PLANNING.timeStepUs(),
          TermsDefaults.PLANNING.timeLimitUs());

  private SortieRounds() {}

  public static void main(String[] args) {
    Sortie.Rates rate =
        args.length == 0
            ? DEFAULT_RATES
            : new Sortie.Rates(Long.parseLong(args[0]), Long.parseLong(args[0]));
    System.out.printf(
        "%4s %8s %6s %9s %6s %6s %11s%n",
        "seed", "sorties", "broad", "one band", "exact", "left", "twice as far");
    for (long seed = 1; seed <= DAYS; seed++) {
      List<List<FlightAirspace>> exact = day(seed, rate, false, FlightAirspace::exact);
      Map<NoticeRef, Displacement> offsets = new HashMap<>();
      System.out.printf(
          Locale.ROOT,
          "%4d %8d %6d %9d %6d %6d %11d%n",
          seed,
          exact.getFirst().size() + exact.getLast().size(),
          countConflicts(day(seed, rate, false, FlightAirspace::broad)),
          countConflicts(day(seed, rate, true, FlightAirspace::broad)),
          countConflicts(exact),
          plan(exact, offsets, /* isSecondSearch= */ false),
          plan(exact, offsets, /* isSecondSearch= */ true));
    }
  }

  /** Lets the parties move their flights in turn, and returns the number of conflicts left. */
  private static int plan(
      List<List<FlightAirspace>> parties,
      Map<NoticeRef, Displacement> offsets,
      boolean isSecondSearch) {
    MoveLimits limits = isSecondSearch ? LIMITS.withDoubledLimits() : LIMITS;
    for (int turn = 0; turn < PLANS && countConflicts(parties) > 0; turn++) {
      int party = turn % 2;
      List<FlightAirspace> flights = parties.get(party);
      List<OwnFlight<NoticeRef>> own = new ArrayList<>();
      for (FlightAirspace each : flights) {
        NoticeRef ref = refOf(party, own.size());
        var terrain =
            TerrainConstraints.of(
                null,
                each.flown(),
                DrawnSorties.FLAT_LAND,
                TermsDefaults.SEPARATION.datumMarginFt());
        var constraints =
            new MoveConstraints(
                terrain.descentMaxFeet(), terrain.climbMaxFeet(), true, OptionalLong.empty());
        own.add(
            PlannerFlights.toOwnFlight(
                ref,
                each,
                offsets.getOrDefault(ref, Displacement.NONE),
                false,
                false,
                constraints));
      }
      List<OtherFlight<NoticeRef>> others =
          noticesOf(parties, 1 - party).stream()
              .map(each ->
                  new OtherFlight<>(each.notice(), PlannerFlights.toFlightVolumes(each.volumes())))
              .toList();
      var problem = new PlanningProblem<>(own, others, MINIMA, limits, 0, MoveRestrictions.none());
      Resolution<NoticeRef> resolution = Planner.resolve(problem);
      Map<NoticeRef, Displacement> moves = new HashMap<>(resolution.displacements());
      Map<NoticeRef, FlownFlight> present = new LinkedHashMap<>();
      for (FlightAirspace each : flights) {
        NoticeRef ref = refOf(party, present.size());
        present.put(
            ref, new FlownFlight(ref, each, Timing.DECLARED, FlownFlight.Company.NONE, MINIMA));
      }
      Map<NoticeRef, FlownFlight> planned = new LinkedHashMap<>();
      present.forEach((ref, each) ->
          planned.put(
              ref,
              each.with(
                  each.airspace()
                      .moved(moves.getOrDefault(ref, Displacement.NONE))
                      .orElseThrow())));
      var search =
          new StaySearch(
              trafficOf(present.values(), noticesOf(parties, 1 - party)),
              planned,
              problem.mayBeLate());
      if (isSecondSearch) {
        resolution.remaining().stream()
            .map(Resolution.RemainingConflict::flight)
            .distinct()
            .forEach(ref ->
                moveStay(search, Objects.requireNonNull(present.get(ref)), problem)
                    .ifPresent(it -> moves.put(ref, it.by())));
      }
      flights.clear();
      search.planned().values().forEach(each -> flights.add(each.airspace()));
      moves.forEach((ref, move) -> offsets.merge(ref, move, Displacement::plus));
    }
    return countConflicts(parties);
  }

  private static KnownTraffic trafficOf(Collection<FlownFlight> own, List<NoticeVolumes> others) {
    List<KnownTraffic.Entry> entries = new ArrayList<>();
    own.forEach(each ->
        entries.add(new KnownTraffic.OwnFlight(KnownTraffic.Source.of("own", each.ref()), each)));
    others.forEach(each ->
        entries.add(
            new KnownTraffic.OtherFlight(
                KnownTraffic.Source.of("other", each.notice()), each.volumes(), Timing.DECLARED)));
    return new KnownTraffic("own", entries, List.of(), MINIMA, TermsDefaults.GRANULARITY, 0);
  }

  private static Optional<StaySearch.Choice> moveStay(
      StaySearch search, FlownFlight flight, PlanningProblem<NoticeRef> problem) {
    Sortie sortie = Objects.requireNonNull(flight.airspace().flown().sortie());
    Map<StayMove, FlightAirspace> rebuilt = new LinkedHashMap<>();
    for (StayMove move : StayMove.candidatesOf(sortie)) {
      SortieReader.withMovedStay(sortie, move, DrawnSorties.BANDS, DrawnSorties.CLAUSES)
          .ifPresent(each -> rebuilt.put(move, FlightAirspace.exact(FlownRoute.of(each))));
    }
    return search.choose(
        flight,
        rebuilt,
        Planner.movesWithinLimits(problem, flight.ref()),
        (move, route) ->
            move.clearsTerrain(
                route.flown(), DrawnSorties.FLAT_LAND, TermsDefaults.SEPARATION.datumMarginFt()),
        _ -> true);
  }

  /** Returns the flights of both parties. */
  private static List<List<FlightAirspace>> day(
      long seed, Sortie.Rates rate, boolean hasOneBand, Function<FlownRoute, FlightAirspace> form) {
    return Stream.of(0, 1)
        .<List<FlightAirspace>>map(party ->
            DrawnSorties.draw(
                    seed,
                    party,
                    new SortieBuilder.Options(
                        rate.climbFeetPerMinute(), Tolerances.NONE, hasOneBand))
                .stream()
                .map(each -> FlownRoute.of(each.withRates(rate)))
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
