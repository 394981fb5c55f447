package hotline.node.own;

import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.planner.Displacement;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists everything that a node knows privately about one of its party's flights. The schema of
 * {@code private.db}, the clean-up, {@code notice save} and {@code notice load}, and a change of
 * host are all derived from this list.
 *
 * <p>To add a kind, add a constant with its tables, its {@link Lifetime} and its {@link Transfer},
 * and add the text {@code private-data.CODE}, which names it to an officer. The codes and the
 * copied values are stored in files, so those that have been released must remain readable.
 *
 * <p>The declared volumes are not listed, because they belong to the exchange with other parties.
 */
public enum FlightData {
  /** The label, and the request that created each version. Each copy has its own request. */
  LABEL(
      List.of(OwnAirspaceStore.CREATE_NOTICE_TABLE_SQL),
      Lifetime.PERMANENT,
      Transfer.inDeclaration((store, flight) -> store.label(flight.entity()).isPresent())),

  /** The route of a broad flight, with its local shift. */
  ROUTE(
      OwnAirspaceStore.ROUTE_SCHEMA_SQL,
      Lifetime.AS_ROUTE,
      Transfer.inDeclaration(
          (store, flight) -> store.ownAirspace(flight).privateRoute().isPresent())),

  /** The legs of a sortie. */
  LEGS(
      List.of(SortieStore.CREATE_TABLE_SQL),
      Lifetime.AS_ROUTE,
      Transfer.inDeclaration(
          (store, flight) -> store.ownAirspace(flight).flown().sortie() != null)),

  /** The identifiers of the aircraft, and the members of a formation. */
  AIRCRAFT(
      List.of(
          AircraftIdentifierStore.CREATE_TABLE_SQL,
          AircraftIdentifierStore.CREATE_MEMBERS_TABLE_SQL),
      Lifetime.PERMANENT,
      Transfer.copied(
          (store, flight) -> store.aircraftIdentifiers().export(flight.entity()),
          (store, flight, value) -> store.aircraftIdentifiers().restore(flight.entity(), value))),

  /** Whether the level and the time are locked against moves. */
  LOCKS(
      List.of(MoveRestrictionStore.CREATE_TABLE_SQL),
      Lifetime.PERMANENT,
      Transfer.copied(
          (store, flight) -> store.moveRestrictions().export(flight.entity()),
          (store, flight, value) -> store.moveRestrictions().restore(flight.entity(), value))),

  /** Whether the places of the stays are locked against moves. */
  STAY_LOCK(
      List.of(MoveRestrictionStore.CREATE_STAY_TABLE_SQL),
      Lifetime.PERMANENT,
      Transfer.copied(
          (store, flight) ->
              Optional.of("locked")
                  .filter(_ -> store.moveRestrictions().areStaysLocked(flight.entity())),
          (store, flight, _) -> store.moveRestrictions().setStaysLocked(flight.entity(), true))),

  /** Whether the flight is a published reservation, and whether the planner may move it. */
  SOURCE(
      List.of(EnteredFlightStore.CREATE_TABLE_SQL),
      Lifetime.PERMANENT,
      Transfer.copied(
          (store, flight) -> store.enteredFlights().exportSource(flight),
          (store, flight, value) -> store.enteredFlights().restoreSource(flight.entity(), value))),

  /** The imported area of which the flight is a period. Its request contains the outline. */
  AREA_PERIOD(
      AreaPeriodStore.SCHEMA_SQL,
      Lifetime.AS_ROUTE,
      Transfer.copied(
          (store, flight) -> store.areaPeriods().export(flight.entity()),
          (store, flight, value) -> store.areaPeriods().restore(flight, value))),

  /** How far the flight has been moved, which follows from the requests of its versions. */
  MOVES(
      List.of(),
      Lifetime.PERMANENT,
      Transfer.leftBehind((store, flight) ->
          !store.moveRestrictions().totalDisplacement(flight).equals(Displacement.NONE))),

  /** The facts of the flight's life. This kind carries an accepted wait or take-off. */
  TAKE_OFF(
      List.of(FlightLifeStore.CREATE_TABLE_SQL),
      Lifetime.whileInUse((store, isInUse) -> store.lives().retain(isInUse)),
      Transfer.copied(
          (store, flight) -> store.lives().exportOption(flight),
          (store, flight, value) -> store.lives().restoreOption(flight, value))),

  /** Whether and when the flight has taken off, which is stored with {@link #TAKE_OFF}. */
  TAKE_OFF_TIME(
      List.of(),
      Lifetime.PERMANENT,
      Transfer.copied(
          (store, flight) -> store.lives().exportReport(flight.entity()),
          (store, flight, value) -> store.lives().restoreReport(flight.entity(), value))),

  /**
   * The changes in flight that the pilot or the record has yet to receive. The legs hold the rest.
   */
  OPEN_CHANGES(
      List.of(FlightChangeStore.CREATE_TABLE_SQL),
      Lifetime.whileInUse((store, isInUse) -> store.flightChanges().retain(isInUse)),
      Transfer.leftBehind((store, flight) -> store.flightChanges().isOpen(flight))),

  /** The flights that this one is meant to meet. */
  MEETINGS(
      List.of(IntendedMeetingStore.CREATE_TABLE_SQL),
      Lifetime.whileInUse((store, isInUse) -> store.intendedMeetings().deleteUnless(isInUse)),
      Transfer.copied(
          (store, flight) -> store.intendedMeetings().export(flight.entity()),
          (store, flight, value) ->
              store.intendedMeetings().restore(flight.entity(), value, store.copiedFlights()))),

