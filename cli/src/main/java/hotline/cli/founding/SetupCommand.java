package hotline.cli.founding;

import hotline.api.RefusalCodes;
import hotline.cli.command.ExitCode;
import hotline.cli.command.NodeOptions;
import hotline.cli.health.HealthFinding;
import hotline.cli.print.QuantityText;
import hotline.cli.setup.NodeSettings;
import hotline.cli.setup.PartyFolder;
import hotline.cli.setup.ServiceCommands;
import hotline.line.disclosure.PartyFile;
import hotline.node.account.Accounts;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.config.PartyProfile;
import hotline.node.config.TrialMark;
import hotline.node.keys.LineFolder;
import hotline.node.keys.SecretFiles;
import hotline.node.store.DataLock;
import hotline.node.store.StoredFiles;
import hotline.node.tls.BrowserAuthority;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * The {@code hotline setup} command, which takes a party from an empty folder to a line. Each party
 * runs it twice.
 */
@Command(
    name = "setup",
    footer = "hotline setup --data north --party north --address 192.0.2.7 --disclosure broad",
    description = {
      "Sets up this party and connects it to the others. Each run ends by printing the next step.",
      "Without a file, it asks for the settings, checks them and creates the keys. On a terminal,"
          + " it also asks how officers reach the pages. With --party it asks no questions, and"
          + " the ports default to 8401 and 8501.",
      "With a file, it imports a party file (at the host) or the host's line file (at any other"
          + " party)."
    })
