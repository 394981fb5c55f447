package hotline.testkit.history;

import hotline.testkit.history.Op.Act;
import hotline.testkit.history.Op.Outcome;
import hotline.testkit.history.Wrong.Rule;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks that notices behave as a compare-and-set register. A writer states how much of the record
 * it has read, and its notice is accepted if and only if no other party's notice was accepted
 * since. All notices of a history overlap each other. The record reveals the order, so no search is
 * needed.
 *
 * <p>A writer that has read its refusal succeeds at the next attempt, whatever others have declared
 * in the meantime.
 */
final class NoticeCheck {
  private final List<Op> declares;
  private final List<Op> reads;

  /** The first read of the notice at each index. */
  private final Map<Long, Op> placed = new TreeMap<>();

  private final Map<String, Op> byId = new HashMap<>();

  NoticeCheck(List<Op> ops) {
    this.declares = ops.stream().filter(op -> op.act() == Act.DECLARE).toList();
    this.reads = ops.stream().filter(op -> op.act() == Act.NOTICE).toList();
  }

  Optional<Wrong> wrong() {
    return oneRecord()
        .or(this::comparedAndSet)
        .or(this::asClientsWereTold)
        .or(this::nobodyElseSpoke);
  }

  private static Optional<Wrong> wrong(Rule rule, Op one, Op other) {
    return Optional.of(new Wrong(rule, one + " and " + other));
  }

  private static boolean counts(Op notice) {
    return notice.outcome() == Outcome.OK;
  }

  private Optional<Wrong> oneRecord() {
    for (Op read : reads) {
      Op first = placed.putIfAbsent(read.at(), read);
      if (first != null && !isSame(first, read)) {
        return wrong(Rule.FORKED, first, read);
      }
      Op before = byId.putIfAbsent(Objects.requireNonNull(read.value()), read);
      if (before != null && before.at() != read.at()) {
        return wrong(Rule.TWICE, before, read);
      }
    }
    return Optional.empty();
  }

  private static boolean isSame(Op one, Op other) {
    return Objects.equals(one.value(), other.value())
        && one.key().equals(other.key())
        && Objects.equals(one.basis(), other.basis())
        && one.outcome() == other.outcome();
  }

  private Optional<Wrong> comparedAndSet() {
    Map<String, Op> last = new TreeMap<>();
    Map<String, NavigableSet<Long>> refused = new TreeMap<>();
    for (Op notice : placed.values()) {
      long basis = Objects.requireNonNull(notice.basis());
      if (basis > notice.at()) {
        return Optional.of(new Wrong(Rule.AHEAD, notice + " has a basis beyond its own index"));
      }
      Optional<Op> newer =
          last.values().stream()
              .filter(other -> !other.key().equals(notice.key()) && other.at() >= basis)
              .findFirst();
      NavigableSet<Long> own = refused.computeIfAbsent(notice.key(), _ -> new TreeSet<>());
      if (!counts(notice)) {
        own.add(notice.at());
      } else if (newer.isPresent() && !spend(own, basis)) {
        return wrong(Rule.OVERLOOKED, newer.get(), notice);
      }
      if (!counts(notice) && newer.isEmpty()) {
        return Optional.of(new Wrong(Rule.NEEDLESS, notice + " was refused without a reason"));
      }
      if (counts(notice)) {
        last.put(notice.key(), notice);
      }
    }
    return Optional.empty();
  }

  /** Consumes the latest refusal that the writer had read, and returns whether there was one. */
  private static boolean spend(NavigableSet<Long> refused, long basis) {
    Long read = refused.lower(basis);
    return read != null && refused.remove(read);
  }

  private Optional<Wrong> asClientsWereTold() {
    for (Op told : declares) {
      Optional<Op> stands =
          Optional.ofNullable(told.value()).map(byId::get).filter(NoticeCheck::counts);
      if (told.isOk() && stands.filter(notice -> notice.at() == told.at()).isEmpty()) {
        return Optional.of(new Wrong(Rule.LOST, told + " is not accepted at that index"));
      }
      if (told.outcome() == Outcome.REFUSED && stands.isPresent()) {
        return wrong(Rule.INVENTED, told, stands.get());
      }
    }
    return Optional.empty();
  }

  /**
   * Checks that every accepted notice was declared by a client, which either received its
   * identifier or received no reply.
   */
  private Optional<Wrong> nobodyElseSpoke() {
    Set<String> known = new HashSet<>();
    Map<String, Integer> untold = new HashMap<>();
    for (Op each : declares) {
      if (each.value() != null) {
        known.add(each.value());
      } else if (each.outcome() == Outcome.UNKNOWN) {
        untold.merge(each.key(), 1, Integer::sum);
      }
    }
    for (Op notice : placed.values()) {
      if (counts(notice)
          && !known.contains(Objects.requireNonNull(notice.value()))
          && untold.merge(notice.key(), -1, Integer::sum) < 0) {
        return Optional.of(new Wrong(Rule.INVENTED, "no client declared " + notice));
      }
    }
    return Optional.empty();
  }
}
