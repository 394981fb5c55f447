package hotline.safetynet.danger;

import hotline.traffic.area.AreaWarning;
import hotline.traffic.area.Intrusion;
import hotline.traffic.report.Place;
import hotline.traffic.track.LostContact;
import hotline.traffic.watch.HeightBasis;
import hotline.traffic.watch.Situation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a check has last found out about a danger. Its times are in µs since 1970 UTC.
 *
 * @param pair the conflict of two aircraft; null for other dangers
 * @param area the warning for an area; null for other dangers
 * @param isTrusted whether the last check found a pair's conflict between two trusted states.
 *     Nothing else may cause a message.
 * @param isQuiet whether the danger is listed without a sound. {@link DangerLife} decides this.
 * @param place where one of the aircraft is, if that is known
 * @param condition the condition of one aircraft; null for other dangers
 * @param outlook the course of a pair; null for other dangers, and for those that release 0.6.0
 *     stored
 */
public record DangerFacts(
    @Nullable Situation pair,
    @Nullable AreaWarning area,
    @Nullable AreaTitle title,
    List<Involved> aircraft,
    boolean isTrusted,
    boolean isQuiet,
    @Nullable Place place,
    @Nullable AircraftCondition condition,
    @Nullable Outlook outlook) {
  /** Creates the facts of a pair or an area. */
  public DangerFacts(
      @Nullable Situation pair,
      @Nullable AreaWarning area,
      @Nullable AreaTitle title,
      List<Involved> aircraft,
      boolean isTrusted,
      boolean isQuiet,
      @Nullable Place place) {
    this(pair, area, title, aircraft, isTrusted, isQuiet, place, null, null);
  }

  /** Returns the facts of a danger that concerns one aircraft. */
  public static DangerFacts of(
      AircraftCondition condition, Involved aircraft, @Nullable Place place) {
    return new DangerFacts(
        null, null, null, List.of(aircraft), false, false, place, condition, null);
  }

  /** An aircraft of a danger. It is lost if it has vanished from an area. */
  public record Involved(String id, @Nullable String callsign, boolean own, boolean isLost) {
    public String name() {
      return Objects.requireNonNullElse(callsign, id);
    }
  }

  public Situation.State state() {
    return pair != null
        ? pair.state()
        : area != null ? area.state() : Objects.requireNonNull(condition).state();
  }

  public @Nullable LostContact lostContact() {
    return pair != null
        ? pair.lostContact()
        : area != null ? area.lostContact() : Objects.requireNonNull(condition).lostContact();
  }

  /** Returns the aircraft that has the given track. */
  public Involved aircraft(String id) {
    return aircraft.stream()
        .filter(each -> each.id().equals(id))
        .findFirst()
        .orElseGet(() -> new Involved(id, null, false, false));
  }

  /** Returns the number that a watch has given to the danger, which is negative after a restart. */
  long checkNumber() {
    return pair != null ? pair.number() : area != null ? area.number() : 0;
  }

  /** Returns whether these facts were stored before a restart, and have not been renewed since. */
  boolean isRestored() {
    return checkNumber() < 0;
  }

  /** Returns what identifies the danger among those of its check. */
  Object key() {
    return condition == null ? Long.valueOf(checkNumber()) : condition.subject();
  }

  /** Returns whether an aircraft must report a height to be seen clear of the danger. */
  boolean dependsOnHeights() {
    return pair != null
        ? pair.heights() != HeightBasis.UNKNOWN
        : title == null || (!title.forStrangers() && title.line() == null);
  }

  /**
   * Returns these facts with the call signs of earlier ones, since a lost track may have expired.
   */
  DangerFacts withNamesOf(DangerFacts earlier) {
    Map<String, Involved> known = new HashMap<>();
    earlier.aircraft.forEach(each -> known.put(each.id, each));
    List<Involved> named =
        aircraft.stream()
            .map(each ->
                each.callsign != null
                    ? each
                    : new Involved(
                        each.id, known.getOrDefault(each.id, each).callsign, each.own, each.isLost))
            .toList();
    return new DangerFacts(pair, area, title, named, isTrusted, isQuiet, place, condition, outlook);
  }

  DangerFacts withQuiet(boolean quiet) {
    return quiet == isQuiet
        ? this
        : new DangerFacts(pair, area, title, aircraft, isTrusted, quiet, place, condition, outlook);
  }

  /** Returns what the danger is about, by which it is recognised if its check has forgotten it. */
  Set<String> subjects() {
    if (condition != null) {
      return Set.of(condition.subject());
    }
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
    AircraftCondition nextCondition =
        condition == null
            ? null
            : new AircraftCondition(
                condition.subject(), condition.detail(), condition.sinceUs() + byUs, state, loss);
    return new DangerFacts(
        nextPair,
        nextArea,
        title,
        aircraft,
        isTrusted && state != Situation.State.PAST,
        isQuiet,
        place,
        nextCondition,
        outlook);
  }

  private static Intrusion later(Intrusion of, long byUs) {
    return new Intrusion(
        of.track(), of.inside(), of.entryUs() + byUs, of.exact(), of.datumsDiffer());
  }
}
