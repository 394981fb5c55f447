package hotline.node.succession;

import hotline.api.RecordUnavailableException;
import hotline.api.Reply;
import hotline.api.alarm.WarningKind;
import hotline.api.query.LineApi;
import hotline.api.request.MessageRequest;
import hotline.api.request.Request;
import hotline.api.request.StatusRequest;
import hotline.api.request.TermsRequest;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.PartyState;
import hotline.api.view.SequencerState;
import hotline.api.view.TermsState;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import hotline.line.terms.Terms;
import hotline.node.base.Loop;
import hotline.node.base.Threads;
import hotline.node.base.Warnings;
import hotline.node.service.keepout.KeepOutService;
import hotline.node.store.StoredFiles;
import hotline.node.succession.CarryOver.OwnStatus;
import hotline.text.Sentence;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Carries the open items of the former line over to this one, in the background.
 *
 * <p>STOPs come first, because they need no terms. The host then proposes the draft terms. Once
 * terms are in force, the node declares its flights, records which line this one continues, and
 * finally declares its statuses. Progress is durable, so a restart resumes the work.
 *
 * <p>A refused statement stays in the record. It is therefore repeated only after the terms or a
 * status have changed, or after a restart.
 */
public final class CarryOverService implements Closeable {
  private static final Duration BUSY_POLL_INTERVAL = Duration.ofMillis(200);
  private static final Duration IDLE_POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration FINISHED_POLL_INTERVAL = Duration.ofMinutes(1);

  /**
   * The longest time for which a carried-over suspension is delayed so that the other parties can
   * declare their flights, which the suspension would block.
   */
  private static final Duration SUSPENSION_DELAY_MAX = Duration.ofSeconds(30);

  private static final int UNRECORDED_IN_WARNING_MAX = 10;

  private final LineApi api;
  private final Warnings warnings;
  private final Threads threads;
  private final CarryOver items;
  private final Terms draft;
  private final CarryOverProgress progress;
  private final CarriedStops stops;
  private final CarriedFlights flights;
  private final AwaitedParties awaitedParties;
  private final Loop loop;

  // Only the loop's thread accesses the following fields.
  private final Set<WarningKind> refusedSteps = new HashSet<>();
  private List<String> termsAndStatusIds = List.of();
  private @Nullable Long suspensionDeadlineNs;

  private CarryOverService(CarryOverFolder folder, LineApi api, Warnings warnings, Threads threads)
      throws IOException {
    this.api = api;
    this.warnings = warnings;
    this.threads = threads;
    items = folder.readItems();
    draft = folder.readDraftTerms();
    progress = new CarryOverProgress(folder);
    progress.refresh();
    stops = new CarriedStops(api, warnings, progress, items.stops());
    flights = new CarriedFlights(api, warnings, progress, items.flights(), folder.readStates());
    awaitedParties = new AwaitedParties(api, warnings, progress, folder.readOtherParties());
    loop = threads.newLoop("change of line", this::runIteration);
  }

  /**
   * Starts the service if the data folder's line continues another. Unreadable files raise an
   * alarm, because they may have listed a STOP, but do not prevent the node from running.
   */
  public static Optional<CarryOverService> startIfNeeded(
      Path dataFolder, LineApi api, Warnings warnings, Threads threads) {
    CarryOverFolder folder = new CarryOverFolder(dataFolder);
    if (!folder.exists()) {
      return Optional.empty();
    }
    try {
      CarryOverService service = new CarryOverService(folder, api, warnings, threads);
      service.loop.start();
      return Optional.of(service);
    } catch (IOException e) {
      warnings.raise(unreadableWarning(api.line().now(), e));
      return Optional.empty();
    }
  }

  /** Lets the check of keep-outs see the keep-outs and flights that are not carried over yet. */
  public void attachTo(KeepOutService keepOuts) {
    keepOuts.setFormerLine(this::unrepeatedKeepOuts, flights::pendingNames);
  }

  private List<KeepOutService.FormerStop> unrepeatedKeepOuts() {
    return stops.unrepeated().stream()
        .filter(CarriedStops::isKeepOut)
        .map(each ->
            new KeepOutService.FormerStop(
                each.id(), each.from(), each.signed(), Objects.toString(each.text(), "")))
        .toList();
  }

