package hotline.node.service.traffic;

import static hotline.airspace.typed.TypedDistance.NAUTICAL_MILE_MM;

import hotline.airspace.conformance.Fit;
import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.query.ConformanceApi;
import hotline.api.request.TrafficRequest;
import hotline.api.view.ConformanceState;
import hotline.api.view.ConformanceViews;
import hotline.api.view.MatchedBy;
import hotline.api.view.NoticeStatus;
import hotline.api.view.StripViews;
import hotline.api.view.traffic.TrafficViews;
import hotline.line.base.EntityId;
import hotline.line.body.NoticeState;
import hotline.line.notice.Notice;
import hotline.line.rule.Refusals;
import hotline.node.base.ChangeCounter;
import hotline.node.base.Micros;
import hotline.node.own.AircraftIdentifierStore;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.StatementService;
import hotline.node.service.notice.NoticeService;
import hotline.node.watch.WatchContext;
import hotline.node.watch.conformance.FlightPublisher;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.flight.AircraftIdentifiers;
import hotline.safetynet.flight.ConformanceStatus;
import hotline.safetynet.flight.FormationStatus;
import hotline.safetynet.flight.MatchedFlights;
import hotline.safetynet.flight.MemberNames;
import hotline.safetynet.flight.PlanAdherence;
import hotline.text.Sentence;
import hotline.traffic.track.Track;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds the views that show whether this party's aircraft conform to their notices, and stores the
 * identifiers, such as the call sign, that link an aircraft to a notice.
 */
public final class ConformanceService implements ConformanceApi {
  private static final long MICROS_PER_SECOND = 1_000_000;

  /** The parts of the open record with which identifiers are read and changed. */
  public record Storage(
      AircraftIdentifierStore identifiers, NoticeService notices, FlightPublisher publisher) {}

  private final WatchContext context;
  private final ChangeCounter changeCounter;
  private final Supplier<Storage> storage;
  private final SafetyNet net;
  private final StripService strips;

  /**
   * Creates the service.
   *
   * @param storage throws an exception while the record is unavailable. The views of the current
   *     flights do not use it
   */
  public ConformanceService(
      WatchContext context, Supplier<Storage> storage, SafetyNet net, StripService strips) {
    this.strips = strips;
    this.context = context;
    changeCounter = context.changes();
    this.storage = storage;
    this.net = net;
  }

  @Override
  public List<StripViews.AircraftStrip> strips() {
    return strips.strips();
  }

  @Override
  public List<StripViews.StripRelease> stripReleases() {
    return strips.releases();
  }

  @Override
  public List<StripViews.AircraftStrip> watchedAircraftOf(String flight) {
    return strips.watchedAircraftOf(flight);
  }

  @Override
  public StripViews.Attention stripsNeedingAttention() {
    return strips.needingAttention();
  }

  @Override
  public List<ConformanceViews.Flight> conformance() {
    return flights().statuses().stream()
        .sorted(
            Comparator.comparing((ConformanceStatus each) -> each.proposal() == null)
                .thenComparing(each -> each.state() != PlanAdherence.OUTSIDE)
                .thenComparing(each -> each.state() != PlanAdherence.LEAVING)
                .thenComparing(each -> each.notice().entity()))
        .map(this::toView)
        .toList();
  }

  @Override
  public Optional<ConformanceViews.FlownBy> aircraftIdentifiers(String idOrReference) {
    return storage
        .get()
        .notices()
        .findLiveNotice(idOrReference)
        .map(Notice::entity)
        .flatMap(flight ->
            store()
                .findIdentifiers(flight)
                .or(() ->
                    Optional.of(AircraftIdentifiers.UNKNOWN)
                        .filter(_ -> !store().membersOf(flight).isEmpty()))
                .map(identifiers -> toView(identifiers, store().membersOf(flight))));
  }

  @Override
  public List<ConformanceViews.Formation> formations() {
    return flights().formations().values().stream()
        .map(
            each -> FormationViews.toView(each, context.label(each.notice().entity()).orElse(null)))
        .toList();
  }

  private MatchedFlights flights() {
    return net.picture().flights();
  }

