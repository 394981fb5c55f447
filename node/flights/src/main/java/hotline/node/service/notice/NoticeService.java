package hotline.node.service.notice;

import hotline.airspace.Extent;
import hotline.airspace.HeightBand;
import hotline.alarms.TitleNames;
import hotline.api.Reply;
import hotline.api.input.SortieText;
import hotline.api.query.LineQueries;
import hotline.api.request.NoticeRequest;
import hotline.api.view.Crossing;
import hotline.api.view.DisputeGround;
import hotline.api.view.EnteredFlight;
import hotline.api.view.FlightStage;
import hotline.api.view.FlightViews;
import hotline.api.view.LineMode;
import hotline.api.view.MessagingViews;
import hotline.api.view.NoticeStatus;
import hotline.flight.FlightAirspace;
import hotline.flight.life.FlightPhase;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.Body;
import hotline.line.body.Kind;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Coverage;
import hotline.line.notice.EndedNotice;
import hotline.line.notice.Notice;
import hotline.line.rule.Refusals;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.base.RuleRefusals;
import hotline.node.details.ConflictTracker;
import hotline.node.details.DetailExchange;
import hotline.node.message.PlaceText;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.AircraftText;
import hotline.node.service.common.ConditionWording;
import hotline.node.service.common.FlightHistory;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.SigningContext;
import hotline.node.service.common.StatementService;
import hotline.node.service.life.FlightLives;
import hotline.node.service.sortie.EnteredFlightViews;
import hotline.node.service.sortie.VolumeViews;
import hotline.record.cbor.Decoded;
import hotline.safetynet.picture.TrafficPicture;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the views of notices, and executes the requests that change a notice's state or dispute
 * it. {@code PlanningService} handles declarations.
 */
public final class NoticeService implements LineQueries.NoticeQueries {

  /** The maximum number of ended notices listed for each party. Older ones remain in the record. */
  private static final int LISTED_ENDED_NOTICES_MAX = 1_000;

  private final SigningContext context;
  private final DetailExchange detailExchange;
  private final PrivateStore store;
  private final ConflictTracker conflictTracker;
  private final LineCrossingFinder crossingFinder;
  private final ShortNotice shortNotice;
  private final EnteredFlightViews enteredFlights;
  private final FlightLives lives;

  public NoticeService(
      SigningContext context,
      DetailExchange detailExchange,
      PrivateStore store,
      ConflictTracker conflictTracker,
      FlightHistory history,
      Supplier<TrafficPicture> traffic) {
    this.context = context;
    crossingFinder = new LineCrossingFinder(history);
    shortNotice = new ShortNotice(history);
    this.detailExchange = detailExchange;
    this.store = store;
    this.conflictTracker = conflictTracker;
    enteredFlights = new EnteredFlightViews(context, store);
    lives = new FlightLives(context, store, history, traffic, this::plannedFlight);
  }

  public FlightLives lives() {
    return lives;
  }

  @Override
  public List<FlightViews.Notice> notices(boolean includeEnded) {
    Optional<Terms> terms = context.terms();
    Instant now = context.view().instant();
    List<CompactViews.Listed> listed = new ArrayList<>();
    for (Notice each : context.read(state -> List.copyOf(state.notices().liveNotices()))) {
      listed.add(
          new CompactViews.Listed(
              Micros.toInstant(each.startUs()),
              each.entity().hex(),
              () -> toView(each, terms, now)));
    }
    if (includeEnded) {
      for (EndedNotice each : endedNotices()) {
        endedNoticeView(each, terms, now)
            .ifPresent(view ->
                listed.add(new CompactViews.Listed(view.start(), view.entity(), () -> view)));
      }
    }
    return CompactViews.soonestFirst(listed);
  }

  @Override
  public Optional<FlightViews.Notice> notice(String idOrReference) {
    Optional<Terms> terms = context.terms();
    Instant now = context.view().instant();
    return findLiveNotice(idOrReference)
        .map(each -> toView(each, terms, now))
        .or(() ->
            findEndedNotice(idOrReference).flatMap(each -> endedNoticeView(each, terms, now)));
  }

  @Override
  public Optional<FlightViews.NoticeHeading> noticeHeading(String entity) {
    return findLiveNotice(entity)
        .map(each ->
            new FlightViews.NoticeHeading(
                UndeclaredFlights.displayName(store, each.entity()),
                NoticeStatus.valueOf(each.state().name()),
                Micros.toInstant(each.startUs())));
  }

  @Override
  public Optional<EnteredFlight> enteredFlight(String entity, int version) {
    return parseEntityId(entity)
        .map(id -> new NoticeRef(id, version))
        .flatMap(each -> enteredFlights.find(each, ownAirspace(each).localShiftUs()));
  }

