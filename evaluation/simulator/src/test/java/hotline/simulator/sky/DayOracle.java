package hotline.simulator.sky;

import hotline.api.query.LineApi;
import hotline.api.view.ConflictState;
import hotline.api.view.FlightViews;
import hotline.simulator.sky.DayPilot.Track;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Compares the screens of a {@link FlownDay} with the true tracks, by the first two rules of {@link
 * FlownDayTest}.
 */
final class DayOracle {
  /** The default minima, less a tolerance of about 100 m and 1 ft for rounding. */
  private static final double HORIZONTAL_NM = 4.95;

  private static final double VERTICAL_FT = 999;

  /** How long a feed must have shown an aircraft until its node can know the delay. */
  private static final int TRACKING_S = 30;

  /** The expected tracks at the moment before some options are taken. */
  record Before(Map<DayFlight, Track> tracks) {}

  private final FlownDay day;

  /** The pairs that a screen has named since the last press that changed either flight. */
  private final Set<Set<DayFlight>> shown = new HashSet<>();

  /** The flights that the screens marked when they were last read. */
  private final Set<DayFlight> marked = new HashSet<>();

  private int watchedUntilS;

  DayOracle(FlownDay day) {
    this.day = day;
  }

  /** Reads both rooms' screens, and judges each pair that has come within the minima since. */
  void watch() {
    marked.clear();
    FlownDay.PARTIES.forEach(each -> readScreens(day.api(each)));
    List<DayFlight> flown = day.flights.stream().filter(DayFlight::hasLeft).toList();
    int nowS = day.nowS();
    for (int i = 0; i < flown.size(); i++) {
      DayFlight one = flown.get(i);
      for (DayFlight other : flown.subList(0, i)) {
        firstLoss(one.track(), other.track(), watchedUntilS, nowS)
            .ifPresent(second -> judgeLoss(one, other, second));
      }
    }
    watchedUntilS = nowS;
  }

  boolean isMarked(DayFlight flight) {
    return marked.contains(flight);
  }

  private void readScreens(LineApi api) {
    api.conflicts().conflicts(false).stream()
        .filter(each -> each.state() != ConflictState.CLEARED)
        .forEach(each -> show("conflict", each.ownEntity(), List.of(each.otherEntity())));
    api.planner()
        .ownConflicts()
        .forEach(each -> show("own conflict", each.firstEntity(), List.of(each.secondEntity())));
    var attention = api.flightAttention();
    attention
        .ownMeetings()
        .forEach(each -> show("own meeting", each.firstEntity(), List.of(each.secondEntity())));
    for (var offer : attention.lateFlights()) {
      show("offer", offer.entity(), offer.conflicts());
      show("offer", offer.entity(), offer.ownFlights());
    }
    attention
        .outOfTimeFlights()
        .forEach(each -> show("flight outside its time", each.entity(), each.nearby()));
  }

  private void show(String mark, String id, List<String> others) {
    for (DayFlight one : day.named(List.of(id))) {
      for (DayFlight other : day.named(others)) {
        marked.add(one);
        if (!one.equals(other) && shown.add(Set.of(one, other))) {
          day.note(day.nowS(), List.of(one, other), "are shown by: " + mark);
        }
      }
    }
  }

  /** Returns the first second of a period at which two aircraft come within the minima. */
  private static OptionalInt firstLoss(Track one, Track other, int fromS, int untilS) {
    return IntStream.range(fromS, untilS)
        .filter(second -> isLoss(one, other, second) && !isLoss(one, other, second - 1))
        .findFirst();
  }

  /** Returns the first second from the given one on at which two tracks are within the minima. */
  static OptionalInt nextLoss(Track one, Track other, int fromS) {
    return IntStream.range(fromS, Math.min(one.endS(), other.endS()))
        .filter(second -> isLoss(one, other, second))
        .findFirst();
  }

  private static boolean isLoss(Track one, Track other, int second) {
    return one.isWithin(other, second, HORIZONTAL_NM, VERTICAL_FT);
  }

  private void judgeLoss(DayFlight one, DayFlight other, int second) {
    if (shown.contains(Set.of(one, other))) {
      day.count("loss: shown");
      return;
    }
    if (Stream.of(one, other).anyMatch(each -> day.strays.wasOutsideSince(each, watchedUntilS))) {
      day.count("loss: exempt, not yet declared as flown");
      return;
    }
    boolean isKnown =
        Stream.of(one.party(), other.party())
            .anyMatch(party ->
                canKnow(party, one, one.track(), second, second)
                    && canKnow(party, other, other.track(), second, second));
    exemption(one, other, isKnown)
        .ifPresentOrElse(
            reason -> day.count("loss: exempt, " + reason),
            () ->
                day.fail(
                    "unmarked loss",
                    "no screen has named the pair since its last change, and "
                        + describe(one.track(), other.track(), second),
                    List.of(one, other)));
  }

  /** Returns why a pair need not be kept apart, if it is exempt. */
  static Optional<String> exemption(DayFlight one, DayFlight other, boolean areDelaysKnown) {
    if (one.label().equals(other.entry.leader()) || other.label().equals(one.entry.leader())) {
      return Optional.of("formation");
    }
    if (isMeantToMeet(one, other) || isMeantToMeet(other, one)) {
      return Optional.of("intended meeting");
    }
    return areDelaysKnown ? Optional.empty() : Optional.of("unknown delay");
  }

  private static boolean isMeantToMeet(DayFlight receiver, DayFlight tanker) {
    return receiver.isMeetingIntended && tanker.label().equals(receiver.entry.tanker());
  }

