package hotline.api.view;

/** The state of a notice. */
public enum NoticeStatus {
  ACCEPTED,
  ACTIVATED,
  NONCONFORMING,
  CONTINGENT,
  ENDED
}
