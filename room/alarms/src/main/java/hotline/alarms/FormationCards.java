package hotline.alarms;

import hotline.api.query.TodoItem;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.PositionViews.ReportedAlert;
import hotline.api.view.traffic.TrafficViews.Aircraft;
import hotline.api.view.traffic.TrafficViews.Alert;
import hotline.api.view.traffic.TrafficViews.ContactLoss;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Merges the items of the alerts between the same two formations into one card.
 *
 * <p>Each alert keeps its own acknowledgement, and the card sounds while any of them does. The
 * card's key lists the keys of its alerts, so acknowledging it covers exactly those that the
 * officer saw. Alerts that rest on a party's reports are merged only with others from that party.
 */
final class FormationCards {
  private static final String KEY_SEPARATOR = "+";

  /** The number of items that one card can stand for. */
  static final int KEYS_MAX = 64;

  private static final int NAMES_MAX = 4;

  /** An aircraft of an alert, with the ID of its formation, or its own ID if it flies alone. */
  private record Side(String formation, String name, boolean own) {
    static Side of(Aircraft aircraft) {
      return new Side(
          aircraft.formationOrId(),
          Objects.requireNonNullElse(aircraft.callsign(), aircraft.id()),
          aircraft.own());
    }
  }

  private record Pair(
      TodoItem item, Side first, Side second, AlertState state, @Nullable ContactLoss loss) {
    /** Returns a value that is equal for the alerts of one card. */
    Object cardId() {
      return List.of(
          item.groupKey(),
          new TreeSet<>(List.of(first.formation(), second.formation())),
          state == AlertState.PAST,
          String.valueOf(item.facts().cause()));
    }
  }

  private FormationCards() {}

  /** Returns the items, with the alerts between each pair of formations merged into one item. */
  static List<TodoItem> merge(List<TodoItem> items) {
    List<TodoItem> result = new ArrayList<>();
    Map<Object, List<Pair>> pairsByCard = new LinkedHashMap<>();
    for (TodoItem item : items) {
      Pair pair = toPair(item);
      List<Pair> card =
          pair == null ? null : pairsByCard.computeIfAbsent(pair.cardId(), _ -> new ArrayList<>());
      if (pair == null || card == null || card.size() == KEYS_MAX) {
        result.add(item);
      } else {
        card.add(pair);
      }
    }
    pairsByCard
        .values()
        .forEach(pairs -> result.add(pairs.size() == 1 ? pairs.getFirst().item() : toCard(pairs)));
    return result;
  }

  /** Returns the key of a card that stands for several items. */
  static String keyOf(List<TodoItem> items) {
    return items.stream().map(TodoItem::key).sorted().collect(Collectors.joining(KEY_SEPARATOR));
  }

  /**
   * Splits the key of a card into the keys of its items. The key of any other item is returned as
   * the only element.
   */
  static List<String> keysIn(String name) {
    return Stream.of("traffic:", "contact-lost:", "reported-", "conflict:")
            .anyMatch(name::startsWith)
        ? List.of(name.split("\\" + KEY_SEPARATOR, KEYS_MAX))
        : List.of(name);
  }

  private static @Nullable Pair toPair(TodoItem item) {
    return switch (item.subject()) {
      case Alert alert
          when alert.first().formation() != null || alert.second().formation() != null -> {
        Side first = Side.of(alert.first());
        Side second = Side.of(alert.second());
        yield second.own() && !first.own()
            ? new Pair(item, second, first, alert.state(), alert.contactLost())
            : new Pair(item, first, second, alert.state(), alert.contactLost());
      }
      case ReportedAlert alert
          when alert.aircraft() != null
              && (alert.aircraft().formation() != null || alert.formation() != null) -> {
        // The leading space makes this ID differ from that of the seen aircraft's formation, so the
        // title always lists the seen aircraft first and the reported aircraft second.
        String formation = " " + Objects.requireNonNullElse(alert.formation(), alert.entity());
        Side reported = new Side(formation, TitleNames.flightCode(alert.reference()), false);
        yield new Pair(
            item, Side.of(alert.aircraft()), reported, alert.state(), alert.contactLost());
      }
      case null, default -> null;
    };
  }

  /**
   * Builds a card. Its subject is the oldest alert that still needs attention, so that pagers know
   * it by one id until it is acknowledged, and by a new one when a further aircraft sounds.
   */
  private static TodoItem toCard(List<Pair> unsorted) {
    List<Pair> pairs =
        unsorted.stream()
            .sorted(
                Comparator.comparing((Pair each) -> each.item().state())
                    .thenComparing(each -> each.item().raised())
                    .thenComparing(each -> each.item().key()))
            .toList();
    List<TodoItem> items = pairs.stream().map(Pair::item).toList();
    Pair worst =
        pairs.stream()
            .min(
                Comparator.comparing((Pair each) -> each.item().severity())
                    .thenComparing(each -> each.state() != AlertState.CURRENT))
            .orElseThrow();
    TodoItem lead = items.getFirst();
    Sentence title = titleOf(pairs, worst);
    Instant time =
        items.stream()
            .flatMap(each -> Stream.ofNullable(each.time()))
            .min(Comparator.naturalOrder())
            .orElse(null);
    return new TodoItem(
            worst.item().kind(),
            keyOf(items),
            lead.subject(),
            title,
            lead.rank(),
            worst.item().severity(),
            lead.state(),
            lead.facts())
        .withTime(time)
        .withParts(items);
  }

  private static Sentence titleOf(List<Pair> pairs, Pair worst) {
    Side anchor = pairs.getFirst().first();
    boolean isWithinOne = anchor.formation().equals(pairs.getFirst().second().formation());
    List<Side> all =
        pairs.stream().flatMap(each -> Stream.of(each.first(), each.second())).toList();
    // The title has two lists of names. If all aircraft belong to one formation, the first list is
    // the aircraft with the most alerts, and the second contains the others.
    Side busiest =
        all.stream()
            .max(Comparator.comparingInt(each -> Collections.frequency(all, each)))
            .orElseThrow();
    Map<Boolean, Set<String>> names =
        all.stream()
            .collect(
                Collectors.partitioningBy(
                    each ->
                        isWithinOne
                            ? each.equals(busiest)
                            : each.formation().equals(anchor.formation()),
                    Collectors.mapping(Side::name, Collectors.toCollection(TreeSet::new))));
    TitleNames.Identifier first = join(names.getOrDefault(true, Set.of()));
    TitleNames.Identifier second = join(names.getOrDefault(false, Set.of()));
    ContactLoss loss = worst.loss();
    if (loss != null) {
      List<String> lost =
          pairs.stream()
              .flatMap(each -> Stream.ofNullable(each.loss()))
              .flatMap(each -> each.aircraft().stream())
              .distinct()
              .toList();
      loss = new ContactLoss(lost, loss.source(), loss.since());
    }
    return FlightItems.title(
        worst.state(),
        loss,
        first,
        worst.item().subject() instanceof ReportedAlert alert
            ? PositionItems.reportedName(second, alert.party())
            : second);
  }

  private static TitleNames.Identifier join(Collection<String> names) {
    return new TitleNames.Identifier(
        names.stream().limit(NAMES_MAX).collect(Collectors.joining(" + "))
            + (names.size() > NAMES_MAX ? " + …" : ""));
  }
}
