package hotline.line.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.record.merkle.Hash;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StateLayoutTest {
  sealed interface Shape {}

  record Circle(long radius, Color color) implements Shape {}

  record Group(List<? extends Shape> members, Hash id) implements Shape {}

  enum Color {
    RED,
    BLUE
  }

  record InheritedItem() {}

  record UnreachableType() {}

  static class GenericBase<T> {
    List<T> items = List.of();
  }

  static final class Drawing extends GenericBase<InheritedItem> {
    static final UnreachableType STATIC_FIELD = new UnreachableType();
    transient UnreachableType transientField = STATIC_FIELD;
    Map<String, Shape[]> shapes = Map.of();
    int count;
  }

  @Test
  void describesEveryReachableClassWithItsFieldsInEncodingOrder() {
    assertThat(StateLayout.describe(Drawing.class))
        .map(line -> line.replace(StateLayoutTest.class.getName() + "$", ""))
        .containsExactly(
            "Circle record(long radius, Color color)",
            "Color enum(RED, BLUE)",
            "Drawing object(int count, java.util.List<T> items,"
                + " java.util.Map<java.lang.String, Shape[]> shapes)",
            "GenericBase object(java.util.List<T> items)",
            "Group record(java.util.List<? extends Shape> members, hotline.record.merkle.Hash id)",
            "InheritedItem record()");
  }
}
