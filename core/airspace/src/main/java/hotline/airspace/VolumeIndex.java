package hotline.airspace;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A spatial and temporal index that finds the extents that overlap a query.
 *
 * <p>Each key has one or more extents. They are partitioned into {@link ExtentTree} trees by height
 * datum and by duration, in factors of eight. A query descends only into nodes whose bounds it
 * intersects, and then compares the cells of each candidate. The result is the same as calling
 * {@link Extent#overlaps} on every extent, and is sorted by key.
 *
 * <p>JTS's STRtree and S2CellIndex are unsuitable because they are immutable once built or have no
 * time dimension. Indexing each cell instead of each extent takes twice the memory and three to
 * four times the work per query.
 *
 * <p>This class is not thread-safe. Concurrent reads are safe while no thread writes.
 *
 * @param <K> the key type, whose ordering must be consistent with equals
 */
public final class VolumeIndex<K extends Comparable<? super K>> {
  /** The maximum number of extents for one key. */
  public static final int EXTENTS_MAX = 1_024;

  /** The maximum total number of extents. */
  public static final int CAPACITY = 1 << 24;

  /**
   * For each search tree, the base-2 logarithm of the longest extent duration that it stores, in
   * microseconds. The last tree also stores all longer extents.
   */
  private static final int[] TREE_DURATION_BITS = {28, 31, 34, 37, 40, 43};

  /**
   * The extents of one key, together with their IDs. An extent's ID is its index in {@link
   * #entriesByExtentId}.
   */
  private static final class Entry<K> {
    private final K key;
    private final List<Extent> extents;
    private final int[] extentIds;

    Entry(K key, List<Extent> extents) {
      this.key = key;
      this.extents = List.copyOf(extents);
      this.extentIds = new int[extents.size()];
    }
  }

  private final Map<K, Entry<K>> entries = new HashMap<>();
  private final @Nullable ExtentTree[] trees =
      new ExtentTree[Datum.values().length * TREE_DURATION_BITS.length];
  private final List<@Nullable Entry<K>> entriesByExtentId = new ArrayList<>();

  /**
   * The cells of each extent, indexed by extent ID, so that they can be read without looking up the
   * entry.
   */
  private @Nullable Cells[] cellsByExtentId = new Cells[16];

  private int[] freeExtentIds = new int[16];
  private int freeExtentIdCount;

  /** Returns the number of keys. */
  public int size() {
    return entries.size();
  }

  /** Returns the keys in ascending order. */
  public List<K> keys() {
    return entries.keySet().stream().sorted().toList();
  }

  /** Returns the extents of a key, or an empty list if the key is absent. */
  public List<Extent> extents(K key) {
    Entry<K> entry = entries.get(key);
    return entry == null ? List.of() : entry.extents;
  }

  /** Associates {@code key} with one extent, replacing any previous extents. */
  public void put(K key, Extent extent) {
    put(key, List.of(extent));
  }

  /**
   * Associates {@code key} with the given extents, replacing any previous ones.
   *
   * @param extents 1 to {@value #EXTENTS_MAX} extents
   */
  public void put(K key, List<Extent> extents) {
    if (extents.isEmpty() || extents.size() > EXTENTS_MAX) {
      throw new IllegalArgumentException(
          "a key must have 1 to %d extents, not %d".formatted(EXTENTS_MAX, extents.size()));
    }
    if (extents.size() > freeExtentIdCount + CAPACITY - entriesByExtentId.size()) {
      throw new IllegalStateException(
          "the index is full at %d extents: remove the entries that have ended"
              .formatted(CAPACITY));
    }
    remove(key);
    Entry<K> entry = new Entry<>(key, extents);
    for (int i = 0; i < entry.extentIds.length; i++) {
      Extent extent = entry.extents.get(i);
      entry.extentIds[i] = allocateExtentId(entry, extent.cells());
      treeFor(extent).add(toTreeItem(extent, entry.extentIds[i]));
    }
    entries.put(key, entry);
  }

  /** Removes {@code key} and returns whether it was present. */
  public boolean remove(K key) {
    Entry<K> entry = entries.remove(key);
    if (entry == null) {
      return false;
    }
    for (int i = 0; i < entry.extentIds.length; i++) {
      Extent extent = entry.extents.get(i);
      treeFor(extent).remove(toTreeItem(extent, entry.extentIds[i]));
      releaseExtentId(entry.extentIds[i]);
    }
    return true;
  }

  /**
   * Returns the distinct keys, in ascending order, that have an extent that overlaps {@code query}
   * as defined by {@link Extent#overlaps}.
   *
   * @param datumMarginFeet the margin from the terms, applied if the height datums differ
   */
  public List<K> overlapping(Extent query, long datumMarginFeet) {
    CandidateIds candidates = findCandidates(query, datumMarginFeet);
    List<K> keys = new ArrayList<>();
    for (int i = 0; i < candidates.count; i++) {
      int extentId = candidates.extentIds[i];
      if (requirePresent(cellsByExtentId[extentId]).meets(query.cells())) {
        keys.add(requirePresent(entriesByExtentId.get(extentId)).key);
      }
    }
    return sortAndDeduplicate(keys);
  }

  /**
   * Returns any key that {@link #overlapping} would find and that matches the predicate. The
   * predicate is tested before the cells are compared, so rejected keys cost little.
   */
  public Optional<K> anyOverlapping(Extent query, long datumMarginFeet, Predicate<K> isWanted) {
    CandidateIds candidates = findCandidates(query, datumMarginFeet);
    for (int i = 0; i < candidates.count; i++) {
      int extentId = candidates.extentIds[i];
      K key = requirePresent(entriesByExtentId.get(extentId)).key;
      if (isWanted.test(key) && requirePresent(cellsByExtentId[extentId]).meets(query.cells())) {
        return Optional.of(key);
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the IDs of the extents whose bounding boxes overlap the query. The caller must still
   * compare their cells with the query's.
   */
  private CandidateIds findCandidates(Extent query, long datumMarginFeet) {
    CandidateIds candidates = new CandidateIds();
    CellBounds cellBounds = CellBounds.of(query.cells());
    for (Datum datum : Datum.values()) {
      IndexQuery indexQuery = new IndexQuery(query, cellBounds, datum, datumMarginFeet);
      for (int durationClass = 0; durationClass < TREE_DURATION_BITS.length; durationClass++) {
        ExtentTree tree = trees[treeIndex(datum, durationClass)];
        if (tree != null) {
          tree.collectCandidates(indexQuery, candidates);
        }
      }
    }
    return candidates;
  }

  /** Sorts the keys and removes duplicates, which arise when several extents of one key match. */
  private static <K extends Comparable<? super K>> List<K> sortAndDeduplicate(List<K> keys) {
    keys.sort(Comparator.naturalOrder());
    List<K> distinct = new ArrayList<>(keys.size());
    for (K key : keys) {
      if (distinct.isEmpty() || !distinct.getLast().equals(key)) {
        distinct.add(key);
      }
    }
    return distinct;
  }

  private static <T> T requirePresent(@Nullable T part) {
    if (part == null) {
      throw new IllegalStateException("the index still contains an extent of a removed key");
    }
    return part;
  }

  private int allocateExtentId(Entry<K> entry, Cells extentCells) {
    int extentId =
        freeExtentIdCount > 0 ? freeExtentIds[--freeExtentIdCount] : entriesByExtentId.size();
    if (extentId < entriesByExtentId.size()) {
      entriesByExtentId.set(extentId, entry);
    } else {
      entriesByExtentId.add(entry);
    }
    if (extentId >= cellsByExtentId.length) {
      cellsByExtentId = Arrays.copyOf(cellsByExtentId, 2 * extentId);
    }
    cellsByExtentId[extentId] = extentCells;
    return extentId;
  }

  private void releaseExtentId(int extentId) {
    entriesByExtentId.set(extentId, null);
    cellsByExtentId[extentId] = null;
    if (freeExtentIdCount == freeExtentIds.length) {
      freeExtentIds = Arrays.copyOf(freeExtentIds, 2 * freeExtentIds.length);
    }
    freeExtentIds[freeExtentIdCount++] = extentId;
  }

  private ExtentTree treeFor(Extent extent) {
    int durationClass = 0;
    long durationUs = extent.times().endUs() - extent.times().startUs();
    while (durationClass < TREE_DURATION_BITS.length - 1
        && durationUs > 1L << TREE_DURATION_BITS[durationClass]) {
      durationClass++;
    }
    int index = treeIndex(extent.heights().datum(), durationClass);
    ExtentTree tree = trees[index];
    if (tree == null) {
      tree = new ExtentTree(TREE_DURATION_BITS[durationClass]);
      trees[index] = tree;
    }
    return tree;
  }

  private static int treeIndex(Datum datum, int durationClass) {
    return datum.code() * TREE_DURATION_BITS.length + durationClass;
  }

  private static ExtentTree.Item toTreeItem(Extent extent, int extentId) {
    CellBounds cellBounds = CellBounds.of(extent.cells());
    return new ExtentTree.Item(
        cellBounds.centreCellOrdinal(), extentId, extent.times(), extent.heights(), cellBounds);
  }

  /** Collects the IDs of the extents that may match a query. */
  static final class CandidateIds {
    private int[] extentIds = new int[16];
    private int count;

    void add(int extentId) {
      if (count == extentIds.length) {
        extentIds = Arrays.copyOf(extentIds, 2 * count);
      }
      extentIds[count++] = extentId;
    }
  }
}
