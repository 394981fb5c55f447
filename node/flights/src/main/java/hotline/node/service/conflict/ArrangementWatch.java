package hotline.node.service.conflict;

import hotline.airspace.Circle;
import hotline.airspace.Datum;
import hotline.airspace.typed.EarthSurface.SeaLevel;
import hotline.line.arrangement.Performance;
import hotline.line.base.EntityId;
import hotline.line.message.Arrangement.Region;
import hotline.line.message.ArrangementLog.Proposal;
import hotline.node.base.BoundedMap;
import hotline.node.base.Micros;
import hotline.node.service.common.ViewContext;
import hotline.node.service.life.FlightLives;
import hotline.safetynet.danger.DangerRegister;
import hotline.safetynet.flight.BindingArrangements.Binding;
import hotline.safetynet.flight.BreachCheck;
import hotline.safetynet.picture.TrafficPicture;
import hotline.traffic.track.Track;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Relates arrangements to this node's own feeds. It prepares each arrangement for the {@link
 * BreachCheck}, and reads the tracks and the breaches for the views. This class is thread-safe.
 */
final class ArrangementWatch {

  /** The time in which the officer who has agreed tells the pilot. */
  private static final long TELLING_US = 60_000_000;

  private static final int CACHED_PLACES_MAX = 2_000;

  /**
   * The watch reads every arrangement four times a second, and a sea level takes many geodesics.
   */
  private final Map<Circle, SeaLevel> seaLevels =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_PLACES_MAX));

  private final ViewContext context;
  private final FlightLives lives;
  private final Supplier<TrafficPicture> traffic;
  private final DangerRegister dangers;

  ArrangementWatch(
      ViewContext context,
      FlightLives lives,
      Supplier<TrafficPicture> traffic,
      DangerRegister dangers) {
    this.dangers = dangers;
    this.context = context;
    this.lives = lives;
    this.traffic = traffic;
  }

  /**
   * Returns whether a flight is airborne, and its pilot should know of an agreement by now. The
   * room that proposed cannot know when the other agrees, so it is given no time.
   */
  boolean isPilotOverdue(Proposal agreed, EntityId flight) {
    return mayHaveLeft(flight)
        && (!agreed.addressee().equals(context.party())
            || Micros.fromInstant(context.view().instant()) > agreedUs(agreed) + TELLING_US);
  }

  boolean mayHaveLeft(EntityId flight) {
    return context
        .read(state -> state.notices().findLive(flight))
        .filter(each -> lives.phaseOf(each).mayHaveLeft())
        .isPresent();
  }

  /** Returns the pressure altitude at which one of this party's flights is seen in a place. */
  OptionalLong levelFeetOf(EntityId flight, Circle place) {
    return tracksOf(flight).stream()
        .filter(each -> !each.onGround() && BreachCheck.depthMm(each, place) >= 0)
        .map(Track::pressureFt)
        .filter(Objects::nonNull)
        .mapToLong(Integer::longValue)
        .findFirst();
  }

  /** Returns whether an aircraft that is not this party's is seen in a place and its band. */
  boolean seesOtherAircraftIn(Region region) {
    TrafficPicture picture = traffic.get();
    return picture.tracks().stream()
        .filter(each -> each.state() != Track.State.LOST && each.place() != null)
        .filter(each -> !each.onGround() && !picture.isOwn(each.id()))
        .filter(each -> {
          Integer feet = each.pressureFt();
          return feet == null || (region.band().floor() <= feet && feet <= region.band().ceiling());
        })
        .anyMatch(each -> BreachCheck.depthMm(each, region.place()) >= 0);
  }

  Binding toBinding(Proposal agreed, EntityId flight) {
    SeaLevel sea =
        seaLevels.computeIfAbsent(
            agreed.arrangement().region().place(), context.surface()::seaLevel);
    return new Binding(
        agreed.message().id().toString(),
        flight,
        agreed.arrangement(),
        agreedUs(agreed) + Performance.REACTION_US,
        10 * sea.lowestMm() / Datum.TENTHS_OF_MM_PER_FOOT,
        10 * sea.highestMm() / Datum.TENTHS_OF_MM_PER_FOOT,
        context.config().terrain().allowanceFt());
  }

  /** Returns since when an aircraft of this party has been in breach of an arrangement. */
  Optional<Instant> findBreach(Proposal agreed) {
    String id = agreed.message().id().toString();
    return BreachCheck.openBreaches(dangers).stream()
        .filter(each -> BreachCheck.arrangementOf(each).equals(id))
        .map(each -> Micros.toInstant(each.sinceUs()))
        .min(Comparator.naturalOrder());
  }

  /** Returns when a proposal was agreed. Its signer could have given the AFFIRM a later time. */
  private long agreedUs(Proposal agreed) {
    var affirm = agreed.affirm().orElseThrow();
    OptionalLong index = context.view().indexOf(affirm.statement());
    return index.isEmpty()
        ? affirm.timeUs()
        : context
            .view()
            .receivedAt(index.getAsLong())
            .map(each -> Math.min(affirm.timeUs(), Micros.fromInstant(each)))
            .orElse(affirm.timeUs());
  }

  /** Returns the live tracks of a flight's leader and members that have a trusted position. */
  private List<Track> tracksOf(EntityId flight) {
    TrafficPicture picture = traffic.get();
    return picture.flights().statuses().stream()
        .filter(each -> each.notice().entity().equals(flight))
        .flatMap(each -> picture.flights().tracksOf(each).values().stream())
        .filter(each -> each.state() == Track.State.LIVE && each.place() != null)
        .filter(each -> !picture.scene().isDoubtful(each.id()))
        .toList();
  }
}
