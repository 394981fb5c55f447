package hotline.console.board;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.console.board.LaneMarks.Mark;
import hotline.console.notice.FlightObstacles.Kind;
import hotline.console.notice.FlightObstacles.Obstacle;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LaneMarksTest {
  private static final Instant START = Instant.parse("2030-03-04T10:00:00Z");
  private static final BoardAxis AXIS = new BoardAxis(START, START.plusSeconds(210 * 60), START);

  private static Obstacle at(int minute, Kind kind) {
    return new Obstacle("", kind, START.plusSeconds(60L * minute));
  }

  private static List<Mark> marks(boolean isNumbered, int... minutes) {
    var obstacles = IntStream.of(minutes).mapToObj(each -> at(each, Kind.OTHER_PARTY)).toList();
    return LaneMarks.of(AXIS, START, obstacles, isNumbered);
  }

  @Test
  void threeMarksThatCollideBecomeACount() {
    assertThat(marks(false, 30, 30, 90, 91, 92, 300, 400))
        .extracting(Mark::label)
        .containsExactly("", "", "×3", "+2");
  }

  @Test
  void selectedRowKeepsItsNumbers() {
    assertThat(marks(true, 30, 30, 90, 91, 92, 300, 400))
        .extracting(Mark::label)
        .containsExactly("1", "2", "3", "4", "5", "6–7");
  }

  @Test
  void countIsHollowOnlyIfAllItsConflictsAreArranged() {
    var mixed = List.of(at(9, Kind.ARRANGED), at(9, Kind.OWN), at(9, Kind.ARRANGED));
    assertThat(LaneMarks.of(AXIS, START, mixed, false))
        .extracting(Mark::kind)
        .containsExactly(Kind.OWN);
  }

  @Test
  void everyConflictIsCountedAndNoMarkCoversAnother() {
    Random random = new Random(1);
    for (int run = 0; run < 500; run++) {
      int[] minutes = random.ints(1 + run % 25, -20, 240).sorted().toArray();
      List<Mark> marks = marks(false, minutes);

      int counted =
          marks.stream()
              .mapToInt(it -> it.label().isEmpty() ? 1 : Integer.parseInt(it.label().substring(1)))
              .sum();
      assertThat(counted).isEqualTo(minutes.length);
      for (int i = 1; i < marks.size(); i++) {
        double gapPx = (marks.get(i).x() - marks.get(i - 1).x()) * BoardAxis.WIDTH_PX / 100;
        assertThat(gapPx)
            .isGreaterThan((marks.get(i).widthPx() + marks.get(i - 1).widthPx()) / 2.0 - 0.01);
      }
    }
  }
}
