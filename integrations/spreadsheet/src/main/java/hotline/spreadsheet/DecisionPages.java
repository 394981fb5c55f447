package hotline.spreadsheet;

import hotline.airspace.Circle;
import hotline.airspace.Outline;
import hotline.airspace.Position;
import hotline.api.RefusedException;
import hotline.api.query.ImportApi;
import hotline.api.query.ImportApi.DisplayedImport;
import hotline.api.query.ImportApi.ImportItem;
import hotline.api.query.ImportApi.ImportQuery;
import hotline.api.query.ImportApi.ImportReview;
import hotline.api.query.ImportApi.ImportSetting;
import hotline.api.request.NoticeRequest;
import hotline.api.view.BroadViews.FlightCounts;
import hotline.api.view.EnteredFlight;
import hotline.api.view.FlightViews;
import hotline.api.view.ImportViews.ItemDetails;
import hotline.api.view.NoticePreview;
import hotline.api.view.SpreadsheetViews;
import hotline.api.view.SpreadsheetViews.ImportQuestion;
import hotline.api.view.SpreadsheetViews.RowChange;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Presents the decisions of an import in pages, with the conflicts that each would have. */
final class DecisionPages {
  /** What a review says about the whole file. */
  record FileFacts(
      String format,
      List<String> headings,
      List<ImportSetting> settings,
      List<ImportQuestion> questions,
      List<Sentence> notes,
      List<SpreadsheetViews.UnreadColumn> unread) {}

  private final List<RowDecision> decisions;
  private final SpreadsheetReview.Environment line;

  DecisionPages(List<RowDecision> decisions, SpreadsheetReview.Environment line) {
    this.decisions = decisions;
    this.line = line;
  }

  /** An item, and those of its notes that concern its safety or the terms. */
  private record Checked(ImportItem item, List<Sentence> cautions) {}

  /**
   * Returns one page, in the order of the file.
   *
   * @param remarksAt the remarks that the file has on the decision with a given index
   */
  ImportReview page(ImportQuery query, FileFacts file, IntFunction<List<Sentence>> remarksAt) {
    List<Integer> order = IntStream.range(0, decisions.size()).boxed().toList();
    return page(query, file, remarksAt, order, _ -> {});
  }

  /** Returns one page for the console, in the order that {@link ImportApi#displayImport} gives. */
  DisplayedImport display(
      ImportQuery query, FileFacts file, IntFunction<List<Sentence>> remarksAt) {
    List<Boolean> waits = decisions.stream().map(each -> needsAnswer(each, file)).toList();
    List<Integer> order =
        IntStream.range(0, decisions.size())
            .boxed()
            .sorted(
                Comparator.comparing((Integer i) -> !waits.get(i))
                    .thenComparing(i -> decisions.get(i).faults.isEmpty())
                    .thenComparing(
                        i -> Objects.requireNonNullElse(decisions.get(i).start(), Instant.MAX)))
            .toList();
    List<ItemDetails> details = new ArrayList<>();
    Consumer<Checked> addDetails =
        checked -> {
          int index = checked.item.number() - 1;
          details.add(detailsOf(decisions.get(index), waits.get(index), checked.cautions));
        };
    return new DisplayedImport(page(query, file, remarksAt, order, addDetails), details, List.of());
  }

  private static boolean needsAnswer(RowDecision decision, FileFacts file) {
    return decision.needsAnswer
        || decision.faults.stream()
            .anyMatch(fault ->
                Stream.concat(
                        file.questions().stream().map(ImportQuestion::question),
                        Stream.of(Sentence.of("spreadsheet.awaits-airports")))
                    .anyMatch(question -> RowPlaceNames.contains(fault, question)));
  }

  private ItemDetails detailsOf(
      RowDecision decision, boolean needsAnswer, List<Sentence> cautions) {
    FlightRow row = decision.row();
    RowCells cells = decision.cells;
    return new ItemDetails(
        row == null || !row.route() ? null : readRoute(row),
        decision.start(),
        row != null || cells == null ? List.of() : cells.placeNames.places(),
        needsAnswer,
        decision.questions,
        cautions,
        null,
        List.of());
  }

  /** Returns null if the route of a flight that is missing from the sheet is no longer readable. */
  private @Nullable EnteredFlight readRoute(FlightRow row) {
    try {
      return row.hasSortieText()
          ? line.sorties().apply(row.toRoute())
          : new EnteredFlight(
              describePlace(row),
              true,
              toLatLng(row.path(line.input()).stream()),
              List.of(row.floor(), row.ceiling()),
              row.start(),
              row.end(),
              null,
              0,
              null);
    } catch (BadInput e) {
      return null;
    }
  }

