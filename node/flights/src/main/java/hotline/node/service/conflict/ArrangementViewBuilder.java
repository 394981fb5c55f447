package hotline.node.service.conflict;

import hotline.alarms.TitleNames;
import hotline.api.view.ArrangementViews;
import hotline.api.view.ArrangementViews.ArrangementDraft;
import hotline.api.view.ArrangementViews.ArrangementForm;
import hotline.api.view.ArrangementViews.ArrangementRegion;
import hotline.line.arrangement.AgreedLevels;
import hotline.line.arrangement.ArrangementCheck;
import hotline.line.base.EntityId;
import hotline.line.message.Arrangement;
import hotline.line.message.Arrangement.EndReason;
import hotline.line.message.ArrangementLog;
import hotline.node.base.Micros;
import hotline.node.details.ConflictTracker.PairState;
import hotline.node.message.ArrangementWording;
import hotline.node.message.PlaceText;
import hotline.node.service.common.ViewContext;
import hotline.text.Sentence;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Builds the views of arrangements, and of the figures with which one can be proposed. */
record ArrangementViewBuilder(ViewContext context, ArrangementWatch watch) {

  /** The time that two officers need to agree and to tell their pilots. */
  private static final Duration LEAD_TIME = Duration.ofMinutes(3);

  ArrangementViews.Arrangement toView(PairState pair, Arrangements.Status status) {
    return toView(pair, status, null);
  }

  ArrangementViews.Arrangement toView(
      PairState pair, Arrangements.Status status, @Nullable Sentence caution) {
    ArrangementLog.Proposal proposal = status.proposal();
    Arrangement arrangement = proposal.arrangement();
    ArrangementLog.Ending ending = status.ending();
    EntityId own = pair.own().entity();
    boolean isAgreed = status.state() == ArrangementViews.ArrangementState.AGREED;
    return new ArrangementViews.Arrangement(
        proposal.message().id().toString(),
        status.state(),
        proposal.message().party(),
        Micros.toInstant(proposal.lapseTimeUs()),
        switch (arrangement.method()) {
          case Arrangement.Vertical _ -> ArrangementForm.LEVELS;
          case Arrangement.Sequential _ -> ArrangementForm.TIMES;
          case Arrangement.InWords _ -> ArrangementForm.WORDS;
        },
        toView(arrangement.region()),
        ArrangementWording.method(
            arrangement,
            flight -> TitleNames.party(flight.equals(own) ? context.party() : pair.otherParty())),
        ArrangementCall.of(arrangement, own),
        explain(pair, status),
        ending != null && ending.reason() == EndReason.OFFICER ? ending.party() : null,
        isAgreed && watch.isPilotOverdue(proposal, own),
        isAgreed ? watch.findBreach(proposal).orElse(null) : null,
        caution);
  }

  private static @Nullable Sentence explain(PairState pair, Arrangements.Status status) {
    EndReason reason = status.reason();
    return switch (status.state()) {
      case PROPOSED, AGREED, LAPSED -> null;
      case UNFIT, UNCHECKED, ENDED ->
          reason == null
              ? Sentence.of("arrangement.reason.unknown", TitleNames.party(pair.otherParty()))
              : ArrangementWording.reason(reason);
      case DECLINED ->
          status
              .proposal()
              .answer()
              .map(answer ->
                  Sentence.verbatim(answer.word().name())
                      .followedBy(Objects.toString(answer.text(), "")))
              .orElse(null);
    };
  }

  private ArrangementRegion toView(Arrangement.Region region) {
    return new ArrangementRegion(
        PlaceText.describePosition(region.place().centre(), context.terms()),
        region.place().radiusMm(),
        PlaceText.describeBand(region.band()),
        Micros.toInstant(region.period().startUs()),
        Micros.toInstant(region.period().endUs()));
  }

  /**
   * Builds the figures for the form.
   *
   * @param objections returns what this party's other plans say against an arrangement
   */
  ArrangementDraft toDraft(
      PairState pair,
      ArrangementCheck check,
      boolean isBroad,
      Function<Arrangement, Optional<Sentence>> objections) {
    AgreedLevels levelCheck = check.levels();
    // The figures are recorded, so they must not depend on where a broad flight really is.
    OptionalLong seenFeet =
        isBroad
            ? OptionalLong.empty()
            : watch.levelFeetOf(check.own().entity(), check.area().largestRegion().place());
    Optional<Arrangement.Vertical> levels =
        levelCheck.suggest(seenFeet, Micros.fromInstant(context.view().instant()));
    Optional<Arrangement.Sequential> times =
        check.suggestTimes(Micros.fromInstant(context.view().instant().plus(LEAD_TIME)));
    EntityId own = check.own().entity();
    EntityId other = check.other().entity();
    return new ArrangementDraft(
        toView(check.area().largestRegion()),
        levels.map(each -> levelOf(each, own)).orElse(null),
        levels.map(each -> levelOf(each, other)).orElse(null),
        times.map(each -> timeOf(each, own)).orElse(null),
        times.map(each -> timeOf(each, other)).orElse(null),
        isBroad,
        levels.isEmpty()
            ? Sentence.displayNameOf("arrangement.no-levels", levelCheck.findWhyNoneFit())
            : noteOn(levels.get(), pair, check, objections),
        times.isEmpty()
            ? Sentence.of("arrangement.no-times")
            : noteOn(times.get(), pair, check, objections));
  }

  /** Returns what may still stand in the way of suggested figures, or null. */
  private static @Nullable Sentence noteOn(
      Arrangement.Method method,
      PairState pair,
      ArrangementCheck check,
      Function<Arrangement, Optional<Sentence>> objections) {
    Arrangement.Region region = check.findRegionFor(method).orElseThrow();
    Optional<Sentence> objection =
        objections.apply(new Arrangement(pair.own(), pair.other(), region, method));
    if (objection.isPresent()) {
      return objection.get();
    }
    return method instanceof Arrangement.Vertical levels
            && !check.levels().isCertainForOther(region, levels)
        ? Sentence.of("arrangement.other-rates", TitleNames.party(pair.otherParty()))
        : null;
  }

  private static String levelOf(Arrangement.Vertical levels, EntityId flight) {
    return (levels.upper().equals(flight) ? levels.atOrAbove() : levels.atOrBelow()).text();
  }

  private static Instant timeOf(Arrangement.Sequential times, EntityId flight) {
    return Micros.toInstant(times.first().equals(flight) ? times.leftByUs() : times.notBeforeUs());
  }
}
