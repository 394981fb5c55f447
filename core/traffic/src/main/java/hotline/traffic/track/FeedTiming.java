package hotline.traffic.track;

/** What the old timestamps of a feed mean, judging by the aircraft that a timely feed shows too. */
public enum FeedTiming {
  /** There is no evidence. If the timestamps are old, the watch checks both explanations. */
  UNKNOWN,
  /** The timestamps are true, and the reports arrive late. */
  LATE,
  /** The reports are timely, and the source's clock is wrong. */
  WRONG_CLOCK
}
