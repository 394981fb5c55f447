package hotline.node.service.message;

import hotline.api.RefusalCodes;
import hotline.api.Reply;
import hotline.api.alarm.WarningKind;
import hotline.api.query.LineQueries;
import hotline.api.request.WatchRequest;
import hotline.api.view.MessagingViews;
import hotline.api.view.Views;
import hotline.line.body.WatchBody;
import hotline.line.party.PartyTerms;
import hotline.line.rule.Refusals;
import hotline.line.terms.Terms;
import hotline.line.watch.Watch;
import hotline.node.base.Micros;
import hotline.node.facts.RecordFacts;
import hotline.node.message.StatementText;
import hotline.node.outbox.WaitingWatches;
import hotline.node.record.LocalRecord;
import hotline.node.service.common.SigningContext;
import hotline.node.service.common.StatementService;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import hotline.text.Sentence;
import hotline.text.VisibleText;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which officer is on watch at each post, and executes the requests to take or hand over a
 * watch. This party's own changes count as soon as they are signed; see {@link WaitingWatches}.
 */
public final class WatchService implements LineQueries.WatchQueries {
  private final SigningContext context;
  private final LocalRecord record;
  private final @Nullable HandoverNoteStore notes;

  /** Creates a service that is only queried, and whose watches have no notes. */
  public WatchService(SigningContext context, LocalRecord record) {
    this(context, record, null);
  }

  public WatchService(
      SigningContext context, LocalRecord record, @Nullable HandoverNoteStore notes) {
    this.notes = notes;
    this.context = context;
    this.record = record;
  }

  @Override
  public List<MessagingViews.Watch> watch() {
    RecordFacts facts = context.view().facts();
    List<MessagingViews.Watch> all = new ArrayList<>();
    for (PartyTerms party : facts.keys().terms().map(Terms::parties).orElse(List.of())) {
      for (String post : party.posts()) {
        MessagingViews.Watch watch = recordedWatch(facts, party.party(), post);
        for (WaitingWatches.Change change : waitingChanges(party.party(), post)) {
          watch = after(change, watch);
        }
        all.add(watch);
      }
    }
    return List.copyOf(all);
  }

  /**
   * Returns this node's mode. Watches are separate for each mode, so an exercise does not affect
   * the live watch.
   */
  private Mode nodeMode() {
    return context.config().mode();
  }

  /** Returns the watches at this party's posts. */
  public List<MessagingViews.Watch> ownPartyWatches() {
    return watch().stream().filter(each -> each.party().equals(context.party())).toList();
  }

  private MessagingViews.Watch recordedWatch(RecordFacts facts, String party, String post) {
    return facts
        .watchAt(party, post, nodeMode())
        .map(known ->
            new MessagingViews.Watch(
                party,
                post,
                known.officer(),
                Micros.toInstant(known.sinceUs()),
                known.handingTo(),
                known.handingTo() == null ? null : signingTimeOfEntry(known.index()),
                known.open().stream().map(StatementId::toString).toList(),
                noteOf(party, post)))
        .orElse(new MessagingViews.Watch(party, post, null, null, null, null, List.of()));
  }

  private boolean isOwnAndPresent(String party) {
    return party.equals(context.party()) && context.view().pastInstant().isEmpty();
  }

  private List<WaitingWatches.Change> waitingChanges(String party, String post) {
    return isOwnAndPresent(party) ? context.outbox().watches().at(post, nodeMode()) : List.of();
  }

  /** Returns a watch as it will be once a change has been recorded. */
  private MessagingViews.Watch after(WaitingWatches.Change change, MessagingViews.Watch watch) {
    Instant signed = Micros.toInstant(change.signedUs());
    String party = watch.party();
    return switch (change.body()) {
      case WatchBody.Take(String post, String officer) ->
          new MessagingViews.Watch(
              party, post, officer, signed, null, null, watch.open(), noteOf(party, post));
      case WatchBody.Handover _ when watch.officer() == null -> watch;
      case WatchBody.Handover(String post, String successor, var open) ->
          new MessagingViews.Watch(
              party,
              post,
              watch.officer(),
              watch.since(),
              successor,
              signed,
              open.stream().map(StatementId::toString).toList(),
              noteOf(party, post));
    };
  }

  private @Nullable String noteOf(String party, String post) {
    return notes != null && isOwnAndPresent(party)
        ? notes.find(nodeMode().name(), post).orElse(null)
        : null;
  }

  private @Nullable Instant signingTimeOfEntry(long index) {
    return record
        .statement(index)
        .map(each -> Micros.toInstant(each.header().timeUs()))
        .orElse(null);
  }

