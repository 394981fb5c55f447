package hotline.line.watch;

import hotline.line.rule.Effect;

/** A change in the watch at a post. */
public sealed interface WatchEffect extends Effect {
  /** An officer has taken the watch, or has been named to take it over. */
  @Tag("watch")
  record WatchChanged(Watch watch) implements WatchEffect {}

  /** New terms no longer list a post, so the record of who is on watch there is discarded. */
  @Tag("post-gone")
  record PostGone(String party, String post) implements WatchEffect {}
}
