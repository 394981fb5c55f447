package hotline.node.service.traffic;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.query.ProximityApi;
import hotline.api.query.TodoApi;
import hotline.api.request.ProximityRequest;
import hotline.api.view.traffic.AlertState;
import hotline.api.view.traffic.ProximityViews;
import hotline.line.notice.Notice;
import hotline.line.rule.Refusals;
import hotline.line.terms.Terms;
import hotline.node.base.ChangeCounter;
import hotline.node.service.common.AircraftText;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.StatementService;
import hotline.node.service.notice.NoticeService;
import hotline.node.watch.WatchContext;
import hotline.node.watch.alert.DangerItems;
import hotline.node.watch.alert.DangerRecorder;
import hotline.node.watch.feed.LiveTraffic;
import hotline.node.watch.proximity.ProximityExclusionStore;
import hotline.node.watch.proximity.ProximityExclusionStore.Exclusion;
import hotline.node.watch.proximity.ProximityExclusionStore.Scope;
import hotline.node.watch.proximity.ProximityExclusionStore.Subject;
import hotline.node.watch.proximity.ProximityMonitor;
import hotline.safetynet.danger.AreaTitle;
import hotline.safetynet.danger.Danger;
import hotline.safetynet.danger.DangerFacts;
import hotline.safetynet.picture.TrafficPicture;
import hotline.text.Sentence;
import hotline.traffic.area.AreaWarning;
import hotline.traffic.area.Intrusion;
import hotline.traffic.track.Track;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists and acknowledges area proximity warnings, which report aircraft that enter a declared
 * volume. Also switches these warnings on or off for a flight or a category.
 */
public final class ProximityService implements ProximityApi {
  private static final int AIRCRAFT_LISTED_PER_WARNING_MAX = 20;

  private final WatchContext context;
  private final ChangeCounter changeCounter;
  private final ProximityMonitor proximityMonitor;
  private final LiveTraffic traffic;
  private final DangerRecorder recorder;
  private final DangerItems items;
  private final MessageDesk desk;

  public ProximityService(
      WatchContext context,
      ProximityMonitor proximityMonitor,
      LiveTraffic traffic,
      DangerRecorder recorder,
      MessageDesk desk) {
    this.context = context;
    changeCounter = context.changes();
    this.proximityMonitor = proximityMonitor;
    this.traffic = traffic;
    this.recorder = recorder;
    items = recorder.items();
    this.desk = desk;
  }

  @Override
  public List<ProximityViews.Warning> proximityWarnings(boolean includeEnded) {
    List<Danger> shown =
        proximityMonitor.warnings().stream()
            .filter(each ->
                includeEnded
                    || each.isOpen()
                    || ((!each.facts().isQuiet() || !each.hasEnded())
                        && items.acknowledgementOf(each).isEmpty()))
            .toList();
    Map<String, Track> tracks = traffic.picture().find(shown.stream().flatMap(Danger::trackIds));
    return shown.stream().map(each -> toView(each, tracks)).toList();
  }

  private ProximityViews.Warning toView(Danger danger, Map<String, Track> tracks) {
    AreaWarning warning = danger.warning();
    AreaTitle area = danger.title();
    boolean isKeepOut = area.category() == null;
    TodoApi.Acknowledgement acknowledgement = items.acknowledgementOf(danger).orElse(null);
    return new ProximityViews.Warning(
        danger.number(),
        danger.revision(),
        AlertState.valueOf(warning.state().name()),
        area.entity(),
        isKeepOut ? "KEEP OUT" : NoticeText.shortReference(area.flight()),
        area.party(),
        area.party().equals(context.party()),
        Objects.requireNonNullElse(area.category(), ""),
        area.label(),
        area.firstVolume() == 0 ? null : area.firstVolume(),
        AircraftText.toInstant(danger.raisedUs()),
        AircraftText.toInstant(warning.intrusions().getFirst().entryUs()),
        warning.intrusions().size(),
        warning.intrusions().stream()
            .limit(AIRCRAFT_LISTED_PER_WARNING_MAX)
            .map(each -> toView(each, tracks.get(each.track()), danger))
            .toList(),
        DangerItems.alarmOf(danger, acknowledgement != null),
        acknowledgement == null ? null : acknowledgement.at(),
        acknowledgement == null
            ? null
            : Objects.requireNonNullElse(acknowledgement.officer(), context.config().officer()),
        danger.facts().isQuiet(),
        DangerViews.lossOf(danger),
        isKeepOut,
        DangerItems.occurrenceOf(danger),
        area.line(),
        area.forStrangers(),
        context.keepOuts().knownNameOf(area.entity()).orElse(null));
  }

