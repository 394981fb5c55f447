package hotline.casebook.play;

import hotline.api.Reply;
import hotline.api.page.Pages;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.view.AnswerWord;
import hotline.api.view.EntryVerdict;
import hotline.api.view.FlightViews;
import hotline.api.view.MessagingViews;
import hotline.api.view.Views;
import hotline.console.Console;
import hotline.node.peer.PeerEndpoints;
import hotline.simulator.world.Machine;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Represents one party in a simulated case, and gives access to its node, its screens and its
 * officer's actions.
 */
public final class DutyRoom {
  /** The name of the post of the officer on watch. */
  public static final String DUTY_POST = "duty";

  /** The name of the liaison officer's post, which is unattended in every case. */
  public static final String LIAISON_POST = "liaison";

  public static final String OFFICER_NAME = "duty officer";

  /** The assumed time for an officer to hear an alarm and acknowledge it. */
  private static final Duration ASSUMED_ACKNOWLEDGE_TIME = Duration.ofSeconds(8);

  /** The assumed time for an officer to read a message, decide and answer. */
  private static final Duration ASSUMED_ANSWER_TIME = Duration.ofSeconds(20);

  /** The assumed time for an officer to fill in a form. */
  public static final Duration ASSUMED_FORM_ENTRY_TIME = Duration.ofSeconds(40);

  private static final int RECORD_ENTRIES_READ_MAX = 1_000;

  private final ScenarioRun run;
  private final Machine machine;
  private final String name;
  private @Nullable Radar radar;

  DutyRoom(ScenarioRun run, Machine machine, String name) {
    this.run = run;
    this.machine = machine;
    this.name = name;
  }

  /** Returns the party's display name, such as {@code North}. */
  public String name() {
    return name;
  }

  /** Returns the node's API, first waiting for the node to restart if it is down. */
  public LineApi api() {
    run.waitUntil(name + "'s node was running again", machine::isUp);
    return machine.api();
  }

  public PeerEndpoints peerEndpoints() {
    return machine.peerEndpoints();
  }

  /** Returns the time on this node's clock, truncated to seconds. */
  public Instant currentTime() {
    return machine.clock().instant().truncatedTo(ChronoUnit.SECONDS);
  }

  /** Submits a statement without waiting for it to be recorded, and returns its ID. */
  public String submit(Request request) {
    Reply reply = api().submit(request);
    if (!reply.done() || reply.id() == null) {
      throw new ScenarioAbortedException(name + "'s node sent nothing: " + reply.sentence());
    }
    return reply.id();
  }

  /**
   * Submits a statement, waits until it is accepted and confirmed at both nodes, and returns its
   * ID.
   */
  public String submitAndConfirm(Request request) {
    String id = submit(request);
    Views.Entry entry = awaitConfirmed(id);
    if (entry.verdict() != EntryVerdict.ACCEPTED) {
      throw new ScenarioAbortedException(
          "the rules refused a statement of " + name + ": " + entry.sentence());
    }
    return id;
  }

  /** Waits until both parties have confirmed a statement in the record. */
  public Views.Entry awaitConfirmed(String id) {
    run.waitUntil(
        "both parties confirmed a statement",
        () -> run.rooms().stream().allMatch(room -> room.confirmedEntry(id).isPresent()));
    return confirmedEntry(id).orElseThrow();
  }

  private Optional<Views.Entry> confirmedEntry(String id) {
    return recordEntries().stream()
        .filter(each -> each.id().equals(id) && each.confirmed())
        .findAny();
  }

  /** Returns the entries of this node's copy of the record. */
  public List<Views.Entry> recordEntries() {
    return api().record().entries(0, RECORD_ENTRIES_READ_MAX);
  }

  /**
   * Builds, but does not submit, a request to declare a 20-minute flight within 1 km of a place,
   * from FL100 to FL120.
   */
  public NoticeRequest.Declare buildFlightRequest(
      String place, Duration lead, List<String> releasedTo) {
    Instant start = currentTime().plus(lead);
    String end = start.plus(Duration.ofMinutes(20)).toString();
    var volume =
        new NoticeRequest.Volume(
            List.of(place), "1 km", "FL100", "FL120", start.toString(), end, null);
    return NoticeRequest.Declare.builder("transit")
        .volumes(List.of(volume))
        .release(releasedTo)
        .build();
  }

