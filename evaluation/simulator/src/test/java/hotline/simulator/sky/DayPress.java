package hotline.simulator.sky;

import hotline.api.Reply;
import hotline.api.request.FlightChange;
import hotline.api.request.Request;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A button that an officer of a {@link FlownDay} is about to press, after reading a screen.
 *
 * @param words the button and what the screen showed, for the history
 * @param flights the flights that the press concerns
 * @param stillInTheWay if the screen showed the option as clear, the flights that it excepted;
 *     otherwise null
 * @param change the change in flight that the press makes, or null
 * @param outcome receives the final reply, after the pilots have been told of any amendment
 */
record DayPress(
    String words,
    List<DayFlight> flights,
    Request request,
    @Nullable Set<DayFlight> stillInTheWay,
    @Nullable Change change,
    Consumer<Reply> outcome) {
  /** A change in flight, and the second at which the pilot is to begin it. */
  record Change(FlightChange kind, int atS) {}

  static DayPress of(String words, DayFlight flight, Request request) {
    return of(words, List.of(flight), request);
  }

  static DayPress of(String words, List<DayFlight> flights, Request request) {
    return new DayPress(words, flights, request, null, null, _ -> {});
  }

  /** Returns the name of the button, which is the part of the words before any colon. */
  String button() {
    return words.replaceAll(":.*", "");
  }

  /** Returns this press as an option that was shown as clear of all but the given flights. */
  DayPress clearExceptOf(Set<DayFlight> named) {
    return new DayPress(words, flights, request, named, change, outcome);
  }

  DayPress changing(FlightChange kind, int atS) {
    return new DayPress(words, flights, request, stillInTheWay, new Change(kind, atS), outcome);
  }

  /** Returns this press with something that happens unless the node refuses it. */
  DayPress ifAccepted(Consumer<Reply> effect) {
    return then(reply -> {
      if (reply.done()) {
        effect.accept(reply);
      }
    });
  }

  DayPress then(Consumer<Reply> effect) {
    return new DayPress(words, flights, request, stillInTheWay, change, outcome.andThen(effect));
  }
}
