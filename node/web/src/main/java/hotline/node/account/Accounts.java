package hotline.node.account;

import hotline.node.keys.OwnerOnlyJsonFile;
import hotline.node.store.FileCache;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Stores a node's user accounts in the {@code officers} subfolder of its data folder. Only the
 * owner of that subfolder can access it. Accounts are changed on the node's own machine, and may be
 * changed while the node runs.
 *
 * <p>This class is thread-safe. A file lock serialises account changes between processes.
 */
public final class Accounts {
  /** The maximum number of accounts on a node. */
  public static final int ACCOUNT_COUNT_MAX = 1_000;

  /** How many recently used one-time codes are remembered for each account. */
  private static final int REMEMBERED_USED_CODES_MAX = 32;

  private static final String ACCOUNTS_FOLDER_NAME = "officers";
  private static final String ACCOUNTS_FILE_NAME = "accounts.json";

  private final Path folder;
  private final OwnerOnlyJsonFile<AccountsFileContent> accountsFile;
  private final OwnerOnlyJsonFile<UsedCodes> usedCodesFile;
  private final FileCache<List<Account>> cache;

  /** The JSON content of the accounts file. */
  private record AccountsFileContent(List<Account> accounts) {
    AccountsFileContent {
      accounts = List.copyOf(accounts);
    }
  }

  /**
   * The one-time codes that each account has already used. A code is identified by its 30-second
   * time step, and the steps are listed by account name in order of use.
   */
  private record UsedCodes(Map<String, List<Long>> steps) {
    UsedCodes {
      steps = Map.copyOf(steps);
    }
  }

  private Accounts(Path folder) {
    this.folder = folder;
    this.accountsFile =
        new OwnerOnlyJsonFile<>(
            folder.resolve(ACCOUNTS_FILE_NAME),
            AccountsFileContent.class,
            "Restore it from a backup.");
    this.usedCodesFile =
        new OwnerOnlyJsonFile<>(
            folder.resolve("used-codes.json"),
            UsedCodes.class,
            "Delete it once 30 seconds have passed since the last sign-in.");
    this.cache = new FileCache<>(folder.resolve(ACCOUNTS_FILE_NAME), this::readAccounts);
  }

  /** Returns the account store of a data folder. The folder need not contain any accounts. */
  public static Accounts inDataFolder(Path dataFolder) {
    return new Accounts(dataFolder.resolve(ACCOUNTS_FOLDER_NAME));
  }

  /** Returns the folder that holds the account files. */
  Path folder() {
    return folder;
  }

  /**
   * Returns whether signing in is required, which is the case if an account exists or the accounts
   * file is unreadable.
   */
  public boolean requiresSignIn() {
    try {
      return !listAll().isEmpty();
    } catch (IOException e) {
      return true;
    }
  }

  /**
   * Returns all accounts, sorted by name. This method takes no lock, because every request calls
   * it, and a STOP must not wait while a sign-in writes to the disk.
   *
   * @throws IOException if the file cannot be read; the message explains how to repair it
   */
  public List<Account> listAll() throws IOException {
    return cache.get();
  }

  private List<Account> readAccounts() throws IOException {
    return accountsFile.read().map(AccountsFileContent::accounts).orElse(List.of());
  }

  /** Returns the account with this name, or empty if there is none or the file cannot be read. */
  public Optional<Account> find(String name) {
    try {
      return listAll().stream().filter(each -> each.name().equals(name)).findFirst();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * Adds an account.
   *
   * @throws IllegalArgumentException if the sign-in name or officer name is taken, or the node
   *     already has {@link #ACCOUNT_COUNT_MAX} accounts
   */
  public void add(Account account) throws IOException {
    updateAccountsUnderLock(existingAccounts -> {
      if (existingAccounts.size() >= ACCOUNT_COUNT_MAX) {
        throw new IllegalArgumentException(
            "A node has at most " + ACCOUNT_COUNT_MAX + " accounts.");
      }
      if (existingAccounts.stream()
          .anyMatch(each ->
              each.name().equals(account.name()) || each.officer().equals(account.officer()))) {
        throw new IllegalArgumentException(
            "An account with that sign-in name or officer name already exists.");
      }
      List<Account> updated = new ArrayList<>(existingAccounts);
      updated.add(account);
      updated.sort(java.util.Comparator.comparing(Account::name));
      return updated;
    });
  }

  /**
   * Updates one account.
   *
   * @throws IllegalArgumentException if there is no account with this name
   */
  public void updateAccount(String name, UnaryOperator<Account> update) throws IOException {
    updateAccountsUnderLock(existingAccounts -> {
      if (existingAccounts.stream().noneMatch(each -> each.name().equals(name))) {
        throw new IllegalArgumentException("There is no account " + name + ".");
      }
      return existingAccounts.stream()
          .map(each -> each.name().equals(name) ? update.apply(each) : each)
          .toList();
    });
  }

  /** Applies a change to every account, in one atomic write. */
  public void updateAll(UnaryOperator<Account> update) throws IOException {
    updateAccountsUnderLock(existingAccounts -> existingAccounts.stream().map(update).toList());
  }

  private synchronized void updateAccountsUnderLock(UnaryOperator<List<Account>> update)
      throws IOException {
    AccountFolderLock.runLocked(
        folder, () -> accountsFile.write(new AccountsFileContent(update.apply(readAccounts()))));
    cache.invalidate();
  }

  /**
   * Checks a one-time code and marks it as used.
   *
   * @return true if the code is valid and unused, or if the account requires no code
   * @throws IOException if the file of used codes cannot be read or written
   */
  synchronized boolean consumeOneTimeCode(Account account, String code, java.time.Instant now)
      throws IOException {
    String secret = account.totp();
    if (secret == null) {
      return true;
    }
    Map<String, List<Long>> steps =
        new TreeMap<>(usedCodesFile.read().map(UsedCodes::steps).orElse(Map.of()));
    List<Long> usedSteps = new ArrayList<>(steps.getOrDefault(account.name(), List.of()));
    OptionalLong step = OneTimeCode.findMatchingTimeStep(secret, code, now, usedSteps);
    if (step.isEmpty()) {
      return false;
    }
    usedSteps.add(step.getAsLong());
    steps.put(
        account.name(),
        usedSteps.subList(
            Math.max(0, usedSteps.size() - REMEMBERED_USED_CODES_MAX), usedSteps.size()));
    usedCodesFile.write(new UsedCodes(steps));
    return true;
  }
}
