package hotline.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.page.Pages;
import hotline.api.request.IncidentRequest;
import hotline.api.request.Operations;
import hotline.console.page.Form;
import hotline.console.page.PageContext;
import hotline.console.page.ScreenState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that templates use only fields that their request has, even in branches that no test
 * renders.
 */
class TemplateFormsTest {
  private static final Pattern REQUEST_CLASS_PATTERN =
      Pattern.compile("(\\w+Request)\\.(\\w+)\\.class");
  private static final Pattern QUOTED_WORD_PATTERN = Pattern.compile("\"(\\w+)\"");

  /**
   * Matches a form's declaration (groups 1 and 2), or the use of one of its fields (groups 3 and
   * 4).
   */
  private static final Pattern FORM_OR_FIELD_PATTERN =
      Pattern.compile(
          "(\\w+) = ([^;@]*(?:page\\.form|Form\\.(?:at|forAction))\\([^;]*);"
              + "|(\\w+)(?:, |\\.(?:name|checkedFieldName|value|fieldValue)\\()\"(\\w+)\"");

  /** Returns the endpoints whose request types the source code mentions. */
  static Stream<Operations.Endpoint> endpointsMentionedIn(String source) {
    return REQUEST_CLASS_PATTERN
        .matcher(source)
        .results()
        .map(found -> "hotline.api.request." + found.group(1) + "$" + found.group(2))
        .flatMap(name ->
            Operations.all().stream().filter(endpoint -> endpoint.type().getName().equals(name)));
  }

  private static List<String> unknownFields(String template) {
    Map<String, Set<String>> forms = new LinkedHashMap<>();
    List<String> unknown = new ArrayList<>();
    for (MatchResult found : FORM_OR_FIELD_PATTERN.matcher(template).results().toList()) {
      if (found.group(1) != null) {
        Set<String> fields = new TreeSet<>();
        endpointsMentionedIn(found.group(2))
            .flatMap(endpoint -> Stream.of(endpoint.type().getRecordComponents()))
            .forEach(component -> fields.add(component.getName()));
        QUOTED_WORD_PATTERN
            .matcher(found.group(2))
            .results()
            .forEach(extra -> fields.add(extra.group(1)));
        forms.put(found.group(1), fields);
      } else if (forms.containsKey(found.group(3))
          && !forms.get(found.group(3)).contains(found.group(4))) {
        unknown.add(found.group(4));
      }
    }
    return unknown;
  }

  @Test
  void everyFieldBelongsToItsRequest() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src/main/jte"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(unknownFields(Files.readString(file))).as("fields in " + file).isEmpty();
      }
    }
  }

  @Test
  void misspeltFieldIsDetectedInSourceAndAtRendering() throws IOException {
    String template = Files.readString(Path.of("src/main/jte/incident/add.jte"));
    assertThat(unknownFields(template.replace("attach, \"item\"", "attach, \"words\"")))
        .containsExactly("words");
    var request = new Pages.Request("GET", "/", Map.of(), Map.of(), "token", Map.of());
    Form form =
        PageContext.forPresent(new FakeLine(), request, null, new ScreenState())
            .form(IncidentRequest.Attach.class);
    assertThatThrownBy(() -> form.checkedFieldName("words")).hasMessageContaining("no field words");
  }

  @Test
  void everyOperationHasAForm() throws IOException {
    List<Operations.Endpoint> endpointsWithoutForm = new ArrayList<>(Operations.all());
    try (Stream<Path> files = Files.walk(Path.of("src/main/jte"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        endpointsWithoutForm.removeAll(endpointsMentionedIn(Files.readString(file)).toList());
      }
    }
    // These are submitted without a bound form, or only from the command line.
    assertThat(endpointsWithoutForm.stream().map(endpoint -> endpoint.type().getSimpleName()))
        .as("operations without a form in a template")
        .containsOnly(
            "Stop",
            "Displayed",
            "AcceptFlood",
            "Remember",
            "Sounding",
            "Sign",
            "Ask",
            "Tell",
            "AcknowledgeUndeclared",
            "Accept",
            "RestorePrivateState",
            "RunFeed",
            "Sequencer");
  }
}
