package hotline.api.request;

import com.fasterxml.jackson.annotation.JsonInclude;
import hotline.api.query.FlightAttentionApi;
import hotline.api.view.DisputeGround;
import hotline.api.view.NoticeStatus;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Requests that declare, amend, move or dispute a notice, or change its state. */
public sealed interface NoticeRequest extends Request {
  /**
   * Declares a new notice, or amends an existing one.
   *
   * @param entity the id of the notice to amend; null declares a new one
   * @param label a private label, such as a call sign, which never leaves the node
   * @param volumes the airspace of the flight; empty if {@code route} is given
   * @param answers the id of the CONFLICT message that an amendment answers; null if none
   * @param release the third parties to which other parties may relay the notice; null or empty for
   *     none
   * @param version the version of the notice to amend, or null for the newest. The request is
   *     refused if the notice has a newer version.
   * @param enteredLater true if the flight has already taken place, and is being added to the
   *     record afterwards
   * @param route the flight as a route; null if {@code volumes} are given, except for the legs of a
   *     sortie that is copied from another line
   * @param members the further aircraft of a formation, which never leave the node; null keeps
   *     those of an amended flight. Null is not written, so that a request has the same digest as
   *     in earlier releases.
   * @param broad true to declare only blocks around the flight, or false to declare it exactly. If
   *     it is null, an amended flight stays as it is, and a new one follows the party's setting.
   * @param privateVolumes the route of a broad flight that is copied from another line, in which
   *     case {@code volumes} are its blocks; otherwise null
   * @param continuation how the area of which this flight is a period continues; null declares a
   *     single flight, and leaves an amended one as it is
   * @param meets the ids or references of this party's flights that it is meant to meet, besides
   *     those that are marked already; null for none
   */
  @Operation(path = "/notices", summary = "Declare or amend a notice", right = Right.SPEAK)
  record Declare(
      @Nullable String entity,
      String category,
      @Nullable String label,
      List<Volume> volumes,
      @Nullable String answers,
      @Nullable List<String> release,
      @Nullable Integer version,
      @Nullable Boolean enteredLater,
      @Nullable Route route,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> members,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean broad,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<Volume> privateVolumes,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Continuation continuation,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<String> meets)
      implements NoticeRequest {
    /**
     * Replaces a null list of volumes with an empty list, so that a request with a route can omit
     * the field. The field is not declared nullable, because released clients expect it to be
     * present in responses.
     */
    public Declare {
      volumes = Objects.requireNonNullElse(volumes, List.of());
    }

    /** Begins a new request. */
    public static DeclarationBuilder builder(String category) {
      return new DeclarationBuilder(category);
    }

    /** Begins a copy of this request, which keeps every member that is not set again. */
    public DeclarationBuilder toBuilder() {
      return new DeclarationBuilder(this);
    }

    /**
     * Returns the request for a broad flight whose blocks are this request's volumes, and whose
     * route is the given one.
     */
    public Declare asBlocksAround(List<Volume> flown) {
      return toBuilder().broad(true).privateVolumes(flown).build();
    }

    /**
     * Returns whether this flight is a period of an area whose further periods the node declares.
     */
    public boolean continues() {
      return continuation != null && continuation.until() != null && route == null;
    }

    /** Returns the request as an officer would have entered it, which is without blocks. */
    public Declare withoutBlocks() {
      return privateVolumes == null
          ? this
          : toBuilder().volumes(privateVolumes).privateVolumes(null).build();
    }
  }

  /**
   * How an imported area continues. The node declares its further periods, with the same volumes at
   * other times.
   *
   * @param until the end of the area, or null if no further period follows
   * @param estimated whether that end is an estimate, so that the area continues until it is ended
   * @param schedule the active hours, in the notation of item D) of a NOTAM; null for the whole
   *     time
   * @param corners the corners of the area's bounding box, at which sunrise and sunset are computed
   */
  record Continuation(
      @Nullable Instant until,
      @Nullable Boolean estimated,
      @Nullable String schedule,
      List<String> corners) {

    /** Says that no further period follows. */
    public static final Continuation NONE = new Continuation(null, false, null, List.of());
  }

