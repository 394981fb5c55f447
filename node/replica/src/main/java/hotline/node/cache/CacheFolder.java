package hotline.node.cache;

import hotline.record.disk.FileDisk;
import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.signature.Signer;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Optional;

/**
 * Reads and writes the signed files of the cache.
 *
 * <p>A file consists of a signature, the SHA-256 digest of the content, and the content. The
 * signature also covers the cache version, the file's name and a root hash of the record. A file
 * that is damaged or renamed, or that belongs to another version, party or record, is therefore
 * treated as missing. Files are replaced atomically.
 *
 * <p>This class is thread-safe.
 */
public final class CacheFolder {
  /**
   * The number of record entries between two snapshots of the line's state. Nodes compare their
   * states whenever the size of the record is a multiple of this number.
   */
  public static final int SNAPSHOT_INTERVAL_ENTRIES = 8_192;

  private static final int SIGNATURE_BYTES = 64;
  private static final int HEADER_BYTES = SIGNATURE_BYTES + Hash.LENGTH;
  private static final int WRITE_CHUNK_BYTES = 1 << 16;

  private final Path folder;
  private final Signer signingKey;
  private final int snapshotIntervalEntries;
  private final String cacheVersion;

  /**
   * Whether the cache has been discarded, after which writes are ignored. Guarded by this object's
   * lock.
   */
  private boolean discarded;

  /**
   * Creates the cache of a data folder. The directory is created when the first file is written.
   *
   * @param signingKey the Ed25519 key with which this party signs its cache files
   * @param snapshotIntervalEntries the number of entries between snapshots
   * @param cacheVersion the cache version; files that were written under another one are ignored
   */
  public CacheFolder(
      Path dataDirectory, Signer signingKey, int snapshotIntervalEntries, String cacheVersion) {
    this.folder = dataDirectory.resolve("cache");
    this.signingKey = signingKey;
    this.snapshotIntervalEntries = snapshotIntervalEntries;
    this.cacheVersion = cacheVersion;
  }

  public int snapshotIntervalEntries() {
    return snapshotIntervalEntries;
  }

  /**
   * Returns a file's content, or empty if the file is missing, unreadable or fails verification.
   */
  public Optional<byte[]> read(String fileName, Hash rootHash) {
    try (InputStream in = Files.newInputStream(resolveFile(fileName))) {
      long contentLength = Files.size(resolveFile(fileName)) - HEADER_BYTES;
      Optional<Hash> digest = verifyHeader(in, fileName, rootHash, contentLength);
      if (digest.isEmpty()) {
        return Optional.empty();
      }
      byte[] content = in.readNBytes((int) contentLength);
      return digest.filter(Merkle.plain(content)::equals).map(_ -> content);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the signed digest of a file's content. Only the header is read and verified. */
  Optional<Hash> readSignedDigest(String fileName, Hash rootHash) {
    try (InputStream in = Files.newInputStream(resolveFile(fileName))) {
      return verifyHeader(in, fileName, rootHash, Files.size(resolveFile(fileName)) - HEADER_BYTES);
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private Optional<Hash> verifyHeader(
      InputStream in, String fileName, Hash rootHash, long contentLength) throws IOException {
    byte[] header = Arrays.copyOf(in.readNBytes(HEADER_BYTES), HEADER_BYTES);
    byte[] signature = Arrays.copyOf(header, SIGNATURE_BYTES);
    return Optional.of(Hash.of(header, SIGNATURE_BYTES, Hash.LENGTH))
        .filter(digest ->
            signingKey
                .publicKey()
                .verifies(messageToSign(fileName, rootHash, contentLength, digest), signature));
  }

  /**
   * Returns the bytes that the signature of a cache file covers. The same key also signs
   * checkpoints. These bytes contain zero bytes and a checkpoint never does, so neither signature
   * can be mistaken for the other.
   */
  private byte[] messageToSign(String fileName, Hash rootHash, long contentLength, Hash digest) {
    return String.join(
            "\0",
            "hotline cache",
            cacheVersion,
            fileName,
            rootHash.hex(),
            Long.toString(contentLength),
            digest.hex())
        .getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Writes a signed cache file. The file is not synced to disk, because a file that a power failure
   * leaves incomplete fails verification and is treated as missing.
   */
  public void write(String fileName, Hash rootHash, byte[] content) throws IOException {
    Hash digest = Merkle.plain(content);
    replaceFile(
        fileName,
        false,
        signingKey.sign(messageToSign(fileName, rootHash, content.length, digest)),
        digest.bytes(),
        content);
  }

  /**
   * Atomically replaces a file with the concatenation of {@code parts}, without adding a header.
   */
  synchronized void replaceFile(String fileName, boolean sync, byte[]... parts) throws IOException {
    if (discarded) {
      return;
    }
    Path temporary = Files.createDirectories(folder).resolve("draft");
    try {
      try (FileChannel out =
          FileChannel.open(
              temporary,
              StandardOpenOption.CREATE,
              StandardOpenOption.WRITE,
              StandardOpenOption.TRUNCATE_EXISTING)) {
        for (byte[] part : parts) {
          for (int at = 0; at < part.length; ) {
            at +=
                out.write(ByteBuffer.wrap(part, at, Math.min(WRITE_CHUNK_BYTES, part.length - at)));
          }
        }
        if (sync) {
          out.force(true);
        }
      }
      Files.move(temporary, resolveFile(fileName), StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  Path resolveFile(String fileName) {
    return folder.resolve(fileName);
  }

  /**
   * Deletes all cache files. Later writes through this instance are ignored, because the cache is
   * discarded when the node's state is found to be wrong, and they would be derived from that
   * state.
   */
  public synchronized void discard() throws IOException {
    discarded = true;
    for (String fileName : new FileDisk(folder).list("")) {
      Files.deleteIfExists(resolveFile(fileName));
    }
  }
}
