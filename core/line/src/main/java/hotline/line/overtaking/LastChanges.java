package hotline.line.overtaking;

import hotline.record.statement.Incarnation;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Predicate;

/**
 * Remembers where in the record one party last changed each of its subjects, such as its notices,
 * and from which chain. This class is not thread-safe.
 *
 * <p>If there are too many subjects, the least recently changed one is forgotten, and its changes
 * then count as changes to every subject. A change is therefore never missed.
 *
 * @param <S> the type that identifies a subject
 */
final class LastChanges<S> {
  private static final int SUBJECTS_MAX = 1_024;

  /**
   * The last change to a subject.
   *
   * @param otherChainIndex the index of the last change from any other chain, or -1
   */
  private record Change(Incarnation chain, long index, long otherChainIndex) {
    private static final Change NONE = new Change(new Incarnation(0, 0), -1, -1);

    long lastIndexOutside(Incarnation excluded) {
      return chain.equals(excluded) ? otherChainIndex : index;
    }

    Change followedBy(Change later) {
      return new Change(
          later.chain, later.index, Math.max(later.otherChainIndex, lastIndexOutside(later.chain)));
    }
  }

  /** The subjects, with the least recently changed one first. */
  private final SequencedMap<S, Change> changesBySubject = new LinkedHashMap<>();

  private Change forgotten = Change.NONE;

  void add(S subject, Incarnation chain, long index) {
    Change before = changesBySubject.getOrDefault(subject, Change.NONE);
    changesBySubject.putLast(subject, before.followedBy(new Change(chain, index, -1)));
    if (changesBySubject.size() > SUBJECTS_MAX) {
      forgotten = forgotten.followedBy(changesBySubject.pollFirstEntry().getValue());
    }
  }

  void remove(S subject) {
    changesBySubject.remove(subject);
  }

  /** Returns the index of the subject's last change from another chain, or -1. */
  long lastIndexOutside(Incarnation chain, S subject) {
    return Math.max(
        forgotten.lastIndexOutside(chain),
        changesBySubject.getOrDefault(subject, Change.NONE).lastIndexOutside(chain));
  }

  /** Returns the index of the last change from another chain to any matching subject, or -1. */
  long lastIndexOfAnyOutside(Incarnation chain, Predicate<S> matches) {
    return changesBySubject.entrySet().stream()
        .filter(each -> matches.test(each.getKey()))
        .mapToLong(each -> each.getValue().lastIndexOutside(chain))
        .reduce(forgotten.lastIndexOutside(chain), Math::max);
  }
}
