package hotline.node.web;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.api.request.MessageField;
import hotline.api.request.MessageRequest;
import hotline.api.view.MessageKind;
import hotline.line.body.Kind;
import hotline.text.Language;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MessageKindTest {
  @Test
  void apiDefinesEveryMessageKind() {
    assertThat(Stream.of(MessageKind.values()).map(Enum::name))
        .containsExactlyElementsOf(
            Stream.of(Kind.values()).filter(Kind::isMessage).map(Enum::name).toList());
  }

  @Test
  void everyMessageFormFieldHasLabel() {
    assertThat(MessageField.ALL)
        .isNotEmpty()
        .allSatisfy(
            field -> assertThat(Language.ENGLISH.keys()).contains("message.form." + field.name()));
  }

  @Test
  void stopRequestHasTheCommonMessageFields() {
    List<String> ofStop = componentNames(MessageRequest.Stop.class);
    assertThat(componentNames(MessageRequest.Send.class))
        .filteredOn(name -> !ofStop.contains(name))
        .as("fields of Send that Stop lacks")
        .containsExactly("kind", "passed", "translates", "readsBack");
  }

  private static List<String> componentNames(Class<? extends Record> type) {
    return Stream.of(type.getRecordComponents()).map(RecordComponent::getName).toList();
  }
}
