package hotline.console;

import static hotline.api.view.DisclosureViews.DisclosureBasis.FLIGHT;

import hotline.airspace.typed.InputReader;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.input.FieldReader;
import hotline.api.input.SortieText;
import hotline.api.query.FlightCheck;
import hotline.api.query.Past;
import hotline.api.query.PhraseReviewApi.Review;
import hotline.api.request.CallRequest;
import hotline.api.request.IncidentRequest;
import hotline.api.request.KeyRequest;
import hotline.api.request.LayerRequest;
import hotline.api.request.MessageRequest;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.request.ReviewRequest;
import hotline.api.request.StatusRequest;
import hotline.api.request.TermsRequest;
import hotline.api.request.TodoRequest;
import hotline.api.request.WatchRequest;
import hotline.api.view.AnswerWord;
import hotline.api.view.BroadViews;
import hotline.api.view.ConflictState;
import hotline.api.view.Crossing;
import hotline.api.view.DisclosureViews;
import hotline.api.view.EnteredFlight;
import hotline.api.view.FlightViews;
import hotline.api.view.LineMode;
import hotline.api.view.MessageAlarm;
import hotline.api.view.MessageKind;
import hotline.api.view.MessagingViews;
import hotline.api.view.NoticePreview;
import hotline.api.view.OfferState;
import hotline.api.view.OpenItems;
import hotline.api.view.PartyState;
import hotline.api.view.PlanViews;
import hotline.api.view.SequencerState;
import hotline.api.view.TermsViews;
import hotline.api.view.UrgentProfile;
import hotline.api.view.Views;
import hotline.atlas.WorldGazetteer;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An in-memory fake of a node, which starts with {@link Samples} and applies the pages' requests to
 * them. Its clock is fixed. Its lists are thread-safe, because a browser test reads and changes
 * them while the server renders pages.
 */
public class FakeLine extends FakeDisputeFeatures {
  public final List<OpenItems.Flood> floods = new CopyOnWriteArrayList<>();
  private String ownParty = "north";
  public final List<Views.PartyStatus> parties =
      new CopyOnWriteArrayList<>(
          List.of(Samples.partyInForce("north", true), Samples.partyInForce("south", false)));
  private final List<MessagingViews.Message> messages =
      new CopyOnWriteArrayList<>(SampleMessages.messages());
  public final List<FlightViews.Notice> notices = new CopyOnWriteArrayList<>(Samples.notices());
  public final List<FlightViews.Conflict> conflicts =
      new CopyOnWriteArrayList<>(List.of(Samples.conflict(ConflictState.OPEN)));
  private final List<Views.Offer> offers = new CopyOnWriteArrayList<>();
  private final List<MessagingViews.Watch> watches =
      new CopyOnWriteArrayList<>(
          List.of(
              SampleWatches.watch("north", "ops", "M. Okafor", Samples.todayAt("06:02:00")),
              SampleWatches.watch("south", "duty", "A. Петров", Samples.todayAt("08:00:00"))));
  private final List<TermsViews.Terms> terms =
      new CopyOnWriteArrayList<>(
          List.of(
              Samples.terms(7, "IN_FORCE", List.of("north", "south"), "3,000"),
              SampleChannel.terms(Samples.terms(8, "PROPOSED", List.of("south"), "2,500"), null)));

  public final List<Views.Trouble> warnings = new CopyOnWriteArrayList<>();
  public volatile boolean failOffersQuery;
  public volatile PlanViews.Plan plan = SamplePlans.readyPlan();

  /** Turns this node into an observer. */
  synchronized void becomeObserver() {
    ownParty = "geneva";
    parties.replaceAll(party -> Samples.partyInForce(party.party(), false));
  }

