package hotline.cli.backup;

import hotline.node.account.Account;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides which accounts of a backup remain valid, because some may have been disabled since. */
@FunctionalInterface
interface AccountReview {
  /** The review of a script that does not answer. */
  AccountReview UNDECIDED = _ -> Optional.empty();

  /** How often the question is asked before the accounts are left unconfirmed. */
  int ATTEMPTS_MAX = 5;

  /** Returns the names of the accounts that remain valid, or empty to decide later. */
  Optional<Set<String>> chooseValid(List<Account> accounts) throws IOException;

  /** Returns the review whose answer has been given in advance. */
  static AccountReview answering(String answer) {
    return accounts -> {
      try {
        return parse(answer, accounts);
      } catch (IllegalArgumentException e) {
        throw new IOException(e.getMessage() + " Nothing was restored.", e);
      }
    };
  }

  /**
   * Returns the review that asks a person.
   *
   * @param terminal shows a prompt, and returns the answer or, at the end of the input, null
   */
  static AccountReview asking(Function<String, @Nullable String> terminal) {
    return accounts -> {
      List<Account> enabled = accounts.stream().filter(each -> !each.disabled()).toList();
      String introduction =
          enabled.stream()
              .map(each ->
                  "  %s (%s, %s)\n"
                      .formatted(each.name(), each.officer(), each.role().displayName()))
              .collect(
                  Collectors.joining(
                      "",
                      "The backup has these accounts, with the roles and passwords of that time:\n",
                      "Those that you do not name are disabled. Press Enter to decide later."));
      for (int attempt = 0; attempt < ATTEMPTS_MAX && !enabled.isEmpty(); attempt++) {
        String answer =
            terminal.apply(introduction + "\nWhich remain valid (names, all or none)? ");
        try {
          return parse(answer == null ? "" : answer, accounts);
        } catch (IllegalArgumentException e) {
          introduction = e.getMessage();
        }
      }
      return Optional.empty();
    };
  }

  /** Reads an answer. An account that is called "all" or "none" takes precedence over the word. */
  private static Optional<Set<String>> parse(String answer, List<Account> accounts) {
    List<String> known = accounts.stream().map(Account::name).toList();
    Set<String> names =
        Stream.of(answer.toLowerCase(Locale.ROOT).split("[,\\s]+"))
            .filter(each -> !each.isEmpty())
            .collect(Collectors.toSet());
    if (names.isEmpty()) {
      return Optional.empty();
    } else if (known.containsAll(names)) {
      return Optional.of(names);
    } else if (names.equals(Set.of("all"))) {
      return Optional.of(Set.copyOf(known));
    } else if (names.equals(Set.of("none"))) {
      return Optional.of(Set.of());
    }
    throw new IllegalArgumentException(
        "The backup has no account %s. Its accounts are: %s."
            .formatted(
                names.stream()
                    .filter(each -> !known.contains(each))
                    .sorted()
                    .findFirst()
                    .orElseThrow(),
                known.isEmpty() ? "none" : String.join(", ", known)));
  }
}
