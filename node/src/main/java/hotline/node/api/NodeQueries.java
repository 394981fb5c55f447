package hotline.node.api;

import hotline.text.Sentence;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The parts of {@link LineApi} that have no past. One service implements each. */
public interface NodeQueries {
  interface Summary {
    /** The line, each party's status, the record and the outbox. */
    @Query(value = "/line", shows = "The line as this node sees it")
    Views.Line line();

    /** Reads single fields of a form as the node would read them now; not served over HTTP. */
    FieldReader fields();
  }

  interface Planning {
    /** Previews a notice: known conflicts, crossings, and the others' view of it. Sends nothing. */
    @Query(value = "/notices/draft", shows = "A preview of a notice; nothing is declared")
    NoticePreview draft(NoticeRequest.Declare notice);
  }

  interface FlightChecks {
    /**
     * Checks a flight against the other parties' exact volumes, and searches for a free level or
     * time if it conflicts. Sends a planning enquiry to each party that has a notice nearby, and
     * declares nothing.
     *
     * @throws RefusedException if the flight is invalid, or with the code {@code not-known} if a
     *     party does not answer
     */
    @Query(
        value = "/notices/check",
        shows = "The exact conflicts of a flight and a free alternative; sends an enquiry")
    FlightCheck checkFlight(NoticeRequest.Declare notice);
  }

  interface Alarms extends LineQueries.Messages {
    /**
     * Every message of other parties that alarms and still waits for a person here: to be accepted,
     * or, once accepted, to be answered. Oldest first. The middle of a very large flood is omitted;
     * {@link #floodMessages} lists it.
     */
    @Query(
        value = "/alarms",
        shows = "Messages that wait for a person here, oldest first",
        urgent = true)
    List<Views.Message> alarms();

    /**
     * The messages that still need a person, oldest first: all alarms, each STOP and DISTRESS that
     * stands, questions without an answer, and texts that nobody has accepted.
     */
    @Query(
        value = "/open-messages",
        shows = "Alarms, STOPs that stand, and questions without an answer, oldest first",
        urgent = true)
    List<Views.Message> openMessages();

    /** Returns the open messages, with each flood as one row that has its true count. */
    @Query(
        value = "/open-items",
        shows = "The open messages, with each flood as one row that has its true count",
        urgent = true)
    OpenItems openItems();

    /** Returns a page of a flood's messages in order of arrival; empty if the flood is over. */
    @Query(
        value = "/floods/{flood}",
        shows = "The messages of a flood, oldest first",
        urgent = true)
    List<Views.Message> floodMessages(
        String flood,
        @QueryParameter(
                value = "the number of messages to skip; 0 if left out",
                min = 0,
                max = Long.MAX_VALUE >> 1,
                otherwise = 0)
            long offset,
        @QueryParameter("at most so many, 1 to 1,000; 100 if left out") int limit);
  }

  interface Entries {
    @Query(value = "/record/entries", shows = "Entries of the record, explained")
    List<Views.Entry> entries(
        @QueryParameter(
                value = "the first index; 0 if left out",
                min = 0,
                max = Long.MAX_VALUE >> 1,
                otherwise = 0)
            long from,
        @QueryParameter("at most so many, 1 to 1,000; 100 if left out") int limit);

    @Query(
        value = "/record/entries/{index}",
        shows = "The bytes of one entry: a COSE_Sign1",
        media = "application/cose")
    Optional<byte[]> entryBytes(long index);

    /** A tlog-proof file for the statement with this id, with the cosignatures at hand. */
    @Query(
        value = "/record/prove/{id}",
        shows = "A tlog-proof file for a statement",
        media = "text/plain")
    Optional<String> prove(String id);
  }

  interface Disclosures {
    /** The disclosures of exact volumes, newest first. */
    @Query(value = "/disclosures", shows = "Disclosures, newest first")
    List<Views.Disclosure> disclosures(
        @QueryParameter("at most so many, 1 to 1,000; 100 if left out") int limit);
  }

  interface SealedBytes {
    /**
     * The bytes of a sealed file, by the id of the statement that sealed or disclosed it; empty if
     * they are not kept here.
     *
     * @throws IOException if they cannot be read, or no longer match their sealed hash
     */
    @Query(
        value = "/evidence/{item}/bytes",
        shows = "The bytes of a sealed thing, if they are kept here",
        media = "application/octet-stream")
    Optional<byte[]> keptSealed(String item) throws IOException;
  }

  interface Bundles {
    /**
     * An incident as one archive that a stranger can check.
     *
     * @param version of the format; null selects 1 unless the text contains hidden characters
     * @throws RefusedException if it is unknown, too large or not confirmed yet
     * @throws IOException if the record cannot be read
     */
    BundleFile exportIncident(String incident, @Nullable Integer version) throws IOException;

    /** Exports an incident in the version that its text calls for. */
    default BundleFile exportIncident(String incident) throws IOException {
      return exportIncident(incident, null);
    }
  }

  interface Calls {
    /** Carries out a request. Bad input is a refusal, never an exception. */
    Reply say(Request request);

    /**
     * Executes requests in order, and returns one reply for each. A node does not wait for the
     * outcome of one new notice before it signs the next. The replies for such notices omit the
     * remarks that a preview shows, such as the lines crossed.
     */
    default List<Reply> submitAll(List<Request> requests) {
      return requests.stream().map(this::say).toList();
    }

    /**
     * Why only STOP, DISTRESS, WARNING and line checks work now, for want of the record; empty: all
     * does. Features that need the record throw {@link RecordUnavailableException} then.
     */
    default Optional<Sentence> urgentOnly() {
      return Optional.empty();
    }

    /**
     * The line as this node knew it at an instant: the statements that had arrived by then, by this
     * node's own clock. Before the first entry the line is empty; a future time gives the present
     * line.
     */
    Past past(Instant at);

    /**
     * Waits until something changed after {@code seen}, at most {@code atMostMs}; the change
     * counter now.
     */
    long awaitChange(long seen, long atMostMs) throws InterruptedException;
  }
}