  private ProximityViews.Intruder toView(
      Intrusion intrusion, @Nullable Track track, Danger danger) {
    boolean hasEnded = !danger.isOpen();
    DangerFacts.Involved involved = danger.aircraft(intrusion.track());
    var aircraft = DangerViews.toView(involved, track, null);
    String name = involved.name();
    Integer pressureFt = aircraft.pressureFt();
    if (!hasEnded && pressureFt != null) {
      name += " (" + AircraftText.formatLevel(pressureFt) + ")";
    } else if (!hasEnded && track != null && track.geometricFt() != null) {
      name += " (" + track.geometricFt() + " ft GNSS)";
    }
    var entry = AircraftText.toInstant(intrusion.entryUs());
    Sentence text;
    if (danger.title().line() != null) {
      text = describeCrossing(name, intrusion, hasEnded ? null : track);
    } else if (intrusion.inside()) {
      text =
          Sentence.of(
              danger.title().forStrangers() ? "proximity.inside-from" : "proximity.entered",
              name,
              entry);
    } else {
      text = Sentence.of(hasEnded ? "proximity.was-to-enter" : "proximity.enters", name, entry);
    }
    if (!hasEnded && involved.isLost()) {
      text = text.followedBy(Sentence.of("proximity.lost"));
    } else if (!hasEnded
        && track != null
        && (track.isDoubtful()
            || track.assessment().delayUs() > 0
            || track.assessment().address() != null)) {
      text = text.followedBy(Sentence.of("proximity.possible"));
    }
    if (!hasEnded && track != null && track.hasLanded()) {
      text = text.followedBy(Sentence.of("proximity.landed"));
    } else if (!hasEnded && track != null && !track.hasHeight()) {
      text = text.followedBy(Sentence.of("proximity.no-height"));
    }
    if (!intrusion.exact()) {
      text = text.followedBy(Sentence.of("proximity.coarse"));
    }
    if (intrusion.datumsDiffer()) {
      text = text.followedBy(Sentence.of("alert.heights.mixed"));
    }
    var seen =
        (hasEnded || track == null) ? null : TrafficService.toTrackView(track, intrusion.entryUs());
    return new ProximityViews.Intruder(
        aircraft,
        intrusion.inside(),
        entry,
        intrusion.exact(),
        intrusion.datumsDiffer(),
        text,
        seen == null ? null : seen.latNanodegrees(),
        seen == null ? null : seen.lngNanodegrees());
  }

  @Override
  public Map<String, Sentence> surroundingFlights() {
    return proximityMonitor.surroundingFlights();
  }

  @Override
  public List<ProximityViews.Exclusion> proximityExclusions() {
    return proximityMonitor.exclusionStore().stream()
        .flatMap(exclusionStore -> exclusionStore.allExclusions().stream())
        .filter(each -> each.subject().scope().isForAirspace())
        .sorted(Comparator.comparing(Exclusion::since).thenComparing(each -> each.subject().name()))
        .flatMap(this::toView)
        .toList();
  }

  /**
   * Returns the view of an exclusion, which is a flight or category for which proximity warnings
   * are switched off. The result is empty for a flight whose notice has ended.
   */
  private Stream<ProximityViews.Exclusion> toView(Exclusion exclusion) {
    String name = exclusion.subject().name();
    if (exclusion.subject().scope() == Scope.CATEGORY) {
      return Stream.of(
          new ProximityViews.Exclusion(name, null, name, exclusion.since(), exclusion.officer()));
    }
    return findLiveNotice(name).stream()
        .map(_ ->
            new ProximityViews.Exclusion(
                null, name, exclusion.title(), exclusion.since(), exclusion.officer()));
  }

  private Optional<Notice> findLiveNotice(String idOrReference) {
    return NoticeService.findNotice(
        idOrReference, context.notices()::find, context.notices().all());
  }

  private String displayName(Notice notice) {
    return context.label(notice.entity()).map(label -> label + " ").orElse("")
        + NoticeText.shortReference(notice.entity());
  }

  public Reply execute(ProximityRequest request) {
    return switch (request) {
      case ProximityRequest.Acknowledge acknowledgement -> acknowledgeWarning(acknowledgement);
      case ProximityRequest.Switch change ->
          proximityMonitor
              .exclusionStore()
              .map(exclusionStore -> switchWarningsOnOrOff(change, exclusionStore))
              .orElseGet(
                  () -> Reply.refused(RefusalCodes.NO_FEED, Sentence.of("traffic.feeds.none")));
    };
  }

