package hotline.api.view.traffic;

import hotline.api.view.traffic.TrafficViews.ContactLoss;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Query results that describe area proximity warnings, which report an unrelated aircraft that is
 * inside a declared volume or about to enter it.
 */
public final class ProximityViews {
  private ProximityViews() {}

  /**
   * An area proximity warning for the airspace of one flight, or for one keep-out.
   *
   * @param number the warning's number, which restarts from 1 whenever the node starts
   * @param revision a counter that increases whenever the warning needs to be acknowledged again
   * @param state {@code CURRENT} if any aircraft is inside the volume
   * @param entity the id of the notice that declares the volume
   * @param own whether the notice belongs to this party
   * @param label the private label of this party's notice
   * @param volume null, because a warning covers the whole notice. Only one that an earlier release
   *     has stored names a volume, counted from 1.
   * @param entry when the first aircraft entered or will enter, by the clock of the traffic data
   * @param aircraftCount the number of aircraft involved
   * @param aircraft at most 20 of those aircraft, in order of entry
   * @param quiet whether the warning does not sound, because it has sounded before, or because an
   *     alert would warn of any danger
   * @param contactLost null unless the warning is {@code PAST} because sight of an intruder was
   *     lost
   * @param keepOut whether the volume is a keep-out; {@code entity} is then the id of its message
   * @param occurrence how the to-do list knows it
   * @param line the title of the agreed line that this party's flight crosses undeclared; null for
   *     a volume
   * @param strangers whether the warning is about other aircraft in this party's keep-out
   */
  public record Warning(
      long number,
      int revision,
      AlertState state,
      String entity,
      String reference,
      String party,
      boolean own,
      String category,
      @Nullable String label,
      @Nullable Integer volume,
      Instant raised,
      Instant entry,
      int aircraftCount,
      List<Intruder> aircraft,
      AlertAlarm alarm,
      @Nullable Instant accepted,
      @Nullable String acceptedBy,
      Boolean quiet,
      @Nullable ContactLoss contactLost,
      Boolean keepOut,
      @Nullable DangerOccurrence occurrence,
      @Nullable String line,
      Boolean strangers,
      @Nullable Sentence keepOutName) {
    /** Returns whether the volume is the airspace of one of this party's flights. */
    public boolean concernsOurFlight() {
      return own && !keepOut && line == null;
    }

    /** Returns the open warning that only the given aircraft, in order of entry, would raise. */
    public Warning withAircraft(List<Intruder> some) {
      return new Warning(
          number,
          revision,
          some.stream().anyMatch(Intruder::inside) ? AlertState.CURRENT : AlertState.PREDICTED,
          entity,
          reference,
          party,
          own,
          category,
          label,
          volume,
          raised,
          some.getFirst().entry(),
          some.size(),
          some,
          alarm,
          accepted,
          acceptedBy,
          quiet,
          contactLost,
          keepOut,
          occurrence,
          line,
          strangers,
          keepOutName);
    }
  }

  /**
   * An aircraft that is inside a declared volume or about to enter it.
   *
   * @param exact false if this node knows only the approximate extent of the notice at that place
   * @param datumsDiffer whether the aircraft reports no height in the volume's datum, so that the
   *     datum margin from the terms was applied
   * @param words a summary for display
   * @param latNanodegrees with {@code lngNanodegrees}, where it was last seen; null once the
   *     warning has ended
   */
  public record Intruder(
      TrafficViews.Aircraft aircraft,
      boolean inside,
      Instant entry,
      boolean exact,
      boolean datumsDiffer,
      Sentence words,
      @Nullable Long latNanodegrees,
      @Nullable Long lngNanodegrees) {}

  /**
   * A flight category or a single flight for which area proximity warnings are switched off.
   *
   * @param category the category; null if a single flight is excluded
   * @param entity the id of the flight's notice; null if a category is excluded
   * @param name the category, or the flight's label and reference
   */
  public record Exclusion(
      @Nullable String category, @Nullable String entity, String name, Instant since, String by) {}
}
