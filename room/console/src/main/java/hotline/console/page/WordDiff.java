package hotline.console.page;

import static hotline.console.page.Html.text;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A word-by-word comparison of two versions of a clause, based on their longest common subsequence.
 * Removed words are marked in {@code before}, and added words in {@code after}.
 */
public record WordDiff(Html before, Html after) {
  /** If either text has more words than this, both are marked in full. */
  private static final int WORDS_MAX = 400;

  public static WordDiff of(String before, String after) {
    List<String> old = splitWords(before);
    List<String> updated = splitWords(after);
    if (old.isEmpty()
        || updated.isEmpty()
        || old.size() > WORDS_MAX
        || updated.size() > WORDS_MAX) {
      return new WordDiff(markChange(false, before), markChange(true, after));
    }
    int[][] commonLengths = new int[old.size() + 1][updated.size() + 1];
    for (int i = old.size() - 1; i >= 0; i--) {
      for (int j = updated.size() - 1; j >= 0; j--) {
        commonLengths[i][j] =
            isSameWord(old.get(i), updated.get(j))
                ? commonLengths[i + 1][j + 1] + 1
                : Math.max(commonLengths[i + 1][j], commonLengths[i][j + 1]);
      }
    }
    SideBuilder removedSide = new SideBuilder(false);
    SideBuilder addedSide = new SideBuilder(true);
    int i = 0;
    int j = 0;
    while (i < old.size() || j < updated.size()) {
      if (i < old.size() && j < updated.size() && isSameWord(old.get(i), updated.get(j))) {
        removedSide.add(old.get(i++), false);
        addedSide.add(updated.get(j++), false);
      } else if (j == updated.size()
          || (i < old.size() && commonLengths[i + 1][j] >= commonLengths[i][j + 1])) {
        removedSide.add(old.get(i++), true);
      } else {
        addedSide.add(updated.get(j++), true);
      }
    }
    return new WordDiff(removedSide.toHtml(), addedSide.toHtml());
  }

  private static Html markChange(boolean added, String words) {
    return new Template("inline/change", Map.of("added", added, "text", text(words)));
  }

  /**
   * Compares two words, ignoring a trailing comma, so that extending a list does not mark its last
   * item as changed.
   */
  private static boolean isSameWord(String one, String other) {
    return stripTrailingComma(one).equals(stripTrailingComma(other));
  }

  private static String stripTrailingComma(String word) {
    return word.endsWith(",") ? word.substring(0, word.length() - 1) : word;
  }

  private static List<String> splitWords(String text) {
    List<String> words = new ArrayList<>(List.of(text.strip().split("\\s+", -1)));
    words.removeIf(String::isEmpty);
    return words;
  }

  /** Builds one side of the comparison, merging consecutive changed words into one mark. */
  private static final class SideBuilder {
    private final boolean added;
    private final List<Html> pieces = new ArrayList<>();
    private final StringBuilder currentRun = new StringBuilder();
    private boolean currentRunChanged;

    SideBuilder(boolean added) {
      this.added = added;
    }

    void add(String word, boolean differs) {
      if (differs != currentRunChanged) {
        flushRun();
        currentRunChanged = differs;
      }
      currentRun.append(currentRun.isEmpty() ? "" : " ").append(word);
    }

    private void flushRun() {
      if (!currentRun.isEmpty()) {
        pieces.add(
            currentRunChanged
                ? markChange(added, currentRun.toString())
                : text(currentRun.toString()));
        pieces.add(text(" "));
        currentRun.setLength(0);
      }
    }

    Html toHtml() {
      flushRun();
      return Html.concat(pieces);
    }
  }
}
