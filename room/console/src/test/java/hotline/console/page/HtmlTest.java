package hotline.console.page;

import static org.assertj.core.api.Assertions.assertThat;

import hotline.testkit.Chance;
import hotline.testkit.GateTest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that text never becomes markup, and that misleading characters are made visible. */
class HtmlTest {
  private static final Set<Integer> INVISIBLE_TYPES =
      Set.of((int) Character.CONTROL, (int) Character.SURROGATE, (int) Character.PRIVATE_USE);

  private static String renderMarkup(Html html) {
    StringBuilder out = new StringBuilder();
    html.appendTo(out);
    return out.toString();
  }

  @Test
  void textIsEscapedEverywhere() {
    String untrusted = "<script>alert('\"&\")</script>";
    String escaped = "&lt;script&gt;alert(&#39;&quot;&amp;&quot;)&lt;/script&gt;";
    assertThat(renderMarkup(asAttributeAndContent(untrusted)))
        .isEqualTo("<bdi dir=\"" + escaped + "\">" + escaped + "</bdi>");
    assertThat(asAttributeAndContent(untrusted).toPlainText()).isEqualTo(untrusted);
  }

  /** Renders the text both as an attribute and as element content. */
  private static Html asAttributeAndContent(String text) {
    return new Template("inline/isolated", Map.of("dir", text, "text", Html.text(text)));
  }

  @Test
  void bidiAndInvisibleCharactersAreShownAsCodePoints() {
    assertThat(renderMarkup(Html.text("a\u202eb\u2066c\u200bd\u0000e\ufefff\ud800g\u0085h\r")))
        .isEqualTo("a⟦U+202E⟧b⟦U+2066⟧c⟦U+200B⟧d⟦U+0000⟧e⟦U+FEFF⟧f⟦U+D800⟧g⟦U+0085⟧h⟦U+000D⟧");
    assertThat(renderMarkup(Html.text("می\u200cخواهم Привет 😀\n")))
        .isEqualTo("می\u200cخواهم Привет 😀\n");
  }

  @GateTest
  @Test
  void everyCodePointIsEscapedOrMadeVisible() {
    // Tests every code point in the assigned planes, and a sample of the unassigned ones.
    for (int c = 0; c <= Character.MAX_CODE_POINT; c += c < 0x32000 || c >> 16 == 14 ? 1 : 251) {
      String shown = renderMarkup(Html.text(new String(new int[] {c}, 0, 1)));
      assertThat(shown.chars().anyMatch(x -> x == '<' || x == '>' || x == '"' || x == '\''))
          .isFalse();
      boolean hidden = INVISIBLE_TYPES.contains(Character.getType(c)) && c != '\n' && c != '\t';
      if (hidden) {
        assertThat(shown).startsWith("⟦U+");
      }
    }
  }

  @Test
  void randomTextNeverAddsElementsOrAttributes() {
    List<String> pieces =
        List.of("<b>", "</div>", "\"", "'", " onclick=x ", "&#60;", "]]>", "<!--", "\u202e");
    Chance.seeds()
        .forEach(seed -> {
          Chance chance = Chance.of(seed);
          StringBuilder text = new StringBuilder();
          for (long i = chance.between(1, 20); i > 0; i--) {
            text.append(chance.pick(pieces));
          }
          String page = renderMarkup(asAttributeAndContent(text.toString()));
          assertThat(page.chars().filter(c -> c == '<').count()).isEqualTo(2);
          assertThat(page.chars().filter(c -> c == '"').count()).isEqualTo(2);
        });
  }

  @Test
  void nameThatEndsWithAFullStopGetsNoSecondOne() {
    assertThat(Texts.text("desk.as", "Boris M.").toPlainText()).endsWith(" as Boris M.");
    assertThat(Texts.text("desk.as", Format.userText("Boris M.")).toPlainText())
        .endsWith(" as Boris M.");
    assertThat(Texts.text("desk.as", "Boris").toPlainText()).endsWith(" as Boris.");
  }
}
