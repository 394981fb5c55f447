package hotline.cli.health;

import hotline.api.alarm.WarningKind;
import hotline.api.query.LineApi;
import hotline.api.view.TermsViews;
import hotline.api.view.Views;
import hotline.atlas.BaseMap;
import hotline.cli.setup.PartyFolder;
import hotline.line.party.Genesis;
import hotline.node.account.Accounts;
import hotline.node.account.RestoreMark;
import hotline.node.account.ScopedTokens;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.keys.LineFolder;
import hotline.node.record.keys.SavedKeys;
import hotline.node.site.ListenAddress;
import hotline.node.store.StoredFiles;
import hotline.node.tls.CertificateExpiry;
import hotline.node.wiring.OptionalParts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Runs the checks of {@code hotline check}, which the administration page also shows. A run can
 * take several seconds for each peer that does not answer.
 */
public final class CheckRunner {
  /** Provides the API of the node that runs on the data folder. */
  public interface NodeAccess {
    /** Runs queries on the node, and throws an exception if the node does not answer. */
    void query(Consumer<LineApi> queries);
  }

  private final NodeAccess node;
  private final boolean isRunning;
  private final boolean forService;
  private final boolean isFeedWaived;
  private final List<HealthFinding> findings = new ArrayList<>();

  /**
   * Tests whether a party is still a member of the line. The party files cannot show this, because
   * a departed party's file remains in the folder. If the node is stopped, every party counts as a
   * member.
   */
  private Predicate<String> isCurrentParty = _ -> true;

  /** The versions of the rules, which are known only if a running node reports them. */
  private Optional<TermsViews.Rules> rules = Optional.empty();

  private CheckRunner(
      NodeAccess node, boolean isRunning, boolean forService, boolean isFeedWaived) {
    this.node = node;
    this.isRunning = isRunning;
    this.forService = forService;
    this.isFeedWaived = isFeedWaived;
  }

  /** Checks an existing data folder, its node and its machine, and returns all findings. */
  public static List<HealthFinding> run(Path data, NodeAccess node) {
    return new CheckRunner(node, isRunning(data), false, false).runAll(data);
  }

  /**
   * Works like {@link #run}, and adds the {@link ServiceChecks}.
   *
   * @param isFeedWaived whether the party has chosen to work without a feed
   */
  static List<HealthFinding> runForService(Path data, NodeAccess node, boolean isFeedWaived) {
    return new CheckRunner(node, isRunning(data), true, isFeedWaived).runAll(data);
  }

  private static boolean isRunning(Path data) {
    // A node removes this file when it shuts down cleanly.
    return Files.exists(data.resolve("api.url"));
  }

  /** Works like {@link #run} for a node that is running in this process. */
  public static List<HealthFinding> runInsideNode(Path data, LineApi api) {
    return new CheckRunner(queries -> queries.accept(api), true, false, false).runAll(data);
  }

  private List<HealthFinding> runAll(Path data) {
    runCheck(
        "settings",
        "Correct this and run the check again, so that the node and its peers can be checked.",
        () -> checkLine(checkSettings(data)));
    runCheck(
        "rights",
        "Run this as the node's user. Restore missing files.",
        () -> findings.add(FolderChecks.checkPermissions(data)));
    runCheck(
        "tokens",
        "Until then, the node refuses all named tokens.",
        () ->
            FolderChecks.checkTokens(ScopedTokens.inDataFolder(data).listAll(), Instant.now())
                .ifPresent(findings::add));
    if (RestoreMark.of(Accounts.inDataFolder(data)).isPresent()) {
      findings.add(
          HealthFinding.fail(
              "restore",
              "Unconfirmed accounts, named tokens and map layers can use only the urgent messages.",
              "Revoke again those that were revoked since the backup, then: hotline officer"
                  + " confirm"));
    }
    runCheck(
        "databases",
        "Run this as the node's user, and check the disk.",
        () -> findings.addAll(DatabaseChecks.run(data, isRunning)));
    runCheck(
        "transfers",
        "Run this as the node's user, and check the disk.",
        () -> findings.addAll(FolderChecks.checkTransfers(data)));
    HealthFinding clock = Probes.checkClock();
    findings.add(forService ? ServiceChecks.requireSynchronised(clock) : clock);
    runCheck(
        "disk", "Check that the disk is mounted.", () -> findings.add(Probes.checkDiskSpace(data)));
    runCheck(
        "syncs",
        "Check that this user can write there.",
        () -> findings.add(Probes.checkSyncRate(data)));
    findings.add(NodeChecks.checkVersions(rules));
    if (forService) {
      runCheck("service", "Correct this and run the check again.", () -> checkForService(data));
    }
    return List.copyOf(findings);
  }

