package hotline.node.own;

import hotline.flight.FlightAirspace;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.commitment.DeclaredVolumes;
import hotline.node.details.DeclaredVolumeStore.Commitments;
import hotline.node.details.ExchangeStore;
import hotline.node.service.message.HandoverNoteStore;
import hotline.node.store.NodeDatabase;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The database of data that stays out of the record: exact volumes, labels, the original input of
 * notices, and the disclosure log.
 */
public final class PrivateStore implements Closeable {
  public static final String FILE_NAME = "private.db";

  /** The tables that do not belong to a flight. Those that do are listed in {@link FlightData}. */
  private static final List<String> OTHER_TABLES_SQL =
      List.of(
          AppliedPlanStore.CREATE_PLAN_TABLE_SQL,
          DeclarationKeyStore.CREATE_TABLE_SQL,
          HandoverNoteStore.CREATE_TABLE_SQL,
          PrivateRecovery.CREATE_TABLE_SQL,
          ReviewedAreaStore.CREATE_TABLE_SQL);

  private final NodeDatabase database;
  private final PrivateRecovery recovery;

  private final OwnAirspaceStore ownAirspace;
  private final RouteRetention routeRetention;

  private final FlightRowCache<String> labelsByNotice;

  private final AircraftIdentifierStore aircraftIdentifiers;
  private final ExchangeStore exchanges;
  private final MoveRestrictionStore moveRestrictions;
  private final EnteredFlightStore enteredFlights;
  private final HandoverNoteStore handoverNotes;
  private final PilotInstructionStore pilotInstructions;
  private final FlightLifeStore lives;
  private final FlightChangeStore flightChanges;

  private final IntendedMeetingStore intendedMeetings;
  private final CopiedFlightStore copiedFlights;
  private final AtomicLong localShiftCount = new AtomicLong();

  private PrivateStore(PrivateRecovery recovery, Commitments commitments) throws IOException {
    this.recovery = recovery;
    database = recovery.database();
    PrivateMigration.run(database);
    exchanges = new ExchangeStore(database, commitments);
    ownAirspace = new OwnAirspaceStore(database, exchanges.declared());
    routeRetention = new RouteRetention(database, exchanges.declared(), this);
    aircraftIdentifiers = new AircraftIdentifierStore(database);

    moveRestrictions = new MoveRestrictionStore(database);
    enteredFlights = new EnteredFlightStore(database);
    handoverNotes = new HandoverNoteStore(database);
    pilotInstructions = new PilotInstructionStore(database);
    lives = new FlightLifeStore(database);
    flightChanges = new FlightChangeStore(database);

    intendedMeetings = new IntendedMeetingStore(database);
    copiedFlights = new CopiedFlightStore(database, this);
    labelsByNotice =
        new FlightRowCache<>(
            database,
            "SELECT entity, label FROM own_notice AS n WHERE version = (SELECT max(version)"
                + " FROM own_notice WHERE entity = n.entity AND label IS NOT NULL)",
            row -> row.getString(2));
  }

  /** Opens the database, creating, recovering or migrating it if necessary. */
  public static PrivateStore open(
      Path file, NodeDatabase.Opener opener, Commitments commitments, InstantSource clock)
      throws IOException {
    List<String> schema =
        Stream.of(ExchangeStore.SCHEMA_SQL, FlightData.schemaSql(), OTHER_TABLES_SQL)
            .flatMap(List::stream)
            .toList();
    var recovery = new PrivateRecovery(file, opener, schema, clock);
    try {
      return new PrivateStore(recovery, commitments);
    } catch (IOException | RuntimeException e) {
      recovery.database().close();
      throw e;
    }
  }

  public PrivateRecovery recovery() {
    return recovery;
  }

  /** Returns the part of the database that the code which talks to other parties may use. */
  public ExchangeStore exchanges() {
    return exchanges;
  }

  /**
   * Stores the volumes of one of this party's notices. Call this before submitting the notice.
   *
   * @param input the request as JSON, retained for this party's own reference
   */
  public synchronized void saveOwnNotice(
      NoticeRef notice, @Nullable String label, String input, FlightAirspace airspace)
      throws IOException {
    ownAirspace.save(notice, label, input, airspace);
    if (label != null) {
      labelsByNotice.put(notice.entity(), label);
    }
  }

  /**
   * Returns the store that records which of this party's flights have a locked level or time, and
   * how far each has already been moved.
   */
  public MoveRestrictionStore moveRestrictions() {
    return moveRestrictions;
  }

