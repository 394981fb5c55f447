package hotline.simulator.sky;

import hotline.api.request.FlightChange;
import hotline.api.view.EnteredFlight;
import hotline.api.view.EnteredSortie;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.simulator.sky.DayPilot.Clearance;
import hotline.simulator.sky.DayPilot.Track;
import hotline.simulator.sky.DayRoute.Level;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One flight of a {@link FlownDay}: what is declared, what its pilot has been told, and what its
 * aircraft really does. Times are seconds of the day.
 */
final class DayFlight {
  final DaySchedule.Entry entry;

  /** The route that the pilot has been told. A plan can move its orbit. */
  DayRoute route;

  /** The take-off time of the flight's present version. */
  int declaredS;

  /** The take-off time that the pilot has been told. A broad flight can wait without amendment. */
  int plannedS;

  /** How long after {@link #plannedS} the pilot is ready. */
  int lateS;

  /** Whether an officer told the node of the take-off at the moment when it happened. */
  boolean isTakeOffReported;

  boolean isMeetingIntended;

  /** Whether the pilot cuts the first corner, or lets the orbit drift. */
  boolean strays;

  private FlightViews.@Nullable Notice notice;
  private final List<Clearance> clearances = new ArrayList<>();
  private @Nullable Track flown;

  private boolean isRerouted;
  private boolean hasTurned;

  DayFlight(DaySchedule.Entry entry) {
    this.entry = entry;
    route = entry.route();
    declaredS = entry.takeOffS();
    plannedS = entry.takeOffS();
    lateS = entry.lateS();
    clearances.add(new Clearance(0, entry.levels()));
  }

  String label() {
    return entry.label();
  }

  String party() {
    return entry.party();
  }

  boolean isDeclared() {
    return notice != null;
  }

  /** Returns the flight as its own node showed it after the last press. */
  FlightViews.Notice notice() {
    return Objects.requireNonNull(notice);
  }

  void setNotice(FlightViews.Notice present) {
    notice = present;
  }

  String id() {
    return notice().entity();
  }

  boolean isIn(NoticeStatus state) {
    return notice != null && notice.state() == state;
  }

  boolean isLive() {
    return isDeclared() && !isIn(NoticeStatus.ENDED);
  }

  /** Returns whether a text is the id, the reference or the label of this flight. */
  boolean hasName(String name) {
    return isDeclared()
        && (name.equals(id()) || name.equals(notice().reference()) || name.equals(label()));
  }

  boolean hasLeft() {
    return flown != null;
  }

  /** Returns the real track, whose future holds unless the pilot is told something else. */
  Track track() {
    return Objects.requireNonNull(flown);
  }

  boolean isUnderWayAt(int second) {
    return hasLeft() && second < track().endS();
  }

  List<Level> levels() {
    return clearances.getLast().levels();
  }

  boolean hasChangedLevelInFlight() {
    return isRerouted() || clearances.stream().map(Clearance::levels).distinct().count() > 1;
  }

  /** Returns the track that the aircraft would fly if it left at the given time. */
  Track trackFrom(int takeOffS) {
    Track track =
        entry.pilot().fly(strays ? route.withShortcut() : route, plannedS, takeOffS, clearances);
    return strays ? entry.pilot().withDriftingOrbit(track, route) : track;
  }

  /** Returns the track that follows if nothing more is pressed, or null if there is none. */
  @Nullable Track expectedTrack(int nowS) {
    return flown == null && isLive() && plannedS >= nowS ? trackFrom(plannedS) : flown;
  }

  void takeOff(int second) {
    flown = trackFrom(second);
  }

  /**
   * Tells the pilot the times and levels of a new version of the flight. The time of an aircraft
   * that has left stays as it is.
   */
  void tellPilot(int nowS, int takeOffS, EnteredFlight entered, DayPress.@Nullable Change change) {
    if (change != null || isRerouted) {
      declaredS = takeOffS;
      reroute(nowS, Objects.requireNonNull(entered.sortie()), change);
      return;
    }
    if (flown == null) {
      plannedS = takeOffS;
      clearances.clear();
      followOrbit(entered);
    }
    declaredS = takeOffS;
    clearances.add(new Clearance(nowS, levelsOf(entered)));
    if (flown != null) {
      flown = trackFrom(flown.takeOffS);
    }
  }

  /** Takes the place of the orbit from the screen. The orbit follows the first leg. */
  private void followOrbit(EnteredFlight entered) {
    if (route.legs().size() > 1 && route.legs().get(1).kind() == DayRoute.Kind.ORBIT) {
      List<Long> latLng = entered.routeLatLng();
      route =
          route.withOrbitMoved(
              route.legs().get(1).to(), new DayPlace(latLng.get(2) / 1e9, latLng.get(3) / 1e9));
    }
  }

  private void reroute(int nowS, EnteredSortie sortie, DayPress.@Nullable Change change) {
    route = change == null ? route : route.changedTo(sortie);
    List<Level> levels = new ArrayList<>();
    for (EnteredSortie.Leg leg : sortie.legs()) {
      if (leg.isAirborne()) {
        levels.add(Level.parse(leg.level()));
      } else if (leg.kind() == EnteredSortie.Kind.LANDING) {
        levels.addAll(Collections.nCopies(2, levels.getLast()));
      }
    }
    clearances.add(new Clearance(nowS, levels));
    flown = entry.pilot().flyOn(track(), nowS, route, levels);
    if (change != null
        && change.kind() != FlightChange.LEVEL
        && change.kind() != FlightChange.STAY) {
      // The new leg begins at the time of the change, or half a minute later after a stay.
      int leg = route.firstTransitAfter(change.atS() - declaredS);
      int turnS =
          Math.min(
              Math.max(nowS, change.atS()) + (int) entry.pilot().reactionS(), flown.endS() - 1);
      if (leg >= 0 && flown.isAirborneAt(turnS)) {
        route = route.direct(leg, turnS - flown.apparentTakeOffS(turnS), flown.placeAt(turnS));
        flown = entry.pilot().flyOn(flown, turnS - (int) entry.pilot().reactionS(), route, levels);
      }
      hasTurned = true;
    }
    isRerouted = true;
  }

  boolean isRerouted() {
    return isRerouted;
  }

  boolean hasTurned() {
    return hasTurned;
  }

  private List<Level> levelsOf(EnteredFlight entered) {
    EnteredSortie sortie = entered.sortie();
    if (sortie == null) {
      return List.of(Level.parse(entered.levels().getFirst()));
    }
    Iterator<EnteredSortie.Leg> airborne =
        sortie.legs().stream().filter(EnteredSortie.Leg::isAirborne).iterator();
    List<Level> levels = new ArrayList<>();
    for (DayRoute.Leg leg : route.legs()) {
      levels.add(
          leg.kind() == DayRoute.Kind.STOP
              ? levels.getLast()
              : Level.parse(airborne.next().level()));
    }
    return levels;
  }

  @Override
  public String toString() {
    return "%s of %s (%s, %s, %s; %s; declared for %s, %s)"
        .formatted(
            label(),
            party(),
            isDeclared() ? notice().reference() : "undeclared",
            entry.isBroad() ? "broad" : "exact",
            entry.isSeen() ? "seen" : "unseen",
            levels(),
            FlownDay.clock(declaredS),
            flown == null
                ? "on the ground until " + FlownDay.clock(plannedS)
                : (isTakeOffReported ? "left at " : "left unreported at ")
                    + FlownDay.clock(flown.takeOffS));
  }
}
