package hotline.simulator.sky;

import hotline.api.query.LineApi;
import hotline.api.request.ArrangementRequest;
import hotline.api.request.ArrangementRequest.Step;
import hotline.api.view.ArrangementViews.Arrangement;
import hotline.api.view.ArrangementViews.ArrangementDraft;
import hotline.api.view.ArrangementViews.ArrangementForm;
import hotline.api.view.FlightViews.Conflict;
import hotline.api.view.NoticeStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The presses of a {@link FlownDay} that propose, answer and end arrangements. The pilots ignore
 * them, so an arranged pair must stay on the screens like any other conflict.
 */
record DayArrangements(FlownDay day, String party) {

  Optional<DayPress> propose(DayFlight flight) {
    LineApi api = day.api(party);
    return find(flight, each -> !each.arranged())
        .flatMap(conflict ->
            api.conflicts()
                .arrangementDraft(conflict.reference())
                .map(draft -> proposal(conflict, draft)))
        .map(request -> DayPress.of("Propose " + request.separation(), flight, request));
  }

  static ArrangementRequest.Propose proposal(Conflict conflict, ArrangementDraft draft) {
    ArrangementForm form =
        draft.ownLevel() != null
            ? ArrangementForm.LEVELS
            : draft.ownTime() != null ? ArrangementForm.TIMES : ArrangementForm.WORDS;
    return new ArrangementRequest.Propose(
        conflict.reference(),
        form,
        draft.ownLevel(),
        draft.otherLevel(),
        String.valueOf(draft.ownTime()),
        String.valueOf(draft.otherTime()),
        "Both keep to the right.");
  }

  Optional<DayPress> answer(DayFlight flight) {
    return find(flight, Conflict::awaitsOurAgreement)
        .flatMap(each ->
            decide(
                flight, each.proposal(), day.random.nextInt(5) == 0 ? Step.DECLINE : Step.AGREE));
  }

  Optional<DayPress> end(DayFlight flight) {
    return find(flight, Conflict::arranged)
        .flatMap(each -> decide(flight, each.arrangement(), Step.END));
  }

  private static Optional<DayPress> decide(
      DayFlight flight, @Nullable Arrangement subject, Step step) {
    return Optional.ofNullable(subject)
        .map(each ->
            DayPress.of(
                "Arrangement, " + step, flight, new ArrangementRequest.Decide(each.id(), step)));
  }

  /** Reads a flight's conflicts, and fails the day if one is arranged although it is off plan. */
  private Optional<Conflict> find(DayFlight flight, Predicate<Conflict> selected) {
    LineApi api = day.api(party);
    NoticeStatus state = api.notices().notice(flight.id()).orElseThrow().state();
    List<Conflict> conflicts =
        api.conflicts().conflicts(false).stream()
            .filter(each -> flight.hasName(each.ownEntity()))
            .toList();
    if ((state == NoticeStatus.NONCONFORMING || state == NoticeStatus.CONTINGENT)
        && conflicts.stream().anyMatch(Conflict::arranged)) {
      day.fail("arranged off plan", "a flight that has left its plan is arranged", List.of(flight));
    }
    return conflicts.stream().filter(selected).findFirst();
  }
}
