package hotline.simulator.sky;

import hotline.api.Reply;
import hotline.api.query.TakeOffApi.TakeOffAnswer;
import hotline.api.query.TakeOffApi.TakeOffResult;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PartyState;
import hotline.simulator.sky.DayPilot.Track;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Sends the urgent messages, keep-outs and suspensions of a {@link FlownDay}, and checks the third
 * rule of {@link FlownDayTest}: the answer of Ready names what the node knows.
 */
final class DayCautions {
  /** The limit is 20 NM from the route. A mile is left for the error of the distance. */
  private static final double NEAR_NM = 19;

  /** A place at this distance from the centre line is also over 20 NM from any orbit or buffer. */
  private static final double FAR_NM = 35;

  private static final int WARNING_AGE_MAX_S = 15 * 60;

  /** A flight that passes this close is near by any definition. */
  private static final double NEARBY_NM = 5;

  private static final double NEARBY_FT = 1_001;
  private static final int OFF_TIME_S = 90;

  /** A message that has not been lifted. Its place is null if it has none. */
  private record Message(
      String id, String party, MessageKind kind, @Nullable DayPlace place, int sentS) {}

  private final FlownDay day;
  private final List<Message> messages = new ArrayList<>();
  private boolean hasKeepOut;
  private @Nullable String suspendedBy;

  DayCautions(FlownDay day) {
    this.day = day;
  }

  void sendUrgent(String party, MessageKind kind, @Nullable DayPlace place) {
    String typed = place == null ? null : place.typed();
    var request =
        new MessageRequest.Send(
            kind, List.of(), "Danger.", "en", typed, null, null, List.of(), null);
    Reply reply = submit(party, kind + ": at " + typed, request);
    messages.add(new Message(Objects.requireNonNull(reply.id()), party, kind, place, day.nowS()));
  }

  void liftOldest(String party) {
    messages.stream()
        .filter(each -> each.party.equals(party) && each.kind != MessageKind.WARNING)
        .findFirst()
        .ifPresent(each -> {
          var _ = submit(party, "Lift: " + each.kind, new MessageRequest.Lift(each.id));
          messages.remove(each);
        });
  }

  void sendKeepOut(String party, DayPlace centre, int floorFt) {
    var volume =
        new KeepOutRequest.KeepOutVolume(
            List.of(centre.typed()),
            "3 NM",
            floorFt + " ft STD",
            floorFt + 1_000 + " ft STD",
            null,
            day.instantOf(day.nowS() + 600).toString(),
            null);
    var _ =
        submit(party, "Keep-out: " + centre.typed(), new KeepOutRequest.SendKeepOut(volume, null));
    hasKeepOut = true;
  }

  void suspend(String party) {
    if (suspendedBy == null) {
      var _ = submit(party, "Suspend", status(PartyState.SUSPENDED));
      suspendedBy = party;
    }
  }

  /** Opens the line again if this party has suspended it. */
  void restore(String party) {
    if (party.equals(suspendedBy)) {
      var _ = submit(party, "Open the line", status(PartyState.IN_FORCE));
      suspendedBy = null;
    }
  }

  private static Request status(PartyState state) {
    return new StatusRequest.State(state, null, null, "Exercise.");
  }

  private Reply submit(String party, String words, Request request) {
    Reply reply = day.api(party).submit(request);
    if (!reply.done()) {
      throw new IllegalStateException(request + " was refused: " + reply);
    }
    day.note(day.nowS(), List.of(), party + " sends " + words);
    day.count("press: " + words.replaceAll(":.*", ""));
    day.settle();
    return reply;
  }

  /** Checks an answer of Ready that has just been given. */
  void judge(DayFlight flight, TakeOffAnswer answer) {
    String cautions = answer.cautions().toString();
    for (MessageKind kind : List.of(MessageKind.STOP, MessageKind.DISTRESS, MessageKind.WARNING)) {
      boolean isNamed = cautions.contains(kind.name());
      if (isStanding(kind, flight, NEAR_NM, WARNING_AGE_MAX_S - 10)) {
        require(isNamed, "a " + kind, answer, List.of(flight));
      } else if (isNamed
          && !isStanding(kind, flight, FAR_NM, WARNING_AGE_MAX_S + 10)
          && !(kind == MessageKind.STOP && hasKeepOut)) {
        day.fail("needless caution", "Ready names a " + kind + ": " + cautions, List.of(flight));
      }
    }
    if (suspendedBy != null) {
      require(cautions.contains("suspen"), "a suspension", answer, List.of(flight));
    }
    // Any other answer names only its first few obstacles, and is a warning in itself.
    if (answer.result() == TakeOffResult.NO_KNOWN_CONFLICT) {
      Track track = flight.trackFrom(day.nowS());
      for (DayFlight other : day.flights) {
        if (other.isLive() && other.hasLeft() && isNearbyAndOffPlan(flight, track, other)) {
          require(
              mentions(cautions, other), "a flight off its plan", answer, List.of(flight, other));
        }
      }
    }
  }

  private boolean isStanding(MessageKind kind, DayFlight flight, double nm, int warningAgeS) {
    return messages.stream()
        .filter(each -> each.kind == kind)
        .filter(each -> kind != MessageKind.WARNING || day.nowS() - each.sentS < warningAgeS)
        .anyMatch(each -> each.place == null || flight.route.distanceNm(each.place) <= nm);
  }

  /**
   * Returns whether another flight is reported as off its plan and passes nearby, or is known to be
   * early or late and comes within the minima.
   */
  private boolean isNearbyAndOffPlan(DayFlight flight, Track track, DayFlight other) {
    int nowS = day.nowS();
    boolean isReported =
        other.isIn(NoticeStatus.NONCONFORMING) || other.isIn(NoticeStatus.CONTINGENT);
    boolean isOffTime = Math.abs(other.track().takeOffS - other.declaredS) > OFF_TIME_S;
    IntStream seconds =
        isReported
            ? IntStream.range(nowS, track.endS())
                .filter(second -> track.isWithin(other.track(), second, NEARBY_NM, NEARBY_FT))
            : DayOracle.nextLoss(track, other.track(), nowS).stream().filter(_ -> isOffTime);
    return seconds.anyMatch(second ->
        DayOracle.exemption(
                flight,
                other,
                day.oracle.canKnow(flight.party(), other, other.track(), nowS, second))
            .isEmpty());
  }

  /** Returns whether a text has the label of a flight, or its reference without "N-". */
  static boolean mentions(String text, DayFlight flight) {
    return flight.isDeclared()
        && Pattern.compile(
                "\\b(" + flight.label() + "|" + flight.notice().reference().substring(2) + ")\\b")
            .matcher(text)
            .find();
  }

  private void require(
      boolean isNamed, String what, TakeOffAnswer answer, List<DayFlight> flights) {
    day.count("caution: due for " + what);
    if (!isNamed) {
      day.fail("missing caution", "Ready does not name " + what, flights);
    } else if (answer.headline().toString().matches("No known conflict\\.?")) {
      day.fail("missing caution", "the heading of Ready is plain despite " + what, flights);
    }
  }
}
