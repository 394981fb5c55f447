package hotline.api.view.traffic;

import java.util.Locale;

/** The format of a traffic feed. */
public enum FeedKind {
  /** A feed of text lines in the BaseStation (SBS) format, over TCP. */
  SBS,
  /** A feed of binary frames in the Mode S Beast format, over TCP. */
  BEAST,
  /** A feed of system tracks in ASTERIX category 062, over UDP. */
  CAT062,
  /** A feed of ADS-B reports in ASTERIX category 021, over UDP. */
  CAT021,
  /**
   * A feed that reads the aircraft JSON file of the ADS-B decoders readsb or dump1090 once a
   * second.
   */
  AIRCRAFT_JSON,
  /** A recording in CSV format. */
  CSV,
  /** A recording of ASTERIX datagrams. */
  PCAP,
  /** A feed of the air tracks that a connector receives from a TAK server. */
  TAK,
  /** A recording in any format, which is recognised from its contents. */
  RECORDING;

  /**
   * Returns the name of this feed format as used in the settings and in JSON, such as {@code
   * aircraft-json}.
   */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns whether this format is a recording rather than a live feed. */
  public boolean isRecorded() {
    return this == CSV || this == PCAP || this == RECORDING;
  }
}
