package hotline.line.snapshot;

import static hotline.line.snapshot.TypeFormat.Sharing.EQUALITY;
import static hotline.line.snapshot.TypeFormat.Sharing.IDENTITY;
import static hotline.line.snapshot.TypeFormat.Sharing.NONE;

import hotline.airspace.Extent;
import hotline.airspace.VolumeIndex;
import hotline.line.base.EntityId;
import hotline.line.terms.Terms;
import hotline.record.merkle.Hash;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Provides the snapshot format for each type that the line's state may contain. */
final class TypeFormats {
  private static final List<TypeFormat> EXPLICIT_FORMATS =
      List.of(
          TypeFormat.of(Long.class, NONE, StateWriter::writeVarint, StateReader::readVarint),
          TypeFormat.of(
              Integer.class, NONE, (out, n) -> out.writeVarint(n), in -> (int) in.readVarint()),
          TypeFormat.of(
              Boolean.class,
              NONE,
              (out, b) -> out.writeVarint(b ? 1 : 0),
              in -> in.readVarint() == 1),
          TypeFormat.of(byte[].class, NONE, StateWriter::writeBytes, StateReader::readBytes),
          TypeFormat.of(long[].class, NONE, TypeFormats::writeLongs, TypeFormats::readLongs),
          TypeFormat.of(String.class, EQUALITY, StateWriter::writeText, StateReader::readText),
          TypeFormat.of(
              Hash.class,
              EQUALITY,
              (out, h) -> out.writeBytes(h.bytes()),
              in -> Hash.of(in.readBytes())),
          TypeFormat.of(
              Terms.class,
              EQUALITY,
              (out, terms) -> out.writeBytes(terms.encode()),
              in -> Terms.decode(in.readBytes()).orElseThrow()),
          new TypeFormat(
              Optional.class,
              NONE,
              (out, value) -> out.writeValue(((Optional<?>) value).orElse(null)),
              in -> Optional.ofNullable(in.readValue())),
          TypeFormat.of(
              OptionalLong.class,
              NONE,
              (out, value) -> writeLongs(out, value.stream().toArray()),
              in -> Arrays.stream(readLongs(in)).findFirst()),
          new TypeFormat(
              VolumeIndex.class,
              IDENTITY,
              (out, index) -> writeVolumeIndex(out, (VolumeIndex<?>) index),
              TypeFormats::readVolumeIndex),
          collectionFormat(ArrayList.class, ArrayList::new),
          collectionFormat(ArrayDeque.class, ArrayDeque::new),
          collectionFormat(HashSet.class, HashSet::new),
          collectionFormat(LinkedHashSet.class, LinkedHashSet::new),
          collectionFormat(TreeSet.class, TreeSet::new),
          mapFormat(HashMap.class, HashMap::new),
          mapFormat(LinkedHashMap.class, LinkedHashMap::new),
          mapFormat(TreeMap.class, TreeMap::new));

  /**
   * The formats of immutable collections such as {@code List.of}, whose classes vary with their
   * size.
   */
  private static final List<TypeFormat> IMMUTABLE_COLLECTION_FORMATS =
      List.of(
          new TypeFormat(
              List.class,
              NONE,
              TypeFormats::writeCollection,
              in -> List.copyOf(in.readValuesInto(new ArrayList<>()))),
          new TypeFormat(
              Set.class,
              NONE,
              TypeFormats::writeCollection,
              in -> Set.copyOf(in.readValuesInto(new ArrayList<>()))),
          new TypeFormat(
              Map.class,
              NONE,
              TypeFormats::writeMap,
              in -> Map.copyOf(readMap(in, new HashMap<>()))));

  private static final ClassValue<TypeFormat> FORMAT_CACHE =
      new ClassValue<>() {
        @Override
        protected TypeFormat computeValue(Class<?> type) {
          boolean immutable = type.getNestHost() == List.of().getClass().getNestHost();
          return Stream.concat(EXPLICIT_FORMATS.stream(), IMMUTABLE_COLLECTION_FORMATS.stream())
              .filter(each -> immutable ? each.type().isAssignableFrom(type) : each.type() == type)
              .findFirst()
              .orElseGet(() -> ReflectiveFormats.of(type));
        }
      };

  private TypeFormats() {}

