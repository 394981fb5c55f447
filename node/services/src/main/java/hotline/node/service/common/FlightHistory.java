package hotline.node.service.common;

import hotline.airspace.Extent;
import hotline.api.query.CaseworkApi.FlightEvent;
import hotline.api.view.NoticeStatus;
import hotline.line.Outcome;
import hotline.line.Verdict;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.NoticeBody;
import hotline.node.base.Micros;
import hotline.node.record.LocalRecord;
import hotline.record.cbor.Decoded;
import hotline.record.statement.Statement;
import hotline.record.statement.StatementId;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads declarations, changes of state and ends of flights from the record, because the state keeps
 * only the latest of each. An open page asks again at every change, so the events of complete
 * blocks of entries are cached.
 *
 * <p>This class is thread-safe.
 */
public final class FlightHistory {
  private static final int BLOCK_ENTRIES = 128;

  /** The maximum number of blocks that one query reads, counted from the start of its period. */
  private static final int BLOCKS_MAX = 128;

  private static final List<Kind> KINDS = List.of(Kind.NOTICE, Kind.NOTICE_STATE, Kind.NOTICE_END);

  /** A block is also identified by its last statement, because the record can be rolled back. */
  private record Block(long first, StatementId last) {}

  private final LocalRecord record;

  /** Guarded by this. */
  private final Map<Block, List<FlightEvent>> blocks =
      new LinkedHashMap<>(16, 0.75f, true) {
        @Override
        protected boolean removeEldestEntry(Map.Entry<Block, List<FlightEvent>> eldest) {
          return size() > 2 * BLOCKS_MAX;
        }
      };

  public FlightHistory(LocalRecord record) {
    this.record = record;
  }

  public List<FlightEvent> find(Set<String> entities, Instant from, Instant to) throws IOException {
    long start = record.sizeAt(from) / BLOCK_ENTRIES * BLOCK_ENTRIES;
    return find(
        entities, start, Math.min(record.sizeAt(to), start + (long) BLOCKS_MAX * BLOCK_ENTRIES));
  }

  /** Returns the events of some flights in a range of entries, and the latest events of each. */
  public synchronized List<FlightEvent> find(Set<String> entities, long start, long end)
      throws IOException {
    SortedMap<Long, FlightEvent> events = new TreeMap<>();
    for (long first = start - start % BLOCK_ENTRIES; first < end; first += BLOCK_ENTRIES) {
      readBlock(first).stream()
          .filter(event -> entities.contains(event.entity()))
          .forEach(event -> events.put(event.index(), event));
    }
    for (String entity : entities) {
      for (long index : latestIndexes(new EntityId(HexFormat.of().parseHex(entity)))) {
        if (!events.containsKey(index)) {
          readEvent(index).ifPresent(event -> events.put(event.index(), event));
        }
      }
    }
    return List.copyOf(events.values());
  }

  /** A version of a flight, with the time at which it was signed. */
  public record SignedVersion(List<Extent> extents, long signedUs) {}

  /**
   * Returns the versions before a given one, the newest first, as far as the latest entries before
   * an index contain them.
   */
  public synchronized List<SignedVersion> versionsBefore(NoticeRef notice, long index)
      throws IOException {
    List<SignedVersion> versions = new ArrayList<>();
    long last = Math.min(index, record.size()) / BLOCK_ENTRIES;
    String entity = notice.entity().hex();
    for (long block = last;
        block >= Math.max(0, last - BLOCKS_MAX) && versions.size() < notice.version() - 1;
        block--) {
      for (FlightEvent each : readBlock(block * BLOCK_ENTRIES).reversed()) {
        if (each.entity().equals(entity)
            && each.version() < notice.version()
            && each.state() == NoticeStatus.ACCEPTED) {
          record
              .statement(each.index())
              .flatMap(statement -> Body.of(statement, NoticeBody.Declare.class))
              .ifPresent(body ->
                  versions.add(
                      new SignedVersion(body.extents(), Micros.fromInstant(each.signed()))));
        }
      }
    }
    return versions;
  }

  private List<Long> latestIndexes(EntityId entity) {
    return record.read(state ->
        state
            .notices()
            .findLive(entity)
            .map(live -> List.of(live.index(), live.stateIndex()))
            .or(() ->
                state
                    .notices()
                    .findEnded(entity)
                    .map(ended -> List.of(ended.index(), ended.endIndex())))
            .orElse(List.of()));
  }

  private List<FlightEvent> readBlock(long first) throws IOException {
    long end = Math.min(first + BLOCK_ENTRIES, record.size());
    Optional<Block> complete =
        end == first + BLOCK_ENTRIES
            ? record.statement(end - 1).map(last -> new Block(first, last.id()))
            : Optional.empty();
    List<FlightEvent> cached = complete.map(blocks::get).orElse(null);
    if (cached != null) {
      return cached;
    }
    List<FlightEvent> events = new ArrayList<>();
    for (long index = first; index < end; index++) {
      readEvent(index).ifPresent(events::add);
    }
    complete.ifPresent(block -> blocks.put(block, events));
    return events;
  }

  private Optional<FlightEvent> readEvent(long index) throws IOException {
    Statement statement = record.statement(index).orElse(null);
    if (statement == null) {
      return Optional.empty();
    }
    Kind kind = Kind.ofCode(statement.header().kind()).filter(KINDS::contains).orElse(null);
    if (kind == null
        || !isAccepted(index)
        || !(Body.decode(kind, statement.content()) instanceof Decoded.Value<Body>(Body body))) {
      return Optional.empty();
    }
    Instant signed = Micros.toInstant(statement.header().timeUs());
    return Optional.ofNullable(
        switch (body) {
          case NoticeBody.Declare it ->
              new FlightEvent(
                  index, it.entity().hex(), it.version(), NoticeStatus.ACCEPTED, signed);
          case NoticeBody.ChangeState it ->
              new FlightEvent(
                  index,
                  it.entity().hex(),
                  it.version(),
                  NoticeStatus.valueOf(it.state().name()),
                  signed);
          case NoticeBody.End it ->
              new FlightEvent(index, it.entity().hex(), it.version(), NoticeStatus.ENDED, signed);
          default -> null;
        });
  }

  private boolean isAccepted(long index) throws IOException {
    return Outcome.decodeLeaf(record.outcomes().entry(index))
            instanceof Decoded.Value<Outcome.Leaf>(Outcome.Leaf leaf)
        && leaf.verdict() == Verdict.ACCEPTED;
  }
}
