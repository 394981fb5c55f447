package hotline.console.notice;

import hotline.api.input.SortieSetting;
import hotline.api.query.ImportApi;
import hotline.api.query.ImportApi.DisplayedImport;
import hotline.api.query.ImportApi.ImportItem;
import hotline.api.query.ImportApi.ImportReview;
import hotline.api.view.BroadViews.FlightCounts;
import hotline.api.view.EnteredFlight;
import hotline.api.view.ImportViews.PlaceQuestion;
import hotline.api.view.SpreadsheetViews;
import hotline.api.view.SpreadsheetViews.ImportQuestion;
import hotline.api.view.SpreadsheetViews.RowChange;
import hotline.api.view.SpreadsheetViews.SpreadsheetSummary;
import hotline.console.map.MapDrawing;
import hotline.console.map.Outlines;
import hotline.console.notice.ImportRemark.Gravity;
import hotline.console.page.Html;
import hotline.console.page.PageContext;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One page of an import's review, as a table with one line for each item. It decides where each
 * question and remark appears, so that none is repeated. An instance is used for a single request.
 */
public final class ImportTable {
  private static final int SHARED_REMARKS_MAX = 4;

  /** Each question has two fields, and a form has room for 256. */
  private static final int PLACE_QUESTIONS_MAX = 60;

  /** A remark that is said once above the table, and the rows to which it applies. */
  public record SharedRemark(ImportRemark remark, List<ImportRow> rows) {
    public Sentence describe() {
      return remark.sharedBy(Sentence.of("review.flights", rows.size()));
    }
  }

  /** The numbers of ticked rows that declare an exact flight, declare a broad one, or end one. */
  public record Counts(int exact, int broad, int ends) {
    public static Counts of(List<ImportRow> rows) {
      FlightCounts flights = ImportItem.countFlights(rows.stream().map(ImportRow::item).toList());
      return new Counts(
          flights.exact(), flights.broad(), rows.size() - flights.exact() - flights.broad());
    }

    /** Returns the label of the button. {@code import-counts.js} chooses it in the same way. */
    public Sentence describeAction() {
      int total = exact + broad + ends;
      return ends > 0
          ? Sentence.of(total == 1 ? "script.import.send.one" : "script.import.send", total)
          : Sentence.of(total == 1 ? "script.import.declare.one" : "script.import.declare", total);
    }
  }

  private final PageContext page;
  private final DisplayedImport shown;
  private final List<ImportRow> rows;
  private final List<SharedRemark> shared;
  private final Map<Integer, List<PlaceQuestion>> questionsByRow = new HashMap<>();
  private final Set<String> settingsAskedInRows = new HashSet<>();

  ImportTable(PageContext page, DisplayedImport shown) {
    this.page = page;
    this.shown = shown;
    List<ImportItem> items = shown.review().items();
    Stream<ImportRow> unsorted =
        IntStream.range(0, items.size())
            .mapToObj(i -> ImportRow.of(page, i, items.get(i), shown.details().get(i)));
    // The node sorts a plan across all its pages. An airspace file is sorted within the page.
    rows =
        (listsFlights()
                ? unsorted
                : unsorted.sorted(
                    Comparator.comparing((ImportRow row) -> row.item().faults().isEmpty())
                        .thenComparing(
                            row -> Objects.requireNonNullElse(row.item().from(), Instant.MAX))))
            .toList();
    shared = findSharedRemarks(rows);
    for (ImportRow row : rows) {
      List<PlaceQuestion> asked = new ArrayList<>();
      for (PlaceQuestion each : row.details().questions()) {
        if (settingsAskedInRows.size() < PLACE_QUESTIONS_MAX
            && settingsAskedInRows.add(each.setting())) {
          asked.add(each);
        }
      }
      questionsByRow.put(row.index(), asked);
    }
  }

  /** Returns the gravest remarks that several rows, and over a third of all, have in common. */
  private static List<SharedRemark> findSharedRemarks(List<ImportRow> rows) {
    Map<Sentence, SharedRemark> byGist = new LinkedHashMap<>();
    for (ImportRow row : rows) {
      Set<Sentence> counted = new HashSet<>();
      for (ImportRemark each : row.remarks()) {
        if (each.gravity().canBeShared() && counted.add(each.gist())) {
          byGist
              .computeIfAbsent(each.gist(), _ -> new SharedRemark(each, new ArrayList<>()))
              .rows
              .add(row);
        }
      }
    }
    return byGist.values().stream()
        .filter(each -> each.rows.size() > Math.max(1, rows.size() / 3))
        .sorted(Comparator.comparing(each -> each.remark.gravity()))
        .limit(SHARED_REMARKS_MAX)
        .toList();
  }

