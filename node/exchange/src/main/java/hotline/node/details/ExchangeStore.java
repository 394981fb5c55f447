package hotline.node.details;

import hotline.airspace.Extent;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.ExactVolume;
import hotline.line.commitment.VolumeCodec;
import hotline.line.disclosure.DetailAnswer;
import hotline.line.disclosure.DetailRequest;
import hotline.line.disclosure.Document;
import hotline.node.base.BoundedMap;
import hotline.node.base.Micros;
import hotline.node.base.Threads;
import hotline.node.store.NodeDatabase;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The part of the private database that concerns the exchange with other parties: the volumes that
 * this party has declared, those that others have disclosed, and the disclosure log. It gives no
 * access to a route or a label. This class is thread-safe.
 */
public final class ExchangeStore {
  private static final int CACHED_NOTICES_MAX = 10_000;

  private static final Logger LOG = LoggerFactory.getLogger(ExchangeStore.class);

  private static final List<String> OTHER_TABLES_SQL =
      List.of(
          "CREATE TABLE IF NOT EXISTS told (own BLOB NOT NULL, own_version INTEGER NOT NULL,"
              + " other BLOB NOT NULL, other_version INTEGER NOT NULL,"
              + " PRIMARY KEY (own, own_version, other, other_version)) STRICT",
          "CREATE TABLE IF NOT EXISTS disclosure (id INTEGER PRIMARY KEY, at_us INTEGER NOT NULL,"
              + " direction TEXT NOT NULL, peer TEXT NOT NULL, on_behalf TEXT NOT NULL,"
              + " opened INTEGER NOT NULL, withheld INTEGER NOT NULL, digest TEXT NOT NULL,"
              + " request BLOB NOT NULL, answer BLOB NOT NULL) STRICT",
          AnsweredExtents.CREATE_TABLE_SQL,
          GivenVolumeIndex.CREATE_TABLE_SQL,
          GivenVolumeIndex.CREATE_INDEX_SQL,
          ConflictJournal.CREATE_TABLE_SQL,
          ConflictJournal.CREATE_MINIMA_TABLE_SQL,
          ConflictJournal.CREATE_INDEX_SQL,
          ConflictJournal.CREATE_FLIGHT_INDEX_SQL);

  public static final List<String> SCHEMA_SQL =
      Stream.of(
              DeclaredVolumeStore.SCHEMA_SQL,
              VolumeTable.schemaSql("opened", " at_us INTEGER NOT NULL,"),
              OTHER_TABLES_SQL)
          .flatMap(List::stream)
          .toList();

  private final NodeDatabase database;
  private final VolumeTable disclosedTable;
  private final GivenVolumeIndex givenVolumes;
  private final DeclaredVolumeStore declared;
  private final AnsweredExtents answeredExtents;
  private final Map<NoticeRef, SortedMap<Integer, ExactVolume>> disclosedVolumeCache =
      BoundedMap.evictingLeastRecentlyUsed(CACHED_NOTICES_MAX);

  private volatile long disclosureCount;

  /** Creates the store on a database that has the tables of {@link #SCHEMA_SQL}. */
  public ExchangeStore(NodeDatabase database, DeclaredVolumeStore.Commitments commitments)
      throws IOException {
    this.database = database;
    declared = new DeclaredVolumeStore(database, commitments);
    disclosedTable = new VolumeTable(database, "opened");
    answeredExtents = new AnsweredExtents(database);
    givenVolumes = new GivenVolumeIndex(database, exchangeLog());
    givenVolumes.complete();
  }

  public DeclaredVolumeStore declared() {
    return declared;
  }

  /** Stores the checksums of volumes that were read without one. */
  public void writeAdoptedChecksums() throws IOException {
    declared.writeAdoptedChecksums();
    disclosedTable.writeAdoptedChecksums();
  }

  /**
   * Volumes that another party has disclosed.
   *
   * @param answeredExtents the extents within which these are all of the notice's volumes
   */
  record Disclosed(
      NoticeRef notice, SortedMap<Integer, ExactVolume> volumes, List<Extent> answeredExtents) {}

