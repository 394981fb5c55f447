package hotline.node.record;

import hotline.line.evidence.accusation.Accusation;
import hotline.line.evidence.accusation.Violation;
import hotline.record.disk.AtomicFiles;
import hotline.record.disk.FileDisk;
import hotline.record.merkle.Merkle;
import hotline.record.statement.LineId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores proof of another node's misconduct, with one folder for each violation. A folder is
 * written atomically and is never overwritten, and a failed write is retried. This class is
 * thread-safe.
 */
public final class EvidenceStore {
  private static final Logger LOG = LoggerFactory.getLogger(EvidenceStore.class);

  /**
   * The name of the accusation file, which is the only file that {@code hotline proof verify}
   * reads.
   */
  static final String ACCUSATION_FILE_NAME = "accusation";

  /**
   * The maximum number of proofs that are held in memory while they cannot be written to disk.
   * Further proofs are dropped, because one is sufficient.
   */
  private static final int UNWRITTEN_PROOFS_MAX = 16;

  private static final List<Violation> VIOLATIONS_THAT_STOP_FOLLOWING =
      List.of(Violation.TWO_HISTORIES, Violation.FORGED_ENTRY, Violation.WRONG_OUTCOMES);

  private final Path folder;
  private final LineId line;

  /**
   * The files of each proof that has not been written to disk yet, by folder name. Guarded by this
   * object's lock.
   */
  private final Map<String, Map<String, byte[]>> unwrittenProofFilesByFolder =
      new LinkedHashMap<>();

  /** Creates a store for the given line in a folder that need not exist yet. */
  public EvidenceStore(Path folder, LineId line) {
    this.folder = folder;
    this.line = line;
  }

  /**
   * Stores an accusation, together with files that present the same proof to standard tools. The
   * folder is named after the violation and a hash of the accusation, so the same evidence is
   * stored only once.
   *
   * @param parts the parts of the accusation, named as {@link Violation} specifies
   * @param extraFiles additional files for people and other tools
   * @return the path of the folder, which may not exist yet if the write failed
   */
  public synchronized String storeAccusation(
      Violation violation,
      String accused,
      Map<String, byte[]> parts,
      Map<String, byte[]> extraFiles) {
    byte[] accusation = new Accusation(line, violation, accused, parts).encode();
    Map<String, byte[]> files = new TreeMap<>(extraFiles);
    files.put(ACCUSATION_FILE_NAME, accusation);
    String folderName =
        violation.nameInFileFormat() + "-" + Merkle.plain(accusation).hex().substring(0, 16);
    if (unwrittenProofFilesByFolder.size() < UNWRITTEN_PROOFS_MAX) {
      unwrittenProofFilesByFolder.put(folderName, files);
    }
    retryFailedWrites();
    return folder.resolve(folderName).toString();
  }

  /**
   * Returns the folder of a stored proof of host misconduct that is serious enough for this node to
   * stop copying the host's record, or empty if there is none.
   *
   * @throws IOException if the evidence folder cannot be read
   */
  public Optional<Path> findProofThatStopsFollowing() throws IOException {
    if (!Files.exists(folder)) {
      return Optional.empty();
    }
    try (Stream<Path> all = Files.list(folder)) {
      return all.filter(each ->
              VIOLATIONS_THAT_STOP_FOLLOWING.stream()
                  .anyMatch(violation ->
                      String.valueOf(each.getFileName())
                          .startsWith(violation.nameInFileFormat() + "-")))
          .min(Comparator.naturalOrder());
    }
  }

  /** Tries again to write the evidence that is not on disk yet. */
  public synchronized void retryFailedWrites() {
    for (Iterator<Map.Entry<String, Map<String, byte[]>>> all =
            unwrittenProofFilesByFolder.entrySet().iterator();
        all.hasNext(); ) {
      Map.Entry<String, Map<String, byte[]>> each = all.next();
      try {
        writeProofFolder(each.getKey(), each.getValue());
        all.remove();
      } catch (IOException e) {
        LOG.atError().setCause(e).log("cannot write the evidence folder {}", each.getKey());
      }
    }
  }

  private void writeProofFolder(String folderName, Map<String, byte[]> files) throws IOException {
    if (Files.exists(folder.resolve(folderName))) {
      return;
    }
    FileDisk disk = FileDisk.create(folder);
    Path parent = folder.toAbsolutePath().getParent();
    if (parent != null) {
      new FileDisk(parent).forceDirectories(List.of(""));
    }
    String temporary = "." + folderName;
    AtomicFiles writer = new AtomicFiles(FileDisk.create(folder.resolve(temporary)));
    writer.clean();
    for (Map.Entry<String, byte[]> file : files.entrySet()) {
      writer.replace(file.getKey(), file.getValue());
    }
    disk.rename(temporary, folderName);
    disk.forceDirectories(List.of(""));
  }
}
