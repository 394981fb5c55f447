package hotline.api.input;

import hotline.airspace.typed.TypedDistance;

/** Formats distances for web pages, and rounds them in the same way as the node does. */
public final class Distances {
  private Distances() {}

  /** Formats a separation, as in {@code 4.9 NM}. See {@link TypedDistance#apart}. */
  public static String formatSeparation(long mm) {
    return TypedDistance.apart(mm);
  }
}
