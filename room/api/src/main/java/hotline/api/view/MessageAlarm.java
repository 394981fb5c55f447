package hotline.api.view;

/**
 * Whether a message raises an alarm at this node and, if so, whether an officer has acknowledged it
 * ({@code ACCEPTED}). Answering a message also acknowledges it.
 */
public enum MessageAlarm {
  NONE,
  UNACCEPTED,
  ACCEPTED
}
