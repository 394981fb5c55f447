package hotline.console.page;

import gg.jte.Content;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.html.HtmlTemplateOutput;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A template in {@code src/main/jte} with its parameters. The build precompiles the templates, and
 * their values are escaped as described in {@link Html}.
 *
 * @param name the file's path in {@code src/main/jte}, without its extension
 */
public record Template(String name, Map<String, Object> parameters) implements Html {
  private static final TemplateEngine ENGINE =
      TemplateEngine.createPrecompiled(
          null, ContentType.Html, Template.class.getClassLoader(), "hotline.console.template");

  /** Returns a template whose only parameter is the page context. */
  public static Html of(String name, PageContext page) {
    return new Template(name, Map.of("page", page));
  }

  /** Returns a template that takes the page context and one more parameter. */
  public static Html of(String name, PageContext page, String parameter, Object value) {
    return new Template(name, Map.of("page", page, parameter, value));
  }

  /**
   * Returns whether a template exists. This looks for the class file instead of loading the class,
   * because a class loader retains every name that it is asked to load.
   */
  public static boolean exists(String name) {
    String file = name.replaceFirst("\\w+$", "Jte$0Generated.class");
    return Template.class.getResource("/hotline/console/template/" + file) != null;
  }

  @Override
  public void appendTo(StringBuilder out) {
    int start = out.length();
    ENGINE.render(name + ".jte", parameters, new EscapingOutput(out));
    // The file's final line break would become a space inside a sentence.
    if (out.length() > start && out.charAt(out.length() - 1) == '\n') {
      out.setLength(out.length() - 1);
    }
  }

  /**
   * The output of templates. It escapes values for their context, and rejects links to other sites.
   */
  static final class EscapingOutput implements HtmlTemplateOutput {
    private static final Set<String> URL_ATTRIBUTES = Set.of("href", "src", "action", "formaction");

    /** The elements that cannot contain other elements. */
    private static final Set<String> TEXT_ONLY_ELEMENTS =
        Set.of("option", "title", "textarea", "text", "tspan");

    private final StringBuilder out;
    private boolean inTextOnlyContext;
    private boolean inUrlAttribute;

    /**
     * Whether the current context is plain text that is only displayed, and never submitted in a
     * form.
     */
    private boolean inLabelContext;

    EscapingOutput(StringBuilder out) {
      this.out = out;
    }

    @Override
    public void setContext(String element, @Nullable String attribute) {
      inTextOnlyContext = attribute != null || TEXT_ONLY_ELEMENTS.contains(element);
      inUrlAttribute = attribute != null && URL_ATTRIBUTES.contains(attribute);
      inLabelContext =
          attribute == null ? element.equals("option") : attribute.equals("placeholder");
    }

    /** Writes the template's own markup, without escaping it. */
    @Override
    public void writeContent(String markup) {
      out.append(markup);
    }

    @Override
    public void writeContent(String markup, int start, int end) {
      out.append(markup, start, end);
    }

    @Override
    public void writeUserContent(@Nullable String text) {
      if (text == null) {
        return;
      }
      if (inUrlAttribute && !isLocalUrl(out.substring(out.lastIndexOf("\"") + 1) + text)) {
        throw new IllegalArgumentException("not an address of this node: " + text);
      }
      write(inTextOnlyContext ? Html.text(text) : Html.directionIsolatedText(text));
    }

    @Override
    public void writeUserContent(@Nullable Content content) {
      if (inUrlAttribute) {
        throw new IllegalArgumentException(
            "a URL attribute must be a string, not an HTML fragment");
      }
      if (content != null) {
        write(Html.of(content));
      }
    }

    private static boolean isLocalUrl(String address) {
      // Browsers remove tabs and line breaks from a URL.
      String value = address.replace("\t", "").replace("\n", "");
      return (value.startsWith("/") && !value.startsWith("//") && !value.contains("\\"))
          || value.startsWith("#")
          || value.matches("tel:\\+?[0-9]+");
    }

    private void write(Html html) {
      if (inLabelContext && Texts.language().isRightToLeft()) {
        TextDirection.writeWithIsolateMarks(html.toPlainText(), out);
      } else if (inTextOnlyContext) {
        html.appendTextTo(out);
      } else {
        html.appendTo(out);
      }
    }

    @Override
    public void writeUnsafeContent(String text) {
      throw new IllegalArgumentException("templates must not write unescaped content: " + text);
    }
  }
}
