package hotline.node.service.flown;

import hotline.airspace.Extent;
import hotline.alarms.TitleNames;
import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.request.NoticeRequest;
import hotline.api.view.UrgentProfile;
import hotline.flight.BlindSpot;
import hotline.flight.CentreLines;
import hotline.flight.FlownFlight;
import hotline.flight.GridBlocks;
import hotline.flight.KnownTraffic;
import hotline.flight.KnownTraffic.Entry;
import hotline.flight.KnownTraffic.Finding;
import hotline.flight.KnownTraffic.Source;
import hotline.flight.Timing;
import hotline.flight.Unexamined;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.NoticeState;
import hotline.line.commitment.ExactVolume;
import hotline.line.disclosure.Extents;
import hotline.line.disclosure.RecordedNotice;
import hotline.line.notice.Notice;
import hotline.line.status.Suspensions;
import hotline.line.terms.Terms;
import hotline.node.base.BoundedMap;
import hotline.node.base.Micros;
import hotline.node.details.DetailExchange;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.ViewContext;
import hotline.node.service.conflict.ArrangedFlights;
import hotline.node.service.life.Activations;
import hotline.node.service.notice.DeclaredExtents;
import hotline.node.service.notice.DraftedFlight;
import hotline.node.service.notice.NoticeService;
import hotline.node.service.notice.UndeclaredFlights;
import hotline.node.service.notice.UntimelyFlight;
import hotline.node.watch.keepout.KeepOutObstacle;
import hotline.node.watch.keepout.KeepOutObstacles;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Fills the {@link KnownTraffic} from the record, the keep-outs and the private database. It alone
 * decides what counts as traffic, and what may be missing from it. It sends nothing, and is
 * thread-safe.
 */
public final class TrafficCollector {

  private static final int CACHED_SURROUNDINGS_MAX = 1_000;

  /** Another party's flight that the record shows to be early or late. */
  public record Retimed(Notice notice, Timing timing) {}

  private record HeldKey(Extents extents, long termsNumber) {}

  private final ViewContext context;
  private final PrivateStore store;
  private final DetailExchange exchange;
  private final Activations activations;
  private final FlownFlights flown;
  private final ArrangedFlights arranged;
  private final Supplier<List<Sentence>> recordGaps;
  private final Map<HeldKey, Extents> heldSurroundings =
      Collections.synchronizedMap(BoundedMap.evictingLeastRecentlyUsed(CACHED_SURROUNDINGS_MAX));

  /**
   * Creates the collector.
   *
   * @param recordGaps gives the reasons why the record may lack flights at present
   */
  public TrafficCollector(
      ViewContext context,
      PrivateStore store,
      DetailExchange exchange,
      NoticeService notices,
      FlownFlights flown,
      ArrangedFlights arranged,
      Supplier<List<Sentence>> recordGaps) {
    this.recordGaps = recordGaps;
    this.arranged = arranged;
    this.context = context;
    this.store = store;
    this.exchange = exchange;
    activations = notices.lives().activations();
    this.flown = flown;
  }

  public ArrangedFlights arranged() {
    return arranged;
  }

  public FlownFlights flown() {
    return flown;
  }

  /** Returns the traffic that a flight can meet where it is. */
  public KnownTraffic around(FlownFlight flight, Terms terms) {
    return within(surroundingsOf(flight, terms), terms);
  }

  private static List<Extent> surroundingsOf(FlownFlight flight, Terms terms) {
    return atBothTimes(
        Extents.enclosingWithMinima(
                flight.airspace().declared(), terms.minima(), terms.granularity())
            .list(),
        flight.timing());
  }

  /** Returns some extents of a flight at its declared and at its real time. */
  public static List<Extent> atBothTimes(List<Extent> extents, Timing timing) {
    return timing.withDeclared().stream().flatMap(each -> each.applyTo(extents).stream()).toList();
  }

  /**
   * Returns all of this party's flights and all keep-outs, with the other traffic in some extents.
   *
   * @throws RefusedException if the private database cannot be read
   */
  public KnownTraffic within(List<Extent> reach, Terms terms) {
    long nowUs = Micros.fromInstant(context.clock().instant());
    List<Entry> entries = new ArrayList<>();
    Map<NoticeRef, Retimed> others = new TreeMap<>();
    context
        .read(state ->
            state
                .notices()
                .findOverlapping(
                    context.party(),
                    context.config().mode(),
                    reach,
                    terms.separation().datumMarginFt()))
        .forEach(each -> others.put(each.versionRef(), new Retimed(each, Timing.DECLARED)));
    for (Retimed each : retimedFlights(terms)) {
      if (others.containsKey(each.notice.versionRef()) || isWithin(each, reach, terms)) {
        others.put(each.notice.versionRef(), each);
      }
    }
    others.values().forEach(each -> addOtherFlight(each, terms, entries));
    addOwnFlights(terms, entries);
    addHeldAirspace(reach, terms, entries);
    KeepOutObstacles.Checked keepOuts = context.keepOuts().checked();
    for (KeepOutObstacle each : keepOuts.obstacles()) {
      entries.add(
          new KnownTraffic.KeepOut(
              new Source(each.party(), each.id(), null),
              each.volumes().stream().map(volume -> new ExactVolume(volume, null)).toList()));
    }
    return new KnownTraffic(
        context.party(),
        entries,
        blindSpotsWith(keepOuts),
        suspensions(terms),
        terms.minima(),
        terms.granularity(),
        nowUs);
  }

