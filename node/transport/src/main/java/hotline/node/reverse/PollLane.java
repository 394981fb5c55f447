package hotline.node.reverse;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The two lanes of a reverse channel. They share no queue, thread or connection. */
public enum PollLane {
  /**
   * The lane for urgent calls. It starts with three polls, so that an alarm, a receipt and a
   * heartbeat can be carried at the same time.
   */
  URGENT("reverse/urgent", Duration.ofSeconds(15), 3, 6),
  ROUTINE("reverse/routine", Duration.ofSeconds(25), 1, 12);

  private final String path;
  private final Duration holdTime;
  private final int initialPollCount;
  private final int concurrentPollsMax;

  PollLane(String path, Duration holdTime, int initialPollCount, int concurrentPollsMax) {
    this.path = path;
    this.holdTime = holdTime;
    this.initialPollCount = initialPollCount;
    this.concurrentPollsMax = concurrentPollsMax;
  }

  /** Returns the lane that has this path below {@code /peer/v1}, if any. */
  public static Optional<PollLane> fromPath(List<String> segments) {
    return segments.size() == 2
        ? Arrays.stream(values())
            .filter(lane -> lane.path.equals(String.join("/", segments)))
            .findFirst()
        : Optional.empty();
  }

  /** Returns the path of this lane's polls, below {@code /peer/v1}. */
  public String path() {
    return path;
  }

  /** Returns how long the polled node holds a poll open while it has no call to deliver. */
  public Duration holdTime() {
    return holdTime;
  }

  int initialPollCount() {
    return initialPollCount;
  }

  /** Returns the limit on concurrent polls, and therefore on concurrent calls and connections. */
  int concurrentPollsMax() {
    return concurrentPollsMax;
  }
}