  public ImportReview review() {
    return shown.review();
  }

  /** Returns the cells of a spreadsheet's rows on this page. */
  public List<SpreadsheetViews.DisplayedTable> cells() {
    return shown.tables();
  }

  public List<ImportRow> rows() {
    return rows;
  }

  public List<SharedRemark> sharedRemarks() {
    return shared;
  }

  /** Returns whether the file is a day plan or a flight plan, rather than an airspace file. */
  public boolean listsFlights() {
    return review().spreadsheet() != null;
  }

  public boolean isSpreadsheet() {
    return listsFlights() && !SortieSetting.appliesTo(review().format());
  }

  private Stream<SpreadsheetSummary> summary() {
    return Stream.ofNullable(review().spreadsheet());
  }

  /**
   * Returns the remark that a row shows. A note that is said above the table gives way to the next
   * remark, but a row that needs attention always says so.
   */
  public Optional<ImportRemark> remarkOf(ImportRow row) {
    List<ImportRemark> remarks =
        row.remarks().stream().filter(each -> each.gravity() != Gravity.DETAIL).toList();
    Optional<ImportRemark> own =
        remarks.stream().filter(it -> it.gravity() == Gravity.ERROR || !isShared(it)).findFirst();
    if (remarks.isEmpty()
        || !remarks.getFirst().gravity().needsAttention()
        || own.filter(each -> each.gravity().needsAttention()).isPresent()) {
      return own;
    }
    ImportRemark gravest = remarks.getFirst();
    return Optional.of(
        new ImportRemark(
            gravest.gravity(), Sentence.of("review.see-above"), gravest.text(), gravest.gist()));
  }

  private boolean isShared(ImportRemark remark) {
    return shared.stream().anyMatch(each -> each.remark.gist().equals(remark.gist()));
  }

  /** Returns the questions that are asked in a row. Each is asked in the first row that has it. */
  public List<PlaceQuestion> questionsIn(ImportRow row) {
    return questionsByRow.getOrDefault(row.index(), List.of());
  }

  /** Returns the questions that concern the whole file, and are asked above the table. */
  public List<ImportQuestion> fileQuestions() {
    return summary()
        .flatMap(sheet -> sheet.questions().stream())
        .filter(each -> !SortieSetting.canBeRemembered(each.setting()))
        .toList();
  }

  public List<SpreadsheetViews.UnreadColumn> unreadColumns() {
    return summary().flatMap(sheet -> ImportPage.undismissedColumns(sheet).stream()).toList();
  }

  /** Returns the remarks on this page that the officer has yet to accept, by their digests. */
  public Map<String, String> unknownRemarks() {
    Map<String, String> remarks = new LinkedHashMap<>();
    for (ImportRow row : rows) {
      List<Object> addresses =
          row.remarks().stream()
              .filter(each -> each.gist().key().equals(SpreadsheetViews.UNKNOWN_REMARK_KEY))
              .map(each -> each.text().values().getFirst())
              .toList();
      for (Sentence note : row.item().notes()) {
        if (note.key().equals(SpreadsheetViews.REMARK_KEY)
            && addresses.contains(note.values().getFirst())
            && remarks.size() < SpreadsheetViews.ROWS_PER_PAGE) {
          String text = note.values().getLast().toString();
          remarks.putIfAbsent(SpreadsheetViews.digestOf(text), text);
        }
      }
    }
    return remarks;
  }

  /** Returns whether a question about the whole sheet must be answered before any row is read. */
  public boolean isBlocked() {
    return isSpreadsheet() && !fileQuestions().isEmpty() && !hasChoice();
  }

  /** Returns whether there is anything to tick. */
  public boolean hasChoice() {
    return rows.stream().anyMatch(ImportRow::canBeTicked) || !keysOnOtherPages().isEmpty();
  }

  /** Returns the notes on the whole file. */
  public List<Sentence> fileNotes() {
    return listsFlights() || encoding().isEmpty()
        ? summary().flatMap(sheet -> sheet.notes().stream()).toList()
        : List.of(Sentence.of("import.code-page", encoding()));
  }

  /** Returns the encoding that was chosen for the file, or the empty string if it needed none. */
  public String encoding() {
    return ImportPage.settingOf(review(), ImportApi.ENCODING_SETTING_NAME);
  }

  public boolean asksForEncoding() {
    return fileQuestions().stream()
        .anyMatch(it -> it.setting().equals(ImportApi.ENCODING_SETTING_NAME));
  }

