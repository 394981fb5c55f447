package hotline.console.help;

import hotline.console.help.Markdown.Block;
import hotline.console.help.Markdown.BlockKind;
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
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * One page of the manual in one language. A translation has the same blocks as the English text,
 * and uses its anchors.
 *
 * @param name the name of the page's file in the manual, without its extension
 * @param language the code of the text's language, which is English if there is no translation
 */
public record HelpPage(String name, String language, List<Block> blocks) {
  static final String GUIDE = "officer";
  static final String CARD = "card";
  static final String ENGLISH = "en";

  private static final Map<String, String> PATHS_BY_FILE =
      Map.of(GUIDE + ".md", "/help", CARD + ".md", "/help/card");

  /** The parsed resources, by name. There is at most one for each page and language of the node. */
  private static final Map<String, Optional<List<Block>>> PARSED = new ConcurrentHashMap<>();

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
    return readBlocks(name, language)
        .map(blocks -> new HelpPage(name, language, blocks))
        .orElseGet(() -> new HelpPage(name, ENGLISH, readBlocks(name, ENGLISH).orElseThrow()));
  }

  private static Optional<List<Block>> readBlocks(String name, String language) {
    return PARSED.computeIfAbsent(name + "." + language + ".md", HelpPage::parseResource);
  }

  private static Optional<List<Block>> parseResource(String file) {
    try (InputStream in = HelpPage.class.getResourceAsStream(file)) {
      return in == null
          ? Optional.empty()
          : Optional.of(Markdown.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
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

  public List<Block> headings() {
    return blocks.stream().filter(block -> block.kind() == BlockKind.HEADING).toList();
  }

  /** Returns the anchor that the manual gives to the English form of this heading. */
  public String anchorOf(Block heading) {
    String english =
        load(name, ENGLISH).headings().get(headings().indexOf(heading)).first().plainText();
    return english.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9 -]", "").replace(' ', '-');
  }

  /** Returns the name of the asset that a picture shows. */
  public static String assetOf(Block picture) {
    return picture.first().spans().getFirst().target().replace("../images/", "help/");
  }

  /** Returns the address of a link's target, or null if the console does not serve that page. */
  public static @Nullable String addressOf(String target) {
    String file = target.split("#", -1)[0];
    String path = file.isEmpty() ? "" : PATHS_BY_FILE.get(file);
    return path == null ? null : path + target.substring(file.length());
  }
}
