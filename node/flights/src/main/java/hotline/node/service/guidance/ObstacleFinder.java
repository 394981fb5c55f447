package hotline.node.service.guidance;

import hotline.alarms.TitleNames;
import hotline.api.input.FlightParts;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightObstacle;
import hotline.flight.FlightAirspace;
import hotline.flight.Sortie;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.KeepOutCrossing;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ViewContext;
import hotline.node.service.flown.LinkedFlights;
import hotline.node.service.life.FlightLives;
import hotline.node.service.notice.DeclaredExtents;
import hotline.node.service.notice.DraftedFlight;
import hotline.node.service.sortie.VolumeViews;
import hotline.node.watch.keepout.KeepOutObstacle;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the keep-outs and the other parties' blocks that a flight crosses. A block is known only as
 * far as it has been disclosed to this node. This class is thread-safe.
 */
public final class ObstacleFinder {
  private static final int BLOCKS_MAX = 10;

  private final ViewContext context;
  private final PrivateStore store;
  private final FlightLives lives;

  /**
   * A flight, declared or not.
   *
   * @param entered the flight as an officer entered it; null if that is unknown
   */
  record Flight(
      Notice notice,
      FlightAirspace airspace,
      NoticeRequest.@Nullable Declare entered,
      Terms terms) {}

  public ObstacleFinder(ViewContext context, PrivateStore store, FlightLives lives) {
    this.lives = lives;
    this.context = context;
    this.store = store;
  }

  /** Returns the obstacles of a flight that is about to be declared or amended. */
  public List<FlightObstacle> obstaclesOf(DraftedFlight draft, NoticeRequest.Declare request) {
    return find(
        new Flight(draft.notice(), draft.airspace(), request.withoutBlocks(), draft.terms()), true);
  }

  List<FlightObstacle> keepOutsOf(DraftedFlight draft, NoticeRequest.Declare request) {
    return find(
        new Flight(draft.notice(), draft.airspace(), request.withoutBlocks(), draft.terms()),
        false);
  }

  /** Returns the obstacles of one of this party's declared flights. */
  List<FlightObstacle> obstaclesOf(Notice notice, Terms terms) throws IOException {
    return find(load(notice, terms), true);
  }

  Flight load(Notice notice, Terms terms) throws IOException {
    return new Flight(
        notice,
        store.ownAirspace(notice.versionRef()),
        store.enteredFlights().findRequest(notice.versionRef()).orElse(null),
        terms);
  }

  private List<FlightObstacle> find(Flight flight, boolean withBlocks) {
    long nowUs = Micros.fromInstant(context.clock().instant());
    FlightAirspace ahead = flight.airspace().remainingAt(nowUs);
    List<ExactVolume> remaining = ahead.flown().volumes();
    if (remaining.isEmpty()) {
      return List.of();
    }
    boolean isRouteFlown = ahead.hasLostRoute() && !flight.airspace().hasLostRoute();
    List<FlightObstacle> found = new ArrayList<>();

    for (KeepOutCrossing crossing : KeepOutCrossing.all(context, flight.terms())) {
      if (!isRouteFlown && crossing.isCrossedBy(remaining, nowUs)) {
        KeepOutObstacle keepOut = crossing.keepOut();
        List<ExactVolume> volumes =
            keepOut.volumes().stream().map(each -> new ExactVolume(each, null)).toList();
        ObstacleChoices search =
            new ObstacleChoices(
                FlightAirspace.exact(flight.airspace().flown()),
                nowUs,
                mayHaveLeft(flight),
                volumes,
                flight.terms().minima());
        found.add(
            new FlightObstacle(
                keepOut.id(),
                true,
                context.keepOuts().nameOf(keepOut.id(), keepOut.party()),
                VolumeViews.toVolumeViews(volumes),
                choices(flight, search)));
      }
    }
    int keepOutCount = found.size();
    for (Notice other : withBlocks ? noticesNear(flight, ahead.declared()) : List.<Notice>of()) {
      List<ExactVolume> volumes = disclosedVolumes(other);
      if (found.size() - keepOutCount < BLOCKS_MAX
          && volumes.stream().allMatch(each -> each.path() == null)) {
        ObstacleChoices search =
            new ObstacleChoices(
                flight.airspace(), nowUs, mayHaveLeft(flight), volumes, flight.terms().minima());
        if (search.isCrossed()) {
          Sentence name =
              Sentence.of(
                  "obstacle.block",
                  TitleNames.party(other.party()),
                  TitleNames.flightCode(NoticeText.shortReference(other.entity())));
          found.add(
              new FlightObstacle(
                  other.entity().hex(),
                  false,
                  name,
                  VolumeViews.toVolumeViews(volumes),
                  choices(flight, search)));
        }
      }
    }
    return found;
  }

