package hotline.console.page;

import gg.jte.Content;
import gg.jte.TemplateOutput;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A piece of a page. Markup comes from templates only. Text is escaped, and characters that could
 * mislead a reader (controls, marks that turn or hide text) are replaced by their visible code.
 */
public sealed interface Html extends Content
    permits Html.Text, Html.Many, Html.Block, Html.Guarded, Template {
  /** Nothing. */
  static Html none() {
    return new Many(List.of());
  }

  /** Writes itself. */
  void to(StringBuilder out);

  /** Writes its text without its elements, for attributes. */
  default void textTo(StringBuilder out) {
    switch (this) {
      case Many many -> many.pieces.forEach(piece -> piece.textTo(out));
      case Text _ -> to(out);
      case Block _, Guarded _, Template _ -> {
        StringBuilder markup = new StringBuilder();
        to(markup);
        out.append(markup.toString().replaceAll("<[^>]*>", "").replace("\"", "&quot;"));
      }
    }
  }

  /** Its text, not escaped: for titles and JSON. */
  default String plain() {
    StringBuilder out = new StringBuilder();
    textTo(out);
    return out.toString()
        .replace("&lt;", "<")
        .replace("&gt;", ">")
        .replace("&quot;", "\"")
        .replace("&#39;", "'")
        .replace("&amp;", "&");
  }

  /** A piece of a page or of a template as it is; any other value as text. */
  static Html of(Object value) {
    return switch (value) {
      case Html html -> html;
      case Content block -> new Block(block);
      default -> isolated(value.toString());
    };
  }

  /** Writes itself into a template. */
  @Override
  default void writeTo(TemplateOutput out) {
    out.writeUserContent(this);
  }

  /** Text that this program or another wrote. */
  static Html text(String text) {
    return new Text(text);
  }

  /** Text in its own direction, where it has characters that would turn the text beside it. */
  static Html isolated(String text) {
    if (Texts.language().rightToLeft()) {
      // A bare number stays joined to its neighbours, as in FL350.
      return text.matches("[0-9.]*|[^\\p{L}0-9]*") ? text(text) : Format.ltrLong(text);
    }
    return TextDirection.hasRightToLeft(text)
        ? new Template("inline/isolated", Map.of("text", text(text), "dir", "auto"))
        : text(text);
  }

  /** Several pieces, one after the other. */
  static Html all(Html... pieces) {
    return new Many(List.of(pieces));
  }

  /** Several pieces, one after the other. */
  static Html all(Collection<? extends Html> pieces) {
    return new Many(List.copyOf(pieces));
  }

  /** The whole as a page. */
  default String page() {
    StringBuilder out = new StringBuilder(32_768).append("<!doctype html>\n");
    to(out);
    return out.append('\n').toString();
  }

  /** Text, escaped. */
  record Text(String text) implements Html {
    @Override
    public void to(StringBuilder out) {
      escape(text, out);
    }

    static void escape(String text, StringBuilder out) {
      text.codePoints().forEach(c -> escape(c, out));
    }

    /** The text as a person may see it, not escaped: for where no markup is read. */
    public static String plain(String text) {
      StringBuilder out = new StringBuilder(text.length());
      text.codePoints()
          .forEach(c -> {
            if (misleads(c)) {
              out.append(code(c));
            } else {
              out.appendCodePoint(c);
            }
          });
      return out.toString();
    }

    private static String code(int c) {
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
          if (misleads(c)) {
            out.append(code(c));
          } else {
            out.appendCodePoint(c);
          }
        }
      }
    }

    /** Whether a reader would not see it, or would see others in its place. */
    private static boolean misleads(int c) {
      int type = Character.getType(c);
      boolean joiner = c == 0x200c || c == 0x200d; // Persian and Hindi need them.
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
  record Block(Content content) implements Html {
    @Override
    public void to(StringBuilder out) {
      content.writeTo(new Template.Writer(out));
    }
  }

  /** Pieces. */
  record Many(List<Html> pieces) implements Html {
    @Override
    public void to(StringBuilder out) {
      pieces.forEach(piece -> piece.to(out));
    }
  }

  /** A piece, and its replacement if it throws. */
  record Guarded(Html piece, Function<RuntimeException, Html> instead) implements Html {
    @Override
    public void to(StringBuilder out) {
      int start = out.length();
      try {
        piece.to(out);
      } catch (RuntimeException fault) {
        out.setLength(start);
        instead.apply(fault).to(out);
      }
    }
  }
}
