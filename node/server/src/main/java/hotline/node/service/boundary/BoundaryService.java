package hotline.node.service.boundary;

import hotline.api.Reply;
import hotline.api.query.BoundaryApi;
import hotline.api.request.BoundaryRequest;
import hotline.api.view.BoundaryViews.BoundarySwitch;
import hotline.api.view.BoundaryViews.CrossingCount;
import hotline.api.view.BoundaryViews.EventDraft;
import hotline.api.view.BoundaryViews.LateCrossing;
import hotline.api.view.BoundaryViews.QuestionContext;
import hotline.api.view.BoundaryViews.QuestionDraft;
import hotline.api.view.BoundaryViews.TrackCrossing;
import hotline.api.view.Crossing;
import hotline.line.notice.Notice;
import hotline.line.terms.AgreedLine;
import hotline.node.base.Micros;
import hotline.node.message.PlaceText;
import hotline.node.service.common.AircraftText;
import hotline.node.service.common.ViewContext;
import hotline.node.service.incident.EventIncidents;
import hotline.node.service.notice.NoticeService;
import hotline.node.watch.WatchContext;
import hotline.safetynet.SafetyNet;
import hotline.safetynet.boundary.SeenCrossing;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Lists the seen and the declared crossings of the agreed lines. This class is thread-safe. */
public final class BoundaryService implements BoundaryApi {
  private static final long SOUND_INTERVAL_US = 60_000_000;
  private static final int ANNOUNCED_MAX = 100;
  private static final int LATE_FLIGHTS_PER_PARTY_MAX = 20;

  /** The services of the open record that the declared crossings, questions and incidents need. */
  public record RecordParts(
      ViewContext context,
      NoticeService notices,
      OwnershipQuestions questions,
      EventIncidents incidents) {}

  private final WatchContext context;
  private final SafetyNet net;
  private final BoundarySwitches switches;
  private final Supplier<RecordParts> record;

  /**
   * Creates the service.
   *
   * @param record throws an exception while the record is unavailable. The seen crossings do not
   *     use it
   */
  public BoundaryService(
      WatchContext context,
      SafetyNet net,
      BoundarySwitches switches,
      Supplier<RecordParts> record) {
    this.context = context;
    this.net = net;
    this.switches = switches;
    this.record = record;
  }

  public Reply submit(BoundaryRequest request) {
    return switch (request) {
      case BoundaryRequest.SwitchWatch change -> switches.submit(change);
      case BoundaryRequest.OpenFromEvent open -> record.get().incidents().open(open);
    };
  }

  private Stream<AgreedLine> lines() {
    return context.terms().stream()
        .flatMap(each -> each.agreedLines().stream())
        .filter(each -> each.sort() == AgreedLine.Sort.LINE);
  }

  /** A recording that is played fast is ahead of the node's clock. */
  private long nowUs() {
    return Math.max(net.picture().utcUs(), Micros.fromInstant(context.clock().instant()));
  }

  @Override
  public List<CrossingCount> crossingCounts() {
    List<SeenCrossing> all = net.crossings().list(nowUs());
    return lines()
        .map(line ->
            count(
                line,
                all.stream()
                    .filter(each -> each.flight() == null && each.line().equals(line.name()))
                    .toList()))
        .toList();
  }

  private CrossingCount count(AgreedLine line, List<SeenCrossing> seen) {
    int toLeft = (int) seen.stream().filter(SeenCrossing::toLeft).count();
    Optional<Instant> soundsSince = switches.soundsSince(line.name());
    // If the terms name no side, either direction may lead to ours.
    boolean hasSides = line.left().isPresent() || line.right().isPresent();
    long sinceUs = soundsSince.map(Micros::fromInstant).orElse(Long.MAX_VALUE);
    List<SeenCrossing> due =
        latestDue(
            seen.stream()
                .filter(each -> (each.toOurSide() || !hasSides) && each.noticedUs() >= sinceUs)
                .toList());
    return new CrossingCount(
        line.name(),
        line.title(),
        line.left().orElse(null),
        line.right().orElse(null),
        toLeft,
        seen.size() - toLeft,
        (int) seen.stream().filter(SeenCrossing::isDoubtful).count(),
        soundsSince.isPresent(),
        seen.isEmpty() ? null : toView(seen.getLast()),
        due.isEmpty() ? null : toView(due.getLast()),
        due.reversed().stream()
            .map(BoundaryService::nameOf)
            .distinct()
            .limit(ANNOUNCED_MAX)
            .toList());
  }

