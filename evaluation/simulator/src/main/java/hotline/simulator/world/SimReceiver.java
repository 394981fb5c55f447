package hotline.simulator.world;

import hotline.node.watch.feed.FeedDriver;
import hotline.text.Sentence;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * A simulated ADS-B receiver that reports the position of one aircraft to its machine's node every
 * second. When it is set to be silent, it still accepts connections, so the node reconnects after
 * each read timeout.
 */
public final class SimReceiver {
  /** The name of the feed in the node's settings. */
  public static final String FEED_NAME = "radar";

  private static final int READ_TIMEOUT_S = 60;
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(1);
  private static final String SBS_POSITION_MESSAGE =
      "MSG,3,,,4B1805,,,,,,,37975,,,44.9,4.1,,,0,0,0,0";

  private final World world;
  private final Machine machine;
  private Supplier<List<String>> messages = () -> List.of(SBS_POSITION_MESSAGE);
  private boolean silent;
  private long lastStoppedOrResumedAtNs;
  private int bootCountAtLastReport = -1;

  SimReceiver(World world, Machine machine) {
    this.world = world;
    this.machine = machine;
  }

  /** Replaces the single aircraft with a source of each second's messages, in the SBS format. */
  public void setMessages(Supplier<List<String>> source) {
    messages = source;
  }

  /** Stops or resumes the receiver's aircraft position reports. */
  public void setSilent(boolean value) {
    silent = value;
    lastStoppedOrResumedAtNs = world.eventQueue().nowNs();
    if (value) {
      world.faultTally().recordFault(Fault.FEED_SILENT);
    }
  }

  /** Returns whether the receiver has stopped reporting. */
  public boolean isSilent() {
    return silent;
  }

  /** Returns the time at which the receiver last stopped or resumed reporting. */
  public long lastStoppedOrResumedAtNs() {
    return lastStoppedOrResumedAtNs;
  }

  /** Returns whether the node has received an aircraft position report since it last started. */
  public boolean hasReportedSinceNodeStart() {
    return bootCountAtLastReport == machine.bootCount();
  }

  void start(FeedDriver.Session session) {
    new Connection(session).scheduleNextReport();
  }

  /**
   * A simulated connection between the node and the ADS-B receiver. It ends when the node stops.
   */
  private final class Connection {
    private final FeedDriver.Session session;
    private final int bootCount = machine.bootCount();
    private boolean open;
    private int idleSeconds;

    Connection(FeedDriver.Session session) {
      this.session = session;
    }

    void scheduleNextReport() {
      String name = machine.party() + "'s receiver";
      world
          .eventQueue()
          .schedule(
              REPORT_INTERVAL,
              name,
              () -> {
                if (machine.isCurrentBoot(bootCount)) {
                  machine.runAndHandleFailures(name, this::connectReportOrTimeOut);
                  scheduleNextReport();
                }
              });
    }

    private void connectReportOrTimeOut() {
      if (!open) {
        session.onConnecting();
        session.onOpened();
        open = true;
        idleSeconds = 0;
      } else if (!silent) {
        messages
            .get()
            .forEach(
                line -> session.onBytesReceived((line + "\n").getBytes(StandardCharsets.UTF_8)));
        bootCountAtLastReport = bootCount;
        idleSeconds = 0;
      } else if (++idleSeconds == READ_TIMEOUT_S) {
        session.onFailure(Sentence.of("feed.trouble.silent", READ_TIMEOUT_S));
        open = false;
      }
    }
  }
}