  private Reply acknowledgeWarning(ProximityRequest.Acknowledge request) {
    Optional<Danger> warning =
        proximityMonitor.warnings().stream()
            .filter(each -> each.number() == request.number())
            .findFirst();
    if (warning.isEmpty()) {
      return Reply.refused(RefusalCodes.ALERT_UNKNOWN, Sentence.of("alert.reply.unknown"));
    }
    if (request.revision() != null && request.revision() != warning.get().revision()) {
      return Reply.refused(RefusalCodes.VERSION_OUTDATED, Sentence.of("proximity.reply.changed"));
    }
    items.acknowledge(
        List.of(warning.get()), desk.resolveOfficer(request.post(), request.officer()));
    changeCounter.increment();
    return Reply.ok(Sentence.of("proximity.reply.acknowledged")).withStorage(recorder.storeNow());
  }

  private Reply switchWarningsOnOrOff(
      ProximityRequest.Switch request, ProximityExclusionStore exclusionStore) {
    String category = request.category();
    String entity = request.notice();
    if (entity != null && category == null) {
      return findLiveNotice(entity)
          .map(notice -> {
            Subject flight = new Subject(Scope.NOTICE, notice.entity().hex());
            boolean stillOff =
                notice.party().equals(context.party())
                    && exclusionStore.contains(new Subject(Scope.CATEGORY, notice.category()));
            Reply reply =
                switchWarningsOnOrOff(request, exclusionStore, flight, displayName(notice));
            return reply.done() && request.on() && stillOff
                ? Reply.ok(Sentence.of("proximity.reply.category-off", notice.category()))
                : reply;
          })
          .orElseGet(() -> StatementService.refused(Refusals.NOTICE_UNKNOWN, entity));
    }
    if (category == null || entity != null) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.of("proximity.reply.choose"));
    }
    Subject subject = new Subject(Scope.CATEGORY, category);
    List<String> agreed = context.terms().map(Terms::categories).orElse(List.of());
    return agreed.contains(category) || exclusionStore.contains(subject)
        ? switchWarningsOnOrOff(request, exclusionStore, subject, category)
        : Reply.refused(
            RefusalCodes.CATEGORY_UNKNOWN, Sentence.of("proximity.reply.no-category", agreed));
  }

  private Reply switchWarningsOnOrOff(
      ProximityRequest.Switch request,
      ProximityExclusionStore exclusionStore,
      Subject subject,
      String subjectDisplayName) {
    try {
      if (request.on()) {
        exclusionStore.remove(List.of(subject));
      } else {
        exclusionStore.remove(exclusionsOfEndedFlights(exclusionStore));
        String officer = desk.resolveOfficer(request.post(), request.officer());
        exclusionStore.add(
            new Exclusion(subject, context.clock().instant(), officer, subjectDisplayName));
      }
    } catch (IOException e) {
      return Reply.refused(
          RefusalCodes.DISK, Sentence.of("proximity.reply.not-saved", Sentence.from(e)));
    }
    changeCounter.increment();
    return Reply.ok(
        Sentence.of(
            request.on() ? "proximity.reply.on" : "proximity.reply.off", subjectDisplayName));
  }

  private List<Subject> exclusionsOfEndedFlights(ProximityExclusionStore exclusionStore) {
    return exclusionStore.allExclusions().stream()
        .map(Exclusion::subject)
        .filter(each -> each.scope() == Scope.NOTICE && findLiveNotice(each.name()).isEmpty())
        .toList();
  }

  private Sentence describeCrossing(String name, Intrusion intrusion, @Nullable Track track) {
    var at = AircraftText.toInstant(intrusion.entryUs());
    if (intrusion.inside()) {
      return Sentence.of("boundary.crossed", name, at);
    }
    TrafficPicture picture = traffic.picture();
    double seconds = Math.max(0, intrusion.entryUs() - picture.utcUs()) / 1e6;
    return picture.scene().possibleStates().stream()
        .filter(each -> track != null && each.id().equals(track.id()))
        .findFirst()
        .map(each ->
            String.format(
                Locale.ROOT,
                "%.1f NM",
                Math.hypot(each.eastMps(), each.northMps()) * seconds / 1_852))
        .map(distance -> Sentence.of("boundary.crosses", name, distance, at))
        .orElseGet(() -> Sentence.of("boundary.was-to-cross", name, at));
  }
}