  /**
   * Stores disclosed volumes, and the exchange in which they arrived, in one transaction.
   *
   * @param exchange null if the volumes came from the record
   * @param at the time of disclosure; a volume disclosed earlier retains its original time
   */
  synchronized void saveDisclosedVolumes(
      @Nullable DisclosureLogEntry exchange, List<Disclosed> all, long datumMarginFt, Instant at)
      throws IOException {
    Map<NoticeRef, SortedMap<Integer, ExactVolume>> merged = new HashMap<>();
    database.inTransaction(() -> {
      if (exchange != null) {
        logExchange(exchange);
      }
      for (Disclosed each : all) {
        insertNewVolumes(each, at).ifPresent(volumes -> merged.put(each.notice(), volumes));
        answeredExtents.add(each.notice(), each.answeredExtents(), datumMarginFt);
      }
    });
    disclosedVolumeCache.putAll(merged);
    all.forEach(
        each -> answeredExtents.onCommitted(each.notice(), each.answeredExtents(), datumMarginFt));
    disclosureCount += merged.size();
  }

  /** Inserts the volumes that are not stored yet. If there are any, returns all of the notice. */
  private Optional<SortedMap<Integer, ExactVolume>> insertNewVolumes(
      Disclosed disclosed, Instant at) throws IOException {
    SortedMap<Integer, ExactVolume> all = new TreeMap<>(disclosedVolumes(disclosed.notice()));
    int storedCount = all.size();
    for (Map.Entry<Integer, ExactVolume> each : disclosed.volumes().entrySet()) {
      if (all.putIfAbsent(each.getKey(), each.getValue()) == null) {
        int _ =
            database.executeUpdate(
                "INSERT OR IGNORE INTO opened VALUES (?, ?, ?, ?, ?)",
                disclosed.notice().entity().bytes(),
                disclosed.notice().version(),
                each.getKey(),
                VolumeCodec.encode(each.getValue()),
                Micros.fromInstant(at));
      }
    }
    if (all.size() == storedCount) {
      return Optional.empty();
    }
    disclosedTable.writeChecksum(disclosed.notice(), all);
    return Optional.of(Collections.unmodifiableSortedMap(all));
  }

  /**
   * Returns the extents within which all volumes of another party's notice have been disclosed; see
   * {@link #disclosedVolumes}.
   */
  synchronized List<Extent> answeredExtents(NoticeRef otherNotice, long datumMarginFt)
      throws IOException {
    // Reading the volumes discards the extents if the volumes are damaged.
    var _ = disclosedVolumes(otherNotice);
    return answeredExtents.findExtents(otherNotice, datumMarginFt);
  }

  /** Stops treating the disclosed volumes of a notice as complete anywhere. */
  synchronized void distrustAnswers(NoticeRef otherNotice) throws IOException {
    answeredExtents.removeAll(otherNotice);
    disclosureCount++;
  }

  /** Returns the queries for the signed documents in the disclosure log. */
  public ExchangeLog exchangeLog() {
    return new ExchangeLog(database);
  }

  /** Returns the index of what other parties have been given. */
  public GivenVolumeIndex givenVolumes() {
    return givenVolumes;
  }

  /** Returns a counter that increases whenever volumes that another party disclosed are stored. */
  public long disclosureCount() {
    return disclosureCount;
  }

  /**
   * Returns up to {@code limit} notices of other parties whose volumes have been disclosed to this
   * node, most recently disclosed first.
   */
  public List<NoticeRef> recentlyDisclosedNotices(int limit) throws IOException {
    return database.read(
        "SELECT entity, version FROM opened GROUP BY entity, version ORDER BY max(at_us) DESC"
            + " LIMIT ?",
        row -> new NoticeRef(new EntityId(row.getBytes(1)), row.getLong(2)),
        limit);
  }

  /**
   * Returns the volumes of another party's notice that have been disclosed so far, by item number.
   * Damaged volumes are discarded together with the answered extents, so they are requested again.
   */
  public synchronized SortedMap<Integer, ExactVolume> disclosedVolumes(NoticeRef notice)
      throws IOException {
    SortedMap<Integer, ExactVolume> cached = disclosedVolumeCache.get(notice);
    if (cached == null) {
      VolumeTable.Stored stored = disclosedTable.read(notice);
      if (stored.integrity() == VolumeTable.Integrity.DAMAGED) {
        LOG.warn("the disclosed volumes of {} in private.db are damaged", notice.entity().hex());
        distrustAnswers(notice);
        disclosedTable.delete(notice);
        cached = Collections.emptySortedMap();
      } else {
        disclosedTable.adopt(notice, stored);
        cached = stored.byItem();
      }
      disclosedVolumeCache.put(notice, cached);
    }
    return cached;
  }

