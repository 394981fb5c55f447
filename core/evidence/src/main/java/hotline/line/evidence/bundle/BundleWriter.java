package hotline.line.evidence.bundle;

import hotline.line.evidence.bundle.BundleCheck.InvalidBundleException;
import hotline.line.party.Genesis;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Collects the entries and the evidence of a bundle, and adds the generated reports (the {@code
 * derived/} folder) and the index file. It retains the statements and the index, but neither the
 * proofs, the evidence nor the reports. This class is not thread-safe.
 */
public final class BundleWriter {
  /** The memory for the descriptions of an entry's two files, in the index and in the archive. */
  private static final int HEAP_BYTES_PER_ENTRY = 2_048;

  private final Genesis genesis;
  private final StatementId incident;
  private final long gapFreeFromIndex;
  private final long gapFreeToIndex;
  private final List<BundleEntry> entries = new ArrayList<>();
  private final SortedMap<String, BundlePart> parts = new TreeMap<>();
  private long heapBytes;

  /**
   * Begins the bundle of an incident.
   *
   * @param gapFreeFromIndex the first index of the range, ending before {@code gapFreeToIndex}, in
   *     which no entry is omitted
   */
  public BundleWriter(
      Genesis genesis, StatementId incident, long gapFreeFromIndex, long gapFreeToIndex) {
    this.genesis = genesis;
    this.incident = incident;
    this.gapFreeFromIndex = gapFreeFromIndex;
    this.gapFreeToIndex = gapFreeToIndex;
    parts.put(BundleFiles.GENESIS_FILE_NAME, BundlePart.of(genesis.encoded().encode()));
  }

  /**
   * Adds an entry of the record. Entries must be added in the order of the record.
   *
   * @throws IllegalArgumentException if the bytes are not a statement and its outcome
   */
  public void addEntry(
      long index, byte[] statement, byte[] outcome, BundlePart proof, BundlePart outcomeProof) {
    BundleEntry entry;
    try {
      entry = BundleEntries.parse(index, statement, outcome);
    } catch (InvalidBundleException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    entries.add(entry);
    heapBytes += entry.estimateHeapBytes() + HEAP_BYTES_PER_ENTRY;
    parts.put(BundleFiles.entryFileName(index), proof);
    parts.put(BundleFiles.outcomeFileName(index), outcomeProof);
  }

  /**
   * Adds an evidence file, after all entries have been added. The file is left out unless an entry
   * records both its hash and its length.
   */
  public void addEvidence(BundlePart file) {
    if (CheckedBundle.findSeal(entries, file).isPresent()) {
      parts.put(BundleFiles.evidenceFileName(file.sha256()), file);
    }
  }

  /**
   * Returns an estimate of the memory that the entries occupy until the bundle has been written.
   */
  public long estimateHeapBytes() {
    return heapBytes;
  }

  /**
   * Completes the bundle in the newest version, and returns its files by name.
   *
   * @throws BundlePart.TooLargeException if a derived file is too large
   * @throws IllegalArgumentException if the entries do not form a bundle
   */
  public SortedMap<String, BundlePart> finish() {
    CheckedBundle bundle;
    try {
      bundle = CheckedBundle.of(indexOf(new TreeMap<>()), genesis, entries, parts);
    } catch (InvalidBundleException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    DerivedFiles derived = new DerivedFiles(bundle);
    SortedMap<String, BundlePart> all = new TreeMap<>(parts);
    derived.sources().forEach((name, source) -> all.put(name, BundlePart.measure(source)));
    all.put(BundleFiles.INDEX_FILE_NAME, BundlePart.of(indexOf(all).encode()));
    return all;
  }

  private BundleIndex indexOf(SortedMap<String, BundlePart> files) {
    return BundleIndex.of(
        BundleVersion.NEWEST, genesis.lineId(), incident, gapFreeFromIndex, gapFreeToIndex, files);
  }
}
