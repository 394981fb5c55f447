package hotline.simulator.sky;

import java.util.ArrayList;
import java.util.List;

/** The faults of the sensors, and the harmless circumstances that can be mistaken for faults. */
enum SkyFault {
  NONE(true),
  /** A radar shows the aircraft too, usually without its address. */
  RADAR_TWIN(true),
  TIS_B_COPY(true),
  /** South shares the position of the other aircraft, which North's feeds may not show. */
  SHARED_POSITION(true),
  /** The aircraft converge so slowly that they come to look like one, in different sources. */
  CLOSING_IN(true),
  WRONG_CLOCK(false),
  LATE_FEED(false),
  /** Another aircraft, far away, sends the same address. */
  SHARED_ADDRESS(false),
  STUCK_GROUND_FLAG(false),
  /** The broadcast position jumps, and then moves plausibly. */
  SPOOFED_OFFSET(false),
  /** The broadcast position circles slowly about a distant point. */
  SPOOFED_CIRCLE(false),
  SPOOFED_DRIFT(false),
  FALSE_VELOCITY(false),
  /** The aircraft broadcasts its height, but no position. */
  JAMMING(false),
  DROPOUT(false),
  MULTILATERATION_JUMPS(false);

  /** Every pair of faults, including each fault twice and each fault alone. */
  static final List<List<SkyFault>> PAIRS = pairs();

  /** Whether the input is still clean, and must therefore cause no doubt. */
  final boolean isHarmless;

  SkyFault(boolean isHarmless) {
    this.isHarmless = isHarmless;
  }

  private static List<List<SkyFault>> pairs() {
    List<List<SkyFault>> pairs = new ArrayList<>();
    for (SkyFault first : values()) {
      for (SkyFault second : values()) {
        if (first.compareTo(second) <= 0) {
          pairs.add(List.of(first, second));
        }
      }
    }
    return List.copyOf(pairs);
  }
}