  /** Returns whether a flight of the file is declared already. */
  public boolean isPartlySent() {
    return !page.submittedValue("said").isEmpty()
        || summary()
            .flatMap(sheet -> sheet.counts().stream())
            .anyMatch(each -> each.change() == RowChange.UNCHANGED && each.count() > 0);
  }

  /** Says how many items the file has of each kind, and how many on this page need the officer. */
  public Sentence describeCounts() {
    long waiting = rows.stream().filter(row -> row.details().needsAnswer()).count();
    long unticked = rows.stream().filter(row -> row.canBeTicked() && !row.isPreselected()).count();
    List<Sentence> parts = new ArrayList<>();
    if (!listsFlights()) {
      parts.add(Sentence.of("import.summary", review().format(), review().count(), rows.size()));
    }
    for (SpreadsheetViews.RowCount each : summary().flatMap(it -> it.counts().stream()).toList()) {
      long count = each.count() - (each.change() == RowChange.INVALID ? waiting : 0);
      if (count > 0) {
        Sentence change = Sentence.displayNameOf("spreadsheet.change", each.change());
        parts.add(Sentence.join(": ", List.of(change, count)));
      }
    }
    parts.add(waiting == 0 ? Sentence.EMPTY : Sentence.of("review.count.waiting", waiting));
    parts.add(unticked == 0 ? Sentence.EMPTY : Sentence.of("review.count.warned", unticked));
    return Sentence.join(" · ", parts);
  }

  public Counts countPreselected() {
    return Counts.of(rows.stream().filter(ImportRow::isPreselected).toList());
  }

  /** Returns the keys of the preselected rows that this page does not show. */
  public List<String> keysOnOtherPages() {
    Set<String> here = new HashSet<>(review().items().stream().map(ImportItem::key).toList());
    return summary()
        .flatMap(sheet -> sheet.preselected().stream())
        .filter(key -> !here.contains(key))
        .toList();
  }

  /** Counts the rows that {@link #keysOnOtherPages} returns. */
  public Counts countOnOtherPages() {
    FlightCounts all = summary().findAny().orElseThrow().flights();
    Counts here = countPreselected();
    int exact = all.exact() - here.exact();
    int broad = all.broad() - here.broad();
    return new Counts(exact, broad, keysOnOtherPages().size() - exact - broad);
  }

  /** Says what the other parties can learn of the file's flights. */
  public Sentence describeDisclosure() {
    Counts offered = Counts.of(rows.stream().filter(ImportRow::canBeTicked).toList());
    List<String> others = BroadText.otherParties(page);
    if (offered.exact() == 0 && offered.broad() > 0) {
      return Sentence.of("review.learns.broad");
    }
    return others.size() == 1
        ? Sentence.of("review.learns.exact", others.getFirst())
        : Sentence.of("review.learn.exact");
  }

  /** Returns the legend of the conflicts with other parties. */
  public Sentence describeOthers() {
    List<String> others = BroadText.otherParties(page);
    return others.size() == 1
        ? Sentence.of("review.with", others.getFirst())
        : Sentence.of("review.with-others");
  }

  /** Returns the outlines of a row: its route or its areas, followed by its orbits. */
  public static List<List<Long>> outlinesOf(ImportRow row) {
    EnteredFlight route = row.details().route();
    Stream<List<Long>> orbits =
        route == null || route.sortie() == null
            ? Stream.empty()
            : Outlines.of(route.sortie().stays()).stream().distinct();
    return Stream.concat(row.item().outlines().stream(), orbits)
        .filter(each -> !each.isEmpty())
        .toList();
  }

  /** Returns a map with the {@linkplain #outlinesOf outlines} of all rows, in their order. */
  public Html renderMap() {
    List<Map.Entry<String, List<Long>>> outlines = new ArrayList<>();
    for (ImportRow row : rows) {
      List<List<Long>> own = outlinesOf(row);
      for (int i = 0; i < own.size(); i++) {
        outlines.add(Map.entry(i == 0 ? row.name() : "", own.get(i)));
      }
    }
    return MapDrawing.ofOutlines(page, outlines).pane();
  }

  /** Returns the address of the next page, or empty on the last one. */
  public Optional<String> nextUrl() {
    return Optional.ofNullable(review().next())
        .map(next ->
            page.submittedValue("aside").isEmpty()
                ? ImportPage.itemListUrl(review().file(), page.submittedValue("find"), next)
                : ImportPage.setAsideListUrl(review().file(), next));
  }

  /** Returns whether this page omits items before its first, or those that do not match a text. */
  public boolean isNarrowed() {
    return !page.submittedValue("find").isEmpty()
        || !Set.of("", "1").contains(page.submittedValue("first"));
  }
}