  /**
   * Returns the crossings of the latest sound. Those that follow a sound within a minute share the
   * next.
   */
  private List<SeenCrossing> latestDue(List<SeenCrossing> crossings) {
    long nowUs = nowUs();
    long soundUs = Long.MIN_VALUE;
    List<SeenCrossing> due = new ArrayList<>();
    for (SeenCrossing each : crossings) {
      if (each.noticedUs() > soundUs) {
        soundUs = Math.max(each.noticedUs(), soundUs + SOUND_INTERVAL_US);
        if (soundUs > nowUs) {
          break;
        }
        due.clear();
      }
      due.add(each);
    }
    return due;
  }

  private static String nameOf(SeenCrossing seen) {
    return Objects.requireNonNullElse(seen.callsign(), seen.track());
  }

  @Override
  public List<TrackCrossing> crossings(int limit) {
    return net.crossings().list(nowUs()).reversed().stream()
        .limit(limit)
        .map(this::toView)
        .toList();
  }

  private TrackCrossing toView(SeenCrossing seen) {
    String name = nameOf(seen);
    Instant at = AircraftText.toInstant(seen.atUs());
    Sentence words =
        Sentence.of(
            seen.toOurSide() ? "boundary.crossed.to-us" : "boundary.crossed",
            name
                + (seen.pressureFt() == null
                    ? ""
                    : " (" + AircraftText.formatLevel(seen.pressureFt()) + ")"),
            at);
    return new TrackCrossing(
        seen.number(),
        seen.line(),
        seen.track(),
        name,
        seen.flight() != null,
        at,
        PlaceText.describePosition(seen.position(), context.terms()),
        seen.pressureFt(),
        seen.toLeft(),
        seen.isDoubtful(),
        seen.isDoubtful() ? words.followedBy(Sentence.of("boundary.doubtful")) : words);
  }

  @Override
  public List<LateCrossing> lateCrossings() {
    long leadUs = lines().mapToLong(AgreedLine::crossingLeadUs).max().orElse(0);
    if (leadUs == 0) {
      return List.of();
    }
    long nowUs = Micros.fromInstant(context.clock().instant());
    NoticeService notices = record.get().notices();
    List<Notice> recent =
        record
            .get()
            .context()
            .read(state ->
                state.notices().liveNotices().stream()
                    .filter(each ->
                        !each.party().equals(context.party())
                            && each.mode() == context.config().mode()
                            && each.endUs() > nowUs
                            && each.startUs() - each.saidUs() < leadUs)
                    .toList());
    Map<String, Integer> counts = new HashMap<>();
    List<LateCrossing> late = new ArrayList<>();
    for (Notice notice :
        recent.stream().sorted(Comparator.comparingLong(Notice::index).reversed()).toList()) {
      if (counts.getOrDefault(notice.party(), 0) < LATE_FLIGHTS_PER_PARTY_MAX
          && notices.mayCrossLate(notice)) {
        counts.merge(notice.party(), 1, Integer::sum);
        notices
            .notice(notice.entity().hex())
            .ifPresent(view ->
                view.crossings().stream()
                    .filter(Crossing::isAtShortNotice)
                    .forEach(each ->
                        late.add(
                            new LateCrossing(
                                view.entity(), view.reference(), view.party(), each))));
      }
    }
    return late;
  }

  @Override
  public List<BoundarySwitch> boundarySwitches() {
    return switches.list();
  }

  @Override
  public List<QuestionDraft> questionDrafts(String about) {
    return record.get().questions().drafts(about);
  }

  @Override
  public Optional<QuestionContext> questionContext(String id) {
    return record.get().questions().contextOf(id);
  }

  @Override
  public Optional<EventDraft> eventDraft(String event) {
    return record.get().incidents().preview(event);
  }

  @Override
  public Set<String> ownTrackIds() {
    return net.picture().flights().trackIds();
  }
}
