package hotline.api.view.casefile;

/**
 * The role of an organisation that is admitted to the line without being a party: observer or
 * witness.
 */
public enum GuestRole {
  OBSERVER,
  WITNESS
}
