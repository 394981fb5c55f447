package hotline.api.query;

import hotline.api.input.SortieText;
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

/**
 * The query interfaces that make up {@link LineView} and {@link Past}. Each interface covers one
 * feature, such as notices or messages, and is implemented by one service of the node.
 */
public interface LineQueries {
  interface NoticeQueries {
    /**
     * Returns the notices in order of start time. Notices that have ended are included only if
     * {@code all} is true.
     */
    @Query(value = "/notices", summary = "Notices, soonest first")
    List<FlightViews.Notice> notices(
        @QueryParameter("Include notices that have ended") boolean all);

    @Query(value = "/notices/{entity}", summary = "One notice, by entity id or reference")
    Optional<FlightViews.Notice> notice(String entity);

    /**
     * Returns the heading of a notice that has not ended. Unlike {@link #notice}, this method reads
     * no volumes, so the to-do list can call it for each of hundreds of conflicts.
     */
    Optional<FlightViews.NoticeHeading> noticeHeading(String entity);

    /**
     * Returns a recorded version of one of this party's flights as it was entered. A broad flight
     * has the times to which this node has shifted it. The result is empty if the flight was
     * entered neither as a route nor as areas with one band, or if its route no longer denotes the
     * declared volumes. Only the node's own pages use this method.
     */
    Optional<EnteredFlight> enteredFlight(String entity, int version);

    /** Returns the notice that the entry with this index declares or amends, if it does. */
    Optional<FlightViews.Notice> noticeDeclaredAt(long index);

    /**
     * Reads a route as its declaration would, without declaring it. The result always has legs.
     * Only the node's own pages and imports use this method.
     *
     * @param amended the flight that the route is to amend, or null
     * @throws IllegalArgumentException if the route is invalid
     */
    EnteredFlight readSortie(
        NoticeRequest.Route route, boolean isEnteredLater, @Nullable String amended);

    /** Reads the route of a new flight. */
    default EnteredFlight readSortie(NoticeRequest.Route route, boolean isEnteredLater) {
      return readSortie(route, isEnteredLater, null);
    }

    /**
     * Returns the tolerances that a route gets unless it states its own, as they are typed. Only
     * the node's own pages use this method.
     *
     * @param amended the flight that the route is to amend, or null
     */
    Map<SortieText.Item, String> unstatedTolerances(@Nullable String amended);
  }

  interface ConflictQueries {
    /**
     * Returns the conflicts between this party's notices and other parties', soonest first. Cleared
     * conflicts are included if {@code all} is true.
     */
    @Query(
        value = "/conflicts",
        summary = "Conflicts between this party's notices and other parties', soonest first")
    List<FlightViews.Conflict> conflicts(
        @QueryParameter("Include conflicts that have ended") boolean all);

    /** Returns the figures for a proposal, or empty if no exact conflict has that name. */
    @Query(
        value = "/conflicts/{conflict}/arrangement",
        summary = "Figures with which an arrangement can be proposed")
    Optional<ArrangementViews.ArrangementDraft> arrangementDraft(String conflict);

    /**
     * Returns the ids of the proposals that need no item of their own, because their conflict shows
     * them or a later proposal has replaced them.
     */
    Set<String> proposalsShownOnConflicts();
  }

  interface MessageQueries {
    @Query(value = "/messages", summary = "Messages, newest first", urgent = true)
    List<MessagingViews.Message> messages(
        @QueryParameter("Maximum number of results, from 1 to 1,000 (default 100)") int limit);

    @Query(value = "/messages/{id}", summary = "One message", urgent = true)
    Optional<MessagingViews.Message> message(String id);
  }

  interface OfferQueries {
    @Query(value = "/offers", summary = "Offers to restore a suspended line, newest first")
    List<Views.Offer> offers();
  }

  interface TermsQueries {
    /** Returns the terms in force, followed by the open proposals. */
    @Query(value = "/terms", summary = "The terms in force, then proposals")
    List<TermsViews.Terms> currentTerms();

    @Query(
        value = "/terms/ended",
        summary =
            "Proposals that did not come into force, newest first, with the scope and reason of"
                + " each veto")
    List<TermsViews.Terms> endedTerms();

    /** Returns the differences between proposed terms and the terms in force. */
    @Query(
        value = "/terms/{hash}/diff",
        summary = "The differences from the terms in force, clause by clause")
    Optional<TermsViews.TermsDiff> termsDiff(String hash);