  private AircraftIdentifierStore store() {
    return storage.get().identifiers();
  }

  private static ConformanceViews.FlownBy toView(
      AircraftIdentifiers identifiers, List<String> members) {
    return new ConformanceViews.FlownBy(
        identifiers.callsign(),
        identifiers.address(),
        identifiers.squawk(),
        identifiers.track(),
        members.isEmpty() ? null : members);
  }

  private ConformanceViews.Flight toView(ConformanceStatus status) {
    Notice notice = status.notice();
    AircraftIdentifiers identifiers = status.flownBy();
    Track track = status.track();
    Fit.Outside deviation = status.fit();
    return new ConformanceViews.Flight(
        notice.entity().hex(),
        NoticeText.shortReference(notice.entity()),
        Math.toIntExact(notice.version()),
        NoticeStatus.valueOf(notice.state().name()),
        context.label(notice.entity()).orElse(null),
        toView(identifiers, context.flights().membersOf(notice.entity())),
        track == null
            ? null
            : new TrafficViews.Aircraft(
                track.id(),
                track.callsign(),
                track.pressureFt(),
                true,
                TrafficService.doubtOf(track)),
        track == null || status.by() == null ? null : MatchedBy.valueOf(status.by().name()),
        ConformanceState.valueOf(status.state().name()),
        Micros.toInstant(status.sinceUs()).truncatedTo(ChronoUnit.MILLIS),
        deviation == null ? null : deviation.horizontalMm(),
        deviation == null ? null : deviation.verticalFeet(),
        deviation == null ? null : deviation.timeUs() / 1_000,
        status.datumsDiffer(),
        status.leavesInS(),
        status.proposal() == null ? null : NoticeStatus.valueOf(status.proposal().name()),
        describeConformance(status, flights().formations().get(notice.entity())));
  }

  static Sentence describeConformance(
      ConformanceStatus status, @Nullable FormationStatus formation) {
    Fit.Outside deviation = status.fit();
    String says = status.isBroad() ? "broad.says" : "conformance.says";
    Sentence text =
        switch (status.state()) {
          case NO_VOLUMES -> Sentence.of("conformance.says.no-volumes");
          case NO_TRACK -> Sentence.of("conformance.says.no-track");
          case SEVERAL_TRACKS -> Sentence.of("conformance.says.several", status.several());
          case SILENT -> Sentence.of("conformance.says.silent");
          case DOUBTFUL -> Sentence.of("conformance.says.doubtful");
          case ON_GROUND -> Sentence.of("conformance.says.on-ground");
          case NO_HEIGHT ->
              status.datumsDiffer()
                  ? Sentence.of("conformance.says.height-in-doubt")
                  : Sentence.of("conformance.says.no-height");
          case NOT_ACTIVE ->
              Sentence.of(
                  status.notice().state() == NoticeState.ACCEPTED
                      ? "conformance.says.not-active"
                      : "broad.says.between");
          case INSIDE ->
              deviation == null ? Sentence.of(says + ".inside") : Sentence.of(says + ".tolerated");
          case LEAVING -> Sentence.of(says + ".leaving", status.leavesInS());
          case OUTSIDE ->
              deviation == null
                  ? Sentence.of(says + ".outside")
                  : Sentence.of(says + ".outside-by", describeDeviations(deviation));
        };
    if (status.datumsDiffer()) {
      text = text.followedBy(Sentence.of("alert.heights.mixed"));
    }
    if (formation != null) {
      Sentence deviating = FormationViews.describeDeviating(formation);
      text = deviating == null ? text : text.followedBy(deviating);
      text = text.followedBy(FormationViews.describe(formation));
    }
    return status.proposal() == null
        ? text
        : text.followedBy(Sentence.of("conformance.says.proposal", status.proposal().name()));
  }

