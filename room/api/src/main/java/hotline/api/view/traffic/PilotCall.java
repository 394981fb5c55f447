package hotline.api.view.traffic;

import hotline.text.Sentence;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An avoiding action in the words of a radio call. The party's own authority decides whether it is
 * passed on.
 *
 * @param cautions what the officer must know before reading it out
 * @param phrase the whole call, with the call sign and the position of the traffic
 * @param manoeuvre the manoeuvre alone, for an aircraft to which the officer does not speak
 * @param holdsForSeconds within how many seconds the pilot must begin it; null if it holds until
 *     the pass
 */
public record PilotCall(
    List<Sentence> cautions,
    Sentence phrase,
    Sentence manoeuvre,
    @Nullable Integer holdsForSeconds) {
  /** Returns a copy with further cautions. */
  public PilotCall withCautions(List<Sentence> further) {
    return new PilotCall(
        Stream.concat(cautions.stream(), further.stream()).toList(),
        phrase,
        manoeuvre,
        holdsForSeconds);
  }
}