  /**
   * Returns the suspensions that apply to this node's flights. An exercise on a live line has none.
   */
  public Suspensions suspensions(Terms terms) {
    long nowUs = Micros.fromInstant(context.clock().instant());
    return context.read(state ->
        state.agreement().mode().filter(context.config().mode()::equals).isPresent()
            ? Suspensions.at(nowUs, state.statuses(), terms)
            : Suspensions.none(terms));
  }

  /** Names the suspensions that a flight enters, whether or not they block this party. */
  List<Sentence> describeSuspensionsAlong(FlownFlight flight, Terms terms) {
    Suspensions all = suspensions(terms);
    return all.isEmpty()
        ? List.of()
        : all.enteredBy(flight.activity(terms.granularity())).stream()
            .filter(each -> each.fromUs() < flight.times().endUs())
            .map(each ->
                Sentence.of(
                    "danger.suspended.here",
                    TitleNames.party(each.status().party()),
                    Micros.toInstant(each.status().effectiveUs()).truncatedTo(ChronoUnit.MINUTES),
                    each.status().scope().describe()))
            .toList();
  }

  /**
   * Says which suspensions keep a draft from being called clear, and whether the rules will refuse
   * it. The result is empty if the draft enters none that blocks this party.
   */
  public List<Sentence> suspensionGapsOf(DraftedFlight draft) {
    Terms terms = draft.terms();
    Suspensions all = suspensions(terms);
    if (all.isEmpty()) {
      return List.of();
    }
    Notice notice = draft.notice();
    FlownFlight flight =
        flown.flightOf(
            notice.versionRef(),
            draft.airspace(),
            NoticeRequest.Declare.builder(notice.category()).build(),
            terms);
    List<Sentence> gaps = new ArrayList<>();
    if (all.blockedFromUs(context.party(), flight.activity(terms.granularity()))
        < flight.times().endUs()) {
      gaps.addAll(describeSuspensionsAlong(flight, terms));
    }
    if (DeclaredExtents.isRefusedBySuspension(
        context, notice, draft.airspace().declared(), terms)) {
      gaps.add(Sentence.of("notice.check.refused"));
    }
    return gaps;
  }

  private List<BlindSpot> blindSpotsWith(KeepOutObstacles.Checked keepOuts) {
    return Stream.concat(
            recordGaps.get().stream().map(BlindSpot::ofFlights),
            keepOuts.partiesOverLimit().stream()
                .map(party -> Sentence.of("keep-out.blind-spot", TitleNames.party(party)))
                .map(reason -> new BlindSpot(BlindSpot.Missing.KEEP_OUTS, reason)))
        .toList();
  }

  /**
   * Returns why no flight can be called clear at present. The urgent profile is left out, because
   * it is permanent, and previews and imports state it in their own way.
   */
  public List<Sentence> temporaryBlindSpots() {
    Optional<Sentence> profile = context.config().urgentProfile().map(UrgentProfile::sentence);
    return blindSpotsWith(context.keepOuts().checked()).stream()
        .map(BlindSpot::reason)
        .filter(each -> !profile.equals(Optional.of(each)))
        .toList();
  }

  /** Says what a check could not examine. The result is empty only if it examined everything. */
  public List<Sentence> describe(Unexamined unexamined) {
    return Stream.concat(
            Stream.of(name("board.why.not-known", unexamined.flights().stream())),
            unexamined.blindSpots().stream().map(BlindSpot::reason))
        .filter(each -> !each.isEmpty())
        .toList();
  }

  /**
   * Returns the other parties' flights that a flight may meet because either is off its time. This
   * is fast if all are on time, so it can be asked for each row of an import.
   */
  public List<Finding> untimelyFindingsOf(FlownFlight flight, Terms terms) {
    if (flight.timing().isAsDeclared()
        && retimedFlights(terms).isEmpty()
        && UntimelyFlight.findHeld(context).isEmpty()) {
      return List.of();
    }
    return around(flight, terms)
        .compare(
            flight,
            0,
            each ->
                each.source().notice() != null
                    && !each.source().party().equals(context.party())
                    && (each.kind() == KnownTraffic.Kind.HELD || !each.isAsDeclared()))
        .findingsAfter(0);
  }

  /** Returns whether a flight enters some extents at its real time. */
  public static boolean isWithin(Retimed flight, List<Extent> reach, Terms terms) {
    return overlap(flight.timing.applyTo(flight.notice.extents()), reach, terms);
  }

  private static boolean overlap(List<Extent> some, List<Extent> others, Terms terms) {
    var extents = new Extents(some);
    return others.stream()
        .anyMatch(each ->
            extents.overlaps(new Extents(List.of(each)), terms.separation().datumMarginFt()));
  }

