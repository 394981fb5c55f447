package hotline.node.service.imports;

import hotline.api.RefusedException;
import hotline.api.query.ImportApi.DisplayedImport;
import hotline.api.query.ImportApi.ImportItem;
import hotline.api.query.ImportApi.ImportReview;
import hotline.api.request.NoticeRequest;
import hotline.api.view.ImportViews.ItemDetails;
import hotline.flight.FlownFlight;
import hotline.flight.KnownTraffic;
import hotline.line.terms.Terms;
import hotline.node.service.common.ViewContext;
import hotline.node.service.declare.PlanningService;
import hotline.node.service.flown.TrafficCollector;
import hotline.node.service.notice.DraftedFlight;
import hotline.spreadsheet.FlightRow;
import hotline.spreadsheet.RowDecision;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds where the items of a review would meet this party's other flights, as if the whole file
 * were declared, and says what the review could not examine. It sends nothing and stores nothing.
 * This class is thread-safe.
 */
public final class ImportMeetings {
  /** The most by which the margins of two sorties can extend their periods towards each other. */
  private static final Duration MARGINS = Duration.ofHours(2);

  /**
   * A flight of the file.
   *
   * @param request the request that declares or amends it, or null if the file does not change it
   * @param entity the id of the flight that is declared already, or null
   */
  private record Listed(
      String name, NoticeRequest.@Nullable Declare request, @Nullable String entity) {}

  private final ViewContext context;
  private final PlanningService planning;
  private final TrafficCollector collector;

  public ImportMeetings(ViewContext context, PlanningService planning, TrafficCollector collector) {
    this.context = context;
    this.planning = planning;
    this.collector = collector;
  }

  /** Completes a page of an airspace file. Its meetings are known only if it has every item. */
  DisplayedImport addToItems(ImportReview review) {
    List<ImportItem> items = review.items();
    List<ItemDetails> details = items.stream().map(_ -> ItemDetails.NONE).toList();
    long shown =
        items.stream().filter(it -> !it.setAside()).map(ImportItem::number).distinct().count();
    if (shown == review.count() - review.setAside()) {
      details =
          addMeetings(
              details,
              items.stream().map(it -> new Listed(nameOf(it), it.declare(), null)).toList(),
              true);
    }
    return new DisplayedImport(review, withGaps(details, items), List.of());
  }

  private List<ItemDetails> withGaps(List<ItemDetails> details, List<ImportItem> items) {
    List<Sentence> reasons = collector.temporaryBlindSpots();
    boolean hasSuspensions =
        context.terms().filter(it -> !collector.suspensions(it).isEmpty()).isPresent();
    return IntStream.range(0, details.size())
        .mapToObj(i ->
            details
                .get(i)
                .withGaps(reasons)
                .withGaps(hasSuspensions ? suspensionGapsOf(items.get(i)) : List.of()))
        .toList();
  }

  private List<Sentence> suspensionGapsOf(ImportItem item) {
    NoticeRequest.Declare request = item.declare();
    try {
      return request == null
          ? List.of()
          : collector.suspensionGapsOf(planning.parseDraftFlight(request));
    } catch (RefusedException e) {
      return List.of(); // The item's own preview reports the refusal.
    }
  }

  private static String nameOf(ImportItem item) {
    return item.label().isEmpty() ? "#" + item.number() : item.label();
  }

  /** Completes a page of a day plan or a flight plan. The rows of all other pages count too. */
  DisplayedImport addToRows(DisplayedImport page, List<RowDecision> decisions) {
    return new DisplayedImport(
        page.review(),
        withGaps(
            compareRows(page.review().items(), page.details(), decisions), page.review().items()),
        page.tables());
  }

