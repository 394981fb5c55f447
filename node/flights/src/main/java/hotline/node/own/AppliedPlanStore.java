package hotline.node.own;

import hotline.line.base.EntityId;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Stores the plan that is being applied, and the pairs of this party's flights that conflict with
 * each other if only one of them is moved. This class is thread-safe.
 */
public final class AppliedPlanStore {
  static final String CREATE_PLAN_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS applied_plan (id INTEGER PRIMARY KEY, plan TEXT NOT NULL) STRICT";

  static final String CREATE_PAIR_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS dependent_move (flight BLOB NOT NULL, required BLOB NOT NULL,"
          + " PRIMARY KEY (flight, required)) STRICT, WITHOUT ROWID";

  /** A flight that is to move into the airspace which the flight {@code required} is to leave. */
  public record DependentMove(EntityId flight, EntityId required) {}

  private final NodeDatabase database;

  AppliedPlanStore(NodeDatabase database) {
    this.database = database;
  }

  /** Replaces the stored plan, and adds its dependent moves to those of earlier plans. */
  public void save(String plan, Collection<DependentMove> dependentMoves) throws IOException {
    database.inTransaction(() -> {
      int _ = database.executeUpdate("INSERT OR REPLACE INTO applied_plan VALUES (0, ?)", plan);
      for (DependentMove each : dependentMoves) {
        int _ =
            database.executeUpdate(
                "INSERT OR IGNORE INTO dependent_move VALUES (?, ?)",
                each.flight().bytes(),
                each.required().bytes());
      }
    });
  }

  /** Returns the stored plan. */
  public Optional<String> findPlan() throws IOException {
    return database.readFirst("SELECT plan FROM applied_plan", row -> row.getString(1));
  }

  /** Removes the stored plan, but not its dependent moves. */
  public void removePlan() throws IOException {
    int _ = database.executeUpdate("DELETE FROM applied_plan");
  }

  /** Returns the dependent moves that have not been removed. */
  public List<DependentMove> dependentMoves() throws IOException {
    return database.read(
        "SELECT flight, required FROM dependent_move",
        row -> new DependentMove(new EntityId(row.getBytes(1)), new EntityId(row.getBytes(2))));
  }

  /** Removes dependent moves whose flights are clear of each other. */
  public void remove(Collection<DependentMove> dependentMoves) throws IOException {
    database.inTransaction(() -> {
      for (DependentMove each : dependentMoves) {
        int _ =
            database.executeUpdate(
                "DELETE FROM dependent_move WHERE flight = ? AND required = ?",
                each.flight().bytes(),
                each.required().bytes());
      }
    });
  }

  boolean concerns(EntityId flight) throws IOException {
    return database
        .readFirst(
            "SELECT 1 FROM dependent_move WHERE ? IN (flight, required) LIMIT 1",
            _ -> true,
            (Object) flight.bytes())
        .isPresent();
  }

  /** Removes the dependent moves in which a flight can no longer be flown. */
  void retain(Predicate<EntityId> isInUse) throws IOException {
    List<DependentMove> ended =
        dependentMoves().stream()
            .filter(each -> !isInUse.test(each.flight()) || !isInUse.test(each.required()))
            .toList();
    if (!ended.isEmpty()) {
      remove(ended);
    }
  }
}
