package hotline.console.page;

import gg.jte.Content;
import gg.jte.ContentType;
import gg.jte.TemplateEngine;
import gg.jte.html.HtmlTemplateOutput;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A template of {@code src/main/jte} with its parameters. The build compiles the templates; their
 * parameters are escaped and checked as everywhere in {@link Html}.
 *
 * @param name of the file in {@code src/main/jte}, without its ending
 */
public record Template(String name, Map<String, Object> parameters) implements Html {
  private static final TemplateEngine ENGINE =
      TemplateEngine.createPrecompiled(
          null, ContentType.Html, Template.class.getClassLoader(), "hotline.console.template");

  /** A template that needs nothing but the request. */
  public static Html of(String name, PageContext page) {
    return new Template(name, Map.of("page", page));
  }

  /** A template that shows one thing: its second parameter. */
  public static Html of(String name, PageContext page, String parameter, Object value) {
    return new Template(name, Map.of("page", page, parameter, value));
  }

  /** Looks for the file: a class loader would keep each name that it is asked for. */
  public static boolean exists(String name) {
    String file = name.replaceFirst("\\w+$", "Jte$0Generated.class");
    return Template.class.getResource("/hotline/console/template/" + file) != null;
  }

  @Override
  public void to(StringBuilder out) {
    int start = out.length();
    ENGINE.render(name + ".jte", parameters, new Writer(out));
    // The file's last line break would be a space inside a sentence.
    if (out.length() > start && out.charAt(out.length() - 1) == '\n') {
      out.setLength(out.length() - 1);
    }
  }

  /** Where templates write to. */
  static final class Writer implements HtmlTemplateOutput {
    private static final Set<String> ADDRESSES = Set.of("href", "src", "action", "formaction");

    /** Elements in which a browser reads no others. */
    private static final Set<String> TEXT_ONLY =
        Set.of("option", "title", "textarea", "text", "tspan");

    private final StringBuilder out;
    private boolean textOnly;
    private boolean address;

    /** Text without elements that is only read, and never sent back in a form. */
    private boolean label;

    Writer(StringBuilder out) {
      this.out = out;
    }

    @Override
    public void setContext(String element, @Nullable String attribute) {
      textOnly = attribute != null || TEXT_ONLY.contains(element);
      address = attribute != null && ADDRESSES.contains(attribute);
      label = attribute == null ? element.equals("option") : attribute.equals("placeholder");
    }

    /** Markup of the template itself. */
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
      if (address && !isOwnAddress(out.substring(out.lastIndexOf("\"") + 1) + text)) {
        throw new IllegalArgumentException("not an address of this node: " + text);
      }
      write(textOnly ? Html.text(text) : Html.isolated(text));
    }

    @Override
    public void writeUserContent(@Nullable Content content) {
      if (address) {
        throw new IllegalArgumentException("an address is no piece of a page");
      }
      if (content != null) {
        write(Html.of(content));
      }
    }

    private static boolean isOwnAddress(String address) {
      // A browser drops tabs and line breaks from an address.
      String value = address.replace("\t", "").replace("\n", "");
      return (value.startsWith("/") && !value.startsWith("//") && !value.contains("\\"))
          || value.startsWith("#")
          || value.matches("tel:\\+?[0-9]+");
    }

    private void write(Html html) {
      if (label && Texts.language().rightToLeft()) {
        TextDirection.writeMarked(html.plain(), out);
      } else if (textOnly) {
        html.textTo(out);
      } else {
        html.to(out);
      }
    }

    @Override
    public void writeUnsafeContent(String text) {
      throw new IllegalArgumentException("text is never markup: " + text);
    }
  }
}
