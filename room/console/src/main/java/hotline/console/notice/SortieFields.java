package hotline.console.notice;

import hotline.api.input.RouteReader;
import hotline.api.input.SortieText;
import hotline.api.query.IfRecordOpen;
import hotline.api.query.LineApi;
import hotline.api.request.InForm;
import hotline.api.request.NoticeRequest;
import hotline.api.view.EnteredFlight;
import hotline.api.view.EnteredSortie;
import hotline.console.page.FieldFeedback;
import hotline.console.present.SortieLegs;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads back the fields of a flight form that describes a sortie, as rows or in the notation, and
 * what the node assumes for a plain route.
 *
 * @param amended the flight that the form amends, or null
 */
record SortieFields(
    LineApi api,
    SortieRows rows,
    NoticeRequest.Route route,
    boolean isEnteredLater,
    @Nullable String amended) {
  /**
   * Says what the pilot of a plain route must keep to, including any take-off and landing. The
   * sentence is empty while the record is closed.
   *
   * @throws IllegalArgumentException if the route is invalid
   */
  Sentence describePlainRoute(boolean hasTimes) {
    return IfRecordOpen.queryOrEmpty(() -> Optional.of(read(hasTimes)))
        .map(flight -> {
          List<EnteredSortie.Leg> legs = Objects.requireNonNull(flight.sortie()).legs();
          Sentence ends =
              RouteReader.describeImpliedEnds(
                  airfieldOf(legs.getFirst()), airfieldOf(legs.getLast()));
          return flight.tolerances().followedBy(ends);
        })
        .orElse(Sentence.EMPTY);
  }

  private static @Nullable String airfieldOf(EnteredSortie.Leg leg) {
    return leg.isAirborne() ? null : leg.place();
  }

  private EnteredFlight read(boolean hasStart) {
    return api.notices().readSortie(hasStart ? route : startingNow(), isEnteredLater, amended);
  }

  /** Records how each field is understood, or its error, and returns the sortie if it is valid. */
  Optional<EnteredFlight> validate(FieldFeedback notes, Instant now) {
    Optional<Instant> start =
        notes.parseOrRecordError(
            "when",
            () ->
                api.fieldReader()
                    .parseTime(
                        InForm.Quantity.START_TIME, FieldFeedback.requireFilled(route.start())));
    Optional<EnteredFlight> flight =
        notes.parseOrRecordError("where", () -> read(start.isPresent()));
    if (flight.isEmpty()) {
      moveErrorToPlaces(notes);
    } else if (start.isPresent()) {
      EnteredSortie sortie = Objects.requireNonNull(flight.get().sortie());
      notes.recordParsedValue("where", sortie::readBack);
      notes.recordParsedValue(
          "when",
          () -> {
            if (!flight.get().end().isAfter(now) && !isEnteredLater) {
              throw new BadInput("notice.form.over", flight.get().end());
            }
            return FieldFeedback.describeTime(flight.get().start(), now);
          });
      recordTimes(notes, sortie);
    }
    return flight;
  }

  /** Returns the route with a valid start, so that its legs can be checked before one is typed. */
  private NoticeRequest.Route startingNow() {
    return new NoticeRequest.Route(
        route.points(), route.level(), route.floor(), route.ceiling(), "now", null, route.speed());
  }

  /** Reports an unknown or ambiguous place in its own row, where the officer can choose one. */
  private void moveErrorToPlaces(FieldFeedback notes) {
    for (int row : rows.filledRows()) {
      String place = rows.value("to-" + row);
      boolean isInvalid =
          (row == 1 || !place.isEmpty())
              && notes
                  .parseOrRecordError(
                      "to-" + row,
                      () ->
                          SortieText.placesIn(FieldFeedback.requireFilled(place)).stream()
                              .map(api.fieldReader()::describeTypedPosition)
                              .toList())
                  .isEmpty();
      if (isInvalid) {
        notes.notesByField().remove("where");
      }
    }
  }

  private void recordTimes(FieldFeedback notes, EnteredSortie sortie) {
    int entry = -1;
    for (int row : rows.filledRows()) {
      // A cell can name several places, and its time is then that of the last.
      entry += Math.max(1, SortieText.placesIn(rows.value("to-" + row)).size());
      int last = entry;
      List<EnteredSortie.Leg> legs =
          sortie.legs().stream().filter(leg -> leg.row() == last).toList();
      notes.recordParsedValue(
          "time-" + row,
          () ->
              Sentence.verbatim(
                  legs.isEmpty()
                      ? SortieLegs.minuteOf(sortie.legs().getFirst().span().start())
                      : SortieLegs.timesOf(legs)));
    }
  }
}
