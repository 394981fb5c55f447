package hotline.record.cbor;

import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The encoding of a record: its keys, and the constructor that takes their values in the same
 * order.
 *
 * <pre>{@code
 * static final RecordCodec<CborHead> CODEC =
 *     RecordCodec.of(
 *         key(1, "name", NAME, CborHead::name),
 *         key(2, "size", integer(0, 1000), CborHead::size),
 *         CborHead::new);
 * }</pre>
 */
public final class RecordCodec<T> {
  private final Function<Fields, T> reader;
  private final List<Key<T, ?>> keys;

  private RecordCodec(Function<Fields, T> reader, List<Key<T, ?>> keys) {
    this.reader = reader;
    this.keys = keys;
  }

  /** Decodes the record from the values of an untrusted map. */
  public T in(Fields fields) {
    return reader.apply(fields);
  }

  /** Decodes an untrusted map. A key that is missing, unknown or out of bounds is an error. */
  public Decoded<T> decode(CborMap map) {
    return Fields.decode(map, reader);
  }

  /** Returns the canonical encoding of a record. */
  public CborMap encode(T value) {
    CborMap.Builder map = CborMap.builder();
    keys.forEach(key -> key.writer().accept(value, map));
    return map.build();
  }

  int componentCount() {
    return keys.size();
  }

  /** Returns the notation of the format's documentation, such as {@code 1 name; 2 size? ≤ 1000}. */
  public String form() {
    return keys.stream().map(Key::form).collect(Collectors.joining("; "));
  }

  /** Returns a codec that nests the record in other content as a map. */
  public Codec<T> inMap() {
    return new Codec<>(field -> field.map(reader), this::encode, " {" + form() + "}");
  }

  /**
   * Returns a codec that nests the record as an array. Its keys must be consecutive from 0, and
   * only the last may be optional.
   */
  public Codec<T> inArray() {
    int size = keys.size();
    return new Codec<>(
        keys.getLast().optional()
            ? field -> field.tuple(size - 1, size, reader)
            : field -> field.tuple(size, reader),
        value -> new CborArray(encode(value).values()),
        " " + componentNotations());
  }

  /** Returns the notations of the components, without their key numbers. */
  List<String> componentNotations() {
    return keys.stream().map(key -> key.form().split(" ", 2)[1]).toList();
  }

  /** Returns the codec of a record without components. */
  public static <T> RecordCodec<T> of(Supplier<T> constructor) {
    return new RecordCodec<>(_ -> constructor.get(), List.of());
  }

  /** Returns the codec of a record with 1 component. */
  public static <T, A> RecordCodec<T> of(Key<T, A> a, Function<A, T> constructor) {
    return new RecordCodec<>(fields -> constructor.apply(a.read(fields)), List.of(a));
  }

  /** Returns the codec of a record with 2 components. */
  public static <T, A, B> RecordCodec<T> of(
      Key<T, A> a, Key<T, B> b, BiFunction<A, B, T> constructor) {
    return new RecordCodec<>(
        fields -> constructor.apply(a.read(fields), b.read(fields)), List.of(a, b));
  }

  /** Returns the codec of a record with 3 components. */
  public static <T, A, B, C> RecordCodec<T> of(
      Key<T, A> a, Key<T, B> b, Key<T, C> c, Make3<A, B, C, T> constructor) {
    return new RecordCodec<>(
        fields -> constructor.apply(a.read(fields), b.read(fields), c.read(fields)),
        List.of(a, b, c));
  }

  /** Returns the codec of a record with 4 components. */
  public static <T, A, B, C, D> RecordCodec<T> of(
      Key<T, A> a, Key<T, B> b, Key<T, C> c, Key<T, D> d, Make4<A, B, C, D, T> constructor) {
    return new RecordCodec<>(
        fields -> constructor.apply(a.read(fields), b.read(fields), c.read(fields), d.read(fields)),
        List.of(a, b, c, d));
  }

  /** Returns the codec of a record with 5 components. */
  public static <T, A, B, C, D, E> RecordCodec<T> of(
      Key<T, A> a,
      Key<T, B> b,
      Key<T, C> c,
      Key<T, D> d,
      Key<T, E> e,
      Make5<A, B, C, D, E, T> constructor) {
    return new RecordCodec<>(
        fields ->
            constructor.apply(
                a.read(fields), b.read(fields), c.read(fields), d.read(fields), e.read(fields)),
        List.of(a, b, c, d, e));
  }

  /** Returns the codec of a record with 6 components. */
  public static <T, A, B, C, D, E, F> RecordCodec<T> of(
      Key<T, A> a,
      Key<T, B> b,
      Key<T, C> c,
      Key<T, D> d,
      Key<T, E> e,
      Key<T, F> f,
      Make6<A, B, C, D, E, F, T> constructor) {
    return new RecordCodec<>(
        fields ->
            constructor.apply(
                a.read(fields),
                b.read(fields),
                c.read(fields),
                d.read(fields),
                e.read(fields),
                f.read(fields)),
        List.of(a, b, c, d, e, f));
  }

