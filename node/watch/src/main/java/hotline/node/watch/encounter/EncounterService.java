package hotline.node.watch.encounter;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.query.EncounterApi;
import hotline.api.view.traffic.EncounterViews.EncounterLog;
import hotline.api.view.traffic.EncounterViews.EncounterTimes;
import hotline.api.view.traffic.EncounterViews.EncounterTotals;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;

/** Answers the queries of the log of encounters. This class is thread-safe. */
public final class EncounterService implements EncounterApi {
  private static final EncounterTimes NO_TIMES = new EncounterTimes(0, null, null, null);
  private static final EncounterTotals NO_TOTALS =
      new EncounterTotals(0, 0, 0, 0, 0, 0, 0, 0L, NO_TIMES, NO_TIMES);

  /** Provides the stored log. */
  @FunctionalInterface
  public interface StoreSource {
    /** Returns empty if the node has never had a source of positions. */
    Optional<EncounterStore> find() throws IOException;
  }

  private final InstantSource clock;
  private final StoreSource source;
  private final Supplier<Optional<Instant>> tracksSince;

  public EncounterService(
      InstantSource clock, StoreSource source, Supplier<Optional<Instant>> tracksSince) {
    this.clock = clock;
    this.source = source;
    this.tracksSince = tracksSince;
  }

  @Override
  public EncounterLog encounterLog(
      String from, String to, String kind, boolean own, String cell, int offset, int limit) {
    var selection = EncounterSelection.parse(from, to, kind, own, cell, clock.instant());
    try {
      Optional<EncounterStore> store = source.find();
      return store.isPresent()
          ? store.get().read(selection, offset, limit, tracksSince.get().orElse(null))
          : new EncounterLog(
              selection.from(),
              selection.to(),
              NO_TOTALS,
              List.of(),
              List.of(),
              List.of(),
              null,
              null);
    } catch (IOException | JacksonException e) {
      throw unreadable(e);
    }
  }

  @Override
  public byte[] exportEncounters(String from, String to, String kind, boolean own, String cell) {
    var selection = EncounterSelection.parse(from, to, kind, own, cell, clock.instant());
    var table = new EncounterTable();
    try {
      Optional<EncounterStore> store = source.find();
      if (store.isPresent()) {
        store.get().export(selection, table);
      }
      return table.toBytes();
    } catch (IOException | JacksonException e) {
      throw unreadable(e);
    }
  }

  private static RefusedException unreadable(Exception cause) {
    return new RefusedException(
        RefusalCodes.DISK, Sentence.of("encounters.unreadable", cause.getMessage()));
  }
}
