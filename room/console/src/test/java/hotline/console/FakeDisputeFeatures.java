package hotline.console;

import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.query.CaseworkApi;
import hotline.api.query.TermsSheetApi;
import hotline.api.request.TermsRequest;
import hotline.api.view.BundleFile;
import hotline.api.view.Content;
import hotline.api.view.TermsViews;
import hotline.api.view.casefile.BreachClaimViews;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.GuestRole;
import hotline.api.view.casefile.GuestViews;
import hotline.api.view.casefile.StatisticViews;
import hotline.api.view.casefile.WorkingGroupViews;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The part of the fake node that logs requests and holds incidents, breaches, cases and keys. */
public abstract class FakeDisputeFeatures extends FakeTrafficFeatures {
  /** {@code LIVE}, {@code EXERCISE} or {@code TEST}. */
  String lineMode = "LIVE";

  final List<BreachClaimViews.Breach> breaches =
      new CopyOnWriteArrayList<>(SampleDisputes.breaches());
  final List<CaseViews.Incident> incidents =
      new CopyOnWriteArrayList<>(List.of(SampleDisputes.incident()));
  final List<CaseViews.Exhibit> unattachedExhibits =
      new CopyOnWriteArrayList<>(SampleDisputes.unattachedExhibits());
  final List<WorkingGroupViews.Case> cases =
      new CopyOnWriteArrayList<>(List.of(SampleCases.workingGroupCase()));
  final List<GuestViews.ThirdParty> thirdParties =
      new CopyOnWriteArrayList<>(SampleCases.thirdParties("line down"));
  final List<GuestViews.Relay> relays = new CopyOnWriteArrayList<>(SampleCases.relays("line down"));

  public final List<TermsViews.ChannelWord> channelWords = new CopyOnWriteArrayList<>();
  public final List<TermsViews.Contradiction> contradictions = new CopyOnWriteArrayList<>();
  public final List<TermsViews.Terms> endedTerms = new CopyOnWriteArrayList<>();

  /** The entries of the last suspension; null if there was none. */
  public TermsViews.@Nullable Reconciliation reconciliation;

  /** The notices that a suspension or condition excludes, and those that are permitted again. */
  public TermsViews.Outside outsideNotices = new TermsViews.Outside(null, List.of(), 0, List.of());

  /** Whether exporting a bundle is refused. */
  boolean refuseBundleExport;

  /** The string form of each request received, oldest first. */
  public final List<String> receivedRequests = new CopyOnWriteArrayList<>();

  /** The keys of every party. */
  public final List<Key> keys = new CopyOnWriteArrayList<>();

  /** The officers' keys that await enrolment. */
  public final List<RequestedKey> keyRequests = new CopyOnWriteArrayList<>();

  /** The translations that interpreters have approved. */
  public final List<Review> reviews = new CopyOnWriteArrayList<>();

  /** The reply to every request; null if requests succeed. */
  @Nullable public Reply forcedRefusal;

  private int nextStatementNumber = 150;
  private long changeCount;

  @SuppressWarnings("this-escape") // The constructor only stores the reference.
  public final FakeCasework casework = new FakeCasework(this);

  @Override
  public CaseworkApi casework() {
    return casework;
  }

  @Override
  public List<Key> keys() {
    return List.copyOf(keys);
  }

  @Override
  public List<RequestedKey> keyRequests() {
    return List.copyOf(keyRequests);
  }

  @Override
  public List<Review> reviews() {
    return List.copyOf(reviews);
  }

  @Override
  public Sheet termsSheet() {
    return SampleSheet.termsSheet();
  }

  @Override
  public TermsSheetApi.LinePoints readLineFile(byte[] file) {
    throw new BadInput("terms.line.none");
  }

  @Override
  public Filled checkTermsSheet(TermsRequest.Sheet sheet) {
    return SampleSheet.validateSheet(sheet);
  }

  @Override
  final synchronized Reply logCall(String call) {
    receivedRequests.add(call);
    if (forcedRefusal != null) {
      return forcedRefusal;
    }
    notifyChange();
    return new Reply(
        true,
        Reply.State.RECORDED,
        "ok",
        "Recorded; not confirmed yet.",
        Samples.statementId(nextStatementNumber++),
        48L);
  }

