package hotline.api.request;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Matches URL paths against templates such as {@code /notices/{entity}/state}. */
public final class PathTemplate {
  private PathTemplate() {}

  /** Returns the values of the template's variables, or empty if the path does not match. */
  public static Optional<Map<String, String>> match(String template, List<String> path) {
    String[] segments = template.substring(1).split("/", -1);
    if (segments.length != path.size()) {
      return Optional.empty();
    }
    Map<String, String> parts = new HashMap<>();
    for (int i = 0; i < segments.length; i++) {
      if (segments[i].startsWith("{")) {
        parts.put(segments[i].substring(1, segments[i].length() - 1), path.get(i));
      } else if (!segments[i].equals(path.get(i))) {
        return Optional.empty();
      }
    }
    return Optional.of(parts);
  }
}
