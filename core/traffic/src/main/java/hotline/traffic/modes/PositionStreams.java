package hotline.traffic.modes;

import hotline.traffic.report.AircraftLimits;
import hotline.traffic.report.Place;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the compact positions of one address, which several aircraft may be sending.
 *
 * <p>An even report of one aircraft and an odd report of another decode to a position that can be
 * thousands of miles from both. Two reports are therefore combined only if they decode to nearly
 * the same position and height, and each sender's positions form a stream of their own. This class
 * is not thread-safe.
 */
final class PositionStreams {
  private static final int STREAMS_MAX = 8;
  private static final int RECENT_REPORTS_MAX = 16;

  /** The number of global decodings after which a stream is decoded only locally. */
  private static final int CONFIRMATIONS_NEEDED = 4;

  /** Allows for the movement between reports that arrive together but were sent a second apart. */
  private static final double PAIR_TOLERANCE_M = 600;

  private static final long ARRIVAL_JITTER_US = 1_000_000;
  private static final double HEIGHT_TOLERANCE_FT = 500;
  private static final double VERTICAL_RATE_MAX_FPS = 300;

  private record Received(CompactPosition.Half half, @Nullable Integer heightFt, long timeUs) {}

  /** The last position of one sender, as latitude and longitude in degrees. */
  private static final class Stream {
    private double[] position;
    private long timeUs;
    private int confirmations;

    Stream(double[] position) {
      this.position = position;
    }

    boolean isConfirmed(long nowUs) {
      return confirmations >= CONFIRMATIONS_NEEDED
          && Math.abs(nowUs - timeUs) <= CompactPosition.EVEN_ODD_PAIR_MAX_GAP_US;
    }

    double[] decode(CompactPosition.Half half, boolean surface) {
      return CompactPosition.decodeLocally(half, position[0], position[1], surface ? 90 : 360);
    }

    boolean canReach(double[] found, long nowUs) {
      return CompactPosition.isReachable(position, found, nowUs - timeUs);
    }

    @Nullable Place moveTo(double[] found, long nowUs) {
      if (!(Math.abs(found[0]) <= 90)) {
        return null;
      }
      position = found;
      timeUs = nowUs;
      return new Place(Math.round(found[0] * 1e9), Math.round(found[1] * 1e9));
    }
  }

  private final List<Stream> streams = new ArrayList<>(1);
  private final Deque<Received> recentReports = new ArrayDeque<>();

  /** Decodes an airborne position, or returns null if it cannot be determined yet. */
  @Nullable Place airborne(ModeS.Airborne message, long timeUs) {
    Received received = new Received(message.position(), message.heightFt(), timeUs);
    if (recentReports.size() == RECENT_REPORTS_MAX) {
      recentReports.removeFirst();
    }
    recentReports.addLast(received);
    Stream stream = nearestStream(received.half(), timeUs, false);
    double[] global = stream != null && stream.isConfirmed(timeUs) ? null : decodePair(received);
    if (global == null) {
      return stream == null ? null : stream.moveTo(stream.decode(received.half(), false), timeUs);
    }
    if (stream == null || !stream.canReach(global, timeUs)) {
      stream = addStream(global);
    }
    stream.confirmations = Math.min(stream.confirmations + 1, CONFIRMATIONS_NEEDED);
    return stream.moveTo(global, timeUs);
  }

  /** Decodes a surface position, which is possible only near an earlier position. */
  @Nullable Place surface(CompactPosition.Half half, long timeUs) {
    Stream stream = nearestStream(half, timeUs, true);
    return stream == null ? null : stream.moveTo(stream.decode(half, true), timeUs);
  }

  private Stream addStream(double[] position) {
    if (streams.size() == STREAMS_MAX) {
      streams.sort(Comparator.comparingLong(each -> each.timeUs));
      streams.removeFirst();
    }
    streams.add(new Stream(position));
    return streams.getLast();
  }

  /** Returns the stream that the report continues with the shortest step, or null. */
  private @Nullable Stream nearestStream(CompactPosition.Half half, long timeUs, boolean surface) {
    streams.removeIf(each -> Math.abs(timeUs - each.timeUs) > CompactPosition.REFERENCE_AGE_MAX_US);
    Stream nearest = null;
    double nearestM = Double.POSITIVE_INFINITY;
    for (Stream each : streams) {
      double[] found = each.decode(half, surface);
      double stepM = CompactPosition.distanceM(each.position, found);
      if (stepM < nearestM && each.canReach(found, timeUs)) {
        nearest = each;
        nearestM = stepM;
      }
    }
    return nearest;
  }

  /** Decodes a report with the recent one that is most likely from the same sender. */
  private double @Nullable [] decodePair(Received newer) {
    double[] best = null;
    double bestStepM = Double.POSITIVE_INFINITY;
    for (Received older : recentReports) {
      long gapUs = Math.abs(newer.timeUs() - older.timeUs());
      if (older.half().odd() == newer.half().odd()
          || gapUs > CompactPosition.EVEN_ODD_PAIR_MAX_GAP_US
          || heightsDiffer(older, newer, gapUs)) {
        continue;
      }
      double[] found = CompactPosition.decodeGlobally(older.half(), newer.half());
      if (found == null || Math.abs(found[0]) > 90) {
        continue;
      }
      double[] earlier = CompactPosition.decodeLocally(older.half(), found[0], found[1], 360);
      double stepM = CompactPosition.distanceM(earlier, found);
      // The first two reports of an address give no reason to suspect a second sender.
      boolean isNear =
          recentReports.size() == 2
              ? CompactPosition.isReachable(earlier, found, gapUs + ARRIVAL_JITTER_US)
              : stepM <= PAIR_TOLERANCE_M + AircraftLimits.FASTEST_MPS * gapUs / 1e6;
      if (isNear && stepM < bestStepM) {
        best = found;
        bestStepM = stepM;
      }
    }
    return best;
  }

  private static boolean heightsDiffer(Received one, Received other, long gapUs) {
    return one.heightFt() != null
        && other.heightFt() != null
        && Math.abs(one.heightFt() - other.heightFt())
            > HEIGHT_TOLERANCE_FT + VERTICAL_RATE_MAX_FPS * gapUs / 1e6;
  }
}