  /** Increments the change counter, and wakes the threads that wait for it. */
  public final synchronized void notifyChange() {
    changeCount++;
    notifyAll();
  }

  @Override
  public final synchronized long awaitChange(long seen, long atMostMs) throws InterruptedException {
    long endNs = System.nanoTime() + atMostMs * 1_000_000;
    while (changeCount == seen && System.nanoTime() < endNs) {
      wait(Math.max(1, (endNs - System.nanoTime()) / 1_000_000));
    }
    return changeCount;
  }

  @Override
  public List<TermsViews.ChannelWord> statusDeclarations() {
    return List.copyOf(channelWords);
  }

  @Override
  public List<TermsViews.Contradiction> contradictions() {
    return List.copyOf(contradictions);
  }

  @Override
  public Optional<TermsViews.Reconciliation> entriesDuringLastSuspension() {
    return Optional.ofNullable(reconciliation);
  }

  @Override
  public TermsViews.Outside excludedNotices() {
    return outsideNotices;
  }

  @Override
  public List<TermsViews.Terms> endedTerms() {
    return List.copyOf(endedTerms);
  }

  @Override
  public Optional<byte[]> termsBytes(String hash) {
    return Optional.empty();
  }

  @Override
  public Optional<TermsViews.TermsDiff> termsDiff(String hash) {
    return currentTerms().stream()
        .filter(one -> one.hash().equals(hash))
        .findFirst()
        .map(one -> SampleChannel.termsDiff(currentTerms().getFirst(), one));
  }

  @Override
  public List<BreachClaimViews.Breach> breaches() {
    return List.copyOf(breaches);
  }

  @Override
  public List<CaseViews.IncidentLine> allIncidents() {
    return incidents.stream()
        .map(one ->
            new CaseViews.IncidentLine(
                one.reference(),
                one.by(),
                one.title(),
                one.from(),
                one.to(),
                one.exhibits().size(),
                one.agreed().size(),
                (int) one.dues().stream().filter(CaseViews.Due::overdue).count(),
                one.closings().closed()))
        .toList();
  }

  @Override
  public Optional<CaseViews.Incident> incident(String id) {
    return incidents.stream().filter(one -> one.reference().equals(id)).findFirst();
  }

  @Override
  public Optional<CaseViews.Filed> filed(String name) {
    return SampleDisputes.findContainingFile(name, incidents, cases, unattachedExhibits);
  }

  @Override
  public List<CaseViews.Exhibit> unattachedExhibits() {
    return List.copyOf(unattachedExhibits);
  }

  @Override
  public List<WorkingGroupViews.CaseLine> cases() {
    return List.of(SampleCases.caseSummary());
  }

  @Override
  public Optional<WorkingGroupViews.Case> findCase(String id) {
    return cases.stream().filter(one -> one.reference().equals(id)).findFirst();
  }

  @Override
  public List<WorkingGroupViews.HandedOff> handedOff() {
    return List.of(SampleCases.handOff(164, "Belongs to the group."));
  }

  @Override
  public List<GuestViews.Guest> observersAndWitnesses() {
    return List.of(
        new GuestViews.Guest(GuestRole.OBSERVER, "watcher", "The watchers", "key 5", null),
        new GuestViews.Guest(GuestRole.WITNESS, "seal", "The seal", "key 6", 41L),
        new GuestViews.Guest(GuestRole.WITNESS, "far", "Far away", "key 7", null));
  }

  @Override
  public List<GuestViews.ThirdParty> thirdParties() {
    return List.copyOf(thirdParties);
  }

  @Override
  public List<GuestViews.Relay> relays(int limit) {
    return List.copyOf(relays);
  }

  @Override
  public Optional<Content> sealedContent(String item) {
    return Optional.empty();
  }

  @Override
  public StatisticViews.Statistics statistics() {
    return SampleDisputes.statistics();
  }

  @Override
  public BundleFile exportIncident(String incident, boolean includeWithheld) {
    if (refuseBundleExport) {
      throw new RefusedException(
          "bundle-missing", Sentence.verbatim("A sealed thing is not kept here."));
    }
    return new BundleFile(incident + ".zip", Content.of(new byte[] {'P', 'K'}));
  }
}