  /**
   * One volume of a flight, as the text that a user entered. Its area is either a polygon, or a
   * circle with a centre and a radius. Heights include their datum, and times their time zone.
   *
   * @param outline the vertices of the polygon, or the centre of the circle
   * @param radius the radius of the circle with its unit ({@code 5 NM}, {@code 9.3 km}); null for a
   *     polygon
   * @param path the aircraft's planned path, as lines of the form {@code time position height};
   *     null if there is none
   */
  record Volume(
      List<String> outline,
      @Nullable String radius,
      String floor,
      String ceiling,
      String start,
      String end,
      @Nullable List<String> path) {}

  /**
   * A route, as the text that a user entered. The aircraft flies straight from point to point at a
   * constant ground speed.
   *
   * @param points the points in the order of flight; each element is a position, or several
   *     positions joined by {@code to}
   * @param level the level of the flight; null if {@code floor} and {@code ceiling} give a band
   *     instead
   * @param start the departure time
   * @param end the arrival time; may be null if {@code speed} is given
   * @param speed the ground speed with its unit ({@code 250 kt}); may be null if {@code end} is
   *     given
   */
  record Route(
      List<String> points,
      @Nullable String level,
      @Nullable String floor,
      @Nullable String ceiling,
      String start,
      @Nullable String end,
      @Nullable String speed) {}

  /**
   * Moves an existing notice in level, in time, or in both. The terms limit how far a flight may be
   * moved in total from the level and time that an officer last entered.
   *
   * @param answers the id of the CONFLICT message that this move answers with WILCO; null if none
   * @param version the version of the notice to move, or null for the newest. The request is
   *     refused if the notice has a newer version.
   * @param onlyIfClear true to refuse the move if it would create a conflict; the node checks this
   *     by sending enquiries to the other parties
   */
  @Operation(
      path = "/notices/{entity}/shift",
      summary = "Amend a notice by a shift in height, in time, or in both",
      right = Right.SPEAK)
  record Shift(
      String entity,
      @Nullable Long verticalFeet,
      @Nullable Long seconds,
      @Nullable String answers,
      @Nullable Integer version,
      @Nullable Boolean onlyIfClear)
      implements NoticeRequest {
    /** Creates a move that is applied without a check for new conflicts. */
    public Shift(
        String entity,
        @Nullable Long verticalFeet,
        @Nullable Long seconds,
        @Nullable String answers,
        @Nullable Integer version) {
      this(entity, verticalFeet, seconds, answers, version, null);
    }

    /** Creates a move of the newest version of the notice. */
    public Shift(
        String entity,
        @Nullable Long verticalFeet,
        @Nullable Long seconds,
        @Nullable String answers) {
      this(entity, verticalFeet, seconds, answers, null);
    }
  }

  /**
   * Amends a flight that has not started to another take-off time or level, provided that a check
   * finds no conflict there. Unlike a {@link Shift}, it may exceed the limits of the terms.
   *
   * @param feet the change of level; positive is up
   * @param seconds the change of time; positive is later
   * @param answers the id of the CONFLICT message that this answers with WILCO; null if none
   * @param version the version of the notice to amend, or null for the newest
   * @param partial true to accept conflicts that the flight already has, provided that the change
   *     ends at least one, and creates or lengthens none
   */
  @Operation(
      path = "/notices/{entity}/reschedule",
      summary = "Check a flight at another take-off time or level, and amend it",
      right = Right.SPEAK)
  record Reschedule(
      String entity,
      @InForm(signed = true) @Nullable Long feet,
      @InForm(signed = true) @Nullable Long seconds,
      @Nullable String answers,
      @Nullable Integer version,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean partial)
      implements NoticeRequest {
    /** Creates a request that is refused if any conflict remains. */
    public Reschedule(
        String entity,
        @Nullable Long feet,
        @Nullable Long seconds,
        @Nullable String answers,
        @Nullable Integer version) {
      this(entity, feet, seconds, answers, version, null);
    }
  }

  /**
   * Amends a broad flight so that it declares its route. This cannot be undone, because other
   * parties can then ask for the route.
   *
   * @param answers the id of the CONFLICT message that this answers with WILCO; null if none
   * @param version the version of the notice to amend, or null for the newest
   */
  @Operation(
      path = "/notices/{entity}/exact",
      summary = "Amend a broad flight so that it declares its route",
      right = Right.SPEAK)
  record MakeExact(String entity, @Nullable String answers, @Nullable Integer version)
      implements NoticeRequest {}

