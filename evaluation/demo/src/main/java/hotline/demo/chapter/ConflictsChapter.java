package hotline.demo.chapter;

import hotline.airspace.Minima;
import hotline.api.view.Certainty;
import hotline.api.view.DisclosureDirection;
import hotline.api.view.FlightViews;
import hotline.api.view.TermsViews;
import hotline.casebook.guide.Caption;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;
import hotline.demo.stage.DemoContext.NoticePair;
import hotline.demo.stage.DemoException;
import hotline.demo.stage.DemoFlight;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.DemoParty;
import hotline.demo.stage.RoomElements;
import hotline.traffic.LossSearch;
import hotline.traffic.RecordedTrack;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The chapter in which every conflict between the two parties' notices is found and shown to both
 * officers.
 */
public final class ConflictsChapter implements Chapter {
  private static final int CONFLICTS_SHOWN_MAX = 5;

  /** How long the conflicts must remain unchanged before the search is considered complete. */
  private static final Duration QUIET_PERIOD = Duration.ofMillis(400);

  private List<FlightViews.Conflict> conflictsAtNorth = List.of();
  private List<FlightViews.Conflict> conflictsAtSouth = List.of();

  @Override
  public String title() {
    return "Conflicts: where the two sides' flights meet";
  }

  @Override
  public void perform(DemoContext demo) {
    demo.narrate(
        "The nodes ask each other for exact volumes only where their rough extents overlap.");
    StableConflicts settled = awaitStableConflicts(demo);
    conflictsAtNorth = settled.north();
    conflictsAtSouth = settled.south();
    long openedVolumes =
        demo.north().client().disclosures().disclosures(1_000).stream()
            .filter(each -> each.direction() == DisclosureDirection.RECEIVED)
            .mapToLong(FlightViews.Disclosure::opened)
            .sum();
    if (openedVolumes > 0) {
      demo.addDetail(
          "South disclosed " + QuantityText.formatCount(openedVolumes, "volume") + " to North.");
    }
    demo.narrate(
        "%s at North, %s at South. The earliest %s, as North's officer sees them:"
            .formatted(
                QuantityText.formatCount(conflictsAtNorth.size(), "conflict"),
                QuantityText.formatCount(conflictsAtSouth.size()),
                Math.min(CONFLICTS_SHOWN_MAX, conflictsAtNorth.size())));
    demo.printTable(conflictTable(conflictsAtNorth.stream().limit(CONFLICTS_SHOWN_MAX).toList()));
    FlightViews.Conflict example = clearestEarlyConflict();
    String callsign = AmendmentsChapter.callsignOf(demo, demo.north(), example.ownEntity());
    Caption caption =
        Caption.of(
            "Both sides find %s. In %s of them, the aircraft would lose separation."
                .formatted(
                    QuantityText.formatCount(conflictsAtNorth.size(), "conflict"),
                    conflictsAtNorth.stream().filter(ConflictsChapter::losesSeparation).count()),
            "Here is one, that of %s. The other pairs leave too little margin for a small deviation."
                .formatted(callsign));
    demo.show(
        selectingInBothRooms(caption, example)
            .pointingAt(DemoNames.NORTH, RoomElements.SIDE_VIEW, callsign));
  }

  /** Returns whether the two flights come closer than {@link DemoEncounter#MONITORED_MINIMA}. */
  private static boolean losesSeparation(FlightViews.Conflict conflict) {
    Minima minima = DemoEncounter.MONITORED_MINIMA;
    return conflict.horizontalMm() != null
        && conflict.verticalFeet() != null
        && conflict.horizontalMm() < minima.horizontalMm()
        && conflict.verticalFeet() < minima.verticalFeet();
  }

  /** Returns the closest of the first losses of separation that North must resolve. */
  private FlightViews.Conflict clearestEarlyConflict() {
    return conflictsAtNorth.stream()
        .filter(each -> each.toMove().equals(DemoNames.NORTH) && losesSeparation(each))
        .limit(CONFLICTS_SHOWN_MAX)
        .min(
            Comparator.comparingLong(
                each -> Objects.requireNonNullElse(each.horizontalMm(), Long.MAX_VALUE)))
        .orElseThrow(() -> new DemoException("North has no conflict to resolve."));
  }

  /** Returns a copy of a caption that selects one of North's conflicts in both rooms. */
  static Caption selectingInBothRooms(Caption caption, FlightViews.Conflict atNorth) {
    return caption
        .selecting(DemoNames.NORTH, selectionKey(atNorth))
        .selecting(
            DemoNames.SOUTH, "conflict:" + atNorth.otherEntity() + "." + atNorth.ownEntity());
  }

  /** Returns the key that selects a conflict in the room of the node that reported it. */
  static String selectionKey(FlightViews.Conflict conflict) {
    return "conflict:" + conflict.ownEntity() + "." + conflict.otherEntity();
  }

