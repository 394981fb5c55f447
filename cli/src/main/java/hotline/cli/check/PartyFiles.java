package hotline.cli.check;

import hotline.node.base.TextFiles;
import hotline.node.store.StoredFiles;
import hotline.record.note.Note;
import hotline.record.note.VerifierKey;
import hotline.record.tiles.TileSource;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The public files of a party's record (spec/format.md §9), in a folder or at a URL.
 *
 * @param where the location, for display
 * @param record the log of statements
 * @param outcomes the log of their outcomes, if present
 * @param recordKey the key in {@code record.vkey}, if present
 * @param outcomesKey the key in {@code outcomes.vkey}, if present
 */
public record PartyFiles(
    String where,
    TileSource record,
    Optional<TileSource> outcomes,
    Optional<VerifierKey> recordKey,
    Optional<VerifierKey> outcomesKey) {
  private static final String RECORD_FOLDER_NAME = "record";
  private static final String OUTCOMES_FOLDER_NAME = "outcomes";
  private static final String KEY_FILE_SUFFIX = ".vkey";

  /**
   * Finds a line's files at {@code location}, which is the path or URL of a party's data folder or
   * of its record, or the URL of a node.
   *
   * @param tls the context for TLS connections to a node
   * @throws IOException if there is no record there; the message is suitable for the user
   */
  public static PartyFiles locate(String location, Optional<SSLContext> tls) throws IOException {
    return location.startsWith("http://") || location.startsWith("https://")
        ? locateAtUrl(location, tls)
        : locateInFolder(Path.of(location));
  }

  private static PartyFiles locateInFolder(Path folder) throws IOException {
    Path data = folder;
    if (StoredFiles.exists(folder.resolve(TileSource.CHECKPOINT))) {
      data = folder.toAbsolutePath().normalize().resolveSibling("");
    }
    Path record = data.equals(folder) ? folder.resolve(RECORD_FOLDER_NAME) : folder;
    if (!StoredFiles.exists(record.resolve(TileSource.CHECKPOINT))) {
      throw new IOException(
          "There is no record in "
              + folder
              + ": give a party's data folder, or the folder that contains the file checkpoint.");
    }
    Path outcomes = data.resolve(OUTCOMES_FOLDER_NAME);
    boolean hasOutcomes =
        !record.equals(outcomes) && StoredFiles.exists(outcomes.resolve(TileSource.CHECKPOINT));
    return new PartyFiles(
        folder.toString(),
        TileSource.directory(record),
        hasOutcomes ? Optional.of(TileSource.directory(outcomes)) : Optional.empty(),
        readKeyFile(record.resolveSibling(record.getFileName() + KEY_FILE_SUFFIX)),
        readKeyFile(data.resolve(OUTCOMES_FOLDER_NAME + KEY_FILE_SUFFIX)));
  }

  private static Optional<VerifierKey> readKeyFile(Path file) throws IOException {
    return StoredFiles.exists(file)
        ? Optional.of(parseKey(TextFiles.read(file), file.toString()))
        : Optional.empty();
  }

  private static VerifierKey parseKey(String line, String where) throws IOException {
    var parsed = VerifierKey.parse(line.strip());
    return parsed
        .asOptional()
        .orElseThrow(() -> new IOException(where + " is not a log's key (name+id+base64)."));
  }

  /**
   * Finds the record at the URL of a node or of static files. The URL may omit the record's folder
   * name.
   */
  private static PartyFiles locateAtUrl(String location, Optional<SSLContext> tls)
      throws IOException {
    URI base = URI.create(location.endsWith("/") ? location : location + "/");
    for (String subpath :
        List.of("", RECORD_FOLDER_NAME + "/", "peer/v1/" + RECORD_FOLDER_NAME + "/")) {
      URI record = base.resolve(subpath);
      TileSource files = new HttpTiles(record, tls);
      if (files.read(TileSource.CHECKPOINT, Note.NOTE_BYTES_MAX).isPresent()) {
        return withSiblingFiles(location, record, files, tls);
      }
    }
    throw new IOException(
        "There is no record at "
            + location
            + ". A node serves the record on its peer port; for your own node, give --data DIR.");
  }

  private static PartyFiles withSiblingFiles(
      String location, URI record, TileSource files, Optional<SSLContext> tls) throws IOException {
    TileSource parent = new HttpTiles(record.resolve(".."), tls);
    TileSource outcomes = new HttpTiles(record.resolve("../" + OUTCOMES_FOLDER_NAME + "/"), tls);
    boolean hasOutcomes = outcomes.read(TileSource.CHECKPOINT, Note.NOTE_BYTES_MAX).isPresent();
    return new PartyFiles(
        location,
        files,
        hasOutcomes ? Optional.of(outcomes) : Optional.empty(),
        fetchKey(parent, RECORD_FOLDER_NAME + KEY_FILE_SUFFIX),
        fetchKey(parent, OUTCOMES_FOLDER_NAME + KEY_FILE_SUFFIX));
  }

  private static Optional<VerifierKey> fetchKey(TileSource parent, String name) throws IOException {
    Optional<byte[]> line = parent.read(name, VerifierKey.LENGTH_MAX);
    return line.isEmpty()
        ? Optional.empty()
        : Optional.of(parseKey(new String(line.get(), StandardCharsets.UTF_8), parent + name));
  }
}
