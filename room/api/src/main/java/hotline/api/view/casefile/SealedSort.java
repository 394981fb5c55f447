package hotline.api.view.casefile;

/** The kind of an evidence file whose hash a party has added to the record. */
public enum SealedSort {
  TRACK,
  FILE,
  RECORDING,
  OTHER
}