  /** Declares a flight, and returns it as this party's node shows it. */
  public FlightViews.Notice declare(NoticeRequest.Declare flight) {
    List<String> before =
        api().notices().notices(true).stream().map(FlightViews.Notice::entity).toList();
    submitAndConfirm(flight);
    return api().notices().notices(true).stream()
        .filter(each -> each.own() && !before.contains(each.entity()))
        .findAny()
        .orElseThrow();
  }

  /** Waits until a message has arrived at this node, and returns its current state. */
  public MessagingViews.Message awaitMessage(String id) {
    run.waitUntil("a message reached " + name, () -> api().messages().message(id).isPresent());
    return api().messages().message(id).orElseThrow();
  }

  /** Makes the officer acknowledge the alarm of a message. */
  public void acknowledge(String id) {
    String order = "Acknowledge the " + awaitMessage(id).kind();
    run.performOfficerTask(
        new OfficerTask(order, ASSUMED_ACKNOWLEDGE_TIME, () -> isAcknowledged(id)),
        () -> submit(new MessageRequest.Accept(id, DUTY_POST, OFFICER_NAME)));
  }

  /** Returns whether this node knows that a person has acknowledged or answered a message. */
  public boolean isAcknowledged(String id) {
    MessagingViews.Message message = awaitMessage(id);
    return message.delivery().accepted() != null || !message.answers().isEmpty();
  }

  /** Makes the officer answer a message. A simulated officer answers with {@code word}. */
  public void answer(String id, AnswerWord word) {
    String order = "Answer the " + awaitMessage(id).kind();
    run.performOfficerTask(
        new OfficerTask(order, ASSUMED_ANSWER_TIME, () -> !awaitMessage(id).answers().isEmpty()),
        () -> submit(new MessageRequest.Answer(id, word, null)));
  }

  /** Waits for the first answer to a message that this party sent, and returns it. */
  public MessagingViews.PartyAnswer awaitAnswer(String id) {
    run.waitUntil("the answer reached " + name, () -> !awaitMessage(id).answers().isEmpty());
    return awaitMessage(id).answers().getFirst();
  }

  /** Returns the text of a page as shown at the duty post, in English. */
  public String renderPageText(String path) {
    return renderPageText(path, DUTY_POST, "en");
  }

  /**
   * Renders a page with the real console, and returns its text without markup and with whitespace
   * collapsed.
   */
  public String renderPageText(String path, String post, String language) {
    Map<String, String> session = Map.of("post", post, Pages.LANGUAGE_SESSION_KEY, language);
    Pages.Response page =
        new Console(api())
            .renderPage(new Pages.Request("GET", path, Map.of(), Map.of(), "", session));
    if (page.status() != 200) {
      throw new ScenarioAbortedException(
          name + "'s page " + path + " has the status " + page.status());
    }
    page.afterSent().run();
    return new String(page.body(), StandardCharsets.UTF_8)
        .replaceAll("(?s)<(script|template)\\b.*?</\\1>|</?(bdi|span|time|b)\\b[^>]*>|\\p{Cf}", "")
        .replaceAll("<[^>]*>", " ")
        .replaceAll("[\\s\\h]+", " ");
  }

  /** Stops the node and starts it again in a mode: {@code live} or {@code exercise}. */
  public void restartInMode(String mode) {
    run.waitUntil(name + "'s node was running again", machine::isUp);
    powerOffNode();
    machine.setConfigValue("mode", mode);
    powerOnNode();
  }

  void powerOffNode() {
    machine.cutPower();
  }

  void powerOnNode() {
    machine.disk().recoverFromPowerCut();
    machine
        .boot()
        .ifPresent(reason -> {
          throw new ScenarioAbortedException(name + "'s node did not start: " + reason);
        });
  }

  void installRadar() {
    radar = new Radar(run, machine);
  }

  /**
   * Returns the traffic feed, which exists only if the case {@link Scenario#hasTraffic has
   * traffic}.
   */
  public Radar radar() {
    return Objects.requireNonNull(radar);
  }

  void close() {
    if (radar != null) {
      radar.close();
    }
  }
}