    /** Returns the signed bytes of the terms with the given hash. */
    @Query(
        value = "/terms/{hash}",
        summary = "The encoded terms, exactly as the parties sign them",
        media = "application/cbor")
    Optional<byte[]> termsBytes(String hash);
  }

  interface RulesQueries {
    @Query(
        value = "/rules",
        summary =
            "The rules version in force, which parties support a newer one, and what it corrects")
    TermsViews.Rules rules();
  }

  interface PartyStatusQueries {
    @Query(
        value = "/status/words",
        summary = "Every party's status declarations that are in effect or take effect later")
    List<TermsViews.ChannelWord> statusDeclarations();

    /**
     * Returns the statements in which a party contradicted its own earlier statement, newest first.
     */
    @Query(
        value = "/status/contradictions",
        summary =
            "Statements in which a party contradicted its own earlier statement, with both texts")
    List<TermsViews.Contradiction> contradictions();

    /**
     * Returns the entries that were recorded during the most recent suspension of the line, or
     * empty if the line has never been suspended.
     */
    @Query(
        value = "/reconciliation",
        summary = "The statements made during the most recent suspension of the line")
    Optional<TermsViews.Reconciliation> entriesDuringLastSuspension();
  }

  interface ExcludedNoticeQueries {
    @Query(
        value = "/status/outside",
        summary =
            "Current and imminent notices that a suspension or condition excludes, with the"
                + " reasons")
    TermsViews.Outside excludedNotices();
  }

  interface WatchQueries {
    /** Returns the officer on watch at each post. */
    @Query(value = "/watch", summary = "The officer on watch at each post")
    List<MessagingViews.Watch> watch();
  }

  interface BreachQueries {
    @Query(value = "/breaches", summary = "Breach claims, newest first")
    List<BreachClaimViews.Breach> breaches();
  }

  interface StatisticsQueries {
    /**
     * Returns the statistics of the line, computed from all record entries that this view includes.
     */
    @Query(
        value = "/statistics",
        summary = "Statistics of the line, computed from the record alone")
    StatisticViews.Statistics statistics();
  }

  interface IncidentQueries {
    @Query(value = "/incidents", summary = "Incidents, newest first")
    List<CaseViews.IncidentLine> allIncidents();

    @Query(value = "/incidents/{id}", summary = "One incident, by id or reference")
    Optional<CaseViews.Incident> incident(String id);

    @Query(
        value = "/unattached",
        summary = "Claims and sealed files that are not yet attached to an incident")
    List<CaseViews.Exhibit> unattachedExhibits();

    /**
     * Finds the incident or working group case that {@code name} refers to. The name is either the
     * id or reference of the incident or case, or the id of one of its items. Returns empty if the
     * name is unknown.
     */
    @Query(
        value = "/items/{name}",
        summary = "The incident or case that contains the item with this id")
    Optional<CaseViews.Filed> filed(String name);
  }

  interface CaseQueries {
    @Query(value = "/cases", summary = "Cases of the working group, newest first")
    List<WorkingGroupViews.CaseLine> cases();

    @Query(value = "/cases/{id}", summary = "One case, by id or reference")
    Optional<WorkingGroupViews.Case> findCase(String id);

    @Query(
        value = "/handed-off",
        summary = "Messages referred to the working group but not to a specific case, newest first")
    List<WorkingGroupViews.HandedOff> handedOff();
  }

  interface ThirdPartyQueries {
    @Query(
        value = "/third-parties",
        summary = "The third parties named in the terms, and which parties can reach them")
    List<GuestViews.ThirdParty> thirdParties();

    @Query(value = "/guests", summary = "The observers and witnesses named in the terms")
    List<GuestViews.Guest> observersAndWitnesses();

    /**
     * Returns the latest {@code limit} reports that a message or notice was relayed to a third
     * party, newest first.
     */
    @Query(
        value = "/relays",
        summary = "Messages and notices relayed to third parties, newest first")
    List<GuestViews.Relay> relays(
        @QueryParameter("Maximum number of results, from 1 to 1,000 (default 100)") int limit);
  }

  interface PastInstantQueries {
    /** Returns the past instant whose state of the line these queries report. */
    Instant at();

    /**
     * Returns the number of record entries that this node had received by the past instant being
     * viewed.
     */
    long entries();

    /** Returns each party's status (open or suspended) at the past instant being viewed. */
    List<Views.PartyStatus> parties();

    /**
     * Returns the air traffic at the past instant being viewed, and the times of the previous and
     * the next event.
     */
    Past.Replay replay();
  }
}
