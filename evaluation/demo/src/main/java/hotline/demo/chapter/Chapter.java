package hotline.demo.chapter;

import hotline.demo.stage.DemoChecks;
import hotline.demo.stage.DemoContext;

/**
 * A chapter of the demo. It performs its actions, shows its captions, and checks its own result.
 */
public interface Chapter {
  /** Returns the chapter's heading in the verbose commentary. */
  String title();

  /** Performs the officers' actions, and shows a caption for each step of the story. */
  void perform(DemoContext demo);

  /** Checks the chapter's result, as both nodes show it. */
  void checkResult(DemoContext demo, DemoChecks checks);
}
