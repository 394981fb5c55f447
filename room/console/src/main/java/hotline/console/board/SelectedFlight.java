package hotline.console.board;

import hotline.api.input.TypedInput;
import hotline.api.query.IfRecordOpen;
import hotline.api.query.OutlookApi.Finding;
import hotline.api.query.OutlookApi.FlightOutlook;
import hotline.api.query.OutlookApi.Obstacle;
import hotline.api.query.OutlookApi.ObstacleKind;
import hotline.api.query.OutlookApi.Prospect;
import hotline.api.query.TakeOffApi.TakeOff;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffStage;
import hotline.api.view.EnteredSortie;
import hotline.api.view.EnteredSortie.Span;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.api.view.FlightViews;
import hotline.api.view.PlanViews;
import hotline.console.conflict.ConflictText;
import hotline.console.map.MapDrawing;
import hotline.console.notice.FlightBoard;
import hotline.console.notice.FlightShift;
import hotline.console.notice.NoticePage;
import hotline.console.page.PageContext;
import hotline.console.present.LevelText;
import hotline.console.present.SortieLegs;
import hotline.console.sideview.NumberedConflict;
import hotline.console.sideview.OutlookProfile;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The outlook of the flight that is selected on the board. The chosen move is part of the page's
 * address, and counts only for the version of the flight for which it was chosen.
 */
public record SelectedFlight(FlightBoard board, FlightBoard.Row row, FlightOutlook outlook) {
  private static final SuggestedMove NO_MOVE = new SuggestedMove(0, 0);

  /** The interval between the take-off times on offer. Every third of them has a label. */
  private static final long STEP_SECONDS = 300;

  /** The vertical buffers above and below a level leg add at most this much to its volume. */
  private static final long BUFFERS_FEET = 2_000;

  /**
   * A base whose heights span more than this has no exact elevation. An unknown one reaches this
   * far below sea level.
   */
  private static final long KNOWN_BASE_DEPTH_MAX_FEET = 1_500;

  /** With more conflicts than this, their sentences take the place of the map. */
  private static final int CONFLICTS_ON_MAP_MAX = 2;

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

