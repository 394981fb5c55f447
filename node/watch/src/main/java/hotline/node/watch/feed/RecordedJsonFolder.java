package hotline.node.watch.feed;

import hotline.api.RefusedException;
import hotline.traffic.readsb.AircraftJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A folder or a zip file with copies of {@code aircraft.json}, which are played in the order of
 * their own timestamps.
 */
final class RecordedJsonFolder extends RecordedFeed {
  private record DatedFile(long timeUs, RecordingFile.Member member) {}

  private final Deque<DatedFile> remaining;
  private final long undated;

  private RecordedJsonFolder(Deque<DatedFile> remaining, int count, long undated) {
    super(() -> 1 - remaining.size() / (double) count);
    this.remaining = remaining;
    this.undated = undated;
  }

  /** Opens the copies of {@code aircraft.json} in a folder, or its traces if they are more. */
  static RecordedFeed open(RecordingFile folder) {
    List<RecordingFile.Member> members = folder.members().orElseThrow();
    List<RecordingFile.Member> traces = new ArrayList<>();
    List<DatedFile> dated = new ArrayList<>();
    String hint = "";
    for (RecordingFile.Member each : members) {
      try (RecordingFile file = each.open()) {
        String head = headOf(file);
        UnreadFormats.refuseText(file.name(), head);
        if (RecordedTraces.isTrace(head)) {
          traces.add(each);
        } else if (head.contains("\"aircraft\"") || head.contains("\"ac\"")) {
          AircraftJson.writtenUs(file.readBytes(AircraftJson.BYTES_MAX + 1))
              .ifPresent(timeUs -> dated.add(new DatedFile(timeUs, each)));
        }
      } catch (RefusedException e) {
        hint = " " + e.getMessage();
      } catch (IOException | UncheckedIOException _) {
        // A damaged file is counted below, with the others that are not played.
      }
    }
    if (traces.isEmpty() && dated.isEmpty()) {
      throw refusal(
          folder.name()
              + " has no copies of aircraft.json, and no traces of readsb. For any other format, name one file."
              + hint);
    }
    dated.sort(Comparator.comparingLong(DatedFile::timeUs));
    int unused = members.size() - Math.max(traces.size(), dated.size());
    boolean playsTraces = traces.size() >= dated.size();
    RecordedFeed feed =
        playsTraces
            ? new RecordedTraces(traces)
            : new RecordedJsonFolder(new ArrayDeque<>(dated), dated.size(), unused);
    if (unused > 0) {
      feed.addNote(
          "Files that were not played, because they are not readable %s: %d."
              .formatted(playsTraces ? "traces" : "copies of aircraft.json", unused));
    }
    return feed;
  }

  private static RecordedInput read(RecordingFile.Member member) {
    try (RecordingFile file = member.open()) {
      return RecordedJsonLines.toInput(file.readBytes(AircraftJson.BYTES_MAX + 1));
    } catch (IOException | UncheckedIOException _) {
      return RecordedJsonLines.toInput(new byte[0]);
    }
  }

  @Override
  @Nullable RecordedInput next() {
    return remaining.isEmpty() ? null : read(remaining.remove().member());
  }

  @Override
  public Map<String, Long> skipped() {
    return undated == 0 ? Map.of() : Map.of(AircraftJson.Reject.MALFORMED.name(), undated);
  }
}