  /** Returns this party's flights as they were entered. */
  public EnteredFlightStore enteredFlights() {
    return enteredFlights;
  }

  public AreaPeriodStore areaPeriods() {
    return new AreaPeriodStore(database, enteredFlights);
  }

  /** Returns the store of the plan that is being applied. */
  public AppliedPlanStore appliedPlans() {
    return new AppliedPlanStore(database);
  }

  /** Returns the store of the idempotency keys of declarations. */
  public DeclarationKeyStore declarationKeys() {
    return new DeclarationKeyStore(database);
  }

  public PilotInstructionStore pilotInstructions() {
    return pilotInstructions;
  }

  public FlightLifeStore lives() {
    return lives;
  }

  public FlightChangeStore flightChanges() {
    return flightChanges;
  }

  /** Gives a recorded version of a broad flight another route within the same blocks. */
  public synchronized void replaceRoute(NoticeRef notice, String input, FlightAirspace airspace)
      throws IOException {
    ownAirspace.save(notice, label(notice.entity()).orElse(null), input, airspace);
    localShiftCount.incrementAndGet();
  }

  public HandoverNoteStore handoverNotes() {
    return handoverNotes;
  }

  /** Returns the spreadsheet rows from which this party's flights were declared. */
  public ImportedRowStore importedRows() {
    return new ImportedRowStore(database);
  }

  /** Returns the identifiers of this party's aircraft. */
  public AircraftIdentifierStore aircraftIdentifiers() {
    return aircraftIdentifiers;
  }

  /**
   * Returns the airspace of one of this party's notices, which may be {@link
   * FlightAirspace#UNKNOWN}.
   */
  public FlightAirspace ownAirspace(NoticeRef notice) throws IOException {
    // This may read the record, which must not happen under this object's lock.
    Optional<DeclaredVolumes> declared = exchanges.declared().find(notice);
    synchronized (this) {
      return declared.isEmpty() ? FlightAirspace.UNKNOWN : ownAirspace.find(notice, declared.get());
    }
  }

  /**
   * Sets how much later than in the stored version a broad flight is flown. {@link #ownAirspace}
   * then returns the shifted route with the same blocks, so nothing that leaves this node changes.
   * A move keeps the shift, whereas a retiming or any other amendment replaces it.
   *
   * <p>The caller checks {@link FlightAirspace#staysInBlocks}, to which it passes the difference
   * from {@link #localShiftUs}. The shift is durable when this method returns.
   */
  public synchronized void setLocalShift(NoticeRef notice, long shiftUs) throws IOException {
    ownAirspace.setLocalShift(notice, shiftUs);
    localShiftCount.incrementAndGet();
  }

  /** Returns the value of {@link #setLocalShift}, or 0. */
  public long localShiftUs(NoticeRef notice) throws IOException {
    return ownAirspace(notice).localShiftUs();
  }

  /** Returns a number that changes with every local shift, for callers that cache routes. */
  public long localShiftCount() {
    return localShiftCount.get();
  }

  public IntendedMeetingStore intendedMeetings() {
    return intendedMeetings;
  }

  public CopiedFlightStore copiedFlights() {
    return copiedFlights;
  }

  /** Deletes the data that is needed only while a flight can be flown. */
  public void retainWhileInUse(Predicate<EntityId> isInUse) throws IOException {
    for (FlightData kind : FlightData.values()) {
      if (kind.lifetime() instanceof FlightData.Lifetime.WhileInUse(var cleanUp)) {
        cleanUp.retain(this, isInUse);
      }
    }
  }

  public RouteRetention routeRetention() {
    return routeRetention;
  }

  synchronized void deleteRoutes(Set<EntityId> flights) throws IOException {
    recovery.discardCopy();
    ownAirspace.deleteRoutes(flights);
  }

  /** Stores the checksums of volumes that were read without one. */
  public void writeAdoptedChecksums() throws IOException {
    exchanges.writeAdoptedChecksums();
    ownAirspace.writeAdoptedChecksums();
  }

  /** Passes the labels of the latest flights to an action, the oldest first, without any I/O. */
  public synchronized void forEachRecentLabel(BiConsumer<EntityId, String> action) {
    labelsByNotice.forEachCached((flight, label) -> {
      if (!label.isEmpty()) {
        action.accept(flight, label);
      }
    });
  }

  /** Returns the private label of one of this party's notices. */
  public synchronized Optional<String> label(EntityId entity) {
    return labelsByNotice.find(entity).filter(label -> !label.isEmpty());
  }

  @Override
  public void close() throws IOException {
    database.close();
  }
}
