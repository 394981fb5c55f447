package hotline.safetynet.area;

import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.line.terms.AgreedLine;
import hotline.safetynet.boundary.BoundaryCheck;
import hotline.safetynet.boundary.CrossingLog;
import hotline.safetynet.danger.AreaTitle;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.flight.IdentifiedFlight;
import hotline.safetynet.flight.LastSeen;
import hotline.safetynet.flight.PositionFix;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.flight.Strips;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.area.Intrusion;
import hotline.traffic.track.Track;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Presents the far side of each agreed line as one area for each of this party's flights, and for
 * each of its aircraft that has no live flight. This class is not thread-safe.
 */
public final class AgreedLineAreas {
  /**
   * What is watched.
   *
   * @param titles names a flight
   * @param isEnabled tests whether the warning is switched on for a flight's ID
   */
  public record Watch(
      String party,
      List<AgreedLine> lines,
      Function<Notice, AreaTitle> titles,
      Predicate<String> isEnabled) {}

  /**
   * The longest outage across which a path is continued. After a longer one, the aircraft may have
   * landed and be on another sortie.
   */
  private static final long OUTAGE_MAX_US = 3_600_000_000L;

  private final CrossingLog log;

  /** The last position before a restart of each strip that has not been seen since. */
  private final Map<Long, PositionFix> storedFixes = new HashMap<>();

  private final Map<AgreedLine, BoundaryCheck> checks = new HashMap<>();

  AgreedLineAreas(CrossingLog log) {
    this.log = log;
  }

  /** Notes where the airborne aircraft were before a restart. Any thread may call this method. */
  synchronized void resumeFrom(List<Strip> stored) {
    for (Strip each : stored) {
      LastSeen seen = each.seen();
      if (each.state().mayBeFlying() && seen != null && seen.fix() != null) {
        storedFixes.put(each.number(), seen.fix());
      }
    }
  }

  /** Returns the stored positions of the aircraft that have now been seen again, by track. */
  private synchronized Map<String, PositionFix> takeResumed(TrafficPicture picture) {
    storedFixes.values().removeIf(each -> picture.nowUs() - each.atUs() > OUTAGE_MAX_US);
    Map<String, PositionFix> resumed = new HashMap<>();
    for (Strips.Followed each : picture.flights().strips().all()) {
      Track track = each.track();
      if (track != null && track.place() != null) {
        Optional.ofNullable(storedFixes.remove(each.strip().number()))
            .ifPresent(fix -> resumed.put(track.id(), fix));
      }
    }
    return resumed;
  }

  /** Returns the areas that have an intrusion or a danger, with their intrusions by track. */
  List<AreaWarnings.Searched> update(
      TrafficPicture picture,
      List<IdentifiedFlight> flights,
      Watch watch,
      List<Danger> dangers,
      long datumMarginFt) {
    List<AgreedLine> lines =
        watch.lines().stream().filter(each -> each.sort() == AgreedLine.Sort.LINE).toList();
    checks.keySet().retainAll(Set.copyOf(lines));
    Map<String, AreaTitle> withoutFlight = new LinkedHashMap<>();
    Map<String, BoundaryCheck.OwnAircraft> own =
        lines.isEmpty() ? Map.of() : ownAircraft(picture, flights, watch.party(), withoutFlight);
    Map<String, PositionFix> resumed = takeResumed(picture);
    List<AreaWarnings.Searched> areas = new ArrayList<>();
    for (AgreedLine line : lines) {
      String suffix = "/line/" + line.name();
      List<Danger> known =
          dangers.stream().filter(each -> each.warning().area().endsWith(suffix)).toList();
      Set<String> wereAcross =
          known.stream()
              .filter(each -> !each.hasEnded())
              .flatMap(each -> each.warning().intrusions().stream())
              .filter(Intrusion::inside)
              .map(Intrusion::track)
              .collect(Collectors.toSet());
      Map<String, Map<String, Intrusion>> byFlight = new HashMap<>();
      known.forEach(each -> byFlight.put(each.title().entity(), new HashMap<>()));
      BoundaryCheck check =
          checks.computeIfAbsent(line, _ -> new BoundaryCheck(line, watch.party(), log));
      check.resume(resumed);
      check
          .update(picture, own, wereAcross, datumMarginFt)
          .forEach((id, found) ->
              byFlight
                  .computeIfAbsent(
                      Objects.requireNonNull(own.get(id)).flight(), _ -> new HashMap<>())
                  .put(id, found));
      for (IdentifiedFlight flight : byFlight.isEmpty() ? List.<IdentifiedFlight>of() : flights) {
        String entity = flight.notice().entity().hex();
        Map<String, Intrusion> found = byFlight.get(entity);
        if (found != null) {
          areas.add(
              new AreaWarnings.Searched(
                  entity + suffix,
                  watch.titles().apply(flight.notice()).forLine(line.title()),
                  Set.of(),
                  watch.isEnabled().test(entity),
                  found));
          byFlight.remove(entity);
        }
      }
      // A warning keeps its title when its flight ends.
      known.forEach(
          each -> withoutFlight.computeIfPresent(each.title().entity(), (_, _) -> each.title()));
      withoutFlight.forEach((entity, title) -> {
        Map<String, Intrusion> found = byFlight.get(entity);
        if (found != null) {
          areas.add(
              new AreaWarnings.Searched(
                  entity + suffix,
                  title.forLine(line.title()),
                  Set.of(),
                  watch.isEnabled().test(entity),
                  found));
        }
      });
    }
    return areas;
  }

  /**
   * An aircraft with several flights is named by one that is active, and then by the nearest in
   * time.
   *
   * @param withoutFlight receives the titles of the aircraft that have no live flight, by their IDs
   */
  private static Map<String, BoundaryCheck.OwnAircraft> ownAircraft(
      TrafficPicture picture,
      List<IdentifiedFlight> flights,
      String party,
      Map<String, AreaTitle> withoutFlight) {
    Map<String, BoundaryCheck.OwnAircraft> own = new HashMap<>();
    Comparator<Notice> order =
        Comparator.comparing((Notice each) -> each.state() == NoticeState.ACCEPTED)
            .thenComparingLong(each ->
                Math.max(
                    0, Math.max(each.startUs() - picture.utcUs(), picture.utcUs() - each.endUs())))
            .thenComparing(Notice::entity);
    for (IdentifiedFlight flight :
        flights.stream()
            .filter(each -> !each.tracks().isEmpty())
            .sorted(Comparator.comparing(IdentifiedFlight::notice, order))
            .toList()) {
      flight.tracks().stream()
          .filter(picture::isOwn)
          .forEach(id ->
              own.computeIfAbsent(
                      id,
                      _ ->
                          new BoundaryCheck.OwnAircraft(
                              flight.notice().entity().hex(), new ArrayList<>()))
                  .volumes()
                  .addAll(flight.volumes()));
    }
    for (Strips.Followed each : picture.flights().strips().all()) {
      LastSeen seen = each.strip().seen();
      if (seen != null && picture.isOwn(seen.track()) && !own.containsKey(seen.track())) {
        AreaTitle title =
            AreaTitle.ofAircraft(
                each.strip().flight(), each.strip().number(), party, each.strip().name());
        withoutFlight.putIfAbsent(title.entity(), title);
        own.put(seen.track(), new BoundaryCheck.OwnAircraft(title.entity(), List.of()));
      }
    }
    return own;
  }
}
