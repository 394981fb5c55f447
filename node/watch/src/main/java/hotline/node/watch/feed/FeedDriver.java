package hotline.node.watch.feed;

import hotline.text.Sentence;
import hotline.traffic.report.TargetReport;

/**
 * Supplies the input of a feed that has been started. A real node reads each feed's source on a
 * dedicated thread. The simulator instead reports the same events from its single thread.
 */
@FunctionalInterface
public interface FeedDriver {
  /** The driver that reads the configured socket or file on a dedicated thread. */
  FeedDriver OWN_THREAD = Session::readOnThread;

  /** Starts supplying the session's input, and returns immediately. */
  void start(Session session);

  /**
   * One reading session of a traffic feed, which lasts from when the feed is started until it is
   * stopped.
   */
  interface Session {
    /** Returns the name of the feed in the settings. */
    String feedName();

    /**
     * Starts a new thread that reads the feed's configured source. That thread reports connections
     * and failures itself, so the driver need not call the other methods.
     */
    void readOnThread();

    /** Reports the start of an attempt to open the source. */
    void onConnecting();

    /** Reports that the source is open. */
    void onOpened();

    /** Passes a part of a stream, a datagram or a downloaded file to the feed's decoder. */
    void onBytesReceived(byte[] bytes);

    /** Passes on a report that needs no decoding, such as a row of a table. */
    void onReport(TargetReport report);

    /** Reports that the source could not be opened, or was lost. */
    void onFailure(Sentence reason);

    /** Reports that a recording has been played to its end. */
    void onEnded();

    /** Returns the time by which reports are dated, which runs faster during a fast replay. */
    long trafficTimeUs();

    /** Returns whether the feed has been stopped, so that it needs no more input. */
    boolean isStopped();
  }
}
