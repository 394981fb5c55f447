package hotline.safetynet.danger;

import hotline.traffic.area.AreaWarning;
import hotline.traffic.area.Intrusion;
import hotline.traffic.report.Place;
import hotline.traffic.track.LostContact;
import hotline.traffic.watch.Situation;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a check has last found out about a danger. Its times are in µs since 1970 UTC.
 *
 * @param pair the conflict of two aircraft; null if the danger concerns an area
 * @param area the warning for an area; null if the danger concerns a pair
 * @param isTrusted whether the last check found a pair's conflict between two trusted states.
 *     Nothing else may cause a message.
 * @param isQuiet whether an area's own aircraft has always been seen to stay clear of the intruders
 * @param place where one of the aircraft is, if that is known
 */
public record DangerFacts(
    @Nullable Situation pair,
    @Nullable AreaWarning area,
    @Nullable AreaTitle title,
    List<Involved> aircraft,
    boolean isTrusted,
    boolean isQuiet,
    @Nullable Place place) {
  /** An aircraft of a danger. It is lost if it has vanished from an area. */
  public record Involved(String id, @Nullable String callsign, boolean own, boolean isLost) {
    public String name() {
      return Objects.requireNonNullElse(callsign, id);
    }
  }

  public Situation.State state() {
    return pair == null ? Objects.requireNonNull(area).state() : pair.state();
  }

  public @Nullable LostContact lostContact() {
    return pair == null ? Objects.requireNonNull(area).lostContact() : pair.lostContact();
  }

  /** Returns the number under which the check reports the danger. */
  long checkNumber() {
    return pair == null ? Objects.requireNonNull(area).number() : pair.number();
  }

  /** Returns what the danger is about, by which it is recognised if its check has forgotten it. */
  Set<String> subjects() {
    return Stream.concat(
            aircraft.stream().map(Involved::id), Stream.ofNullable(area).map(AreaWarning::area))
        .collect(Collectors.toSet());
  }

  /** Returns these facts as they are once the check no longer reports them. */
  DangerFacts asPast(long number, @Nullable LostContact loss) {
    return copy(number, Situation.State.PAST, loss, 0);
  }

  /** Returns a copy with another number, state and loss, and with all times increased. */
  DangerFacts copy(long number, Situation.State state, @Nullable LostContact loss, long byUs) {
    Situation nextPair =
        pair == null
            ? null
            : new Situation(
                number,
                pair.first(),
                pair.second(),
                state,
                pair.cause(),
                pair.firstUs() + byUs,
                pair.lastUs() + byUs,
                pair.beginsUs() + byUs,
                pair.closestMm(),
                pair.closestFt(),
                pair.heights(),
                pair.closestApproachUs() == null || state != pair.state()
                    ? null
                    : pair.closestApproachUs() + byUs,
                loss);
    AreaWarning nextArea =
        area == null
            ? null
            : new AreaWarning(
                number,
                area.area(),
                state,
                area.revision(),
                area.raisedUs() + byUs,
                area.lastUs() + byUs,
                area.intrusions().stream().map(each -> later(each, byUs)).toList(),
                loss);
    return new DangerFacts(nextPair, nextArea, title, aircraft, isTrusted, isQuiet, place);
  }

  private static Intrusion later(Intrusion of, long byUs) {
    return new Intrusion(
        of.track(), of.inside(), of.entryUs() + byUs, of.exact(), of.datumsDiffer());
  }
}