  private void checkForService(Path data) throws IOException {
    NodeConfig config = readSettings(data);
    if (config.isTrial()) {
      findings.add(
          HealthFinding.fail(
              "trial",
              "This is a trial, without another party.",
              "Set up a real line in a new folder: hotline setup"));
      return;
    }
    findings.add(ServiceChecks.checkAccounts(config));
    findings.add(ServiceChecks.checkHttps(config));
    findings.add(ServiceChecks.checkRootKey(data));
    findings.add(ServiceChecks.checkBackup(data, Instant.now()));
    if (isRunning && !config.connectors().pagerNames().isEmpty()) {
      runCheck(
          "pager",
          "Read the node's log.",
          () ->
              node.query(api ->
                  findings.add(
                      ServiceChecks.checkPager(config, api.connectors().connectorStatuses()))));
    } else {
      findings.add(ServiceChecks.checkPagerOfStoppedNode(config));
    }
    if (isRunning && !config.traffic().feeds().isEmpty()) {
      runCheck(
          "feed",
          "Read the node's log.",
          () ->
              node.query(
                  api -> findings.add(ServiceChecks.checkFeeds(config, api.health().checks()))));
    } else {
      findings.add(ServiceChecks.checkFeeds(config, isFeedWaived));
    }
    if (!config.traffic().feeds().isEmpty()) {
      findings.add(ServiceChecks.describeAircraft(config));
      findings.add(ServiceChecks.describeSound(config));
    }
    findings.add(ServiceChecks.describeDisclosure(config));
    findings.add(ServiceChecks.checkMode(config));
  }

  private static NodeConfig readSettings(Path data) throws IOException {
    return NodeConfigFile.readFrom(data).toNodeConfigDespitePartErrors(data);
  }

  private NodeConfig checkSettings(Path data) throws IOException {
    NodeConfig config = PartyFolder.withPeerAddresses(readSettings(data));
    config.requireTlsUnlessLoopback();
    List<String> errors = OptionalParts.findErrors(config);
    for (String error : errors) {
      String sentence = error.endsWith(".") ? error : error + ".";
      findings.add(HealthFinding.fail("settings", sentence, "Correct this, and reload the node."));
    }
    Optional<Genesis> genesis = new LineFolder(data).readGenesis();
    if (config.urgentParty() != null && genesis.isPresent()) {
      List<String> inForce = SavedKeys.read(data.resolve("urgent.keys")).parties();
      config.requireProfileFits(inForce.isEmpty() ? genesis.get().parties() : inForce);
    }
    if (genesis.isEmpty()) {
      findings.add(HealthFinding.fail("settings", "There is no line yet.", "Run: hotline setup"));
    } else if (errors.isEmpty()) {
      findings.add(
          HealthFinding.passed(
              "settings", "Party " + config.party() + ", node " + config.node() + "."));
    }
    NodeConfigFile.readFrom(data)
        .baseMapFile(data)
        .ifPresent(file ->
            runCheck(
                "base-map",
                "Correct the setting base-map, and restart the node.",
                () -> checkBaseMap(file)));
    return config;
  }

  private void checkBaseMap(Path file) throws IOException {
    BaseMap map = BaseMap.open(file);
    findings.add(
        HealthFinding.passed(
            "base-map", file + " has zoom levels " + map.minZoom() + " to " + map.maxZoom() + "."));
  }

  private void checkLine(NodeConfig config) {
    Optional.ofNullable(config.terrain().folder())
        .map(FolderChecks::checkTerrain)
        .ifPresent(findings::add);
    if (isRunning) {
      runCheck("node", "Read the node's log.", () -> node.query(this::checkRunningNode));
    } else {
      checkStoppedNode(config);
    }
    config
        .peers()
        .forEach((party, addresses) -> {
          if (isCurrentParty.test(party)) {
            findings.add(FolderChecks.checkPeer(party, addresses));
          }
        });
    if (!config.usesTls()) {
      findings.add(HealthFinding.passed("certificates", "Not needed: the node uses no TLS."));
    }
    runCheck(
        "certificates",
        "Restore the file from a backup.",
        () ->
            CertificateExpiry.listAll(config)
                .forEach(each -> findings.add(FolderChecks.checkCertificate(each, Instant.now()))));
  }

  private void checkRunningNode(LineApi client) {
    Views.Line line = client.line();
    isCurrentParty = party -> line.parties().stream().anyMatch(each -> each.party().equals(party));
    findings.add(HealthFinding.passed("node", "The node answers."));
    // The check of the databases reports their damage in more detail.
    line.troubles().stream()
        .filter(each -> each.id().kind() != WarningKind.DATABASE_DAMAGED)
        .forEach(each -> findings.add(NodeChecks.findingForWarning(each)));
    findings.add(NodeChecks.checkRecord(line));
    if (line.urgentProfile() != null) {
      findings.add(HealthFinding.passed("profile", line.urgentProfile().sentence().toString()));
    }
    rules = Optional.of(client.rulesVersion().rules());
  }

  private void checkStoppedNode(NodeConfig config) {
    findings.add(
        HealthFinding.warn(
            "node", "The node is stopped.", "Start it: hotline up --data " + config.data()));
    findings.add(Probes.checkPortFree(new ListenAddress(config.host(), config.port())));
    Optional.ofNullable(config.tls().peers()).map(Probes::checkPortFree).ifPresent(findings::add);
    Optional.ofNullable(config.tls().machines())
        .ifPresent(machine -> findings.add(Probes.checkPortFree(machine.listen())));
    runCheck(
        "record",
        "See docs/operations/backup.md#restore.",
        () -> findings.add(FolderChecks.checkRecord(config.data())));
  }

  /** Runs one check, and records an exception as its failure so that the other checks still run. */
  private void runCheck(String check, String advice, CheckAction step) {
    try {
      step.run();
    } catch (IOException e) {
      findings.add(HealthFinding.fail(check, StoredFiles.describeFileError(e), advice));
    } catch (RuntimeException e) {
      findings.add(
          HealthFinding.fail(
              check, Objects.requireNonNullElse(e.getMessage(), e.toString()), advice));
    }
  }

  private interface CheckAction {
    void run() throws IOException;
  }
}
