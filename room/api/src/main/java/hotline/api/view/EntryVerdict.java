package hotline.api.view;

/** The outcome of an entry of the record. */
public enum EntryVerdict {
  ACCEPTED,
  REFUSED,
  VOID,
  UNKNOWN
}
