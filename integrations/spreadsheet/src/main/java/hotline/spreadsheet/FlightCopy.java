package hotline.spreadsheet;

import hotline.airspace.typed.InputReader;
import hotline.api.input.FlightParts;
import hotline.api.request.NoticeRequest;
import hotline.api.view.EnteredFlight;
import hotline.api.view.FlightViews;
import hotline.api.view.SpreadsheetViews.RowChange;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A flight as it was first planned, which is to be declared again on another date. It is reviewed
 * like a row of a sheet, but it never amends or ends a declared flight.
 *
 * @param reference the reference of the original
 * @param details the request for the copy, without its airspace. It is broad if the original is,
 *     and otherwise makes no choice.
 * @param entered the original as it was entered, or null if no text describes it
 * @param volumes the volumes of the original, which are needed only if it has no text; empty if
 *     they have expired or are lost
 * @param later the time from the original to the copy
 */
public record FlightCopy(
    String reference,
    NoticeRequest.Declare details,
    @Nullable EnteredFlight entered,
    List<FlightViews.Volume> volumes,
    LocalDate date,
    Duration later,
    List<Sentence> warnings) {
  public FlightCopy {
    volumes = entered == null ? volumes : List.of();
  }

  public long estimatedHeapBytes() {
    return 8_192 + 2_048L * volumes.size();
  }

  /** Decides on each copy. One that has been declared already is unchanged. */
  static List<RowDecision> decide(
      List<FlightCopy> copies, SpreadsheetReview.Environment line, @Nullable Boolean isBroad) {
    List<DeclaredFlight> live = line.flights().stream().filter(it -> !it.hasEnded()).toList();
    Map<String, Deque<DeclaredFlight>> byContent = new HashMap<>();
    for (DeclaredFlight each : live) {
      if (each.imported() != null) {
        byContent.computeIfAbsent(each.imported().content(), _ -> new ArrayDeque<>()).add(each);
      }
    }

    List<RowDecision> decisions = new ArrayList<>();
    for (FlightCopy copy : copies) {
      FlightRow row = copy.toRow(line.input()).orElse(null);
      DeclaredFlight same =
          row == null ? null : byContent.getOrDefault(row.content(), new ArrayDeque<>()).poll();
      var decision =
          new RowDecision(
              copy.toItem(decisions.size() + 1),
              row,
              same,
              copy.details.broad() == null ? isBroad : Boolean.TRUE);
      decision.members = copy.details.members();
      if (row == null) {
        decision.faults.add(
            Sentence.of(copy.volumes.isEmpty() ? "repeat.route-gone" : "repeat.mixed-heights"));
      } else if (same != null) {
        decision.outcome = RowChange.UNCHANGED;
      } else {
        copy.proposeAsNew(decision, row, live, line.input());
      }
      decisions.add(decision);
    }
    return decisions;
  }

  private String label() {
    return Objects.requireNonNullElse(details.label(), "");
  }

  private ListedSortie toItem(int number) {
    return new ListedSortie(
        number,
        reference,
        ListedSortie.Action.DECLARE,
        label(),
        null,
        null,
        List.of(),
        Set.of(),
        false,
        List.of());
  }

  private void proposeAsNew(
      RowDecision decision, FlightRow row, List<DeclaredFlight> live, InputReader input) {
    NoticeRequest.Declare fromRow = entered == null ? null : row.toRequest(input, null);
    decision.prepared =
        details.toBuilder()
            .volumes(fromRow == null ? new FlightParts(volumes).moved(0, later) : fromRow.volumes())
            .route(fromRow == null ? null : fromRow.route())
            .build();

    if (!row.end().isAfter(Instant.ofEpochMilli(input.nowUs() / 1_000))) {
      decision.faults.add(Sentence.of("repeat.over", row.end()));
    }
    decision.warnings.addAll(warnings);
    live.stream()
        .filter(each -> !row.label().isEmpty() && each.label().equals(row.label()))
        .filter(it -> it.notice() != null && row.overlaps(it.notice().start(), it.notice().end()))
        .limit(1)
        .forEach(
            it -> decision.warnings.add(Sentence.of("import.declared-already", it.reference())));
  }

  /** Returns the row of the copy. If the original has no text, the row only encloses it. */
  private Optional<FlightRow> toRow(InputReader input) {
    Optional<EnteredVolumes> original =
        entered == null
            ? EnteredVolumes.describe(volumes, input)
            : Optional.of(
                new EnteredVolumes(
                    entered.isRoute() ? List.of(entered.where()) : entered.where().lines().toList(),
                    entered.isRoute(),
                    "",
                    entered.levels().getFirst(),
                    entered.levels().getLast(),
                    entered.start(),
                    entered.end(),
                    true));
    return original.map(each ->
        new FlightRow(
            "",
            date,
            label(),
            details.category(),
            each.points(),
            each.route(),
            each.radius(),
            each.floor(),
            each.ceiling(),
            each.start().plus(later),
            each.end().plus(later)));
  }
}
