package hotline.demo.evaluation;

import hotline.airspace.Minima;
import hotline.airspace.typed.TypedDistance;
import hotline.airspace.typed.TypedDuration;
import java.util.function.Supplier;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converters for the arguments that configure conflict detection. */
final class WatchArguments {
  private static final int MIN_LOOK_AHEAD_S = 10;
  private static final int MAX_LOOK_AHEAD_S = 600;

  private WatchArguments() {}

  /** Parses minima such as {@code 5nm,800ft}. */
  static final class MinimaConverter implements ITypeConverter<Minima> {
    @Override
    public Minima convert(String typed) {
      // Split at the separator that follows the first unit. Any other comma is a decimal comma.
      String[] parts = typed.split("(?<=\\p{L})\\s*[,;/]", -1);
      if (parts.length != 2) {
        throw new TypeConversionException("expected minima such as 5nm,800ft, not “" + typed + "”");
      }
      return parseArgument(
          () -> new Minima(TypedDistance.mm(parts[0]), TypedDistance.feet(parts[1])));
    }
  }

  /** Parses a look-ahead time such as {@code 120s}. */
  static final class LookAheadConverter implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String typed) {
      long seconds = Math.ceilDiv(parseArgument(() -> TypedDuration.us(typed)), 1_000_000);
      if (seconds < MIN_LOOK_AHEAD_S || seconds > MAX_LOOK_AHEAD_S) {
        throw new TypeConversionException(
            "the look-ahead must be from 10s to 600s, not “" + typed + "”");
      }
      return (int) seconds;
    }
  }

  /** Parses a height such as {@code 3000ft}. */
  static final class HeightConverter implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String typed) {
      return Math.clamp(
          parseArgument(() -> TypedDistance.feet(typed)), Integer.MIN_VALUE, Integer.MAX_VALUE);
    }
  }

  private static <T> T parseArgument(Supplier<T> reader) {
    try {
      return reader.get();
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(e.getMessage());
    }
  }
}
