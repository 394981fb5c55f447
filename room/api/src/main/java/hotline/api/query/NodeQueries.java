package hotline.api.query;

import hotline.api.RecordUnavailableException;
import hotline.api.RefusedException;
import hotline.api.Reply;
import hotline.api.input.FieldReader;
import hotline.api.request.NoticeRequest;
import hotline.api.request.Request;
import hotline.api.view.BroadViews;
import hotline.api.view.BundleFile;
import hotline.api.view.Content;
import hotline.api.view.DisclosureViews;
import hotline.api.view.FlightViews;
import hotline.api.view.MessagingViews;
import hotline.api.view.NoticePreview;
import hotline.api.view.OpenItems;
import hotline.api.view.Views;
import hotline.text.Sentence;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The query interfaces of {@link LineApi} that report only the present state, and are not available
 * for past instants. Each interface is implemented by one service of the node.
 */
public interface NodeQueries {
  interface LineSummaryQueries {
    /** Returns a summary of the line, each party's status, the record and the outbox. */
    @Query(
        value = "/line",
        summary = "A summary of the line: each party's status, the record and the outbox")
    Views.Line line();

    /**
     * Returns a parser for single form fields, which uses the current time and the terms in force.
     * This method is available only inside the node, and has no HTTP endpoint.
     */
    FieldReader fieldReader();
  }

  interface NoticePreviewQueries {
    /**
     * Returns a preview of a notice without declaring it. The preview shows its known conflicts,
     * the agreed boundary lines that it crosses, and what other parties would see of it.
     */
    @Query(value = "/notices/draft", summary = "A preview of a notice; nothing is declared")
    NoticePreview preview(NoticeRequest.Declare notice);

    /**
     * Previews making a broad flight exact. It is empty for other flights, or if the route is lost.
     */
    @Query(
        value = "/notices/{id}/exact",
        summary = "What would come of making a broad flight exact; nothing is sent")
    Optional<BroadViews.ExactPreview> previewExact(String id);

    /**
     * Returns whether a declaration that makes no choice is broad. Only the node's own pages use
     * this.
     *
     * @param amended the id of the flight that it amends, or null
     */
    boolean isBroadUnlessChosen(@Nullable String amended);
  }

  interface FlightCheckQueries {
    /**
     * Checks a flight against the other parties' exact volumes, without declaring it. If it has a
     * conflict, this method also searches for a conflict-free level or time. An enquiry is sent to
     * each party that has a notice nearby.
     *
     * @throws RefusedException if the flight is invalid, or with the code {@code not-known} if a
     *     party does not answer
     */
    @Query(
        value = "/notices/check",
        summary = "The exact conflicts of a flight and a free alternative; sends an enquiry")
    FlightCheck checkFlight(NoticeRequest.Declare notice);
  }

  interface AlarmQueries extends LineQueries.MessageQueries {
    /**
     * Returns the alarms from other parties that this party has yet to acknowledge or answer,
     * oldest first. If a party has sent a very large number of similar alarms, only the oldest and
     * the newest ones are included; {@link #floodMessages} lists them all.
     */
    @Query(
        value = "/alarms",
        summary = "Alarms that still need to be acknowledged or answered here, oldest first",
        urgent = true)
    List<MessagingViews.Message> alarms();

    /**
     * Returns the messages that still need attention, oldest first: all alarms, each STOP and
     * DISTRESS in effect, unanswered questions, and unacknowledged texts.
     */
    @Query(
        value = "/open-messages",
        summary = "Alarms, STOPs in effect and unanswered questions, oldest first",
        urgent = true)
    List<MessagingViews.Message> openMessages();

    /**
     * Returns the messages that still need attention. Each large group of similar messages (a
     * "flood") is summarised as one row with a count.
     */
    @Query(
        value = "/open-items",
        summary = "The open messages, with each flood summarised as one row with its full count",
        urgent = true)
    OpenItems openItems();

    /**
     * Returns one page of the messages in a flood, which is a large group of similar messages that
     * need attention. The messages are in order of arrival. The list is empty if the flood no
     * longer exists.
     */
    @Query(
        value = "/floods/{flood}",
        summary = "The messages of a flood, oldest first",
        urgent = true)
    List<MessagingViews.Message> floodMessages(
        String flood,
        @QueryParameter(
                value = "Number of messages to skip (default 0)",
                min = 0,
                max = Long.MAX_VALUE >> 1,
                defaultValue = 0)
            long offset,
        @QueryParameter("Maximum number of results, from 1 to 1,000 (default 100)") int limit);
  }

  interface EntryQueries {
    @Query(
        value = "/record/entries",
        summary = "Entries of the record, each with its outcome and a description")
    List<Views.Entry> entries(
        @QueryParameter(
                value = "Index of the first entry (default 0)",
                min = 0,
                max = Long.MAX_VALUE >> 1,
                defaultValue = 0)
            long from,
        @QueryParameter("Maximum number of results, from 1 to 1,000 (default 100)") int limit);

