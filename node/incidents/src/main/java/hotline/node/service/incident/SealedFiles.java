package hotline.node.service.incident;

import hotline.api.view.Content;
import hotline.line.evidence.bundle.BundleFiles;
import hotline.line.evidence.bundle.BundlePart;
import hotline.node.base.RequestMemory;
import hotline.node.bundle.PartStreams;
import hotline.node.store.StoredFiles;
import hotline.record.merkle.Hash;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Stores the evidence files whose digests have been sealed in the record. Each file is named by its
 * SHA-256 hash, and is accessible only to the operating system user that runs the node. The files
 * that other parties have sent are read from the {@link TransferFolder} in the same way. Both kinds
 * are included in the bundles that this node's officers export.
 */
public final class SealedFiles {
  /** The name of the subfolder of the node's data folder that holds the sealed files. */
  private static final String FOLDER_NAME = "sealed";

  /**
   * The largest file that is read without waiting for a turn, such as a track that a page draws.
   */
  private static final int SMALL_FILE_BYTES_MAX = 1 << 20;

  private final Path folder;
  private final TransferFolder transfers;
  private final IntactFiles intactFiles = new IntactFiles();

  public SealedFiles(Path dataFolder) {
    folder = dataFolder.resolve(FOLDER_NAME);
    transfers = new TransferFolder(dataFolder);
  }

  /**
   * Stores a file under its digest, and replaces a damaged copy. It is durable when this method
   * returns.
   */
  synchronized void store(Hash digest, byte[] bytes) throws IOException {
    Path file = folder.resolve(digest.hex());
    if (IntactFiles.checkNow(file)) {
      return;
    }
    if (!Files.isDirectory(folder)) {
      Files.createDirectories(folder);
      Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
    }
    StoredFiles.replace(folder, digest.hex(), bytes);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }

  /**
   * Returns the content of the file with this digest and length, if it is stored here. The file is
   * read once to check it, and again when the content is written.
   *
   * @throws IOException if the file cannot be read or no longer matches its digest
   */
  Optional<Content> readContent(Hash digest, long lengthBytes) throws IOException {
    Optional<Path> path =
        findEvenIfDamaged(digest).filter(file -> lengthOf(file).equals(Optional.of(lengthBytes)));
    if (path.isEmpty() || lengthBytes > BundleFiles.FILE_BYTES_MAX) {
      return Optional.empty();
    }
    if (lengthBytes > SMALL_FILE_BYTES_MAX) {
      RequestMemory.reserveInTurn(0);
    }
    BundlePart file = PartStreams.measureSealedFile(path.get());
    return Optional.of(Content.of(file.length(), 0, out -> PartStreams.copy(file, out)));
  }

  /**
   * Returns a copy of the file with this digest, for a caller that checks it while reading. It is
   * damaged only if every copy is.
   */
  Optional<Path> findEvenIfDamaged(Hash digest) {
    List<Path> copies = copiesOf(digest);
    return (copies.size() > 1 ? find(digest) : Optional.<Path>empty())
        .or(() -> copies.stream().findFirst());
  }

  private List<Path> copiesOf(Hash digest) {
    List<Path> copies = new ArrayList<>();
    Optional.of(folder.resolve(digest.hex())).filter(Files::exists).ifPresent(copies::add);
    try {
      copies.addAll(transfers.copiesOf(digest));
    } catch (IOException e) {
      // A folder that cannot be listed has no usable copy.
    }
    return copies;
  }

  boolean isIntact(Path file) {
    return intactFiles.isIntact(file);
  }

  /** Returns an intact copy of the file with this digest, if one is stored here. */
  private Optional<Path> find(Hash digest) {
    return copiesOf(digest).stream().filter(this::isIntact).findFirst();
  }

  /** Returns an intact copy of the file with this digest and length, if one is stored here. */
  Optional<Path> find(Hash digest, long lengthBytes) {
    return find(digest).filter(file -> lengthOf(file).equals(Optional.of(lengthBytes)));
  }

  /** Returns the length of the file with this digest, if it is stored here. */
  Optional<Long> storedLength(Hash digest) {
    return find(digest).flatMap(SealedFiles::lengthOf);
  }

  /** Returns when the file with this digest and length was stored, if it is here. */
  Optional<Instant> storedAt(Hash digest, long lengthBytes) {
    return find(digest, lengthBytes).flatMap(SealedFiles::modifiedAt);
  }

  private static Optional<Long> lengthOf(Path file) {
    try {
      return Optional.of(Files.size(file));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  static Optional<Instant> modifiedAt(Path file) {
    try {
      return Optional.of(Files.getLastModifiedTime(file).toInstant());
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
