package hotline.node.service.upkeep;

import hotline.api.alarm.WarningKind;
import hotline.api.view.Views;
import hotline.flight.FlightAirspace;
import hotline.line.base.EntityId;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.node.base.Micros;
import hotline.node.base.Warnings;
import hotline.node.clock.SettledClock;
import hotline.node.keys.OwnerOnlyJsonFile;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.ViewContext;
import hotline.node.service.notice.UndeclaredFlights;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises {@code volumes-lost} while the record has a current flight of this party whose exact
 * volumes or route are missing from {@code private.db}, as after a restore, or are damaged there.
 * The time at which the loss was noticed is kept in {@code lost-volumes.json}, so that a restart
 * does not make it a new alarm. Only the {@link SettledClock} ends the alarm of a flight.
 *
 * <p>This class is thread-safe.
 */
final class LostVolumes {

  private static final Logger LOG = LoggerFactory.getLogger(LostVolumes.class);
  private static final int STORED_MAX = 10_000;
  private static final int NAMED_MAX = 30;

  /** The latest loss: when it was noticed, in ms since 1970 UTC, and the IDs of its flights. */
  record Loss(long atMs, Set<String> flights) {
    Loss {
      flights = Set.copyOf(flights);
    }
  }

  /** What a flight has lost. */
  private enum Lack {
    VOLUMES,
    ROUTE
  }

  private final ViewContext context;
  private final SettledClock settledClock;
  private final PrivateStore store;
  private final Warnings warnings;
  private final OwnerOnlyJsonFile<Loss> file;

  // This object's lock guards the remaining fields.
  private final SortedSet<EntityId> suspects = new TreeSet<>();
  private Loss loss = new Loss(0, Set.of());

  LostVolumes(
      ViewContext context, SettledClock settledClock, PrivateStore store, Warnings warnings) {
    this.context = context;
    this.settledClock = settledClock;
    this.store = store;
    this.warnings = warnings;
    file =
        new OwnerOnlyJsonFile<>(
            context.config().data().resolve("lost-volumes.json"), Loss.class, "It is replaced.");
    try {
      loss = file.read().orElse(loss);
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot read which lost volumes have been reported");
    }
  }

  /** Has the next {@link #review} examine one of this party's flights. */
  synchronized void add(Notice own) {
    suspects.add(own.entity());
  }

  /**
   * Reviews the added flights if one of them was reported before this start. If the to-do list were
   * read without that warning, it would discard the acknowledgement. Otherwise, the start does not
   * wait for every flight to be read.
   */
  synchronized void restoreWarning() {
    if (suspects.stream().anyMatch(each -> loss.flights().contains(each.hex()))) {
      review();
    }
  }

  /** Examines the added flights and those without volumes, and raises or clears the warning. */
  synchronized void review() {
    Map<Lack, List<Notice>> lacking = new EnumMap<>(Lack.class);
    Instant now = context.clock().instant();
    Instant settled = settledClock.instant();
    suspects.removeIf(id -> {
      Notice notice = context.read(state -> state.notices().findLive(id)).orElse(null);
      if (notice == null || !mayBeFlown(notice, settled)) {
        return true;
      }
      if (!mayBeFlown(notice, now) && !loss.flights().contains(id.hex())) {
        // The flight seems to be over, so it begins no alarm unless the clock is set back.
        return false;
      }
      Lack lack = findLack(notice);
      if (lack != null) {
        lacking.computeIfAbsent(lack, _ -> new ArrayList<>()).add(notice);
      }
      return lack == null;
    });
    if (lacking.isEmpty()) {
      warnings.clear(WarningKind.VOLUMES_LOST);
      return;
    }

    List<String> ids =
        lacking.values().stream()
            .flatMap(List::stream)
            .limit(STORED_MAX)
            .map(each -> each.entity().hex())
            .toList();
    if (!loss.flights().containsAll(ids)) {
      // A node that is catching up finds the flights of one loss over some time. A version that was
      // signed since then is a new loss.
      boolean continues =
          warnings.isActive(WarningKind.VOLUMES_LOST)
              && lacking.values().stream()
                  .flatMap(List::stream)
                  .filter(each -> !loss.flights().contains(each.entity().hex()))
                  .allMatch(each -> each.saidUs() / 1_000 <= loss.atMs());
      save(new Loss(continues ? loss.atMs() : context.clock().millis(), Set.copyOf(ids)));
    }
    Sentence text =
        lacking.entrySet().stream()
            .map(each -> describe(each.getKey(), each.getValue()))
            .reduce(Sentence::followedBy)
            .orElseThrow();
    warnings.raise(
        new Views.Trouble(Instant.ofEpochMilli(loss.atMs()), WarningKind.VOLUMES_LOST, text));
  }

  private Sentence describe(Lack lack, List<Notice> flights) {
    List<String> names =
        flights.stream()
            .limit(NAMED_MAX)
            .map(each -> UndeclaredFlights.displayName(store, each.entity()))
            .toList();
    return switch (lack) {
      case VOLUMES -> Sentence.of("warning.volumes-lost", flights.size(), names);
      case ROUTE -> Sentence.of("warning.routes-lost", flights.size(), names);
    };
  }

  private @Nullable Lack findLack(Notice notice) {
    if (notice.mode() != context.config().mode()) {
      return null;
    }
    try {
      FlightAirspace airspace = store.ownAirspace(notice.versionRef());
      if (airspace.declared().isEmpty()) {
        return Lack.VOLUMES;
      }
      return airspace.hasLostRoute() ? Lack.ROUTE : null;
    } catch (IOException _) {
      return Lack.VOLUMES;
    }
  }

  /** Returns whether a flight that has not been ended is airborne, or can still take off. */
  static boolean mayBeFlown(Notice notice, Instant now) {
    return notice.state() != NoticeState.ACCEPTED || notice.endUs() > Micros.fromInstant(now);
  }

  private void save(Loss next) {
    loss = next;
    try {
      file.write(next);
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("the loss of volumes cannot be noted, and may sound again");
    }
  }
}