  /**
   * Returns the page that begins at the query's position in a given order of the decisions.
   *
   * @param onItem is called for each item of the page, in order
   */
  private ImportReview page(
      ImportQuery query,
      FileFacts file,
      IntFunction<List<Sentence>> remarksAt,
      List<Integer> order,
      Consumer<Checked> onItem) {
    String find = Objects.requireNonNullElse(query.find(), "").strip().toLowerCase(Locale.ROOT);
    Map<String, List<FlightViews.Conflict>> conflicts =
        line.conflicts().stream().collect(Collectors.groupingBy(FlightViews.Conflict::ownEntity));
    List<ImportItem> items = new ArrayList<>();
    int next = Math.max(1, Objects.requireNonNullElse(query.from(), 1));
    for (; next <= decisions.size() && items.size() < SpreadsheetViews.ROWS_PER_PAGE; next++) {
      int number = order.get(next - 1) + 1;
      RowDecision each = decisions.get(number - 1);
      String searched = (each.ref + " " + each.label).toLowerCase(Locale.ROOT);
      if (searched.contains(find) || find.equals("#" + number)) {
        Checked checked = check(number, each, remarksAt.apply(number - 1), conflicts);
        items.add(checked.item);
        onItem.accept(checked);
      }
    }
    List<SpreadsheetViews.RowCount> counts =
        Stream.of(RowChange.values())
            .map(change ->
                new SpreadsheetViews.RowCount(
                    change, (int) decisions.stream().filter(d -> d.change() == change).count()))
            .toList();
    List<RowDecision> preselected = decisions.stream().filter(RowDecision::isPreselected).toList();
    List<RowDecision> flights = preselected.stream().filter(RowDecision::declaresFlight).toList();
    int broadCount = (int) flights.stream().filter(RowDecision::isBroad).count();
    return new ImportReview(
        query.file(),
        file.format(),
        /* ansi= */ false,
        decisions.size(),
        0,
        file.headings(),
        line.categories(),
        file.settings(),
        items,
        next > decisions.size() ? null : next,
        new SpreadsheetViews.SpreadsheetSummary(
            file.questions(),
            file.notes(),
            counts,
            preselected.stream().map(RowDecision::key).toList(),
            file.unread(),
            new FlightCounts(flights.size() - broadCount, broadCount)));
  }

  private Checked check(
      int number,
      RowDecision decision,
      List<Sentence> sheetRemarks,
      Map<String, List<FlightViews.Conflict>> known) {
    // A refusal by the node is added to the decision, so that the counts include it.
    List<Sentence> faults = decision.faults;
    // This is a set because the row and its preview each add the same summary of a sortie.
    Set<Sentence> remarks = new LinkedHashSet<>(sheetRemarks);
    remarks.addAll(decision.notes);
    DeclaredFlight flight = decision.flight;
    List<FlightViews.Conflict> conflicts =
        flight == null ? List.of() : known.getOrDefault(flight.entity(), List.of());
    List<Sentence> cautions = new ArrayList<>();
    NoticeRequest.Declare declare = null;
    NoticeRequest.ChangeState end = null;
    try {
      var request = decision.request(line.input()).orElse(null);
      if (request instanceof NoticeRequest.Declare draft) {
        NoticePreview preview = line.preview().apply(draft);
        conflicts = preview.conflicts();
        preview.crossings().forEach(each -> cautions.add(Sentence.from(each.words())));
        preview.obstacles().forEach(each -> cautions.add(each.describe()));
        cautions.addAll(preview.describeLevelsForImport());
        remarks.addAll(cautions);
        remarks.addAll(preview.gaps());
        Optional.ofNullable(preview.route()).ifPresent(remarks::add);
        if (preview.broad() != null) {
          remarks.add(Sentence.of("broad.declared", preview.broad().flight().words()));
          remarks.addAll(preview.broad().brokenRules());
          cautions.addAll(preview.broad().brokenRules());
        }
        declare = draft;
      } else if (request instanceof NoticeRequest.ChangeState change) {
        end = change;
      }
    } catch (RefusedException e) {
      faults.add(Sentence.join(": ", List.of(decision.cell, e.reply().sentence())));
    } catch (BadInput e) {
      faults.add(Sentence.join(": ", List.of(decision.cell, e.sentence())));
    }
    FlightRow row = decision.row();
    var item =
        new ImportItem(
            number,
            decision.line,
            decision.key(),
            decision.label,
            false,
            declare,
            end,
            row == null ? null : row.start(),
            row == null ? null : row.end(),
            row == null ? Sentence.EMPTY : describeHeights(row),
            row == null || decision.line == 0 ? List.of() : List.of(outline(row)),
            faults,
            decision.warnings,
            List.copyOf(remarks),
            new SpreadsheetViews.SpreadsheetRow(
                decision.cell,
                decision.ref,
                decision.change(),
                decision.isPreselected(),
                flight == null ? null : flight.reference(),
                row == null ? "" : describePlace(row),
                conflicts));
    return new Checked(item, cautions);
  }

  private static Sentence describeHeights(FlightRow row) {
    return row.floor().equals(row.ceiling())
        ? Sentence.verbatim(row.floor())
        : Sentence.of("import.range", row.floor(), row.ceiling());
  }

  private static String describePlace(FlightRow row) {
    return String.join(row.route() ? " → " : "; ", row.points())
        + (row.radius().isEmpty() ? "" : " (" + row.radius() + ")");
  }

  /**
   * Returns the polygon to draw on the map, as alternating latitudes and longitudes in nanodegrees.
   * For a route, the polygon follows the centre line to its end and back.
   */
  private List<Long> outline(FlightRow row) {
    Stream<Position> corners;
    if (row.route()) {
      List<Position> path = row.path(line.input());
      corners = Stream.concat(path.stream(), path.reversed().stream());
    } else {
      corners =
          switch (line.input().footprint(row.points(), row.radius())) {
            case Outline outline -> outline.vertices().stream();
            case Circle circle ->
                IntStream.range(0, 24)
                    .mapToObj(i -> circle.centre().toward(i * 15_000L, circle.radiusMm()));
          };
    }
    return toLatLng(corners);
  }

  private static List<Long> toLatLng(Stream<Position> corners) {
    return corners.flatMap(at -> Stream.of(at.latNanodegrees(), at.lngNanodegrees())).toList();
  }
}
