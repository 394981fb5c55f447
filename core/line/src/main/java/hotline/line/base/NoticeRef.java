package hotline.line.base;

import static hotline.line.base.Codecs.ENTITY_ID;
import static hotline.record.cbor.Codec.integer;
import static hotline.record.cbor.Key.key;

import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import java.util.Comparator;
import java.util.function.Function;

/**
 * Identifies one version of a notice.
 *
 * @param version the version number, from 1 to {@link #VERSION_MAX}
 */
public record NoticeRef(EntityId entity, long version) implements Comparable<NoticeRef> {
  /** The highest version number that a notice can have. */
  public static final long VERSION_MAX = 1_000_000;

  public static final Codec<Long> VERSION_CODEC = integer(1, VERSION_MAX);

  /** Encodes a reference as {@code [entity, version]}. */
  public static final Codec<NoticeRef> CODEC =
      RecordCodec.of(
              key(0, "entity", ENTITY_ID, NoticeRef::entity),
              key(1, "version", VERSION_CODEC, NoticeRef::version),
              NoticeRef::new)
          .inArray();

  private static final Comparator<NoticeRef> BY_ENTITY_THEN_VERSION =
      Comparator.comparing(NoticeRef::entity).thenComparingLong(NoticeRef::version);

  /** Checks that the version is between 1 and {@link #VERSION_MAX}. */
  public NoticeRef {
    if (version < 1 || version > VERSION_MAX) {
      throw new IllegalArgumentException(
          "a notice version must be from 1 to " + VERSION_MAX + ", not " + version);
    }
  }

  /**
   * Returns the codec for a type whose only field is a notice reference. The notice's id is encoded
   * under key 1 and its version under key 2.
   */
  public static <T> RecordCodec<T> singleReferenceCodec(
      Function<T, NoticeRef> getter, Function<NoticeRef, T> factory) {
    return RecordCodec.of(
        key(1, "entity", ENTITY_ID, record -> getter.apply(record).entity()),
        key(2, "version", VERSION_CODEC, record -> getter.apply(record).version()),
        (entity, version) -> factory.apply(new NoticeRef(entity, version)));
  }

  @Override
  public int compareTo(NoticeRef other) {
    return BY_ENTITY_THEN_VERSION.compare(this, other);
  }
}
