package hotline.node.service.notice;

import hotline.flight.FlightAirspace;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.line.terms.Terms;
import hotline.text.Sentence;
import java.util.List;

/**
 * A flight that has been parsed and validated, but not declared.
 *
 * @param notice the notice as it would be recorded
 * @param readBack describes the corridor of a route; empty if the volumes were entered directly
 * @param terms the terms under which it was parsed
 * @param hasWay whether it amends a flight in the air, and so includes the way to the new plan
 */
public record DraftedFlight(
    Notice notice, FlightAirspace airspace, Sentence readBack, Terms terms, boolean hasWay) {
  public DraftedFlight withWay(boolean isAdded) {
    return new DraftedFlight(notice, airspace, readBack, terms, isAdded);
  }

  /** Returns the volumes that would be declared. */
  public List<ExactVolume> volumes() {
    return airspace.declared();
  }
}