  /** Works like {@link #enteredFlight}, but omits the local shift of a broad flight. */
  public Optional<EnteredFlight> plannedFlight(NoticeRef flight) {
    return enteredFlights.find(flight, 0);
  }

  @Override
  public EnteredFlight readSortie(
      NoticeRequest.Route route, boolean isEnteredLater, @Nullable String amended) {
    return enteredFlights.readSortie(route, isEnteredLater, newestVersionOf(amended));
  }

  @Override
  public Map<SortieText.Item, String> unstatedTolerances(@Nullable String amended) {
    return enteredFlights.unstatedTolerances(newestVersionOf(amended));
  }

  private @Nullable NoticeRef newestVersionOf(@Nullable String entity) {
    return Optional.ofNullable(entity)
        .flatMap(this::findLiveNotice)
        .map(Notice::versionRef)
        .orElse(null);
  }

  @Override
  public Optional<FlightViews.Notice> noticeDeclaredAt(long index) {
    return context
        .view()
        .statement(index)
        .filter(statement -> statement.header().kind() == Kind.NOTICE.code())
        .flatMap(statement ->
            Body.decode(Kind.NOTICE, statement.content())
                    instanceof Decoded.Value<Body>(NoticeBody.Declare declared)
                ? notice(declared.entity().hex())
                : Optional.empty());
  }

  private List<EndedNotice> endedNotices() {
    return context.read(state ->
        context.currentAndFormerParties().stream()
            .flatMap(
                party -> state.notices().recentlyEndedBy(party, LISTED_ENDED_NOTICES_MAX).stream())
            .toList());
  }

  /** Finds any retained notice by its ID, or one of the listed ones by its short reference. */
  private Optional<EndedNotice> findEndedNotice(String idOrReference) {
    Optional<EntityId> id = parseEntityId(idOrReference);
    return id.isPresent()
        ? context.read(state -> state.notices().findEnded(id.get()))
        : endedNotices().stream()
            .filter(each -> matchesIdOrReference(each.entity(), idOrReference))
            .findFirst();
  }

  /** Finds a notice that has not ended, by its ID or short reference. */
  public Optional<Notice> findLiveNotice(String idOrReference) {
    return context.read(state ->
        findNotice(idOrReference, state.notices()::findLive, state.notices().liveNotices()));
  }

  /**
   * Finds one of this party's notices that has not ended.
   *
   * @throws RefusedException if there is none
   */
  public Notice requireOwn(String idOrReference) {
    Notice flight =
        findLiveNotice(idOrReference)
            .orElseThrow(() -> RuleRefusals.toException(Refusals.NOTICE_UNKNOWN, idOrReference));
    if (!flight.party().equals(context.party())) {
      throw RuleRefusals.toException(Refusals.NOT_OWNER, flight.party());
    }
    return flight;
  }

  /** Finds a notice by its ID with {@code byId}, or else by its short reference in {@code all}. */
  public static Optional<Notice> findNotice(
      String idOrReference, Function<EntityId, Optional<Notice>> byId, Collection<Notice> all) {
    Optional<EntityId> entity = parseEntityId(idOrReference);
    return entity.isPresent()
        ? byId.apply(entity.get())
        : all.stream()
            .filter(each -> matchesIdOrReference(each.entity(), idOrReference))
            .findFirst();
  }

  private static boolean matchesIdOrReference(EntityId entity, String idOrReference) {
    return entity.hex().equals(idOrReference)
        || TitleNames.flightCode(NoticeText.shortReference(entity))
            .equals(TitleNames.flightCode(idOrReference.toUpperCase(Locale.ROOT)));
  }

