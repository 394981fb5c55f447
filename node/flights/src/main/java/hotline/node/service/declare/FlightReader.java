package hotline.node.service.declare;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.request.NoticeRequest;
import hotline.flight.CoarseVolumes;
import hotline.flight.FlightAirspace;
import hotline.flight.FlownRoute;
import hotline.flight.GridBlocks;
import hotline.flight.Sortie;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Notice;
import hotline.line.rule.Refusals;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.config.Disclosure;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.ViewContext;
import hotline.node.service.flown.FlownFlights;
import hotline.node.service.sortie.SortieTolerances;
import hotline.node.service.sortie.VolumeParser;
import hotline.safetynet.flight.MemberNames;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns the request for a flight into the airspace that it would have. It stores nothing. */
public final class FlightReader {
  /**
   * A flight that has been read.
   *
   * @param members the further aircraft of a formation; null keeps the present ones
   * @param addedCount how many volumes have been added, because the flight is in the air
   */
  record Flight(
      FlightAirspace airspace, Sentence readBack, @Nullable List<String> members, int addedCount) {}

  private final ViewContext context;
  private final PrivateStore store;

  private final FlownFlights flown;

  FlightReader(ViewContext context, PrivateStore store, FlownFlights flown) {
    this.flown = flown;
    this.context = context;
    this.store = store;
  }

