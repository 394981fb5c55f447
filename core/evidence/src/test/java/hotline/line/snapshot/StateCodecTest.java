package hotline.line.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.airspace.Cells;
import hotline.airspace.VolumeIndex;
import hotline.line.LineState;
import hotline.line.agreement.Agreement;
import hotline.line.base.RulesSource;
import hotline.line.casefile.breach.Breaches;
import hotline.line.key.KeyRegistry;
import hotline.line.notice.Notice;
import hotline.line.notice.Notices;
import hotline.line.statistics.Statistics;
import hotline.line.status.Statuses;
import hotline.line.terms.Terms;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StateCodecTest {
  private static final Set<Class<?>> DIRECTLY_ENCODED_TYPES =
      Set.of(long.class, int.class, boolean.class, byte[].class, Terms.class, VolumeIndex.class);

  /**
   * The interfaces through which one part of the line's state refers to another. The search for
   * fields that cannot be encoded skips fields of these types.
   */
  private static final Set<Class<?>> VIEW_INTERFACES =
      Set.of(
          Notices.class,
          Statuses.class,
          Agreement.class,
          RulesSource.class,
          KeyRegistry.class,
          Breaches.class);

  private record ValueHolder(Object content) {}

  /**
   * Checks that a snapshot can store every field of the line's state. The test inspects the
   * declared types, so it also covers fields that no generated history fills.
   */
  @Test
  void everyStateFieldHasEncodableType() {
    Set<Type> visitedTypes = new HashSet<>(DIRECTLY_ENCODED_TYPES);
    visitedTypes.addAll(VIEW_INTERFACES);
    List<String> unsupportedFields = new ArrayList<>();
    collectUnsupportedFields(LineState.class, "state", visitedTypes, unsupportedFields);
    collectUnsupportedFields(Statistics.class, "statistics", visitedTypes, unsupportedFields);
    assertThat(visitedTypes).contains(Notice.class, Cells.class);
    assertThat(unsupportedFields)
        .as("see StateCodec for the types that a state may hold")
        .isEmpty();
  }

  private static void collectUnsupportedFields(
      Type declaredType, String fieldPath, Set<Type> visitedTypes, List<String> unsupportedFields) {
    if (!visitedTypes.add(declaredType)) {
      return;
    }
    Consumer<Type> next =
        type -> collectUnsupportedFields(type, fieldPath, visitedTypes, unsupportedFields);
    switch (declaredType) {
      case ParameterizedType generic -> {
        next.accept(generic.getRawType());
        Stream.of(generic.getActualTypeArguments()).forEach(next);
      }
      case Class<?> type when type.isArray() -> next.accept(type.componentType());
      case Class<?> type when type.isEnum() -> {}
      case Class<?> type when type.isSealed() ->
          Stream.of(type.getPermittedSubclasses()).forEach(next);
      case Class<?> type when type.isInterface() -> {
        if (!Collection.class.isAssignableFrom(type) && !Map.class.isAssignableFrom(type)) {
          unsupportedFields.add(fieldPath + ": " + type);
        }
      }
      case Class<?> type when type.getName().startsWith("hotline.") ->
          ReflectiveFormats.encodedFields(type)
              .forEach(field ->
                  collectUnsupportedFields(
                      field.getGenericType(),
                      fieldPath + "." + field.getName(),
                      visitedTypes,
                      unsupportedFields));
      case Class<?> type -> {
        try {
          TypeFormat _ = TypeFormats.of(type);
        } catch (IllegalArgumentException refused) {
          unsupportedFields.add(fieldPath + ": " + type);
        }
      }
      default -> {}
    }
  }

  @Test
  void encodingErrorNamesTheUnsupportedField() {
    Runnable lambda = () -> {};
    for (Object each :
        List.of(
            lambda,
            0.5,
            new TreeMap<String, String>(Comparator.reverseOrder()),
            Collections.unmodifiableList(new ArrayList<>()))) {
      assertThatThrownBy(() -> StateCodec.encode(new ValueHolder(each)))
          .hasMessageStartingWith("content: a snapshot cannot store");
    }
  }

  @Test
  void stateLargerThanLimitIsNotEncoded() {
    ValueHolder state = new ValueHolder(new byte[1_000]);
    assertThat(StateCodec.encode(state, 1_000)).isEmpty();
    assertThat(StateCodec.encode(state, 1_100).orElseThrow()).isEqualTo(StateCodec.encode(state));
  }

  @Test
  void encodingIsIndependentOfHashTableLayout() {
    Set<ValueHolder> small = new HashSet<>();
    Set<ValueHolder> large = new HashSet<>(4_096);
    for (int i = 0; i < 10; i++) {
      small.add(new ValueHolder(i * 37));
      large.add(new ValueHolder(i * 37));
    }
    assertThat(List.copyOf(small)).isNotEqualTo(List.copyOf(large));
    assertThat(StateCodec.encode(small)).isEqualTo(StateCodec.encode(large));
  }

  @Test
  void roundTripPreservesIdentityOfSharedCollections() {
    List<Long> one = new ArrayList<>(List.of(Long.MIN_VALUE, -1L, 0L, 128L, Long.MAX_VALUE));
    List<?> read =
        StateCodec.decode(StateCodec.encode(List.of(one, one, new ArrayList<>(one))), List.class);
    assertThat(read.get(0)).isEqualTo(one).isSameAs(read.get(1)).isNotSameAs(read.get(2));
  }
}