  /** Returns this flight as the change in flight that an answer describes would leave it. */
  public Optional<SelectedFlight> afterChange(TakeOffAnswer answer) {
    return IfRecordOpen.queryOrEmpty(() ->
            board.page().api().outlooks().outlookAfterChange(row.notice().entity(), answer.id()))
        .map(changed -> new SelectedFlight(board, row, changed));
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

  /** Returns whether the panel of a row has a sentence for each number that the row would show. */
  public static boolean explainsNumbers(FlightBoard board, FlightBoard.Row row) {
    PageContext page = board.page();
    FlightViews.Notice notice = row.notice();
    if (!row.isSelected()
        || !notice.own()
        || page.isReadOnly()
        || NoticePage.isOver(page, notice)) {
      return false;
    }
    TakeOff takeOff = page.api().departures().takeOff(notice.entity()).orElse(null);
    if (takeOff == null || takeOff.stage() == TakeOffStage.CHANGE_CHECKED) {
      return true;
    }
    return takeOff.stage() != TakeOffStage.CHANGE_NOT_RECORDED
        && of(board, row).filter(each -> !each.hasStarted()).isPresent();
  }

  /** Says that no move is proposed, and names the flight's locks if it has any. */
  public Sentence explainMissingProposals() {
    List<PlanViews.FlightLock> locks =
        board.page().api().planner().locks().stream()
            .filter(each -> each.entity().equals(row.notice().entity()))
            .toList();
    boolean level = locks.stream().anyMatch(PlanViews.FlightLock::level);
    if (locks.stream().anyMatch(PlanViews.FlightLock::time)) {
      return Sentence.of(level ? "board.locked.both" : "board.locked.time");
    }
    return Sentence.of(level ? "board.locked.level" : "board.no-proposal");
  }

  /**
   * Says why no other level ends a conflict, if the cause is that a sortie meets the other flight
   * while it may be climbing or descending. Otherwise, the result is empty.
   */
  public Optional<Sentence> explainLevels() {
    EnteredSortie sortie = OutlookProfile.sortieOf(row.flight(), outlook).orElse(null);
    if (sortie == null
        || outlook.levels().size() < 2
        || outlook.levels().stream()
            .anyMatch(it -> it.conflicts() < outlook.chosen().conflicts())) {
      return Optional.empty();
    }
    boolean lacksElevation =
        sortie.legs().stream()
            .filter(each -> !each.isAirborne())
            .map(EnteredSortie.Leg::span)
            .anyMatch(each -> each.ceilingFeet() - each.floorFeet() > KNOWN_BASE_DEPTH_MAX_FEET);
    return outlook.picture().obstacles().stream()
        .filter(each -> !meetsBlocks(each) && changesLevelAt(sortie, plannedTimeOf(each)))
        .findFirst()
        .map(each ->
            Sentence.of(
                    "board.no-level",
                    each.name(),
                    sortie.climbFeetPerMinute(),
                    sortie.descentFeetPerMinute())
                .followedBy(
                    lacksElevation ? Sentence.of("board.no-level.elevation") : Sentence.EMPTY));
  }

  /** Returns whether a volume of a sortie reaches well beyond the level of its leg at some time. */
  private static boolean changesLevelAt(EnteredSortie sortie, Instant at) {
    Predicate<Span> contains = it -> !at.isBefore(it.start()) && !at.isAfter(it.end());
    ToLongFunction<Stream<Span>> depthFeet =
        spans ->
            spans
                .filter(contains)
                .mapToLong(it -> it.ceilingFeet() - it.floorFeet())
                .max()
                .orElse(0);
    return depthFeet.applyAsLong(sortie.volumes().stream())
        > depthFeet.applyAsLong(sortie.legs().stream().map(EnteredSortie.Leg::span)) + BUFFERS_FEET;
  }

  /** Returns whether the chosen move is worth a check. */
  public boolean canBeApplied() {
    return hasChoice() && outlook.refusal() == null && outlook.objection() == null;
  }

  /**
   * Returns what the flight meets after the chosen move. Each has the number that it has in the
   * row, and any that the row does not show gets one of the following numbers.
   */
  public List<NumberedConflict> conflicts() {
    List<String> ids = new ArrayList<>(row.conflictIds());
    List<Obstacle> obstacles = outlook.picture().obstacles();
    obstacles.stream().map(Obstacle::id).filter(id -> !ids.contains(id)).forEachOrdered(ids::add);
    return obstacles.stream()
        .map(each -> new NumberedConflict(ids.indexOf(each.id()) + 1, each))
        .sorted(Comparator.comparingInt(NumberedConflict::number))
        .toList();
  }

  /** Returns the id of the CONFLICT message to which the chosen move is the answer, or "". */
  public String answeredMessageId() {
    List<String> remaining = outlook.picture().obstacles().stream().map(Obstacle::id).toList();
    return NoticePage.openConflictMessageId(
        row.conflicts().stream().filter(each -> !remaining.contains(each.otherEntity())).toList());
  }

  /** Returns the address of the page that explains a conflict, or of what the flight meets. */
  public String urlOf(Obstacle obstacle) {
    return row.conflicts().stream()
        .filter(each -> each.otherEntity().equals(obstacle.id()))
        .map(each -> new ConflictText(board.page(), each).mapUrl())
        .findFirst()
        .orElseGet(() ->
            obstacle.kind() == ObstacleKind.KEEP_OUT
                ? "/messages/" + obstacle.id()
                : board.page().noticeUrl(obstacle.id()));
  }

  /** Returns the middle of the first period of a conflict, as a time of the unmoved plan. */
  private Instant plannedTimeOf(Obstacle obstacle) {
    Span period = obstacle.periods().getFirst();
    return period
        .start()
        .plus(Duration.between(period.start(), period.end()).dividedBy(2))
        .minusSeconds(move().seconds() + outlook.picture().delaySeconds());
  }

  private Stream<Span> stays() {
    return OutlookProfile.sortieOf(row.flight(), outlook).stream()
        .flatMap(each -> SortieLegs.orbitsOf(each.legs()).stream())
        .map(EnteredSortie.Leg::span);
  }

  private boolean meetsBlocks(Obstacle obstacle) {
    return !outlook.picture().blocks().isEmpty()
        && obstacle.kind() == ObstacleKind.OTHER_FLIGHT
        && !obstacle.isOffTime();
  }

  /** Compares the levels too, because the climb into an orbit overlaps it in time. */
  private boolean meetsOrbit(Obstacle obstacle) {
    Instant at = plannedTimeOf(obstacle);
    Span met = obstacle.periods().getFirst();
    return stays()
        .filter(it -> !at.isBefore(it.start()) && !at.isAfter(it.end()))
        .anyMatch(it ->
            met.floorFeet() <= it.ceilingFeet() + move().feet()
                && met.ceilingFeet() >= it.floorFeet() + move().feet());
  }

  /** Says which part of the flight meets an obstacle, as in "The orbit meets South MS2C3". */
  public Sentence describe(Obstacle obstacle) {
    Instant at = plannedTimeOf(obstacle);
    boolean followsStay = stays().anyMatch(it -> at.isAfter(it.end()));
    boolean precedesStay = stays().anyMatch(it -> at.isBefore(it.start()));
    // A change of level divides an orbit, and its climb lies between the levels of the two parts.
    boolean isInStay = stays().anyMatch(it -> !at.isBefore(it.start()) && !at.isAfter(it.end()));
    String key = "board.meets.flight";
    if (meetsBlocks(obstacle)) {
      key = "board.meets.blocks";
    } else if (meetsOrbit(obstacle) || (followsStay && isInStay)) {
      key = "board.meets.orbit";
    } else if (followsStay != precedesStay) {
      key = followsStay ? "board.meets.way-back" : "board.meets.way-out";
    }
    return Sentence.of(key, obstacle.name());
  }

  /** Says at which levels and times the flight meets an obstacle. */
  public Sentence describePeriods(Obstacle obstacle) {
    Span first = obstacle.periods().getFirst();
    List<Sentence> parts = new ArrayList<>();
    parts.add(
        Sentence.of(
            "board.meets.at",
            OutlookProfile.levelsOf(first.floorFeet(), first.ceilingFeet(), usesFlightLevels()),
            SortieLegs.minuteOf(first.start()) + "–" + SortieLegs.minuteOf(first.end())));
    if (obstacle.periods().size() > 1) {
      parts.add(
          Sentence.of("board.meets.again", SortieLegs.minuteOf(obstacle.periods().get(1).start())));
    }
    if (obstacle.isOffTime()) {
      parts.add(Sentence.of("board.meets.off-time"));
    }
    if (obstacle.isArranged()) {
      parts.add(Sentence.of("board.meets.arranged"));
    }
    return Sentence.join(" · ", parts);
  }

  public OutlookProfile profile() {
    return new OutlookProfile(board.page(), row.flight(), outlook, conflicts());
  }

  /** Returns the map of the route and its conflicts, unless their sentences need the room. */
  public Optional<MapDrawing> map() {
    List<NumberedConflict> conflicts = conflicts();
    return conflicts.size() > CONFLICTS_ON_MAP_MAX
        ? Optional.empty()
        : Optional.of(
            MapDrawing.ofObstacles(
                board.page(),
                outlook.picture().volumes(),
                conflicts.stream()
                    .map(each -> Map.entry(each.number(), each.obstacle()))
                    .toList()));
  }

  /** Returns the address that chooses a move. Without scripts, it puts the focus on an element. */
  public String urlOf(SuggestedMove move, String focusedId) {
    return board
            .urlSelecting(
                row.notice().entity(),
                "&version="
                    + outlook.version()
                    + "&feet="
                    + move.feet()
                    + "&seconds="
                    + move.seconds())
            .replaceFirst("#.*", "")
        + "#"
        + focusedId;
  }

  /** Returns whether an enquiry could find a better move, and none has been made recently. */
  public boolean isWorthAsking() {
    return outlook.present().finding() != Finding.NO_KNOWN_CONFLICT
        && outlook.proposals().stream().noneMatch(each -> each.conflicts() == 0)
        && !Stream.concat(outlook.times().stream(), outlook.levels().stream())
            .allMatch(Prospect::isComplete)
        && FlightShift.recentSearch(board.page(), row.notice()) == null;
  }

  /** Returns the take-off time after a move, as in {@code 14:40}. */
  public String timeAfter(SuggestedMove move) {
    return SortieLegs.minuteOf(outlook.takeOff().plusSeconds(move.seconds()));
  }

  /**
   * Returns the level of the flight's longest part after a move. Heights that are not flight levels
   * have been converted, so only their change is given.
   */
  public String levelAfter(SuggestedMove move) {
    Span main = outlook.main();
    if (!usesFlightLevels()) {
      return String.format(Locale.ROOT, move.feet() == 0 ? "±%d ft" : "%+d ft", move.feet());
    }
    return LevelText.nearestLevels(
            (double) (main.floorFeet() + move.feet()), (double) (main.ceilingFeet() + move.feet()))
        .replace("–FL", "–");
  }

  private boolean usesFlightLevels() {
    return OutlookProfile.usesFlightLevels(row.flight());
  }

  /** Describes a move by the take-off time and the level that it changes. */
  public Sentence describe(SuggestedMove move) {
    Sentence time = Sentence.of("board.take-off-at", timeAfter(move));
    Sentence level =
        usesFlightLevels()
            ? Sentence.verbatim(levelAfter(move))
            : PlanViews.describeMove(move.feet(), 0);
    if (move.feet() == 0) {
      return move.seconds() == 0 ? Sentence.of("board.as-declared") : time;
    }
    return move.seconds() == 0 ? level : Sentence.join(", ", List.of(time, level));
  }

  /** Says how many conflicts a move leaves. */
  public Sentence describeResult(Prospect prospect) {
    return switch (prospect.finding()) {
      case CONFLICT ->
          Sentence.of(
              prospect.isComplete() ? "board.left" : "board.left.at-least", prospect.conflicts());
      case NOT_KNOWN -> Sentence.of("board.left.not-known");
      case NO_KNOWN_CONFLICT -> Sentence.of("board.left.none");
    };
  }

  /** Returns the parts of the strip of take-off times, which always includes the chosen one. */
  public List<ChoiceStrip.Part> timeParts() {
    return ChoiceStrip.partsOf(
        outlook.times().stream()
            .filter(each -> each.move().seconds() % STEP_SECONDS == 0 || each.move().equals(move()))
            .toList(),
        move());
  }

  /** Returns whether the strip names a time. The planned and the chosen time take precedence. */
  public boolean namesTime(SuggestedMove time) {
    return time.equals(move())
        || (time.seconds() % (3 * STEP_SECONDS) == 0
            && Math.abs(time.seconds() - move().seconds()) > STEP_SECONDS);
  }

  /** Returns the chosen move with a slightly different take-off time, if the flight can take it. */
  public Optional<SuggestedMove> adjustedBy(long seconds) {
    var adjusted = new SuggestedMove(move().feet(), move().seconds() + seconds);
    return outlook.times().stream().map(Prospect::move).filter(adjusted::equals).findFirst();
  }
}
