package hotline.node.watch.feed;

import hotline.connectors.spi.TrackRelay;
import hotline.node.config.FeedConfig;
import java.io.Closeable;
import java.io.IOException;
import java.util.function.Function;

/** The connection, socket or file from which a feed reads. */
public interface FeedSource extends Closeable {
  /**
   * Opens the source and reads it to its end. For a live source, a normal return means that the
   * other side closed it.
   *
   * @param onOpened called once the source is open
   * @throws IOException if the source cannot be opened or read
   */
  void read(FeedQueue queue, Runnable onOpened) throws IOException;

  /**
   * Makes {@link #read} return promptly. May be called from another thread, even before reading has
   * begun.
   */
  @Override
  void close();

  /** Creates the source that the configuration describes. */
  static FeedSource create(
      FeedConfig config, TrafficClock clock, Function<String, TrackRelay> trackRelays) {
    return switch (config.kind()) {
      case SBS -> new TcpSource(config.endpoint(), new SbsReader());
      case BEAST -> new TcpSource(config.endpoint(), new BeastReader());
      case CAT062 -> new UdpSource(config.endpoint(), config.network(), 62);
      case CAT021 -> new UdpSource(config.endpoint(), config.network(), 21);
      case AIRCRAFT_JSON -> new AircraftJsonSource(config.at());
      case TAK -> new TakSource(trackRelays.apply(config.at()));
      case CSV, PCAP, RECORDING -> new RecordingSource(config, clock);
    };
  }
}
