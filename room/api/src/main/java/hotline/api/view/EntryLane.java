package hotline.api.view;

/** How a statement travels: directly to every party, or in order through the host. */
public enum EntryLane {
  URGENT,
  ROUTINE
}
