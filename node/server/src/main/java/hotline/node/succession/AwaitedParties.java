package hotline.node.succession;

import hotline.api.RecordUnavailableException;
import hotline.api.alarm.WarningId;
import hotline.api.query.LineApi;
import hotline.api.view.FlightViews;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import hotline.node.base.Warnings;
import hotline.node.succession.OtherParties.OtherParty;
import hotline.text.Sentence;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Warns of each other party's suspension and flights from the former line, until that party has
 * declared a status and its flights on this one. This class is not thread-safe.
 */
final class AwaitedParties {
  private final LineApi api;
  private final Warnings warnings;
  private final CarryOverProgress progress;
  private final List<OtherParty> parties;

  private Set<String> partiesWithStatus = Set.of();
  private Map<String, Long> flightCountsByParty = Map.of();

  /** The size of the record when the two fields above were read from it. */
  private long readRecordSize;

  AwaitedParties(LineApi api, Warnings warnings, CarryOverProgress progress, OtherParties others) {
    this.api = api;
    this.warnings = warnings;
    this.progress = progress;
    this.parties = others.parties();
  }

  /** Updates the warnings, and returns whether none remains. */
  boolean updateWarnings(Views.Line line) {
    if (!parties.stream()
        .flatMap(each -> Stream.of(each.suspensionWarning(), each.flightsWarning()))
        .allMatch(each -> progress.isDone(each.code()))) {
      readRecordIfChanged(line);
    }
    boolean finished = true;
    for (OtherParty each : parties) {
      String party = each.party();
      finished &=
          updateWarning(
              each.suspensionWarning(),
              each.suspended() && !partiesWithStatus.contains(party),
              Sentence.of("warning.former-suspension", party));
      long missing =
          each.flightEnds().stream().filter(line.now()::isBefore).count()
              - flightCountsByParty.getOrDefault(party, 0L);
      finished &=
          updateWarning(
              each.flightsWarning(),
              missing > 0,
              Sentence.of("warning.former-undeclared", party, missing));
    }
    return finished;
  }

  private void readRecordIfChanged(Views.Line line) {
    if (line.record().size() == readRecordSize) {
      return;
    }
    try {
      partiesWithStatus =
          api.partyStatus().statusDeclarations().stream()
              .map(TermsViews.ChannelWord::party)
              .collect(Collectors.toSet());
      flightCountsByParty =
          api.notices().notices(true).stream()
              .filter(each -> each.mode() == line.mode())
              .collect(Collectors.groupingBy(FlightViews.Notice::party, Collectors.counting()));
      readRecordSize = line.record().size();
    } catch (RecordUnavailableException _) {
      // The warnings remain, and the next call retries.
    }
  }

  /** Raises a warning, or clears it for good. Returns whether it is cleared. */
  private boolean updateWarning(WarningId id, boolean applies, Sentence text) {
    if (!applies || progress.isDone(id.code())) {
      progress.markDone(id.code());
      warnings.clear(id);
      return true;
    }
    warnings.raise(id, text.followedBy(Sentence.of("warning.former-dismiss", id.code())));
    return false;
  }
}
