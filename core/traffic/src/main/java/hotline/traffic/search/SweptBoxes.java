package hotline.traffic.search;

import java.util.Arrays;
import java.util.IntSummaryStatistics;

/**
 * Bounds the path of each aircraft by a box, and finds the pairs of boxes that overlap.
 *
 * <p>The boxes lie in a plane perpendicular to the mean direction of all aircraft. This projection
 * never lengthens a distance, so no pair is missed anywhere on the globe. The plane is divided into
 * west-to-east strips, and each strip is sorted and swept. At a given traffic density, the cost is
 * proportional to the number of aircraft. This class is not thread-safe.
 */
public final class SweptBoxes {
  /** The width of a strip, as a multiple of the mean box size. */
  private static final int STRIP_WIDTH_IN_BOXES = 2;

  private static final int CELLS_PER_BOX_WIDTH = 4;

  /** Caps the vertical margin. It exceeds any height difference, but cannot overflow an int. */
  private static final double VERTICAL_MARGIN_MAX_FT = 1e8;

  /** A margin, in seconds and in metres, that exceeds all rounding errors. */
  private static final double ROUNDING_MARGIN = 0.001;

  /**
   * The largest value of a packed bound. Each bound has 15 bits, and a 16th bit receives the borrow
   * of a subtraction.
   */
  private static final int PACKED_BOUND_MAX = 0x7fff;

  private static final long BORROW_BITS_MASK = 0x8000_8000_8000_8000L;

  /** The approximate number of pairs that are collected before they are passed to the caller. */
  private static final int PAIR_BATCH_SIZE = 256;

  private final Movers movers;
  private final double[][] projectionAxes;

  // The inclusive bounds of each aircraft's box, in whole metres and feet.
  private final int[] westBoundsM;
  private final int[] eastBoundsM;
  private final int[] southBoundsM;
  private final int[] northBoundsM;
  private final int[] lowerBoundsFt;
  private final int[] upperBoundsFt;

  /** Receives pairs of aircraft whose boxes overlap, the lower index first. */
  @FunctionalInterface
  public interface Pairs {
    /** Receives one pair, and returns false to stop the search. */
    boolean take(int first, int second);
  }

  /** Allocates boxes for the given aircraft. The caller must {@link #set} each of them. */
  public SweptBoxes(Movers movers) {
    this.movers = movers;
    projectionAxes = movers.meanEastNorthAxes();
    westBoundsM = new int[movers.size()];
    eastBoundsM = new int[movers.size()];
    southBoundsM = new int[movers.size()];
    northBoundsM = new int[movers.size()];
    lowerBoundsFt = new int[movers.size()];
    upperBoundsFt = new int[movers.size()];
  }

  /** Sets an aircraft's box to contain its path between two times, widened by the margins. */
  public void set(int aircraftIndex, double fromS, double untilS, double marginM, double marginFt) {
    double middleS = (fromS + untilS) / 2;
    double halfS = (untilS - fromS) / 2 + ROUNDING_MARGIN;
    double vx = movers.componentAlong(projectionAxes[0], aircraftIndex, Movers.VX_COLUMN);
    double vy = movers.componentAlong(projectionAxes[1], aircraftIndex, Movers.VX_COLUMN);
    double climb = movers.valueAt(aircraftIndex, Movers.VERTICAL_RATE_COLUMN);
    double x =
        movers.componentAlong(projectionAxes[0], aircraftIndex, Movers.X_COLUMN) + middleS * vx;
    double y =
        movers.componentAlong(projectionAxes[1], aircraftIndex, Movers.X_COLUMN) + middleS * vy;
    double feet = movers.valueAt(aircraftIndex, Movers.HEIGHT_FT_COLUMN) + middleS * climb;
    double reachX = halfS * Math.abs(vx) + marginM + ROUNDING_MARGIN;
    double reachY = halfS * Math.abs(vy) + marginM + ROUNDING_MARGIN;
    double reachFt = halfS * Math.abs(climb) + Math.min(marginFt, VERTICAL_MARGIN_MAX_FT);
    // Casting is monotonic, so bounds that overlap still do afterwards.
    westBoundsM[aircraftIndex] = (int) (x - reachX);
    eastBoundsM[aircraftIndex] = (int) (x + reachX);
    southBoundsM[aircraftIndex] = (int) (y - reachY);
    northBoundsM[aircraftIndex] = (int) (y + reachY);
    // Subtract 1 from the top, so that boxes on adjacent levels, which only touch, do not overlap.
    lowerBoundsFt[aircraftIndex] = (int) Math.floor(feet - reachFt);
    upperBoundsFt[aircraftIndex] = (int) Math.ceil(feet + reachFt) - 1;
  }

