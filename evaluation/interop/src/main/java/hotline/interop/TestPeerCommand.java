package hotline.interop;

import hotline.cli.client.FileException;
import hotline.cli.command.ExitCode;
import hotline.cli.print.Output;
import hotline.line.disclosure.PartyFile;
import hotline.node.config.NodeConfig;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.json.JsonMapper;

/** The {@code hotline test-peer} command, which tests each duty of the urgent profile. */
@Command(
    name = "test-peer",
    description = {
      "Tests another implementation of the urgent profile, on a temporary line in test mode.",
      "The peer needs new keys that are used for nothing else, because the test has it revoke one."
    },
    footer = "hotline test-peer --address 192.0.2.7 south.party")
public final class TestPeerCommand implements Callable<Integer> {
  private static final int PARTY_FILE_BYTES_MAX = 1 << 16;

  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "PARTY-FILE", description = "The party file that the peer has issued.")
  private Path partyFile = Path.of("");

  @Option(
      names = "--address",
      paramLabel = "HOST",
      description = "The address at which the peer reaches this machine (default: 127.0.0.1).")
  private String address = "127.0.0.1";

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "The port on which the test listens for the peer (default: 8599).")
  private int port = 8599;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "The folder for the files that the peer must read (default: peer-test).")
  private Path folder = Path.of("peer-test");

  @Option(
      names = "--script",
      paramLabel = "COMMAND",
      description = "A shell command that runs the peer and takes the place of its operator.")
  private @Nullable String script;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "How long to wait for each reaction of the peer (default: 30).")
  private int timeoutSeconds = 30;

  @Option(names = "--fail-fast", description = "Stop at the first duty that fails.")
  private boolean failFast;

  @Option(names = "--json", description = "Print JSON, for use by programs.")
  private boolean json;

  private final List<DutyResult> results = new ArrayList<>();

  /**
   * The result for one duty.
   *
   * @param result {@code pass}, {@code FAIL}, {@code absent} for an optional duty that the peer
   *     does not offer, or {@code untested}
   */
  private record DutyResult(
      int duty, int section, String title, String result, @Nullable String reason) {}

  @Override
  public Integer call() {
    requireUsage(port >= 1 && port <= 65_535, "Give --port a number from 1 to 65535.");
    requireUsage(timeoutSeconds >= 1 && timeoutSeconds <= 3_600, "Give --timeout from 1 to 3600.");
    requireUsage(
        address.matches("[a-zA-Z0-9.-]{1,150}|[0-9a-fA-F]*:[0-9a-fA-F]*:[0-9a-fA-F:.]{0,40}"),
        "Give --address a host name or IP address without a port.");
    try {
      byte[] file = readPartyFile();
      try {
        PartyFile peer = SetupDuties.checkPartyFile(file);
        requireUsage(
            !NodeConfig.isLoopback(address)
                || NodeConfig.isLoopback(URI.create(peer.urls().getFirst()).getHost()),
            "The peer is on another machine. Give --address, so that it can reach this one.");
        runInTemporaryFolder(file, peer.party().equals("tester") ? "host" : "tester");
      } catch (DutyFailure e) {
        report(ProfileDuty.PARTY_FILE, "FAIL", e.getMessage());
      }
    } catch (IOException e) {
      throw new FileException(e);
    }
    Stream.of(ProfileDuty.values())
        .skip(results.size())
        .forEach(duty -> report(duty, "untested", null));
    long failures = results.stream().filter(each -> each.result().equals("FAIL")).count();
    spec.commandLine()
        .getOut()
        .println(
            json
                ? JsonMapper.shared().writeValueAsString(results)
                : failures == 0
                    ? "The peer conforms to the urgent profile."
                    : "The peer does not conform. The duties are in spec/urgent-profile.md.");
    return failures == 0 ? ExitCode.SUCCESS : ExitCode.REFUSED;
  }

  private void requireUsage(boolean condition, String message) {
    if (!condition) {
      throw new ParameterException(spec.commandLine(), message);
    }
  }

  private byte[] readPartyFile() throws IOException {
    try (InputStream in = Files.newInputStream(partyFile)) {
      return in.readNBytes(PARTY_FILE_BYTES_MAX);
    }
  }

  private void runInTemporaryFolder(byte[] file, String host) throws IOException {
    Files.createDirectories(folder);
    InetSocketAddress listen =
        NodeConfig.isLoopback(address)
            ? new InetSocketAddress(address, port)
            : new InetSocketAddress(port);
    String url = "https://" + (address.contains(":") ? "[" + address + "]" : address) + ":" + port;
    Duration timeout = Duration.ofSeconds(timeoutSeconds);
    Path secrets = Files.createTempDirectory("hotline-test-peer");
    try (TesterNetwork network = new TesterNetwork(secrets, host, file, listen);
        PeerOperator operator = newOperator(timeout)) {
      TemporaryLine line = new TemporaryLine(host, url, network.authority, file);
      run(new PeerSession(line, network, operator, folder, timeout));
    } finally {
      try (Stream<Path> paths = Files.walk(secrets)) {
        for (Path path : paths.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(path);
        }
      }
    }
  }

  private PeerOperator newOperator(Duration timeout) throws IOException {
    return script != null
        ? new ScriptedOperator(script, timeout)
        : new HumanOperator(
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)),
            spec.commandLine().getErr());
  }

  private void run(PeerSession session) throws IOException {
    SetupDuties setup = new SetupDuties(session);
    MessageDuties messages = new MessageDuties(session);
    LiftingDuties liftings = new LiftingDuties(session, messages);
    ContinuityDuties continuity = new ContinuityDuties(session);
    if (script == null) {
      spec.commandLine()
          .getErr()
          .println(
              "Copy the .line and .terms files in %s to the peer, and run it in test mode. It must refuse some of them."
                  .formatted(folder));
    }
    for (ProfileDuty duty : ProfileDuty.values()) {
      try {
        boolean isOffered = check(duty, setup, messages, liftings, continuity);
        session.failOnFaultyStatement();
        report(duty, isOffered ? "pass" : "absent", null);
      } catch (DutyFailure e) {
        report(duty, "FAIL", e.getMessage());
        if (failFast || duty.isPrerequisite()) {
          return;
        }
      }
    }
  }

  /** Tests one duty, and returns false if it is optional and the peer does not offer it. */
  private static boolean check(
      ProfileDuty duty,
      SetupDuties setup,
      MessageDuties messages,
      LiftingDuties liftings,
      ContinuityDuties continuity)
      throws IOException {
    switch (duty) {
      case PARTY_FILE -> {} // The line could not have been founded without it.
      case LINE_FILE -> setup.checkLineFile();
      case CALLING -> setup.checkCalling();
      case LISTENING -> setup.checkListening();
      case ANSWERING_HEARTBEATS -> setup.checkAnsweringHeartbeats();
      case REFUSING_TERMS -> setup.checkRefusingTerms();
      case SIGNING_TERMS -> setup.checkSigningTerms();
      case RECEIPTS -> messages.checkReceipts();
      case ALARMS -> messages.checkAlarms();
      case DUPLICATES -> messages.checkDuplicates();
      case VERIFICATION -> messages.checkVerification();
      case OTHER_MODE -> messages.checkOtherMode();
      case UNKNOWN_CONTENT -> messages.checkUnknownContent();
      case ANSWERS -> messages.checkAnswers();
      case SENDING -> messages.checkSending();
      case RESENDING -> messages.checkResending();
      case PROGRESS -> messages.checkProgress();
      case STAYING_IN_EFFECT -> liftings.checkStayingInEffect();
      case LIFTING -> liftings.checkLifting();
      case KEEP_OUT -> {
        return liftings.checkKeepOut();
      }
      case ENROLMENT -> continuity.checkEnrolment();
      case REVOCATION -> continuity.checkRevocation();
      case REPLACING_KEY -> continuity.checkReplacingKey();
      case SENDING_HEARTBEATS -> continuity.checkSendingHeartbeats();
      case REPORTING_OUTAGE -> continuity.checkReportingOutage();
      case RESTART -> continuity.checkRestart();
    }
    return true;
  }

  private void report(ProfileDuty duty, String result, @Nullable String reason) {
    results.add(new DutyResult(duty.number(), duty.section, duty.title, result, reason));
    if (!json) {
      String text =
          "%-8s duty %2d, section %d: %s.%s"
              .formatted(
                  result,
                  duty.number(),
                  duty.section,
                  duty.title,
                  reason == null ? "" : " " + reason);
      new Output(spec.commandLine().getOut(), false).printLine(text);
    }
  }
}
