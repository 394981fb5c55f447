package hotline.node.service.status;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.view.LineAction;
import hotline.line.body.Kind;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PermissionServiceTest {
  @Test
  void everyKindThatASuspensionCanRefuseHasAnAction() {
    assertThat(Stream.of(LineAction.values()).map(PermissionService::kindOf))
        .containsAll(
            Stream.of(Kind.values())
                .filter(kind -> kind.suspensionPolicy() == Kind.Survival.BY_TERMS)
                .toList());
  }
}