  /**
   * Logs the request in {@code receivedRequests}, and applies a simplified version of its effect.
   */
  @Override
  public Reply submit(Request request) {
    if (request instanceof TodoRequest.AcknowledgeItems items) {
      return todo().acknowledge(items);
    }
    if (request instanceof LayerRequest.Create create) {
      String url = "https://node.example/layers/" + create.exact() + "-secret/";
      return new Reply(true, Reply.State.RECORDED, "ok", "Created.", url, null);
    }
    if (request instanceof WatchRequest.Sounding(String post)) {
      postsWithWorkingSound.add(post);
      return new Reply(true, Reply.State.RECORDED, "ok", "Noted.", null, null);
    }
    if (request instanceof KeyRequest.Ask) {
      receivedRequests.add(request.toString());
      return Reply.refused("not-a-key", "That is no sound key of an officer: make it again.");
    }
    if (request instanceof WatchRequest.Take(String post, _, Boolean read)
        && Boolean.FALSE.equals(read)
        && watch().stream().anyMatch(w -> w.post().equals(post) && w.handingTo() != null)) {
      return Reply.refused("open-items-not-read", "Read them.");
    }
    Reply reply =
        logCall(
            switch (request) {
              case TermsRequest.Propose(byte[] terms, _) -> "Propose " + terms.length;
              case IncidentRequest.KeepSealed(byte[] bytes) -> "KeepSealed " + bytes.length;
              case KeyRequest.Tell(byte[] statement) -> "Tell " + statement.length;
              default -> request.toString();
            });
    if (reply.done()) {
      applyRequest(request, reply.id() == null ? "" : reply.id());
    }
    return reply;
  }

  private synchronized void applyRequest(Request request, String id) {
    switch (request) {
      case CallRequest call -> {
        calls.apply(call, id);
        notifyChange();
      }
      case NoticeRequest.Declare notice -> notices.add(Samples.declaredNotice(notice));
      case MessageRequest.Send send -> addMessage(SampleMessages.sentByNorth(id, send));
      case MessageRequest.Displayed(String message, _) ->
          updateMessage(
              message, m -> SampleMessages.withDisplayAndAcknowledgement(m, Samples.NOW, null));
      case MessageRequest.Accept(String message, _, String officer) ->
          updateMessage(
              message, m -> SampleMessages.withDisplayAndAcknowledgement(m, Samples.NOW, officer));
      case MessageRequest.Answer(String message, AnswerWord word, String text, _) ->
          updateMessage(
              message,
              m ->
                  SampleMessages.withAnswer(
                      m, new MessagingViews.PartyAnswer("north", word, text, Samples.NOW)));
      case StatusRequest.State state ->
          setPartyStatus("north", state.state().name(), state.condition(), state.words());
      case StatusRequest.Offer offer -> addOffer(SampleChannel.offerByNorth(id, offer));
      case StatusRequest.Decide(String offer, StatusRequest.Verb verb, _) ->
          decideOffer(offer, verb);
      case WatchRequest.Take(String post, String officer, _) ->
          watches.replaceAll(w ->
              w.post().equals(post)
                  ? SampleWatches.watch(w.party(), post, officer, Samples.NOW)
                  : w);
      case WatchRequest.HandOver(String post, String officer, var openItems, String note) ->
          watches.replaceAll(w ->
              w.post().equals(post)
                  ? SampleWatches.withPendingHandover(w, officer, openItems, note)
                  : w);
      case ReviewRequest.Sign(var wordings, boolean stands, String officer) -> {
        reviews.removeIf(each -> wordings.contains(each.wording()));
        if (stands) {
          wordings.forEach(each -> reviews.add(new Review(each, officer, Samples.NOW)));
        }
      }
      default -> {}
    }
  }

  /** The profile of the other party, or null if it runs a full node. */
  public volatile @Nullable UrgentProfile urgentProfile;

  @Override
  public synchronized Views.Line line() {
    return new Views.Line(
        Samples.statementId(5),
        "North–South line",
        ownParty,
        "a",
        "north",
        LineMode.valueOf(lineMode),
        Samples.NOW,
        List.copyOf(parties),
        new Views.RecordState(
            "hotline/north-south/0505050505050505",
            SequencerState.RUNNING,
            48,
            Samples.ROOT_HASH,
            46,
            Samples.todayAt("14:02:07"),
            48,
            Samples.ROOT_HASH),
        new Views.Outbox(
            1,
            List.of(
                new Views.Outbox.Waiting(
                    Samples.statementId(90),
                    "TEXT",
                    Samples.todayAt("14:02:24"),
                    Sentence.verbatim("South has not cosigned it")))),
        Samples.todayAt("14:01:49"),
        "south",
        (int) messages.stream().filter(m -> m.alarm() == MessageAlarm.UNACCEPTED).count(),
        List.copyOf(warnings),
        urgentProfile,
        null);
  }