  /**
   * Returns whether a party's node can know at one time where an aircraft will be at another. It
   * can if the aircraft flies as declared. Its own node also learns of a delay from a report or a
   * track. The other node learns of it from the time at which an exact flight was activated.
   */
  boolean canKnow(String party, DayFlight flight, Track track, int nowS, int atS) {
    double takeOffS = track.apparentTakeOffS(atS);
    if (Math.abs(takeOffS - flight.declaredS) <= DayPilot.MARGIN_S) {
      return true;
    }
    if (!party.equals(flight.party())) {
      return flight.entry.isBroad()
          ? flight.notice().volumes().stream().anyMatch(each -> covers(each, track, atS))
          : flight.isTakeOffReported;
    }
    return !flight.hasLeft()
        || flight.isTakeOffReported
        || (day.isSeen(flight)
            && day.conduct != FlownDay.Conduct.SPOOFED
            && IntStream.range(track.takeOffS, nowS - TRACKING_S).anyMatch(track::isAirborneAt));
  }

  /** Returns whether a block, which is a rectangle on the map, covers an aircraft. */
  private boolean covers(FlightViews.Volume block, Track track, int second) {
    Instant instant = day.instantOf(second);
    DayPlace place = track.placeAt(second);
    return !instant.isBefore(block.start())
        && instant.isBefore(block.end())
        && spans(block.outlineLatLngNanodegrees(), 0, place.lat())
        && spans(block.outlineLatLngNanodegrees(), 1, place.lng());
  }

  static boolean spans(List<Long> latLng, int offset, double degrees) {
    var range =
        IntStream.range(0, latLng.size() / 2)
            .mapToDouble(i -> latLng.get(2 * i + offset) / 1e9)
            .summaryStatistics();
    return range.getMin() <= degrees && degrees <= range.getMax();
  }

  /** Notes where the flights would go without some presses. */
  Before before(List<DayPress> presses) {
    Map<DayFlight, Track> tracks = new HashMap<>();
    for (DayPress press : presses) {
      // A flight has no course to compare with before its declaration or its take-off check.
      if (press.stillInTheWay() != null && !DayDepartures.isTakeOff(press)) {
        for (DayFlight each : press.flights()) {
          Optional.ofNullable(each.expectedTrack(day.nowS()))
              .ifPresent(track -> tracks.put(each, track));
        }
      }
    }
    return new Before(tracks);
  }

  /** Forgets the marks of the changed flights, and judges the options that were shown as clear. */
  void afterChanges(Before before, Map<DayFlight, DayPress> changes) {
    shown.removeIf(pair -> pair.stream().anyMatch(changes::containsKey));
    for (DayFlight moved : day.flights) {
      DayPress press = changes.get(moved);
      Set<DayFlight> named = press == null ? null : press.stillInTheWay();
      Track track = named == null ? null : moved.expectedTrack(day.nowS());
      if (press != null && named != null && track != null) {
        day.count("option: shown as clear");
        List<DayFlight> others = new ArrayList<>(day.flights);
        others.remove(moved);
        others.removeAll(named);
        others.forEach(other -> judgeOption(press, moved, track, other, before, changes));
      }
    }
  }

  /**
   * Judges the course on which an option has put a flight. It assumes that nothing more is pressed,
   * and that a flight on the ground leaves at its time. A later press may avert the loss, but does
   * not make the option right.
   */
  private void judgeOption(
      DayPress press,
      DayFlight moved,
      Track track,
      DayFlight other,
      Before before,
      Map<DayFlight, DayPress> changes) {
    int nowS = day.nowS();
    Track otherTrack = other.expectedTrack(nowS);
    OptionalInt loss = otherTrack == null ? OptionalInt.empty() : nextLoss(track, otherTrack, nowS);
    if (otherTrack == null || loss.isEmpty()) {
      return;
    }
    int second = loss.getAsInt();
    Track earlier = before.tracks.get(moved);
    if (earlier != null
        && nextLoss(earlier, before.tracks.getOrDefault(other, otherTrack), nowS).isPresent()) {
      day.count("option: the loss existed before");
      return;
    }
    if (changes.containsKey(other) && !other.party().equals(moved.party())) {
      day.count("option: exempt, both parties at once");
      return;
    }
    boolean isKnown =
        canKnow(moved.party(), moved, track, nowS, second)
            && canKnow(moved.party(), other, otherTrack, nowS, second);
    exemption(moved, other, isKnown)
        .ifPresentOrElse(
            reason -> day.count("option: exempt, " + reason),
            () ->
                day.fail(
                    "unsafe option of " + press.button(),
                    "after \"" + press.words() + "\", " + describe(track, otherTrack, second),
                    List.of(moved, other)));
  }

  private static String describe(Track one, Track other, int second) {
    int closestS = second;
    for (int at = second; isLoss(one, other, at); at++) {
      closestS = distanceNm(one, other, at) < distanceNm(one, other, closestS) ? at : closestS;
    }
    return String.format(
        Locale.ROOT,
        "the aircraft are within the minima from %s, and %.1f NM apart at %s (%.0f and %.0f ft,"
            + " on time for take-offs at %s and %s)",
        FlownDay.clock(second),
        distanceNm(one, other, closestS),
        FlownDay.clock(closestS),
        one.feetAt(closestS),
        other.feetAt(closestS),
        FlownDay.clock((int) one.apparentTakeOffS(closestS)),
        FlownDay.clock((int) other.apparentTakeOffS(closestS)));
  }

  private static double distanceNm(Track one, Track other, int second) {
    return one.placeAt(second).distanceNm(other.placeAt(second));
  }
}
