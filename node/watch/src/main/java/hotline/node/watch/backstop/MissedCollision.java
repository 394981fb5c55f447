package hotline.node.watch.backstop;

import hotline.api.view.traffic.BackstopFinding;
import hotline.api.view.traffic.EncounterViews.EncounterAircraft;
import hotline.api.view.traffic.EncounterViews.EncounterFinding;
import hotline.api.view.traffic.EncounterViews.EncounterKind;
import hotline.api.view.traffic.EncounterViews.EncounterPlace;
import hotline.api.view.traffic.EncounterViews.LoggedEncounter;
import hotline.line.base.Reference;
import hotline.positions.ReportedTracks;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One finding of the backstop: a collision that the main watch has not sounded as a threat.
 *
 * @param number counts the findings since the node started
 * @param collision when the aircraft will meet, by the node's clock; null if the finding has ended
 * @param foundUs when the backstop last found the collision, on the clock of the reports
 * @param closest the least distance while the finding was open
 */
public record MissedCollision(
    long number,
    Instant raised,
    @Nullable Instant collision,
    long foundUs,
    RawState own,
    RawState traffic,
    Closest closest) {

  /** The distance of two aircraft. The vertical one is NaN if it is unknown. */
  record Closest(double nm, double feet) {
    static Closest of(RawState own, RawState traffic) {
      return new Closest(own.distanceNm(traffic), Math.abs(own.feetTo(traffic)));
    }
  }

  boolean isOpen() {
    return collision != null;
  }

  /** Returns the party on whose position the finding rests, or null if it rests on the feeds. */
  @Nullable String party() {
    return traffic.track().source().isParty() ? traffic.track().source().name() : null;
  }

  /**
   * Returns the key of the finding's item in the to-do list. The key names the reporting party, so
   * that one party's findings cannot crowd out the others.
   */
  public String key() {
    return (party() == null ? "backstop:" : "backstop-" + party() + ":")
        + raised.getEpochSecond()
        + "-"
        + number;
  }

  /** Returns a copy with the aircraft's latest states. */
  MissedCollision movedTo(
      RawState nextOwn, RawState nextTraffic, @Nullable Instant meeting, long atUs) {
    Closest now = Closest.of(nextOwn, nextTraffic);
    return new MissedCollision(
        number, raised, meeting, atUs, nextOwn, nextTraffic, now.nm < closest.nm ? now : closest);
  }

  private String trafficName() {
    return party() == null
        ? traffic.track().name()
        : Reference.ofNotice(ReportedTracks.flightOf(traffic.track().id()));
  }

  BackstopFinding toView() {
    double ageS = Math.max(own.ageS(), traffic.ageS());
    return new BackstopFinding(
        key(),
        party(),
        own.track().id(),
        own.track().name(),
        traffic.track().id(),
        trafficName(),
        raised,
        collision,
        own.describe(traffic),
        traffic.track().isOwn() ? traffic.describe(own) : null,
        ageS > RawState.CURRENT_S ? Long.valueOf(Math.round(ageS)) : null);
  }

  /** Returns its row in the log of encounters, given the time until it was acknowledged. */
  public LoggedEncounter toRow(@Nullable Long acknowledgedS) {
    return new LoggedEncounter(
        EncounterKind.BACKSTOP,
        party(),
        number,
        raised,
        List.of(
            new EncounterAircraft(own.track().id(), own.track().name(), true),
            new EncounterAircraft(traffic.track().id(), trafficName(), traffic.track().isOwn())),
        null,
        new EncounterPlace(Math.round(own.lat() * 1e9), Math.round(own.lng() * 1e9)),
        Math.round(closest.nm * 1_852_000),
        Double.isNaN(closest.feet) ? null : Integer.valueOf((int) Math.round(closest.feet)),
        List.of(EncounterFinding.COLLISION_COURSE),
        1,
        null,
        List.of(),
        acknowledgedS,
        false);
  }
}
