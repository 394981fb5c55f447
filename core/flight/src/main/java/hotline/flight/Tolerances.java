package hotline.flight;

import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedDuration;
import hotline.text.BadInput;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How far an aircraft may be from its planned route and still be inside its volumes. The parsing
 * methods throw {@link BadInput} for a figure that cannot be read or is out of range.
 *
 * <p>The components are a stored format.
 *
 * @param widthMm the whole width around the centre line, or 0 if the aircraft follows that line
 * @param verticalFeet how far the aircraft may be above or below a single height that is measured
 *     from sea level or the ground
 */
public record Tolerances(long widthMm, Margin margin, long verticalFeet) {
  private static final long SECOND_US = 1_000_000;
  private static final long WIDTH_MAX_MM = 100 * TypedDistance.NAUTICAL_MILE_MM;
  private static final long VERTICAL_MAX_FEET = 10_000;

  /** No tolerance beyond the buffers of the terms. */
  public static final Tolerances NONE = new Tolerances(0, new Margin(0, 0), 0);

  /** The tolerances that an ordinary pilot keeps; see {@code docs/reference/accuracy.md}. */
  public static final Tolerances DEFAULT =
      new Tolerances(10 * TypedDistance.NAUTICAL_MILE_MM, new Margin(120 * SECOND_US, 15), 1_000);

  /**
   * How early or late an aircraft may be.
   *
   * @param takeOffUs the margin at a take-off
   * @param percent the share of the time on the legs since that take-off by which the margin grows
   */
  public record Margin(long takeOffUs, int percent) {
    /** The largest margin, at which a growing one stays. */
    public static final long MAX_US = 3_600 * SECOND_US;

    private static final int PERCENT_MAX = 50;
    private static final Pattern GROWTH = Pattern.compile("(.*)\\+ ?(\\d{1,3}) ?%");

    /** Parses a constant margin such as {@code 5 min}, or one such as {@code 2 min + 15 %}. */
    public static Margin parse(String text) {
      Matcher growth = GROWTH.matcher(text.strip());
      Margin margin =
          growth.matches()
              ? new Margin(TypedDuration.us(growth.group(1)), Integer.parseInt(growth.group(2)))
              : new Margin(TypedDuration.us(text), 0);
      if (margin.takeOffUs > MAX_US || margin.percent > PERCENT_MAX) {
        throw new BadInput("input.sortie.margin");
      }
      return margin;
    }

    /** Returns the margin after some time on the legs. It grows in whole seconds. */
    public long afterUs(long flownUs) {
      long grownUs = takeOffUs + SECOND_US * Math.ceilDiv(flownUs * percent, 100 * SECOND_US);
      return Math.max(takeOffUs, Math.min(MAX_US, grownUs));
    }

    /** Returns the text that {@link #parse} reads as this margin, in whole seconds. */
    public String write() {
      long seconds = Math.ceilDiv(takeOffUs, SECOND_US);
      return (seconds % 60 == 0 ? seconds / 60 + " min" : seconds + " s")
          + (percent == 0 ? "" : " + " + percent + " %");
    }
  }

  /** Parses a width, and returns it in millimetres. */
  public static long parseWidthMm(String text) {
    long mm = TypedDistance.mm(text);
    if (mm > WIDTH_MAX_MM) {
      throw new BadInput("input.sortie.width");
    }
    return mm;
  }

  /** Parses a vertical tolerance, and rounds it to whole feet. */
  public static long parseVerticalFeet(String text) {
    long feet = Math.round((double) TypedDistance.mm(text) / 304.8);
    if (feet > VERTICAL_MAX_FEET) {
      throw new BadInput("input.sortie.vertical");
    }
    return feet;
  }

  public Tolerances withVerticalFeet(long feet) {
    return new Tolerances(widthMm, margin, feet);
  }
}