  /** What the pilot has been told. It refers to the versions and keep-outs of one line. */
  PILOT_INSTRUCTIONS(
      List.of(
          PilotInstructionStore.CREATE_AMENDMENT_TABLE_SQL,
          PilotInstructionStore.CREATE_KEEP_OUT_TABLE_SQL),
      Lifetime.whileInUse((store, isInUse) -> store.pilotInstructions().retain(isInUse)),
      Transfer.leftBehind((store, flight) -> store.pilotInstructions().isUntold(flight))),

  /** The other moves of a plan on which this flight's move depends. */
  DEPENDENT_MOVES(
      List.of(AppliedPlanStore.CREATE_PAIR_TABLE_SQL),
      Lifetime.whileInUse((store, isInUse) -> store.appliedPlans().retain(isInUse)),
      Transfer.leftBehind((store, flight) -> store.appliedPlans().concerns(flight.entity()))),

  /** The spreadsheet row from which the flight was declared, which contains its route. */
  IMPORTED_ROW(
      List.of(ImportedRowStore.CREATE_TABLE_SQL),
      Lifetime.AS_ROUTE,
      Transfer.leftBehind((store, flight) -> store.importedRows().hasRow(flight.entity()))),

  /** The flight of which this one is a copy. It concerns only the transfer that has created it. */
  ORIGIN(CopiedFlightStore.SCHEMA_SQL, Lifetime.PERMANENT, Transfer.leftBehind((_, _) -> false));

  /** How long a kind of data is stored. */
  sealed interface Lifetime {
    /** The data stays as long as the record. */
    Lifetime PERMANENT = new Permanent();

    /**
     * {@link RouteRetention} deletes the data of a broad flight after {@code keep-private}. Each
     * table needs a column {@code entity}.
     */
    Lifetime AS_ROUTE = new AsRoute();

    /** The data is deleted once the flight can no longer be flown. */
    static Lifetime whileInUse(CleanUp cleanUp) {
      return new WhileInUse(cleanUp);
    }

    record Permanent() implements Lifetime {}

    record AsRoute() implements Lifetime {}

    record WhileInUse(CleanUp cleanUp) implements Lifetime {}
  }

  /** Deletes one kind of data of all flights that are not in use. */
  interface CleanUp {
    void retain(PrivateStore store, Predicate<EntityId> isInUse) throws IOException;
  }

  /**
   * How a kind of data reaches the copy of a flight on another line.
   *
   * @param exporter returns the flight's value, or empty if it has none
   * @param restorer returns whether the copy has the data afterwards
   */
  record Transfer(Exporter exporter, Restorer restorer) {
    /** The data is part of the request that declares the copy, so it is only checked afterwards. */
    static Transfer inDeclaration(Presence presence) {
      return new Transfer(presence.asExporter(), (store, copy, _) -> presence.test(store, copy));
    }

    /** The data is exported as text. The writer throws an unchecked exception for invalid text. */
    static Transfer copied(Exporter exporter, Writer writer) {
      return new Transfer(
          exporter,
          (store, copy, value) -> {
            writer.write(store, copy, value);
            return true;
          });
    }

    /** The data cannot be carried, so it is named to the officer if the flight has it. */
    static Transfer leftBehind(Presence presence) {
      return new Transfer(presence.asExporter(), (_, _, _) -> false);
    }
  }

  interface Presence {
    boolean test(PrivateStore store, NoticeRef flight) throws IOException;

    default Exporter asExporter() {
      return (store, flight) -> test(store, flight) ? Optional.of("") : Optional.empty();
    }
  }

  interface Exporter {
    Optional<String> export(PrivateStore store, NoticeRef flight) throws IOException;
  }

  interface Writer {
    void write(PrivateStore store, NoticeRef copy, String value) throws IOException;
  }

  interface Restorer {
    boolean restore(PrivateStore store, NoticeRef copy, String value) throws IOException;
  }

  private static final Pattern TABLE_NAME = Pattern.compile("CREATE TABLE IF NOT EXISTS (\\w+)");

  @SuppressWarnings("ImmutableEnumChecker")
  private final List<String> schemaSql;

  @SuppressWarnings("ImmutableEnumChecker")
  private final Lifetime lifetime;

  @SuppressWarnings("ImmutableEnumChecker")
  private final Transfer transfer;

  FlightData(List<String> schemaSql, Lifetime lifetime, Transfer transfer) {
    this.schemaSql = schemaSql;
    this.lifetime = lifetime;
    this.transfer = transfer;
  }

  /** Returns the name of this kind in files and in the API. */
  public String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  static Optional<FlightData> ofCode(String code) {
    // Releases up to 0.11.0 stored another code for the row of a broad flight.
    return code.equals("private-row")
        ? Optional.of(IMPORTED_ROW)
        : Arrays.stream(values()).filter(each -> each.code().equals(code)).findFirst();
  }

  /** Names a kind to an officer. A kind of a later release is named by its code. */
  public static Sentence describe(String code) {
    return ofCode(code)
        .map(kind -> Sentence.of("private-data." + kind.code()))
        .orElseGet(() -> Sentence.of("private-data.unknown", code));
  }

  /** Names several kinds to an officer. */
  public static Sentence describe(List<String> codes) {
    return Sentence.join(", ", codes.stream().map(FlightData::describe).toList());
  }

  static List<String> schemaSql() {
    return Arrays.stream(values()).flatMap(each -> each.schemaSql.stream()).toList();
  }

  Stream<String> tables() {
    return schemaSql.stream().flatMap(FlightData::tablesIn);
  }

  static Stream<String> tablesIn(String sql) {
    return TABLE_NAME.matcher(sql).results().map(match -> match.group(1));
  }

  Lifetime lifetime() {
    return lifetime;
  }

  Transfer transfer() {
    return transfer;
  }
}
