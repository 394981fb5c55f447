package hotline.node.succession;

import hotline.api.alarm.WarningId;
import hotline.api.alarm.WarningKind;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lists what the other remaining parties had in effect on the former line. Only they can declare it
 * again, so this party shows a warning until they have.
 */
public record OtherParties(List<OtherParty> parties) {
  public static final OtherParties NONE = new OtherParties(List.of());

  public OtherParties {
    parties = List.copyOf(parties);
  }

  /**
   * What one party had in effect.
   *
   * @param suspended whether it had signed a suspension, whether or not that was recorded
   * @param flightEnds the end of each of its open flights
   */
  public record OtherParty(String party, boolean suspended, List<Instant> flightEnds) {
    public OtherParty {
      flightEnds = List.copyOf(flightEnds);
    }

    WarningId suspensionWarning() {
      return WarningKind.FORMER_SUSPENSION.about(party);
    }

    WarningId flightsWarning() {
      return WarningKind.FORMER_UNDECLARED.about(party);
    }
  }

  /** Returns the codes of the warnings that an administrator may dismiss. */
  public List<String> dismissibleCodes() {
    return parties.stream()
        .flatMap(each -> Stream.of(each.suspensionWarning().code(), each.flightsWarning().code()))
        .toList();
  }

  /** Returns this list, with whatever an earlier change of line was still waiting for. */
  public OtherParties withUnfinishedItemsOf(OtherParties earlier, Set<String> done) {
    List<OtherParty> merged = new ArrayList<>();
    for (OtherParty now : parties) {
      OtherParty before =
          earlier.parties.stream()
              .filter(each -> each.party.equals(now.party))
              .findAny()
              .orElse(now);
      merged.add(
          new OtherParty(
              now.party,
              now.suspended || (before.suspended && !done.contains(now.suspensionWarning().code())),
              done.contains(now.flightsWarning().code())
                      || now.flightEnds.size() >= before.flightEnds.size()
                  ? now.flightEnds
                  : before.flightEnds));
    }
    return new OtherParties(merged);
  }
}