  /** Returns the given warnings, plus one for each of this party's pending handovers. */
  public List<Views.Trouble> withHandoverWarnings(List<Views.Trouble> existingWarnings) {
    List<Views.Trouble> all = new ArrayList<>(existingWarnings);
    for (MessagingViews.Watch each : ownPartyWatches()) {
      if (each.handingTo() != null) {
        Instant since =
            Objects.requireNonNullElse(
                each.handed(),
                Objects.requireNonNullElseGet(each.since(), context.clock()::instant));
        all.add(
            new Views.Trouble(
                since,
                WarningKind.HANDOVER_PENDING.about(each.post()),
                Sentence.of(
                    "handover.not-taken",
                    each.post(),
                    each.officer(),
                    each.handingTo(),
                    each.officer())));
      }
    }
    return all;
  }

  /**
   * Returns the name of the officer who acts at a post. This is {@code requestedName} unless it is
   * blank. Otherwise it is the officer on watch at the post or, if there is none, the default
   * officer from the configuration.
   */
  public String resolveOfficer(String post, String requestedName) {
    if (!VisibleText.isBlank(requestedName)) {
      return requestedName.strip();
    }
    return context.outbox().watches().at(post, nodeMode()).reversed().stream()
        .flatMap(each ->
            each.body() instanceof WatchBody.Take take ? Stream.of(take.officer()) : Stream.empty())
        .findFirst()
        .or(() -> record.facts().watchAt(context.party(), post, nodeMode()).map(Watch::officer))
        .filter(name -> !VisibleText.isBlank(name))
        .orElse(context.config().officer());
  }

  public Reply submit(WatchRequest request, PostMonitor postMonitor) {
    return switch (request) {
      case WatchRequest.Take(String post, String officer, Boolean read) ->
          takeWatch(post, officer, Boolean.FALSE.equals(read));
      case WatchRequest.HandOver(String post, String officer, var openItemIds, String note) ->
          handOverWatch(post, officer, openItemIds, Objects.toString(note, "").strip());
      case WatchRequest.Sounding(String post) -> postMonitor.onPageHeartbeat(post);
    };
  }

  private Reply takeWatch(String post, String officer, boolean openItemsUnread) {
    if (context.terms().isEmpty()) {
      return StatementService.refused(Refusals.NO_TERMS);
    }
    if (VisibleText.isBlank(officer)) {
      return missingOfficerRefusal();
    }
    boolean handedOver =
        ownPartyWatches().stream()
            .anyMatch(each -> each.post().equals(post) && each.handingTo() != null);
    return handedOver && openItemsUnread
        ? Reply.refused(RefusalCodes.OPEN_ITEMS_NOT_READ, Sentence.of("handover.not-read"))
        : context.statements().submit(new WatchBody.Take(post, officer.strip()));
  }

  private static Reply missingOfficerRefusal() {
    return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.of("handover.no-officer"));
  }

  private Reply handOverWatch(
      String post, String incomingOfficer, List<String> openItemIds, String note) {
    if (context.terms().isEmpty()) {
      return StatementService.refused(Refusals.NO_TERMS);
    }
    if (VisibleText.isBlank(incomingOfficer)) {
      return missingOfficerRefusal();
    }
    List<StatementId> open = new ArrayList<>();
    for (String item : openItemIds) {
      Optional<StatementId> id = StatementText.parseId(item);
      if (id.isEmpty()) {
        return Reply.refused(RefusalCodes.NOT_UNDERSTOOD, Sentence.of("handover.no-id", item));
      }
      open.add(id.get());
    }
    int lengthMax = WatchRequest.HandOver.NOTE_LENGTH_MAX;
    if (note.length() > lengthMax) {
      return Reply.refused(
          RefusalCodes.NOT_UNDERSTOOD, Sentence.of("handover.note.too-long", lengthMax));
    }
    return submitWithNote(new WatchBody.Handover(post, incomingOfficer.strip(), open), post, note);
  }

  /**
   * Persists the note before it submits the handover, so that the successor never sees a handover
   * without its note. If the handover is refused, the previous note is restored.
   */
  private Reply submitWithNote(WatchBody.Handover handover, String post, String note) {
    if (notes == null || ownPartyWatches().stream().noneMatch(each -> each.post().equals(post))) {
      return context.statements().submit(handover);
    }
    String mode = nodeMode().name();
    String previous = notes.find(mode, post).orElse("");
    try {
      notes.replace(mode, post, note);
      Reply reply = context.statements().submit(handover);
      if (!reply.done()) {
        notes.replace(mode, post, previous);
      }
      return reply;
    } catch (IOException e) {
      return Reply.refused(RefusalCodes.DISK, Sentence.of("handover.note.disk", e.getMessage()));
    }
  }
}
