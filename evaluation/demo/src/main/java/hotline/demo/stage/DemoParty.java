package hotline.demo.stage;

import hotline.api.Reply;
import hotline.api.request.MessageRequest;
import hotline.api.request.Request;
import hotline.api.view.AnswerWord;
import hotline.api.view.FlightViews;
import hotline.api.view.MessagingViews;
import hotline.api.view.Views;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.WorkingGroupViews;
import hotline.cli.client.LineClient;
import java.io.Closeable;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** One party in the demo, with its node, its data folder and a client for its API. */
public final class DemoParty implements AutoCloseable {
  private final String party;
  private final Path dataFolder;
  private final Closeable node;
  private final LineClient client;

  private DemoParty(String party, Path dataFolder, Closeable node, LineClient client) {
    this.party = party;
    this.dataFolder = dataFolder;
    this.node = node;
    this.client = client;
  }

  /** Starts the node of {@code party} on {@code dataFolder} in a separate process. */
  public static DemoParty start(String party, Path dataFolder) {
    return of(party, dataFolder, NodeProcess.start(party, dataFolder));
  }

  /** Connects to a node that runs in a separate process. */
  public static DemoParty of(String party, Path dataFolder, NodeProcess node) {
    return connect(party, dataFolder, node, node.address());
  }

  /** Connects to a running node, using the API token in {@code dataFolder}. */
  public static DemoParty connect(String party, Path dataFolder, Closeable node, URI address) {
    try {
      String token = Files.readString(dataFolder.resolve("api.token")).strip();
      return new DemoParty(party, dataFolder, node, LineClient.create(address, Optional.of(token)));
    } catch (IOException e) {
      throw new DemoException("Cannot read the API token of " + party + ".", e);
    }
  }

  /** Returns the party's name on the line. */
  public String party() {
    return party;
  }

  /** Returns the party's capitalised name, for display. */
  public String displayName() {
    return DemoNames.capitalise(party);
  }

  public Path dataFolder() {
    return dataFolder;
  }

  public LineClient client() {
    return client;
  }

  /** Returns the name under which the party's duty officer appears in the record. */
  public String officerName() {
    return displayName() + " desk";
  }

  /** Submits a request, and ends the demo with a {@code DemoException} if it is refused. */
  public Reply submitOrFail(String description, Request request) {
    Reply reply = client.submit(request);
    if (!reply.done()) {
      throw new DemoException(
          "%s could not %s (%s): %s"
              .formatted(displayName(), description, reply.code(), reply.sentence()));
    }
    return reply;
  }

  /** Submits a request, unless the visitor has already done the same in this side's room. */
  public void submitUnlessDone(String description, Request request, BooleanSupplier isDone) {
    try {
      if (!isDone.getAsBoolean()) {
        submitOrFail(description, request);
      }
    } catch (DemoException e) {
      if (!isDone.getAsBoolean()) {
        throw e;
      }
    }
  }

  /** Acknowledges a received message as the duty officer, unless that has been done. */
  public void acknowledge(String id) {
    submitUnlessDone(
        "acknowledge a message",
        new MessageRequest.Accept(id, DemoNames.DUTY_POST, officerName()),
        () -> message(id).orElseThrow().delivery().accepted() != null);
  }

  /** Answers a received message, unless it has been answered. */
  public void answer(String id, AnswerWord word, String text) {
    submitUnlessDone(
        "answer a message",
        new MessageRequest.Answer(id, word, text),
        () -> message(id).orElseThrow().delivery().answered() != null);
  }

  /** Works like {@link #submitOrFail}, but returns the statement's id. */
  public String submitAndGetId(String description, Request request) {
    return Optional.ofNullable(submitOrFail(description, request).id()).orElseThrow();
  }

  /**
   * Returns the first result that {@code poll} supplies, and waits for it as long as this side's
   * node makes progress.
   *
   * @throws DemoTimeoutException if the node stands still
   */
  public <T> T await(String description, Supplier<Optional<T>> poll) {
    return new Polling(this::sampleProgress, System::nanoTime).until(description, poll);
  }

  /** Waits until {@code condition} returns true, as long as this side's node makes progress. */
  public void await(String description, BooleanSupplier condition) {
    await(description, () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty());
  }

  /**
   * Returns a value that changes when the node advances. It also reflects the other side's work,
   * because both nodes hold the record, and both log each exchange of exact volumes.
   */
  private Object sampleProgress() {
    Views.RecordState record = client.line().record();
    return List.of(
        record.size(),
        record.confirmedSize(),
        client.disclosures().disclosures(1),
        client.planner().plan().map(plan -> List.of(plan.state(), plan.done())));
  }

  /** Waits until this side's notice with the given label is recorded, and returns its entity id. */
  public String awaitNoticeId(String label) {
    return await(
        "%s: the notice of %s is recorded".formatted(displayName(), label),
        () ->
            client.notices().notices(false).stream()
                .filter(notice -> notice.own() && label.equals(notice.label()))
                .map(FlightViews.Notice::entity)
                .findFirst());
  }

  /** Returns the message as this side currently sees it. */
  public Optional<MessagingViews.Message> message(String id) {
    return client.messages().message(id);
  }

  /** Waits until this node has the message, and {@code condition} accepts it. */
  public MessagingViews.Message awaitMessage(
      String description, String id, Predicate<MessagingViews.Message> condition) {
    return await(displayName() + ": " + description, () -> message(id).filter(condition));
  }

  /** Waits until this node has the incident, and {@code condition} accepts it. */
  public CaseViews.Incident awaitIncident(
      String description, String incident, Predicate<CaseViews.Incident> condition) {
    return await(
        displayName() + ": " + description,
        () -> client.incidents().incident(incident).filter(condition));
  }

  /** Waits until this node has the case, and {@code condition} accepts it. */
  public WorkingGroupViews.Case awaitCase(
      String description, String file, Predicate<WorkingGroupViews.Case> condition) {
    return await(
        displayName() + ": " + description,
        () -> client.workingGroup().findCase(file).filter(condition));
  }

  @Override
  public void close() {
    client.close();
    try {
      node.close();
    } catch (IOException e) {
      throw new DemoException("The node of " + party + " did not stop cleanly.", e);
    }
  }
}