  /**
   * Reads a new flight, or the next version of {@code amended}.
   *
   * @throws RefusedException if the request is invalid
   */
  Flight read(NoticeRequest.Declare request, @Nullable Notice amended, Terms terms) {
    try {
      VolumeParser.ParsedFlight parsed =
          VolumeParser.parseFlight(
              request.privateVolumes() == null ? request : request.toBuilder().route(null).build(),
              context.bandReader(),
              terms,
              defaultsFor(amended));
      List<String> members =
          request.members() == null ? null : MemberNames.parse(request.members());
      requireAllowedCount(parsed.volumes(), terms);
      FlightAirspace airspace =
          keepingLegs(airspaceOf(request, parsed.route(), amended, terms), amended);
      List<ExactVolume> way =
          amended == null || airspace.hasLostRoute() || restates(amended, airspace)
              ? List.of()
              : flown.additionsTo(amended, airspace.flown(), terms);
      if (amended != null && !way.isEmpty()) {
        way = fitted(way, airspace.flown(), airspace.isBroad(), terms);
        airspace = withWay(store.ownAirspace(amended.versionRef()), airspace, way, terms);
      }
      requireAllowedCount(airspace, terms);
      requireNotOver(parsed.volumes(), request);
      return new Flight(
          airspace,
          way.isEmpty()
              ? parsed.readBack()
              : parsed.readBack().followedBy(Sentence.of("change.way")),
          members,
          way.size());
    } catch (IOException e) {
      throw new RefusedException(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
    } catch (BadInput input) {
      throw new RefusedException(VolumeParser.refusalCodeFor(input), input.sentence());
    } catch (IllegalArgumentException e) {
      throw new RefusedException(RefusalCodes.IMPOSSIBLE_VOLUME, Sentence.from(e));
    }
  }

  private SortieTolerances.Unstated defaultsFor(@Nullable Notice amended) throws IOException {
    return SortieTolerances.unstated(
        amended == null ? null : amended.versionRef(), store, context.config().tolerances());
  }

  /**
   * An amendment that leaves the route as it is gives the pilot no new plan, and so no way to it.
   */
  private boolean restates(Notice amended, FlightAirspace next) throws IOException {
    return store.ownAirspace(amended.versionRef()).flown().volumes().equals(next.flown().volumes());
  }

  /**
   * Returns the way to a route, in coarser volumes if the terms would not allow them all. The way
   * of a broad flight is not declared, and so has no limit.
   */
  public static List<ExactVolume> fitted(
      List<ExactVolume> way, FlownRoute route, boolean isBroad, Terms terms) {
    int room = terms.limits().volumesPerNotice() - route.volumes().size();
    return isBroad ? way : CoarseVolumes.atMost(room, way, terms.separation().datumMarginFt());
  }

  /** Returns an amended flight with its way. A broad one keeps the blocks that it had. */
  static FlightAirspace withWay(
      FlightAirspace earlier, FlightAirspace next, List<ExactVolume> way, Terms terms) {
    return (earlier.isBroad() && next.isBroad() ? earlier : next)
        .changedInFlight(next.flown().followedBy(way), terms.separation().datumMarginFt());
  }

  /** Keeps the legs of a sortie whose volumes are only restated. */
  private FlightAirspace keepingLegs(FlightAirspace next, @Nullable Notice amended)
      throws IOException {
    Sortie legs = amended == null ? null : store.ownAirspace(amended.versionRef()).flown().sortie();
    return legs == null || next.flown().sortie() != null ? next : next.withLegs(legs).orElse(next);
  }

  private FlightAirspace airspaceOf(
      NoticeRequest.Declare request, FlownRoute entered, @Nullable Notice amended, Terms terms)
      throws IOException {
    if (request.privateVolumes() != null) {
      if (!Boolean.TRUE.equals(request.broad())) {
        throw new BadInput("broad.not-contained");
      }
      FlownRoute flown =
          VolumeParser.parseFlight(
                  request.withoutBlocks(), context.bandReader(), terms, defaultsFor(amended))
              .route();
      if (!flown.volumes().isEmpty()) {
        requireAllowedCount(flown.volumes(), terms);
      }
      return FlightAirspace.broad(entered.volumes(), flown);
    }
    if (!(request.broad() == null ? isBroadUnlessChosen(amended) : request.broad())) {
      return FlightAirspace.exact(entered);
    }
    return amended == null
        ? FlightAirspace.broad(entered)
        : store.ownAirspace(amended.versionRef()).amendedBroadly(entered);
  }

  /**
   * Returns whether a request without a choice declares a broad flight. A new flight follows the
   * party's setting, and an amended one stays as it is. If a restore has lost that information, the
   * flight counts as broad whenever its recorded extents could be those of blocks.
   */
  boolean isBroadUnlessChosen(@Nullable Notice amended) throws IOException {
    if (amended == null) {
      return context.config().disclosure() == Disclosure.BROAD;
    }
    FlightAirspace known = store.ownAirspace(amended.versionRef());
    return known.declared().isEmpty()
        ? GridBlocks.mayBeWithin(new Extents(amended.extents()))
        : known.isBroad();
  }

  /** Refuses a flight that would declare more volumes than the terms allow. */
  public static void requireAllowedCount(FlightAirspace airspace, Terms terms) {
    int allowed = terms.limits().volumesPerNotice();
    if (airspace.isBroad() && airspace.declared().size() > allowed) {
      throw new RefusedException(
          Refusals.TOO_MANY_VOLUMES.code(),
          Sentence.of("broad.rule.volumes", airspace.declared().size(), allowed));
    }
    requireAllowedCount(airspace.declared(), terms);
  }

  private static void requireAllowedCount(List<ExactVolume> volumes, Terms terms) {
    int allowed = terms.limits().volumesPerNotice();
    if (volumes.isEmpty() || volumes.size() > allowed) {
      throw new RefusedException(
          Refusals.TOO_MANY_VOLUMES.code(),
          volumes.isEmpty()
              ? Sentence.of("notice.volume-count", allowed)
              : Sentence.of("notice.too-many-volumes", volumes.size(), allowed));
    }
  }

  /**
   * Refuses a flight that has already ended, unless the officer has marked it as entered after the
   * event. A flight in the past usually results from a wrong date, and declaring it protects
   * nobody.
   */
  private void requireNotOver(List<ExactVolume> volumes, NoticeRequest.Declare request) {
    long endUs =
        volumes.stream().mapToLong(each -> each.volume().times().endUs()).max().orElseThrow();
    if (endUs <= Micros.fromInstant(context.clock().instant())
        && !Boolean.TRUE.equals(request.enteredLater())) {
      throw new RefusedException(
          RefusalCodes.FLIGHT_OVER, Sentence.of("notice.over", Micros.toInstant(endUs)));
    }
  }
}