  static TypeFormat of(Class<?> type) {
    return FORMAT_CACHE.get(type);
  }

  /**
   * Returns whether the type has a hand-written snapshot format, instead of one that is derived
   * from its fields.
   */
  static boolean hasExplicitFormat(Class<?> type) {
    return EXPLICIT_FORMATS.stream().anyMatch(each -> each.type() == type);
  }

  static TypeFormat forClassName(String name) {
    try {
      return of(Class.forName(name, false, TypeFormats.class.getClassLoader()));
    } catch (ClassNotFoundException e) {
      throw new IllegalArgumentException("this build has no class " + name, e);
    }
  }

  private static TypeFormat collectionFormat(Class<?> type, Supplier<Collection<Object>> factory) {
    return new TypeFormat(
        type,
        IDENTITY,
        TypeFormats::writeCollection,
        in -> in.readValuesInto(in.registerSharedObject(factory.get())));
  }

  private static TypeFormat mapFormat(Class<?> type, Supplier<Map<Object, Object>> factory) {
    return new TypeFormat(
        type,
        IDENTITY,
        TypeFormats::writeMap,
        in -> readMap(in, in.registerSharedObject(factory.get())));
  }

  private static void writeCollection(StateWriter out, Object collection) {
    requireNaturalOrder(collection);
    out.writeValues(
        collection instanceof SequencedCollection<?> ordered
            ? ordered
            : sortDeterministically((Collection<?>) collection));
  }

  private static void writeMap(StateWriter out, Object value) {
    Map<?, ?> map = (Map<?, ?>) value;
    requireNaturalOrder(map.keySet());
    out.writeVarint(map.size());
    BiConsumer<Object, Object> write =
        (key, item) -> {
          out.writeValue(key);
          out.writeValue(item);
        };
    if (map instanceof SequencedMap) {
      map.forEach(write);
    } else {
      sortDeterministically(map.keySet()).forEach(key -> write.accept(key, map.get(key)));
    }
  }

  private static Map<Object, Object> readMap(StateReader in, Map<Object, Object> target) {
    for (int remaining = in.readElementCount(); remaining > 0; remaining--) {
      target.put(in.readValue(), in.readValue());
    }
    return target;
  }

  private static void requireNaturalOrder(Object keys) {
    if (keys instanceof SortedSet<?> sorted && sorted.comparator() != null) {
      throw new IllegalArgumentException(
          "a snapshot cannot store a comparator: make the keys Comparable");
    }
  }

  /**
   * Sorts keys into a deterministic order, because the order of a hash table differs between
   * processes.
   */
  private static Collection<?> sortDeterministically(Collection<?> keys) {
    if (keys.stream().allMatch(Comparable.class::isInstance)) {
      return keys.stream().sorted().toList();
    }
    return keys.stream()
        .map(key -> Map.entry(StateCodec.encode(key), (Object) key))
        .sorted((one, other) -> Arrays.compare(one.getKey(), other.getKey()))
        .map(Map.Entry::getValue)
        .toList();
  }

  /**
   * Writes the keys and extents of a spatial index. Its internal tree is omitted, because it
   * contains floating-point bounds that may differ between machines.
   */
  private static <K extends Comparable<? super K>> void writeVolumeIndex(
      StateWriter out, VolumeIndex<K> index) {
    out.writeVarint(index.size());
    for (K key : index.keys()) {
      out.writeValue(key);
      out.writeValues(index.extents(key));
    }
  }

  private static VolumeIndex<EntityId> readVolumeIndex(StateReader in) {
    VolumeIndex<EntityId> index = in.registerSharedObject(new VolumeIndex<EntityId>());
    for (int remaining = in.readElementCount(); remaining > 0; remaining--) {
      EntityId key = (EntityId) Objects.requireNonNull(in.readValue());
      index.put(
          key, in.readValuesInto(new ArrayList<>()).stream().map(Extent.class::cast).toList());
    }
    return index;
  }

  private static void writeLongs(StateWriter out, long[] numbers) {
    out.writeVarint(numbers.length);
    for (long each : numbers) {
      out.writeVarint(each);
    }
  }

  private static long[] readLongs(StateReader in) {
    long[] numbers = new long[in.readElementCount()];
    Arrays.setAll(numbers, _ -> in.readVarint());
    return numbers;
  }
}
