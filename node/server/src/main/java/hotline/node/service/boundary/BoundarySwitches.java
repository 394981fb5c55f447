package hotline.node.service.boundary;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.BoundaryRequest;
import hotline.api.view.BoundaryViews.BoundarySwitch;
import hotline.api.view.BoundaryViews.BoundaryWatch;
import hotline.line.notice.Notice;
import hotline.node.service.common.NoticeText;
import hotline.node.service.notice.NoticeService;
import hotline.node.service.traffic.MessageDesk;
import hotline.node.watch.WatchContext;
import hotline.node.watch.proximity.ProximityExclusionStore;
import hotline.node.watch.proximity.ProximityExclusionStore.Exclusion;
import hotline.node.watch.proximity.ProximityExclusionStore.Scope;
import hotline.node.watch.proximity.ProximityExclusionStore.Subject;
import hotline.node.watch.proximity.ProximityMonitor;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Switches the warnings for agreed lines and for this party's keep-outs. This class is thread-safe.
 */
public final class BoundarySwitches {
  private final WatchContext context;
  private final ProximityMonitor monitor;
  private final MessageDesk desk;

  public BoundarySwitches(WatchContext context, ProximityMonitor monitor, MessageDesk desk) {
    this.context = context;
    this.monitor = monitor;
    this.desk = desk;
  }

  private Stream<Exclusion> stored() {
    return monitor.exclusionStore().stream()
        .flatMap(each -> each.allExclusions().stream())
        .filter(each -> !each.subject().scope().isForAirspace());
  }

  /** Returns since when the crossings of a line sound, if they do. */
  Optional<Instant> soundsSince(String line) {
    return stored()
        .filter(each -> each.subject().equals(new Subject(Scope.CROSSING_SOUND, line)))
        .map(Exclusion::since)
        .findAny();
  }

  List<BoundarySwitch> list() {
    return stored()
        .filter(each -> each.subject().scope() != Scope.CROSSING_SOUND && exists(each.subject()))
        .sorted(Comparator.comparing(Exclusion::since))
        .map(each ->
            new BoundarySwitch(
                BoundaryWatch.valueOf(each.subject().scope().name()),
                each.subject().name(),
                each.since(),
                each.officer(),
                each.subject().scope() == Scope.LINE_WARNING
                    ? Sentence.of("boundary.off.flight", each.title())
                    : Sentence.of(
                        "boundary.off.keep-out",
                        context.keepOuts().nameOf(each.subject().name(), context.party()))))
        .toList();
  }

  private boolean exists(Subject subject) {
    String name = subject.name();
    return switch (subject.scope()) {
      case LINE_WARNING ->
          findLiveNotice(name)
              .filter(
                  each -> each.party().equals(context.party()) && each.entity().hex().equals(name))
              .isPresent();
      case KEEP_OUT_WATCH ->
          context.keepOuts().obstacles().stream()
              .anyMatch(each -> each.own() && each.id().equals(name));
      default ->
          context.terms().stream()
              .flatMap(terms -> terms.agreedLines().stream())
              .anyMatch(each -> each.name().equals(name));
    };
  }

  private Optional<Notice> findLiveNotice(String idOrReference) {
    return NoticeService.findNotice(
        idOrReference, context.notices()::find, context.notices().all());
  }

  private String titleOf(Subject subject) {
    return subject.scope() == Scope.LINE_WARNING
        ? findLiveNotice(subject.name())
            .map(Notice::entity)
            .map(id -> (context.label(id).orElse("") + " " + NoticeText.shortReference(id)).strip())
            .orElse("")
        : subject.name();
  }

  Reply submit(BoundaryRequest.SwitchWatch request) {
    ProximityExclusionStore store = monitor.exclusionStore().orElse(null);
    var subject = new Subject(Scope.valueOf(request.watch().name()), request.subject());
    if (store == null) {
      return Reply.refused(RefusalCodes.NO_FEED, Sentence.of("traffic.feeds.none"));
    }
    if (!exists(subject)) {
      return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.of("boundary.reply.unknown"));
    }
    try {
      // Whether a keep-out has ended depends on the clock.
      if (context.settledClock().isCurrent()) {
        store.remove(stored().map(Exclusion::subject).filter(each -> !exists(each)).toList());
      }
      if (request.on() == (request.watch() == BoundaryWatch.CROSSING_SOUND)) {
        store.add(
            new Exclusion(
                subject,
                context.clock().instant(),
                desk.resolveOfficer(request.post(), request.officer()),
                titleOf(subject)));
      } else {
        store.remove(List.of(subject));
      }
    } catch (IOException e) {
      return Reply.refused(
          RefusalCodes.DISK, Sentence.of("proximity.reply.not-saved", Sentence.from(e)));
    }
    context.changes().increment();
    return Reply.ok(Sentence.of(request.on() ? "boundary.reply.on" : "boundary.reply.off"));
  }
}
