package hotline.api.view;

/**
 * How a message reached this node: through the record, directly from its sender, by both routes, or
 * first on removable media ({@code STICK}).
 */
public enum MessageWay {
  RECORD,
  DIRECT,
  BOTH,
  STICK
}
