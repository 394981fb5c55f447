package hotline.api.view;

/** Whether statements are real, part of an exercise, or a test. */
public enum LineMode {
  LIVE,
  EXERCISE,
  TEST
}