  /** Returns the conflicts that a side shows, apart from those that are arranged. */
  static List<FlightViews.Conflict> openConflicts(DemoParty side) {
    return side.client().conflicts().conflicts(false).stream()
        .filter(each -> !each.arranged())
        .toList();
  }

  /** The open conflicts that each side shows once they have stopped changing. */
  record StableConflicts(List<FlightViews.Conflict> north, List<FlightViews.Conflict> south) {}

  /**
   * Waits until both sides show the same conflicts, every conflict is exact and has been notified
   * to the party that must move, and nothing changes any more.
   */
  static StableConflicts awaitStableConflicts(DemoContext demo) {
    Set<NoticePair> last = new HashSet<>();
    long[] since = {System.nanoTime()};
    return demo.north()
        .await(
            "both sides show the same exact conflicts",
            () -> {
              List<FlightViews.Conflict> north = openConflicts(demo.north());
              Set<NoticePair> now = noticePairs(demo, demo.north(), north);
              if (!now.equals(last)) {
                last.clear();
                last.addAll(now);
                since[0] = System.nanoTime();
              }
              boolean quiet = System.nanoTime() - since[0] > QUIET_PERIOD.toNanos();
              if (north.size() > CONFLICTS_SHOWN_MAX) {
                demo.reportActivity(
                    "The nodes compare routes: %d conflicts so far…".formatted(north.size()));
              }
              if (!quiet || !areSettled(north)) {
                return Optional.empty();
              }
              List<FlightViews.Conflict> south = openConflicts(demo.south());
              return areSettled(south) && now.equals(noticePairs(demo, demo.south(), south))
                  ? Optional.of(new StableConflicts(north, south))
                  : Optional.empty();
            });
  }

  private static boolean areSettled(List<FlightViews.Conflict> conflicts) {
    return conflicts.stream()
        .allMatch(each -> each.certainty() == Certainty.EXACT && each.messageId() != null);
  }

  static Set<NoticePair> noticePairs(
      DemoContext demo, DemoParty seenBy, List<FlightViews.Conflict> conflicts) {
    Set<NoticePair> pairs = new HashSet<>();
    conflicts.forEach(conflict -> pairs.add(demo.noticePairOf(seenBy, conflict)));
    return pairs;
  }

  private static Table conflictTable(List<FlightViews.Conflict> conflicts) {
    Table table = new Table("North", "South", "overlap", "closest", "apart", "where", "to move");
    for (FlightViews.Conflict conflict : conflicts) {
      FlightViews.Place place = conflict.place();
      table.addRow(
          conflict.ownReference(),
          conflict.otherReference(),
          QuantityText.formatTime(conflict.overlapStart())
              + " to "
              + QuantityText.formatTime(conflict.overlapEnd()),
          QuantityText.formatTime(conflict.closestAt()),
          QuantityText.formatNauticalMiles(conflict.horizontalMm())
              + ", "
              + QuantityText.formatFeet(conflict.verticalFeet()),
          place == null ? QuantityText.MISSING_VALUE : place.text().toString(),
          DemoNames.capitalise(conflict.toMove()));
    }
    return table;
  }

  @Override
  public void checkResult(DemoContext demo, DemoChecks checks) {
    Set<NoticePair> losses = pairsLosingSeparation(demo);
    checks.recordCheck(
        noticePairs(demo, demo.north(), conflictsAtNorth).containsAll(losses)
            && noticePairs(demo, demo.south(), conflictsAtSouth).containsAll(losses),
        "on the recorded tracks, "
            + QuantityText.formatCount(losses.size())
            + " pairs come within the minima, and both sides show all of them as conflicts");
  }

  /** Returns the separation minima of the current terms. */
  static Minima currentMinima(DemoContext demo) {
    TermsViews.Terms terms = demo.north().client().terms().currentTerms().getFirst();
    return new Minima(terms.minimumHorizontalMm(), terms.minimumVerticalFeet());
  }

  static List<RecordedTrack> amendedTracks(List<DemoFlight> flights) {
    return flights.stream().map(DemoFlight::amendedTrack).toList();
  }

  /** Returns the pairs of flights that come within the minima when flown as currently amended. */
  static Set<NoticePair> pairsLosingSeparation(DemoContext demo) {
    List<DemoFlight> north = List.copyOf(demo.flightsOf(demo.north()).values());
    List<DemoFlight> south = List.copyOf(demo.flightsOf(demo.south()).values());
    return LossSearch.continuous(amendedTracks(north), amendedTracks(south), currentMinima(demo))
        .stream()
        .map(loss ->
            new NoticePair(north.get(loss.first()).entity(), south.get(loss.second()).entity()))
        .collect(Collectors.toSet());
  }
}
