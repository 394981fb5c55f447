package hotline.node.service.conflict;

import hotline.airspace.AgreedMinima;
import hotline.airspace.ClosestApproach;
import hotline.airspace.HeightBand;
import hotline.airspace.Position;
import hotline.airspace.TimeInterval;
import hotline.api.query.LineQueries;
import hotline.api.view.AnswerWord;
import hotline.api.view.ArrangementViews;
import hotline.api.view.Certainty;
import hotline.api.view.ConflictName;
import hotline.api.view.ConflictState;
import hotline.api.view.FlightViews;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.message.Arrangement;
import hotline.line.notice.Notice;
import hotline.line.planning.Conflict;
import hotline.line.terms.Terms;
import hotline.node.base.BoundedMap;
import hotline.node.base.Micros;
import hotline.node.details.ConflictTracker;
import hotline.node.details.ConflictTracker.ConflictAssessment;
import hotline.node.details.ConflictTracker.PairState;
import hotline.node.message.MessageStatus;
import hotline.node.message.PlaceText;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.MinimaText;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.SigningContext;
import hotline.node.service.life.FlightLives;
import hotline.node.service.message.MessageViews;
import hotline.record.statement.StatementId;
import hotline.safetynet.danger.DangerRegister;
import hotline.safetynet.flight.BindingArrangements;
import hotline.safetynet.picture.TrafficPicture;
import hotline.text.Sentence;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the views of conflicts. */
public final class ConflictViews implements LineQueries.ConflictQueries {
  /** Orders conflicts by the start of their overlap, then by reference. */
  public static final Comparator<FlightViews.Conflict> SOONEST_FIRST =
      Comparator.comparing(FlightViews.Conflict::overlapStart)
          .thenComparing(FlightViews.Conflict::reference);

  private static final int DESCRIBED_PLACES_MAX = 2_000;

  private final SigningContext context;
  private final ConflictTracker conflictTracker;
  private final MessageViews messageViews;
  private final PrivateStore store;
  private final ArrangementViewBuilder arrangementViews;
  private final AcceptedConflicts accepted;
  final Arrangements arrangements;

