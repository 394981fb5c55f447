package hotline.node.service.declare;

import hotline.airspace.TimeInterval;
import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.request.NoticeRequest;
import hotline.flight.FlightAirspace;
import hotline.flight.FlightDelay;
import hotline.flight.FlownRoute;
import hotline.flight.GridBlocks;
import hotline.flight.Sortie;
import hotline.flight.Timing;
import hotline.line.notice.Notice;
import hotline.line.rule.Refusals;
import hotline.line.terms.Terms;
import hotline.node.base.Micros;
import hotline.node.own.EnteredFlightStore;
import hotline.node.own.PrivateStore;
import hotline.node.service.common.NoticeText;
import hotline.node.service.common.StatementService;
import hotline.node.service.common.ViewContext;
import hotline.node.service.flown.LinkedFlights;
import hotline.node.service.notice.DeclaredExtents;
import hotline.node.service.notice.NoticeService;
import hotline.node.service.sortie.SortieSteps;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Makes the amendments that change what is declared for a flight, but nothing for its pilot. */
public final class AsFlownAmendments {
  private final ViewContext context;
  private final PrivateStore store;
  private final NoticeService notices;
  private final PlanningService planning;

  public AsFlownAmendments(
      ViewContext context, PrivateStore store, NoticeService notices, PlanningService planning) {
    this.context = context;
    this.store = store;
    this.notices = notices;
    this.planning = planning;
  }

  /** Declares the route of a broad flight as its next version. */
  public Reply makeExact(NoticeRequest.MakeExact request) {
    return amend(
        new NoticeRequest.Shift(request.entity(), 0L, 0L, request.answers(), request.version()),
        airspace -> airspace.privateRoute().map(FlightAirspace::exact),
        Reply.refused(RefusalCodes.VOLUMES_MISSING, Sentence.of("broad.exact.no-route")));
  }

  /** Gives a flight the times at which its aircraft is flying. */
  public Reply retime(NoticeRequest.Retime request) {
    long shiftUs = TimeUnit.SECONDS.toMicros(request.seconds());
    if (shiftUs == 0 || shiftUs > FlightDelay.DELAY_MAX_US || shiftUs < -FlightDelay.DELAY_MAX_US) {
      return Reply.refused(RefusalCodes.SHIFT_NOT_ALLOWED, Sentence.of("notice.retime-limits"));
    }
    List<Notice> followers =
        notices.findLiveNotice(request.entity()).stream()
            .filter(_ -> Boolean.TRUE.equals(request.followers()))
            .flatMap(flight -> LinkedFlights.followersOf(flight, context, store, notices).stream())
            .toList();
    Integer stay = request.stay();
    // The airborne flight comes first, and its version keeps a second press from shifting any.
    Reply reply =
        stay == null
            ? shift(request.entity(), request.version(), shiftUs)
            : amend(
                new NoticeRequest.Shift(request.entity(), 0L, 0L, null, request.version()),
                airspace -> airspace.withLongerStay(stay, shiftUs),
                Reply.refused(RefusalCodes.SHIFT_NOT_ALLOWED, Sentence.of("notice.retime-stay")));
    return reply.done() ? shiftFollowers(followers, shiftUs, reply) : reply;
  }

  /**
   * Returns an exact flight at its present times, but without the margin of time that {@link
   * #follow} has added since the flight was last changed in any other way.
   */
  public FlightAirspace withoutAddedMargin(Notice flight) throws IOException {
    FlightAirspace present = notices.ownAirspace(flight.versionRef());
    FlownRoute earlier =
        store
            .enteredFlights()
            .findVersionBeforeRetiming(flight.versionRef())
            .map(notices::ownAirspace)
            .orElse(present)
            .flown();
    return earlier.volumes().isEmpty() || durationUs(earlier) >= durationUs(present.flown())
        ? present
        : earlier
            .shifted(referenceTimeUs(present.flown()) - referenceTimeUs(earlier))
            .map(FlightAirspace::exact)
            .orElse(present);
  }

  private static long durationUs(FlownRoute route) {
    TimeInterval span = GridBlocks.spanOf(route.volumes());
    return span.endUs() - span.startUs();
  }

  /** Returns a time of a route that moves with a shift, and does not depend on the margin. */
  private static long referenceTimeUs(FlownRoute route) {
    Sortie sortie = route.sortie();
    return sortie != null
        ? sortie.startUs()
        : GridBlocks.spanOf(route.volumes()).startUs() + durationUs(route) / 2;
  }

  /** Returns why {@link #follow} would fail at present, or an empty sentence. */
  public Sentence obstacleTo(
      Notice flight, FlightAirspace from, Timing timing, @Nullable Integer stay, Terms terms) {
    FlightAirspace next = followed(from, timing, stay).orElse(null);
    if (next == null) {
      return Sentence.of("follow.impossible");
    }
    return DeclaredExtents.isRefusedBySuspension(context, flight, next.declared(), terms)
        ? Sentence.of("follow.suspended")
        : planning.refusalIfChangeIsUndeclared(flight).map(Reply::sentence).orElse(Sentence.EMPTY);
  }