  /**
   * Returns the other parties' flights that were activated early or late, and may still be flying.
   */
  public List<Retimed> retimedFlights(Terms terms) {
    long nowUs = Micros.fromInstant(context.clock().instant());
    List<Notice> flying =
        context.read(state ->
            state.notices().liveNotices().stream()
                .filter(each ->
                    each.state() != NoticeState.ACCEPTED && each.mode() == context.config().mode())
                .filter(each -> !each.party().equals(context.party()))
                .toList());
    List<Retimed> found = new ArrayList<>();
    for (Notice each : flying) {
      Timing timing = read(() -> activations.timingOf(each, terms));
      if (!timing.isAsDeclared()
          && each.endUs() + timing.latestUs() > nowUs
          && mayFollowTimetable(each, terms)) {
        found.add(new Retimed(each, timing));
      }
    }
    return found;
  }

  /** The activation of an area, or of the blocks of a broad flight, tells nothing about a delay. */
  private boolean mayFollowTimetable(Notice flight, Terms terms) {
    List<ExactVolume> known = disclosedVolumes(flight.versionRef());
    long wholeUs = flight.endUs() - flight.startUs() - 2 * terms.granularity().timeUs();
    return known.isEmpty()
        ? !GridBlocks.mayBeWithin(new Extents(flight.extents()))
        : !GridBlocks.areBlocks(known)
            && new CentreLines(known)
                .withPaths().stream()
                    .anyMatch(each ->
                        each.path() != null
                            || each.volume().times().endUs() - each.volume().times().startUs()
                                < wholeUs);
  }

  /** Returns the volumes that another party has disclosed of a flight. */
  public List<ExactVolume> disclosedVolumes(NoticeRef flight) {
    return List.copyOf(read(() -> store.exchanges().disclosedVolumes(flight)).values());
  }

  private void addOtherFlight(Retimed flight, Terms terms, List<Entry> entries) {
    Notice notice = flight.notice;
    Source source = Source.of(notice.party(), notice.versionRef());
    RecordedNotice recorded = DetailExchange.toRecordedNotice(notice, notice.endUs());
    entries.add(
        new KnownTraffic.OtherFlight(source, disclosedVolumes(notice.versionRef()), flight.timing));
    entries.add(
        new KnownTraffic.Gap(
            source,
            recorded.extents(),
            flight.timing,
            around -> read(() -> exchange.unansweredExtents(around, recorded, terms)).isEmpty()));
  }

  private void addOwnFlights(Terms terms, List<Entry> entries) {
    Map<NoticeRef, Extents> lost = flown.extentsByNotice();
    for (FlownFlight each : flown.including(lost.keySet(), terms)) {
      flown
          .unflownPartOf(each)
          .ifPresent(rest ->
              entries.add(
                  new KnownTraffic.OwnFlight(Source.of(context.party(), each.ref()), rest)));
      lost.remove(each.ref());
    }
    lost.forEach((ref, extents) ->
        entries.add(
            new KnownTraffic.Gap(
                Source.of(context.party(), ref), extents, Timing.DECLARED, _ -> false)));
  }

  private void addHeldAirspace(List<Extent> reach, Terms terms, List<Entry> entries) {
    for (UntimelyFlight each : UntimelyFlight.findHeld(context)) {
      Extents held = each.heldAirspace();
      if (overlap(held.list(), reach, terms)) {
        entries.add(
            new KnownTraffic.Held(
                Source.of(each.notice().party(), each.notice().versionRef()),
                held,
                heldSurroundings.computeIfAbsent(
                    new HeldKey(held, terms.number()), _ -> each.surroundings(terms))));
      }
    }
  }

  /** Names a keep-out, a flight of this party by its label, or one of another by its reference. */
  public Sentence nameOf(Source source) {
    if (source.notice() == null) {
      return context.keepOuts().nameOf(source.id(), source.party());
    }
    EntityId flight = source.flight().entity();
    return Sentence.verbatim(
        source.party().equals(context.party())
            ? UndeclaredFlights.displayName(store, flight)
            : TitleNames.flightOf(source.party(), NoticeText.shortReference(flight)));
  }

  /** Returns a sentence whose only value names the first few of some findings, or an empty one. */
  public Sentence name(String key, Stream<Finding> findings) {
    return nameAll(key, findings.map(Finding::source));
  }

  /** Works like {@link #name} for flights or keep-outs, and counts those that it leaves out. */
  Sentence nameAll(String key, Stream<Source> sources) {
    List<Sentence> all = sources.distinct().map(this::nameOf).distinct().toList();
    List<Sentence> named = new ArrayList<>(all.stream().limit(context.limits().names()).toList());
    if (all.size() > named.size()) {
      named.add(Sentence.verbatim("+" + (all.size() - named.size())));
    }
    return all.isEmpty() ? Sentence.EMPTY : Sentence.of(key, Sentence.join(", ", named));
  }

  private interface Reading<T> {
    T get() throws IOException;
  }

  private static <T> T read(Reading<T> reading) {
    try {
      return reading.get();
    } catch (IOException e) {
      throw new RefusedException(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
    }
  }
}
