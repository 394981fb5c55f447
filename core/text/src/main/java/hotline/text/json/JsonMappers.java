package hotline.text.json;

import tools.jackson.core.StreamReadConstraints;
import tools.jackson.databind.json.JsonMapper;

/** Provides mappers with the configuration of {@link ParserFactories}. They are thread-safe. */
public final class JsonMappers {
  private static final JsonMapper SHARED = builder().build();

  private JsonMappers() {}

  /** Returns the mapper that has no further settings. */
  public static JsonMapper shared() {
    return SHARED;
  }

  /** Returns a builder of a mapper with Jackson's default limits. */
  public static JsonMapper.Builder builder() {
    return builder(StreamReadConstraints.defaults());
  }

  /** Returns a builder of a mapper with the given limits. */
  public static JsonMapper.Builder builder(StreamReadConstraints limits) {
    return JsonMapper.builder(ParserFactories.json().streamReadConstraints(limits).build());
  }
}
