package hotline.simulator.sky;

import hotline.api.Reply;
import hotline.api.query.LineApi;
import hotline.api.request.KeepOutRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.request.TrafficRequest;
import hotline.api.view.NoticeStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The officer of one party in a {@link Scene}. A flight is named by its leader. Every action fails
 * if the node refuses it, and the scene plays on until the action has been recorded.
 */
final class SceneOfficer {
  private static final int RECORDING_MAX_S = 30;

  private final Scene scene;
  private final String party;
  private final Map<SceneAircraft, String> flightIds = new HashMap<>();

  SceneOfficer(Scene scene, String party) {
    this.scene = scene;
    this.party = party;
  }

  LineApi api() {
    return scene.sky().machine(party).api();
  }

  Reply submits(Request request) {
    Reply reply = scene.sky().submit(party, request);
    for (int i = 0; i < RECORDING_MAX_S; i++) {
      scene.playOneSecond();
      if (api().line().outbox().waiting() == 0) {
        return reply;
      }
    }
    throw new IllegalStateException(request + " was not recorded");
  }

  /** Declares and activates a flight in a block of 60 NM about the origin. */
  void launches(SceneAircraft leader, SceneAircraft... members) {
    launches(SceneArea.circle(60), leader, members);
  }

  /** Declares and activates a flight, whose label is the leader's call sign. */
  void launches(SceneArea block, SceneAircraft leader, SceneAircraft... members) {
    declares(block, leader, members);
    changesState(leader, NoticeStatus.ACTIVATED);
  }

  /** Declares a flight without activating it. */
  void declares(SceneArea block, SceneAircraft leader, SceneAircraft... members) {
    declares(declaration(null, block, leader), leader, members);
  }

  /** Declares and activates a route at FL150, which leads north from the origin at 300 kt. */
  void launchesOnRoute(int endS, SceneAircraft leader, SceneAircraft... members) {
    var route =
        new NoticeRequest.Route(
            List.of(
                SceneArea.place(0, 0).typedPlace(), SceneArea.place(0, endS / 12.0).typedPlace()),
            "FL150",
            null,
            null,
            scene.zero().toString(),
            scene.zero().plusSeconds(endS).toString(),
            null);
    declares(
        NoticeRequest.Declare.builder("transit").label(leader.callsign).route(route).build(),
        leader,
        members);
    changesState(leader, NoticeStatus.ACTIVATED);
  }

  /** Declares and activates a sortie that begins at second 0. */
  void launchesSortie(String text, SceneAircraft leader) {
    var route =
        new NoticeRequest.Route(
            List.of(text), null, null, null, scene.zero().toString(), null, null);
    declares(
        NoticeRequest.Declare.builder("transit").label(leader.callsign).route(route).build(),
        leader);
    changesState(leader, NoticeStatus.ACTIVATED);
  }

  private void declares(
      NoticeRequest.Declare request, SceneAircraft leader, SceneAircraft... members) {
    submits(
        request.toBuilder()
            .members(Stream.of(members).map(each -> each.callsign).toList())
            .build());
    flightIds.put(
        leader,
        api().notices().notices(false).stream()
            .filter(each -> each.own() && leader.callsign.equals(each.label()))
            .map(each -> each.entity())
            .filter(each -> !flightIds.containsValue(each))
            .findFirst()
            .orElseThrow());
  }

  void amends(SceneAircraft leader, SceneArea block) {
    submits(declaration(flightId(leader), block, leader));
  }

  private NoticeRequest.Declare declaration(
      @Nullable String id, SceneArea block, SceneAircraft leader) {
    return NoticeRequest.Declare.builder("transit")
        .entity(id)
        .label(leader.callsign)
        .volumes(List.of(block.toVolume(scene.zero())))
        .build();
  }

  void changesState(SceneAircraft leader, NoticeStatus state) {
    submits(new NoticeRequest.ChangeState(flightId(leader), state));
  }

  void ends(SceneAircraft leader) {
    changesState(leader, NoticeStatus.ENDED);
  }

  /** Enters the leader's first squawk as the flight's only identifier. */
  void entersSquawk(SceneAircraft leader) {
    submits(new TrafficRequest.FlownBy(flightId(leader), null, null, leader.squawk(), null));
  }

  void entersCallsignAndSquawk(SceneAircraft leader) {
    submits(
        new TrafficRequest.FlownBy(flightId(leader), leader.callsign, null, leader.squawk(), null));
  }

  /** Sends a keep-out, and returns its id. */
  String closes(SceneArea area) {
    return Objects.requireNonNull(
        submits(new KeepOutRequest.SendKeepOut(area.toKeepOut(scene.zero()), null)).id());
  }

  void changesKeepOut(String id, SceneArea area) {
    submits(new KeepOutRequest.ChangeKeepOut(id, area.toKeepOut(scene.zero())));
  }

  /** Returns the states that the node proposes to report for the party's flights. */
  List<NoticeStatus> proposals() {
    return api().ownAircraft().conformance().stream()
        .flatMap(each -> Stream.ofNullable(each.proposal()))
        .toList();
  }

  String flightId(SceneAircraft leader) {
    return Objects.requireNonNull(flightIds.get(leader));
  }
}