    @Query(
        value = "/record/entries/{index}",
        summary = "The signed bytes of one entry, as a COSE_Sign1 structure",
        media = "application/cose")
    Optional<byte[]> entryBytes(long index);

    /**
     * Returns an inclusion proof in tlog-proof format for the statement with this id, with the
     * cosignatures received so far.
     */
    @Query(
        value = "/record/prove/{id}",
        summary = "An inclusion proof for a statement, in tlog-proof format",
        media = "text/plain")
    Optional<String> inclusionProof(String id);
  }

  interface DisclosureQueries {
    /** Returns the disclosures of exact volumes, newest first. */
    @Query(value = "/disclosures", summary = "Disclosures of exact volumes, newest first")
    List<FlightViews.Disclosure> disclosures(
        @QueryParameter("Maximum number of results, from 1 to 1,000 (default 100)") int limit);

    /** Returns how much each party has recently been given of this party's flights. */
    @Query(value = "/disclosures/totals", summary = "How much each party has recently been given")
    List<DisclosureViews.DisclosureTotal> disclosureTotals();

    /** Returns whether the log of disclosures has lost exchanges. */
    @Query(
        value = "/disclosures/gap",
        summary = "Whether the log of disclosures has lost exchanges")
    DisclosureViews.DisclosureGap disclosureGap();

    /**
     * Returns who has been given exact volumes of one of this party's flights, latest version
     * first. The list is empty for any other notice.
     */
    @Query(value = "/notices/{id}/disclosures", summary = "Who has been given a flight's volumes")
    List<DisclosureViews.GivenVolumes> givenVolumes(String id);
  }

  interface SealedFileQueries {
    /**
     * Returns the content of a sealed file, which is an evidence file whose hash is in the record.
     * Returns empty if this node does not store the content.
     *
     * @param item the id of the statement that sealed or disclosed the file
     * @throws IOException if the content cannot be read, or no longer matches the recorded hash
     */
    @Query(
        value = "/evidence/{item}/bytes",
        summary = "The content of a sealed file, if this node stores it",
        media = "application/octet-stream")
    Optional<Content> sealedContent(String item) throws IOException;
  }

  interface BundleExporter {
    /**
     * Exports an incident as a bundle that anyone can verify offline.
     *
     * @param includeWithheld whether to include the files that this party has not handed over
     * @throws RefusedException if the incident is unknown, too large or not yet confirmed
     * @throws IOException if the record cannot be read
     */
    BundleFile exportIncident(String incident, boolean includeWithheld) throws IOException;

    /** Exports an incident as a bundle without the files that this party has not handed over. */
    default BundleFile exportIncident(String incident) throws IOException {
      return exportIncident(incident, false);
    }
  }

  interface NodeOperations {
    /** Executes a request. Invalid input results in a refusal, not in an exception. */
    Reply submit(Request request);

    /**
     * Returns an earlier reply as it would read now that its statement has been recorded, confirmed
     * or refused. Only a node's own implementation follows statements.
     */
    default Reply updateReply(Reply earlier) {
      return earlier;
    }

    /**
     * Executes the requests in order, and returns one reply for each. For speed, a node signs each
     * new notice without waiting for the previous one to be recorded. The replies for those notices
     * omit advisory remarks, such as which agreed boundary lines the flight crosses.
     */
    default List<Reply> submitAll(List<Request> requests) {
      return requests.stream().map(this::submit).toList();
    }

    /**
     * Executes a declaration, unless an earlier one with the same idempotency key has taken effect.
     * Only a node's own implementation remembers keys.
     */
    default Reply declareOnce(String key, NoticeRequest.Declare request) {
      throw new UnsupportedOperationException("this implementation does not remember keys");
    }

    /**
     * Executes declarations like {@link #submitAll}, except those that have taken effect through an
     * earlier call with the same idempotency key.
     *
     * @throws hotline.api.RefusedException if the key cannot be used for these declarations
     */
    default List<Reply> declareAllOnce(String key, List<NoticeRequest.Declare> requests) {
      throw new UnsupportedOperationException("this implementation does not remember keys");
    }

    /**
     * Returns the reason why the node's record is unavailable, or empty if it is available. Without
     * the record, only STOP, DISTRESS, WARNING and line checks work, and features that need the
     * record throw {@link RecordUnavailableException}.
     */
    default Optional<Sentence> urgentOnly() {
      return Optional.empty();
    }

    /**
     * Returns a view of the line as this node knew it at the given instant. The view includes the
     * statements that had arrived by then, according to this node's clock. An instant before the
     * first entry gives an empty view, and a future instant gives the current state.
     */
    Past viewAsOf(Instant at);

    /**
     * Waits until the node's state changes, or for at most {@code timeoutMs} milliseconds. The node
     * counts its changes, and this method returns as soon as the counter has passed {@code
     * lastSeen}.
     *
     * @return the current value of the change counter
     */
    long awaitChange(long lastSeen, long timeoutMs) throws InterruptedException;
  }
}
