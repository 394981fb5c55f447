package hotline.console.help;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Parses the subset of Markdown that the help pages use: headings, paragraphs, flat lists, tables
 * and pictures, with strong text, emphasis, code and links. The input is part of the program, and
 * {@code HelpPagesTest} fails if it contains other markup.
 */
public final class Markdown {
  private static final Pattern SPAN_PATTERN =
      Pattern.compile(
          "`(?<code>[^`]+)`|\\*\\*(?<strong>.+?)\\*\\*|\\*(?<emphasis>[^*]+)\\*"
              + "|\\[(?<label>[^]]+)]\\((?<target>[^)]+)\\)");

  private Markdown() {}

  /** The kinds of block. */
  public enum BlockKind {
    TITLE,
    HEADING,
    PARAGRAPH,
    STEPS,
    BULLETS,
    TABLE,
    /** A picture, whose only span is a link from its description to its file. */
    PICTURE
  }

  /** The kinds of text within a block. */
  public enum SpanKind {
    TEXT,
    STRONG,
    EMPHASIS,
    CODE,
    LINK
  }

  /** A run of text. Only a link has a target. */
  public record Span(SpanKind kind, String text, String target) {}

  /** A heading, a paragraph, an item of a list or a cell of a table. */
  public record Passage(List<Span> spans) {
    public String plainText() {
      return String.join("", spans.stream().map(Span::text).toList());
    }
  }

  /** A block. Only a list or a table has several rows, and only a table has several columns. */
  public record Block(BlockKind kind, List<List<Passage>> rows) {
    /** Returns the passage of a heading or a paragraph. */
    public Passage first() {
      return rows.getFirst().getFirst();
    }

    Stream<Span> spans() {
      return rows.stream().flatMap(List::stream).flatMap(passage -> passage.spans().stream());
    }
  }

  static List<Block> parse(String text) {
    return Arrays.stream(text.strip().split("\n{2,}")).map(Markdown::parseBlock).toList();
  }

  private static Block parseBlock(String text) {
    if (text.startsWith("![")) {
      return parseLines(BlockKind.PICTURE, text, "!");
    }
    if (text.startsWith("|")) {
      return new Block(
          BlockKind.TABLE,
          text.lines().filter(line -> !line.matches("[|-]+")).map(Markdown::parseRow).toList());
    }
    if (text.startsWith("#")) {
      return parseLines(text.startsWith("# ") ? BlockKind.TITLE : BlockKind.HEADING, text, "##? ");
    }
    if (text.startsWith("1. ")) {
      return parseLines(BlockKind.STEPS, text, "\\d+\\. ");
    }
    return text.startsWith("* ")
        ? parseLines(BlockKind.BULLETS, text, "\\* ")
        : parseLines(BlockKind.PARAGRAPH, text.replace('\n', ' '), "");
  }

  private static Block parseLines(BlockKind kind, String text, String marker) {
    return new Block(
        kind,
        text.lines()
            .map(line -> List.of(parseSpans(line.replaceFirst("^" + marker, ""))))
            .toList());
  }

  private static List<Passage> parseRow(String line) {
    return Arrays.stream(line.substring(1, line.lastIndexOf('|')).split("\\|", -1))
        .map(cell -> parseSpans(cell.strip()))
        .toList();
  }

  private static Passage parseSpans(String text) {
    List<Span> spans = new ArrayList<>();
    int end = 0;
    for (Matcher markup = SPAN_PATTERN.matcher(text); markup.find(); end = markup.end()) {
      spans.add(new Span(SpanKind.TEXT, text.substring(end, markup.start()), ""));
      spans.add(toSpan(markup));
    }
    spans.add(new Span(SpanKind.TEXT, text.substring(end), ""));
    return new Passage(spans.stream().filter(span -> !span.text().isEmpty()).toList());
  }

  private static Span toSpan(Matcher markup) {
    if (markup.group("code") != null) {
      return new Span(SpanKind.CODE, markup.group("code"), "");
    }
    if (markup.group("strong") != null) {
      return new Span(SpanKind.STRONG, markup.group("strong"), "");
    }
    return markup.group("emphasis") != null
        ? new Span(SpanKind.EMPHASIS, markup.group("emphasis"), "")
        : new Span(SpanKind.LINK, markup.group("label"), markup.group("target"));
  }
}
