package hotline.api.view;

/** Whether this party disclosed volumes or received another party's disclosure. */
public enum DisclosureDirection {
  GIVEN,
  RECEIVED
}
