package hotline.node.service.positions;

import hotline.api.alarm.WarningKind;
import hotline.api.request.PositionRequest;
import hotline.node.base.Warnings;
import hotline.node.keys.OwnerOnlyJsonFile;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parties to which a supervisor has stopped sending, and those whose positions are ignored. If
 * the file cannot be read, sending to every party counts as stopped. This class is thread-safe.
 */
final class SharingSwitches {
  private static final Logger LOG = LoggerFactory.getLogger(SharingSwitches.class);

  /** The contents of {@code positions.json}. */
  record Stored(Set<String> stopped, Set<String> ignored) {
    Stored {
      stopped = Set.copyOf(stopped);
      ignored = Set.copyOf(ignored);
    }
  }

  private final OwnerOnlyJsonFile<Stored> file;
  private volatile Stored stored;

  SharingSwitches(Path data, Set<String> parties, Warnings warnings) {
    file =
        new OwnerOnlyJsonFile<>(
            data.resolve("positions.json"),
            Stored.class,
            "It is replaced when a switch is next changed.");
    stored = read(file, parties, warnings);
  }

  private static Stored read(
      OwnerOnlyJsonFile<Stored> file, Set<String> parties, Warnings warnings) {
    try {
      return file.read().orElse(new Stored(Set.of(), Set.of()));
    } catch (IOException e) {
      LOG.atError().setCause(e).log("no positions are sent until a supervisor resumes the sending");
      warnings.raise(
          WarningKind.FILE_DAMAGED.about("positions"),
          Sentence.of("warning.file-damaged.positions"));
      return new Stored(parties, Set.of());
    }
  }

  boolean isSending(String party) {
    return !stored.stopped().contains(party);
  }

  boolean isReceiving(String party) {
    return !stored.ignored().contains(party);
  }

  /** Changes a switch. The change takes effect even if it cannot be stored. */
  synchronized void apply(PositionRequest request) throws IOException {
    Stored before = stored;
    Stored after =
        switch (request) {
          case PositionRequest.Sending(String party, boolean on) ->
              new Stored(switched(before.stopped(), party, on), before.ignored());
          case PositionRequest.Receiving(String party, boolean on) ->
              new Stored(before.stopped(), switched(before.ignored(), party, on));
        };
    stored = after;
    file.write(after);
  }

  private static Set<String> switched(Set<String> partiesOff, String party, boolean on) {
    Set<String> next = new HashSet<>(partiesOff);
    if (on) {
      next.remove(party);
    } else {
      next.add(party);
    }
    return next;
  }
}
