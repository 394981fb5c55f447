package hotline.api.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DeclarationBuilderTest {
  @Test
  void copyKeepsEveryMember() throws ReflectiveOperationException {
    RecordComponent[] members = NoticeRequest.Declare.class.getRecordComponents();
    Object[] values = Stream.of(members).map(DeclarationBuilderTest::sampleOf).toArray();
    var original =
        (NoticeRequest.Declare)
            NoticeRequest.Declare.class.getConstructors()[0].newInstance(values);

    assertThat(original.toBuilder().build()).isEqualTo(original);
  }

  private static Object sampleOf(RecordComponent member) {
    return switch (member.getType().getSimpleName()) {
      case "String" -> member.getName();
      case "List" -> List.of(member.getName());
      case "Integer" -> 2;
      case "Boolean" -> true;
      case "Continuation" -> NoticeRequest.Continuation.NONE;
      case "Route" ->
          new NoticeRequest.Route(List.of("A to B"), "FL100", null, null, "12:00", null, "250 kt");
      default -> throw new AssertionError("add a sample for " + member);
    };
  }
}
