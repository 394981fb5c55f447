package hotline.node.scenario.notice;

import static hotline.node.scenario.TwoNodes.assertSucceeded;
import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.RefusedException;
import hotline.api.query.ImportApi.DisplayedImport;
import hotline.api.query.OutlookApi.Finding;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.FlightChange;
import hotline.api.request.NoticeRequest;
import hotline.api.view.FlightMoves;
import hotline.api.view.FlightMoves.SuggestedMove;
import hotline.api.view.ImportViews.ItemDetails;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticePreview;
import hotline.api.view.NoticeStatus;
import hotline.node.base.CheckLimits;
import hotline.testkit.GateTest;
import hotline.testkit.Suite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sets each of the {@link CheckLimits} very low, and expects that no answer about a danger becomes
 * clear. The test has placed each danger itself, so it knows which answers must not be clear.
 */
@GateTest
class LowLimitsPropertyTest {
  private enum Question {
    CHECK,
    PREVIEW,
    READY,
    CAUTIONS,
    CHANGE,
    BOARD,
    PLANNER,
    IMPORT,
    LIST
  }

  private enum Danger {
    NONE,
    KEEP_OUT,
    OTHER_FLIGHT,
    OWN_FLIGHT,
    WARNING,
    STOP;

    /** Returns the questions whose answers must not be clear. */
    Set<Question> concerns() {
      return switch (this) {
        case NONE -> Set.of();
        case KEEP_OUT -> EnumSet.complementOf(EnumSet.of(Question.CAUTIONS));
        case OTHER_FLIGHT ->
            EnumSet.of(
                Question.CHECK, Question.PREVIEW, Question.READY, Question.BOARD, Question.LIST);
        case OWN_FLIGHT ->
            EnumSet.of(Question.CHECK, Question.READY, Question.BOARD, Question.LIST);
        case WARNING, STOP -> EnumSet.of(Question.CAUTIONS);
      };
    }
  }

  /** A place with one of North's flights on the ground, and one in the air at another level. */
  private record Place(
      int number, Danger danger, NoticeRequest.Declare draft, String waiting, String flying) {}