  /** Describing a place takes several geodesics, and every update of a page lists all conflicts. */
  private final Map<PlaceKey, FlightViews.Place> describedPlaces =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(DESCRIBED_PLACES_MAX));

  private record PlaceKey(Position position, Optional<Long> termsNumber) {}

  public ConflictViews(
      SigningContext context,
      PrivateStore store,
      ConflictTracker conflictTracker,
      MessageViews messageViews,
      FlightLives lives,
      Supplier<TrafficPicture> traffic,
      DangerRegister dangers) {
    this.context = context;
    this.conflictTracker = conflictTracker;
    this.messageViews = messageViews;
    this.store = store;
    accepted = new AcceptedConflicts(context.clock());
    arrangementViews =
        new ArrangementViewBuilder(context, new ArrangementWatch(context, lives, traffic, dangers));
    arrangements =
        new Arrangements(
            context, store, conflictTracker, messageViews::unrecordedArrangementEndings);
  }

  @Override
  public List<FlightViews.Conflict> conflicts(boolean includeCleared) {
    Optional<Terms> terms = context.terms();
    List<FlightViews.Conflict> views = new ArrayList<>();
    for (PairState each : conflictTracker.allPairStates()) {
      boolean isOpen = ConflictTracker.mayStillConflict(each);
      if (isOpen || (includeCleared && each.lastConflict() != null)) {
        toView(each, isOpen, terms).ifPresent(views::add);
      }
    }
    views.sort(SOONEST_FIRST);
    return views;
  }

  @Override
  public Optional<ArrangementViews.ArrangementDraft> arrangementDraft(String conflict) {
    PairState pair = findOpenPair(conflict).orElse(null);
    if (pair == null) {
      return Optional.empty();
    }
    try {
      boolean isBroad = store.ownAirspace(pair.own()).isBroad();
      return arrangements
          .checkOf(pair)
          .map(check ->
              arrangementViews.toDraft(pair, check, isBroad, it -> findObjection(pair, it)));
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the volumes of a flight", e);
    }
  }

  private Optional<Sentence> findObjection(PairState pair, Arrangement draft) {
    if (arrangements.contradictsEarlierOne(pair, draft, Long.MAX_VALUE)) {
      return Optional.of(Sentence.of("arrangement.refused.contradicts"));
    }
    return arrangements.breaksRoute(pair, draft)
        ? Optional.of(Sentence.of("arrangement.broad.route"))
        : Optional.empty();
  }

  @Override
  public Set<String> proposalsShownOnConflicts() {
    Set<StatementId> ids = new HashSet<>();
    for (PairState pair : openPairs()) {
      arrangements.proposalsFor(pair).stream()
          .filter(each -> each.affirm().filter(answer -> answer.text() != null).isEmpty())
          .forEach(each -> ids.add(each.message().id()));
      arrangements
          .proposalOf(pair)
          .filter(each -> each.state() == ArrangementViews.ArrangementState.UNFIT)
          .ifPresent(each -> ids.remove(each.proposal().message().id()));
    }
    return ids.stream().map(StatementId::toString).collect(Collectors.toSet());
  }

  public AcceptedConflicts accepted() {
    return accepted;
  }

  public ArrangedFlights arrangedFlights() {
    return new ArrangedFlights(context, conflictTracker, arrangements, arrangementViews);
  }

  /**
   * Returns the arrangements for the checks of live traffic. One that cannot be verified at present
   * still binds its pilot.
   *
   * @param isRestoring whether the conflicts were being restored before this call
   */
  public BindingArrangements bindingArrangements(boolean isRestoring) {
    return new BindingArrangements(
        openPairs().stream()
            .flatMap(pair ->
                arrangements
                    .arrangementOf(pair)
                    .filter(each -> each.state() != ArrangementViews.ArrangementState.ENDED)
                    .map(each ->
                        arrangementViews.watch().toBinding(each.proposal(), pair.own().entity()))
                    .stream())
            .toList(),
        !isRestoring);
  }

  List<PairState> openPairs() {
    return conflictTracker.allPairStates().stream()
        .filter(ConflictTracker::mayStillConflict)
        .toList();
  }

  /**
   * Finds the only open conflict that has a name or a reference. An amendment can reverse the two
   * halves of a reference, so both orders are accepted.
   */
  Optional<PairState> findOpenPair(String typed) {
    List<PairState> named =
        openPairs().stream()
            .filter(each ->
                Stream.of(
                        conflictReference(each.own(), each.other(), true),
                        conflictReference(each.own(), each.other(), false),
                        ConflictName.of(
                            NoticeText.shortReference(each.own().entity()),
                            NoticeText.shortReference(each.other().entity())))
                    .anyMatch(typed.strip()::equalsIgnoreCase))
            .toList();
    return named.size() == 1 ? Optional.of(named.getFirst()) : Optional.empty();
  }

  /** Builds the view of a conflict with a notice that this party has not declared yet. */
  public FlightViews.Conflict draftConflictView(
      PairState pairState, Notice ownNotice, Notice otherNotice) {
    return pairState.assessment() instanceof ConflictAssessment.Exact(Conflict conflict)
        ? exactConflictView(pairState, true, conflict, context.terms())
        : possibleConflictView(pairState, true, ownNotice, otherNotice);
  }

  private Optional<FlightViews.Conflict> toView(
      PairState pairState, boolean isOpen, Optional<Terms> terms) {
    Conflict exact =
        pairState.assessment() instanceof ConflictAssessment.Exact(Conflict now)
            ? now
            : pairState.lastConflict();
    return exact != null
        ? Optional.of(exactConflictView(pairState, isOpen, exact, terms))
        : possibleConflictView(pairState, isOpen);
  }

  private FlightViews.Conflict exactConflictView(
      PairState pairState, boolean isOpen, Conflict conflict, Optional<Terms> terms) {
    boolean known = !isOpen || pairState.assessment() instanceof ConflictAssessment.Exact;
    return buildConflictView(
        pairState,
        isOpen,
        known ? Certainty.EXACT : Certainty.POSSIBLE,
        conflict.times().startUs(),
        conflict.times().endUs(),
        conflict.heights(),
        describePlace(conflict.place(), terms),
        conflict);
  }

  private FlightViews.Place describePlace(Position position, Optional<Terms> terms) {
    return describedPlaces.computeIfAbsent(
        new PlaceKey(position, terms.map(Terms::number)),
        _ -> PlaceText.describePosition(position, terms));
  }

  /** Builds the view of a possible conflict from the coarse extents in the record. */
  private Optional<FlightViews.Conflict> possibleConflictView(PairState pairState, boolean isOpen) {
    Optional<Notice> ownNotice =
        context.read(state -> state.notices().findLive(pairState.own().entity()));
    Optional<Notice> otherNotice =
        context.read(state -> state.notices().findLive(pairState.other().entity()));
    return ownNotice.isEmpty() || otherNotice.isEmpty()
        ? Optional.empty()
        : Optional.of(possibleConflictView(pairState, isOpen, ownNotice.get(), otherNotice.get()));
  }

  private FlightViews.Conflict possibleConflictView(
      PairState pairState, boolean isOpen, Notice ownNotice, Notice otherNotice) {
    return buildConflictView(
        pairState,
        isOpen,
        Certainty.POSSIBLE,
        Math.max(ownNotice.startUs(), otherNotice.startUs()),
        Math.min(ownNotice.endUs(), otherNotice.endUs()),
        ownNotice.extents().getFirst().heights(),
        null,
        null);
  }

  private FlightViews.Conflict buildConflictView(
      PairState pairState,
      boolean isOpen,
      Certainty certainty,
      long startUs,
      long endUs,
      HeightBand heights,
      FlightViews.@Nullable Place place,
      @Nullable Conflict exact) {
    ClosestApproach closestApproach = exact == null ? null : exact.closest();
    AgreedMinima.Applied minima = exact == null ? null : exact.minima();
    boolean marginsOnly = exact != null && certainty == Certainty.EXACT && exact.marginsOnly();
    boolean isOursToMove = conflictTracker.requests().requestOf(pairState).mustOwnNoticeMove();
    String partyToMove = isOursToMove ? context.party() : pairState.otherParty();
    String requester = isOursToMove ? pairState.otherParty() : context.party();
    List<StatementId> conflictMessageIds =
        conflictTracker
            .requests()
            .messagesOf(pairState.own(), pairState.other(), requester)
            .stream()
            .filter(this::isMessageVisibleAtViewTime)
            .toList();
    Optional<StatementId> answered =
        conflictMessageIds.stream()
            .filter(each -> finalAnswerOf(each, partyToMove).isPresent())
            .findFirst();
    Optional<StatementId> id = answered.or(() -> conflictMessageIds.stream().findFirst());
    Optional<AnswerWord> answer = answered.flatMap(each -> finalAnswerOf(each, partyToMove));
    ConflictState state =
        !isOpen
            ? ConflictState.CLEARED
            : answer.filter(AnswerWord.UNABLE::equals).isPresent()
                ? ConflictState.UNABLE
                : ConflictState.OPEN;
    List<StatementId> counterMessageIds =
        state != ConflictState.UNABLE
            ? List.of()
            : conflictTracker
                .requests()
                .messagesOf(pairState.own(), pairState.other(), partyToMove)
                .stream()
                .filter(this::isMessageVisibleAtViewTime)
                .toList();
    Optional<PairState> declared = Optional.of(pairState).filter(this::isDeclared);
    Optional<Arrangements.Status> agreed = declared.flatMap(arrangements::arrangementOf);
    boolean isArranged =
        agreed.filter(each -> each.state() == ArrangementViews.ArrangementState.AGREED).isPresent();
    return new FlightViews.Conflict(
        conflictReference(pairState),
        pairState.own().entity().hex(),
        NoticeText.shortReference(pairState.own().entity()),
        pairState.other().entity().hex(),
        NoticeText.shortReference(pairState.other().entity()),
        pairState.otherParty(),
        certainty,
        state,
        partyToMove,
        Micros.toInstant(startUs),
        Micros.toInstant(endUs),
        PlaceText.describeBand(heights),
        place,
        exact == null ? null : closestAt(exact),
        closestApproach == null ? null : closestApproach.horizontalMm(),
        closestApproach == null ? null : closestApproach.verticalFeet(),
        id.map(StatementId::toString).orElse(null),
        isOpen
            && !isArranged
            && partyToMove.equals(context.party())
            && id.isPresent()
            && answer.isEmpty(),
        counterMessageIds.stream().findFirst().map(StatementId::toString).orElse(null),
        counterMessageIds.stream()
            .anyMatch(
                each -> finalAnswerOf(each, requester).equals(Optional.of(AnswerWord.UNABLE))),
        minima == null ? null : MinimaText.toView(minima),
        marginsOnly,
        marginsOnly
            && state == ConflictState.OPEN
            && isFlownAsDeclared(pairState.own())
            && isFlownAsDeclared(pairState.other()),
        agreed.map(each -> arrangementViews.toView(pairState, each)).orElse(null),
        declared
            .flatMap(arrangements::proposalOf)
            .map(each ->
                arrangementViews.toView(
                    pairState, each, arrangements.cautionOf(pairState, each).orElse(null)))
            .orElse(null),
        exact == null ? List.of() : exact.meetings().stream().map(ConflictViews::toView).toList(),
        answer.isPresent(),
        isOpen && declared.filter(this::isOnlyOursOnGround).isPresent(),
        accepted.contains(pairState.own(), pairState.other()));
  }

  private static @Nullable Instant closestAt(Conflict conflict) {
    ClosestApproach closest = conflict.closest();
    Long timeUs = closest == null ? conflict.expectedUs() : Long.valueOf(closest.timeUs());
    return timeUs == null ? null : Micros.toInstant(timeUs);
  }

  private boolean isOnlyOursOnGround(PairState pairState) {
    return context
            .read(state -> state.notices().findLive(pairState.other().entity()))
            .filter(each -> each.state() != NoticeState.ACCEPTED)
            .isPresent()
        && !arrangementViews.watch().mayHaveLeft(pairState.own().entity());
  }

  private static FlightViews.ConflictPeriod toView(TimeInterval times) {
    return new FlightViews.ConflictPeriod(
        Micros.toInstant(times.startUs()), Micros.toInstant(times.endUs()));
  }

  /** Returns false for the draft of an amendment, which no arrangement covers. */
  private boolean isDeclared(PairState pairState) {
    return context.read(state -> state.notices().findOwningParty(pairState.own())).isPresent();
  }

  private boolean isFlownAsDeclared(NoticeRef flight) {
    return !conflictTracker.flightsOffTheirPaths().contains(flight.entity())
        && context
            .read(state -> state.notices().findLive(flight.entity()))
            .filter(notice -> notice.state().isDeviating())
            .isEmpty();
  }

  /**
   * Returns whether a CONFLICT message should be shown. A view of a past instant shows only the
   * messages that had been recorded by then.
   */
  private boolean isMessageVisibleAtViewTime(StatementId messageId) {
    return context.view().pastInstant().isEmpty() || context.view().isRecorded(messageId);
  }

  /** Returns a party's first answer to a CONFLICT message, ignoring STANDBY. */
  private Optional<AnswerWord> finalAnswerOf(StatementId messageId, String party) {
    return messageViews
        .find(messageId)
        .flatMap(each -> each.progressOf(party))
        .flatMap(MessageStatus.PartyProgress::finalAnswer)
        .map(MessageStatus.AnswerDetails::word);
  }

  /**
   * Returns the short reference of a conflict, which is the same for both parties. It names first
   * the notice that was recorded earlier.
   */
  private static String conflictReference(PairState pairState) {
    return conflictReference(pairState.own(), pairState.other(), pairState.mustOwnNoticeMove());
  }

  /**
   * Returns the reference of the conflict between one of this party's notices and another party's.
   */
  public static String conflictReference(
      NoticeRef ownNotice, NoticeRef otherNotice, boolean mustOwnNoticeMove) {
    return mustOwnNoticeMove
        ? "C-" + referenceWithoutPrefix(otherNotice) + "-" + referenceWithoutPrefix(ownNotice)
        : "C-" + referenceWithoutPrefix(ownNotice) + "-" + referenceWithoutPrefix(otherNotice);
  }

  private static String referenceWithoutPrefix(NoticeRef notice) {
    return NoticeText.shortReference(notice.entity()).substring(2);
  }
}
