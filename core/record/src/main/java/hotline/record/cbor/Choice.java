package hotline.record.cbor;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * One alternative of a tagged union; see {@link Codec#oneOf}.
 *
 * @param number the tag, which is the first item of the alternative's array
 */
public record Choice<T>(int number, Class<T> type, RecordCodec<T> codec) {
  static <T> T read(Field field, List<Choice<? extends T>> choices) {
    for (Choice<? extends T> choice : choices) {
      if (field.value() instanceof CborArray array
          && array.size() > 0
          && array.items().getFirst().equals(CborValue.of(choice.number))) {
        return choice.read(field);
      }
    }
    throw field.invalidValueFault(
        "an array that begins with one of " + choices.stream().map(Choice::number).toList());
  }

  static <T> CborArray write(T value, List<Choice<? extends T>> choices) {
    for (Choice<? extends T> choice : choices) {
      if (choice.type.isInstance(value)) {
        return choice.write(value);
      }
    }
    throw new IllegalArgumentException("no alternative matches " + value.getClass());
  }

  private T read(Field field) {
    return field.tuple(
        1 + codec.componentCount(),
        fields -> {
          fields.integer(0, number, number);
          return codec.in(fields);
        });
  }

  private CborArray write(Object value) {
    List<CborValue> items = new ArrayList<>();
    items.add(CborValue.of(number));
    items.addAll(codec.encode(type.cast(value)).values());
    return new CborArray(items);
  }

  String formatNotation() {
    return Stream.concat(Stream.of(number), codec.componentNotations().stream())
        .toList()
        .toString();
  }
}