  static LongStream seeds() {
    return Suite.selectSeeds(1, 10);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noAnswerAboutADangerBecomesClear(long seed, @TempDir Path folder) throws IOException {
    var random = new Random(seed);
    List<Danger> dangers = new ArrayList<>(List.of(Danger.NONE));
    Stream.of(Danger.values())
        .skip(1)
        .forEach(each -> dangers.addAll(Collections.nCopies(3, each)));
    Collections.shuffle(dangers, random);
    try (var line = new CrowdedLine(folder)) {
      List<Place> places = new ArrayList<>();
      dangers.forEach(each -> places.add(create(line, places.size(), each, random)));
      line.settle();

      Place safe = places.get(dangers.indexOf(Danger.NONE));
      assertThat(clearAnswersAbout(line, safe)).containsExactly(Question.values());
      assertNoDangerIsClear(line, places, CheckLimits.DEFAULT);
      for (CheckLimits limits : lowLimits(random)) {
        line.restartNorthWith(limits);
        assertNoDangerIsClear(line, places, limits);
      }
    }
  }

  /**
   * Returns each limit lowered alone, because the "not known" of one would hide the others. Those
   * that cannot cause it are lowered together.
   */
  private static List<CheckLimits> lowLimits(Random random) {
    CheckLimits usual = CheckLimits.DEFAULT;
    int low = 1 + random.nextInt(2);
    return List.of(
        new CheckLimits(low, usual.messages(), usual.nearbyFlights(), low, low, low),
        new CheckLimits(usual.keepOuts(), 1, usual.nearbyFlights(), low, low, low),
        new CheckLimits(usual.keepOuts(), usual.messages(), low, low, low, low));
  }

  private static Place create(CrowdedLine line, int number, Danger danger, Random random) {
    NoticeRequest.Declare plan = line.flight("WAIT" + number, number, 0, "FL150", 60);
    String waiting = line.declare(line.north(), plan);
    String flying = line.declare(line.north(), line.sortie("FLY" + number, number));
    assertSucceeded(
        line.north().submit(new NoticeRequest.ChangeState(flying, NoticeStatus.ACTIVATED)));
    switch (danger) {
      case NONE -> {}
      case KEEP_OUT -> line.keepOut(number);
      case OTHER_FLIGHT -> {
        // The flights that pass clear are near enough to compete for a comparison.
        List<Double> offsets = new ArrayList<>(List.of(0.0, 0.13, -0.13));
        Collections.shuffle(offsets, random);
        for (double each : offsets) {
          line.southSends(line.flight("SOUTH", number, each, "FL150", each == 0 ? 60 : 0));
        }
      }
      case OWN_FLIGHT ->
          line.declare(line.north(), line.flight("TWIN" + number, number, 0, "FL150", 60));
      case WARNING -> line.alarm(MessageKind.WARNING, number);
      case STOP -> line.alarm(MessageKind.STOP, number);
    }
    return new Place(number, danger, plan.toBuilder().entity(waiting).build(), waiting, flying);
  }

  private static void assertNoDangerIsClear(
      CrowdedLine line, List<Place> places, CheckLimits limits) {
    for (Place each : places) {
      assertThat(each.danger.concerns())
          .as("%s at place %d, with %s", each.danger, each.number, limits)
          .noneMatch(question -> isClear(line, each, question));
    }
  }

  private static List<Question> clearAnswersAbout(CrowdedLine line, Place place) {
    return Stream.of(Question.values()).filter(each -> isClear(line, place, each)).toList();
  }

  private static boolean isClear(CrowdedLine line, Place place, Question question) {
    var north = line.north();
    return switch (question) {
      case CHECK -> isFree(line, place.draft);
      case PREVIEW -> {
        NoticePreview preview = north.noticePreviews().preview(place.draft);
        yield preview.more() == 0
            && Stream.of(preview.conflicts(), preview.obstacles(), preview.gaps())
                .allMatch(List::isEmpty);
      }
      case READY -> ready(line, place).result() == TakeOffResult.NO_KNOWN_CONFLICT;
      case CAUTIONS ->
          ready(line, place).cautions().stream().noneMatch(it -> it.key().startsWith("danger."));
      case CHANGE -> {
        var climb =
            new NoticeRequest.ChangeInFlight(
                place.flying, FlightChange.LEVEL, "FL270", null, null, null);
        TakeOffAnswer answer = line.answerTo(climb, place.flying);
        yield answer.result() == TakeOffResult.NO_KNOWN_CONFLICT
            && !answer.headline().key().equals("change.result.nothing-new");
      }
      case BOARD ->
          north
                  .outlooks()
                  .outlook(place.waiting, new SuggestedMove(0, 0))
                  .orElseThrow()
                  .chosen()
                  .finding()
              == Finding.NO_KNOWN_CONFLICT;
      case PLANNER -> {
        FlightMoves found = north.planner().findMoves(place.waiting);
        yield !found.moves().isEmpty() && found.caution() == null;
      }
      case IMPORT -> {
        DisplayedImport page = line.review(line.row("NEW", place.number, 20));
        ItemDetails row = page.details().getFirst();
        yield row.cautions().isEmpty() && row.gaps().isEmpty() && List.of().equals(row.meetings());
      }
      case LIST -> !isListed(line, place);
    };
  }

  private static boolean isFree(CrowdedLine line, NoticeRequest.Declare draft) {
    try {
      return line.north().flightChecks().checkFlight(draft).free();
    } catch (RefusedException refused) {
      assertThat(refused.reply().code()).isEqualTo("not-known");
      assertThat(refused.reply().sentence().toString()).contains("South has more keep-outs");
      return false;
    }
  }

  private static TakeOffAnswer ready(CrowdedLine line, Place place) {
    return line.answerTo(new NoticeRequest.Ready(place.waiting), place.waiting);
  }

  /** Returns whether the flight is marked, or the list says what has not been compared with it. */
  private static boolean isListed(CrowdedLine line, Place place) {
    var north = line.north();
    List<String> keys = line.list().stream().map(each -> each.key()).toList();
    return switch (place.danger) {
      case KEEP_OUT ->
          keys.contains("keep-outs-unchecked:south")
              || north.keepOuts().keepOutsInEffect().stream()
                  .anyMatch(
                      it -> it.flights() != null && it.flights().contains(place.draft.label()));
      case OTHER_FLIGHT ->
          keys.stream().anyMatch(each -> each.contains("not-compared"))
              || line.nodes.findNotice(north, place.waiting).conflicts() > 0;
      default ->
          north.flightAttention().ownMeetings().stream()
              .anyMatch(it -> List.of(it.firstEntity(), it.secondEntity()).contains(place.waiting));
    };
  }
}
