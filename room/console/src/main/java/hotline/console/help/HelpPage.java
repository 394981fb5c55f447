package hotline.console.help;

import hotline.console.page.Assets;
import hotline.console.page.PageContext;
import hotline.console.page.RouteResult;
import hotline.console.page.Template;
import hotline.console.page.Texts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.node.Heading;
import org.commonmark.node.Image;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.text.TextContentRenderer;
import org.jspecify.annotations.Nullable;

/**
 * One page of the manual in one language. A translation has the same blocks as the English text,
 * and uses its anchors.
 *
 * @param name the name of the page's file in the manual, without its extension
 * @param language the code of the text's language, which is English if there is no translation
 */
public record HelpPage(String name, String language, Node document) {
  static final String GUIDE = "officer";
  static final String CARD = "card";
  static final String ENGLISH = "en";

  private static final Map<String, String> PATHS_BY_FILE =
      Map.of(GUIDE + ".md", "/help", CARD + ".md", "/help/card");

  /** The parsed resources, by name. There is at most one for each page and language of the node. */
  private static final Map<String, Optional<Node>> PARSED = new ConcurrentHashMap<>();

  public static RouteResult.Page renderGuide(PageContext page, Assets assets) {
    return new RouteResult.Page(
        page.text("help.guide"), "/help", render("help/guide", GUIDE, page, assets));
  }

  public static RouteResult.Page renderCard(PageContext page, Assets assets) {
    return new RouteResult.Page(
            page.text("help.card"), "/help", render("help/card", CARD, page, assets))
        .withFrameSettings(frame -> frame.withPrintLayout());
  }

  private static Template render(String template, String name, PageContext page, Assets assets) {
    HelpPage help = load(name, Texts.language().code());
    return new Template(template, Map.of("page", page, "assets", assets, "help", help));
  }

  static HelpPage load(String name, String language) {
    return readDocument(name, language)
        .map(document -> new HelpPage(name, language, document))
        .orElseGet(() -> new HelpPage(name, ENGLISH, readDocument(name, ENGLISH).orElseThrow()));
  }

  private static Optional<Node> readDocument(String name, String language) {
    return PARSED.computeIfAbsent(name + "." + language + ".md", HelpPage::parseResource);
  }

  private static Optional<Node> parseResource(String file) {
    try (InputStream in = HelpPage.class.getResourceAsStream(file)) {
      return in == null
          ? Optional.empty()
          : Optional.of(parse(new String(in.readAllBytes(), StandardCharsets.UTF_8)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Node parse(String markdown) {
    return Parser.builder().extensions(List.of(TablesExtension.create())).build().parse(markdown);
  }

  public static List<Node> childrenOf(Node parent) {
    return Stream.iterate(parent.getFirstChild(), Objects::nonNull, Node::getNext).toList();
  }

  /** Returns the text of a node without its markup. */
  public static String plainTextOf(Node node) {
    return TextContentRenderer.builder().build().render(node).strip();
  }

  public boolean isTranslation() {
    return !language.equals(ENGLISH);
  }

  /** Returns whether the text is in English although the visitor has chosen another language. */
  public boolean lacksTranslation() {
    return !language.equals(Texts.language().code());
  }

  public String direction() {
    return lacksTranslation() ? "ltr" : Texts.language().direction();
  }

  /** Returns the headings below the title. */
  public List<Node> headings() {
    return childrenOf(document).stream()
        .filter(node -> node instanceof Heading heading && heading.getLevel() > 1)
        .toList();
  }

  /** Returns the anchor that the manual gives to the English form of this heading. */
  public String anchorOf(Node heading) {
    String english = plainTextOf(load(name, ENGLISH).headings().get(headings().indexOf(heading)));
    return english.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9 -]", "").replace(' ', '-');
  }

  /** Returns the name of the asset that a picture shows. */
  public static String assetOf(Image picture) {
    return picture.getDestination().replace("../images/", "help/");
  }

  /** Returns the address of a link's target, or null if the console does not serve that page. */
  public static @Nullable String addressOf(String target) {
    String file = target.split("#", -1)[0];
    String path = file.isEmpty() ? "" : PATHS_BY_FILE.get(file);
    return path == null ? null : path + target.substring(file.length());
  }
}
