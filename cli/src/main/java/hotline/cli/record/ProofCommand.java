package hotline.cli.record;

import hotline.cli.check.AccusationFileCheck;
import hotline.cli.check.BundleFileCheck;
import hotline.cli.check.CallFileCheck;
import hotline.cli.check.ExchangeFileCheck;
import hotline.cli.check.PartyFiles;
import hotline.cli.check.ProofCheck;
import hotline.cli.check.ProofKeys;
import hotline.cli.check.StatementExplanation;
import hotline.cli.client.FileException;
import hotline.cli.command.ExitCode;
import hotline.cli.command.NodeOptions;
import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.line.evidence.accusation.Accusation;
import hotline.line.evidence.accusation.AccusationCheck;
import hotline.line.evidence.bundle.BundleCheck;
import hotline.node.bundle.Archive;
import hotline.record.signature.PublicKey;
import hotline.voice.recording.CallProofCheck;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code hotline proof} commands, which verify proofs offline with keys that the user already
 * has.
 */
@Command(name = "proof", description = "Verifies proofs, accusations and bundles offline.")
public final class ProofCommand {
  @Command(
      description = {
        "Verifies a proof file, an accusation, a call or an incident's bundle, without contacting"
            + " any node.",
        "For a proof, the keys come from --terms and the genesis, from --policy, or from the policy"
            + " file in --data.",
        "For a bundle, only the root keys are trusted. They come from --root, --genesis or the"
            + " genesis in --data.",
        "For an accusation (evidence/.../accusation) or a call (from hotline call prove), the keys"
            + " come from --terms and the genesis."
      },
      footer = "hotline proof verify --genesis line.genesis --terms terms.cbor it.proof")
  int verify(
      @Mixin NodeOptions node,
      @Parameters(
              paramLabel = "FILE",
              description = "A proof, a bundle, a call, a file of exchanges, or an accusation.")
          Path file,
      @Option(
              names = "--policy",
              paramLabel = "FILE",
              description = "The policy file, which names the log's key and its cosigners.")
          @Nullable Path policy,
      @Option(
              names = "--statement",
              paramLabel = "FILE",
              description = "The statement's bytes, if the proof does not contain them.")
          @Nullable Path statement,
      @Option(
              names = "--genesis",
              paramLabel = "FILE",
              description = "The genesis of the line to which the file must belong.")
          @Nullable Path genesis,
      @Option(
              names = "--key",
              paramLabel = "HEX",
              description = "The key that must have signed the statement (a root or node key).")
          @Nullable String key,
      @Option(
              names = "--terms",
              paramLabel = "FILE",
              description = "The terms under which the statement was made, as you signed them.")
          @Nullable Path terms,
      @Option(
              names = "--enrolment",
              paramLabel = "FILE",
              description =
                  "The proof of the entry that enrolled the signer's key, if those terms do not"
                      + " name it. For a call, give it once for each such key.")
          @Nullable List<Path> enrolment,
      @Option(
              names = "--officer",
              paramLabel = "FILE",
              description =
                  "The proof of the entry that enrolled the officer who signed inside the"
                      + " statement.")
          @Nullable Path officer,
      @Option(
              names = "--root",
              paramLabel = "PARTY=HEX",
              description = "For a bundle: a party's root key, as that party gave it to you.")
          @Nullable List<String> roots,
      @Option(
              names = "--record",
              paramLabel = "DIR",
              description = "For an accusation about outcomes: your own copy of the record.")
          @Nullable String record) {
    byte[] bytes = node.readFile(file, Archive.ARCHIVE_BYTES_MAX);
    if (BundleFileCheck.isBundle(bytes)) {
      return verifyBundle(node, bytes, genesis, roots == null ? List.of() : roots);
    }
    if (Accusation.isAccusation(bytes)) {
      return verifyAccusation(node, bytes, genesis, terms, record);
    }
    List<byte[]> enrolments =
        enrolment == null ? List.of() : enrolment.stream().map(node::readFile).toList();
    if (CallFileCheck.isCallProof(bytes)) {
      return verifyCall(node, bytes, genesis, terms, enrolments);
    }
    if (ExchangeFileCheck.isExchangeFile(bytes)) {
      return verifyExchanges(node, bytes, genesis, terms, enrolments);
    }
    if (enrolments.size() > 1) {
      throw node.usageError("A statement has one signer: give --enrolment once.");
    }
    byte[] statementBytes = statement == null ? null : node.readFile(statement);
    ProofCheck.Result result =
        terms == null
            ? verifyWithPolicy(node, bytes, policy, statementBytes, genesis, key)
            : new ProofCheck(
                    bytes,
                    readProofKeys(node, genesis, terms),
                    statementBytes,
                    enrolments.isEmpty() ? null : enrolments.getFirst(),
                    officer == null ? null : node.readFile(officer))
                .run();
    node.print(
        result,
        (output, found) ->
            printResult(output, found.held(), List.of(), found.fault(), found.open()));
    return result.fault() == null ? ExitCode.SUCCESS : ExitCode.REFUSED;
  }

