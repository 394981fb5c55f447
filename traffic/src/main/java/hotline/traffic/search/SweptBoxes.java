package hotline.traffic.search;

import java.util.Arrays;
import java.util.IntSummaryStatistics;

/**
 * A box around the way of each aircraft, and the pairs of boxes that overlap.
 *
 * <p>The boxes stand on a plane square to the mean direction of all aircraft. Such a projection
 * never makes a distance longer, so no pair is lost, wherever on the globe it is. The plane is cut
 * into strips from west to east; each strip is sorted and swept. For a given density the cost grows
 * with the number of aircraft. Not thread-safe.
 */
public final class SweptBoxes {
  /** A strip is so many mean boxes wide, and a cell of its order such a part of one. */
  private static final int STRIP_BOXES = 2;

  private static final int CELLS_IN_BOX = 4;

  /** More than any two heights differ, and far from the limit of an int. */
  private static final double MARGIN_MAX = 1e8;

  /** Wider than all rounding, in seconds and in metres. */
  private static final double ROUNDING = 0.001;

  /** A packed side has 15 bits, and one above them for the borrow of a subtraction. */
  private static final int SIDE_MAX = 0x7fff;

  private static final long BORROWS = 0x8000_8000_8000_8000L;

  /** Pairs are handed over in batches of about so many. */
  private static final int BATCH = 256;

  private final Movers movers;
  private final double[][] axes;

  // The sides of the boxes by number, in whole metres and feet, each side included.
  private final int[] west;
  private final int[] east;
  private final int[] south;
  private final int[] north;
  private final int[] bottom;
  private final int[] top;

  /** Takes two movers whose boxes overlap, the lower number first. */
  @FunctionalInterface
  public interface Pairs {
    /** False ends the search. */
    boolean take(int first, int second);
  }

  /** Room for the boxes of these movers; each has to be {@link #set}. */
  public SweptBoxes(Movers movers) {
    this.movers = movers;
    axes = movers.axes();
    west = new int[movers.size()];
    east = new int[movers.size()];
    south = new int[movers.size()];
    north = new int[movers.size()];
    bottom = new int[movers.size()];
    top = new int[movers.size()];
  }

  /** The box of all that is nearer than the margins to a mover between two times. */
  public void set(int mover, double fromS, double untilS, double marginM, double marginFt) {
    double middleS = (fromS + untilS) / 2;
    double halfS = (untilS - fromS) / 2 + ROUNDING;
    double vx = movers.along(axes[0], mover, Movers.VX);
    double vy = movers.along(axes[1], mover, Movers.VX);
    double climb = movers.get(mover, Movers.CLIMB);
    double x = movers.along(axes[0], mover, Movers.X) + middleS * vx;
    double y = movers.along(axes[1], mover, Movers.X) + middleS * vy;
    double feet = movers.get(mover, Movers.FEET) + middleS * climb;
    double reachX = halfS * Math.abs(vx) + marginM + ROUNDING;
    double reachY = halfS * Math.abs(vy) + marginM + ROUNDING;
    double reachFt = halfS * Math.abs(climb) + Math.min(marginFt, MARGIN_MAX);
    // A cast keeps the order of numbers, so sides that overlap still do.
    west[mover] = (int) (x - reachX);
    east[mover] = (int) (x + reachX);
    south[mover] = (int) (y - reachY);
    north[mover] = (int) (y + reachY);
    // Boxes on neighbouring levels only touch.
    bottom[mover] = (int) Math.floor(feet - reachFt);
    top[mover] = (int) Math.ceil(feet + reachFt) - 1;
  }

  /**
   * Gives each overlapping pair once, and some that nearly overlap, always in the same order.
   *
   * @return false if it gave up: after so many looks at a pair, or because it was told to
   */
  public boolean overlaps(long looksMax, Pairs pairs) {
    return movers.size() < 2 || new Strips().sweep(looksMax, pairs);
  }

  /** An entry for each box in each strip that it touches, by strip and then from west to east. */
  private final class Strips {
    private final int leastX;
    private final int leastY;

    // Strips and cells are a power of two wide.
    private final int stripBits;
    private final int cellBits;
    private final int strips;
    private final int cells;

    /** Where the entries of each cell begin; they end where those of the next begin. */
    private final int[] starts;

    /** The mover of each entry. */
    private final int[] entries;

    /** Four sides of each entry: see {@link #pack}. */
    private final long[] sides;

    /** The cell of each entry's east side. */
    private final int[] lastCells;

