package hotline.node.service.guidance;

import hotline.airspace.TimeInterval;
import hotline.alarms.SpokenLevels;
import hotline.alarms.SpokenTimes;
import hotline.api.view.KeepOutViews.KeepOutLabel;
import hotline.node.base.Micros;
import hotline.text.Sentence;
import java.time.Instant;

/** Words a keep-out as a radio call. Its area, levels and period each contain the real ones. */
public final class KeepOutCall {
  private static final long MINUTE_US = 60_000_000;

  private KeepOutCall() {}

  /** Returns the call, without the call sign. The period is rounded outward to minutes. */
  public static Sentence of(KeepOutLabel label, TimeInterval period, long nowUs) {
    Instant now = Micros.toInstant(nowUs);
    long startMinute = period.startUs() / MINUTE_US;
    return Sentence.of(
        "say.effective",
        SpokenLevels.stayClearOf(label),
        startMinute <= nowUs / MINUTE_US
            ? Sentence.of("say.effective.now")
            : Sentence.of(
                "say.effective.from", SpokenTimes.of(Instant.ofEpochSecond(60 * startMinute), now)),
        period.endUs() > TimeInterval.MAX_US - MINUTE_US
            ? Sentence.of("say.effective.open")
            : Sentence.of(
                "say.effective.until",
                SpokenTimes.of(
                    Instant.ofEpochSecond(60 * Math.ceilDiv(period.endUs(), MINUTE_US)), now)));
  }
}
