package hotline.node.service.plan;

import hotline.api.view.PlanViews.OwnConflict;
import hotline.flight.Sortie;
import hotline.flight.StayMove;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.Kind;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.line.planning.Conflict;
import hotline.line.planning.KnownVolumes;
import hotline.line.planning.NoticeVolumes;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.own.AppliedPlanStore.DependentMove;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.SigningContext;
import hotline.node.service.plan.ProposedPlan.Move;
import hotline.planner.Displacement;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a plan across a restart while it is being applied, and finds the flights that a plan has
 * left in each other's way. A restored plan waits for an officer, because its amendments are signed
 * with the officer's key and the node may have been down for a long time.
 */
final class InterruptedPlans {
  private static final Logger LOG = LoggerFactory.getLogger(InterruptedPlans.class);

  private final SigningContext context;
  private final PrivateStore store;

  /**
   * The pairs of dependent flights that were first stored for the plan that is being applied.
   * Guarded by the lock of {@link PlanService}.
   */
  private List<DependentMove> pairsOfThisPlan = List.of();

  InterruptedPlans(SigningContext context, PrivateStore store) {
    this.context = context;
    this.store = store;
  }

  /** Stores the chosen moves. This must succeed before the first of them is signed. */
  void save(PlanRun run, List<Move> chosenMoves) {
    List<DependentMove> dependent = new ArrayList<>();
    for (Move move : chosenMoves) {
      // Linked flights touch where one follows the other, which is no conflict to report.
      Set<NoticeRef> linked =
          chosenMoves.stream()
              .filter(other -> LinkedMoves.areLinked(move, other))
              .map(Move::flight)
              .collect(Collectors.toSet());
      move.requires().stream()
          .filter(each -> !linked.contains(each))
          .forEach(each -> dependent.add(new DependentMove(move.flight().entity(), each.entity())));
    }
    try {
      // If a pair is already stored, an earlier plan may have left its flights in conflict. It must
      // stay stored even if this plan moves both of them.
      dependent.removeAll(store.appliedPlans().dependentMoves());
      pairsOfThisPlan = dependent;
      store.appliedPlans().save(SavedPlan.encode(run, chosenMoves), dependent);
    } catch (IOException e) {
      throw MovableFlight.diskFailureException(e);
    }
  }

  /**
   * Forgets the pairs of which a finished plan has moved both flights. Such flights can still
   * overlap, but only if they did so before, because the planner never brings them closer.
   */
  void forgetCompletedPairs(PlanRun run) {
    Set<EntityId> moved =
        run.movedFlights.stream().map(NoticeRef::entity).collect(Collectors.toSet());
    try {
      store
          .appliedPlans()
          .remove(
              pairsOfThisPlan.stream()
                  .filter(each -> moved.contains(each.flight()) && moved.contains(each.required()))
                  .toList());
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot forget the moves of a finished plan");
    }
  }

  /** Removes the stored plan, because it has finished or has been replaced. */
  void discard() {
    try {
      store.appliedPlans().removePlan();
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot remove a finished plan; a restart will show it again");
    }
  }

  /** Returns the plan that was being applied when the node stopped. */
  Optional<PlanRun> restore() {
    try {
      return store.appliedPlans().findPlan().flatMap(SavedPlan::decode);
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot read the plan that was being applied");
      return Optional.empty();
    }
  }

  /** Marks the moves of a restored plan that the record contains by now. */
  void markRecordedMoves(PlanRun run) {
    for (Move move : run.proposal().moves()) {
      findLive(move.flight().entity())
          .filter(
              notice -> notice.version() == move.flight().version() + 1 && isAfter(move, notice))
          .ifPresent(_ -> run.movedFlights.add(move.flight()));
    }
  }

  private boolean isAfter(Move move, Notice notice) {
    try {
      Displacement before = store.moveRestrictions().totalDisplacement(move.flight());
      return store
              .moveRestrictions()
              .totalDisplacement(notice.versionRef())
              .equals(before.plus(move.by()))
          && (move.stay() == null || hasStayMoved(move.stay(), notice));
    } catch (IOException e) {
      throw MovableFlight.diskFailureException(e);
    }
  }

  private boolean hasStayMoved(StayMove stay, Notice notice) throws IOException {
    Sortie sortie = store.ownAirspace(notice.versionRef()).flown().sortie();
    return sortie != null
        && sortie.legs().stream().anyMatch(leg -> leg.isStay() && leg.place().equals(stay.to()));
  }

  /**
   * Returns the conflicts between flights whose moves depended on each other, and forgets the pairs
   * that are clear. It must not be called while a plan is being applied.
   */
  List<OwnConflict> findOwnConflicts() {
    try {
      List<DependentMove> all = store.appliedPlans().dependentMoves();
      Terms terms = context.terms().orElse(null);
      if (all.isEmpty() || terms == null) {
        return List.of();
      }
      // An amendment that is still in the outbox can bring two flights together later.
      boolean mayForget =
          context.outbox().waitingStatements().stream()
              .noneMatch(each -> each.header().kind() == Kind.NOTICE.code());
      List<OwnConflict> conflicts = new ArrayList<>();
      List<DependentMove> clear = new ArrayList<>();
      for (DependentMove each : all) {
        Optional<Conflict> conflict =
            findConflict(each, terms, Micros.fromInstant(context.clock().instant()));
        if (conflict.isEmpty()) {
          // A conflict that only seems to be past is forgotten with its flights.
          if (findConflict(each, terms, 0).isEmpty()) {
            clear.add(each);
          }
        } else if (each.flight().compareTo(each.required()) < 0
            || !all.contains(
                new DependentMove(/* flight= */ each.required(), /* required= */ each.flight()))) {
          conflicts.add(toView(conflict.get()));
        }
      }
      if (mayForget && !clear.isEmpty()) {
        store.appliedPlans().remove(clear);
      }
      return conflicts;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the moves of earlier plans", e);
    }
  }

  private Optional<Conflict> findConflict(DependentMove move, Terms terms, long nowUs)
      throws IOException {
    Optional<NoticeVolumes> first = findVolumes(move.flight());
    Optional<NoticeVolumes> second = findVolumes(move.required());
    return first.isEmpty() || second.isEmpty()
        ? Optional.empty()
        : KnownVolumes.of(List.of(second.get()), terms).conflictsOf(first.get()).stream()
            .filter(each -> each.times().endUs() > nowUs)
            .findFirst();
  }

  private Optional<NoticeVolumes> findVolumes(EntityId entity) throws IOException {
    Notice notice = findLive(entity).orElse(null);
    if (notice == null) {
      return Optional.empty();
    }
    Optional<List<ExactVolume>> volumes =
        Optional.of(store.ownAirspace(notice.versionRef()).flown().volumes())
            .filter(each -> !each.isEmpty());
    return volumes.map(each -> new NoticeVolumes(notice.versionRef(), each));
  }

  private Optional<Notice> findLive(EntityId entity) {
    return context.read(state -> state.notices().findLive(entity));
  }

  private OwnConflict toView(Conflict conflict) {
    EntityId first = conflict.own().entity();
    EntityId second = conflict.other().entity();
    boolean isAmbiguous = store.label(first).equals(store.label(second));
    return new OwnConflict(
        first.hex(),
        nameOf(first, isAmbiguous),
        second.hex(),
        nameOf(second, isAmbiguous),
        Micros.toInstant(conflict.times().startUs()));
  }

  private String nameOf(EntityId entity, boolean needsReference) {
    String reference = NoticeText.shortReference(entity);
    return store
        .label(entity)
        .map(label -> needsReference ? label + " " + reference : label)
        .orElse(reference);
  }
}
