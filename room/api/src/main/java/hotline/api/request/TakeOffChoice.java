package hotline.api.request;

/** What an officer can do after a take-off check. */
public enum TakeOffChoice {
  NOW,
  WAIT,
  LEVEL
}
