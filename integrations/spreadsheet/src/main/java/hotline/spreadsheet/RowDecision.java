package hotline.spreadsheet;

import hotline.airspace.typed.InputReader;
import hotline.api.request.NoticeRequest;
import hotline.api.view.ImportViews.PlaceQuestion;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PlanViews;
import hotline.api.view.SpreadsheetViews.RowChange;
import hotline.text.Sentence;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The action that an import proposes for one row, or for a declared flight that is missing from the
 * sheet, together with its errors, warnings and notes.
 */
public final class RowDecision {
  final int line;
  final String cell;
  final String ref;
  final String label;
  final @Nullable DeclaredFlight flight;
  final List<Sentence> faults = new ArrayList<>();
  final List<Sentence> warnings = new ArrayList<>();
  final List<Sentence> notes = new ArrayList<>();

  /** The warnings about cells that were not read or cannot be trusted. */
  final List<Sentence> doubts;

  RowChange outcome = RowChange.NEW;

  /** The further aircraft of a formation, or null if the file names none. */
  @Nullable List<String> members;

  /** The request for a new flight, if it says more than the row; otherwise null. */
  NoticeRequest.@Nullable Declare prepared;

  /** The cells of a sheet's row, or null if the decision has another source. */
  @Nullable RowCells cells;

  /** Whether the item waits for an answer that its source knows of. */
  boolean needsAnswer;

  List<PlaceQuestion> questions = List.of();

  /** The {@linkplain FlightRow#sheet sheet} to which the row belongs, or null if it has none. */
  @Nullable String sheet;

  private final @Nullable FlightRow row;
  private final String content;

  /**
   * Whether the request declares the flight broadly, or null if it makes no choice. A sheet never
   * makes a broad flight exact, even after the flight has ended.
   */
  private final @Nullable Boolean broad;

  RowDecision(
      RowReader source, @Nullable DeclaredFlight flight, @Nullable Boolean newFlightsAreBroad) {
    RowDisclosure stated = source.disclosure;
    if (stated.saysBroad() || (flight != null && flight.isBroad())) {
      broad = true;
    } else if (flight == null || flight.hasEnded()) {
      broad = stated.isBroad() == null ? newFlightsAreBroad : stated.isBroad();
    } else {
      broad = null;
    }
    line = source.row.number();
    cell = source.address("ref");
    ref = source.ref;
    label = source.label;
    row = source.flight;
    content = source.content;
    this.flight = flight;
    cells = source.cells;
    questions = source.questions;
    needsAnswer = !questions.isEmpty();
    faults.addAll(source.faults);
    doubts = source.cells.doubts;
    warnings.addAll(doubts);
    warnings.addAll(source.warnings);
    notes.addAll(source.notes);
    if (isBroad() && Boolean.FALSE.equals(stated.isBroad())) {
      notes.add(Sentence.of("broad.import.stays"));
    } else if (!isBroad() && !source.cancelled) {
      stated.doubtAboutExact(Boolean.TRUE.equals(newFlightsAreBroad)).ifPresent(warnings::add);
    }
  }

  RowDecision(DeclaredFlight missing) {
    broad = null;
    line = 0;
    doubts = List.of();
    cell = missing.reference();
    ref = missing.ref();
    label = missing.label();
    row = missing.imported();
    content = row == null ? "" : row.content();
    flight = missing;
    outcome = RowChange.MISSING;
    warnings.add(Sentence.of("spreadsheet.row-missing"));
  }

  /**
   * Creates the decision for a message or a path of a planning program.
   *
   * @param row the flight as it is to be, or as it is if the message ends it
   */
  RowDecision(
      ListedSortie source,
      @Nullable FlightRow row,
      @Nullable DeclaredFlight flight,
      @Nullable Boolean newFlightsAreBroad) {
    if (flight != null && flight.isBroad()) {
      broad = true;
    } else {
      broad = (flight == null || flight.hasEnded()) ? newFlightsAreBroad : null;
    }
    line = source.line();
    cell = source.cell();
    ref = row == null ? "" : row.ref();
    label = source.label();
    this.row = row;
    content = row == null ? "" : row.content();
    this.flight = flight;
    doubts = List.of();
    questions = source.questions();
    needsAnswer = source.needsAnswer();
    faults.addAll(source.faults());
  }