  private static Optional<EntityId> parseEntityId(String hex) {
    try {
      return hex.length() == 2 * EntityId.LENGTH_BYTES
          ? Optional.of(new EntityId(HexFormat.of().parseHex(hex)))
          : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * Returns a reference to the latest version of the notice with the given ID or short reference,
   * even if the notice has ended.
   */
  public Optional<NoticeRef> findLatestNoticeRef(String idOrReference) {
    return findLiveNotice(idOrReference)
        .map(Notice::versionRef)
        .or(() ->
            findEndedNotice(idOrReference)
                .map(each -> new NoticeRef(each.entity(), each.version())));
  }

  public Reply changeState(NoticeRequest.ChangeState request) {
    String idOrReference = request.entity();
    Optional<Notice> notice = findLiveNotice(idOrReference);
    NoticeState next = NoticeState.valueOf(request.state().name());
    if (notice.isEmpty()) {
      return StatementService.refused(Refusals.NOTICE_UNKNOWN, idOrReference);
    }

    // A report that an aircraft has deviated from its notice is accepted even if the request names
    // an outdated version of the notice.
    Optional<Reply> outdated = NoticeText.refusalIfOutdated(notice.get(), request.version());
    if (outdated.isPresent() && (next == NoticeState.ENDED || next == NoticeState.ACTIVATED)) {
      return outdated.get();
    }
    NoticeRef ref = notice.get().versionRef();
    return submit(
        next == NoticeState.ENDED
            ? new NoticeBody.End(ref.entity(), ref.version())
            : new NoticeBody.ChangeState(ref.entity(), ref.version(), next));
  }

  /** Submits a notice statement. If it is refused as stale, it is signed and submitted again. */
  public Reply submit(NoticeBody body) {
    Reply reply = context.statements().submit(body);
    for (int tries = 1;
        tries < AmendmentTurns.STALE_SUBMIT_ATTEMPTS_MAX && AmendmentTurns.isRefusedAsStale(reply);
        tries++) {
      reply = context.statements().submit(body);
    }
    return reply;
  }

  public Reply dispute(NoticeRequest.Dispute request) {
    Optional<Notice> notice = findLiveNotice(request.entity());
    var ground = NoticeBody.Ground.valueOf(request.ground().name());
    if (notice.isEmpty()) {
      return StatementService.refused(Refusals.NOTICE_UNKNOWN, request.entity());
    }

    NoticeRef ref = notice.get().versionRef();
    NoticeBody body =
        new NoticeBody.Dispute(ref.entity(), ref.version(), ground, request.reason().strip());
    return NoticeText.refusalIfOutdated(notice.get(), request.version())
        .orElseGet(() -> context.statements().submit(body));
  }

  private FlightViews.Notice toView(Notice notice, Optional<Terms> terms, Instant now) {
    return toView(
        notice,
        notice.party().equals(context.party()),
        List.of(),
        (int)
            conflictTracker.pairStatesOf(notice.entity()).stream()
                .filter(ConflictTracker::mayStillConflict)
                .count(),
        toDeliveryView(notice.saidUs(), notice.index()),
        terms,
        now);
  }

  /**
   * Returns one of this party's notices as other parties see it before any volume is disclosed.
   *
   * @param conflictCount the number of other parties' notices that conflict with it
   */
  public FlightViews.Notice viewForOtherParties(DraftedFlight draft, int conflictCount) {
    Notice notice = draft.notice();
    MessagingViews.Delivery delivery =
        new MessagingViews.Delivery(
            Micros.toInstant(notice.saidUs()), null, null, null, null, null, null, null, null);
    return toView(
        notice,
        false,
        draft.airspace().flown().volumes(),
        conflictCount,
        delivery,
        Optional.of(draft.terms()),
        context.view().instant());
  }

  private FlightViews.Notice toView(
      Notice notice,
      boolean own,
      List<ExactVolume> draftedRoute,
      int conflictCount,
      MessagingViews.Delivery delivery,
      Optional<Terms> terms,
      Instant now) {
    FlightAirspace airspace = own ? ownAirspace(notice.versionRef()) : FlightAirspace.UNKNOWN;
    Map<Integer, ExactVolume> disclosed = own ? Map.of() : disclosedVolumes(notice.versionRef());
    List<ExactVolume> flown = own ? airspace.flown().volumes() : draftedRoute;
    Instant start = Micros.toInstant(notice.startUs());

    return new FlightViews.Notice(
        notice.entity().hex(),
        NoticeText.shortReference(notice.entity()),
        notice.party(),
        own,
        Math.toIntExact(notice.version()),
        NoticeStatus.valueOf(notice.state().name()),
        notice.category(),
        own ? store.label(notice.entity()).orElse(null) : null,
        PlaceText.describeBand(
            notice.extents().stream()
                .map(Extent::heights)
                .reduce(HeightBand::including)
                .orElseThrow()),
        start,
        Micros.toInstant(notice.endUs()),
        start.getEpochSecond() - now.getEpochSecond(),
        terms.filter(known -> shortNotice.isLate(notice, known)).isPresent(),
        terms.map(known -> coverageByPartyConditions(notice, flown, known, now)).orElse(List.of()),
        own
            ? VolumeViews.toVolumeViews(airspace.declared())
            : disclosed.entrySet().stream()
                .map(each -> VolumeViews.toVolumeView(each.getKey(), each.getValue()))
                .toList(),
        CompactViews.cellTokens(
            notice.extents().stream().flatMapToLong(extent -> LongStream.of(extent.cells().ids()))),
        conflictCount,
        notice.disputes().stream()
            .filter(each -> each.mode() == notice.mode())
            .map(each ->
                new FlightViews.Dispute(
                    each.party(),
                    Micros.toInstant(each.saidUs()),
                    DisputeGround.valueOf(each.ground().name()),
                    each.reason()))
            .toList(),
        delivery,
        LineMode.valueOf(notice.mode().name()),
        notice.release(),
        terms
            .map(known ->
                own
                    ? crossingFinder.crossingsOfOwnNotice(notice, airspace.flown().volumes(), known)
                    : crossingFinder.crossingsOfOtherPartyNotice(notice, disclosed.values(), known))
            .orElse(List.of()),
        detailExchange
            .lastTelemetry(notice, now)
            .map(each -> AircraftText.toPositionView(each, terms))
            .orElse(null),
        airspace.isBroad()
            ? BroadFlights.toView(airspace, lives.takeOffOf(notice).orElse(null))
            : null,
        stageOf(notice, own));
  }

  private FlightStage stageOf(Notice notice, boolean own) {
    return switch (own ? lives.phaseOf(notice) : FlightLives.recordedPhaseOf(notice)) {
      case FlightPhase.OnGround _, FlightPhase.Releasing _ -> FlightStage.ON_GROUND;
      case FlightPhase.MayBeAirborne _ -> FlightStage.MAY_BE_AIRBORNE;
      case FlightPhase.Airborne _ -> FlightStage.AIRBORNE;
      case FlightPhase.Landed _ -> FlightStage.LANDED;
    };
  }

  /** Returns whether a flight's extents allow a crossing at short notice. This reads no volume. */
  public boolean mayCrossLate(Notice notice) {
    return context.terms().stream()
        .flatMap(terms -> crossingFinder.crossingsFromExtents(notice, terms).stream())
        .anyMatch(Crossing::isAtShortNotice);
  }

  /**
   * Returns the crossings of agreed lines that these volumes would make if they were declared now.
   */
  public List<Crossing> agreedLineCrossings(
      NoticeRef draft, List<ExactVolume> volumes, Terms terms) {
    return crossingFinder.crossingsOfDraft(
        draft, volumes, Micros.fromInstant(context.clock().instant()), terms);
  }

  /**
   * Builds the view of an ended notice. The in-memory state retains only a few fields of such a
   * notice, so the rest are read from its entry in the record.
   */
  private Optional<FlightViews.Notice> endedNoticeView(
      EndedNotice notice, Optional<Terms> terms, Instant now) {
    return context
        .view()
        .statement(notice.index())
        .flatMap(statement ->
            Body.decode(Kind.NOTICE, statement.content())
                    instanceof Decoded.Value<Body>(NoticeBody.Declare declared)
                ? Optional.of(
                    new Notice(
                        notice.entity(),
                        notice.party(),
                        notice.version(),
                        NoticeState.ENDED,
                        statement.header().mode(),
                        declared.category(),
                        declared.extents(),
                        declared.commitment(),
                        declared.leaves(),
                        declared.answers().orElse(null),
                        declared.release(),
                        statement.header().timeUs(),
                        notice.index(),
                        notice.endIndex(),
                        List.of()))
                : Optional.empty())
        .map(each -> toView(each, terms, now));
  }

  private MessagingViews.Delivery toDeliveryView(long signedAtUs, long index) {
    return new MessagingViews.Delivery(
        Micros.toInstant(signedAtUs),
        context.view().receivedAt(index).orElse(null),
        context.view().confirmedAt(index).orElse(null),
        null,
        null,
        null,
        null,
        null,
        null);
  }

  /**
   * Returns, for each party whose status has a condition, whether that condition allows the notice.
   */
  private List<FlightViews.Covered> coverageByPartyConditions(
      Notice notice, List<ExactVolume> flown, Terms terms, Instant now) {
    List<FlightViews.Covered> coverages = new ArrayList<>();
    for (String party : terms.partyNames()) {
      context
          .read(state ->
              state
                  .statuses()
                  .currentStatus(party, Micros.fromInstant(now), List.of(notice.activity()), terms))
          .ifPresent(status -> {
            var condition = status.condition();
            if (condition != null) {
              Coverage coverage = Coverage.of(notice, condition, terms);
              Sentence why = ConditionWording.explain(coverage, notice, flown, condition, terms);
              coverages.add(new FlightViews.Covered(party, coverage.covered(), why));
            }
          });
    }
    return coverages;
  }

  /** Returns the airspace of one of this party's notices, which is unknown if it cannot be read. */
  public FlightAirspace ownAirspace(NoticeRef notice) {
    try {
      return store.ownAirspace(notice);
    } catch (IOException e) {
      return FlightAirspace.UNKNOWN;
    }
  }

  private Map<Integer, ExactVolume> disclosedVolumes(NoticeRef notice) {
    try {
      Optional<Instant> past = context.view().pastInstant();
      return past.isEmpty()
          ? store.exchanges().disclosedVolumes(notice)
          : store.exchanges().volumesDisclosedAsOf(notice, past.get());
    } catch (IOException e) {
      return Map.of();
    }
  }
}
