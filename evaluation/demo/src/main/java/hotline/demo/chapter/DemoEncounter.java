package hotline.demo.chapter;

import hotline.airspace.Minima;
import hotline.demo.stage.DemoNames;
import hotline.demo.stage.SwissHours;
import hotline.traffic.Loss;
import hotline.traffic.LossSearch;
import hotline.traffic.RecordedTrack;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/**
 * A flight of North and a flight of South that lose separation, shifted in time so that they are in
 * the air now. Each track begins at the present.
 *
 * @param lossStart when the loss of separation begins, according to an exhaustive search
 */
record DemoEncounter(RecordedTrack north, RecordedTrack south, Instant lossStart) {
  /**
   * The minima that a node monitors. The vertical minimum is 800 ft, because levels 1,000 ft apart
   * are reported with jitter.
   */
  static final Minima MONITORED_MINIMA = new Minima(9_260_000, 800);

  /**
   * Returns the encounter of two recorded flights, with its loss of separation {@code in} from now.
   */
  static DemoEncounter of(
      SwissHours recording, String northCallsign, String southCallsign, Duration in) {
    RecordedTrack north = find(recording, DemoNames.NORTH, northCallsign);
    RecordedTrack south = find(recording, DemoNames.SOUTH, southCallsign);
    Loss loss = LossSearch.continuous(List.of(north), List.of(south), MONITORED_MINIMA).getFirst();
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    Instant begin = now.plus(in).minusSeconds(loss.fromUs() / 1_000_000);
    return new DemoEncounter(
        remainder(north, begin, now),
        remainder(south, begin, now),
        begin.plus(loss.fromUs(), ChronoUnit.MICROS));
  }

  /** Returns this encounter at a lower level, and with other call signs. */
  DemoEncounter lowered(int feet, String northCallsign, String southCallsign) {
    return new DemoEncounter(
        new RecordedTrack(north.aircraft(), northCallsign, north.moved(0, -feet).points()),
        new RecordedTrack(south.aircraft(), southCallsign, south.moved(0, -feet).points()),
        lossStart);
  }

  private static RecordedTrack find(SwissHours recording, String party, String callsign) {
    return recording.shiftedTracks(party, Instant.EPOCH).stream()
        .filter(track -> track.callsign().equals(callsign))
        .findFirst()
        .orElseThrow();
  }

  /**
   * Shifts a track's hour to {@code begin}, and omits the points before the last one that is past.
   */
  private static RecordedTrack remainder(RecordedTrack track, Instant begin, Instant now) {
    return track
        .moved(SwissHours.toEpochMicros(begin), 0)
        .during(SwissHours.toEpochMicros(now.minusSeconds(10)), Long.MAX_VALUE)
        .orElseThrow();
  }
}
