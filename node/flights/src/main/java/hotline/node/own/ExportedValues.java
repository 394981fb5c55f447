package hotline.node.own;

import hotline.text.json.JsonMappers;
import java.util.Optional;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Converts the values of {@link FlightData} to and from the JSON in which they are exported. */
final class ExportedValues {
  private static final JsonMapper JSON =
      JsonMappers.builder()
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .build();

  private ExportedValues() {}

  static String write(Record value) {
    return JSON.writeValueAsString(value);
  }

  /** Reads a value, or throws an unchecked exception if it is invalid. */
  static <T extends Record> T read(String json, Class<T> type) {
    return Optional.ofNullable(JSON.readValue(json, type))
        .orElseThrow(() -> new IllegalArgumentException("the value must not be null"));
  }
}
