package hotline.node.service.flown;

import static java.util.Objects.requireNonNull;

import hotline.airspace.TimeInterval;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightEnds;
import hotline.line.base.NoticeRef;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Notice;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.ViewContext;
import hotline.node.service.notice.NoticeService;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds the flights that are parts of one sortie: they have the same call sign, and each begins
 * where and when another ends. No proposal may tear them apart.
 *
 * <p>Only the blocks of a broad flight count, never its private route, because the result decides
 * which flights another party is asked about.
 */
public final class LinkedFlights {
  private static final int FOLLOWERS_MAX = 100;

  private record Part(NoticeRef flight, TimeInterval times) {}

  private LinkedFlights() {}

  /** Returns the groups of linked flights among stored ones, each in the order of flight. */
  public static List<List<NoticeRef>> among(Map<NoticeRef, Extents> flights, PrivateStore store) {
    return among(flights, each -> store.label(each.entity()), each -> airspaceOf(each, store));
  }

  /** Returns the groups of linked flights, each in the order of flight. */
  public static List<List<NoticeRef>> among(
      Map<NoticeRef, Extents> flights,
      Function<NoticeRef, Optional<String>> callSigns,
      Function<NoticeRef, FlightAirspace> airspaces) {
    return candidatesAmong(flights, callSigns).stream()
        .filter(LinkedFlights::hasSeveralFlights)
        .flatMap(candidates -> split(candidates, airspaces).stream())
        .filter(LinkedFlights::hasSeveralFlights)
        .toList();
  }

  /** Returns the stored airspace of a flight. One that cannot be read is linked to nothing. */
  public static FlightAirspace airspaceOf(NoticeRef flight, PrivateStore store) {
    try {
      return store.ownAirspace(flight);
    } catch (IOException _) {
      return FlightAirspace.UNKNOWN;
    }
  }

  /** A flight is listed twice while its amendment waits for the record. */
  private static boolean hasSeveralFlights(List<NoticeRef> group) {
    return group.stream().map(NoticeRef::entity).distinct().count() > 1;
  }

  /** Groups flights by their call signs and recorded times, which needs none of their volumes. */
  private static List<List<NoticeRef>> candidatesAmong(
      Map<NoticeRef, Extents> flights, Function<NoticeRef, Optional<String>> callSigns) {
    Map<String, List<Part>> partsByCallSign = new TreeMap<>();
    flights.forEach((flight, extents) ->
        callSigns
            .apply(flight)
            .map(LinkedFlights::normalise)
            .filter(each -> !each.isEmpty())
            .ifPresent(each ->
                partsByCallSign
                    .computeIfAbsent(each, _ -> new ArrayList<>())
                    .add(new Part(flight, extents.times()))));
    List<List<NoticeRef>> groups = new ArrayList<>();
    for (List<Part> parts : partsByCallSign.values()) {
      parts.sort(Comparator.comparingLong(each -> each.times().startUs()));
      long endUs = Long.MIN_VALUE;
      for (Part each : parts) {
        if (each.times().startUs() - FlightEnds.GAP_MAX_US > endUs) {
          groups.add(new ArrayList<>());
        }
        groups.getLast().add(each.flight());
        endUs = Math.max(endUs, each.times().endUs());
      }
    }
    return groups;
  }

  /** Splits candidates into the groups whose ends adjoin, and keeps their order. */
  private static List<List<NoticeRef>> split(
      List<NoticeRef> candidates, Function<NoticeRef, FlightAirspace> airspaces) {
    Map<NoticeRef, FlightEnds> ends = new HashMap<>();
    candidates.forEach(each -> ends.put(each, FlightEnds.asDeclared(airspaces.apply(each))));
    List<List<NoticeRef>> groups = new ArrayList<>();
    List<NoticeRef> remaining = new ArrayList<>(candidates);
    while (!remaining.isEmpty()) {
      List<NoticeRef> group =
          reachable(
              remaining.removeFirst(),
              remaining,
              (one, other) ->
                  one.entity().equals(other.entity())
                      || requireNonNull(ends.get(one)).adjoins(requireNonNull(ends.get(other))));
      groups.add(candidates.stream().filter(group::contains).toList());
    }
    return groups;
  }

  /** Returns a flight with all that a chain of links leads to, and removes those from the rest. */
  private static <T> List<T> reachable(T first, List<T> rest, BiPredicate<T, T> isLinked) {
    List<T> found = new ArrayList<>(List.of(first));
    for (int i = 0; i < found.size(); i++) {
      T from = found.get(i);
      List<T> next = rest.stream().filter(each -> isLinked.test(from, each)).toList();
      found.addAll(next);
      rest.removeAll(next);
    }
    return found;
  }

  /**
   * Returns the flights that continue a flight, directly or not, in the order of flight. One that
   * may have left does not wait for this aircraft, so the chain ends before it.
   */
  public static List<Notice> followersOf(
      Notice flight, ViewContext context, PrivateStore store, NoticeService notices) {
    String callSign = store.label(flight.entity()).map(LinkedFlights::normalise).orElse("");
    if (callSign.isEmpty()) {
      return List.of();
    }
    List<Notice> waiting =
        context
            .read(state ->
                state.notices().liveNotices().stream()
                    .filter(
                        each -> each.party().equals(flight.party()) && each.mode() == flight.mode())
                    .filter(
                        each -> each.startUs() >= flight.startUs() || each.endUs() > flight.endUs())
                    .toList())
            .stream()
            .filter(each -> !each.entity().equals(flight.entity()))
            .filter(each -> callSign.equals(normalise(store.label(each.entity()).orElse(""))))
            .collect(Collectors.toCollection(ArrayList::new));
    Function<Notice, FlightEnds> endsOf =
        each -> FlightEnds.asDeclared(notices.ownAirspace(each.versionRef()));
    return reachable(
            flight,
            waiting,
            (one, next) ->
                next.startUs() - FlightEnds.GAP_MAX_US <= one.endUs()
                    && endsOf.apply(one).isContinuedBy(endsOf.apply(next))
                    && !notices.lives().phaseOf(next).mayHaveLeft())
        .stream()
        .skip(1)
        .limit(FOLLOWERS_MAX)
        .toList();
  }

  /** Returns a call sign in the form in which it is compared. */
  public static String normalise(String callSign) {
    return callSign.replaceAll("[\\s-]", "").toUpperCase(Locale.ROOT);
  }
}
