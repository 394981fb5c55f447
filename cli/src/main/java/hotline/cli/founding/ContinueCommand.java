package hotline.cli.founding;

import hotline.api.RefusalCodes;
import hotline.cli.command.ExitCode;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.QuantityText;
import hotline.cli.setup.PartyFolder;
import hotline.cli.setup.ServiceCommands;
import hotline.line.disclosure.PartyFile;
import hotline.line.party.Genesis;
import hotline.line.terms.Terms;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.config.TrialMark;
import hotline.node.keys.LineFolder;
import hotline.node.keys.PartyKeys;
import hotline.node.record.keys.SavedKeys;
import hotline.node.store.DataLock;
import hotline.node.store.StoredFiles;
import hotline.node.succession.CarryOver;
import hotline.node.succession.CarryOverFolder;
import hotline.node.succession.LineSwitch;
import hotline.record.cbor.Decoded;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * The {@code hotline line continue} command, with which each remaining party moves to a new line
 * after the host has left. It can be repeated at any point, and then prints the same result.
 */
@Command(
    name = "continue",
    footer = "hotline line continue --data south --host south",
    description = {
      "Continues on a new line after the host has left or is lost for good.",
      "The new host gives --host with its own name. Every other party gives the line file that the"
          + " new host's command writes. The node must be stopped, and needs the root key.",
      "The terms, flights, statuses and STOPs are carried over. The old record moves to the folder"
          + " former."
    })
