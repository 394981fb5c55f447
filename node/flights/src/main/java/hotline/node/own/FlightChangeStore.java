package hotline.node.own;

import hotline.api.request.FlightChange;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the changes that officers have made to flights in the air, and what their pilots have been
 * told of them.
 *
 * <p>This class is thread-safe. Reading never waits for the disk.
 */
public final class FlightChangeStore {
  static final String CREATE_TABLE_SQL =
      "CREATE TABLE IF NOT EXISTS flight_change (entity BLOB NOT NULL PRIMARY KEY, changes TEXT NOT NULL) STRICT";

  private static final int LISTED_MAX = 20;

  /**
   * What a pilot has to be told about one change.
   *
   * @param atUs the whole minute at which it begins, or 0 for at once
   * @param level the new level, or an empty text
   * @param climbs 1 for a climb, -1 for a descent, and 0 if the direction is not certain
   * @param place the point or the stay that it concerns, or an empty text
   * @param untilUs the new end of a stay or a stop, or 0
   * @param resumes where the aircraft returns to a planned level, or null if it keeps the new one
   * @param stay the place of the stay or stop whose end it changes, or null
   */
  public record Instruction(
      FlightChange change,
      long atUs,
      String level,
      int climbs,
      String place,
      long untilUs,
      boolean isOnGround,
      @Nullable Resumption resumes,
      @Nullable String stay) {
    /** Returns what this instruction says apart from its level. */
    public Optional<Instruction> withoutLevel() {
      return change == FlightChange.LEVEL
          ? Optional.empty()
          : Optional.of(
              new Instruction(change, atUs, "", 0, place, untilUs, isOnGround, null, stay));
    }

    /** Returns only the level of this instruction, from a time on and with no level to follow. */
    public Optional<Instruction> levelFrom(long fromUs) {
      return level.isEmpty()
          ? Optional.empty()
          : Optional.of(
              new Instruction(FlightChange.LEVEL, fromUs, level, climbs, "", 0, false, null, null));
    }

    boolean followsStayOf(Instruction other) {
      return (change == FlightChange.RETURN || change == FlightChange.DIVERT)
          && other.change == FlightChange.STAY
          && !other.place.equals(place);
    }

    Instruction withoutDirection() {
      return new Instruction(change, atUs, level, 0, place, untilUs, isOnGround, resumes, stay);
    }

    /** Returns whether the pilot has yet to carry out a part of this instruction, or may have. */
    boolean isPending(long nowUs) {
      return atUs > nowUs || untilUs > nowUs || resumes != null;
    }

    /** Returns the part of this instruction that still holds after a later one. */
    Optional<Instruction> remainderAfter(Instruction later, long nowUs) {
      long laterUs = Math.max(nowUs, later.atUs);
      return switch (later.change) {
        case LEVEL -> {
          if (later.atUs == 0 || atUs >= laterUs) {
            yield withoutLevel();
          }
          // The aircraft keeps this level while it waits for the later one.
          yield change == FlightChange.LEVEL ? levelFrom(atUs) : Optional.of(this);
        }
        case STAY, LEAVE -> {
          if (later.change == FlightChange.LEAVE
              && change == FlightChange.LEVEL
              && atUs > laterUs) {
            // The aircraft leaves first, so only a level that the later legs share remains.
            yield resumes == null ? levelFrom(later.atUs) : Optional.empty();
          }
          yield Objects.equals(stay, later.stay) ? Optional.empty() : Optional.of(this);
        }
        // The new leg replaces the rest of the sortie, and keeps the level at which it begins.
        case RETURN, DIVERT ->
            later.level.isEmpty() && atUs <= laterUs ? levelFrom(atUs) : Optional.empty();
        case DECLARE, AS_FLOWN -> Optional.of(this);
      };
    }
  }

  /** The planned level that follows a changed one, and the place at which it applies. */
  public record Resumption(Point point, String place, String level) {
    /** When the level applies, in relation to the place. */
    public enum Point {
      PASSING,
      ENTERING_HOLD,
      LEAVING_HOLD
    }
  }

