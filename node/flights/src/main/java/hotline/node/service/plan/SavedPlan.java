package hotline.node.service.plan;

import hotline.api.view.PlanViews.PlannedMove;
import hotline.flight.StayMove;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.node.base.Micros;
import hotline.node.service.plan.ProposedPlan.ConflictPair;
import hotline.node.service.plan.ProposedPlan.Move;
import hotline.planner.Displacement;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** The stored form of the moves that an officer has chosen from a plan. */
record SavedPlan(String id, long startedUs, boolean twiceAsFar, List<SavedMove> moves) {
  /** A version of a notice. */
  record SavedRef(String entity, long version) {
    static SavedRef of(NoticeRef ref) {
      return new SavedRef(ref.entity().hex(), ref.version());
    }

    NoticeRef toRef() {
      return new NoticeRef(new EntityId(HexFormat.of().parseHex(entity)), version);
    }
  }

  /** A conflict that a move resolves. */
  record SavedConflict(SavedRef other, String party) {}

  /** A move; see {@link Move}. */
  record SavedMove(
      SavedRef flight,
      Displacement by,
      List<SavedConflict> resolves,
      List<SavedRef> requires,
      PlannedMove view,
      @Nullable StayMove stay) {
    static SavedMove of(Move move) {
      return new SavedMove(
          SavedRef.of(move.flight()),
          move.by(),
          move.resolves().stream()
              .map(each -> new SavedConflict(SavedRef.of(each.other()), each.otherParty()))
              .toList(),
          move.requires().stream().map(SavedRef::of).toList(),
          move.view(),
          move.stay());
    }

    Move toMove() {
      return new Move(
          flight.toRef(),
          by,
          resolves.stream()
              .map(each -> new ConflictPair(flight.toRef(), each.other().toRef(), each.party()))
              .toList(),
          requires.stream().map(SavedRef::toRef).toList(),
          view,
          stay);
    }
  }

  static String encode(PlanRun run, List<Move> chosenMoves) {
    return JsonMapper.shared()
        .writeValueAsString(
            new SavedPlan(
                run.id,
                Micros.fromInstant(run.startedAt),
                run.useDoubledLimits,
                chosenMoves.stream().map(SavedMove::of).toList()));
  }

  /** Returns the plan that a text describes, or empty if it is unreadable. */
  static Optional<PlanRun> decode(String json) {
    try {
      SavedPlan saved = JsonMapper.shared().readValue(json, SavedPlan.class);
      List<Move> moves = saved.moves().stream().map(SavedMove::toMove).toList();
      int conflicts = moves.stream().mapToInt(each -> each.resolves().size()).sum();
      return Optional.of(
          PlanRun.interrupted(
              saved.id(),
              Micros.toInstant(saved.startedUs()),
              saved.twiceAsFar(),
              new ProposedPlan(moves, List.of(), conflicts, List.of(), null)));
    } catch (JacksonException | IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }
}