  @Command(
      description = {
        "Explains a statement field by field, and says whether a node would accept its content.",
        "With --terms, it also checks who signed the statement, and only that check decides the"
            + " exit code. This does not prove that the statement is in the record."
      },
      footer = "hotline proof statement --genesis line.genesis --terms terms.cbor it.statement")
  int statement(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "FILE", description = "A statement, as bytes or in hexadecimal.")
          Path file,
      @Option(
              names = "--genesis",
              paramLabel = "FILE",
              description = "The genesis of the line to which the statement must belong.")
          @Nullable Path genesis,
      @Option(
              names = "--terms",
              paramLabel = "FILE",
              description = "The terms that name the signer's key.")
          @Nullable Path terms,
      @Option(
              names = "--enrolment",
              paramLabel = "FILE",
              description =
                  "The proof of the entry that enrolled the signer's key, if those terms do not"
                      + " name it.")
          @Nullable Path enrolment,
      @Option(
              names = "--officer",
              paramLabel = "FILE",
              description =
                  "The proof of the entry that enrolled the officer who signed inside the"
                      + " statement.")
          @Nullable Path officer) {
    if (terms == null && (genesis != null || enrolment != null || officer != null)) {
      throw node.usageError("A signature is checked with the terms: give --terms FILE.");
    }
    byte[] bytes = StatementExplanation.decodeIfHexadecimal(node.readFile(file));
    StatementExplanation explanation = StatementExplanation.of(bytes);
    ProofCheck.Result signature =
        terms == null
            ? null
            : new ProofCheck(
                    bytes,
                    readProofKeys(node, genesis, terms),
                    null,
                    enrolment == null ? null : node.readFile(enrolment),
                    officer == null ? null : node.readFile(officer))
                .runOnStatement();
    StatementResult result =
        signature == null
            ? new StatementResult(
                List.of(),
                explanation.fault(),
                List.of("The signature was not checked. To check it, give --terms FILE."),
                explanation)
            : new StatementResult(
                signature.held(), signature.fault(), signature.open(), explanation);
    node.print(result, ProofCommand::printStatement);
    return result.fault() == null ? ExitCode.SUCCESS : ExitCode.REFUSED;
  }

  /** The members of {@link ProofCheck.Result}, and the statement's explanation. */
  private record StatementResult(
      List<String> held,
      @Nullable String fault,
      List<String> open,
      StatementExplanation explanation) {}

  private static void printStatement(Output output, StatementResult result) {
    StatementExplanation explanation = result.explanation();
    explanation
        .fields()
        .forEach(field -> output.printLine("%-22s %s".formatted(field.name(), field.value())));
    String refusal = explanation.fault();
    if (refusal == null) {
      output.printLine(
          "A node would accept this content, subject to the signature and the state of the line.");
    } else if (refusal.equals(result.fault())) {
      output.printLine("A node would not accept this statement.", Tone.BAD);
    } else {
      output.printLine("A node would not accept this statement. " + refusal, Tone.BAD);
    }
    printResult(output, result.held(), List.of(), result.fault(), result.open());
  }

  private static ProofCheck.Result verifyWithPolicy(
      NodeOptions node,
      byte[] proof,
      @Nullable Path policy,
      byte @Nullable [] statement,
      @Nullable Path genesis,
      @Nullable String key) {
    Path policyFile =
        policy == null ? node.dataFile("policy", "--policy FILE or --terms FILE") : policy;
    return new ProofCheck(
            proof,
            node.readFile(policyFile),
            statement,
            genesis == null ? null : node.readFile(genesis),
            key)
        .run();
  }

  private static int verifyCall(
      NodeOptions node,
      byte[] bytes,
      @Nullable Path genesis,
      @Nullable Path terms,
      List<byte[]> enrolments) {
    if (terms == null) {
      throw node.usageError(
          "A call is checked with the terms that were in force: give --terms FILE.");
    }
    CallProofCheck.Result result =
        CallFileCheck.check(bytes, readProofKeys(node, genesis, terms), enrolments);
    node.print(
        result,
        (output, found) ->
            printResult(output, found.held(), List.of(), found.fault(), found.open()));
    return result.fault() == null ? ExitCode.SUCCESS : ExitCode.REFUSED;
  }

  private static int verifyExchanges(
      NodeOptions node,
      byte[] bytes,
      @Nullable Path genesis,
      @Nullable Path terms,
      List<byte[]> enrolments) {
    if (terms == null) {
      throw node.usageError(
          "Exchanges are checked with the terms that were in force: give --terms FILE.");
    }
    ExchangeFileCheck.Result result =
        ExchangeFileCheck.check(bytes, readProofKeys(node, genesis, terms), enrolments);
    node.print(
        result,
        (output, found) ->
            printResult(output, found.held(), List.of(), found.fault(), found.open()));
    return result.fault() == null ? ExitCode.SUCCESS : ExitCode.REFUSED;
  }

  private static int verifyAccusation(
      NodeOptions node,
      byte[] bytes,
      @Nullable Path genesis,
      @Nullable Path terms,
      @Nullable String record) {
    if (terms == null) {
      throw node.usageError(
          "An accusation is checked with the terms you signed: give --terms FILE.");
    }
    Path genesisFile = genesis == null ? node.dataFile("genesis.cbor", "--genesis FILE") : genesis;
    AccusationCheck.Judgement judgement;
    try {
      judgement =
          AccusationFileCheck.check(
              bytes,
              node.readFile(genesisFile),
              node.readFile(terms),
              record == null
                  ? null
                  : PartyFiles.locate(
                      node.resolveRecordLocation(record), node.peerTlsContext(record)));
    } catch (IllegalArgumentException e) {
      throw node.usageError(String.valueOf(e.getMessage()));
    } catch (IOException | UncheckedIOException e) {
      throw new FileException(String.valueOf(e.getMessage()));
    }
    node.print(
        judgement,
        (output, found) ->
            printResult(
                output,
                found.held(),
                found.proved().stream().toList(),
                found.fault().orElse(null),
                List.of()));
    return judgement.proved().isPresent() ? ExitCode.SUCCESS : ExitCode.REFUSED;
  }

  private static ProofKeys readProofKeys(NodeOptions node, @Nullable Path genesis, Path terms) {
    Path genesisFile = genesis == null ? node.dataFile("genesis.cbor", "--genesis FILE") : genesis;
    try {
      return ProofKeys.of(node.readFile(genesisFile), node.readFile(terms));
    } catch (IllegalArgumentException e) {
      throw node.usageError(String.valueOf(e.getMessage()));
    }
  }

  private static int verifyBundle(
      NodeOptions node, byte[] bytes, @Nullable Path genesis, List<String> rootArguments) {
    Map<String, PublicKey> keys = new TreeMap<>();
    for (String each : rootArguments) {
      Map.Entry<String, PublicKey> root =
          BundleFileCheck.parseRootKey(each)
              .orElseThrow(() ->
                  node.usageError(
                      "--root expects PARTY=HEX, with the algorithm and the key as hexadecimal"
                          + " digits"));
      keys.put(root.getKey(), root.getValue());
    }
    if (keys.isEmpty()) {
      Path file = genesis == null ? node.dataFile("genesis.cbor", "--root PARTY=HEX") : genesis;
      keys.putAll(
          BundleFileCheck.decodeRootKeys(node.readFile(file))
              .orElseThrow(() -> node.usageError(file + " is not the genesis of a line")));
    }
    BundleCheck.Result result = BundleFileCheck.check(bytes, keys);
    node.print(
        result,
        (output, found) ->
            printResult(output, found.held(), found.accusations(), found.fault(), found.open()));
    return result.fault() == null ? ExitCode.SUCCESS : ExitCode.REFUSED;
  }

  private static void printResult(
      Output output,
      List<String> passedChecks,
      List<String> accusations,
      @Nullable String fault,
      List<String> skippedChecks) {
    passedChecks.forEach(line -> output.printLine("holds   " + line, Tone.GOOD));
    accusations.forEach(line -> output.printLine("PROOF   " + line, Tone.BAD));
    if (fault != null) {
      output.printLine("FAILS   " + fault, Tone.BAD);
    }
    skippedChecks.forEach(line -> output.printLine("open    " + line, Tone.CARE));
  }
}
