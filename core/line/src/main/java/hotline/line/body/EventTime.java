package hotline.line.body;

import static hotline.line.base.Codecs.TIME_US;

import hotline.record.cbor.Codec;
import hotline.record.cbor.Key;
import hotline.record.statement.Header;
import java.util.Optional;
import java.util.function.Function;

/**
 * The period in which an event happened or will happen, according to the author of a statement. It
 * is independent of when the statement was signed. Both ends are inclusive, in µs since 1970 UTC.
 */
public record EventTime(long fromUs, long toUs) {
  /** Rejects an end before the start, and times outside the range that statements can encode. */
  public EventTime {
    if (fromUs < 0 || fromUs > toUs || toUs > Header.TIME_US_MAX) {
      throw new IllegalArgumentException(
          "an event must be in the years 1970 to 9999, and must not end before it begins");
    }
  }

  /**
   * Returns the part of a record's codec that encodes an event time. The start is stored under the
   * map key {@code firstKey}, and the end under {@code firstKey + 1}.
   */
  static <T> Key<T, EventTime> codecKey(int firstKey, Function<T, EventTime> getter) {
    return new Key<>(
        fields ->
            new EventTime(TIME_US.read(fields.at(firstKey)), TIME_US.read(fields.at(firstKey + 1))),
        (record, map) ->
            map.put(firstKey, getter.apply(record).fromUs())
                .put(firstKey + 1, getter.apply(record).toUs()),
        firstKey + " fromUs; " + (firstKey + 1) + " toUs");
  }

  /**
   * Returns the part of a record's codec that encodes an optional event time. The start is stored
   * under the map key {@code firstKey}, and the end under {@code firstKey + 1}. If there is no
   * event time, both values are null.
   */
  static <T> Key<T, Optional<EventTime>> optionalCodecKey(
      int firstKey, Function<T, Optional<EventTime>> getter) {
    Codec<Optional<Long>> nullableTimeCodec = TIME_US.nullable();
    return new Key<>(
        fields -> {
          Optional<Long> fromUs = nullableTimeCodec.read(fields.at(firstKey));
          Optional<Long> toUs = nullableTimeCodec.read(fields.at(firstKey + 1));
          if (fromUs.isPresent() != toUs.isPresent()) {
            throw new IllegalArgumentException(
                "an event time must have both a start and an end, or neither");
          }
          return fromUs.map(start -> new EventTime(start, toUs.orElseThrow()));
        },
        (record, map) -> {
          Optional<EventTime> time = getter.apply(record);
          map.put(firstKey, nullableTimeCodec.write(time.map(EventTime::fromUs)))
              .put(firstKey + 1, nullableTimeCodec.write(time.map(EventTime::toUs)));
        },
        firstKey + " fromUs?; " + (firstKey + 1) + " toUs?");
  }
}