  /**
   * Reports each overlapping pair once, in a deterministic order. Some pairs that nearly overlap
   * are also reported.
   *
   * @return false if the search stopped early, because it exceeded {@code comparisonsMax}
   *     comparisons or the receiver returned false
   */
  public boolean overlaps(long comparisonsMax, Pairs pairs) {
    return movers.size() < 2 || new StripGrid().sweepForOverlaps(comparisonsMax, pairs);
  }

  /**
   * A grid that has one entry for each box in each strip that the box touches. Entries are sorted
   * by strip, and then from west to east.
   */
  private final class StripGrid {
    private final int minWestBoundM;
    private final int minSouthBoundM;

    // The widths of strips and cells are powers of two; these fields hold the exponents.
    private final int stripWidthLog2;
    private final int cellWidthLog2;
    private final int stripCount;
    private final int cellsPerStrip;

    /**
     * The index of each cell's first entry. A cell's entries end where those of the next cell
     * begin.
     */
    private final int[] firstEntryByCell;

    /** The index of the aircraft to which each entry belongs. */
    private final int[] aircraftByEntry;

    /**
     * The south, north, lower and upper bounds of each entry, as encoded by {@link #packBounds}.
     */
    private final long[] packedBoundsByEntry;

    /** The index of the cell that contains the east edge of each entry's box. */
    private final int[] easternmostCellByEntry;

    StripGrid() {
      IntSummaryStatistics wests = Arrays.stream(westBoundsM).summaryStatistics();
      IntSummaryStatistics easts = Arrays.stream(eastBoundsM).summaryStatistics();
      IntSummaryStatistics souths = Arrays.stream(southBoundsM).summaryStatistics();
      IntSummaryStatistics norths = Arrays.stream(northBoundsM).summaryStatistics();
      minWestBoundM = wests.getMin();
      minSouthBoundM = souths.getMin();
      int width = easts.getMax() - minWestBoundM;
      int height = norths.getMax() - minSouthBoundM;
      // Sparse traffic gets larger cells, so that the number of cells stays proportional to the
      // number of aircraft.
      stripWidthLog2 =
          roundedLog2(
              Math.max(
                  STRIP_WIDTH_IN_BOXES * (norths.getAverage() - souths.getAverage()),
                  height / Math.sqrt(westBoundsM.length)));
      stripCount = 1 + (height >> stripWidthLog2);
      cellWidthLog2 =
          roundedLog2(
              Math.max(
                  (easts.getAverage() - wests.getAverage()) / CELLS_PER_BOX_WIDTH,
                  (double) width * stripCount / westBoundsM.length / CELLS_PER_BOX_WIDTH));
      cellsPerStrip = 1 + (width >> cellWidthLog2);
      firstEntryByCell = new int[stripCount * cellsPerStrip + 2];
      int size = countEntries();
      aircraftByEntry = new int[size];
      packedBoundsByEntry = new long[size];
      easternmostCellByEntry = new int[size];
      fillEntries();
    }

    private static int roundedLog2(double length) {
      return Math.getExponent(Math.max(1, length * Math.sqrt(2)));
    }

    private int stripIndex(int y) {
      return (y - minSouthBoundM) >> stripWidthLog2;
    }

    private int cellIndex(int stripIndex, int x) {
      return stripIndex * cellsPerStrip + ((x - minWestBoundM) >> cellWidthLog2);
    }

