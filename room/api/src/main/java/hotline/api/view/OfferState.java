package hotline.api.view;

/** The state of an offer to restore a suspended line. */
public enum OfferState {
  OPEN,
  ACCEPTED,
  REFUSED,
  WITHDRAWN,
  LAPSED,
  OVERTAKEN
}
