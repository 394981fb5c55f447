package hotline.cli.founding;

import hotline.cli.founding.PageAccess.Route;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.base.TextFiles;
import hotline.node.config.NodeConfigFile;
import hotline.node.site.SiteConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * The options of {@code hotline setup} that give officers access to the pages. Without them, and
 * without a terminal on which to ask, the settings stay as they are and no account is created.
 */
final class PageOptions {
  @Option(
      names = "--pages",
      paramLabel = "HOW",
      description =
          "How officers reach the pages: network (with HTTPS), proxy or local (the default). The"
              + " first two require an account.")
  private @Nullable String route;

  @Option(
      names = "--public-url",
      paramLabel = "URL",
      description = "The URL that officers type (default for network: that of --address).")
  private @Nullable String url;

  @Option(
      names = "--certificate",
      paramLabel = "FILE",
      description =
          "Your organisation's certificate for --pages network (default: one from a new"
              + " authority, which browsers must import).")
  private @Nullable Path certificate;

  @Option(
      names = "--certificate-key",
      paramLabel = "FILE",
      description = "The private key of that certificate.")
  private @Nullable Path certificateKey;

  @Option(
      names = "--account",
      paramLabel = "NAME",
      description = "Create a supervisor's account with this user name, unless it exists.")
  private @Nullable String accountName;

  @Option(
      names = "--account-officer",
      paramLabel = "TEXT",
      description = "The supervisor's name as it appears on the line (default: the user name).")
  private @Nullable String officer;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description = "A file whose first line is the password of that account.")
  private @Nullable Path passwordFile;

  /** The settings, and the account that is to be created, if any. */
  record Choice(NodeConfigFile settings, @Nullable Account account) {}

  boolean isAnyGiven() {
    return Stream.of(route, url, certificate, certificateKey, accountName, officer, passwordFile)
        .anyMatch(Objects::nonNull);
  }

  /**
   * Applies the options, and asks for what they leave open if {@code mayAsk} is true. Nothing is
   * stored.
   *
   * @throws IllegalArgumentException if the options are invalid; the message says what to do
   */
  Choice choose(Dialog dialog, Path data, NodeConfigFile settings, boolean mayAsk)
      throws IOException {
    requireConsistent();
    if (route == null && !mayAsk) {
      return new Choice(settings, readAccount(dialog, data));
    }
    NodeConfigFile chosen =
        route == null
            ? new PageQuestions(dialog, data, settings)
                .ask(NodeConfigFile.readFrom(data).values().has("party"))
            : readAccess(Route.parse(route)).applyAndValidate(settings, data);
    Account account = readAccount(dialog, data);
    var config = chosen.toNodeConfig(data);
    if (account == null
        && Route.of(config) != Route.LOCAL
        && config.sso() == null
        && !Accounts.inDataFolder(data).requiresSignIn()) {
      if (!mayAsk) {
        throw new IllegalArgumentException(
            "Officers who connect from other machines must sign in. Give --account NAME and"
                + " --password-file FILE.");
      }
      account = FirstAccount.ask(dialog, data);
    }
    return new Choice(chosen, account);
  }

  private void requireConsistent() {
    Route given = route == null ? Route.LOCAL : Route.parse(route);
    require(given != Route.LOCAL || url == null, "--public-url needs --pages network or proxy.");
    require(given != Route.PROXY || url != null, "--pages proxy needs --public-url URL.");
    require(given == Route.NETWORK || certificate == null, "--certificate needs --pages network.");
    require(
        (certificate == null) == (certificateKey == null),
        "Give --certificate and --certificate-key together.");
    require(
        accountName != null || (officer == null && passwordFile == null),
        "--account-officer and --password-file need --account NAME.");
  }

  private static void require(boolean condition, String message) {
    if (!condition) {
      throw new IllegalArgumentException(message);
    }
  }

  private PageAccess readAccess(Route given) {
    return new PageAccess(
        given,
        url,
        certificate == null || certificateKey == null
            ? null
            : new SiteConfig.CertificateFiles(certificate, certificateKey));
  }

  private @Nullable Account readAccount(Dialog dialog, Path data) throws IOException {
    if (accountName == null || Accounts.inDataFolder(data).find(accountName).isPresent()) {
      return null;
    }
    Account account =
        FirstAccount.withoutPassword(accountName, Objects.requireNonNullElse(officer, accountName));
    if (passwordFile != null) {
      return FirstAccount.withPassword(data, account, TextFiles.readFirstLine(passwordFile));
    }
    require(
        dialog.isOnTerminal(),
        "There is no terminal on which to type a password: give --password-file FILE.");
    return FirstAccount.askForPassword(dialog, data, account);
  }
}
