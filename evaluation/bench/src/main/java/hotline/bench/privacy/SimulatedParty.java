package hotline.bench.privacy;

import hotline.api.Reply;
import hotline.api.query.ItemKind;
import hotline.api.query.LineApi;
import hotline.api.query.TodoApi;
import hotline.api.query.TodoItem;
import hotline.api.request.NoticeRequest;
import hotline.api.request.PlanRequest;
import hotline.api.request.Request;
import hotline.api.request.TodoRequest;
import hotline.api.view.FlightViews;
import hotline.api.view.NoticeStatus;
import hotline.api.view.PlanViews;
import hotline.line.commitment.ExactVolume;
import hotline.node.own.VolumeRequests;
import hotline.node.watch.feed.FeedDriver;
import hotline.simulator.world.Machine;
import hotline.simulator.world.World;
import hotline.traffic.RecordedTrack;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A party's node in the simulator, with its flights and an officer who acknowledges every sound.
 */
final class SimulatedParty {
  private static final Duration PLAN_TIMEOUT = Duration.ofMinutes(10);

  private final World world;
  private final Machine machine;
  private final Map<String, RecordedTrack> tracksByLabel = new HashMap<>();
  private final Map<String, RecordedTrack> tracksByFlight = new LinkedHashMap<>();
  private final Map<ItemKind, Integer> sounds = new TreeMap<>();
  private final List<FlightViews.Notice> finalFlights = new ArrayList<>();
  private final Map<String, NoticeStatus> reportedStates = new HashMap<>();
  private FeedDriver.@Nullable Session feed;

  SimulatedParty(World world, Machine machine) {
    this.world = world;
    this.machine = machine;
    machine.installFeeds(Map.of(), session -> feed = session);
  }

  void connectFeed() {
    machine.setConfigValue("feeds", Map.of("receiver", Map.of("kind", "sbs", "at", "127.0.0.1:9")));
    machine.reload();
    feed().onOpened();
  }

  LineApi api() {
    return machine.api();
  }

  /** Returns the track that each flight will fly after its moves, by the id of the flight. */
  Map<String, RecordedTrack> tracks() {
    return tracksByFlight;
  }

  /** Returns how often each kind of item has sounded since the last call. */
  Map<ItemKind, Integer> takeSounds() {
    Map<ItemKind, Integer> taken = new TreeMap<>(sounds);
    sounds.clear();
    return taken;
  }

  List<FlightViews.Notice> flights() {
    return api().notices().notices(false).stream().filter(FlightViews.Notice::own).toList();
  }

  FlightViews.Notice flight(String id) {
    return api().notices().notice(id).orElseThrow();
  }

  void submit(Request request) {
    Reply reply = api().submit(request);
    if (!reply.done()) {
      throw new IllegalStateException(request + " was refused: " + reply);
    }
  }

  /** Lets both nodes work. */
  void pause(Duration duration) {
    boolean _ = world.runUntil(duration, () -> false, _ -> {});
    if (!world.violations().isEmpty()) {
      throw new IllegalStateException(world.violations().toString());
    }
  }

  /** Counts and acknowledges whatever sounds, and logs it. */
  void acknowledgeSounds() {
    List<TodoItem> sounding =
        api().todo().readList(TodoApi.Patience.LONG).items().stream()
            .filter(TodoItem::sounds)
            .toList();
    for (TodoItem each : sounding) {
      sounds.merge(each.kind(), 1, Integer::sum);
      System.err.printf(
          "%s %s hears: %s%n", machine.clock().instant(), machine.party(), each.title());
    }
    if (!sounding.isEmpty()) {
      submit(
          new TodoRequest.AcknowledgeItems(
              sounding.stream().map(TodoItem::key).toList(), "duty", "Duty officer"));
    }
  }

  void declare(RecordedTrack track, List<ExactVolume> volumes, boolean isBroad) {
    submit(
        NoticeRequest.Declare.builder("transit")
            .label(track.callsign())
            .volumes(volumes.stream().map(VolumeRequests::toRequestVolume).toList())
            .broad(isBroad)
            .build());
    pause(Duration.ofSeconds(3));
    tracksByLabel.put(track.callsign(), track);
  }

  /** Completes the declarations, whose ids are known only once they have been recorded. */
  void finishDeclaring() {
    pause(Duration.ofSeconds(10));
    flights()
        .forEach(each ->
            tracksByFlight.put(
                each.entity(), Objects.requireNonNull(tracksByLabel.get(each.label()))));
    acknowledgeSounds();
  }

  /** Lets the planner move this party's flights within the limits of the terms. */
  void moveFlights() {
    submit(new PlanRequest.Resolve(false));
    PlanViews.Plan plan = awaitPlan();
    if (!plan.moves().isEmpty()) {
      submit(new PlanRequest.Apply(plan.id(), null));
      for (PlanViews.PlannedMove move : awaitPlan().moves()) {
        if (move.applied()) {
          tracksByFlight.computeIfPresent(
              move.entity(),
              (_, track) -> track.moved(move.seconds() * 1_000_000, (int) move.verticalFeet()));
        }
      }
    }
    pause(Duration.ofSeconds(20));
    acknowledgeSounds();
  }

  private PlanViews.Plan awaitPlan() {
    if (!world.runUntil(
        PLAN_TIMEOUT, () -> !api().planner().plan().orElseThrow().state().inProgress(), _ -> {})) {
      throw new IllegalStateException("the plan was not finished: " + world.violations());
    }
    return api().planner().plan().orElseThrow();
  }

  /** Makes the broad flights exact that have a conflict, or only those whose route has none. */
  void makeExact(boolean onlyIfThatClears) {
    for (String id : tracksByFlight.keySet()) {
      if (flight(id).conflicts() > 0
          && api()
              .noticePreviews()
              .previewExact(id)
              .filter(each -> !onlyIfThatClears || each.remaining().isEmpty())
              .isPresent()) {
        submit(new NoticeRequest.MakeExact(id, null, null));
        pause(Duration.ofSeconds(5));
      }
    }
  }

  /**
   * Activates and ends the flights whose declared times have come. No flight may change afterwards.
   */
  void reportStates(Instant now) {
    if (finalFlights.isEmpty()) {
      finalFlights.addAll(flights());
    }
    for (FlightViews.Notice each : finalFlights) {
      NoticeStatus due = now.isBefore(each.end()) ? NoticeStatus.ACTIVATED : NoticeStatus.ENDED;
      if (!now.isBefore(each.start()) && reportedStates.put(each.entity(), due) != due) {
        submit(new NoticeRequest.ChangeState(each.entity(), due));
      }
    }
  }

  FeedDriver.Session feed() {
    return Objects.requireNonNull(feed);
  }
}