  /**
   * Amends a flight to the time at which its aircraft is flying. Unlike a {@link Shift}, this asks
   * nothing of the pilot, so neither the limits of the terms nor a lock apply.
   *
   * @param seconds how late the aircraft is, up to an hour; negative if it is early
   * @param version the version of the notice to amend, or null for the newest
   * @param stay the number of a sortie's stay in the air, from 1, that is lengthened instead of
   *     shifting the whole flight; or null
   * @param followers whether the flights that follow under the same call sign are shifted too
   */
  @Operation(
      path = "/notices/{entity}/retime",
      summary = "Amend a notice to the time at which its aircraft is flying",
      right = Right.SPEAK)
  record Retime(
      String entity,
      long seconds,
      @Nullable Integer version,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer stay,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean followers)
      implements NoticeRequest {
    /** Creates a request that shifts the whole of one flight. */
    public Retime(String entity, long seconds, @Nullable Integer version) {
      this(entity, seconds, version, null, null);
    }
  }

  /**
   * Marks the meeting of two of this party's flights as intended, or removes that mark. Nothing is
   * sent to other parties.
   */
  @Operation(
      path = "/notices/{entity}/meeting",
      summary = "Mark the meeting of two own flights as intended; nothing is sent",
      right = Right.SPEAK)
  record MarkMeeting(String entity, String other, boolean intended) implements NoticeRequest {}

  /**
   * Attaches the private state of a flight on another line to its copy on this one. Nothing is sent
   * to other parties. Repeating the request changes nothing, so it cannot undo a later decision.
   *
   * @param former the flight's id on the other line
   * @param items the items that {@code PrivateStateApi} returned there
   */
  @Operation(
      path = "/notices/{entity}/private-state",
      summary = "Restore the private state of a flight from another line; nothing is sent",
      right = Right.SPEAK)
  record RestorePrivateState(String entity, String former, List<PrivateItem> items)
      implements NoticeRequest {}

  /**
   * One kind of private data of a flight.
   *
   * @param value text that only a node interprets
   */
  record PrivateItem(String kind, String value) {}

  /**
   * States that a flight is still on the ground, and checks it for a take-off now. The flight does
   * not change, and {@code TakeOffApi} lists the answer. Nothing is sent for a broad flight.
   */
  @Operation(
      path = "/notices/{entity}/ready",
      summary = "Check a flight that is still on the ground for a take-off now",
      right = Right.SPEAK)
  record Ready(String entity) implements NoticeRequest {}

  /**
   * Checks a change of a sortie that is flying. The flight does not change, {@code TakeOffApi}
   * lists the answer, and {@link AcceptTakeOff} accepts one of its options. Nothing is sent for a
   * broad flight.
   *
   * @param level the new level or band; required for {@code LEVEL}, and optional for {@code DIVERT}
   * @param laterLegs for {@code LEVEL}, true if the later legs take the new level too
   * @param minutes for {@code STAY}, how much longer the aircraft stays
   * @param place for {@code DIVERT}, where the aircraft lands
   */
  @Operation(
      path = "/notices/{entity}/change",
      summary = "Check a change of a sortie that is flying",
      right = Right.SPEAK)
  record ChangeInFlight(
      String entity,
      FlightChange change,
      @Nullable String level,
      @Nullable Boolean laterLegs,
      @Nullable Long minutes,
      @Nullable String place)
      implements NoticeRequest {
    /** Creates a change that needs no values. */
    public ChangeInFlight(String entity, FlightChange change) {
      this(entity, change, null, null, null, null);
    }
  }

  /**
   * Declares and activates a sortie for an aircraft that is in the air without a flight. Its start,
   * speed and call sign come from its track, and its landing from its base.
   *
   * @param strip the number of the aircraft's strip
   * @param place where it is going, and will stay
   * @param level its level or band there
   * @param category the flight's category, or null for the first in the terms
   */
  @Operation(
      path = "/notices/scramble",
      summary = "Declare a sortie for an aircraft that is in the air without a flight",
      right = Right.SPEAK)
  record Scramble(long strip, String place, String level, @Nullable String category)
      implements NoticeRequest {}

