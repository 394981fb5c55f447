package hotline.cli.incident;

import hotline.cli.client.FileException;
import hotline.line.evidence.bundle.BundleFiles;
import hotline.line.evidence.track.TrackReader;
import hotline.text.Sentence;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Optional;

/** The digest and length of a sealed file. Only these enter the record. */
record SealedFile(String sha256, long bytes) {
  /** The maximum size of a sealed file that a node stores. */
  static final long STORED_BYTES_MAX = BundleFiles.FILE_BYTES_MAX;

  /** Computes the digest and length of a file of any size, without loading it into memory. */
  static SealedFile computeDigest(Path file) {
    try (InputStream in = Files.newInputStream(file)) {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      long bytes = new DigestInputStream(in, digest).transferTo(OutputStream.nullOutputStream());
      return new SealedFile(HexFormat.of().formatHex(digest.digest()), bytes);
    } catch (IOException e) {
      throw new FileException(file, e);
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns why the file cannot be drawn as a track, or which of its rows are left out. */
  static Optional<Sentence> findTrackFault(Path file) {
    // A pipe has been consumed by computing its digest.
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    try (InputStream in = Files.newInputStream(file)) {
      return Optional.ofNullable(
          TrackReader.read(in.readNBytes(TrackReader.FILE_BYTES_MAX + 1)).fault());
    } catch (IOException e) {
      throw new FileException(file, e);
    }
  }
}