public final class SetupCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private NodeOptions node;
  @Mixin private NodeSettings settings;
  @Mixin private PageOptions pages;

  @Parameters(
      paramLabel = "FILE",
      description = "A file from another party. The host may give several.")
  private List<Path> inputFiles = new ArrayList<>();

  @Option(
      names = "--phrase",
      paramLabel = "PHRASE",
      description =
          "The file's phrase, as its sender read it out. Give one per file, or omit it to be"
              + " asked.")
  private List<String> phrases = new ArrayList<>();

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description =
          "The file to write for the other parties (default: PARTY.party, or PARTY.line at the"
              + " host).")
  private @Nullable Path outputFile;

  @Option(
      names = "--name",
      paramLabel = "TEXT",
      description = "The name of a new line (default: the names of its parties).")
  private @Nullable String lineName;

  @Option(
      names = "--telephone",
      paramLabel = "NUMBER",
      description =
          "The number that other parties see next to \"Call now\". Give it in the first run.")
  private @Nullable String telephone;

  @Option(
      names = "--profile",
      paramLabel = "PROFILE",
      description =
          "What the party of the given file implements: urgent (urgent messages only) or full."
              + " Without it, the profile stays as it is, and a new party's is full.")
  private @Nullable PartyProfile profile;

  @Option(
      names = "--ask",
      description =
          "Ask the questions again, with the earlier answers as defaults. A repeated run on a"
              + " terminal does this unless it is given settings.")
  private boolean askAgain;

  @Override
  public Integer call() {
    Dialog dialog = new Dialog(System.in, spec.commandLine().getErr());
    try {
      Path data = node.dataFolder();
      TrialMark.requireAbsent(data);
      SetupResult result =
          inputFiles.isEmpty() ? prepareParty(data, dialog) : importFiles(data, dialog);
      node.print(result, SetupResult::print);
      return hasFailedCheck(result.checks()) ? ExitCode.REFUSED : ExitCode.SUCCESS;
    } catch (IllegalArgumentException e) {
      return node.printRefusal(RefusalCodes.SETUP, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      return node.printRefusal(RefusalCodes.SETUP, StoredFiles.describeFileError(e));
    }
  }

  private static boolean hasFailedCheck(List<HealthFinding> checks) {
    return checks.stream().anyMatch(each -> each.result() == HealthFinding.Result.FAIL);
  }

  /**
   * Performs the first run, which creates the settings, the keys and the party file. It may be
   * repeated until a line exists.
   */
  private SetupResult prepareParty(Path data, Dialog dialog) throws IOException {
    if (profile != null) {
      throw node.usageError("Give --profile together with the other party's file.");
    }
    if (new LineFolder(data).readGenesis().isPresent()) {
      throw new IOException(
          data + " has a line already. To add another party, give its file: hotline setup FILE");
    }
    NodeConfigFile given = settings.readWithOverrides(data);
    NodeConfigFile stored = NodeConfigFile.readFrom(data);
    boolean asks = !given.values().has("party") || asksAgain(given.equals(stored), dialog);
    // The flags --tls and --listen already say how the pages are reached.
    boolean asksForPages =
        asks
            && dialog.isOnTerminal()
            && Stream.of("tls", "listen")
                .allMatch(key -> given.values().path(key).equals(stored.values().path(key)));
    NodeConfigFile answers = obtainSettings(data, dialog, asks);
    NodeSettings.requireDisclosure(answers);
    PageOptions.Choice choice = pages.choose(dialog, data, answers, asksForPages);
    NodeConfigFile allSettings = choice.settings();
    NodeConfig config = allSettings.toNodeConfig(data);
    config.requireTlsUnlessLoopback();
    if (config.tls().addresses().isEmpty()
        || Objects.requireNonNull(config.tls().peers()).port() == 0) {
      throw new IOException(
          "Specify where the other parties reach this machine: --address NAME, and a port other"
              + " than 0.");
    }
    String storedParty = stored.values().path("party").asString(config.party());
    if (!storedParty.equals(config.party())) {
      throw new IOException(data + " is the folder of " + storedParty + ". Give another folder.");
    }
    SecretFiles.requirePosixPermissions(data);
    Files.createDirectories(data);
    try (DataLock _ = DataLock.acquire(data)) {
      List<HealthFinding> checks = SetupChecks.runAll(config);
      if (hasFailedCheck(checks)) {
        List<String> nextSteps =
            List.of("Nothing was set up. Correct the failed checks, and run this command again.");
        return new SetupResult(config.party(), checks, null, null, nextSteps);
      }
      // The account comes first, so that an interrupted run never exposes pages without one.
      if (choice.account() != null) {
        FirstAccount.store(data, choice.account());
      }
      if (!allSettings.equals(stored)) {
        StoredFiles.replace(
            data, NodeConfigFile.FILE_NAME, allSettings.toToml().getBytes(StandardCharsets.UTF_8));
      }
      return exportPartyFile(config, checks);
    }
  }

  /** Returns whether a run that knows the party asks the other questions. */
  private boolean asksAgain(boolean hasNoNewSettings, Dialog dialog) {
    return askAgain
        || (hasNoNewSettings && telephone == null && !pages.isAnyGiven() && dialog.isOnTerminal());
  }

  /** Returns the settings from the flags, an earlier run and the user's answers. */
  private NodeConfigFile obtainSettings(Path data, Dialog dialog, boolean asks) throws IOException {
    NodeConfigFile given = settings.readWithOverrides(data);
    if (!given.values().has("party")) {
      NodeConfigFile answers = SetupQuestions.askForSettings(dialog, data, given);
      if (telephone == null) {
        telephone = SetupQuestions.askForTelephone(dialog).orElse(null);
      }
      return answers;
    }
    NodeConfigFile stored = NodeConfigFile.readFrom(data);
    NodeConfigFile current = SetupQuestions.withDefaultPorts(given);
    if (asks) {
      dialog.output().printLine("Press Enter to confirm an earlier answer, or type a new one.");
      return SetupQuestions.askAgain(dialog, data, current);
    }
    if (given.equals(stored) && !pages.isAnyGiven()) {
      SetupQuestions.printAnswers(dialog.output(), current);
    }
    // A party that now hosts the record itself no longer follows the host of an earlier run.
    var values = current.values().deepCopy();
    if (values.path("host").equals(values.path("party"))
        && values.path("follow").equals(stored.values().path("follow"))) {
      values.remove(List.of("host", "follow"));
    }
    return new NodeConfigFile(values);
  }

  private SetupResult exportPartyFile(NodeConfig config, List<HealthFinding> checks)
      throws IOException {
    byte[] own = ownPartyFile(PartyFolder.open(config));
    Optional<BrowserAuthority> authority = BrowserAuthority.of(config);
    if (authority.isPresent()) {
      authority.get().renewIfDue(Instant.now());
    }
    if (config.isHost()) {
      List<String> nextSteps =
          List.of(
              "Get the party file of each other party, then:",
              formatCommandLine("setup", config) + " OTHER.party");
      return new SetupResult(config.party(), checks, null, null, nextSteps);
    }
    String host = config.hostParty();
    Path file = writeOutputFile(config.party() + ".party", own);
    List<String> nextSteps =
        List.of(
            "Give %s to %s, and read the phrase to %s by voice.".formatted(file, host, host),
            "You will receive a line file in return. Then run:",
            formatCommandLine("setup", config) + " " + host + ".line");
    return new SetupResult(
        config.party(), checks, file.toString(), LineFolder.fingerprint(own), nextSteps);
  }

  /**
   * Returns this party's file. The bytes stay the same while nothing has changed, so that a
   * repeated run shows the same phrase.
   */
  private byte[] ownPartyFile(PartyFolder folder) throws IOException {
    Optional<String> number = Optional.ofNullable(telephone);
    Optional<byte[]> saved = folder.savedOwnFile();
    if (saved.isPresent()) {
      PartyFile savedFile = LineFolder.parsePartyFile("this party's file", saved.get());
      number = number.or(savedFile::telephone);
      if (savedFile.equals(folder.ownPartyFile().withTelephone(number))) {
        return saved.get();
      }
    }
    byte[] file = folder.export(List.of(), number).file();
    folder.saveOwnFile(file);
    return file;
  }

  /**
   * Performs the second run, which imports files. It is repeated for each party that joins later.
   */
  private SetupResult importFiles(Path data, Dialog dialog) throws IOException {
    if (!StoredFiles.exists(data.resolve(NodeConfigFile.FILE_NAME))) {
      throw new IOException(data + " is not set up yet. First run hotline setup without a file.");
    }
    if (telephone != null
        || pages.isAnyGiven()
        || !settings.readWithOverrides(data).equals(NodeConfigFile.readFrom(data))) {
      throw node.usageError("Give settings and --telephone in a run without a file.");
    }
    NodeConfig config = settings.loadConfig(data);
    if (profile != null && (!config.isHost() || inputFiles.size() > 1)) {
      throw node.usageError(
          "Give --profile at the host, with one party file. A line with a party of the urgent profile has no further parties.");
    }
    PartyFolder folder = PartyFolder.open(config);
    FileExchange exchange = new FileExchange(config, folder, dialog, phrases);
    Map<Path, byte[]> contentsByPath = new LinkedHashMap<>();
    inputFiles.forEach(file -> contentsByPath.put(file, node.readFile(file)));
    return config.isHost()
        ? admitParties(config, exchange, contentsByPath)
        : joinLine(config, exchange, contentsByPath);
  }

  private SetupResult admitParties(
      NodeConfig config, FileExchange exchange, Map<Path, byte[]> contentsByPath)
      throws IOException {
    LineFile line = exchange.admitParties(contentsByPath, lineName, profile);
    byte[] bytes = line.encode();
    Path file = writeOutputFile(config.party() + ".line", bytes);
    List<String> others = new ArrayList<>(line.parties().keySet());
    others.remove(config.party());
    List<String> nextSteps = new ArrayList<>();
    nextSteps.add(
        "Give %s to %s, and read the phrase by voice."
            .formatted(file, QuantityText.formatList(others)));
    addStartStep(nextSteps, config);
    NodeConfigFile.readFrom(config.data())
        .toNodeConfig(config.data())
        .urgentProfile()
        .ifPresent(urgent -> nextSteps.add("Tell your officers: " + urgent.sentence()));
    StringBuilder newcomers = new StringBuilder();
    for (var each : contentsByPath.entrySet()) {
      if (!line.genesis()
          .parties()
          .contains(LineFolder.parsePartyFile("a file", each.getValue()).party())) {
        newcomers.append(" --party ").append(each.getKey());
      }
    }
    if (newcomers.isEmpty()) {
      addPageSteps(nextSteps, config);
    } else {
      nextSteps.add("When all nodes are running, propose the terms:");
      nextSteps.add(formatCommandLine("terms change", config) + " --out terms.cbor" + newcomers);
      nextSteps.add(formatCommandLine("terms propose", config) + " terms.cbor");
    }
    return new SetupResult(
        config.party(), List.of(), file.toString(), LineFolder.fingerprint(bytes), nextSteps);
  }

  private SetupResult joinLine(
      NodeConfig config, FileExchange exchange, Map<Path, byte[]> contentsByPath)
      throws IOException {
    if (contentsByPath.size() > 1) {
      throw node.usageError(
          "Give one file: the line file of the host, " + config.hostParty() + ".");
    }
    byte[] bytes = contentsByPath.values().iterator().next();
    LineFile line = exchange.joinLine(inputFiles.getFirst(), bytes);
    List<HealthFinding> checks = new ArrayList<>();
    if (!exchange.hostAddressesMatch(line)) {
      checks.add(
          HealthFinding.warn(
              "address",
              "The host's file names "
                  + QuantityText.formatList(line.hostUrls())
                  + ", but your settings do not.",
              "Check the setting follow in "
                  + config.data().resolve(NodeConfigFile.FILE_NAME)
                  + "."));
    }
    List<String> nextSteps = new ArrayList<>();
    addStartStep(nextSteps, config);
    if (line.genesis().parties().containsAll(line.parties().keySet())) {
      addPageSteps(nextSteps, config);
    } else {
      nextSteps.add("When " + line.host() + " has proposed the terms, read and sign them:");
      nextSteps.add(formatCommandLine("terms show", config));
      nextSteps.add(formatCommandLine("terms sign", config) + " ID");
      addOpenPageStep(nextSteps, config);
    }
    return new SetupResult(config.party(), checks, null, LineFolder.fingerprint(bytes), nextSteps);
  }

  private static void addStartStep(List<String> nextSteps, NodeConfig config) {
    boolean isRunning = Files.exists(config.data().resolve("api.url"));
    nextSteps.add(isRunning ? "Reload the node:" : "Start the node:");
    nextSteps.add(
        "  "
            + (isRunning
                ? ServiceCommands.reloadCommand(config.data())
                : ServiceCommands.startCommand(config.data())));
  }

  /** Adds the steps that lead the founders of a line from a running node into service. */
  private static void addPageSteps(List<String> nextSteps, NodeConfig config) {
    addOpenPageStep(nextSteps, config);
    nextSteps.add("Follow the first steps on the page. Then see what is missing for real use:");
    nextSteps.add(formatCommandLine("check --service", config));
  }

  private static void addOpenPageStep(List<String> nextSteps, NodeConfig config) {
    if (BrowserAuthority.of(config).isPresent()) {
      Path file = config.data().resolve(BrowserAuthority.PUBLIC_FILE);
      nextSteps.add("Import " + file + " into the officers' browsers as an authority.");
    } else if (PageAccess.Route.of(config) == PageAccess.Route.PROXY) {
      nextSteps.add(
          "Make the proxy forward to port " + config.port() + ": docs/operations/proxy.md.");
    }
    if (config.publicUrl().isPresent() && Accounts.inDataFolder(config.data()).requiresSignIn()) {
      nextSteps.add("Open " + config.publicUrl().get() + ", and sign in.");
    } else {
      nextSteps.add("Open the page:");
      nextSteps.add(formatCommandLine("page", config));
    }
  }

  static String formatCommandLine(String subcommand, NodeConfig config) {
    return "  " + ServiceCommands.hotlineCommand(subcommand, config.data());
  }

  private Path writeOutputFile(String defaultName, byte[] bytes) {
    Path file = outputFile == null ? Path.of(defaultName) : outputFile;
    node.writeFile(file, bytes);
    return file;
  }
}