    /** Performs the counting pass of a counting sort, and returns the number of entries. */
    private int countEntries() {
      for (int i = 0; i < westBoundsM.length; i++) {
        for (int stripIndex = stripIndex(southBoundsM[i]);
            stripIndex <= stripIndex(northBoundsM[i]);
            stripIndex++) {
          firstEntryByCell[cellIndex(stripIndex, westBoundsM[i]) + 2]++;
        }
      }
      for (int i = 2; i < firstEntryByCell.length; i++) {
        firstEntryByCell[i] += firstEntryByCell[i - 1];
      }
      return firstEntryByCell[firstEntryByCell.length - 1];
    }

    private void fillEntries() {
      for (int i = 0; i < westBoundsM.length; i++) {
        for (int stripIndex = stripIndex(southBoundsM[i]);
            stripIndex <= stripIndex(northBoundsM[i]);
            stripIndex++) {
          int entry = firstEntryByCell[cellIndex(stripIndex, westBoundsM[i]) + 1]++;
          aircraftByEntry[entry] = i;
          packedBoundsByEntry[entry] =
              packBounds(i, minSouthBoundM + (stripIndex << stripWidthLog2));
          easternmostCellByEntry[entry] = cellIndex(stripIndex, eastBoundsM[i]);
        }
      }
    }

    /**
     * Packs the south and bottom bounds and the complements of north and top, so that one
     * subtraction compares all four. Heights are in steps of 4 ft. South is 0 only if the box
     * begins in an earlier strip.
     */
    private long packBounds(int box, int edgeY) {
      int shift = Math.max(0, stripWidthLog2 - 14);
      return clampBound(1 + ((southBoundsM[box] - edgeY) >> shift)) << 48
          | clampBound(lowerBoundsFt[box] >> 2) << 32
          | (PACKED_BOUND_MAX - clampBound(1 + ((northBoundsM[box] - edgeY) >> shift))) << 16
          | (PACKED_BOUND_MAX - clampBound(upperBoundsFt[box] >> 2));
    }

    /** Clamps a bound to 15 bits. Clamping is monotonic, so bounds that overlap still do. */
    private static long clampBound(int value) {
      return Math.max(0, Math.min(value, PACKED_BOUND_MAX));
    }

    boolean sweepForOverlaps(long comparisonsMax, Pairs pairs) {
      long[] hits = new long[PAIR_BATCH_SIZE + westBoundsM.length];
      int count = 0;
      long comparisons = 0;
      for (int entry = 0;
          entry < aircraftByEntry.length && comparisons <= comparisonsMax;
          entry++) {
        int end = firstEntryByCell[easternmostCellByEntry[entry] + 1];
        count = appendOverlappingPairs(entry, end, hits, count);
        comparisons += end - entry - 1;
        if (count >= PAIR_BATCH_SIZE) {
          if (!deliverPairs(hits, count, pairs)) {
            return false;
          }
          count = 0;
        }
      }
      return deliverPairs(hits, count, pairs) && comparisons <= comparisonsMax;
    }

    /**
     * Appends a pair for each later entry that overlaps the given one, and returns the new number
     * of pairs. This is the hottest loop, so it has no branch: every pair is written, but the count
     * advances only if all four bounds overlap.
     */
    private int appendOverlappingPairs(int entry, int end, long[] hits, int before) {
      long opposite = ~Long.rotateLeft(packedBoundsByEntry[entry], Integer.SIZE);
      long first = (long) entry << Integer.SIZE;
      int count = before;
      for (int other = entry + 1; other < end; other++) {
        hits[count] = first + other;
        count += Long.bitCount((opposite - packedBoundsByEntry[other]) & BORROW_BITS_MASK) >> 2;
      }
      return count;
    }

    private boolean deliverPairs(long[] hits, int count, Pairs pairs) {
      for (int i = 0; i < count; i++) {
        int one = (int) (hits[i] >> Integer.SIZE);
        int other = (int) hits[i];
        boolean metEarlier = (packedBoundsByEntry[one] | packedBoundsByEntry[other]) >> 48 == 0;
        if (!metEarlier
            && !pairs.take(
                Math.min(aircraftByEntry[one], aircraftByEntry[other]),
                Math.max(aircraftByEntry[one], aircraftByEntry[other]))) {
          return false;
        }
      }
      return true;
    }
  }
}