  /**
   * Returns the volumes of another party's notice that had been disclosed by the given time, by
   * item number.
   */
  public SortedMap<Integer, ExactVolume> volumesDisclosedAsOf(NoticeRef notice, Instant at)
      throws IOException {
    var volumes = new TreeMap<>(disclosedVolumes(notice));
    database
        .read(
            "SELECT item FROM opened WHERE entity = ? AND version = ? AND at_us > ?",
            row -> row.getInt(1),
            notice.entity().bytes(),
            notice.version(),
            Micros.fromInstant(at))
        .forEach(volumes::remove);
    return volumes;
  }

  /** Creates a conflict journal, which the caller must close before the database. */
  public ConflictJournal createConflictJournal(InstantSource clock, Threads threads) {
    return new ConflictJournal(database, clock, threads);
  }

  /**
   * Returns whether this node, while running release 0.2.0 or earlier, received the other party's
   * volumes for these two notices. Such an answer covers only the extents of this party's notice
   * and not the minima around them, so it never proves that the flights are separated.
   */
  boolean wasAnsweredBeforeUpgrade(NoticeRef ownNotice, NoticeRef otherNotice) throws IOException {
    return !database
        .read(
            "SELECT 1 FROM told WHERE own = ? AND own_version = ? AND other = ?"
                + " AND other_version = ?",
            row -> row.getInt(1),
            ownNotice.entity().bytes(),
            ownNotice.version(),
            otherNotice.entity().bytes(),
            otherNotice.version())
        .isEmpty();
  }

  /**
   * One request and its answer in the disclosure log.
   *
   * @param direction {@link #RECEIVED} or {@link #GIVEN}
   */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  public record DisclosureLogEntry(
      Instant at,
      String direction,
      String peer,
      String onBehalf,
      int opened,
      int withheld,
      String digest,
      byte[] request,
      byte[] answer) {
    /**
     * The direction of an exchange in which this party requested details and received an answer.
     */
    public static final String RECEIVED = "RECEIVED";

    /** The direction of an exchange in which this party answered another party's request. */
    public static final String GIVEN = "GIVEN";

    static DisclosureLogEntry of(
        Instant at,
        String direction,
        String peer,
        DetailRequest request,
        DetailAnswer answer,
        Document requestDocument,
        byte[] signedAnswer) {
      String onBehalf =
          switch (request.onBehalfOf()) {
            case DetailRequest.OnBehalfOf.Own(NoticeRef own) ->
                own.entity().hex() + " version " + own.version();
            case DetailRequest.OnBehalfOf.Enquiry _ -> "a planning enquiry";
          };
      return new DisclosureLogEntry(
          at,
          direction,
          peer,
          onBehalf,
          answer.opened().stream().mapToInt(each -> each.openings().size()).sum(),
          answer.withheld().size(),
          requestDocument.digest().hex(),
          requestDocument.bytes(),
          signedAnswer);
    }
  }

  /** Logs an answer of this party. The entry is durable when this method returns. */
  void logAnswer(DisclosureLogEntry exchange, DetailRequest request, DetailAnswer answer)
      throws IOException {
    database.inTransaction(() -> {
      logExchange(exchange);
      givenVolumes.addLatest(exchange.at(), exchange.peer(), request, answer);
    });
  }

  private void logExchange(DisclosureLogEntry exchange) throws IOException {
    int _ =
        database.executeUpdate(
            "INSERT INTO disclosure (at_us, direction, peer, on_behalf, opened, withheld, digest,"
                + " request, answer) VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
            Micros.fromInstant(exchange.at()),
            exchange.direction(),
            exchange.peer(),
            exchange.onBehalf(),
            exchange.opened(),
            exchange.withheld(),
            exchange.digest(),
            exchange.request(),
            exchange.answer());
  }

  /** Returns up to {@code limit} entries of the disclosure log, newest first. */
  public List<DisclosureLogEntry> recentExchanges(int limit) throws IOException {
    return new ArrayList<>(
        database.read(
            "SELECT at_us, direction, peer, on_behalf, opened, withheld, digest, request, answer"
                + " FROM disclosure ORDER BY id DESC LIMIT ?",
            row ->
                new DisclosureLogEntry(
                    Micros.toInstant(row.getLong(1)),
                    row.getString(2),
                    row.getString(3),
                    row.getString(4),
                    row.getInt(5),
                    row.getInt(6),
                    row.getString(7),
                    row.getBytes(8),
                    row.getBytes(9)),
            limit));
  }
}
