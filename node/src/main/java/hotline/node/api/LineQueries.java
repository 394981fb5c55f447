package hotline.node.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The features of {@link LineView} and {@link Past}. One service implements each. */
public interface LineQueries {
  interface Notices {
    /** Notices not ended, soonest first; with {@code all} the ended ones too. */
    @Query(value = "/notices", shows = "Notices, soonest first")
    List<Views.Notice> notices(@QueryParameter("also those that are over") boolean all);

    @Query(value = "/notices/{entity}", shows = "One notice, by entity id or reference")
    Optional<Views.Notice> notice(String entity);
  }

  interface Conflicts {
    /**
     * Conflicts between this party's notices and others', soonest first; cleared ones on demand.
     */
    @Query(
        value = "/conflicts",
        shows = "Conflicts of this party's notices with others', soonest first")
    List<Views.Conflict> conflicts(@QueryParameter("also those that are over") boolean all);
  }

  interface Messages {
    @Query(value = "/messages", shows = "Messages, newest first", urgent = true)
    List<Views.Message> messages(
        @QueryParameter("at most so many, 1 to 1,000; 100 if left out") int limit);

    @Query(value = "/messages/{id}", shows = "One message", urgent = true)
    Optional<Views.Message> message(String id);
  }

  interface Offers {
    @Query(value = "/offers", shows = "Offers to restore, newest first")
    List<Views.Offer> offers();
  }

  interface AllTerms {
    /** Terms: those in force first, then proposals. */
    @Query(value = "/terms", shows = "The terms in force, then proposals")
    List<TermsViews.Terms> currentTerms();

    @Query(
        value = "/terms/ended",
        shows =
            "Proposals that did not come into force, newest first: vetoes with scope and reason")
    List<TermsViews.Terms> endedTerms();

    /** The differences between proposed terms and those in force. */
    @Query(
        value = "/terms/{hash}/diff",
        shows = "The differences from the terms in force, clause by clause")
    Optional<TermsViews.TermsDiff> termsDiff(String hash);

    /** The signed bytes of any terms, by hash. */
    @Query(
        value = "/terms/{hash}",
        shows = "The bytes of terms, as the parties sign them",
        media = "application/cbor")
    Optional<byte[]> termsBytes(String hash);
  }

  interface RulesInForce {
    @Query(
        value = "/rules",
        shows = "The version of the rules in force, who knows a newer one, and what that corrects")
    TermsViews.Rules rules();
  }

  interface Channel {
    @Query(
        value = "/status/words",
        shows = "Every word of every party on its channel that stands, or takes effect later")
    List<TermsViews.ChannelWord> channelWords();

    /** Where a party said otherwise than its own earlier word, newest first: both texts. */
    @Query(
        value = "/status/contradictions",
        shows = "Where a party said otherwise than its own earlier word: both texts")
    List<TermsViews.Contradiction> contradictions();

    /** The entries of the last suspension; empty if there was none. */
    @Query(
        value = "/reconciliation",
        shows = "What was said while the channel was suspended the last time")
    Optional<TermsViews.Reconciliation> reconciliation();
  }

  interface OutsideNotices {
    @Query(
        value = "/status/outside",
        shows = "Running and soon starting notices outside of what the parties agree on, and why")
    TermsViews.Outside outside();
  }

  interface Watches {
    /** The officer on watch at each post. */
    @Query(value = "/watch", shows = "Who has the watch")
    List<Views.Watch> watch();
  }

  interface Breaches {
    @Query(value = "/breaches", shows = "Claims of breaches, newest first")
    List<CaseViews.Breach> breaches();
  }

  interface Counts {
    /** The line in numbers, as of the last entry that there was. */
    @Query(value = "/statistics", shows = "The line in numbers, computed from the record alone")
    CaseViews.Statistics statistics();
  }

  interface Incidents {
    @Query(value = "/incidents", shows = "Incidents, newest first")
    List<CaseViews.IncidentLine> allIncidents();

    @Query(value = "/incidents/{id}", shows = "One incident, by id or reference")
    Optional<CaseViews.Incident> incident(String id);

    @Query(value = "/unattached", shows = "Claims and sealed things that belong to no incident yet")
    List<CaseViews.Exhibit> unattached();

    /**
     * In which file something stands, by its id; or the file itself, by its id or reference. Empty
     * if this node knows nothing of that name.
     */
    @Query(value = "/items/{name}", shows = "In which incident or case something stands, by its id")
    Optional<CaseViews.Filed> filed(String name);
  }

  interface Cases {
    @Query(value = "/cases", shows = "Cases of the working group, newest first")
    List<CaseViews.CaseLine> cases();

    @Query(value = "/cases/{id}", shows = "One case, by id or reference")
    Optional<CaseViews.Case> caseOf(String id);

    @Query(
        value = "/handed-off",
        shows = "Messages that were handed to the working group and to no case, newest first")
    List<CaseViews.HandedOff> handedOff();
  }

  interface Outsiders {
    @Query(
        value = "/third-parties",
        shows = "The third parties of the terms, and who can reach them")
    List<CaseViews.ThirdParty> thirdParties();

    @Query(value = "/guests", shows = "Observers and witnesses of the terms")
    List<CaseViews.Guest> guests();

    /** The latest {@code limit} relays, newest first. */
    @Query(value = "/relays", shows = "Relays, newest first")
    List<CaseViews.Relay> relays(
        @QueryParameter("at most so many, 1 to 1,000; 100 if left out") int limit);
  }

  interface Moment {
    /** The instant. */
    Instant at();

    /** How many entries of the record this node had by then. */
    long entries();

    /** Every party's channel status, side by side. */
    List<Views.PartyStatus> parties();

    /** The traffic of that instant, and the events next to it. */
    Past.Replay replay();
  }
}