  /**
   * The changes of one flight.
   *
   * @param count the number of changes so far, which identifies the untold ones
   * @param version the version of the notice that declares the latest change
   * @param madeUs when the latest change was made
   * @param untold the instructions that the pilot has yet to be given, oldest first
   * @param told the instructions that the pilot has been given, and may have yet to carry out
   * @param cancelled those that have been replaced, which the pilot has yet to learn
   */
  public record Changes(
      long count,
      long version,
      long madeUs,
      List<Instruction> untold,
      List<Instruction> told,
      List<Instruction> cancelled) {
    public static final Changes NONE = new Changes(0, 0, 0, List.of(), List.of(), List.of());

    /** Creates the changes. Release 0.10.0 stored neither of the last two lists. */
    public Changes(
        long count,
        long version,
        long madeUs,
        List<Instruction> untold,
        @Nullable List<Instruction> told,
        @Nullable List<Instruction> cancelled) {
      this.count = count;
      this.version = version;
      this.madeUs = madeUs;
      this.untold = latest(untold);
      this.told = told == null ? List.of() : latest(told);
      this.cancelled = cancelled == null ? List.of() : latest(cancelled);
    }

    private static List<Instruction> latest(List<Instruction> all) {
      return List.copyOf(all.subList(Math.max(0, all.size() - LISTED_MAX), all.size()));
    }

    /** Returns whether the pilot has to be told anything. */
    public boolean hasPhrase() {
      return !untold.isEmpty() || !cancelled.isEmpty();
    }

    /** Returns whether an instruction names a time that has not come. */
    public boolean hasInstructionAfter(long nowUs) {
      return Stream.concat(untold.stream(), told.stream())
          .anyMatch(each -> each.atUs > nowUs || each.untilUs > nowUs);
    }

    /** Returns whether the pilot may expect to fly another level than the present one. */
    public boolean hasPendingLevel(long nowUs) {
      return told.stream().anyMatch(each -> !each.level.isEmpty() && each.isPending(nowUs));
    }

    /** Returns these changes once the pilot has been given their phrase. */
    public Changes afterTelling(long nowUs) {
      List<Instruction> pending =
          Stream.concat(told.stream(), untold.stream())
              .filter(each -> each.isPending(nowUs))
              .toList();
      return new Changes(count, version, madeUs, List.of(), pending, List.of());
    }

    /**
     * Returns these changes with a further one, which has no instruction if it only declares. It
     * replaces whatever earlier instructions say about the same level, stay or destination.
     */
    public Changes followedBy(@Nullable Instruction next, long nextVersion, long nowUs) {
      if (next == null) {
        return new Changes(count, nextVersion, nowUs, untold, told, cancelled);
      }
      Changes revised = withToldRevised(each -> each.remainderAfter(next, nowUs), nowUs);
      List<Instruction> all =
          new ArrayList<>(revised.untold.subList(untold.size(), revised.untold.size()));
      all.addAll(untoldAfter(next, nowUs));
      return new Changes(count + 1, nextVersion, nowUs, all, revised.told, revised.cancelled);
    }

    /**
     * Cancels each told instruction for a later time that does not remain as it is. What does
     * remain of it has to be told again.
     */
    public Changes withToldRevised(
        Function<Instruction, Optional<Instruction>> remainder, long nowUs) {
      List<Instruction> kept = new ArrayList<>();
      List<Instruction> nextUntold = new ArrayList<>(untold);
      List<Instruction> nextCancelled = new ArrayList<>(cancelled);
      for (Instruction each : told) {
        Optional<Instruction> rest = remainder.apply(each);
        if (rest.equals(Optional.of(each))) {
          kept.add(each);
        } else if (each.atUs > nowUs) {
          nextCancelled.add(each);
          rest.ifPresent(nextUntold::add);
        }
      }
      return new Changes(count, version, madeUs, nextUntold, kept, nextCancelled);
    }

    private List<Instruction> untoldAfter(Instruction next, long nowUs) {
      // The plan assumes a level that the pilot may never have been given, so the aircraft may
      // have to climb where the plan descends.
      boolean isLevelUntold = untold.stream().anyMatch(each -> !each.level().isEmpty());
      List<Instruction> all = new ArrayList<>();
      untold.forEach(each -> each.remainderAfter(next, nowUs).ifPresent(all::add));
      // A stay that is lengthened after a return or a diversion is flown before that leg.
      int index = (int) all.stream().takeWhile(each -> !each.followsStayOf(next)).count();
      all.add(index, isLevelUntold ? next.withoutDirection() : next);
      return List.copyOf(all);
    }
  }

  private final NodeDatabase database;
  private final Map<EntityId, Changes> changesByFlight = new ConcurrentHashMap<>();

  FlightChangeStore(NodeDatabase database) throws IOException {
    this.database = database;
    for (var row :
        database.read(
            "SELECT entity, changes FROM flight_change",
            it -> Map.entry(it.getBytes(1), it.getString(2)))) {
      try {
        changesByFlight.put(
            new EntityId(row.getKey()),
            JsonMapper.shared().readValue(row.getValue(), Changes.class));
      } catch (RuntimeException e) {
        LoggerFactory.getLogger(FlightChangeStore.class)
            .warn("a change in flight in private.db is damaged", e);
      }
    }
  }

  public Changes of(EntityId flight) {
    return changesByFlight.getOrDefault(flight, Changes.NONE);
  }

  public Map<EntityId, Changes> all() {
    return Map.copyOf(changesByFlight);
  }

  /** Changes a flight's entry. The change is durable when this method returns. */
  public synchronized void update(EntityId flight, UnaryOperator<Changes> change)
      throws IOException {
    Changes next = change.apply(of(flight));
    int _ =
        database.executeUpdate(
            "INSERT OR REPLACE INTO flight_change VALUES (?, ?)",
            flight.bytes(),
            ExportedValues.write(next));
    changesByFlight.put(flight, next);
  }

  /** Removes the entries of all flights that can no longer be flown. */
  void retain(Predicate<EntityId> isInUse) throws IOException {
    for (EntityId each : List.copyOf(changesByFlight.keySet())) {
      if (!isInUse.test(each)) {
        int _ =
            database.executeUpdate(
                "DELETE FROM flight_change WHERE entity = ?", (Object) each.bytes());
        changesByFlight.remove(each);
      }
    }
  }

  /** Returns whether a flight has a change that its pilot or the record has yet to receive. */
  boolean isOpen(NoticeRef flight) {
    Changes changes = of(flight.entity());
    return changes.hasPhrase() || changes.version > flight.version();
  }
}
