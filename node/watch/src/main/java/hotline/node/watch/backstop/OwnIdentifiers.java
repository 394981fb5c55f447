package hotline.node.watch.backstop;

import hotline.safetynet.flight.AircraftIdentifiers;
import hotline.safetynet.flight.DeclaredPlans;
import hotline.safetynet.flight.LastSeen;
import hotline.safetynet.flight.MemberNames;
import hotline.safetynet.flight.OwnNotice;
import hotline.safetynet.flight.Strip;
import hotline.safetynet.flight.Strips;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects the identifiers of our aircraft, which are all that the backstop knows about them. */
final class OwnIdentifiers {
  private OwnIdentifiers() {}

  /**
   * Returns the name of our aircraft for each identifier. The strips add the aircraft that still
   * fly after their flights have ended.
   */
  static Map<String, String> of(List<String> standingList, DeclaredPlans plans, Strips strips) {
    Map<String, String> names = new HashMap<>();
    standingList.forEach(each -> add(MemberNames.toIdentifiers(each), names));
    for (OwnNotice flight : plans.flights()) {
      add(flight.flownBy(), names);
      flight.members().forEach(each -> add(MemberNames.toIdentifiers(each), names));
    }
    for (Strips.Followed each : strips.all()) {
      Strip strip = each.strip();
      LastSeen seen = strip.seen();
      if (seen != null && strip.state().mayBeFlying() && !strip.isReleased()) {
        // The code and the track number of a missing aircraft may have gone to another one.
        boolean isSeen = strip.state() == Strip.State.AIRBORNE;
        add(strip.identifiers(), names);
        add(
            names,
            seen.callsign(),
            seen.address(),
            isSeen ? seen.squawk() : null,
            isSeen ? seen.track() : null);
      }
    }
    return names;
  }

  private static void add(AircraftIdentifiers one, Map<String, String> names) {
    add(names, one.callsign(), one.address(), one.squawk(), one.track());
  }

  /** Adds one aircraft's identifiers, under the name that one of them has already, or the first. */
  private static void add(Map<String, String> names, @Nullable String... identifiers) {
    List<String> known = Stream.of(identifiers).flatMap(Stream::ofNullable).toList();
    Stream.concat(
            known.stream().flatMap(each -> Stream.ofNullable(names.get(each))), known.stream())
        .findFirst()
        .ifPresent(name -> known.forEach(each -> names.putIfAbsent(each, name)));
  }
}
