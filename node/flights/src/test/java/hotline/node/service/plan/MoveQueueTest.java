package hotline.node.service.plan;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.airspace.Datum;
import hotline.airspace.HeightBand;
import hotline.api.view.FlightViews;
import hotline.api.view.PlanViews.PlannedMove;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.node.message.PlaceText;
import hotline.node.service.plan.ProposedPlan.Move;
import hotline.planner.Displacement;
import hotline.testkit.Chance;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MoveQueueTest {
  private static final FlightViews.Band BAND =
      PlaceText.describeBand(new HeightBand(Datum.STANDARD_PRESSURE, 10_000, 11_000));
  private static final PlannedMove VIEW =
      new PlannedMove(
          "",
          "",
          null,
          1,
          0,
          0,
          0,
          0,
          BAND,
          Instant.EPOCH,
          Instant.EPOCH,
          List.of(),
          List.of(),
          false,
          null);

  private static NoticeRef flight(int number) {
    byte[] id = new byte[EntityId.LENGTH_BYTES];
    id[0] = (byte) number;
    return new NoticeRef(new EntityId(id), 1);
  }

  private static Move move(int number, int... required) {
    List<NoticeRef> requires = IntStream.of(required).mapToObj(MoveQueueTest::flight).toList();
    return new Move(flight(number), Displacement.NONE, List.of(), requires, VIEW, null);
  }

  private static List<Move> signAll(MoveQueue queue) {
    List<Move> signed = new ArrayList<>();
    for (Optional<Move> next = queue.nextToSign(); next.isPresent(); next = queue.nextToSign()) {
      queue.onSigned(next.get());
      signed.add(next.get());
    }
    return signed;
  }

  @Test
  void independentMovesOverlapMoreWithEachRecordedMove() {
    MoveQueue queue = new MoveQueue(IntStream.range(0, 50).mapToObj(MoveQueueTest::move).toList());
    List<Integer> counts = new ArrayList<>();
    while (!queue.unrecorded().isEmpty()) {
      List<Move> signed = signAll(queue);
      counts.add(signed.size());
      signed.forEach(queue::onRecorded);
    }
    assertThat(counts).containsExactly(1, 2, 4, 8, 16, 16, 3);
  }

  @Test
  void moveIsSignedOnlyAfterItsRequirementsAreRecorded() {
    Chance.seeds()
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          List<Move> moves = new ArrayList<>();
          for (int i = 0; i < 40; i++) {
            moves.add(move(i, IntStream.range(i + 1, 40).filter(_ -> chance.oneIn(20)).toArray()));
          }
          MoveQueue queue = new MoveQueue(moves);
          Set<NoticeRef> recorded = new HashSet<>();
          Deque<Move> waiting = new ArrayDeque<>();
          while (recorded.size() < moves.size()) {
            for (Move each : signAll(queue)) {
              assertThat(each.requires()).allMatch(recorded::contains);
              waiting.add(each);
            }
            Move oldest = waiting.removeFirst();
            if (chance.oneIn(8)) {
              queue.onRefused(oldest);
            } else {
              queue.onRecorded(oldest);
              assertThat(recorded.add(oldest.flight())).isTrue();
            }
          }
          assertThat(queue.unrecorded()).isEmpty();
        });
  }

  @Test
  void nothingElseIsSignedWhileTwoFlightsSwapPlaces() {
    MoveQueue queue =
        new MoveQueue(List.of(move(0), move(1, 2), move(2, 1), move(3), move(4), move(5)));
    List<List<NoticeRef>> rounds = new ArrayList<>();
    while (!queue.unrecorded().isEmpty()) {
      List<Move> signed = signAll(queue);
      rounds.add(signed.stream().map(Move::flight).toList());
      signed.forEach(queue::onRecorded);
    }
    assertThat(rounds)
        .containsExactly(
            List.of(flight(0)),
            List.of(flight(2)),
            List.of(flight(1)),
            List.of(flight(3), flight(4), flight(5)));
  }
}
