package hotline.cli;

import hotline.api.view.traffic.FeedKind;
import hotline.cli.client.FileException;
import hotline.node.watch.feed.RecordedFeed;
import hotline.node.watch.feed.RecordedTimeline;
import hotline.node.watch.feed.RecordingFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The feed of a trial, as its settings name it. */
record TrialSource(FeedKind kind, String at) {
  private static final Pattern URL = Pattern.compile("(\\w+)://(.*?)/?");
  private static final String FORMS =
      "Give beast://HOST:PORT, sbs://HOST:PORT, cat062://ADDRESS:PORT, cat021://ADDRESS:PORT, the URL of an aircraft.json, or a recording.";

  /**
   * Reads the source that a user has typed.
   *
   * @throws IllegalArgumentException if it does not say which format to expect
   */
  static TrialSource parse(String typed) {
    Matcher url = URL.matcher(typed);
    if (!url.matches()) {
      if (typed.matches("[^/]+:\\d+") && !Files.exists(Path.of(typed))) {
        throw new IllegalArgumentException(typed + " does not name a format. " + FORMS);
      }
      return new TrialSource(
          FeedKind.RECORDING, Path.of(typed).toAbsolutePath().normalize().toString());
    }
    String address = url.group(2);
    boolean hasPort = address.matches(".*:[^\\]]*");
    return switch (url.group(1).toLowerCase(Locale.ROOT)) {
      case "beast" -> new TrialSource(FeedKind.BEAST, hasPort ? address : address + ":30005");
      case "sbs" -> new TrialSource(FeedKind.SBS, hasPort ? address : address + ":30003");
      case "cat062" -> new TrialSource(FeedKind.CAT062, address);
      case "cat021" -> new TrialSource(FeedKind.CAT021, address);
      case "http", "https" -> new TrialSource(FeedKind.AIRCRAFT_JSON, typed);
      default ->
          throw new IllegalArgumentException(url.group(1) + " is not a format of a feed. " + FORMS);
    };
  }

  /** Reads the start of a recording, so that it is refused as a replay would refuse it. */
  List<String> checkAndGetNotes() {
    if (!kind.isRecorded()) {
      return List.of();
    }
    Path path = Path.of(at);
    if (Files.exists(path) && !Files.isRegularFile(path) && !Files.isDirectory(path)) {
      throw new FileException(path + " is a pipe or a device. Save the recording as a file.");
    }
    try (RecordingFile file = new RecordingFile(path)) {
      RecordedFeed feed = RecordedFeed.of(file, kind);
      if (new RecordedTimeline(feed).next() == null) {
        throw RecordedFeed.refusal(path + " has no report of an aircraft. Check its format.");
      }
      return feed.notes();
    } catch (IOException e) {
      throw new FileException(path, e);
    } catch (UncheckedIOException e) {
      throw new FileException(path, Objects.requireNonNull(e.getCause()));
    }
  }
}