    Strips() {
      IntSummaryStatistics wests = Arrays.stream(west).summaryStatistics();
      IntSummaryStatistics easts = Arrays.stream(east).summaryStatistics();
      IntSummaryStatistics souths = Arrays.stream(south).summaryStatistics();
      IntSummaryStatistics norths = Arrays.stream(north).summaryStatistics();
      leastX = wests.getMin();
      leastY = souths.getMin();
      int wide = easts.getMax() - leastX;
      int high = norths.getMax() - leastY;
      // Few aircraft far apart get larger cells: there are never many more cells than aircraft.
      stripBits =
          bits(
              Math.max(
                  STRIP_BOXES * (norths.getAverage() - souths.getAverage()),
                  high / Math.sqrt(west.length)));
      strips = 1 + (high >> stripBits);
      cellBits =
          bits(
              Math.max(
                  (easts.getAverage() - wests.getAverage()) / CELLS_IN_BOX,
                  (double) wide * strips / west.length / CELLS_IN_BOX));
      cells = 1 + (wide >> cellBits);
      starts = new int[strips * cells + 2];
      int size = count();
      entries = new int[size];
      sides = new long[size];
      lastCells = new int[size];
      place();
    }

    private static int bits(double length) {
      return Math.getExponent(Math.max(1, length * Math.sqrt(2)));
    }

    private int strip(int y) {
      return (y - leastY) >> stripBits;
    }

    private int cell(int strip, int x) {
      return strip * cells + ((x - leastX) >> cellBits);
    }

    /** First half of a counting sort; gives the number of entries. */
    private int count() {
      for (int i = 0; i < west.length; i++) {
        for (int strip = strip(south[i]); strip <= strip(north[i]); strip++) {
          starts[cell(strip, west[i]) + 2]++;
        }
      }
      for (int i = 2; i < starts.length; i++) {
        starts[i] += starts[i - 1];
      }
      return starts[starts.length - 1];
    }

    private void place() {
      for (int i = 0; i < west.length; i++) {
        for (int strip = strip(south[i]); strip <= strip(north[i]); strip++) {
          int entry = starts[cell(strip, west[i]) + 1]++;
          entries[entry] = i;
          sides[entry] = pack(i, leastY + (strip << stripBits));
          lastCells[entry] = cell(strip, east[i]);
        }
      }
    }

    /**
     * South, bottom, and the complements of north and top, so that one subtraction compares all
     * four. Heights have steps of 4 ft. South is 0 only if the box begins in an earlier strip.
     */
    private long pack(int box, int edgeY) {
      int shift = Math.max(0, stripBits - 14);
      return side(1 + ((south[box] - edgeY) >> shift)) << 48
          | side(bottom[box] >> 2) << 32
          | (SIDE_MAX - side(1 + ((north[box] - edgeY) >> shift))) << 16
          | (SIDE_MAX - side(top[box] >> 2));
    }

    /** Keeps the order of values, so sides that overlap still do. */
    private static long side(int value) {
      return Math.max(0, Math.min(value, SIDE_MAX));
    }

    boolean sweep(long looksMax, Pairs pairs) {
      long[] hits = new long[BATCH + west.length];
      int count = 0;
      long looks = 0;
      for (int entry = 0; entry < entries.length && looks <= looksMax; entry++) {
        int end = starts[lastCells[entry] + 1];
        count = compare(entry, end, hits, count);
        looks += end - entry - 1;
        if (count >= BATCH) {
          if (!handOver(hits, count, pairs)) {
            return false;
          }
          count = 0;
        }
      }
      return handOver(hits, count, pairs) && looks <= looksMax;
    }

    /**
     * Appends the pairs of an entry with later ones that overlap it. This is the hottest loop, so
     * it has no branch: each pair is written, and kept if no side borrows.
     */
    private int compare(int entry, int end, long[] hits, int before) {
      long opposite = ~Long.rotateLeft(sides[entry], Integer.SIZE);
      long first = (long) entry << Integer.SIZE;
      int count = before;
      for (int other = entry + 1; other < end; other++) {
        hits[count] = first + other;
        count += Long.bitCount((opposite - sides[other]) & BORROWS) >> 2;
      }
      return count;
    }

    private boolean handOver(long[] hits, int count, Pairs pairs) {
      for (int i = 0; i < count; i++) {
        int one = (int) (hits[i] >> Integer.SIZE);
        int other = (int) hits[i];
        boolean metEarlier = (sides[one] | sides[other]) >> 48 == 0;
        if (!metEarlier
            && !pairs.take(
                Math.min(entries[one], entries[other]), Math.max(entries[one], entries[other]))) {
          return false;
        }
      }
      return true;
    }
  }
}
