package hotline.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.api.auth.Role;
import hotline.node.account.Account;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AccountReviewTest {
  private static final List<Account> ACCOUNTS =
      List.of(account("anna"), account("boris"), account("carl").asDisabledAt(Instant.EPOCH));

  private final List<String> prompts = new ArrayList<>();

  private static Account account(String name) {
    return new Account(name, name, Role.OFFICER, null, null);
  }

  private Optional<Set<String>> type(List<Account> accounts, String... lines) throws IOException {
    Deque<String> answers = new ArrayDeque<>(List.of(lines));
    return AccountReview.asking(
            prompt -> {
              prompts.add(prompt);
              return answers.poll();
            })
        .chooseValid(accounts);
  }

  @Test
  void personIsShownTheEnabledAccountsAndAskedAgainAfterAMistake() throws IOException {
    assertThat(type(ACCOUNTS, "anna, borris", " Anna  boris,")).contains(Set.of("anna", "boris"));
    assertThat(prompts.getFirst()).contains("anna (anna, officer)", "boris").doesNotContain("carl");
    assertThat(prompts.getLast()).contains("has no account borris");
  }

  @Test
  void emptyAnswerAndEndOfInputDecideNothing() throws IOException {
    assertThat(type(ACCOUNTS, "")).isEmpty();
    assertThat(type(ACCOUNTS)).isEmpty();
  }

  @Test
  void nobodyIsAskedWithoutAccounts() throws IOException {
    assertThat(type(List.of(), "all")).isEmpty();
    assertThat(prompts).isEmpty();
  }

  @Test
  void wordsStandForAllOrNoAccountsUnlessOneHasThatName() throws IOException {
    assertThat(type(ACCOUNTS, "all").orElseThrow()).contains("anna", "boris");
    assertThat(type(ACCOUNTS, "none")).contains(Set.of());
    assertThat(type(List.of(account("all"), account("anna")), "all")).contains(Set.of("all"));
  }

  @Test
  void scriptThatNamesAnUnknownAccountIsRefused() {
    assertThatThrownBy(() -> AccountReview.answering("anna,dora").chooseValid(ACCOUNTS))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("no account dora");
  }
}
