package hotline.console;

import hotline.api.input.SortieText;
import hotline.api.query.LineQueries;
import hotline.api.query.Past;
import hotline.api.request.NoticeRequest;
import hotline.api.view.ArrangementViews;
import hotline.api.view.EnteredFlight;
import hotline.api.view.FlightViews;
import hotline.api.view.MessagingViews;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import hotline.api.view.casefile.BreachClaimViews;
import hotline.api.view.casefile.CaseViews;
import hotline.api.view.casefile.GuestViews;
import hotline.api.view.casefile.StatisticViews;
import hotline.api.view.casefile.WorkingGroupViews;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The sample line at a past instant. It omits the notices, messages and offers that came later. */
record FakePast(FakeLine line, Instant at, List<Views.PartyStatus> parties)
    implements Past,
        LineQueries.NoticeQueries,
        LineQueries.ConflictQueries,
        LineQueries.MessageQueries,
        LineQueries.OfferQueries,
        LineQueries.TermsQueries,
        LineQueries.RulesQueries,
        LineQueries.PartyStatusQueries,
        LineQueries.ExcludedNoticeQueries,
        LineQueries.WatchQueries,
        LineQueries.BreachQueries,
        LineQueries.StatisticsQueries,
        LineQueries.IncidentQueries,
        LineQueries.CaseQueries,
        LineQueries.ThirdPartyQueries {
  private boolean hasArrived(Instant when) {
    return !when.isAfter(at);
  }

  @Override
  public Replay replay() {
    Traffic traffic =
        at.isBefore(Samples.NOW.minusSeconds(3_600))
            ? null
            : new Traffic(
                at, line.tracks(1), List.of(SampleTraffic.alert(3, "CURRENT", "UNACCEPTED")));
    return new Replay(at.minusSeconds(7), null, traffic);
  }

  @Override
  public long entries() {
    return 41;
  }

  @Override
  public List<FlightViews.Notice> notices(boolean all) {
    return line.notices(all).stream().filter(one -> hasArrived(one.delivery().sent())).toList();
  }

  @Override
  public Optional<FlightViews.Notice> notice(String entity) {
    return line.notice(entity).filter(one -> hasArrived(one.delivery().sent()));
  }

  @Override
  public Optional<FlightViews.NoticeHeading> noticeHeading(String entity) {
    return line.noticeHeading(entity);
  }

  @Override
  public Optional<EnteredFlight> enteredFlight(String entity, int version) {
    return line.enteredFlight(entity, version);
  }

  @Override
  public EnteredFlight readSortie(
      NoticeRequest.Route route, boolean isEnteredLater, @Nullable String amended) {
    return line.readSortie(route, isEnteredLater, amended);
  }

  @Override
  public Map<SortieText.Item, String> unstatedTolerances(@Nullable String amended) {
    return line.unstatedTolerances(amended);
  }

  @Override
  public Optional<FlightViews.Notice> noticeDeclaredAt(long index) {
    return line.noticeDeclaredAt(index);
  }

  @Override
  public List<FlightViews.Conflict> conflicts(boolean all) {
    return hasArrived(Samples.todayAt("13:58:00")) ? line.conflicts(all) : List.of();
  }

  @Override
  public List<MessagingViews.Message> messages(int limit) {
    return line.messages(limit).stream().filter(one -> hasArrived(one.signed())).toList();
  }

  @Override
  public Optional<MessagingViews.Message> message(String id) {
    return line.message(id).filter(one -> hasArrived(one.signed()));
  }

  @Override
  public StatisticViews.Statistics statistics() {
    return line.statistics();
  }

  @Override
  public List<Views.Offer> offers() {
    return line.offers().stream().filter(one -> hasArrived(one.said())).toList();
  }

  @Override
  public List<TermsViews.Terms> currentTerms() {
    return line.terms().currentTerms();
  }

  @Override
  public List<TermsViews.Terms> endedTerms() {
    return List.of();
  }

  @Override
  public TermsViews.Rules rules() {
    return line.rules();
  }

  @Override
  public List<TermsViews.Contradiction> contradictions() {
    return List.of();
  }

  @Override
  public Optional<TermsViews.Reconciliation> entriesDuringLastSuspension() {
    return Optional.empty();
  }

  @Override
  public TermsViews.Outside excludedNotices() {
    return line.excludedNotices();
  }

  @Override
  public List<TermsViews.ChannelWord> statusDeclarations() {
    return line.statusDeclarations();
  }

  @Override
  public Optional<byte[]> termsBytes(String hash) {
    return line.termsBytes(hash);
  }

  @Override
  public Optional<TermsViews.TermsDiff> termsDiff(String hash) {
    return line.termsDiff(hash);
  }

  @Override
  public List<MessagingViews.Watch> watch() {
    return line.watch();
  }

  @Override
  public List<BreachClaimViews.Breach> breaches() {
    return line.breaches();
  }

  @Override
  public List<CaseViews.IncidentLine> allIncidents() {
    return line.incidents().allIncidents();
  }

  @Override
  public Optional<CaseViews.Incident> incident(String id) {
    return line.incident(id);
  }

  @Override
  public List<CaseViews.Exhibit> unattachedExhibits() {
    return line.unattachedExhibits();
  }

  @Override
  public Optional<CaseViews.Filed> filed(String name) {
    return line.filed(name);
  }

  @Override
  public List<WorkingGroupViews.CaseLine> cases() {
    return line.cases();
  }

  @Override
  public Optional<WorkingGroupViews.Case> findCase(String id) {
    return line.findCase(id);
  }

  @Override
  public List<WorkingGroupViews.HandedOff> handedOff() {
    return line.handedOff();
  }

  @Override
  public List<GuestViews.ThirdParty> thirdParties() {
    return line.thirdParties();
  }

  @Override
  public List<GuestViews.Guest> observersAndWitnesses() {
    return line.observersAndWitnesses();
  }

  @Override
  public List<GuestViews.Relay> relays(int limit) {
    return line.relays(limit);
  }

  @Override
  public LineQueries.NoticeQueries notices() {
    return this;
  }

  @Override
  public LineQueries.ConflictQueries conflicts() {
    return this;
  }

  @Override
  public LineQueries.MessageQueries messages() {
    return this;
  }

  @Override
  public LineQueries.OfferQueries restorationOffers() {
    return this;
  }

  @Override
  public LineQueries.TermsQueries terms() {
    return this;
  }

  @Override
  public LineQueries.RulesQueries rulesVersion() {
    return this;
  }

  @Override
  public LineQueries.PartyStatusQueries partyStatus() {
    return this;
  }

  @Override
  public LineQueries.ExcludedNoticeQueries noticeExclusions() {
    return this;
  }

  @Override
  public LineQueries.WatchQueries watches() {
    return this;
  }

  @Override
  public LineQueries.BreachQueries breachClaims() {
    return this;
  }

  @Override
  public LineQueries.StatisticsQueries lineStatistics() {
    return this;
  }

  @Override
  public LineQueries.IncidentQueries incidents() {
    return this;
  }

  @Override
  public LineQueries.CaseQueries workingGroup() {
    return this;
  }

  @Override
  public LineQueries.ThirdPartyQueries thirdPartiesAndObservers() {
    return this;
  }

  @Override
  public Optional<ArrangementViews.ArrangementDraft> arrangementDraft(String conflict) {
    return Optional.empty();
  }

  @Override
  public Set<String> proposalsShownOnConflicts() {
    return Set.of();
  }
}