  /** Returns whether a row describes a flight as it is or as it was imported, and notes which. */
  boolean isUnchanged(FlightRow row, DeclaredFlight flight, InputReader input) {
    Instant now = Instant.ofEpochMilli(input.nowUs() / 1_000);
    if (flight.current(input).filter(each -> each.content().equals(row.content())).isPresent()
        && !flight.queued()) {
      warnings.retainAll(doubts);
      return true;
    }
    if (flight.imported() == null
        || !flight.imported().content().equals(row.content())
        || (flight.hasEnded() && row.end().isAfter(now))) {
      return false;
    }
    if (flight.amendedByHand()) {
      warnings.add(Sentence.of("spreadsheet.amended-by-hand", flight.reference()));
    } else if (flight.wasMoved()) {
      warnings.add(Sentence.of("spreadsheet.moved", describeMove(flight)));
    }
    if (flight.queued()) {
      warnings.add(Sentence.of("reply.queued"));
    }
    return true;
  }

  static Sentence describeMove(DeclaredFlight flight) {
    return PlanViews.describeMove(flight.movedFeet(), flight.movedSeconds());
  }

  /** Decides to amend a flight. */
  void amend(DeclaredFlight flight, InputReader input) {
    outcome = RowChange.CHANGED;
    // The amendment needs a warning if it overwrites manually entered volumes, or changes the
    // call sign, which suggests that two sheets use the same ref.
    (flight.label().equals(label) && !flight.amendedByHand() && !flight.isEnclosedByItsRow(input)
            ? notes
            : warnings)
        .add(Sentence.of("import.amends", flight.reference(), flight.label()));
    if (flight.wasMoved()) {
      warnings.add(Sentence.of("spreadsheet.replaces-move", describeMove(flight)));
    }
  }

  public RowChange change() {
    return faults.isEmpty() ? outcome : RowChange.INVALID;
  }

  public @Nullable FlightRow row() {
    return row;
  }

  /** Returns the row to store with the flight that this decision declares or amends. */
  public FlightRow rowToSave() {
    return Objects.requireNonNull(row).inSheet(sheet);
  }

  public String cell() {
    return cell;
  }

  /** Returns the call sign or, if there is none, the cell. */
  public String name() {
    return label.isEmpty() ? cell : label;
  }

  /** Returns the id of the declared flight with which the row is paired, or null. */
  public @Nullable String entity() {
    return flight == null ? null : flight.entity();
  }

  /** Returns the start of the flight, or null if it could not be read. */
  @Nullable Instant start() {
    return row != null ? row.start() : cells == null ? null : cells.start;
  }

  boolean isBroad() {
    return Boolean.TRUE.equals(broad);
  }

  /** Returns whether carrying out this decision declares or amends a flight. */
  public boolean declaresFlight() {
    return row != null && (change() == RowChange.NEW || change() == RowChange.CHANGED);
  }

  boolean isPreselected() {
    return faults.isEmpty() && warnings.isEmpty() && outcome != RowChange.UNCHANGED;
  }

  /**
   * Returns the key by which the officer selects this decision. The part before the dot identifies
   * the row and its content. The part after it identifies the version of the flight that the row
   * would replace.
   */
  public String key() {
    String target = flight == null ? "" : flight.entity() + flight.version();
    return digest(cell + ref + label + content + (members == null ? "" : members))
        + "."
        + digest(broad == null ? target : target + broad);
  }

  static String digest(String text) {
    UUID hash = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
    return Long.toUnsignedString(hash.getLeastSignificantBits(), 36);
  }

  /** Returns the request that carries out the decision, or empty if there is nothing to do. */
  public Optional<NoticeRequest> request(InputReader input) {
    return switch (change()) {
      case NEW ->
          Optional.ofNullable(row)
              .map(each -> prepared == null ? each.toRequest(input, null) : prepared)
              .map(each -> each.toBuilder().broad(broad).members(members).build());
      case CHANGED ->
          Optional.ofNullable(row)
              .map(each ->
                  each.toRequest(input, flight).toBuilder().broad(broad).members(members).build());
      case CANCELLED, MISSING ->
          Optional.ofNullable(flight)
              .map(f -> new NoticeRequest.ChangeState(f.entity(), NoticeStatus.ENDED, f.version()));
      case UNCHANGED, INVALID -> Optional.empty();
    };
  }
}