  /**
   * Accepts an option of the answer to {@link Ready} or {@link ChangeInFlight}. The option is
   * checked again, and is refused if it no longer holds.
   *
   * @param answer the id of the answer that offered the option, or null for the latest
   */
  @Operation(
      path = "/notices/{entity}/take-off",
      summary = "Accept an option of a take-off check",
      right = Right.SPEAK)
  record AcceptTakeOff(String entity, TakeOffChoice choice, @Nullable Long answer)
      implements NoticeRequest {}

  /**
   * Corrects or retracts the time at which a flight has taken off, from which the node computes the
   * delay of an aircraft that no feed shows. An exact flight is amended to that time.
   *
   * @param at the time as a user enters it, or one of the {@link TakeOffWords}. With null, the
   *     aircraft may or may not have left.
   */
  @Operation(
      path = "/notices/{entity}/take-off-time",
      summary = "Correct or retract the time of a take-off",
      right = Right.SPEAK)
  record CorrectTakeOff(String entity, @Nullable String at) implements NoticeRequest {}

  /**
   * Changes the state of a notice to {@code ACTIVATED}, {@code NONCONFORMING}, {@code CONTINGENT}
   * or {@code ENDED}.
   *
   * @param version the expected version of the notice, or null for the newest. The request is
   *     refused if the notice has been amended since, unless it reports that the flight has left
   *     its volumes.
   * @param tookOff when an exact flight that is first reported as flying has left: a time, or one
   *     of the {@link TakeOffWords}. With null, the time follows from its track, or else is now.
   */
  @Operation(
      path = "/notices/{entity}/state",
      summary = "Change the state of a notice to ACTIVATED, NONCONFORMING, CONTINGENT or ENDED",
      right = Right.SPEAK)
  record ChangeState(
      String entity,
      NoticeStatus state,
      @Nullable Integer version,
      @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String tookOff)
      implements NoticeRequest {
    /** Creates a request that does not say when the aircraft has left. */
    public ChangeState(String entity, NoticeStatus state, @Nullable Integer version) {
      this(entity, state, version, null);
    }

    /** Creates a request that changes the state of the notice, whichever version is the newest. */
    public ChangeState(String entity, NoticeStatus state) {
      this(entity, state, null);
    }
  }

  /**
   * Ends several of the {@linkplain FlightAttentionApi#pastFlights past flights}. This releases no
   * aircraft.
   *
   * @param entities the ids of the flights; those that are no longer listed are ignored
   */
  @Operation(path = "/past-flights/end", summary = "End several past flights", right = Right.SPEAK)
  record EndPast(List<String> entities) implements NoticeRequest {
    public static final int FLIGHTS_MAX = 500;
  }

  /**
   * Declares, amends or ends the flights of selected rows of an imported spreadsheet. Repeating the
   * request declares nothing twice.
   *
   * @param file the id of the imported file
   * @param keys the keys of the selected items, as the review returned them
   */
  @Operation(
      path = "/import/declare",
      summary = "Declare the selected rows of an imported spreadsheet",
      right = Right.SPEAK)
  record DeclareImported(String file, List<String> keys) implements NoticeRequest {}

  /**
   * Confirms that pilots have been told, which removes their instructions from the to-do list.
   * Nothing is sent to other parties.
   *
   * @param ids the ids of the instructions; those that are no longer listed are ignored
   */
  @Operation(
      path = "/pilot-instructions/confirm",
      summary = "Confirm that pilots have been told; nothing is sent",
      right = Right.RESPOND)
  record ConfirmInstructions(List<String> ids) implements NoticeRequest {}

  /** Disputes another party's notice. */
  @Operation(path = "/disputes", summary = "Dispute another party's notice", right = Right.SPEAK)
  record Dispute(String entity, DisputeGround ground, String reason, @Nullable Integer version)
      implements NoticeRequest {
    /** Creates a request that disputes the notice, whichever version is the newest. */
    public Dispute(String entity, DisputeGround ground, String reason) {
      this(entity, ground, reason, null);
    }
  }

  /**
   * Acknowledges that the declaration of a flight failed, which removes the flight from {@link
   * FlightAttentionApi#undeclaredFlights}. Nothing is sent to other parties.
   */
  @Operation(
      path = "/undeclared-flights/{id}/accept",
      summary = "Acknowledge that a queued flight was not declared; nothing is sent",
      right = Right.URGENT)
  record AcknowledgeUndeclared(String id) implements NoticeRequest {}
}
