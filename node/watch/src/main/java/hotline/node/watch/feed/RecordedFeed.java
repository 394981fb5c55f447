package hotline.node.watch.feed;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.view.traffic.FeedKind;
import hotline.text.Sentence;
import hotline.traffic.modes.BeastClock;
import hotline.traffic.modes.BeastStream;
import hotline.traffic.report.TargetReport;
import hotline.traffic.sbs.SbsLine;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Divides a recording into the pieces that a feed would have received. Both {@code hotline replay}
 * and a node's feed of the kind {@code recording} read through it. This class is not thread-safe.
 */
public abstract class RecordedFeed {
  private static final int HEAD_BYTES = 1 << 17;
  private static final Pattern TABLE = Pattern.compile("(?i)\\btime_s\\b|\\bicao24\\b");
  private static final Pattern JSON =
      Pattern.compile("\"(?:aircraft|ac)\"\\s*:\\s*\\[|\"hex\"\\s*:\\s*\"");

  private static final int NOTES_MAX = 10;

  private final DoubleSupplier progress;
  private final Supplier<Optional<String>> cutOffNote;
  private final Set<String> notes = new LinkedHashSet<>();

  /** Creates the feed of one file. */
  RecordedFeed(RecordingFile file) {
    progress = file::progress;
    cutOffNote = file::cutOffNote;
  }

  /** Creates the feed of several files. */
  RecordedFeed(DoubleSupplier progress) {
    this.progress = progress;
    cutOffNote = Optional::empty;
  }

  /**
   * Returns the feed that a file contains, or empty if it can only be a table with Hotline's
   * columns.
   *
   * @throws RefusedException if the file has a format that is not read
   */
  public static Optional<RecordedFeed> recognise(RecordingFile file) throws IOException {
    if (file.members().isPresent()) {
      return Optional.of(RecordedJsonFolder.open(file));
    }
    byte[] head = file.peek(HEAD_BYTES);
    String text = headOf(file);
    if (file.isPacketCapture()) {
      return Optional.of(new RecordedAsterix(file, 0));
    }
    UnreadFormats.refuseText(file.name(), text);
    if (RecordedTraces.isTrace(text) || JSON.matcher(text).find()) {
      return Optional.of(of(file, FeedKind.AIRCRAFT_JSON));
    }
    if (TABLE.matcher(text).find()) {
      UnreadFormats.refuseMarkup(file.name(), text);
      return OpenSkyRows.hasHeader(text) ? Optional.of(of(file, FeedKind.CSV)) : Optional.empty();
    }
    byte[] narrowed = text.getBytes(StandardCharsets.ISO_8859_1);
    Optional<ReceiverOutput> output =
        ReceiverOutput.recognise(head, head.length)
            .or(() -> ReceiverOutput.BEAST_FRAMES.findOtherIn(narrowed, narrowed.length));
    if (RecordedAsterix.looksRaw(head)) {
      return Optional.of(new RecordedAsterix(file, 0));
    }
    if (output.isEmpty()) {
      UnreadFormats.refuseUnlessTable(file.name(), text);
      return Optional.empty();
    }
    return Optional.of(
        of(file, output.get() == ReceiverOutput.SBS_TEXT ? FeedKind.SBS : FeedKind.BEAST));
  }

  /** Returns the start of a file as text. Without its zero bytes, UTF-16 looks like any other. */
  static String headOf(RecordingFile file) throws IOException {
    return new String(file.peek(HEAD_BYTES), StandardCharsets.ISO_8859_1).replace("\0", "");
  }

  /** Reads a file as a feed of the given kind. */
  public static RecordedFeed of(RecordingFile file, FeedKind kind) throws IOException {
    if (file.members().isPresent()) {
      return RecordedJsonFolder.open(file);
    }
    byte[] head = file.peek(HEAD_BYTES);
    if (ReceiverOutput.recognise(head, head.length).orElse(null) == ReceiverOutput.AVR_TEXT) {
      throw refusal("The recording is " + Sentence.of("feed.reason.avr-text") + ".");
    }
    return switch (kind) {
      case BEAST -> new BeastFrames(file, new BeastClock(new BeastStream().add(head)));
      case SBS -> new SbsLines(file);
      case CAT062 -> new RecordedAsterix(file, 62);
      case CAT021 -> new RecordedAsterix(file, 21);
      case PCAP -> new RecordedAsterix(file, 0);
      case AIRCRAFT_JSON ->
          RecordedTraces.isTrace(headOf(file))
              ? new RecordedTraces(List.of(() -> file))
              : new RecordedJsonLines(file);
      case CSV -> {
        UnreadFormats.refuseMarkup(file.name(), headOf(file));
        yield new RecordedTable(file, OpenSkyRows.hasHeader(headOf(file)));
      }
      case RECORDING -> recognise(file).orElseGet(() -> new RecordedTable(file, false));
      case TAK ->
          throw refusal(
              "Give --format as beast, sbs, cat062, cat021, aircraft-json or csv, or leave it out.");
    };
  }