  private static Views.Trouble unreadableWarning(Instant now, IOException failure) {
    Sentence text =
        Sentence.of("warning.former-unreadable", StoredFiles.describeFileError(failure));
    return new Views.Trouble(now, WarningKind.FORMER_UNREADABLE, text);
  }

  private Duration runIteration() {
    Views.Line line = api.line();
    try {
      progress.refresh();
      warnings.clear(WarningKind.FORMER_UNREADABLE);
    } catch (IOException e) {
      warnings.raise(unreadableWarning(line.now(), e));
    }
    boolean finished = stops.advance(line);
    finished &= updateReminders(line.now());
    finished &= awaitedParties.updateWarnings(line);
    boolean busy = false;
    try {
      busy = advanceRecordedSteps(line);
    } catch (RecordUnavailableException _) {
      // The node already warns that the record is unavailable, and the next iteration retries.
    }
    finished &= flights.updateWarning(line.now());
    for (WarningKind step :
        List.of(WarningKind.FORMER_PROPOSAL, WarningKind.FORMER_LINK, WarningKind.FORMER_STATUS)) {
      if (progress.isDone(step.code())) {
        warnings.clear(step);
      } else {
        finished = false;
      }
    }
    if (busy) {
      return BUSY_POLL_INTERVAL;
    }
    return finished ? FINISHED_POLL_INTERVAL : IDLE_POLL_INTERVAL;
  }

  /**
   * Updates the warnings about what cannot be carried over. Returns true if no such warning
   * remains.
   */
  private boolean updateReminders(Instant now) {
    List<Sentence> departed =
        items.departedFlights().stream()
            .filter(each -> each.end().isAfter(now))
            .map(each ->
                Sentence.of("warning.former-traffic", each.party(), each.count(), each.end()))
            .toList();
    List<String> unrecorded = items.unrecorded();
    boolean cleared = updateReminder(WarningKind.FORMER_TRAFFIC, Sentence.join(" ", departed));
    cleared &= updateReminder(WarningKind.FORMER_PRIVATE, flights.describeLostData());
    cleared &=
        updateReminder(
            WarningKind.FORMER_UNRECORDED,
            unrecorded.isEmpty()
                ? Sentence.EMPTY
                : Sentence.of(
                    "warning.former-unrecorded",
                    unrecorded.size(),
                    unrecorded.stream().limit(UNRECORDED_IN_WARNING_MAX).toList()));
    return cleared;
  }

  private boolean updateReminder(WarningKind kind, Sentence text) {
    if (text.isEmpty() || progress.isDone(kind.code())) {
      warnings.clear(kind);
      return true;
    }
    warnings.raise(kind, text.followedBy(Sentence.of("warning.former-dismiss", kind.code())));
    return false;
  }

  /**
   * Performs the next carry-over step that requires the record, such as declaring flights. Returns
   * whether another step may follow immediately.
   */
  private boolean advanceRecordedSteps(Views.Line line) {
    Optional<TermsViews.Terms> inForce =
        api.terms().currentTerms().stream()
            .filter(each -> each.state() == TermsState.IN_FORCE)
            .findFirst();
    if (inForce.isEmpty()) {
      warnings.raise(
          WarningKind.FORMER_TERMS, Sentence.of("warning.former-terms", draft.hash().hex()));
      if (line.party().equals(line.host()) && isReadyToSubmit(line)) {
        submitStep(WarningKind.FORMER_PROPOSAL, List.of(new TermsRequest.Propose(draft.encode())));
      }
      return false;
    }
    warnings.clear(WarningKind.FORMER_TERMS);
    progress.markDone(WarningKind.FORMER_PROPOSAL.code());
    List<TermsViews.ChannelWord> statuses = api.partyStatus().statusDeclarations();
    forgetRefusalsAfterChange(inForce.get(), statuses);
    if (!isReadyToSubmit(line)) {
      return false;
    }
    if (flights.advance(line.now())) {
      return true;
    }
    submitStep(
        WarningKind.FORMER_LINK,
        items.links().stream()
            .<Request>map(each -> MessageRequest.Send.toAll(MessageKind.TEXT, each, "en"))
            .toList());
    declareStatuses(line, statuses.stream().filter(TermsViews.ChannelWord::own).toList());
    return false;
  }

