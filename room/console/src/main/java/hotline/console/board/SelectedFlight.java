package hotline.console.board;

import hotline.api.input.TypedInput;
import hotline.api.query.IfRecordOpen;
import hotline.api.query.OutlookApi.Finding;
import hotline.api.query.OutlookApi.FlightOutlook;
import hotline.api.query.OutlookApi.Prospect;
import hotline.api.query.TakeOffApi.TakeOff;
import hotline.api.view.FlightMoves;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.api.view.FlightViews;
import hotline.console.notice.FlightBoard;
import hotline.console.notice.FlightShift;
import hotline.console.notice.NoticePage;
import hotline.console.page.Format;
import hotline.console.page.PageContext;
import hotline.console.sideview.OutlookProfile;
import hotline.console.sideview.SideChart;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The outlook of the flight that is selected on the board. The chosen move is part of the page's
 * address, and counts only for the version of the flight for which it was chosen.
 */
public record SelectedFlight(FlightBoard board, FlightBoard.Row row, FlightOutlook outlook) {
  private static final SuggestedMove NO_MOVE = new SuggestedMove(0, 0);

  /** The room that a time below the strip needs, in percent of its width. */
  private static final double LABEL_ROOM = 8;

  /**
   * A part of the strip of take-off times.
   *
   * @param first the earliest take-off in it
   * @param hasLabel whether there is room to write that time below the strip
   */
  public record Stretch(Prospect first, String x, String width, boolean hasLabel) {}

  /** Returns the outlook of a row, or empty if the flight is over or the page is a replay. */
  public static Optional<SelectedFlight> of(FlightBoard board, FlightBoard.Row row) {
    PageContext page = board.page();
    FlightViews.Notice notice = row.notice();
    if (page.isReadOnly() || NoticePage.isOver(page, notice)) {
      return Optional.empty();
    }
    SuggestedMove move =
        number(page, "version") == notice.version()
            ? new SuggestedMove(number(page, "feet"), number(page, "seconds"))
            : NO_MOVE;
    return IfRecordOpen.queryOrEmpty(() -> page.api().outlooks().outlook(notice.entity(), move))
        .filter(outlook -> outlook.version() == notice.version())
        .map(outlook -> new SelectedFlight(board, row, outlook));
  }

  private static long number(PageContext page, String name) {
    return TypedInput.tryParseInteger(page.submittedValue(name)).orElse(0L);
  }

  public SuggestedMove move() {
    return outlook.chosen().move();
  }

  public boolean hasChoice() {
    return !move().equals(NO_MOVE);
  }

  public boolean hasStarted() {
    return outlook.times().isEmpty();
  }

  /**
   * Returns the entry of a flight that is about to take off. If such a flight {@link #hasStarted},
   * it cannot fly as declared, and only its take-off check says what it would meet.
   */
  public Optional<TakeOff> takeOff() {
    return board.page().api().departures().takeOff(row.notice().entity());
  }

  /**
   * Returns whether the ground, or the way in which the flight was entered, rules out a descent.
   */
  public boolean cannotDescend() {
    return !hasStarted() && outlook.levels().stream().noneMatch(each -> each.move().feet() < 0);
  }

  /** Returns whether the chosen move is worth a check. */
  public boolean canBeApplied() {
    return hasChoice()
        && outlook.refusal() == null
        && (outlook.chosen().finding() != Finding.CONFLICT || outlook.improves());
  }

  public OutlookProfile profile() {
    return new OutlookProfile(board.page(), row.flight(), outlook);
  }

  public SideChart chart() {
    return profile().chart(this::urlOf);
  }

  public String urlOf(SuggestedMove move) {
    return board.urlSelecting(
        row.notice().entity(),
        "&version=" + outlook.version() + "&feet=" + move.feet() + "&seconds=" + move.seconds());
  }

  /** Returns the result of a recent search for moves, or null. Reading it sends nothing. */
  public @Nullable FlightMoves proposals() {
    return FlightShift.recentSearch(board.page(), row.notice());
  }

  /** Returns the take-off time after a move, as in {@code 14:40}. */
  public String timeAfter(SuggestedMove move) {
    Instant at = outlook.takeOff().plusSeconds(move.seconds());
    return Format.clockTime(at).substring(0, "HH:mm".length());
  }

  /** Describes a move by the take-off time and the level that it changes. */
  public Sentence describe(SuggestedMove move) {
    Sentence time = Sentence.of("board.take-off-at", timeAfter(move));
    Sentence level = Sentence.verbatim(profile().levelAfter(move));
    if (move.feet() == 0) {
      return move.seconds() == 0 ? Sentence.of("board.as-declared") : time;
    }
    return move.seconds() == 0 ? level : Sentence.join(", ", List.of(time, level));
  }

  /** Returns the parts of the strip that each stand for one take-off time. */
  public List<Stretch> cells() {
    List<Stretch> cells = new ArrayList<>();
    for (int i = 0; i < outlook.times().size(); i++) {
      cells.add(stretch(i, i + 1, false));
    }
    return cells;
  }

  /** Returns the parts of the strip in which the finding stays the same. */
  public List<Stretch> stretches() {
    List<Prospect> times = outlook.times();
    List<Stretch> stretches = new ArrayList<>();
    double labelled = -LABEL_ROOM;
    int from = 0;
    for (int i = 1; i <= times.size(); i++) {
      if (i == times.size() || times.get(i).finding() != times.get(from).finding()) {
        boolean hasRoom = x(from) - labelled >= LABEL_ROOM && x(from) <= 100 - 1.5 * LABEL_ROOM;
        labelled = hasRoom ? x(from) : labelled;
        stretches.add(stretch(from, i, hasRoom));
        from = i;
      }
    }
    return stretches;
  }

  private Stretch stretch(int from, int to, boolean hasLabel) {
    return new Stretch(
        outlook.times().get(from),
        SideChart.percent(x(from)),
        SideChart.percent(x(to) - x(from)),
        hasLabel);
  }

  private double x(int index) {
    return 100.0 * index / outlook.times().size();
  }
}
