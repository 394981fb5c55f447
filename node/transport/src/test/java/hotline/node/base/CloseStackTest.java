package hotline.node.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CloseStackTest {
  @Test
  void closesEverythingInReverseOrderAndRethrowsTheFirstFailure() {
    List<String> closed = new ArrayList<>();
    IllegalStateException first = new IllegalStateException("first");
    CloseStack stack = new CloseStack();
    stack.register(() -> closed.add("oldest"));
    stack.register(() -> {
      throw new IOException("second");
    });
    stack.register(() -> closed.add("middle"));
    stack.register(() -> {
      throw first;
    });

    assertThatThrownBy(stack::close).isSameAs(first);
    assertThat(closed).containsExactly("middle", "oldest");
  }
}
