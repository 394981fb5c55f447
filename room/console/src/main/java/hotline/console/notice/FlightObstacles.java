package hotline.console.notice;

import hotline.api.view.FlightViews;
import hotline.api.view.KeepOutViews;
import hotline.console.page.PageContext;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What is in the way of each flight: other parties' flights, this party's own flights, and
 * keep-outs. It is the source of the counts and the numbers of the conflicts on the board. An
 * instance serves one request.
 */
public final class FlightObstacles {
  /** The kinds of conflict, the gravest first. */
  public enum Kind {
    KEEP_OUT("p1", "mark keep-out"),
    OTHER_PARTY("p2", "mark"),
    OWN("p3", "mark own"),
    ARRANGED("p2", "mark arranged");

    private final String shape;
    private final String style;

    Kind(String shape, String style) {
      this.shape = shape;
      this.style = style;
    }

    /** Returns the id of the frame's symbol that marks this kind. */
    public String shape() {
      return shape;
    }

    /** Returns the CSS classes of its mark. */
    public String style() {
      return style;
    }

    /** Returns a number of such conflicts in words, as in "6 among ours". */
    public Sentence describeCount(long count) {
      return switch (this) {
        case KEEP_OUT -> Sentence.of("board.count.keep-out", count);
        case OTHER_PARTY -> Sentence.of("board.count.other-party", count);
        case OWN -> Sentence.of("board.count.own", count);
        case ARRANGED -> Sentence.of("board.count.arranged", count);
      };
    }
  }

  /**
   * Something that a flight meets.
   *
   * @param id the entity of the other flight, or the id of the keep-out
   * @param start when the conflict begins
   */
  public record Obstacle(String id, Kind kind, Instant start) {}

  private final PageContext page;
  private final Map<String, List<FlightViews.Conflict>> conflicts;
  private final Map<String, List<FlightMeetings.Met>> meetings;
  private final Map<String, List<Obstacle>> keepOuts = new HashMap<>();

  public FlightObstacles(PageContext page) {
    this.page = page;
    conflicts = FlightFinder.conflictsByFlight(page);
    meetings = FlightMeetings.unintendedByFlight(page);
    for (KeepOutViews.KeepOut keepOut : page.keepOuts()) {
      var affected = keepOut.affected();
      for (var flight :
          affected == null ? List.<KeepOutViews.AffectedFlight>of() : affected.flights()) {
        keepOuts
            .computeIfAbsent(flight.entity(), _ -> new ArrayList<>())
            .add(new Obstacle(keepOut.id(), Kind.KEEP_OUT, flight.enters()));
      }
    }
  }

  /** Returns the number of conflicts of a kind among all flights. */
  public long count(Kind kind) {
    return switch (kind) {
      case KEEP_OUT -> keepOuts.values().stream().mapToLong(List::size).sum();
      case OTHER_PARTY -> page.activeConflicts().filter(each -> !each.arranged()).count();
      case OWN -> meetings.values().stream().mapToLong(List::size).sum() / 2;
      case ARRANGED -> page.activeConflicts().filter(FlightViews.Conflict::arranged).count();
    };
  }

  /** Returns the parties with which there is a conflict that is not arranged. */
  public List<String> otherParties() {
    return page.activeConflicts()
        .filter(each -> !each.arranged())
        .map(FlightViews.Conflict::otherParty)
        .distinct()
        .toList();
  }

  boolean hasAny(String entity) {
    return conflicts.containsKey(entity)
        || meetings.containsKey(entity)
        || keepOuts.containsKey(entity);
  }

  List<FlightViews.Conflict> conflictsOf(String entity) {
    return conflicts.getOrDefault(entity, List.of());
  }

  List<FlightMeetings.Met> meetingsOf(String entity) {
    return meetings.getOrDefault(entity, List.of());
  }

  /** Returns each thing that a flight meets once, in the order in which it meets them. */
  List<Obstacle> of(String entity) {
    List<Obstacle> all = new ArrayList<>(keepOuts.getOrDefault(entity, List.of()));
    for (FlightViews.Conflict each : conflictsOf(entity)) {
      all.add(
          new Obstacle(
              each.ownEntity().equals(entity) ? each.otherEntity() : each.ownEntity(),
              each.arranged() ? Kind.ARRANGED : Kind.OTHER_PARTY,
              each.nextMeeting(page.now()).start()));
    }
    for (FlightMeetings.Met each : meetingsOf(entity)) {
      all.add(new Obstacle(each.entity(), Kind.OWN, each.meeting().start()));
    }
    all.sort(Comparator.comparing(Obstacle::start).thenComparing(Obstacle::id));
    Set<String> seen = new HashSet<>();
    return all.stream().filter(each -> seen.add(each.id())).toList();
  }
}
