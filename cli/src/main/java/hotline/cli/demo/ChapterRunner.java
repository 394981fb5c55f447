package hotline.cli.demo;

import java.util.List;

/** Plays the chapters one after another, each followed by its own check. */
final class ChapterRunner {
  private final DemoContext demo;
  private final DemoChecks checks;

  ChapterRunner(DemoContext demo) {
    this.demo = demo;
    this.checks = new DemoChecks(demo.commentary());
  }

  /** Plays all of it and returns the claims that did not hold; none is a success. */
  List<String> play(List<Chapter> chapters) {
    for (Chapter chapter : chapters) {
      demo.commentary().chapter(chapter.title());
      chapter.play(demo);
      int failed = checks.failed().size();
      chapter.check(demo, checks);
      if (checks.failed().size() == failed) {
        chapter.story(demo).forEach(demo.commentary()::step);
      }
    }
    demo.commentary().plain("");
    int held = checks.made() - checks.failed().size();
    demo.commentary()
        .plain(
            "%s of %s checks held%s"
                .formatted(
                    held,
                    checks.made(),
                    demo.commentary().isVerbose() ? "." : " (--verbose shows them)."));
    demo.commentary()
        .plain("Next, the real failures that this line is made against: ./hotline casebook");
    return checks.failed();
  }
}