  /** Returns the codec of a record with 7 components. */
  public static <T, A, B, C, D, E, F, G> RecordCodec<T> of(
      Key<T, A> a,
      Key<T, B> b,
      Key<T, C> c,
      Key<T, D> d,
      Key<T, E> e,
      Key<T, F> f,
      Key<T, G> g,
      Make7<A, B, C, D, E, F, G, T> constructor) {
    return new RecordCodec<>(
        fields ->
            constructor.apply(
                a.read(fields),
                b.read(fields),
                c.read(fields),
                d.read(fields),
                e.read(fields),
                f.read(fields),
                g.read(fields)),
        List.of(a, b, c, d, e, f, g));
  }

  /** Returns the codec of a record with 8 components. */
  public static <T, A, B, C, D, E, F, G, H> RecordCodec<T> of(
      Key<T, A> a,
      Key<T, B> b,
      Key<T, C> c,
      Key<T, D> d,
      Key<T, E> e,
      Key<T, F> f,
      Key<T, G> g,
      Key<T, H> h,
      Make8<A, B, C, D, E, F, G, H, T> constructor) {
    return new RecordCodec<>(
        fields ->
            constructor.apply(
                a.read(fields),
                b.read(fields),
                c.read(fields),
                d.read(fields),
                e.read(fields),
                f.read(fields),
                g.read(fields),
                h.read(fields)),
        List.of(a, b, c, d, e, f, g, h));
  }

  /** Returns the codec of a record with 9 components. */
  public static <T, A, B, C, D, E, F, G, H, I> RecordCodec<T> of(
      Key<T, A> a,
      Key<T, B> b,
      Key<T, C> c,
      Key<T, D> d,
      Key<T, E> e,
      Key<T, F> f,
      Key<T, G> g,
      Key<T, H> h,
      Key<T, I> i,
      Make9<A, B, C, D, E, F, G, H, I, T> constructor) {
    return new RecordCodec<>(
        fields ->
            constructor.apply(
                a.read(fields),
                b.read(fields),
                c.read(fields),
                d.read(fields),
                e.read(fields),
                f.read(fields),
                g.read(fields),
                h.read(fields),
                i.read(fields)),
        List.of(a, b, c, d, e, f, g, h, i));
  }

  /** Returns the codec of a record with 10 components. */
  public static <T, A, B, C, D, E, F, G, H, I, J> RecordCodec<T> of(
      Key<T, A> a,
      Key<T, B> b,
      Key<T, C> c,
      Key<T, D> d,
      Key<T, E> e,
      Key<T, F> f,
      Key<T, G> g,
      Key<T, H> h,
      Key<T, I> i,
      Key<T, J> j,
      Make10<A, B, C, D, E, F, G, H, I, J, T> constructor) {
    return new RecordCodec<>(
        fields ->
            constructor.apply(
                a.read(fields),
                b.read(fields),
                c.read(fields),
                d.read(fields),
                e.read(fields),
                f.read(fields),
                g.read(fields),
                h.read(fields),
                i.read(fields),
                j.read(fields)),
        List.of(a, b, c, d, e, f, g, h, i, j));
  }

  /** The constructor of a record with 3 components. */
  public interface Make3<A, B, C, T> {
    T apply(A a, B b, C c);
  }

  /** The constructor of a record with 4 components. */
  public interface Make4<A, B, C, D, T> {
    T apply(A a, B b, C c, D d);
  }

  /** The constructor of a record with 5 components. */
  public interface Make5<A, B, C, D, E, T> {
    T apply(A a, B b, C c, D d, E e);
  }

  /** The constructor of a record with 6 components. */
  public interface Make6<A, B, C, D, E, F, T> {
    T apply(A a, B b, C c, D d, E e, F f);
  }

  /** The constructor of a record with 7 components. */
  public interface Make7<A, B, C, D, E, F, G, T> {
    T apply(A a, B b, C c, D d, E e, F f, G g);
  }

  /** The constructor of a record with 8 components. */
  public interface Make8<A, B, C, D, E, F, G, H, T> {
    T apply(A a, B b, C c, D d, E e, F f, G g, H h);
  }

  /** The constructor of a record with 9 components. */
  public interface Make9<A, B, C, D, E, F, G, H, I, T> {
    T apply(A a, B b, C c, D d, E e, F f, G g, H h, I i);
  }

  /** The constructor of a record with 10 components. */
  public interface Make10<A, B, C, D, E, F, G, H, I, J, T> {
    T apply(A a, B b, C c, D d, E e, F f, G g, H h, I i, J j);
  }
}
