package hotline.cli.health;

import hotline.api.alarm.CheckName;
import hotline.api.auth.Role;
import hotline.api.query.ConnectorApi.ConnectorState;
import hotline.api.query.ConnectorApi.ConnectorStatus;
import hotline.api.query.HealthApi.HealthCheck;
import hotline.node.account.Account;
import hotline.node.account.Accounts;
import hotline.node.config.AlertConfig;
import hotline.node.config.ConnectorsConfig;
import hotline.node.config.Disclosure;
import hotline.node.config.FeedConfig;
import hotline.node.config.NodeConfig;
import hotline.node.keys.KeyFiles;
import hotline.node.store.LastBackup;
import hotline.node.tls.BrowserAuthority;
import hotline.node.wiring.OptionalParts;
import hotline.record.statement.Mode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The checks of {@code hotline check --service}, which report what a node lacks before real flights
 * can depend on it. They only read the data folder.
 */
final class ServiceChecks {
  private static final Duration BACKUP_AGE_MAX = Duration.ofDays(7);

  private ServiceChecks() {}

  static HealthFinding checkAccounts(NodeConfig config) throws IOException {
    if (config.ssoError() != null || OptionalParts.findSsoFileError(config).isPresent()) {
      return HealthFinding.fail(
          "accounts", "Single sign-on cannot be started.", "Correct its settings.");
    }
    if (config.sso() != null) {
      return HealthFinding.passed("accounts", "Users sign in through the identity provider.");
    }
    List<Account> usable =
        Accounts.inDataFolder(config.data()).listAll().stream()
            .filter(account -> !account.disabled() && account.password() != null)
            .toList();
    return usable.stream().anyMatch(account -> account.role() == Role.SUPERVISOR)
        ? HealthFinding.passed("accounts", "Accounts that can sign in: " + usable.size() + ".")
        : HealthFinding.fail(
            "accounts",
            usable.isEmpty() ? "Nobody can sign in." : "No supervisor can sign in.",
            "Create an account for each person: docs/operations/accounts.md.");
  }

  static HealthFinding checkHttps(NodeConfig config) {
    String advice = "See docs/operations/proxy.md.";
    Optional<URI> url = config.publicUrl().filter(each -> each.getScheme().equals("https"));
    boolean hasProxy = url.isPresent() && !config.tls().pages();
    if (!hasProxy && NodeConfig.isLoopback(config.host())) {
      return HealthFinding.warn("https", "Only this machine can open the pages.", advice);
    }
    if (!hasProxy && config.site().certificate() == null && !config.site().hasProxies()) {
      return HealthFinding.fail(
          "https",
          "Browsers must either ignore a warning or trust the party's authority for every website.",
          advice);
    }
    String detail = "The pages are served " + url.map(each -> "at " + each).orElse("with HTTPS");
    return HealthFinding.passed(
        "https",
        BrowserAuthority.of(config).isPresent()
            ? detail + " to browsers that have imported " + BrowserAuthority.PUBLIC_FILE + "."
            : detail + ".");
  }

  static HealthFinding checkRootKey(Path data) throws IOException {
    return new KeyFiles(data.resolve("keys")).hasRootKey()
        ? HealthFinding.fail(
            "root-key",
            "The root key is on this machine.",
            "When the first terms are in force, move it to a safe: hotline key away --to FILE")
        : HealthFinding.passed("root-key", "The root key is not in the data folder.");
  }

  static HealthFinding checkBackup(Path data, Instant now) {
    String advice = "Schedule an encrypted backup: docs/operations/backup.md.";
    LastBackup last = LastBackup.read(data).orElse(null);
    if (last == null) {
      return HealthFinding.fail("backup", "No backup has been made.", advice);
    }
    String detail = "The last backup was made at " + last.time();
    if (last.time().plus(BACKUP_AGE_MAX).isBefore(now)) {
      return HealthFinding.fail(
          "backup", detail + ", more than " + BACKUP_AGE_MAX.toDays() + " days ago.", advice);
    }
    return last.encrypted()
        ? HealthFinding.passed("backup", detail + ".")
        : HealthFinding.warn("backup", detail + ", and is not encrypted.", advice);
  }

  static HealthFinding checkPager(NodeConfig config) {
    ConnectorsConfig connectors = config.connectors();
    if (!connectors.pagesAlarms()) {
      return HealthFinding.fail(
          "pager",
          "An alarm that nobody acknowledges is reported to nobody.",
          "Configure a pager: docs/operations/paging.md.");
    }
    return connectors.sendsHeartbeat()
        ? HealthFinding.passed(
            "pager", "Pagers: " + String.join(", ", connectors.pagerNames()) + ".")
        : HealthFinding.fail(
            "pager",
            "No pager sends a heartbeat, so nobody is paged if the node dies.",
            "Configure one: docs/operations/paging.md#heartbeat.");
  }

