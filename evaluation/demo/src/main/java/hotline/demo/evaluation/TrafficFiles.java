package hotline.demo.evaluation;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.cli.client.FileException;
import hotline.node.watch.feed.FeedException;
import hotline.node.watch.feed.RecordingFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and writes the traffic files that the user specifies. */
final class TrafficFiles {
  private TrafficFiles() {}

  /** Computes a result from an open file. */
  interface RecordingFunction<T> {
    T apply(RecordingFile file) throws IOException;
  }

  static <T> T read(Path path, RecordingFunction<T> function) {
    try (RecordingFile file = new RecordingFile(path)) {
      return function.apply(file);
    } catch (UncheckedIOException e) {
      throw e.getCause() instanceof FeedException feedException
          ? new RefusedException(
              RefusalCodes.MALFORMED, FeedException.describeFailure(feedException).toString())
          : new FileException(path, Objects.requireNonNull(e.getCause()));
    } catch (IOException e) {
      throw new FileException(path, e);
    }
  }

  /**
   * Writes generated lines to a file, replacing it. If the path is null, the lines are generated
   * and discarded.
   */
  static void write(@Nullable Path path, Consumer<Consumer<String>> lines) {
    if (path == null) {
      lines.accept(_ -> {});
      return;
    }
    try (PrintWriter out = new PrintWriter(Files.newBufferedWriter(path))) {
      lines.accept(line -> out.append(line).append('\n'));
      if (out.checkError()) {
        throw new FileException(
            path + " could not be written completely. Check the free space on the disk.");
      }
    } catch (IOException e) {
      throw new FileException(path, e);
    }
  }

  /** Writes a header row and one row for each item, if a path is given. */
  static <T> void write(
      @Nullable Path path, String header, List<T> items, Function<T, String> row) {
    if (path != null) {
      write(path, out -> Stream.concat(Stream.of(header), items.stream().map(row)).forEach(out));
    }
  }
}