  private static List<CharSequence> describeDeviations(Fit.Outside deviation) {
    List<CharSequence> all = new ArrayList<>();
    if (deviation.horizontalMm() > 0) {
      all.add(
          String.format(
              Locale.ROOT, "%.2f NM", deviation.horizontalMm() / (double) NAUTICAL_MILE_MM));
    }
    Long feet = deviation.verticalFeet();
    if (feet == null) {
      all.add(Sentence.of("conformance.by.unknown-height"));
    } else if (feet > 0) {
      all.add(
          deviation.datumsDiffer()
              ? Sentence.of("conformance.by.other-reference", feet)
              : feet + " ft");
    }
    if (deviation.timeUs() != 0) {
      long seconds = Math.ceilDiv(Math.abs(deviation.timeUs()), MICROS_PER_SECOND);
      all.add(
          deviation.timeUs() > 0
              ? Sentence.of("conformance.by.late", seconds)
              : Sentence.of("conformance.by.early", seconds));
    }
    return all;
  }

  /**
   * Makes one of two tracks a member of the other's flight. If both have a flight, that with more
   * members is kept, so that a tanker joins a whole formation at once.
   *
   * @param onJoined receives the ID of the new member, and the IDs of the flight's other aircraft
   */
  Reply join(String oneId, String otherId, BiConsumer<String, Set<String>> onJoined) {
    Map.Entry<EntityId, Set<String>> flight =
        flights().statuses().stream()
            .sorted(Comparator.comparing(each -> each.track() == null))
            .map(each -> Map.entry(each.notice().entity(), flights().tracksOf(each).keySet()))
            .filter(each -> each.getValue().contains(oneId) || each.getValue().contains(otherId))
            .max(Comparator.comparingInt(each -> each.getValue().size()))
            .orElse(null);
    if (flight == null) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.of("formation.reply.no-flight"));
    }
    String member = flight.getValue().contains(oneId) ? otherId : oneId;
    try {
      if (!flight.getValue().contains(member)) {
        store().addMember(flight.getKey(), member);
      }
    } catch (IllegalArgumentException e) {
      return Reply.refused(
          RefusalCodes.NOT_UNDERSTOOD, Sentence.of("conformance.reply.not-kept", Sentence.from(e)));
    } catch (IOException e) {
      return Reply.refused(
          RefusalCodes.DISK, Sentence.of("conformance.reply.not-kept", Sentence.from(e)));
    }
    storage.get().publisher().refresh();
    net.stripBoard().onIdentified(member);
    onJoined.accept(member, flight.getValue());
    changeCounter.increment();
    String name =
        context.label(flight.getKey()).orElseGet(() -> NoticeText.shortReference(flight.getKey()));
    return Reply.ok(Sentence.of("formation.reply.joined", name));
  }

  public Reply setAircraftIdentifiers(TrafficRequest.FlownBy request) {
    Optional<Notice> notice = storage.get().notices().findLiveNotice(request.notice());
    if (notice.isEmpty()) {
      return StatementService.refused(Refusals.NOTICE_UNKNOWN, request.notice());
    }
    if (!notice.get().party().equals(context.party())) {
      return StatementService.refused(Refusals.NOT_OWNER, notice.get().party());
    }
    try {
      AircraftIdentifiers identifiers =
          AircraftIdentifiers.parse(
              request.callsign(), request.address(), request.squawk(), request.track());
      List<String> members = request.members();
      boolean changesMembers =
          members != null
              && !MemberNames.parse(members).equals(store().membersOf(notice.get().entity()));
      if (members != null) {
        store().putMembers(notice.get().entity(), MemberNames.parse(members));
      }

      store().put(notice.get().entity(), identifiers);
      // A request that only changes the members repeats the track, and is no new choice of it.
      if (identifiers.track() != null && !changesMembers) {
        net.stripBoard().onIdentified(identifiers.track());
      }
    } catch (IllegalArgumentException e) {
      return Reply.refused(
          RefusalCodes.NOT_UNDERSTOOD, Sentence.of("conformance.reply.not-kept", Sentence.from(e)));
    } catch (IOException e) {
      return Reply.refused(
          RefusalCodes.DISK, Sentence.of("conformance.reply.not-kept", Sentence.from(e)));
    }
    storage.get().publisher().refresh();
    changeCounter.increment();
    return Reply.ok(
        Sentence.of("conformance.reply.kept", NoticeText.shortReference(notice.get().entity())));
  }
}