  /** Checks the configured pagers, and that a node could start them. */
  static HealthFinding checkPagerOfStoppedNode(NodeConfig config) {
    return config
        .connectors()
        .findInvalidPager(config.data())
        .map(name ->
            HealthFinding.fail(
                "pager", "The pager " + name + " cannot be started.", "Correct its settings."))
        .orElseGet(() -> checkPager(config));
  }

  /** Checks the configured pagers against the state that the running node reports for them. */
  static HealthFinding checkPager(NodeConfig config, List<ConnectorStatus> connectors) {
    HealthFinding result = checkPager(config);
    for (String name : config.connectors().pagerNames()) {
      ConnectorStatus status =
          connectors.stream().filter(each -> each.name().equals(name)).findAny().orElse(null);
      String test = "hotline connector test " + name;
      if (status == null) {
        return HealthFinding.fail(
            "pager", "The node is not running the pager " + name + ".", "Reload the node.");
      }
      if (status.state() == ConnectorState.FAILING) {
        return HealthFinding.fail(
            "pager",
            "The pager " + name + " is failing: " + status.problem(),
            "Correct this, and run: " + test);
      }
      if (status.state() != ConnectorState.WORKING
          && result.result() != HealthFinding.Result.FAIL) {
        result =
            HealthFinding.warn(
                "pager",
                "The pager " + name + " has not reached its receiver yet.",
                "Run: " + test);
      }
    }
    return result;
  }

  /** Checks the settings of the feeds. A line may work without one, so that is only a note. */
  static HealthFinding checkFeeds(NodeConfig config, boolean isFeedWaived) {
    List<FeedConfig> feeds = config.traffic().feeds();
    String none = "No feed is configured, so this node warns of no aircraft in flight.";
    if (feeds.isEmpty()) {
      String advice = "Add one (docs/operations/traffic-feeds.md), or confirm with --without-feed.";
      return HealthFinding.passed(
          "feed",
          isFeedWaived ? none + " Your party has chosen this." : "Note: " + none + " " + advice);
    }
    for (FeedConfig feed : feeds) {
      String subject = "The feed " + feed.name();
      if (feed.error() != null) {
        return HealthFinding.fail("feed", subject + " is invalid.", "Correct its settings.");
      }
      if (feed.kind().isRecorded()) {
        return HealthFinding.warn("feed", subject + " is a recording.", "Use only live feeds.");
      }
      if (!feed.start()) {
        return HealthFinding.warn(
            "feed", subject + " does not start with the node.", "Remove start = false.");
      }
    }
    return HealthFinding.passed(
        "feed", "Feeds: " + String.join(", ", feeds.stream().map(FeedConfig::name).toList()) + ".");
  }

  /** Checks the configured feeds against the health checks of the running node. */
  static HealthFinding checkFeeds(NodeConfig config, List<HealthCheck> checks) {
    HealthFinding result = checkFeeds(config, false);
    for (FeedConfig feed : config.traffic().feeds()) {
      boolean isWorking =
          checks.stream()
              .anyMatch(each ->
                  each.name() == CheckName.FEED
                      && each.subject().equals(feed.name())
                      && each.passed());
      if (!isWorking && result.result() == HealthFinding.Result.FINE) {
        result =
            HealthFinding.warn(
                "feed",
                "The feed " + feed.name() + " is not delivering aircraft.",
                "Run: hotline feed list");
      }
    }
    return result;
  }

  static HealthFinding describeAircraft(NodeConfig config) {
    return HealthFinding.passed(
        "aircraft",
        "An aircraft is yours only if a flight or [aircraft] ours names it. That list has %d."
            .formatted(config.traffic().conformance().ours().size()));
  }

  static HealthFinding describeDisclosure(NodeConfig config) {
    return HealthFinding.passed(
        "disclosure",
        config.disclosure() == Disclosure.BROAD
            ? "New flights are broad: other parties learn only blocks around them."
            : "New flights are exact, so other parties can ask for their routes. To declare only"
                + " blocks, set disclosure = \"broad\".");
  }

  static HealthFinding describeSound(NodeConfig config) {
    return HealthFinding.passed(
        "sound",
        config.traffic().alerts().sound() == AlertConfig.SoundChoice.ALL
            ? "Every traffic alert sounds."
            : "Only threats sound. If no controller separates your aircraft, set sound = \"all\".");
  }

  static HealthFinding checkMode(NodeConfig config) {
    String detail = "The mode is " + config.mode().name().toLowerCase(Locale.ROOT) + ".";
    return config.mode() == Mode.LIVE
        ? HealthFinding.passed("mode", detail)
        : HealthFinding.fail("mode", detail, "See docs/reference/rules.md#live-exercise-and-test.");
  }

  /** Turns the warning about a missing time service into a failure. */
  static HealthFinding requireSynchronised(HealthFinding clock) {
    return clock.result() == HealthFinding.Result.FINE
        ? clock
        : HealthFinding.fail(clock.check(), clock.detail(), clock.advice());
  }
}
