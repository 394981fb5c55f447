package hotline.console.notice;

import hotline.alarms.TitleNames;
import hotline.api.RefusedException;
import hotline.api.input.SortieText;
import hotline.api.query.ImportApi.ImportItem;
import hotline.api.view.Certainty;
import hotline.api.view.EnteredFlight;
import hotline.api.view.FlightViews;
import hotline.api.view.ImportViews.ItemDetails;
import hotline.api.view.NoticePreview;
import hotline.api.view.SpreadsheetViews.RowChange;
import hotline.api.view.SpreadsheetViews.SpreadsheetRow;
import hotline.console.notice.ImportRemark.Gravity;
import hotline.console.page.PageContext;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One line in the review of an import: an item with its conflicts and its remarks.
 *
 * @param index the position of the item on its page
 * @param isPreselected whether the item needs no attention, and so is ticked at first
 * @param conflicts the conflicts with other parties that this node can infer without asking them;
 *     null if they are not known
 * @param remarks all remarks, the gravest first
 */
public record ImportRow(
    int index,
    ImportItem item,
    ItemDetails details,
    boolean isPreselected,
    @Nullable List<FlightViews.Conflict> conflicts,
    List<ImportRemark> remarks) {
  /** A flight that starts within this time is remarked on. */
  private static final Duration SOON = Duration.ofMinutes(30);

  private static final int NAMED_FLIGHTS_MAX = 12;

  static ImportRow of(PageContext page, int index, ImportItem item, ItemDetails details) {
    List<ImportRemark> remarks = new ArrayList<>();
    if (details.needsAnswer()) {
      remarks.add(ImportRemark.of(Gravity.QUESTION, Sentence.of("review.needs-answer")));
    }
    for (Sentence fault : item.faults()) {
      ImportRemark error = ImportRemark.of(Gravity.ERROR, fault);
      // While a row waits for an answer, its errors only explain the question.
      remarks.add(details.needsAnswer() ? ImportRemark.of(Gravity.DETAIL, error.gist()) : error);
    }
    item.warnings().forEach(each -> remarks.add(ImportRemark.of(Gravity.WARNING, each)));
    details.cautions().forEach(each -> remarks.add(ImportRemark.of(Gravity.CAUTION, each)));
    SpreadsheetRow row = item.row();
    List<FlightViews.Conflict> conflicts =
        row == null ? previewItem(page, item, remarks) : readRow(item, row, remarks);
    boolean isPreselected = row == null ? remarks.isEmpty() : row.preselected();
    remarkOnStart(page, item, details).forEach(remarks::add);
    remarkOnMeetings(details.meetings()).forEach(remarks::add);
    if (item.declare() != null) {
      details.gaps().forEach(each -> remarks.add(ImportRemark.of(Gravity.CAUTION, each)));
    }
    if (lacksRate(details.route())) {
      remarks.add(ImportRemark.of(Gravity.NOTE, Sentence.of("review.no-rate")));
    }
    item.notes().stream()
        .filter(note -> !details.cautions().contains(note) && !details.gaps().contains(note))
        .flatMap(ImportRemark::ofNote)
        .forEach(remarks::add);
    return new ImportRow(
        index,
        item,
        details,
        isPreselected,
        page.hasUrgentProfile() ? null : conflicts,
        remarks.stream().distinct().sorted(Comparator.comparing(ImportRemark::gravity)).toList());
  }

  /** Adds the remarks on a row of a day plan or a flight plan, and returns its conflicts. */
  private static @Nullable List<FlightViews.Conflict> readRow(
      ImportItem item, SpreadsheetRow row, List<ImportRemark> remarks) {
    if (row.change() != RowChange.NEW && row.change() != RowChange.INVALID) {
      remarks.add(
          ImportRemark.of(
              row.change() == RowChange.UNCHANGED ? Gravity.SITUATION : Gravity.CHANGE,
              Sentence.displayNameOf("spreadsheet.change", row.change())));
    }
    describe(row.conflicts()).forEach(each -> remarks.add(ImportRemark.of(Gravity.DETAIL, each)));
    return item.faults().isEmpty() ? row.conflicts() : null;
  }

  /**
   * Adds a warning for everything that declaring an item of an airspace file would lead to, and
   * returns its conflicts.
   */
  private static @Nullable List<FlightViews.Conflict> previewItem(
      PageContext page, ImportItem item, List<ImportRemark> remarks) {
    if (item.declare() == null) {
      return null;
    }
    try {
      NoticePreview preview = page.api().noticePreviews().preview(item.declare());
      Stream.of(
              describe(preview.conflicts()),
              preview.crossings().stream().map(each -> Sentence.from(each.words())),
              preview.describeLevelsForImport().stream(),
              Stream.ofNullable(preview.broad()).flatMap(each -> each.brokenRules().stream()))
          .flatMap(each -> each)
          .forEach(each -> remarks.add(ImportRemark.of(Gravity.WARNING, each)));
      return preview.conflicts();
    } catch (RefusedException refused) {
      remarks.add(ImportRemark.of(Gravity.WARNING, refused.reply().sentence()));
      return null;
    }
  }

  private static Stream<Sentence> describe(List<FlightViews.Conflict> conflicts) {
    return naming(
        "import.meets",
        conflicts.stream()
            .map(each -> TitleNames.flightOf(each.otherParty(), each.otherReference()))
            .toList());
  }

  /** Returns a sentence that names the first few of some flights, or nothing if there are none. */
  private static Stream<Sentence> naming(String key, List<String> flights) {
    List<String> named = new ArrayList<>(flights.stream().limit(NAMED_FLIGHTS_MAX).toList());
    if (flights.size() > named.size()) {
      named.add("+" + (flights.size() - named.size()));
    }
    return flights.isEmpty() ? Stream.empty() : Stream.of(Sentence.of(key, named));
  }

  private static Stream<ImportRemark> remarkOnMeetings(@Nullable List<String> flights) {
    if (flights == null) {
      return Stream.empty();
    }
    Sentence counted = Sentence.of("review.meets-several", flights.size());
    return naming("review.meets", flights)
        .map(text ->
            new ImportRemark(Gravity.SITUATION, flights.size() == 1 ? text : counted, text, text));
  }

  private static Stream<ImportRemark> remarkOnStart(
      PageContext page, ImportItem item, ItemDetails details) {
    Instant start = item.from();
    if (item.declare() == null || start == null || start.isAfter(page.now().plus(SOON))) {
      return Stream.empty();
    }
    long minutes = Duration.between(page.now(), start).toMinutes();
    return Stream.of(
        ImportRemark.of(
            Gravity.SITUATION,
            start.isBefore(page.now())
                ? Sentence.of("review.begun")
                : Sentence.of(
                    details.route() == null ? "review.starts" : "review.leaves", minutes)));
  }

  /** Returns whether a sortie takes off, and does not say how fast it climbs. */
  private static boolean lacksRate(@Nullable EnteredFlight route) {
    if (route == null || route.sortie() == null) {
      return false;
    }
    SortieText text = SortieText.parse(List.of(route.where()));
    return text.rows().getFirst().find(SortieText.Item.TAKE_OFF).isPresent()
        && !text.options().containsKey(SortieText.Item.RATE);
  }

  /** Returns the call sign or the label, or else the item's place in its file. */
  public String name() {
    SpreadsheetRow row = item.row();
    return !item.label().isEmpty() ? item.label() : row == null ? "#" + item.number() : row.cell();
  }

  /** Returns whether ticking the item would send anything. */
  public boolean canBeTicked() {
    return item.declare() != null || item.end() != null;
  }

  /** Returns whether the item has no flight that could conflict, because it ends one or is idle. */
  public boolean hasNoFlight() {
    return item.faults().isEmpty() && (item.end() != null || item.from() == null);
  }

  /**
   * Returns the number of conflicts with other parties. It is an upper limit while the other
   * party's volumes are not known.
   */
  public String conflictCount() {
    if (conflicts == null || (conflicts.isEmpty() && !details.gaps().isEmpty())) {
      return "?";
    }
    boolean isExact = conflicts.stream().allMatch(each -> each.certainty() == Certainty.EXACT);
    return (isExact ? "" : "≤") + conflicts.size();
  }

  /** Returns the number of meetings with the party's own flights. */
  public String meetingCount() {
    return details.meetings() == null ? "?" : String.valueOf(details.meetings().size());
  }
}
