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
import java.util.Optional;

/**
 * Stores the evidence files whose digests have been sealed in the record. Each file is named by its
 * SHA-256 hash, and is accessible only to the operating system user that runs the node. The files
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

  public SealedFiles(Path dataFolder) {
    folder = dataFolder.resolve(FOLDER_NAME);
  }

  /** Returns the folder that holds the sealed files. It may not exist yet. */
  Path folder() {
    return folder;
  }

  /** Stores a file under its digest. It is durable when this method returns. */
  synchronized void store(Hash digest, byte[] bytes) throws IOException {
    Path file = folder.resolve(digest.hex());
    if (Files.exists(file) && Files.size(file) == bytes.length) {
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
    if (storedAt(digest, lengthBytes).isEmpty()) {
      return Optional.empty();
    }
    if (lengthBytes > BundleFiles.FILE_BYTES_MAX) {
      return Optional.empty();
    }
    if (lengthBytes > SMALL_FILE_BYTES_MAX) {
      RequestMemory.reserveInTurn(0);
    }
    BundlePart file = PartStreams.measureSealedFile(folder.resolve(digest.hex()));
    return Optional.of(Content.of(file.length(), 0, out -> PartStreams.copy(file, out)));
  }

  /** Returns the length of the file with this digest, if it is stored here. */
  Optional<Long> storedLength(Hash digest) {
    try {
      return Optional.of(Files.size(folder.resolve(digest.hex())));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns when the file with this digest and length was stored, if it is here. */
  Optional<Instant> storedAt(Hash digest, long lengthBytes) {
    Path file = folder.resolve(digest.hex());
    try {
      return Files.exists(file) && Files.size(file) == lengthBytes
          ? Optional.of(Files.getLastModifiedTime(file).toInstant())
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