  /** Returns whether the host is recording, and has recorded this party's notices and statuses. */
  private static boolean isReadyToSubmit(Views.Line line) {
    SequencerState sequencer = line.record().sequencer();
    return (sequencer == SequencerState.RUNNING || sequencer == SequencerState.REACHED)
        && line.record().size() > 0
        && line.outbox().statements().stream()
            .noneMatch(each -> each.kind().startsWith("NOTICE") || each.kind().equals("STATUS"));
  }

  private void forgetRefusalsAfterChange(
      TermsViews.Terms inForce, List<TermsViews.ChannelWord> statuses) {
    List<String> ids = new ArrayList<>(List.of(inForce.hash()));
    statuses.stream().filter(each -> each.counts()).forEach(each -> ids.add(each.statementId()));
    if (!ids.equals(termsAndStatusIds)) {
      termsAndStatusIds = ids;
      refusedSteps.clear();
      flights.forgetRefusals();
    }
  }

  /**
   * Declares the former statuses. If an officer has already declared another on this line, it
   * declares only the suspensions whose scope that status does not cover.
   */
  private void declareStatuses(Views.Line line, List<TermsViews.ChannelWord> declared) {
    if (progress.isDone(WarningKind.FORMER_STATUS.code())) {
      return;
    }
    List<TermsViews.ChannelWord> byOfficers =
        declared.stream()
            .filter(word -> items.statuses().stream().noneMatch(each -> isSameStatus(each, word)))
            .toList();
    List<OwnStatus> former =
        items.statuses().stream()
            .filter(each -> byOfficers.isEmpty() || each.state() == PartyState.SUSPENDED)
            .filter(
                each -> byOfficers.stream().noneMatch(word -> covers(word.scope(), each.scope())))
            .toList();
    if (former.stream().noneMatch(each -> each.state() == PartyState.SUSPENDED)
        || haveOthersDeclaredTheirFlights(line)) {
      submitStep(
          WarningKind.FORMER_STATUS,
          former.stream()
              .filter(each -> declared.stream().noneMatch(word -> isSameStatus(each, word)))
              .<Request>map(each ->
                  new StatusRequest.State(
                      each.state(),
                      each.effective().isAfter(line.now()) ? each.effective().toString() : null,
                      each.condition(),
                      each.words(),
                      each.scope()))
              .toList());
    }
  }

  private static boolean covers(Views.Scope outer, Views.Scope inner) {
    return (outer.zone() == null || Objects.equals(outer.zone(), inner.zone()))
        && (outer.category() == null || Objects.equals(outer.category(), inner.category()));
  }

  private static boolean isSameStatus(OwnStatus former, TermsViews.ChannelWord declared) {
    return former.state() == declared.state()
        && former.scope().equals(declared.scope())
        && former.words().equals(declared.words());
  }

  /**
   * Returns whether every other party has declared its flights, or the wait for that has timed out.
   * A party signals that it has finished by sending the message that identifies the former line.
   */
  private boolean haveOthersDeclaredTheirFlights(Views.Line line) {
    long deadlineNs =
        Objects.requireNonNullElse(
            suspensionDeadlineNs, threads.nanoTime() + SUSPENSION_DELAY_MAX.toNanos());
    suspensionDeadlineNs = deadlineNs;
    List<String> senders =
        api.messages().messages(1_000).stream()
            .filter(each -> Objects.toString(each.text(), "").startsWith(CarryOver.LINK_PREFIX))
            .map(MessagingViews.Message::from)
            .toList();
    return threads.nanoTime() - deadlineNs > 0
        || line.parties().stream().allMatch(each -> each.own() || senders.contains(each.party()));
  }

  /** Submits the requests of a step that is not done yet. A refusal raises the step's warning. */
  private void submitStep(WarningKind kind, List<Request> requests) {
    if (progress.isDone(kind.code()) || refusedSteps.contains(kind)) {
      return;
    }
    for (Request request : requests) {
      Reply reply = api.submit(request);
      if (!reply.done()) {
        if (reply.id() != null) {
          refusedSteps.add(kind);
        }
        warnings.raise(
            kind,
            Sentence.of("warning.former-refused", reply.sentence())
                .followedBy(Sentence.of("warning.former-dismiss", kind.code())));
        return;
      }
    }
    progress.markDone(kind.code());
  }

  @Override
  public void close() {
    loop.close();
  }
}