  @Override
  public synchronized List<FlightViews.Notice> notices(boolean all) {
    return List.copyOf(notices);
  }

  @Override
  public synchronized Optional<FlightViews.Notice> notice(String entity) {
    return notices.stream()
        .filter(n -> n.entity().equals(entity) || n.reference().equals(entity))
        .findFirst();
  }

  @Override
  public Optional<FlightViews.NoticeHeading> noticeHeading(String entity) {
    return notice(entity)
        .map(each ->
            new FlightViews.NoticeHeading(
                each.label() == null ? each.reference() : each.label(),
                each.state(),
                each.start()));
  }

  @Override
  public Optional<EnteredFlight> enteredFlight(String entity, int version) {
    return Optional.empty();
  }

  @Override
  public EnteredFlight readSortie(
      NoticeRequest.Route route, boolean isEnteredLater, @Nullable String amended) {
    throw new IllegalArgumentException("only a node reads sorties");
  }

  @Override
  public Map<SortieText.Item, String> unstatedTolerances(@Nullable String amended) {
    return Map.of();
  }

  @Override
  public Optional<FlightViews.Notice> noticeDeclaredAt(long index) {
    return Optional.empty();
  }

  /** The refusal that previews throw; null if they succeed. */
  public volatile @Nullable RefusedException previewRefusal;

  public final List<Crossing> crossings = new CopyOnWriteArrayList<>();

  @Override
  public FieldReader fieldReader() {
    return new FieldReader(
        InputReader.at(Samples.NOW.toEpochMilli() * 1_000).withGazetteer(WorldGazetteer.INSTANCE),
        _ -> {});
  }

  @Override
  public Optional<BroadViews.ExactPreview> previewExact(String id) {
    return Optional.empty();
  }

  @Override
  public boolean isBroadUnlessChosen(@Nullable String amended) {
    return false;
  }

  @Override
  public NoticePreview preview(NoticeRequest.Declare notice) {
    receivedRequests.add("draft " + notice);
    if (previewRefusal != null) {
      throw previewRefusal;
    }
    return SampleDraft.previewWithConflicts(crossings);
  }

  @Override
  public Optional<PlanViews.Plan> plan() {
    return Optional.of(plan);
  }

  @Override
  public List<PlanViews.FlightLock> locks() {
    return List.of();
  }

  @Override
  public FlightCheck checkFlight(NoticeRequest.Declare notice) {
    receivedRequests.add("check " + notice);
    return SampleDraft.checkWithAlternative(notice);
  }

  @Override
  public Optional<NoticeRequest.Shift> findShift(String entity) {
    receivedRequests.add("find-shift " + entity);
    return Optional.of(new NoticeRequest.Shift(entity, 1_000L, null, null));
  }

  @Override
  public synchronized List<FlightViews.Conflict> conflicts(boolean all) {
    return List.copyOf(conflicts);
  }

  @Override
  public synchronized List<MessagingViews.Message> messages(int limit) {
    return messages.stream()
        .sorted(java.util.Comparator.comparing(MessagingViews.Message::signed).reversed())
        .limit(limit)
        .toList();
  }

  @Override
  public synchronized Optional<MessagingViews.Message> message(String id) {
    return messages.stream().filter(m -> m.id().equals(id)).findFirst();
  }

  @Override
  public List<MessagingViews.Message> alarms() {
    return messages(10_000).reversed().stream()
        .filter(each -> each.alarm() != MessageAlarm.NONE && each.delivery().answered() == null)
        .toList();
  }

  @Override
  public OpenItems openItems() {
    return new OpenItems(openMessages(), floods);
  }

  @Override
  public List<MessagingViews.Message> floodMessages(String flood, long offset, int limit) {
    return floods.stream()
        .filter(each -> each.key().equals(flood))
        .flatMap(each -> Stream.of(each.oldest(), each.newest()))
        .skip(offset)
        .limit(limit)
        .toList();
  }

