package hotline.demo.replay;

import hotline.cli.client.FileException;
import hotline.node.feed.RecordingFile;
import hotline.traffic.readsb.AircraftJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A folder with copies of {@code aircraft.json}, which are played in the order of their own
 * timestamps.
 */
public final class RecordedJsonFolder extends RecordedFeed {
  /** The number of files, which is eleven days at one file a second. */
  private static final int FILES_MAX = 1_000_000;

  private static final int DEPTH_MAX = 5;

  private record DatedFile(long timeUs, Path path) {}

  private final Deque<DatedFile> remaining;
  private final long undated;

  private RecordedJsonFolder(Deque<DatedFile> remaining, int count, long undated) {
    super(() -> 1 - remaining.size() / (double) count);
    this.remaining = remaining;
    this.undated = undated;
  }

  /** Lists the files in a folder and its subfolders. */
  public static RecordedFeed open(Path folder) {
    List<Path> paths;
    try (Stream<Path> all = Files.walk(folder.toRealPath(), DEPTH_MAX)) {
      paths = all.filter(Files::isRegularFile).limit(FILES_MAX + 1).toList();
    } catch (IOException e) {
      throw new FileException(folder, e);
    } catch (UncheckedIOException e) {
      throw new FileException(folder, Objects.requireNonNull(e.getCause()));
    }
    if (paths.size() > FILES_MAX) {
      throw refusal(folder + " has more than a million files. Replay a part of it.");
    }
    List<DatedFile> dated =
        paths.stream()
            .map(each -> new DatedFile(read(each).timeUs(), each))
            .filter(each -> each.timeUs() > 0)
            .sorted(Comparator.comparingLong(DatedFile::timeUs).thenComparing(DatedFile::path))
            .toList();
    if (dated.isEmpty()) {
      throw refusal(
          folder + " has no copies of aircraft.json. For any other format, name one file.");
    }
    return new RecordedJsonFolder(
        new ArrayDeque<>(dated), dated.size(), paths.size() - dated.size());
  }

  /** Reads a file. One that is damaged has no time, and is therefore counted as skipped. */
  private static RecordedInput read(Path path) {
    try (RecordingFile file = new RecordingFile(path)) {
      return RecordedJsonLines.toInput(file.readBytes(AircraftJson.BYTES_MAX + 1));
    } catch (IOException | UncheckedIOException _) {
      return RecordedJsonLines.toInput(new byte[0]);
    }
  }

  @Override
  @Nullable RecordedInput next() {
    return remaining.isEmpty() ? null : read(remaining.remove().path());
  }

  @Override
  Map<String, Long> skipped() {
    return undated == 0 ? Map.of() : Map.of(AircraftJson.Reject.MALFORMED.name(), undated);
  }
}