public final class ContinueCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Mixin private NodeOptions node;

  @Parameters(
      paramLabel = "FILE",
      description = "The new host's line file. The new host itself may give newer party files.")
  private List<Path> inputFiles = new ArrayList<>();

  @Option(
      names = "--host",
      paramLabel = "PARTY",
      description = "At the new host: the name of its own party.")
  private @Nullable String newHost;

  @Option(
      names = "--without",
      paramLabel = "PARTY",
      description = "At the new host: a party that leaves besides the old host. May be repeated.")
  private List<String> alsoLeaving = new ArrayList<>();

  @Option(
      names = "--name",
      paramLabel = "TEXT",
      description = "At the new host: the line's name (default: the names of its parties).")
  private @Nullable String lineName;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "At the new host: the line file to write (default: PARTY.line).")
  private @Nullable Path outputFile;

  @Option(
      names = "--phrase",
      paramLabel = "PHRASE",
      description =
          "The file's phrase, as its sender read it out. Give one per file, or omit it to be"
              + " asked.")
  private List<String> phrases = new ArrayList<>();

  @Option(
      names = "--prepare",
      description = "Only write or check the line file. The node may continue to run.")
  private boolean prepareOnly;

  /**
   * The result of the command, which is also its JSON output.
   *
   * @param file the line file, if this party is the new host
   * @param terms the hash of the draft terms, as this party has derived them
   * @param switched whether the data folder now belongs to the new line
   */
  record ContinueResult(
      String party,
      String lineId,
      @Nullable String file,
      String phrase,
      String terms,
      boolean switched,
      List<String> notes,
      List<String> next) {}

  @Override
  public Integer call() {
    if (newHost == null && inputFiles.isEmpty()) {
      throw node.usageError(
          "At the new host, give --host with its name. At any other party, give the new host's"
              + " line file.");
    }
    try {
      node.print(run(node.dataFolder()), ContinueCommand::printResult);
      return ExitCode.SUCCESS;
    } catch (IllegalArgumentException e) {
      return node.printRefusal(RefusalCodes.SETUP, String.valueOf(e.getMessage()));
    } catch (IOException e) {
      return node.printRefusal(RefusalCodes.SETUP, StoredFiles.describeFileError(e));
    }
  }

  private ContinueResult run(Path data) throws IOException {
    TrialMark.requireAbsent(data);
    LineSwitch.finishIfInterrupted(data);
    Genesis genesis =
        new LineFolder(data)
            .readGenesis()
            .orElseThrow(() -> new IOException(data + " has no line. Give a node's data folder."));
    NodeConfig config = NodeConfigFile.readFrom(data).toNodeConfig(data);
    PartyFolder folder = PartyFolder.open(config);
    boolean becomesHost = config.party().equals(newHost);
    Map<String, byte[]> newerFiles = becomesHost ? readPartyFiles(config) : Map.of();
    LineFile received = becomesHost ? null : readLineFile(config);
    CarryOverFolder carryOver = new CarryOverFolder(data);
    if (carryOver.exists()) {
      LineFile current = decodeLineFile("The stored line file", carryOver.readLineFile());
      if (received == null ? isFoundedBy(current, newerFiles) : received.equals(current)) {
        writeLineFileIfHost(config, current);
        List<String> notes = List.of("This folder has already switched to the new line.");
        return result(config, current, carryOver.readDraftTerms(), true, notes);
      }
    }
    if (received != null && received.genesis().equals(genesis)) {
      throw new IOException("This is the file of the current line. Ask the new host for its file.");
    }
    boolean running = isRunning(data);
    FormerLine.Agreed agreed = readAgreement(config, running);
    Optional<Terms> inForce = agreed.terms();
    Terms terms = inForce.isPresent() ? inForce.get() : carryOver.readDraftTerms();
    List<String> remaining = remainingParties(config, terms, inForce.isPresent(), received);
    requireRootKey(data);
    if (running && !prepareOnly) {
      throw new IOException(
          "The node is running. Stop it when all remaining parties are ready to switch. Until then,"
              + " --prepare writes or checks the line file.");
    }
    Succession succession = new Succession(config, folder, genesis, terms, agreed.rules());
    LineFile next = confirmNextLine(config, succession, remaining, newerFiles, received);
    Terms draft = succession.draftTerms(next);
    writeLineFileIfHost(config, next);
    if (prepareOnly) {
      return result(config, next, draft, false, List.of("The line has not been changed yet."));
    }
    CarryOver items = succession.switchTo(next);
    Path former = LineSwitch.formerLineFolder(data, genesis.lineId().toString());
    return result(config, next, draft, true, describeSwitch(items, former, terms));
  }

  private LineFile confirmNextLine(
      NodeConfig config,
      Succession succession,
      List<String> remaining,
      Map<String, byte[]> newerFiles,
      @Nullable LineFile received)
      throws IOException {
    Dialog dialog = new Dialog(System.in, spec.commandLine().getErr());
    if (received == null) {
      for (var each : newerFiles.entrySet()) {
        if (!remaining.contains(each.getKey())) {
          throw new IOException(each.getKey() + " is not a remaining party. Leave out its file.");
        }
        dialog.confirmFingerprint(each.getValue(), phrases, each.getKey());
      }
      return succession.found(remaining, newerFiles, lineName);
    }
    succession.requireValid(received);
    dialog
        .output()
        .printLine(
            "Line %s, hosted by %s. Parties: %s. Leaving: %s."
                .formatted(
                    received.genesis().name(),
                    received.host(),
                    QuantityText.formatList(remaining),
                    QuantityText.formatList(succession.departingParties(received))));
    dialog.output().printLine("The line begins with rules " + received.genesis().rules() + ".");
    dialog.confirmFingerprint(received.encode(), phrases, otherParties(config, received));
    return received;
  }

  private Map<String, byte[]> readPartyFiles(NodeConfig config) throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    for (Path each : inputFiles) {
      byte[] bytes = node.readFile(each);
      if (LineFile.decode(bytes).toOptional().isPresent()) {
        throw new IOException(
            each + " is a line file, but --host names this party. Agree on one host.");
      }
      PartyFile file = LineFolder.parsePartyFile(each.toString(), bytes);
      if (file.party().equals(config.party()) || files.put(file.party(), bytes) != null) {
        throw new IOException(each + " is a second file of " + file.party() + ". Leave it out.");
      }
    }
    return files;
  }

  private LineFile readLineFile(NodeConfig config) throws IOException {
    if (inputFiles.size() != 1) {
      throw new IOException(
          "This is the folder of %s. Unless it becomes the host, give one file: the line file that the new host's command writes."
              .formatted(config.party()));
    }
    if (!alsoLeaving.isEmpty() || lineName != null || outputFile != null) {
      throw node.usageError("Only the new host gives --without, --name or --out.");
    }
    Path path = inputFiles.getFirst();
    LineFile file = decodeLineFile(path.toString(), node.readFile(path));
    if ((newHost != null && !newHost.equals(file.host())) || file.host().equals(config.party())) {
      throw new IOException(
          "This file names %s as the host. Agree on one host, which gives --host and no line file."
              .formatted(file.host()));
    }
    return file;
  }

  private static LineFile decodeLineFile(String name, byte[] bytes) throws IOException {
    return switch (LineFile.decode(bytes)) {
      case Decoded.Value<LineFile>(LineFile file) -> file;
      case Decoded.Fault<LineFile>(String reason) ->
          throw new IOException(
              name + " is not a valid line file: " + reason + ". Ask the new host for it again.");
    };
  }

  /** Returns whether the current line is the result of an earlier run with these arguments. */
  private boolean isFoundedBy(LineFile current, Map<String, byte[]> newerFiles) {
    return current.host().equals(newHost)
        && alsoLeaving.stream().noneMatch(current.genesis().parties()::contains)
        && newerFiles.values().stream()
            .allMatch(given ->
                current.files().stream().anyMatch(each -> Arrays.equals(each.bytes(), given)));
  }

  private static boolean isRunning(Path data) {
    try (DataLock _ = DataLock.acquire(data)) {
      return false;
    } catch (IOException _) {
      return true;
    }
  }

  /**
   * Returns the terms and the rules in force. The terms are empty only on a line that this command
   * founded and whose terms are not yet signed. This allows the parties to correct their choice of
   * host until they sign.
   */
  private FormerLine.Agreed readAgreement(NodeConfig config, boolean running) throws IOException {
    boolean continued = new CarryOverFolder(config.data()).exists();
    if (config.isHost()
        && (!continued
            || config.tls().machines() != null
            || !SavedKeys.read(config.data().resolve("urgent.keys")).parties().isEmpty())) {
      throw hostCannotContinue(config);
    }
    AtomicReference<FormerLine.@Nullable Agreed> result = new AtomicReference<>();
    if (running) {
      int _ =
          node.withClient(client -> {
            result.set(FormerLine.Agreed.read(client));
            return ExitCode.SUCCESS;
          });
    } else {
      result.set(FormerLine.readOffline(config, opened -> FormerLine.Agreed.read(opened.api())));
    }
    FormerLine.Agreed agreed = Objects.requireNonNull(result.get());
    Optional<Terms> inForce = agreed.terms();
    if (inForce.isEmpty() && !continued) {
      throw new IOException(
          "This line never had terms, so there is nothing to continue. Set up a new line in a new"
              + " folder with hotline setup.");
    }
    if (inForce.isPresent() && config.isHost()) {
      throw hostCannotContinue(config);
    }
    return agreed;
  }

  private static IOException hostCannotContinue(NodeConfig config) {
    return new IOException(
        config.party()
            + " is the host, and this command is for the parties that remain. To leave, stop the"
            + " node; see docs/operations/change-of-host.md.");
  }

  private List<String> remainingParties(
      NodeConfig config, Terms terms, boolean hostLeaves, @Nullable LineFile received)
      throws IOException {
    List<String> remaining = new ArrayList<>(terms.partyNames());
    if (received != null) {
      remaining = received.genesis().parties();
      if (hostLeaves && remaining.contains(terms.host())) {
        throw new IOException(
            "This file includes the old host, %s. Ask the new host for the file that hotline line continue writes."
                .formatted(terms.host()));
      }
      return remaining;
    }
    for (String party : alsoLeaving) {
      if (party.equals(config.party()) || !terms.partyNames().contains(party)) {
        throw new IOException("--without: " + party + " is not another party of this line.");
      }
    }
    remaining.removeAll(alsoLeaving);
    remaining.removeIf(each -> hostLeaves && each.equals(terms.host()));
    if (!remaining.contains(config.party())) {
      throw new IOException(config.party() + " is not a party to this line, so it cannot host it.");
    }
    if (remaining.size() < Genesis.PARTIES_MIN) {
      throw new IOException(
          ("Only %s would remain, and a line needs two parties. Nothing was changed. Your node"
                  + " still shows the record and the STOPs in effect. To start a line with another"
                  + " party, run hotline setup on a new folder.")
              .formatted(config.party()));
    }
    return remaining;
  }

  /** Checks before the switch that the root key is available to sign the new line's first terms. */
  private void requireRootKey(Path data) throws IOException {
    var root = PartyKeys.openOrGenerate(data.resolve("keys"), new SecureRandom()).root();
    if (!root.isPrivateKeyPresent()) {
      throw new IOException(
          ("The first terms of the new line must be signed with the root key. Put it at %s, readable"
                  + " only by its owner (chmod 600), and leave it there until they are in force.")
              .formatted(data.resolve("keys/root.key")));
    }
    var _ = root.readSigningKey();
  }

  private Path lineFilePath(NodeConfig config) {
    return outputFile == null ? Path.of(config.party() + ".line") : outputFile;
  }

  private void writeLineFileIfHost(NodeConfig config, LineFile next) {
    if (next.host().equals(config.party())) {
      node.writeFile(lineFilePath(config), next.encode());
    }
  }

  private static String otherParties(NodeConfig config, LineFile line) {
    return QuantityText.formatList(
        line.genesis().parties().stream().filter(each -> !each.equals(config.party())).toList());
  }

  private static List<String> describeSwitch(CarryOver items, Path former, Terms oldTerms) {
    List<String> notes = new ArrayList<>();
    notes.add("The old line is now in " + former + ".");
    notes.add(
        "To be carried over: %s, %s in effect."
            .formatted(
                QuantityText.formatCount(items.flights().size(), "flight"),
                QuantityText.formatCount(items.stops().size(), "STOP or DISTRESS message")));
    if (!oldTerms.observers().isEmpty() || !oldTerms.witnesses().isEmpty()) {
      notes.add("The new terms name no observers or witnesses. Add them again afterwards.");
    }
    return notes;
  }

  private ContinueResult result(
      NodeConfig config, LineFile next, Terms draft, boolean switched, List<String> notes) {
    boolean isHost = next.host().equals(config.party());
    List<String> steps = new ArrayList<>();
    if (isHost) {
      steps.add(
          "Give %s to %s, and read the phrase by voice."
              .formatted(lineFilePath(config), otherParties(config, next)));
    }
    if (switched) {
      steps.add(isHost ? "Start the node, which proposes the terms:" : "Start the node:");
      steps.add("  " + ServiceCommands.startCommand(config.data()));
      if (!isHost) {
        steps.add("Sign the terms. This hash is that of the old terms without those who left:");
        steps.add(SetupCommand.formatCommandLine("terms sign", config) + " " + draft.hash().hex());
      }
      steps.add("When the terms are in force, take the watch and return the root key to its safe.");
    } else {
      steps.add("At the agreed time, stop the node and repeat this command without --prepare.");
    }
    return new ContinueResult(
        config.party(),
        next.genesis().lineId().toString(),
        isHost ? lineFilePath(config).toString() : null,
        LineFolder.fingerprint(next.encode()),
        draft.hash().hex(),
        switched,
        notes,
        steps);
  }

  private static void printResult(Output output, ContinueResult result) {
    result.notes().forEach(output::printLine);
    SetupResult.print(
        output,
        new SetupResult(
            result.party(),
            List.of(),
            result.file(),
            result.file() == null ? null : result.phrase(),
            result.next()));
  }
}