  @Override
  public List<MessagingViews.Message> openMessages() {
    return messages(1_000).reversed().stream()
        .filter(m -> m.mode().equals(line().mode()) && m.kind() != MessageKind.CONFLICT)
        .filter(m ->
            m.kind() == MessageKind.STOP
                || (m.own() && m.kind() == MessageKind.WARNING)
                || (m.delivery().answered() == null && (m.urgent() || m.replyBy() != null)))
        .toList();
  }

  /** Adds a message as if it had just arrived. */
  public synchronized void addMessage(MessagingViews.Message message) {
    messages.add(message);
    notifyChange();
  }

  public synchronized void addNotice(FlightViews.Notice notice) {
    notices.add(notice);
  }

  private synchronized void updateMessage(String id, UnaryOperator<MessagingViews.Message> update) {
    messages.replaceAll(m -> m.id().equals(id) ? update.apply(m) : m);
  }

  public synchronized void setPartyStatus(
      String party, String state, Views.@Nullable Condition condition, String words) {
    parties.replaceAll(p ->
        p.party().equals(party)
            ? new Views.PartyStatus(
                party,
                p.own(),
                PartyState.valueOf(state),
                Samples.NOW,
                Samples.NOW,
                condition,
                words,
                Samples.statementId(66),
                false,
                p.heard(),
                p.parts(),
                null,
                p.telephone(),
                p.tested())
            : p);
  }

  @Override
  public synchronized List<Views.Offer> offers() {
    if (failOffersQuery) {
      throw new IllegalStateException("the offers cannot be read");
    }
    return List.copyOf(offers);
  }

  public synchronized void addOffer(Views.Offer offer) {
    offers.addFirst(offer);
  }

  private synchronized void decideOffer(String offer, StatusRequest.Verb verb) {
    String state =
        switch (verb) {
          case ACCEPT -> "ACCEPTED";
          case REFUSE -> "REFUSED";
          case WITHDRAW -> "WITHDRAWN";
        };
    offers.replaceAll(o ->
        o.id().equals(offer)
            ? new Views.Offer(
                o.id(),
                o.party(),
                o.own(),
                o.condition(),
                o.words(),
                o.said(),
                o.lapses(),
                OfferState.valueOf(state),
                o.answers(),
                o.scope(),
                o.counters())
            : o);
  }

  @Override
  public synchronized Past viewAsOf(Instant at) {
    boolean before = at.isBefore(Instant.parse("2026-10-31T10:00:00Z"));
    return new FakePast(this, at, before ? List.of() : List.copyOf(parties));
  }

  @Override
  public synchronized List<TermsViews.Terms> currentTerms() {
    return List.copyOf(terms);
  }

  @Override
  public synchronized List<MessagingViews.Watch> watch() {
    return List.copyOf(watches);
  }

  /** Leaves a post with nobody on watch. */
  public synchronized void vacatePost(String post) {
    watches.replaceAll(
        w -> w.post().equals(post) ? SampleWatches.watch(w.party(), post, null, null) : w);
  }

  @Override
  public List<Views.Entry> entries(long from, int limit) {
    return SampleChannel.recordEntries().stream().skip(from).limit(limit).toList();
  }

  @Override
  public Optional<byte[]> entryBytes(long index) {
    return index < 48 ? Optional.of(new byte[] {(byte) 0xd2, (byte) index}) : Optional.empty();
  }

  @Override
  public Optional<String> inclusionProof(String statementId) {
    return Optional.of("c2sp.org/tlog-proof@v1\n");
  }

  @Override
  public List<FlightViews.Disclosure> disclosures(int limit) {
    return Samples.disclosures();
  }

  @Override
  public List<DisclosureViews.DisclosureTotal> disclosureTotals() {
    Instant at = Samples.disclosures().getFirst().at();
    return List.of(new DisclosureViews.DisclosureTotal("south", FLIGHT, 1, 2, at));
  }

  @Override
  public DisclosureViews.DisclosureGap disclosureGap() {
    return new DisclosureViews.DisclosureGap(Samples.disclosures().getFirst().at());
  }

  @Override
  public List<DisclosureViews.GivenVolumes> givenVolumes(String id) {
    Instant at = Samples.disclosures().getFirst().at();
    return List.of(new DisclosureViews.GivenVolumes("south", FLIGHT, 1, 2, 6, false, at, at));
  }
}
