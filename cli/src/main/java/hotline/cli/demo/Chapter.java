package hotline.cli.demo;

import java.util.List;

/** A part of the play: it is played, then checked by itself. */
interface Chapter {
  /** Its heading. */
  String title();

  /** The officers' actions. */
  void play(DemoContext demo);

  /** The chapter's steps in an officer's words, printed once every check has held. */
  default List<String> story(DemoContext demo) {
    return List.of();
  }

  /** Checks the chapter's result, as both nodes show it. */
  void check(DemoContext demo, DemoChecks checks);
}
