package hotline.cli.demo;

import java.util.List;

/** A part of the play: it is played, then checked by itself. */
interface Chapter {
  /** Its heading. */
  String title();

  /** What the officers do. */
  void play(DemoContext demo);

  /** What came of it in an officer's words, if it is told: step by step, once every check held. */
  default List<String> story(DemoContext demo) {
    return List.of();
  }

  /** Whether what came of it is right, as both nodes show it. */
  void check(DemoContext demo, DemoChecks checks);
}
