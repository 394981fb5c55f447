package hotline.node.web.http;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.node.web.WebFixture;
import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Tests that every operation mentioned in {@code docs/reference/api.md} exists in the OpenAPI
 * document.
 */
class ApiDocTest {
  private static final Pattern OPERATION_PATTERN =
      Pattern.compile("`(GET|POST) (?:/line/v1/)?([a-z][a-z/{}.-]*)[?`]");

  /**
   * The operations that the API reference mentions but the OpenAPI document does not describe:
   * those that need no token, and those of the peer API.
   */
  private static final Set<String> EXCLUDED_OPERATIONS =
      Set.of("GET openapi.json", "GET identity", "POST statements");

  @TempDir Path folder;

  @Test
  void everyDocumentedOperationExists() throws Exception {
    Set<String> served = new TreeSet<>();
    try (WebFixture web = new WebFixture(folder, 1)) {
      JsonNode paths =
          JsonMapper.shared()
              .readTree(web.getWithToken("/line/v1/openapi.json").body())
              .get("paths");
      for (String path : paths.propertyNames()) {
        for (String method : paths.get(path).propertyNames()) {
          served.add(
              method.toUpperCase(Locale.ROOT) + " " + path.substring(Route.BASE_PATH.length() + 1));
        }
      }
    }
    List<String> mentioned =
        OPERATION_PATTERN
            .matcher(readApiReference())
            .results()
            .map(each -> each.group(1) + " " + each.group(2))
            .filter(each -> !EXCLUDED_OPERATIONS.contains(each))
            .toList();
    assertThat(mentioned).hasSizeGreaterThan(15).allMatch(served::contains);
  }

  private static String readApiReference() throws IOException {
    return Files.readString(ProjectRoot.resolve("docs/reference/api.md"));
  }
}