  /** Returns the exception that refuses a recording. */
  public static RefusedException refusal(String message) {
    return new RefusedException(RefusalCodes.MALFORMED, message);
  }

  /** Returns the next piece, or null at the end. */
  abstract @Nullable RecordedInput next();

  /** Returns what was skipped before it could reach a decoder, by reason. */
  public Map<String, Long> skipped() {
    return Map.of();
  }

  /** Returns what the user should know about the parts that were not used. */
  public List<String> notes() {
    return Stream.concat(notes.stream(), cutOffNote.get().stream()).toList();
  }

  final void addNote(String note) {
    if (notes.size() < NOTES_MAX) {
      notes.add(note);
    }
  }

  /** Returns the share of the recording that has been read. */
  public double progress() {
    return progress.getAsDouble();
  }

  private static final class SbsLines extends RecordedFeed {
    private final Iterator<String> lines;

    SbsLines(RecordingFile file) {
      super(file);
      lines = file.lines();
    }

    @Override
    @Nullable RecordedInput next() {
      if (!lines.hasNext()) {
        return null;
      }
      LoggedSbsLine logged = LoggedSbsLine.split(lines.next());
      String line = logged.message();
      long timeUs =
          SbsLine.parse(line) instanceof SbsLine.Message(TargetReport report) ? report.timeUs() : 0;
      return new RecordedInput(
          FeedKind.SBS,
          timeUs == 0 ? logged.timeUs() : timeUs,
          (line + "\n").getBytes(StandardCharsets.UTF_8));
    }
  }

  private static final class BeastFrames extends RecordedFeed {
    /** The length of the shortest frame, so that one read never completes two. */
    private static final int READ_BYTES = 11;

    private static final int UNFRAMED_BYTES_MAX = 4_096;

    /** How far a receiver's clock is looked for, which is many seconds of a busy feed. */
    private static final int PIECES_AHEAD = 8_192;

    private static final long DAY_US = 86_400_000_000L;
    private static final long MIDNIGHT_GAP_MAX_US = 600_000_000;

    private final RecordingFile file;
    private final BeastClock clock;
    private final BeastStream stream = new BeastStream();
    private final ReceiverClocks receivers = new ReceiverClocks();
    private final Deque<byte[]> piecesAhead = new ArrayDeque<>();
    private final Deque<Long> stampsAheadUs = new ArrayDeque<>();
    private boolean isAtEnd;

    private long originUs = RecordedInput.UNDATED_ORIGIN_US;
    private long lastCounterUs;

    BeastFrames(RecordingFile file, BeastClock clock) {
      super(file);
      this.file = file;
      this.clock = clock;
    }

    @Override
    @Nullable RecordedInput next() {
      while (!isAtEnd && piecesAhead.size() < PIECES_AHEAD) {
        readPiece();
      }
      if (piecesAhead.isEmpty()) {
        return null;
      }
      long stampUs = stampsAheadUs.remove();
      long timeUs = stampUs == 0 ? 0 : acrossMidnight(receivers.timeUs(stampUs, stampsAheadUs));
      return new RecordedInput(FeedKind.BEAST, timeUs, piecesAhead.remove());
    }

    private void readPiece() {
      var piece = new ByteArrayOutputStream();
      List<BeastStream.Frame> frames;
      byte[] read;
      do {
        read = file.readBytes(READ_BYTES);
        piece.writeBytes(read);
        frames = stream.add(read);
      } while (frames.isEmpty() && read.length > 0 && piece.size() < UNFRAMED_BYTES_MAX);
      isAtEnd = piece.size() == 0;
      if (!isAtEnd) {
        piecesAhead.add(piece.toByteArray());
        stampsAheadUs.add(frames.isEmpty() ? 0 : clock.timeUs(frames.getFirst()));
      }
    }

    /** Continues a receiver's GPS time, which begins again every day. */
    private long acrossMidnight(long counterUs) {
      if (Math.abs(lastCounterUs - counterUs - DAY_US) < MIDNIGHT_GAP_MAX_US) {
        originUs += DAY_US;
      }
      lastCounterUs = counterUs;
      return originUs + counterUs;
    }
  }
}
