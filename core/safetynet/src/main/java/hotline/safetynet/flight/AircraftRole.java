package hotline.safetynet.flight;

import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A reason for which an aircraft is ours: it leads a flight, is a member of one, or is on the
 * standing list. Other identifiers make another role.
 *
 * @param flight the ID of the flight; null for the standing list
 * @param name the name under which an officer has listed the aircraft; null for a leader
 */
public record AircraftRole(
    @Nullable String flight, @Nullable String name, AircraftIdentifiers identifiers) {

  static AircraftRole ofLeader(OwnNotice flight) {
    return new AircraftRole(flight.id(), null, flight.flownBy());
  }

  static AircraftRole ofName(@Nullable OwnNotice flight, String name) {
    return new AircraftRole(
        flight == null ? null : flight.id(), name, MemberNames.toIdentifiers(name));
  }

  /** Returns the roles of a flight's leader and members. */
  static Stream<AircraftRole> allOf(OwnNotice flight) {
    return Stream.concat(
        Stream.of(ofLeader(flight)), flight.members().stream().map(name -> ofName(flight, name)));
  }
}
