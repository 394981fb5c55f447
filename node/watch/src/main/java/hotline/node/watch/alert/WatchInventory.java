package hotline.node.watch.alert;

import hotline.api.alarm.WarningKind;
import hotline.api.view.Views;
import hotline.node.base.Warnings;
import hotline.node.clock.SettledClock;
import hotline.node.keys.OwnerOnlyJsonFile;
import hotline.safetynet.SafetyNet;
import hotline.text.Sentence;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notes in {@code watched.json} which aircraft the node is watching, and whether a danger is open.
 * A start compares this with what {@code alerts.db} has restored, and raises {@code strips-lost} if
 * something is missing. It does not matter whether the database was damaged, deleted or not
 * written.
 *
 * <p>The loss is noted in the same file, so its warning and the officer's acknowledgement of it
 * survive a restart. This class is thread-safe.
 */
final class WatchInventory {

  private static final Logger LOG = LoggerFactory.getLogger(WatchInventory.class);

  /** How long a loss is shown: one shift, as for a lost contact. */
  private static final Duration LOSS_RETENTION = Duration.ofHours(12);

  private static final int AIRCRAFT_MAX = 2_000;
  private static final int NAMED_MAX = 30;

  /** An aircraft that may be flying. Its strip's number is greater than that of any earlier one. */
  record Aircraft(long strip, String name) {
    Aircraft {
      Objects.requireNonNull(name);
    }
  }

  /** What the node is watching, or was when it stopped. */
  record Watched(List<Aircraft> aircraft, boolean hasDangers) {
    static final Watched NOTHING = new Watched(List.of(), false);

    Watched {
      aircraft = List.copyOf(aircraft);
    }

    static Watched by(SafetyNet net) {
      return new Watched(
          net.stripBoard().stored().strips().stream()
              .filter(each -> each.state().mayBeFlying() && !each.isReleased())
              .limit(AIRCRAFT_MAX)
              .map(
                  each -> new Aircraft(each.number(), Objects.requireNonNullElse(each.name(), "?")))
              .toList(),
          net.dangers().stream().anyMatch(each -> !each.hasEnded() && !each.facts().isQuiet()));
    }
  }

  /** A loss that was noticed at a time in ms since 1970 UTC, with the aircraft that it concerns. */
  record Loss(long atMs, List<String> aircraft) {
    Loss {
      aircraft = List.copyOf(aircraft);
    }
  }

  /** The contents of the file. */
  record Stored(Watched watched, @Nullable Loss loss) {
    Stored {
      Objects.requireNonNull(watched);
    }
  }

  private final Path path;
  private final OwnerOnlyJsonFile<Stored> file;
  private final InstantSource clock;
  private final SettledClock settledClock;
  private final Warnings warnings;

  // This object's lock guards the remaining fields.
  private @Nullable Stored saved;
  private @Nullable Loss loss;

  WatchInventory(Path data, InstantSource clock, SettledClock settledClock, Warnings warnings) {
    path = data.resolve("watched.json");
    file = new OwnerOnlyJsonFile<>(path, Stored.class, "It is replaced.");
    this.clock = clock;
    this.settledClock = settledClock;
    this.warnings = warnings;
  }

  boolean exists() {
    return Files.exists(path);
  }

  /**
   * Compares the file with what has been restored.
   *
   * @param lastStrip the number of the latest strip that the database knows of, or 0
   * @param hasDangers whether the database has any danger
   * @param wasDamaged whether damage is known, which decides if the file cannot be read either
   */
  synchronized void compare(long lastStrip, boolean hasDangers, boolean wasDamaged) {
    Stored before = read();
    saved = before;
    loss = before == null ? null : before.loss();
    Watched watched = before == null ? Watched.NOTHING : before.watched();
    List<String> missing =
        watched.aircraft().stream()
            .filter(each -> each.strip() > lastStrip)
            .map(Aircraft::name)
            .toList();
    boolean isLost =
        before == null
            ? wasDamaged && lastStrip == 0 && !hasDangers
            : !missing.isEmpty() || (watched.hasDangers() && !hasDangers);

    if (isLost) {
      Stream<String> earlier = loss == null ? Stream.empty() : loss.aircraft().stream();
      loss =
          new Loss(
              clock.millis(),
              Stream.concat(missing.stream(), earlier).distinct().limit(AIRCRAFT_MAX).toList());
    }
    update(isLost ? Watched.NOTHING : watched);
  }

  private @Nullable Stored read() {
    try {
      return file.read().orElse(null);
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot read which aircraft were being watched");
      return null;
    }
  }

  /** Notes what is being watched, and raises or clears the warning. */
  synchronized void update(Watched watched) {
    // A loss that lies in the future was dated by a clock that was ahead.
    if (loss != null
        && (settledClock.millis() - loss.atMs() > LOSS_RETENTION.toMillis()
            || (settledClock.isCurrent()
                && loss.atMs() - settledClock.millis() > LOSS_RETENTION.toMillis()))) {
      loss = null;
    }
    if (loss == null) {
      warnings.clear(WarningKind.STRIPS_LOST);
    } else {
      warnings.raise(
          new Views.Trouble(
              Instant.ofEpochMilli(loss.atMs()), WarningKind.STRIPS_LOST, describe(loss)));
    }

    var next = new Stored(watched, loss);
    try {
      if (!next.equals(saved)) {
        file.write(next);
        saved = next;
      }
    } catch (IOException e) {
      // The next call tries again, and the writes to the database report a failing disk.
      LOG.atDebug().setCause(e).log("cannot note which aircraft are being watched");
    }
  }

  private static Sentence describe(Loss loss) {
    Sentence text = Sentence.of("warning.strips-lost");
    List<String> names = loss.aircraft();
    return names.isEmpty()
        ? text
        : text.followedBy(
            Sentence.of(
                "warning.strips-lost.aircraft",
                names.size(),
                names.stream().limit(NAMED_MAX).toList()));
  }
}
