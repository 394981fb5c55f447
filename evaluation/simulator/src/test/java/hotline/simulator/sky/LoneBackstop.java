package hotline.simulator.sky;

import hotline.safetynet.backstop.Backstop;
import hotline.traffic.report.Place;
import hotline.traffic.report.TargetReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Plays a collision before the backstop alone, which costs far less than a node. */
final class LoneBackstop {
  /** A node needs up to this long more, to receive a report and to list the finding. */
  private static final int NODE_DELAY_S = 2;

  private static final int SHARING_INTERVAL_S = 4;

  private LoneBackstop() {}

  /** Returns whether the two leaders are found in time, by a backstop that starts at a second. */
  static boolean findsInTime(RandomCollision collision, int startS) {
    var staged = new StagedCollision(collision, 0);
    Map<String, String> ours = new HashMap<>();
    ours.put(staged.ours.callsign, staged.ours.callsign);
    staged.ourMembers.forEach(each -> ours.put(each, each));
    if (collision.needsSquawk()) {
      ours.put(staged.ours.squawk(), staged.ours.callsign);
    }
    var own = Pattern.compile(StagedCollision.namesOf(List.of(staged.ours)));
    var traffic = Pattern.compile(StagedCollision.namesOf(List.of(staged.theirs)));
    var backstop = new Backstop((_, _) -> OptionalInt.empty());
    for (int second = 0; second <= collision.deadlineS() - NODE_DELAY_S; second++) {
      for (SceneFeed feed : SceneFeed.values()) {
        boolean isShared = feed == SceneFeed.SOUTH;
        if (feed.sendsAt(second) && (!isShared || second % SHARING_INTERVAL_S == 0)) {
          var source = new Backstop.Source(isShared ? "south" : feed.feedName(), isShared);
          List<TargetReport> reports = reportsOf(staged, feed, second);
          backstop.hear(source, second < startS ? List.of() : reports);
        }
      }
      if (backstop.check(second * 1_000_000L, ours).stream()
          .anyMatch(each ->
              own.matcher(each.own().id()).matches()
                  && traffic.matcher(each.traffic().id()).matches())) {
        return true;
      }
    }
    return false;
  }

  private static List<TargetReport> reportsOf(StagedCollision staged, SceneFeed feed, int second) {
    boolean isImpostors = feed == SceneFeed.SATELLITE;
    return (isImpostors ? staged.impostors.stream() : staged.aircraft())
        .flatMap(
            each -> Stream.ofNullable(each.report(isImpostors ? SceneFeed.ADSB : feed, second)))
        .map(each -> toReport(each.plot(), second))
        .toList();
  }

  private static TargetReport toReport(Plot plot, int second) {
    Fix fix = plot.fix();
    var report =
        new TargetReport.Builder(second * 1_000_000L)
            .place(new Place(Math.round(fix.lat() * 1e9), Math.round(fix.lng() * 1e9)))
            .motion(Math.rint(fix.knots()), fix.track())
            .squawk(plot.squawk())
            .onGround(plot.onGround());
    if (!Double.isNaN(fix.feet())) {
      report.pressureFt((int) Math.round(fix.feet())).climbFpm((int) Math.round(fix.climbFpm()));
    }
    return plot.callsign() == null
        ? report.trackNumber(plot.number()).build()
        : report.aircraft(plot.number()).callsign(plot.callsign()).build();
  }
}
