package hotline.voice.recording;

import hotline.record.merkle.Merkle;
import hotline.record.statement.StatementId;
import hotline.voice.stream.StreamContents;
import hotline.voice.stream.StreamSeal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Stores the recordings of a node, one folder for each call that was answered.
 *
 * <p>A folder holds both parties' streams and the file {@code call.json}, which has their seals. A
 * stream is synced before the seal that covers it is written, so the folder is consistent after a
 * crash. A backup is consistent too, because it copies files in alphabetical order, and therefore
 * copies {@code call.json} before the streams that it describes.
 *
 * <p>This class is thread-safe.
 */
public final class RecordingStore {
  private static final String CALL_FILE_NAME = "call.json";
  private static final Pattern FOLDER_NAME_PATTERN =
      Pattern.compile("([0-9]{8}T[0-9]{6}Z)-([a-z0-9-]+)-([0-9a-f]{64})");
  private static final DateTimeFormatter FOLDER_TIME_FORMAT =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);

  /**
   * Limits the disk space of recordings.
   *
   * @param bytesPerPartyMax the space for the calls with one other party
   * @param freeBytesMin the free space that recordings leave for the rest of the node
   */
  public record Quota(long bytesPerPartyMax, long freeBytesMin) {
    public static final Quota DEFAULT = new Quota(4L << 30, 128L << 20);
  }

  /**
   * Identifies the folder of a call's recording by the call's id, the other party and the time at
   * which recording began.
   */
  public record Folder(StatementId call, String party, Instant began) {
    private String name() {
      return FOLDER_TIME_FORMAT.format(began) + "-" + party + "-" + call;
    }
  }

  private final Path rootFolder;
  private final Quota quota;
  private final Map<StatementId, Folder> foldersByCall = new ConcurrentHashMap<>();

  /** Creates a store that is empty until {@link #load} is called. */
  public RecordingStore(Path rootFolder, Quota quota) {
    this.rootFolder = rootFolder;
    this.quota = quota;
  }

  /** Finds the recordings that are on the disk. */
  public void load() throws IOException {
    for (Path each : listSorted(rootFolder)) {
      Matcher name = FOLDER_NAME_PATTERN.matcher(String.valueOf(each.getFileName()));
      if (name.matches()) {
        StatementId call = StatementId.of(HexFormat.of().parseHex(name.group(3)));
        Instant began = FOLDER_TIME_FORMAT.parse(name.group(1), Instant::from);
        foldersByCall.put(call, new Folder(call, name.group(2), began));
      }
    }
  }

  /** Returns the stored calls, newest first. */
  public List<Folder> folders() {
    return foldersByCall.values().stream()
        .sorted(Comparator.comparing(Folder::began).thenComparing(Folder::call).reversed())
        .toList();
  }

  /**
   * Creates the folder of a call.
   *
   * @throws IOException if the disk fails, or the quota for calls with that party has no room for a
   *     call of the maximum size
   */
  public void create(Folder folder) throws IOException {
    long usedBytes = 0;
    for (Folder each : foldersByCall.values()) {
      if (each.party().equals(folder.party())) {
        for (Path file : listSorted(rootFolder.resolve(each.name()))) {
          usedBytes += Files.size(file);
        }
      }
    }
    if (usedBytes + 2L * StreamContents.STREAM_BYTES_MAX > quota.bytesPerPartyMax()) {
      throw new IOException("the disk quota for calls with " + folder.party() + " is used up");
    }
    if (!Files.isDirectory(rootFolder)) {
      Files.createDirectory(rootFolder);
      Files.setPosixFilePermissions(rootFolder, PosixFilePermissions.fromString("rwx------"));
      syncFolder(rootFolder.toAbsolutePath().resolveSibling(""));
    }
    requireFreeSpace();
    Files.createDirectory(rootFolder.resolve(folder.name()));
    foldersByCall.put(folder.call(), folder);
    syncFolder(rootFolder);
  }

  private void requireFreeSpace() throws IOException {
    long freeBytes;
    try {
      freeBytes = Files.getFileStore(rootFolder).getUsableSpace();
    } catch (UnsupportedOperationException e) {
      // On a file system that does not report its space, only a failed write stops the recording.
      return;
    }
    if (freeBytes < quota.freeBytesMin()) {
      throw new IOException("the disk is almost full");
    }
  }

  /** Appends bytes to a party's stream. They are durable when this method returns. */
  public void append(StatementId call, String party, byte[] bytes) throws IOException {
    if (bytes.length > 0) {
      requireFreeSpace();
      writeAndSync(streamFile(call, party), bytes, StandardOpenOption.APPEND);
    }
  }

  /** Replaces a call's metadata file atomically. The file is durable when this method returns. */
  public synchronized void write(StatementId call, StoredCall stored) throws IOException {
    Path folder = folderOf(call);
    Path draft = folder.resolve("." + CALL_FILE_NAME);
    writeAndSync(
        draft, JsonMapper.shared().writeValueAsBytes(stored), StandardOpenOption.TRUNCATE_EXISTING);
    Files.move(draft, folder.resolve(CALL_FILE_NAME), StandardCopyOption.ATOMIC_MOVE);
    syncFolder(folder);
  }

  /** Updates the metadata of a stored call, and returns the result. */
  public synchronized StoredCall update(StatementId call, UnaryOperator<StoredCall> change)
      throws IOException {
    StoredCall before = read(call).orElseThrow(() -> new NoSuchFileException(CALL_FILE_NAME));
    StoredCall after = change.apply(before);
    if (!after.equals(before)) {
      write(call, after);
    }
    return after;
  }

  /** Returns the metadata of a call, or empty if the call is not stored. */
  public Optional<StoredCall> read(StatementId call) throws IOException {
    try {
      byte[] bytes = Files.readAllBytes(folderOf(call).resolve(CALL_FILE_NAME));
      StoredCall stored = JsonMapper.shared().readValue(bytes, StoredCall.class);
      if (stored.decodeStatements().stream().noneMatch(each -> each.id().equals(call))) {
        throw new IOException(CALL_FILE_NAME + " of call " + call + " has no ring message");
      }
      return Optional.of(stored);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (JacksonException | IllegalArgumentException e) {
      throw new IOException(CALL_FILE_NAME + " of call " + call + " is damaged", e);
    }
  }

  /**
   * Reads a call's audio streams, omitting any bytes that their stored seals do not cover.
   *
   * @throws IOException if a file cannot be read, or no longer matches its seal
   */
  public List<SealedStream> readStreams(StatementId call, StoredCall stored) throws IOException {
    List<SealedStream> streams = new ArrayList<>();
    for (StoredCall.StoredStream each : stored.streams()) {
      StreamSeal seal = each.decodeSeal();
      try (InputStream in = Files.newInputStream(streamFile(call, each.party()))) {
        byte[] bytes = in.readNBytes(Math.clamp(seal.length(), 0, StreamContents.STREAM_BYTES_MAX));
        if (!Merkle.plain(bytes).equals(seal.hash())) {
          throw new IOException(
              "the stream of " + each.party() + " in call " + call + " does not match its seal");
        }
        streams.add(new SealedStream(each.decodeSigner(), seal, bytes));
      }
    }
    return streams;
  }

  /**
   * Deletes a recording. Its metadata file is deleted first, so that a partial deletion is
   * harmless.
   */
  public synchronized void delete(StatementId call) throws IOException {
    Path folder = folderOf(call);
    for (Path file : listSorted(folder)) {
      Files.delete(file);
    }
    Files.deleteIfExists(folder);
    foldersByCall.remove(call);
  }

  private Path streamFile(StatementId call, String party) throws NoSuchFileException {
    return folderOf(call).resolve("stream-" + party);
  }

  private Path folderOf(StatementId call) throws NoSuchFileException {
    Folder folder = foldersByCall.get(call);
    if (folder == null) {
      throw new NoSuchFileException("there is no recording of call " + call);
    }
    return rootFolder.resolve(folder.name());
  }

  /** Returns the entries of a folder in alphabetical order, or none if it does not exist. */
  private static List<Path> listSorted(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.sorted().toList();
    }
  }

  private static void writeAndSync(Path file, byte[] bytes, OpenOption position)
      throws IOException {
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, position)) {
      ByteBuffer buffer = ByteBuffer.wrap(bytes);
      while (buffer.hasRemaining()) {
        int _ = channel.write(buffer);
      }
      channel.force(true);
    }
  }

  private static void syncFolder(Path folder) throws IOException {
    try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }
}
