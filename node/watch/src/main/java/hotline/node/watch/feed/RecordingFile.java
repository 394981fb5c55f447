package hotline.node.watch.feed;

import hotline.node.base.CloseStack;
import hotline.text.TextDecoder;
import hotline.traffic.csv.CsvColumns;
import hotline.traffic.pcap.Capture;
import hotline.traffic.pcap.CaptureReader;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.archivers.zip.ZipMethod;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.xz.XZCompressorInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Streams a recording of any size, and unpacks it if it is compressed with gzip, xz, bzip2 or zip.
 * A folder, or a zip file with several files, has {@link #members} instead of contents. A
 * compressed file that was cut off ends early, which a reader must report: see {@link #cutOffNote}.
 *
 * <p>Read failures are thrown as {@link UncheckedIOException}, because the decoders that pull the
 * data do not declare I/O exceptions.
 */
public final class RecordingFile implements Closeable {
  private static final int CHUNK_BYTES = 1 << 16;
  private static final int SIGNATURE_BYTES = 512;
  private static final int COMPRESSION_LAYERS_MAX = 2;
  private static final int FOLDER_DEPTH_MAX = 6;

  /** The memory that xz may use, which is twice what its highest level needs. */
  private static final int XZ_MEMORY_MAX_KIB = 130 << 10;

  /** How much bzip2 unpacks at once, and therefore loses at most where a file is cut off. */
  private static final int BZIP2_READ_BYTES = 64;

  /** The number of files, which is eleven days at one file a second. */
  private static final int MEMBERS_MAX = 1_000_000;

  /** Matches the files that an archiver or a publisher adds to the data in a zip file. */
  private static final Pattern ACCOMPANYING_FILE =
      Pattern.compile("(?i)(?:^|/)(?:\\.|readme|licen[cs]e)[^/]*$");

  /** One file of a folder or of a zip file. It can be opened until its container is closed. */
  interface Member {
    RecordingFile open() throws IOException;
  }

  private final String name;
  private final CloseStack resources = new CloseStack();
  private @Nullable SeekableByteChannel channel;
  private InputStream in = InputStream.nullInputStream();
  private @Nullable List<Member> members;
  private boolean isCutOff;

  /**
   * Opens a file or a folder.
   *
   * @throws RefusedException if the file has a known format that cannot be unpacked
   */
  public RecordingFile(Path path) throws IOException {
    name = path.toString();
    try {
      if (Files.isDirectory(path)) {
        listFolder(path);
      } else {
        channel = resources.register(Files.newByteChannel(path));
        unpack(Channels.newInputStream(channel), Files.isRegularFile(path) ? channel : null);
      }
    } catch (IOException | RuntimeException e) {
      resources.close();
      throw e;
    }
  }

  private RecordingFile(ZipFile zip, ZipArchiveEntry entry) throws IOException {
    name = entry.getName();
    try {
      unpack(openChecked(zip, entry), null);
    } catch (IOException | RuntimeException e) {
      resources.close();
      throw e;
    }
  }

  private void listFolder(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder.toRealPath(), FOLDER_DEPTH_MAX)) {
      members =
          all.filter(Files::isRegularFile)
              .limit(MEMBERS_MAX + 1)
              .sorted()
              .<Member>map(each -> () -> new RecordingFile(each))
              .toList();
    }
  }

  /** Reads from a stream. A zip file also needs its channel, because its index is at its end. */
  private void unpack(InputStream packed, @Nullable SeekableByteChannel seekable)
      throws IOException {
    readFrom(packed);
    if (seekable != null && signature().startsWith("PK\3\4")) {
      unpackZip(seekable);
      return;
    }
    for (int layer = 0; layer < COMPRESSION_LAYERS_MAX; layer++) {
      String signature = signature();
      if (signature.startsWith("\037\213\010")) {
        decompress(source -> new GZIPInputStream(source, CHUNK_BYTES), CHUNK_BYTES);
      } else if (signature.startsWith("\375" + "7zXZ\0")) {
        decompress(
            source ->
                XZCompressorInputStream.builder()
                    .setInputStream(source)
                    .setDecompressConcatenated(true)
                    .setMemoryLimitKiB(XZ_MEMORY_MAX_KIB)
                    .get(),
            CHUNK_BYTES);
      } else if (signature.startsWith("BZh")) {
        decompress(source -> new BZip2CompressorInputStream(source, true), BZIP2_READ_BYTES);
      }
    }
    if (signature().isEmpty() && isCutOff) {
      throw new IOException("it is cut off before anything can be unpacked");
    }
    UnreadFormats.refuseContainer(name, signature());
  }

  private void decompress(UnpackedStream.Format format, int readBytesMax) {
    readFrom(new UnpackedStream(in, format, readBytesMax, () -> isCutOff = true));
  }

  private void unpackZip(SeekableByteChannel seekable) throws IOException {
    ZipFile zip;
    try {
      zip = resources.register(ZipFile.builder().setSeekableByteChannel(seekable).get());
    } catch (IOException _) {
      throw RecordedFeed.refusal(
          name + " is a zip file that is damaged or cut off. Copy it again.");
    }
    if (zip.getEntry("[Content_Types].xml") != null || zip.getEntry("content.xml") != null) {
      throw RecordedFeed.refusal(name + " is a workbook or an office document. Save it as CSV.");
    }
    List<ZipArchiveEntry> entries = Collections.list(zip.getEntries());
    entries.removeIf(
        each -> each.isDirectory() || ACCOMPANYING_FILE.matcher(each.getName()).find());
    if (!entries.stream()
        .allMatch(
            each -> zip.canReadEntryData(each) && each.getMethod() <= ZipMethod.BZIP2.getCode())) {
      throw RecordedFeed.refusal(
          name + " is a zip file with a password or an unusual compression. Unpack it first.");
    }
    if (entries.size() == 1) {
      unpack(openChecked(zip, entries.getFirst()), null);
    } else {
      members = entries.stream().<Member>map(each -> () -> new RecordingFile(zip, each)).toList();
    }
  }

  /** Opens an entry, and verifies its checksum at its end, which {@link ZipFile} does not do. */
  private static InputStream openChecked(ZipFile zip, ZipArchiveEntry entry) throws IOException {
    return new CheckedInputStream(zip.getInputStream(entry), new CRC32()) {
      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        int count = super.read(bytes, offset, length);
        if (count < 0 && getChecksum().getValue() != entry.getCrc()) {
          throw new IOException("the zip file is damaged");
        }
        return count;
      }
    };
  }

  private void readFrom(InputStream source) {
    in = resources.register(new BufferedInputStream(source, CHUNK_BYTES));
  }

  private String signature() throws IOException {
    return new String(peek(SIGNATURE_BYTES), StandardCharsets.ISO_8859_1);
  }

  String name() {
    return name;
  }

  /** Returns the files of a folder or of a zip file, or empty if this is a single file. */
  Optional<List<Member>> members() {
    if (members != null && members.size() > MEMBERS_MAX) {
      throw RecordedFeed.refusal(name + " has more than a million files. Replay a part of it.");
    }
    return Optional.ofNullable(members);
  }

  private InputStream contents() throws IOException {
    if (members != null) {
      throw new IOException("it is a folder or holds several files; name one file");
    }
    return in;
  }

  /** Returns a note for the user, if the file has turned out to be cut off. */
  public Optional<String> cutOffNote() {
    return isCutOff
        ? Optional.of("The compressed file is cut off. It is used as far as it can be read.")
        : Optional.empty();
  }

  /** Returns the share of the file that has been read, or 0 if it is a pipe. */
  public double progress() {
    try {
      return channel == null ? 0 : channel.position() / Math.max(1.0, (double) channel.size());
    } catch (IOException _) {
      return 0;
    }
  }

  /** Returns the next bytes without consuming them. */
  public byte[] peek(int count) throws IOException {
    contents().mark(count);
    byte[] first = in.readNBytes(count);
    in.reset();
    return first;
  }

  /** Returns whether the file starts with the header of a packet capture. */
  public boolean isPacketCapture() throws IOException {
    return Capture.isCapture(peek(CaptureReader.FILE_HEADER));
  }

  /** Reads the next {@code count} bytes, or fewer at the end of the file. */
  public byte[] readBytes(int count) {
    try {
      return contents().readNBytes(count);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the file's lines, of which only the ASCII characters matter. A line longer than any
   * decoder accepts is truncated.
   */
  public Iterator<String> lines() {
    return lines(CsvColumns.LINE_LIMIT);
  }

  /** Returns the file's lines, of which those above the given length may be truncated. */
  public Iterator<String> lines(int lengthMax) {
    return new LineIterator(lengthMax);
  }

  @Override
  public void close() throws IOException {
    resources.close();
  }

  private final class LineIterator implements Iterator<String> {
    private final char[] chunk = new char[CHUNK_BYTES];
    private @Nullable Reader text;
    private final Deque<String> completeLines = new ArrayDeque<>();
    private String partialLine = "";
    private boolean isAtEnd;
    private final int lengthMax;

    LineIterator(int lengthMax) {
      this.lengthMax = lengthMax;
    }

    @Override
    public boolean hasNext() {
      while (completeLines.isEmpty() && !isAtEnd) {
        Collections.addAll(completeLines, (partialLine + readNextText()).split("\n", -1));
        String last = completeLines.removeLast();
        partialLine = last.substring(0, Math.min(last.length(), lengthMax + 1));
        // The last line of a truncated file is dropped, because its last number may be incomplete.
        if (isAtEnd && !partialLine.isEmpty() && !isCutOff) {
          completeLines.addLast(partialLine);
        }
      }
      return !completeLines.isEmpty();
    }

    private String readNextText() {
      try {
        text = text == null ? TextDecoder.openReplacing(contents()) : text;
        int count = text.read(chunk);
        isAtEnd = count < 0;
        return isAtEnd ? "" : new String(chunk, 0, count);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public String next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      return completeLines.removeFirst();
    }
  }
}