  private List<Notice> noticesNear(Flight flight, List<ExactVolume> volumes) {
    Terms terms = flight.terms();
    Extents around = Extents.enclosingWithMinima(volumes, terms.minima(), terms.granularity());
    return context
        .read(state ->
            state
                .notices()
                .findOverlapping(
                    context.party(),
                    flight.notice().mode(),
                    around.list(),
                    terms.separation().datumMarginFt()))
        .stream()
        .sorted(Comparator.comparingLong(Notice::startUs).thenComparing(Notice::entity))
        .limit(context.limits().nearbyFlights())
        .toList();
  }

  List<ExactVolume> disclosedVolumes(Notice other) {
    try {
      return List.copyOf(store.exchanges().disclosedVolumes(other.versionRef()).values());
    } catch (IOException e) {
      // The conflict check reports the failure, and the flight's conflict remains listed.
      return List.of();
    }
  }

  private List<FlightObstacle.Choice> choices(Flight flight, ObstacleChoices search) {
    if (isLinked(flight)) {
      return List.of();
    }
    Terms terms = flight.terms();
    TerrainConstraints terrain = terrainOf(flight);
    return Stream.of(
            search.above(terrain),
            search.below(terrain),
            mayHaveLeft(flight)
                ? Optional.<ObstacleChoices.Clearance>empty()
                : search.after(startOf(flight)))
        .flatMap(Optional::stream)
        .map(each ->
            new FlightObstacle.Choice(
                each.move().feet(),
                Math.ceilDiv(each.move().us(), 1_000_000),
                each.words(),
                DeclaredExtents.isRefusedBySuspension(
                    context, flight.notice(), each.declared(), terms)))
        .toList();
  }

  TerrainConstraints terrainOf(Flight flight) {
    return TerrainConstraints.of(
        flight.entered(),
        flight.airspace().flown(),
        context.bandReader().surface(),
        flight.terms().separation().datumMarginFt());
  }

  /** Returns whether a change of this flight alone would tear it from others of its call sign. */
  boolean isLinked(Flight flight) {
    Notice own = flight.notice();
    Map<NoticeRef, Extents> flights = new HashMap<>();
    context
        .read(state ->
            state.notices().liveNotices().stream()
                .filter(each -> each.party().equals(context.party()) && each.mode() == own.mode())
                .filter(each -> !each.entity().equals(own.entity()))
                .toList())
        .forEach(each -> flights.put(each.versionRef(), new Extents(each.extents())));
    flights.put(own.versionRef(), new Extents(own.extents()));
    Optional<String> entered =
        Optional.ofNullable(flight.entered()).map(NoticeRequest.Declare::label);
    return LinkedFlights.among(
            flights,
            each ->
                entered
                    .filter(_ -> each.equals(own.versionRef()))
                    .or(() -> store.label(each.entity())),
            each ->
                each.equals(own.versionRef())
                    ? flight.airspace()
                    : LinkedFlights.airspaceOf(each, store))
        .stream()
        .anyMatch(group -> group.contains(own.versionRef()));
  }

  boolean mayHaveLeft(Flight flight) {
    return context
        .read(state -> state.notices().findLive(flight.notice().entity()))
        .filter(current -> lives.phaseOf(current).mayHaveLeft())
        .isPresent();
  }

  /** Returns the start as an officer enters it. A route's volumes begin before its departure. */
  private static Instant startOf(Flight flight) {
    Sortie sortie = flight.airspace().flown().sortie();
    if (sortie != null) {
      return Micros.toInstant(sortie.startUs());
    }
    Instant start =
        new FlightParts(VolumeViews.toVolumeViews(flight.airspace().flown().volumes())).start();
    NoticeRequest.Declare entered = flight.entered();
    return entered != null
            && entered.route() != null
            && flight.airspace().flown().volumes().getFirst().path() == null
        ? start.plus(flight.terms().separation().bufferTimeUs(), ChronoUnit.MICROS)
        : start;
  }
}
