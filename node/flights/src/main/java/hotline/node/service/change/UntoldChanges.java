package hotline.node.service.change;

import hotline.api.view.EnteredFlight;
import hotline.api.view.EnteredSortie;
import hotline.api.view.EnteredSortie.Kind;
import hotline.api.view.EnteredSortie.Leg;
import hotline.line.base.NoticeRef;
import hotline.line.notice.Notice;
import hotline.node.own.FlightChangeStore.Changes;
import hotline.node.own.FlightChangeStore.Instruction;
import hotline.node.service.notice.NoticeService;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Finds which untold changes in flight still hold after a later amendment. */
public final class UntoldChanges {
  private UntoldChanges() {}

  /**
   * Returns a flight's changes without the instructions that a later amendment has replaced. That
   * amendment has an instruction of its own, which does not cancel what the pilot has been told.
   */
  public static Changes stillValid(Changes made, Notice flight, NoticeService notices, long nowUs) {
    if ((made.untold().isEmpty() && !made.hasInstructionAfter(nowUs))
        || flight.version() <= made.version()) {
      return made;
    }
    List<Leg> before = legsOf(new NoticeRef(flight.entity(), made.version()), notices);
    List<Leg> after = legsOf(flight.versionRef(), notices);
    List<Instruction> untold =
        made.untold().stream()
            .flatMap(each -> remainderAfterAmendment(each, before, after).stream())
            .toList();
    return new Changes(
            made.count(), made.version(), made.madeUs(), untold, made.told(), made.cancelled())
        .withToldRevised(each -> remainderAfterAmendment(each, before, after), nowUs);
  }

  private static List<Leg> legsOf(NoticeRef version, NoticeService notices) {
    return notices
        .plannedFlight(version)
        .map(EnteredFlight::sortie)
        .map(EnteredSortie::legs)
        .orElse(List.of());
  }

  /** Returns the part of a change that still holds after an amendment of the sortie's legs. */
  private static Optional<Instruction> remainderAfterAmendment(
      Instruction change, List<Leg> before, List<Leg> after) {
    List<Leg> stayBefore = before.stream().filter(each -> isStayOf(change, each)).toList();
    List<Leg> stayAfter = after.stream().filter(each -> isStayOf(change, each)).toList();
    boolean endsAnew =
        !stayBefore.isEmpty()
            && (stayAfter.isEmpty()
                || Duration.between(
                            stayBefore.getLast().span().end(), stayAfter.getLast().span().end())
                        .toMinutes()
                    != 0);
    if (endsAnew || (hasPlace(before, change.place()) && !hasPlace(after, change.place()))) {
      return levelsOf(before).equals(levelsOf(after))
          ? change.levelFrom(change.atUs())
          : Optional.empty();
    }
    return levelsOf(before).equals(levelsOf(after)) ? Optional.of(change) : change.withoutLevel();
  }

  private static boolean isStayOf(Instruction change, Leg leg) {
    return leg.kind() != Kind.TRANSIT && leg.place().equals(change.stay());
  }

  private static boolean hasPlace(List<Leg> legs, String place) {
    return legs.stream().anyMatch(each -> each.place().equals(place));
  }

  private static List<String> levelsOf(List<Leg> legs) {
    return legs.stream().map(Leg::level).toList();
  }
}