  /**
   * Amends an exact flight so that it covers a range of delays, or has a longer stay. The flights
   * that continue it go with it, except a broad one that would need other blocks.
   *
   * @param from the flight's present airspace, or the result of {@link #withoutAddedMargin}
   */
  public Reply follow(Notice flight, FlightAirspace from, Timing timing, @Nullable Integer stay) {
    List<Notice> followers = LinkedFlights.followersOf(flight, context, store, notices);
    Reply reply = followAlone(flight, from, timing, stay);
    if (!reply.done() || timing.isAsDeclared()) {
      return reply;
    }
    for (Notice each : followers) {
      FlightAirspace airspace = notices.ownAirspace(each.versionRef());
      if (!airspace.isBroad()) {
        var _ = followAlone(each, airspace, timing, null);
      } else if (airspace.staysInBlocks(
          timing.latestUs(), Micros.fromInstant(context.clock().instant()))) {
        var _ = shiftFollower(each, timing.latestUs());
      }
    }
    return reply;
  }

  /** The amendment is no move, so it uses up none of the limits of the terms. */
  private Reply followAlone(
      Notice flight, FlightAirspace from, Timing timing, @Nullable Integer stay) {
    return amend(
        new NoticeRequest.Shift(
            flight.entity().hex(), 0L, 0L, null, Math.toIntExact(flight.version())),
        /* isRetiming= */ stay == null,
        _ -> followed(from, timing, stay),
        Reply.refused(RefusalCodes.SHIFT_NOT_ALLOWED, Sentence.of("follow.impossible")));
  }

  private Optional<FlightAirspace> followed(
      FlightAirspace exact, Timing timing, @Nullable Integer stay) {
    try {
      return stay != null
          ? exact.withLongerStay(stay, timing.latestUs())
          : context
              .terms()
              .flatMap(
                  terms -> SortieSteps.covering(exact.flown(), timing, context.bandReader(), terms))
              .map(FlightAirspace::exact);
    } catch (BadInput _) {
      return Optional.empty();
    }
  }

  public List<Sentence> keepOutWarnings(FlightAirspace airspace, Terms terms) {
    return planning.keepOutWarnings(airspace.flown().volumes(), terms);
  }

  /** Shifts every follower that can be shifted. If one cannot, the result names it. */
  private Reply shiftFollowers(List<Notice> followers, long shiftUs, Reply ofLeader) {
    List<String> failed = new ArrayList<>();
    Reply refusal = null;
    for (Notice each : followers) {
      Reply reply = shiftFollower(each, shiftUs);
      if (!reply.done()) {
        failed.add(NoticeText.shortReference(each.entity()));
        refusal = reply;
      }
    }
    return refusal == null
        ? ofLeader
        : Reply.refused(
            refusal.code(),
            Sentence.of("notice.retime-followers", String.join(", ", failed))
                .followedBy(refusal.sentence()));
  }

  /** A broad follower whose blocks cover the delay is shifted on this node alone. */
  private Reply shiftFollower(Notice flight, long shiftUs) {
    FlightAirspace airspace = notices.ownAirspace(flight.versionRef());
    if (!airspace.staysInBlocks(shiftUs, Micros.fromInstant(context.clock().instant()))) {
      return shift(flight.entity().hex(), Math.toIntExact(flight.version()), shiftUs);
    }
    try {
      store.setLocalShift(flight.versionRef(), airspace.localShiftUs() + shiftUs);
      return Reply.ok(Sentence.EMPTY);
    } catch (IOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("notice.disk", e.getMessage()));
    }
  }

  /** A flight that is delayed on the ground can still be moved as far as the terms allow. */
  private Reply shift(String entity, @Nullable Integer version, long shiftUs) {
    boolean hasLeft =
        notices
            .findLiveNotice(entity)
            .filter(each -> notices.lives().phaseOf(each).mayHaveLeft())
            .isPresent();
    return amend(
        new NoticeRequest.Shift(
            entity, 0L, hasLeft ? TimeUnit.MICROSECONDS.toSeconds(shiftUs) : 0, null, version),
        airspace -> airspace.retimed(shiftUs),
        Reply.refused(RefusalCodes.VOLUMES_MISSING, Sentence.of("notice.volumes-missing")));
  }

  private Reply amend(
      NoticeRequest.Shift shift,
      Function<FlightAirspace, Optional<FlightAirspace>> change,
      Reply ifImpossible) {
    return amend(shift, /* isRetiming= */ false, change, ifImpossible);
  }

  /**
   * Stores the amendment as the given shift, so that the flight keeps its entered text and its
   * earlier moves.
   *
   * @param isRetiming whether the node changes only the start of the flight and its margin of time
   */
  private Reply amend(
      NoticeRequest.Shift shift,
      boolean isRetiming,
      Function<FlightAirspace, Optional<FlightAirspace>> change,
      Reply ifImpossible) {
    Terms terms = context.terms().orElse(null);
    if (terms == null) {
      return StatementService.refused(Refusals.NO_TERMS);
    }
    return planning
        .turns()
        .amendNotice(
            shift.entity(),
            shift.version(),
            current -> {
              Optional<Reply> refusal = planning.refusalIfChangeIsUndeclared(current);
              if (refusal.isPresent()) {
                return refusal.get();
              }
              FlightAirspace earlier = notices.ownAirspace(current.versionRef());
              FlightAirspace next = change.apply(earlier).orElse(null);
              if (next == null) {
                return ifImpossible;
              }
              ObjectNode stored = JsonMapper.shared().valueToTree(shift);
              if (earlier.isBroad() && !next.isBroad()) {
                stored.put("broad", false);
              }
              if (isRetiming) {
                stored.put(EnteredFlightStore.RETIMED, true);
              }
              return planning.declare(
                  PlanningService.nextVersionRef(current),
                  current.category(),
                  null,
                  stored.toString(),
                  next,
                  shift.answers(),
                  current.release(),
                  terms,
                  notices::submit);
            });
  }
}
