package hotline.node.watch.backstop;

import hotline.safetynet.backstop.Backstop.Collision;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongFunction;

/**
 * Turns the backstop's collisions into findings. Two aircraft have one finding, and so one sound,
 * however many sources show them. This class is not thread-safe.
 */
final class MissedCollisions {
  /** How long a finding stays open after its collision was last found. A return then sounds. */
  private static final long HOLD_US = 15_000_000;

  /** How long an ended finding is listed, unless an officer acknowledges it. */
  private static final long RETENTION_US = 1_800_000_000;

  /**
   * These limits apply to the feeds and to each party separately, so that none displaces another.
   */
  private static final int OPEN_PER_AIRCRAFT_MAX = 4;

  private static final int LISTED_MAX = 200;

  private final List<MissedCollision> findings = new ArrayList<>();
  private long lastNumber;

  /** Drops the findings that rest on the positions of any other party than these. */
  void retainParties(Set<String> parties) {
    findings.removeIf(each -> each.party() != null && !parties.contains(each.party()));
  }

  /**
   * Applies the result of one check, and returns the findings.
   *
   * @param timeIn returns the time on the node's clock that is some µs of traffic time from now
   */
  List<MissedCollision> update(List<Collision> found, long nowUs, LongFunction<Instant> timeIn) {
    findings.removeIf(each -> nowUs - each.foundUs() > RETENTION_US);
    findings.replaceAll(each -> each.isOpen() ? advance(each, nowUs) : each);
    // A finding takes its phrase from the first collision that matches it. The collisions in the
    // feeds therefore come first, and among them those with the newest positions.
    found.stream()
        .sorted(
            Comparator.comparing((Collision each) -> each.traffic().source().isParty())
                .thenComparingDouble(
                    each -> -each.own().last().timeS() - each.traffic().last().timeS()))
        .forEach(each -> apply(each, nowUs, timeIn));
    return List.copyOf(findings);
  }

  private static MissedCollision advance(MissedCollision finding, long nowUs) {
    return finding.movedTo(
        finding.own().at(nowUs),
        finding.traffic().at(nowUs),
        nowUs - finding.foundUs() > HOLD_US ? null : finding.collision(),
        finding.foundUs());
  }

  private void apply(Collision found, long nowUs, LongFunction<Instant> timeIn) {
    String party = found.traffic().source().isParty() ? found.traffic().source().name() : null;
    RawState own = RawState.of(found.own(), nowUs);
    RawState traffic = RawState.of(found.traffic(), nowUs);
    Instant meeting = timeIn.apply(found.seconds() * 1_000_000L);
    for (int i = 0; i < findings.size(); i++) {
      MissedCollision known = findings.get(i);
      boolean hasSameBasis = Objects.equals(known.party(), party);
      // A finding in the feeds also covers the same pair in a party's reports. The reverse does not
      // hold, because no party's report may silence the feeds.
      if (!known.isOpen() || !(hasSameBasis || known.party() == null)) {
        continue;
      }
      if (isPairOf(known, own, traffic)) {
        if (hasSameBasis && known.foundUs() < nowUs) {
          findings.set(i, known.movedTo(own, traffic, meeting, nowUs));
        }
        return;
      }
      if (found.traffic().isOwn() && isPairOf(known, traffic, own)) {
        return;
      }
    }
    List<MissedCollision> peers =
        findings.stream().filter(each -> Objects.equals(each.party(), party)).toList();
    long open =
        peers.stream()
            .filter(each -> each.isOpen() && each.own().track().name().equals(found.own().name()))
            .count();
    if (open < OPEN_PER_AIRCRAFT_MAX && (peers.size() < LISTED_MAX || dropEnded(peers))) {
      findings.add(
          new MissedCollision(
              ++lastNumber,
              timeIn.apply(0).truncatedTo(ChronoUnit.MILLIS),
              meeting,
              nowUs,
              own,
              traffic,
              MissedCollision.Closest.of(own, traffic)));
    }
  }

  private static boolean isPairOf(MissedCollision known, RawState own, RawState traffic) {
    return known.own().isSameAircraftAs(own) && known.traffic().isSameAircraftAs(traffic);
  }

  private boolean dropEnded(List<MissedCollision> among) {
    return among.stream()
        .filter(each -> !each.isOpen())
        .findFirst()
        .map(findings::remove)
        .orElse(false);
  }
}
