package hotline.console.page;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.html.HtmlAttribute;
import gg.jte.html.HtmlPolicy;
import gg.jte.html.HtmlTag;
import gg.jte.html.OwaspHtmlPolicy;
import gg.jte.resolve.DirectoryCodeResolver;
import hotline.api.page.Pages;
import hotline.testkit.GateTest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that templates escape every value, contain no hard-coded text, and have no inline styles or
 * scripts.
 */
class TemplateTest {
  private static final Set<String> FORBIDDEN_ELEMENTS =
      Set.of("style", "object", "embed", "iframe");

  private static final String INLINE_SCRIPT_REGEX = "<script id=\"first\">(.*?)</script>";

  @TempDir private Path generatedSourceFolder;

  /** Returns the Java code that jte generates from all templates, after validating their markup. */
  private String generateJavaSource(Path source) throws IOException {
    TemplateEngine engine =
        TemplateEngine.create(
            new DirectoryCodeResolver(source), generatedSourceFolder, ContentType.Html);
    engine.setHtmlPolicy(new StrictHtmlPolicy());
    engine.generateAll();
    return concatenateFiles(generatedSourceFolder, ".java");
  }

  private static String concatenateFiles(Path folder, String ending) throws IOException {
    StringBuilder all = new StringBuilder();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(each -> each.toString().endsWith(ending)).toList()) {
        all.append(Files.readString(file));
      }
    }
    return all.toString();
  }

  private static final class StrictHtmlPolicy implements HtmlPolicy {
    private final HtmlPolicy owaspPolicy = new OwaspHtmlPolicy();

    @Override
    public void validateHtmlTag(HtmlTag tag) {
      owaspPolicy.validateHtmlTag(tag);
      assertThat(FORBIDDEN_ELEMENTS).doesNotContain(tag.getName());
    }

    @Override
    public void validateHtmlAttribute(HtmlTag tag, HtmlAttribute attribute) {
      owaspPolicy.validateHtmlAttribute(tag, attribute);
      assertThat(attribute.getName()).doesNotStartWith("on").isNotEqualTo("style");
    }
  }

  @GateTest
  @Test
  void templatesHaveNoInlineStyleScriptExternalLinkOrHardCodedText() throws IOException {
    String generated = generateJavaSource(Path.of("src/main/jte"));
    assertThat(generated).doesNotContain("writeUnsafeContent");
    String markup =
        Pattern.compile("writeContent\\(\"(.*)\"\\);")
            .matcher(generated)
            .results()
            .map(written -> written.group(1).replace("\\n", "\n").replace("\\\"", "\""))
            .collect(Collectors.joining());
    assertThat(markup)
        .doesNotContainPattern(" (href|src|action|formaction)=\"(?!/[^/\\\\]|/?\"|#)")
        .doesNotContainPattern(" (aria-label|placeholder|title|alt)=\"[^\"]*\\p{L}");
    // Sample input and key names are the same in every language.
    String words =
        markup
            .replaceAll(INLINE_SCRIPT_REGEX, "")
            .replaceAll("(?s)<(code|kbd)>.*?</\\1>", "")
            .replaceAll("<[^>]*>", " ")
            .replace("Hotline", "");
    assertThat(words).doesNotContainPattern("\\p{L}");
  }

  @Test
  void onlyDocumentTemplateHasScriptsAndInlineScriptMatchesCspHash() throws Exception {
    String document = Files.readString(Path.of("src/main/jte/frame/document.jte"));
    assertThat(concatenateFiles(Path.of("src/main/jte"), ".jte").replace(document, ""))
        .doesNotContainIgnoringCase("<script");
    String inline =
        Pattern.compile(INLINE_SCRIPT_REGEX)
            .matcher(document)
            .results()
            .toList()
            .getFirst()
            .group(1);
    byte[] hash =
        MessageDigest.getInstance("SHA-256").digest(inline.getBytes(StandardCharsets.UTF_8));
    assertThat("sha256-" + Base64.getEncoder().encodeToString(hash))
        .isEqualTo(Pages.INLINE_SCRIPT_CSP_HASH);
  }

  private static String writeInContext(
      String element, String attribute, String before, Object value) {
    StringBuilder out = new StringBuilder(before);
    Template.EscapingOutput writer = new Template.EscapingOutput(out);
    writer.setContext(element, attribute.isEmpty() ? null : attribute);
    if (value instanceof Html html) {
      writer.writeUserContent(html);
    } else {
      writer.writeUserContent((String) value);
    }
    return out.substring(before.length());
  }

  @Test
  void valuesAreEscapedInEveryContext() {
    String untrusted = "<script>\"'&\u202e";
    String text = "&lt;script&gt;&quot;&#39;&amp;⟦U+202E⟧";
    assertThat(writeInContext("p", "", "<p>", untrusted))
        .isEqualTo("<bdi dir=\"auto\">" + text + "</bdi>");
    assertThat(writeInContext("p", "title", "<p title=\"", untrusted)).isEqualTo(text);
    assertThat(writeInContext("option", "", "<option>", untrusted)).isEqualTo(text);
    Html piece = Html.concat(Html.text("a "), Format.isolateValue(untrusted));
    assertThat(writeInContext("p", "", "<p>", piece))
        .isEqualTo("a <bdi dir=\"ltr\">" + text + "</bdi>");
    assertThat(writeInContext("p", "title", "<p title=\"", piece)).isEqualTo("a " + text);
  }

  @Test
  void onlyTemplateAndTableRowsWriteRawMarkup() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file).contains("writeContent")) {
          assertThat(file.getFileName().toString()).isIn("Template.java", "TableRows.java");
        }
      }
    }
  }

  @Test
  void styleAndScriptsAreRefusedInATemplate(@TempDir Path source) throws IOException {
    for (String markup :
        List.of("<p onclick=\"x\"></p>", "<p style=\"x\"></p>", "<iframe></iframe>")) {
      Files.writeString(source.resolve("bad.jte"), markup);
      assertThatThrownBy(() -> generateJavaSource(source))
          .as(markup)
          .isInstanceOf(AssertionError.class);
    }
  }

  @Test
  void linksToOtherSitesAreRejected() {
    assertThat(writeInContext("a", "href", "<a href=\"", "/keys")).isEqualTo("/keys");
    assertThat(writeInContext("a", "href", "<a href=\"/record?from=", "http://x"))
        .isEqualTo("http://x");
    for (String address :
        List.of("javascript:x", "//evil.example", "/\t/evil", "http://x", "/\\evil", "")) {
      assertThatThrownBy(() -> writeInContext("a", "href", "<a href=\"", address))
          .isInstanceOf(IllegalArgumentException.class);
    }
    assertThatThrownBy(() -> writeInContext("a", "href", "<a href=\"/", "/evil.example"))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
