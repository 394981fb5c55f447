package hotline.node.details;

import hotline.airspace.AgreedMinima;
import hotline.airspace.VolumeIndex;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.disclosure.Extents;
import hotline.line.notice.Notice;
import hotline.line.terms.Granularity;
import hotline.line.terms.Terms;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Indexes the surroundings of each of this party's notices, that is, the airspace within its
 * separation minima. Another party's notice can conflict with it only if its extents enter these
 * surroundings. The extents in the record are not enough for this test, because they cover only the
 * declared volumes.
 *
 * <p>This class is thread-safe.
 */
public final class SurroundingsIndex {
  private static final Logger LOG = LoggerFactory.getLogger(SurroundingsIndex.class);

  /**
   * The inputs from which the airspace within the separation minima of a notice is computed. The
   * result can be reused while they stay the same.
   */
  private record SurroundingsInputs(
      NoticeRef notice, AgreedMinima minima, Granularity granularity) {
    SurroundingsInputs(NoticeRef notice, Terms terms) {
      this(notice, terms.minima(), terms.granularity());
    }
  }

  private final ExchangeStore store;

  /**
   * The inputs from which the surroundings of each indexed notice were computed. This map and the
   * index are guarded by {@code this}.
   */
  private final Map<EntityId, SurroundingsInputs> inputsByNotice = new HashMap<>();

  private final VolumeIndex<EntityId> index = new VolumeIndex<>();

  public SurroundingsIndex(ExchangeStore store) {
    this.store = store;
  }

  /**
   * Adds one of this party's notices to the index, replacing any earlier version. Returns the
   * airspace within the notice's separation minima.
   */
  public Extents put(Notice own, Terms terms) {
    Extents surroundings = surroundingsOf(own.versionRef(), new Extents(own.extents()), terms);
    synchronized (this) {
      inputsByNotice.put(own.entity(), new SurroundingsInputs(own.versionRef(), terms));
      index.put(own.entity(), surroundings.list());
    }
    return surroundings;
  }

  /** Removes a notice from the index, if it is there. */
  public synchronized void remove(EntityId entity) {
    inputsByNotice.remove(entity);
    index.remove(entity);
  }

  /** Returns the IDs of this party's notices that are in the index. */
  public synchronized SortedSet<EntityId> indexedNoticeIds() {
    return new TreeSet<>(inputsByNotice.keySet());
  }

  /**
   * Returns the IDs of this party's notices that may conflict with another party's notice, because
   * its extents come within their separation minima.
   */
  public synchronized SortedSet<EntityId> findNoticesNear(Notice other, Terms terms) {
    SortedSet<EntityId> found = new TreeSet<>();
    long marginFt = terms.separation().datumMarginFt();
    other.extents().forEach(extent -> found.addAll(index.overlapping(extent, marginFt)));
    return found;
  }

  /**
   * Returns the airspace within the separation minima of one of this party's notices. It is
   * computed from the notice's exact volumes or, if these are lost, from its extents in the record.
   */
  Extents surroundingsOf(NoticeRef own, Extents recordedExtents, Terms terms) {
    SurroundingsInputs inputs = new SurroundingsInputs(own, terms);
    synchronized (this) {
      if (inputs.equals(inputsByNotice.get(own.entity()))) {
        return new Extents(index.extents(own.entity()));
      }
    }
    try {
      var volumes = store.declared().find(own);
      if (volumes.isPresent()) {
        return Extents.enclosingWithMinima(volumes.get(), inputs.minima(), inputs.granularity());
      }
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot read the volumes of one of this party's notices");
    }
    return recordedExtents.widenedBy(inputs.minima().largest(), inputs.granularity());
  }
}
