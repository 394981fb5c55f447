package hotline.line.watch;

import hotline.record.statement.Mode;
import java.util.List;
import java.util.Optional;

/** Read-only view of the watch at each post. */
public interface Watches {
  /** Returns the watch at a post, or empty if nobody has ever taken it. */
  Optional<Watch> watchAt(String party, String post);

  /** Returns the watch at a post in the given mode. */
  Optional<Watch> watchAt(String party, String post, Mode mode);

  /** Returns all watches, sorted by party and post. */
  List<Watch> allWatches();
}
