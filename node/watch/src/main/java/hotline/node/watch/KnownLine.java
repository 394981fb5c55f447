package hotline.node.watch;

import hotline.line.terms.Terms;
import hotline.text.Sentence;
import java.util.List;
import java.util.Optional;

/**
 * The terms and the parties, as they were last read from the record.
 *
 * @param obstacleToSharing why the line's rules do not allow positions to be shared, if they do not
 */
public record KnownLine(
    Optional<Terms> terms,
    List<String> parties,
    List<String> currentAndFormerParties,
    Optional<Sentence> obstacleToSharing) {
  static final KnownLine NONE =
      new KnownLine(Optional.empty(), List.of(), List.of(), Optional.empty());
}
