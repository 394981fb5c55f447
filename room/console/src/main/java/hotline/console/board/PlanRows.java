package hotline.console.board;

import hotline.api.view.FlightViews;
import hotline.api.view.PlanViews.Plan;
import hotline.api.view.PlanViews.PlannedMove;
import hotline.api.view.PlanViews.RemainingConflict;
import hotline.console.board.BoardLane.Period;
import hotline.console.notice.FlightBoard.Row;
import hotline.console.notice.FlightObstacles;
import hotline.console.notice.FlightObstacles.Obstacle;
import hotline.console.page.PageContext;
import hotline.console.present.FlightText;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Arranges the flights of a plan as rows of the board. A move is only a few minutes, so the axis is
 * never stretched; instead, a new one begins where the flights have left the last. An instance
 * serves one request.
 */
public final class PlanRows {
  /** Rows that share an axis. */
  public record Section<T>(BoardAxis axis, List<T> rows) {}

  /**
   * A move, and its flight.
   *
   * @param row null if the flight is no longer known
   */
  public record MoveRow(PlannedMove move, @Nullable Row row) {
    /** Returns the earlier of the starts before and after the move. */
    private Instant start() {
      long toOtherStart = move.applied() ? -move.seconds() : move.seconds();
      return row == null ? move.start() : row.start().plusSeconds(Math.min(0, toOtherStart));
    }

    /** Returns whether nothing but this move has amended the flight. */
    private boolean isCurrent() {
      return row != null && row.notice().version() == move.version() + (move.applied() ? 1 : 0);
    }

    /** Returns the period of the flight before the move, if that is known. */
    public Optional<Period> before() {
      return row != null && isCurrent()
          ? Optional.of(periodOf(row, move.applied() ? -1 : 0))
          : Optional.empty();
    }

    /** Lays out the flight after the move, with the conflicts that the move leaves. */
    public BoardLane after(BoardAxis axis) {
      if (row == null || !isCurrent()) {
        Period planned = new Period(move.start(), move.end());
        return new BoardLane(axis, planned, List.of(), false, List.of(), false);
      }
      int moves = move.applied() ? 0 : 1;
      Period period = periodOf(row, moves);
      Set<String> resolved =
          row.conflicts().stream()
              .filter(each -> move.resolves().contains(each.reference()))
              .map(FlightViews.Conflict::otherEntity)
              .collect(Collectors.toSet());
      List<Obstacle> left =
          row.obstacles().stream()
              .filter(each -> !resolved.contains(each.id()))
              // Where own flights meet after all moves is known only from the cautions.
              .filter(each -> move.applied() || each.kind() != FlightObstacles.Kind.OWN)
              .toList();
      return new BoardLane(
          axis,
          period,
          BoardLane.staysOf(row.flight()).stream()
              .map(stay -> stay.shifted(moves * move.seconds()))
              .toList(),
          row.hasLeft(),
          LaneMarks.of(axis, period.start(), left, false),
          true);
    }

    /** Returns the period of a flight after making this move once, not at all, or in reverse. */
    private Period periodOf(Row flight, int moves) {
      long added = move.stay() == null ? 0 : move.stay().addedSeconds();
      return new Period(flight.start(), flight.flight().end().plusSeconds(moves * added))
          .shifted(moves * move.seconds());
    }
  }

  private final PageContext page;
  private final Plan plan;
  private final FlightObstacles obstacles;

  public PlanRows(PageContext page, Plan plan) {
    this.page = page;
    this.plan = plan;
    this.obstacles = new FlightObstacles(page);
  }

  /** Returns the summary, without the offer and the cautions, which the page shows separately. */
  public Sentence headline() {
    return Stream.concat(offer().stream(), plan.cautions().stream())
        .reduce(plan.summary(), (whole, part) -> whole.replace(part, ""));
  }

  /** Returns what all moves resolve, as long as the summary still says that. */
  public Optional<Sentence> offer() {
    int resolved = plan.conflicts() - plan.remaining().size();
    return Optional.of(Sentence.of("plan.ready", plan.moves().size(), resolved, plan.conflicts()))
        .filter(each -> plan.summary().toString().startsWith(each.toString()));
  }

  /** Returns the number of conflicts among this party's own flights, which no plan resolves. */
  public long ownConflictCount() {
    return obstacles.count(FlightObstacles.Kind.OWN);
  }

  /** Returns the cautions of the whole plan, and a count of those that stand beside the moves. */
  public List<Sentence> cautions() {
    List<Sentence> beside = plan.moves().stream().flatMap(it -> cautionsOf(it).stream()).toList();
    return Stream.concat(
            plan.cautions().stream().filter(each -> !beside.contains(each)),
            Stream.of(Sentence.of("plan.cautions", beside.size())).filter(_ -> !beside.isEmpty()))
        .toList();
  }

  /** Returns the cautions that a moved flight will meet another of this party. */
  public List<Sentence> cautionsOf(PlannedMove move) {
    String name = FlightText.nameOf(move.label(), move.reference());
    return plan.cautions().stream()
        .filter(each -> each.key().equals("plan.caution.meets"))
        .filter(each -> each.values().getFirst().toString().equals(name))
        .toList();
  }

  public List<Section<MoveRow>> moves() {
    return inSections(
        plan.moves().stream()
            .map(move -> new MoveRow(move, findRow(move.entity()).orElse(null)))
            .toList(),
        MoveRow::start);
  }

  /** Returns the flights whose conflicts the plan leaves, with only those conflicts. */
  public List<Section<Row>> remaining() {
    Set<String> references =
        plan.remaining().stream().map(RemainingConflict::conflict).collect(Collectors.toSet());
    return inSections(
        plan.remaining().stream()
            .map(RemainingConflict::ownEntity)
            .distinct()
            .flatMap(entity -> findRow(entity).stream())
            .map(row -> row.withConflicts(each -> references.contains(each.reference())))
            .toList(),
        Row::start);
  }

  public List<RemainingConflict> remainingOf(Row row) {
    return plan.remaining().stream()
        .filter(each -> each.ownEntity().equals(row.notice().entity()))
        .toList();
  }

  /** Returns the conflicts that remain by their reason, so that each reason is given once. */
  public Map<Sentence, List<RemainingConflict>> remainingByReason() {
    return plan.remaining().stream()
        .collect(
            Collectors.groupingBy(RemainingConflict::why, LinkedHashMap::new, Collectors.toList()));
  }

  private Optional<Row> findRow(String entity) {
    return page.findNotice(entity).map(notice -> Row.of(page, notice, obstacles, false));
  }

  private <T> List<Section<T>> inSections(List<T> rows, Function<T, Instant> startOf) {
    List<Section<T>> sections = new ArrayList<>();
    for (T row : rows.stream().sorted(Comparator.comparing(startOf)).toList()) {
      Instant start = startOf.apply(row);
      if (sections.isEmpty() || !sections.getLast().axis.hasRoomFor(start)) {
        sections.add(new Section<>(BoardAxis.from(start, page.now()), new ArrayList<>()));
      }
      sections.getLast().rows.add(row);
    }
    return sections;
  }
}