  private List<ItemDetails> compareRows(
      List<ImportItem> items, List<ItemDetails> details, List<RowDecision> decisions) {
    List<Listed> listed = new ArrayList<>();
    Map<Integer, RowDecision> others = new LinkedHashMap<>();
    IntStream.range(0, decisions.size()).forEach(i -> others.put(i + 1, decisions.get(i)));
    for (ImportItem item : items) {
      RowDecision decision = Objects.requireNonNull(others.remove(item.number()));
      boolean remains = item.faults().isEmpty() && item.end() == null;
      listed.add(new Listed(nameOf(item), item.declare(), remains ? decision.entity() : null));
    }
    Instant from = timesOf(items).min(Comparator.naturalOrder()).orElse(Instant.EPOCH);
    Instant until = timesOf(items).max(Comparator.naturalOrder()).orElse(Instant.EPOCH);
    others
        .values()
        .removeIf(each ->
            !overlaps(each.row(), from.minus(MARGINS), until.plus(MARGINS))
                || !each.declaresFlight());
    // The rows that fly during the page's period come before those that are merely near it.
    others.values().stream()
        .sorted(Comparator.comparing(each -> !overlaps(each.row(), from, until)))
        .limit(context.limits().importedFlights())
        .forEachOrdered(each ->
            requestOf(each)
                .ifPresent(request -> listed.add(new Listed(each.name(), request, null))));
    int omitted = others.size() - context.limits().importedFlights();
    List<Sentence> gaps =
        omitted > 0 ? List.of(Sentence.of("review.not-compared", omitted)) : List.of();
    return addMeetings(details, listed, gaps.isEmpty()).stream()
        .map(each -> each.withGaps(gaps))
        .toList();
  }

  private static Stream<Instant> timesOf(List<ImportItem> items) {
    return items.stream()
        .flatMap(it -> Stream.concat(Stream.ofNullable(it.from()), Stream.ofNullable(it.until())));
  }

  private static boolean overlaps(@Nullable FlightRow row, Instant from, Instant until) {
    return row != null && row.start().isBefore(until) && row.end().isAfter(from);
  }

  private Optional<NoticeRequest.Declare> requestOf(RowDecision decision) {
    try {
      return decision.request(context.inputReader()).map(NoticeRequest.Declare.class::cast);
    } catch (BadInput e) {
      return Optional.empty(); // The row's own page reports the error.
    }
  }

  /**
   * Completes the details, which belong to the first flights of the list.
   *
   * @param isWhole whether the list has every flight of the file that they could meet
   */
  private List<ItemDetails> addMeetings(
      List<ItemDetails> details, List<Listed> listed, boolean isWhole) {
    Terms terms = context.terms().orElseThrow(() -> new BadInput("import.no-terms"));
    KnownTraffic declared = collector.within(List.of(), terms);
    Map<String, FlownFlight> flightsById = new LinkedHashMap<>();
    declared.ownFlights().forEach(each -> flightsById.put(each.id().hex(), each));
    Map<String, String> namesById = new HashMap<>();
    List<Optional<FlownFlight>> subjects = new ArrayList<>();
    for (Listed each : listed) {
      Optional<FlownFlight> flight =
          each.request == null
              ? Optional.ofNullable(each.entity).map(flightsById::get)
              : draftOf(each.request, terms);
      flight.ifPresent(it -> {
        flightsById.put(it.id().hex(), it);
        namesById.put(it.id().hex(), each.name);
      });
      subjects.add(flight);
    }
    KnownTraffic traffic = declared.withOwnFlights(flightsById.values());
    return IntStream.range(0, details.size())
        .mapToObj(i ->
            details
                .get(i)
                .withMeetings(
                    subjects
                        .get(i)
                        .flatMap(flight ->
                            Optional.of(namesMetBy(flight, traffic, namesById))
                                .filter(names ->
                                    !names.isEmpty()
                                        || (isWhole
                                            && traffic
                                                .unexaminedAlong(flight)
                                                .flights()
                                                .isEmpty())))
                        .orElse(null)))
        .toList();
  }

  private Optional<FlownFlight> draftOf(NoticeRequest.Declare request, Terms terms) {
    try {
      DraftedFlight draft = planning.parseDraftFlight(request);
      return Optional.of(
          collector
              .flown()
              .flightOf(draft.notice().versionRef(), draft.airspace(), request, terms));
    } catch (RefusedException e) {
      return Optional.empty(); // It cannot be declared, so it meets nothing.
    }
  }

  private List<String> namesMetBy(
      FlownFlight flight, KnownTraffic traffic, Map<String, String> namesById) {
    return traffic
        .compare(flight, 0, each -> each.kind() == KnownTraffic.Kind.OWN_FLIGHT)
        .findingsAfter(0)
        .stream()
        .map(KnownTraffic.Finding::source)
        .distinct()
        .map(each ->
            Objects.requireNonNullElseGet(
                namesById.get(each.id()), () -> collector.nameOf(each).toString()))
        .toList();
  }
}
