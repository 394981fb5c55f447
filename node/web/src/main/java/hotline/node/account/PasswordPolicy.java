package hotline.node.account;

import hotline.api.auth.Role;
import hotline.text.Sentence;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Recognises new passwords that are easy to guess. It does not require particular classes of
 * character, and is never applied to an existing password.
 *
 * <p>A password is weak if it is listed in the file {@value #BLOCKLIST_FILE_NAME} of the data
 * folder, or if little remains of it after removing the user's names, common words such as {@code
 * hotline} and {@code admin}, and runs such as {@code 123456}, {@code qwerty} or {@code aaaa}.
 */
public final class PasswordPolicy {
  /** The optional file in the data folder that lists forbidden passwords, one on each line. */
  public static final String BLOCKLIST_FILE_NAME = "blocked-passwords.txt";

  private static final List<String> CONTEXT_WORDS = List.of("hotline", "password", "admin", "duty");
  private static final int CONTEXT_WORD_LENGTH_MIN = 3;
  private static final int DISTINCT_CHARACTERS_MIN = 5;
  private static final int RUN_LENGTH = 3;

  /** The sequences in which three consecutive characters, in either direction, form a run. */
  private static final String SEQUENCES =
      "01234567890 abcdefghijklmnopqrstuvwxyz qwertyuiop asdfghjkl zxcvbnm";

  private PasswordPolicy() {}

  /**
   * Returns the reason why the password must not be set for the account, or empty if it may be.
   *
   * @throws IOException if the list of forbidden passwords exists but cannot be read
   */
  public static Optional<Sentence> findWeakness(Path dataFolder, Account account, String password)
      throws IOException {
    if (password.length() < PasswordHash.PASSWORD_LENGTH_MIN
        || password.length() > PasswordHash.PASSWORD_LENGTH_MAX) {
      return Optional.of(
          Sentence.of(
              "password.length",
              PasswordHash.PASSWORD_LENGTH_MIN,
              PasswordHash.PASSWORD_LENGTH_MAX));
    }
    if (isBlocked(dataFolder, password)) {
      return Optional.of(Sentence.of("password.blocked"));
    }
    return isGuessable(account, normalise(password))
        ? Optional.of(Sentence.of("password.guessable"))
        : Optional.empty();
  }

  /** Returns whether the password is on the node's list of forbidden ones, ignoring case. */
  private static boolean isBlocked(Path dataFolder, String password) throws IOException {
    String folded = normalise(password);
    // Published lists contain malformed UTF-8, which this reader replaces instead of failing.
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(
                Files.newInputStream(dataFolder.resolve(BLOCKLIST_FILE_NAME)),
                StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (normalise(line).equals(folded)) {
          return true;
        }
      }
      return false;
    } catch (NoSuchFileException e) {
      return false;
    }
  }

  private static boolean isGuessable(Account account, String password) {
    String remainder = password.replaceAll("[\\s\\p{Punct}]", "");
    for (String word : contextWords(account)) {
      remainder = remainder.replace(word, "");
    }
    long punctuation =
        password.chars().filter(c -> !Character.isLetterOrDigit(c)).distinct().count();
    // One distinct punctuation character is not counted, because it usually just separates words.
    return withoutRuns(remainder).codePoints().distinct().count() + Math.max(0, punctuation - 1)
        < DISTINCT_CHARACTERS_MIN;
  }

  /** Returns the words that an attacker would try first, longest first. */
  private static List<String> contextWords(Account account) {
    return Stream.of(
            CONTEXT_WORDS.stream(),
            Arrays.stream(Role.values()).map(Role::displayName),
            Stream.of(account.name(), account.officer()))
        .flatMap(words -> words)
        .flatMap(text -> Arrays.stream(normalise(text).split("[^\\p{L}\\p{N}]+", -1)))
        .filter(word -> word.length() >= CONTEXT_WORD_LENGTH_MIN)
        .sorted(Comparator.comparingInt(String::length).reversed())
        .toList();
  }

  private static String withoutRuns(String text) {
    char[] remainder = text.toCharArray();
    for (int start = 0; start + RUN_LENGTH <= text.length(); start++) {
      String part = text.substring(start, start + RUN_LENGTH);
      if (SEQUENCES.contains(part) || SEQUENCES.contains(new StringBuilder(part).reverse())) {
        Arrays.fill(remainder, start, start + RUN_LENGTH, ' ');
      }
    }
    return new String(remainder).replace(" ", "");
  }

  private static String normalise(String text) {
    return Normalizer.normalize(text, Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
  }
}
