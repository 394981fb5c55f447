package hotline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.ProjectRoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ProofStatementTest {
  @TempDir private Path temp;

  @Test
  void explainsEachFieldWithoutTerms() throws IOException {
    Cli.CommandResult result = explain("valid", "DISTRESS with every field");

    assertThat(result.code()).isZero();
    assertThat(result.out().replaceAll(" +", " "))
        .contains(
            "kind 41 (DISTRESS)",
            "content 1 to [[\"south\", \"ops\"]]",
            "content 2 replyByUs 1767268860000000 (2026-01-01T12:01:00Z)",
            "content 3 text \"Engine failure.\\u{a}Descending.\"",
            "content 8 passedUs ",
            "A node would accept this content",
            "The signature was not checked");
  }

  @Test
  void namesTheFieldThatANodeRefuses() throws IOException {
    Cli.CommandResult result = explain("invalid", "language with a region");

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.out()).contains("\"en-GB\"", "would not accept", "Field language");
  }

  private Cli.CommandResult explain(String group, String name) throws IOException {
    JsonNode vector =
        JsonMapper.shared()
            .readTree(Files.readString(ProjectRoot.resolve("spec/vectors/urgent-vectors.json")))
            .get(group)
            .valueStream()
            .filter(each -> each.get("name").asString().equals(name))
            .findFirst()
            .orElseThrow();
    Path file = Files.writeString(temp.resolve("statement"), vector.get("bytes").asString());
    return Cli.run("proof statement", file);
  }
}
