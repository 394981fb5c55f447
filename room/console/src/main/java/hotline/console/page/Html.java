package hotline.console.page;

import gg.jte.Content;
import gg.jte.TemplateOutput;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A fragment of a page. Markup comes only from templates. Text is escaped, and characters that
 * could mislead a reader (control characters, and marks that reverse or hide text) are replaced by
 * their visible code points.
 */
public sealed interface Html extends Content
    permits Html.Text, Html.Sequence, Html.TemplateBlock, Html.WithFallback, Template {
  /** Returns an empty fragment. */
  static Html empty() {
    return new Sequence(List.of());
  }

  /** Appends this fragment's markup. */
  void appendTo(StringBuilder out);

  /** Appends this fragment's escaped text without any tags, for use in attributes. */
  default void appendTextTo(StringBuilder out) {
    switch (this) {
      case Sequence many -> many.pieces.forEach(piece -> piece.appendTextTo(out));
      case Text _ -> appendTo(out);
      case TemplateBlock _, WithFallback _, Template _ -> {
        StringBuilder markup = new StringBuilder();
        appendTo(markup);
        out.append(markup.toString().replaceAll("<[^>]*>", "").replace("\"", "&quot;"));
      }
    }
  }

  /** Returns the unescaped text, for titles and JSON. */
  default String toPlainText() {
    StringBuilder out = new StringBuilder();
    appendTextTo(out);
    return out.toString()
        .replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&quot;", "\"")
        .replace("&#39;", "'")
        .replace("&amp;", "&");
  }

  /** Returns a fragment or a template block unchanged, and any other value as escaped text. */
  static Html of(Object value) {
    return switch (value) {
      case Html html -> html;
      case Content block -> new TemplateBlock(block);
      default -> directionIsolatedText(value.toString());
    };
  }

  @Override
  default void writeTo(TemplateOutput out) {
    out.writeUserContent(this);
  }

  /** Returns the text as an escaped fragment. The text may be untrusted. */
  static Html text(String text) {
    return new Text(text);
  }

  /**
   * Returns the text as an escaped fragment, isolated if its writing direction could affect its
   * neighbours.
   */
  static Html directionIsolatedText(String text) {
    if (Texts.language().isRightToLeft()) {
      // A bare number stays joined to its neighbours, as in FL350.
      return text.matches("[0-9.]*|[^\\p{L}0-9]*")
          ? text(text)
          : Format.isolateWrappableValue(text);
    }
    return TextDirection.hasRightToLeft(text)
        ? new Template("inline/isolated", Map.of("text", text(text), "dir", "auto"))
        : text(text);
  }

  /** Concatenates fragments. */
  static Html concat(Html... pieces) {
    return new Sequence(List.of(pieces));
  }

  /** Concatenates fragments. */
  static Html concat(Collection<? extends Html> pieces) {
    return new Sequence(List.copyOf(pieces));
  }

  /** Renders this fragment as a complete HTML document. */
  default String renderDocument() {
    StringBuilder out = new StringBuilder(32_768).append("<!doctype html>\n");
    appendTo(out);
    return out.append('\n').toString();
  }

  /** Text that is escaped when it is rendered. */
  record Text(String text) implements Html {
    @Override
    public void appendTo(StringBuilder out) {
      escape(text, out);
    }

    static void escape(String text, StringBuilder out) {
      text.codePoints().forEach(c -> escape(c, out));
    }

    /**
     * Makes misleading characters visible without escaping HTML, for contexts that do not parse
     * markup.
     */
    public static String revealHiddenCharacters(String text) {
      StringBuilder out = new StringBuilder(text.length());
      text.codePoints()
          .forEach(c -> {
            if (isMisleading(c)) {
              out.append(formatCodePoint(c));
            } else {
              out.appendCodePoint(c);
            }
          });
      return out.toString();
    }

    private static String formatCodePoint(int c) {
      return String.format("⟦U+%04X⟧", c);
    }

    private static void escape(int c, StringBuilder out) {
      switch (c) {
        case '&' -> out.append("&amp;");
        case '<' -> out.append("&lt;");
        case '>' -> out.append("&gt;");
        case '"' -> out.append("&quot;");
        case '\'' -> out.append("&#39;");
        case '\n', '\t' -> out.append((char) c);
        default -> {
          if (isMisleading(c)) {
            out.append(formatCodePoint(c));
          } else {
            out.appendCodePoint(c);
          }
        }
      }
    }

    /** Returns whether a character is invisible, or changes how other characters are displayed. */
    private static boolean isMisleading(int c) {
      int type = Character.getType(c);
      boolean joiner = c == 0x200c || c == 0x200d; // Persian and Hindi text needs the joiners.
      return type == Character.CONTROL
          || type == Character.SURROGATE
          || type == Character.LINE_SEPARATOR
          || type == Character.PARAGRAPH_SEPARATOR
          || type == Character.PRIVATE_USE
          || type == Character.UNASSIGNED
          || (type == Character.FORMAT && !joiner);
    }
  }

  /** A block of a template. */
  record TemplateBlock(Content content) implements Html {
    @Override
    public void appendTo(StringBuilder out) {
      content.writeTo(new Template.EscapingOutput(out));
    }
  }

  /** A sequence of fragments. */
  record Sequence(List<Html> pieces) implements Html {
    @Override
    public void appendTo(StringBuilder out) {
      pieces.forEach(piece -> piece.appendTo(out));
    }
  }

  /** A fragment with a fallback that is rendered in its place if it throws. */
  record WithFallback(Html piece, Function<RuntimeException, Html> fallback) implements Html {
    @Override
    public void appendTo(StringBuilder out) {
      int start = out.length();
      try {
        piece.appendTo(out);
      } catch (RuntimeException e) {
        out.setLength(start);
        fallback.apply(e).appendTo(out);
      }
    }
  }
}
