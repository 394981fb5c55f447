package hotline.cli.terms;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.query.LineApi;
import hotline.api.query.TermsSheetApi;
import hotline.api.request.TermsRequest;
import hotline.api.view.TermsState;
import hotline.api.view.TermsViews;
import hotline.cli.command.AtOption;
import hotline.cli.command.ExitCode;
import hotline.cli.command.IdLookup;
import hotline.cli.command.ItemIds;
import hotline.cli.command.NodeOptions;
import hotline.cli.setup.FirstTerms;
import hotline.cli.setup.GuestFiles;
import hotline.cli.setup.NodeSettings;
import hotline.cli.setup.SheetEditor;
import hotline.cli.setup.SheetFile;
import hotline.line.rule.Refusals;
import hotline.line.sheet.Sheet;
import hotline.line.terms.Terms;
import hotline.record.cbor.Decoded;
import hotline.text.BadInput;
import hotline.text.TextDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The {@code hotline terms} commands, which draft, propose, sign and show the parties' agreement.
 */
@Command(
    name = "terms",
    addMethodSubcommands = false,
    description =
        "Manages the terms, which come into force once every party has signed the same bytes.")
public final class TermsCommand {
  private static final String HASH_PARAMETER_HELP = "The hash of the terms, or a prefix of it.";

  @Command(
      description = "Shows the terms in force and any proposed terms, clause by clause.",
      footer = "hotline terms show --data north")
  int show(@Mixin NodeOptions node, @Mixin AtOption at) {
    return node.queryAndPrint(
        line -> at.selectView(line).terms().currentTerms(), TermsPrinter::printAllTerms);
  }

  @Command(
      description =
          "Shows proposals that did not come into force, with the reason, such as a veto.",
      footer = "hotline terms ended --data north")
  int ended(@Mixin NodeOptions node, @Mixin AtOption at) {
    return node.queryAndPrint(
        line -> at.selectView(line).terms().endedTerms(), TermsPrinter::printEndedProposals);
  }

  @Command(
      description = "Compares terms with those in force, clause by clause.",
      footer = "hotline terms diff --data south 556ee0e02e9a")
  int diff(
      @Mixin NodeOptions node,
      @Mixin AtOption at,
      @Parameters(paramLabel = "HASH", description = HASH_PARAMETER_HELP) String hash) {
    return node.queryAndPrint(
        line ->
            ItemIds.requireFound(
                at.selectView(line).terms().termsDiff(resolveTermsHashIncludingEnded(line, hash)),
                "terms",
                hash),
        TermsPrinter::printDiff);
  }

  @Command(
      description = "Writes terms to a file, in the exact encoding that is signed.",
      footer = "hotline terms save --data south --out terms.cbor 556ee0e02e9a")
  int save(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "HASH", description = HASH_PARAMETER_HELP) String hash,
      @Option(names = "--out", required = true, paramLabel = "FILE") Path out) {
    return node.withClient(line ->
        node.writeNewFile(
            out,
            ItemIds.requireFound(
                line.terms().termsBytes(resolveTermsHashIncludingEnded(line, hash)),
                "terms",
                hash)));
  }

  @Command(
      description = {
        "Prints an editable sheet for the next terms, with the current value of every clause and a"
            + " comment.",
        "Edit it in any editor, review the changes with terms check, and then propose it."
      },
      footer = "hotline terms sheet --data north --out next.toml")
  int sheet(
      @Mixin NodeOptions node,
      @Option(
              names = "--out",
              paramLabel = "FILE",
              description = "Write the sheet to this file instead of printing it.")
          @Nullable Path out) {
    return out == null
        ? node.queryAndPrint(api -> api.termsSheets().termsSheet(), TermsPrinter::printSheet)
        : node.withClient(line ->
            node.writeNewFile(
                out,
                SheetFile.formatToml(line.termsSheets().termsSheet())
                    .getBytes(StandardCharsets.UTF_8)));
  }

  @Command(
      description = "Shows the changes or errors in a sheet, without proposing it.",
      footer = "hotline terms check --data north next.toml")
  int check(@Mixin NodeOptions node, @Parameters(paramLabel = "FILE") Path file) {
    TermsRequest.Sheet sheet = parseSheet(file, node.readFile(file));
    return node.withClient(line -> {
      TermsSheetApi.Filled filled = line.termsSheets().checkTermsSheet(sheet);
      node.print(filled, TermsPrinter::printSheetCheck);
      return filled.hash() == null ? ExitCode.REFUSED : ExitCode.SUCCESS;
    });
  }

  private static TermsRequest.Sheet parseSheet(Path file, byte[] bytes) {
    try {
      return SheetFile.parseToml(TextDecoder.decodeStrictly(bytes, file.toString()));
    } catch (BadInput e) {
      throw new RefusedException(RefusalCodes.NOT_UNDERSTOOD, e.sentence().toString());
    } catch (IllegalArgumentException e) {
      throw new RefusedException(
          RefusalCodes.NOT_UNDERSTOOD, file + " is not a valid sheet of terms: " + e.getMessage());
    }
  }

  @Command(
      description =
          "Proposes terms from a sheet or an encoded terms file. Proposing also signs them.",
      footer = "hotline terms propose --data north --lapses 2026-12-01T12:00Z next.toml")
  int propose(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "FILE", description = "A sheet, or terms encoded as CBOR.")
          Path file,
      @Option(
              names = "--lapses",
              paramLabel = "TIME",
              description = "The deadline for signing (default: none).")
          @Nullable String lapses) {
    byte[] bytes = node.readFile(file);
    if (SheetFile.isEncodedTerms(bytes)) {
      return node.submit(new TermsRequest.Propose(bytes, lapses));
    }
    TermsRequest.Sheet sheet = parseSheet(file, bytes);
    return node.submit(
        new TermsRequest.Sheet(sheet.after(), sheet.clauses(), sheet.hash(), lapses));
  }

  @Command(
      description = "Signs proposed terms.",
      footer = "hotline terms sign --data south 556ee0e02e9a")
  int sign(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "HASH", description = HASH_PARAMETER_HELP) String hash) {
    return submitDecision(node, hash, TermsRequest.Verb.SIGN, "", "");
  }

  @Command(
      description = "Refuses proposed terms. The veto is recorded with its scope and reason.",
      footer = {
        "hotline terms refuse --data south --scope \"the east\" --reason \"Too wide.\"",
        "556ee0e02e9a"
      })
  int refuse(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "HASH", description = HASH_PARAMETER_HELP) String hash,
      @Option(names = "--reason", required = true, paramLabel = "TEXT") String reason,
      @Option(
              names = "--scope",
              defaultValue = "",
              paramLabel = "TEXT",
              description = "The part of the terms to which the refusal applies (default: all).")
          String scope) {
    return submitDecision(node, hash, TermsRequest.Verb.REFUSE, reason, scope);
  }

  @Command(
      description = "Withdraws terms that this party has proposed.",
      footer = "hotline terms withdraw --data north 556ee0e02e9a")
  int withdraw(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "HASH", description = HASH_PARAMETER_HELP) String hash) {
    return submitDecision(node, hash, TermsRequest.Verb.WITHDRAW, "", "");
  }

  @Command(
      description = {
        "Brings agreed terms into force once their effective time has arrived.",
        "The nodes normally do this automatically. Use this command only if none of them has."
      },
      footer = "hotline terms begin --data north 556ee0e02e9a")
  int begin(
      @Mixin NodeOptions node,
      @Parameters(paramLabel = "HASH", description = HASH_PARAMETER_HELP) String hash) {
    return submitDecision(node, hash, TermsRequest.Verb.BEGIN, "", "");
  }

  private static int submitDecision(
      NodeOptions node, String hash, TermsRequest.Verb verb, String reason, String scope) {
    return node.submit(
        line -> new TermsRequest.Decide(resolveTermsHash(line, hash), verb, reason, scope));
  }

  @Command(
      description = {
        "Drafts the first terms, with default values, for the parties known in --data.",
        "With --like, it copies the terms of another line, but uses the parties' current keys.",
        "The node need not be running."
      },
      footer = "hotline terms draft --data north --out terms.cbor --category transit")
  int draft(
      @Mixin NodeOptions node,
      @Mixin NodeSettings settings,
      @Option(names = "--out", required = true, paramLabel = "FILE") Path out,
      @Option(
              names = "--category",
              paramLabel = "NAME",
              description =
                  "A category of activity. Give at least one, unless you use --like. May be"
                      + " repeated.")
          @Nullable List<String> categories,
      @Option(
              names = "--like",
              paramLabel = "FILE",
              description = "The terms of another line, written by terms save.")
          @Nullable Path like,
      @Mixin ClauseOptions clauses) {
    if ((categories == null) == (like == null)) {
      throw node.usageError("Give the categories with --category NAME, or terms with --like FILE.");
    }
    return node.runOnFolder(
        settings,
        folder -> {
          String host = settings.loadConfig(folder.data()).hostParty();
          Sheet sheet =
              like == null
                  ? FirstTerms.defaultSheet(
                      host, folder.founderPartyFiles().values(), orEmpty(categories))
                  : FirstTerms.sheetCopiedFrom(
                      readTermsFile(node, like), host, folder.founderPartyFiles().values());
          Terms terms = buildTerms(node, () -> clauses.applyTo(new SheetEditor(sheet)));
          node.writeFile(out, terms.encode());
          return TermsPrinter.DraftSummary.of(terms, List.of());
        },
        (output, drafted) -> TermsPrinter.printDraft(output, out, drafted));
  }

  @Command(
      description = {
        "Drafts the next terms from those in force, changing only the given clauses.",
        "A new value replaces an existing one with the same name."
      },
      footer = {
        "hotline terms change --data north --out next.cbor",
        "--third-party \"relief=Relief flights\" --horizontal \"6 NM\""
      })
  int change(
      @Mixin NodeOptions node,
      @Option(names = "--out", required = true, paramLabel = "FILE") Path out,
      @Option(
              names = "--category",
              paramLabel = "NAME",
              description = "A category to add. May be repeated.")
          @Nullable List<String> categories,
      @Mixin ClauseOptions clauses,
      @Option(
              names = "--third-party",
              paramLabel = "NAME=TITLE",
              description = "A third party to add. May be repeated.")
          @Nullable List<String> thirdParties,
      @Option(
              names = "--seats",
              paramLabel = "PARTY=SEAT,SEAT…",
              description = "All of a party's seats in the working group. May be repeated.")
          @Nullable List<String> seats,
      @Option(
              names = "--without",
              paramLabel = "NAME",
              description = "The name of a value or party to remove. May be repeated.")
          @Nullable List<String> without,
      @Option(
              names = "--party",
              paramLabel = "FILE",
              description = "The party file of a party to add. May be repeated.")
          @Nullable List<Path> parties,
      @Option(
              names = "--horizontal",
              paramLabel = "DISTANCE",
              description = "The minimum horizontal separation.")
          @Nullable String horizontal,
      @Option(
              names = "--vertical",
              paramLabel = "FEET",
              description = "The minimum vertical separation.")
          @Nullable Long verticalFt,
      @Option(
              names = "--effective",
              paramLabel = "TIME",
              description =
                  "When the terms come into force (default: as soon as all parties have signed).")
          @Nullable String effective) {
    return node.withClient(line -> {
      Terms before = fetchTermsInForce(line);
      List<String> leaving =
          before.partyNames().stream().filter(orEmpty(without)::contains).toList();
      Terms next =
          buildTerms(
              node,
              () ->
                  clauses.applyTo(
                      new SheetEditor(
                              Sheet.forNextTerms(
                                  before, GuestFiles.readPartyTerms(orEmpty(parties)), leaving))
                          .removeRows(orEmpty(without), leaving)
                          .add("categories", orEmpty(categories))
                          .add("third-parties", orEmpty(thirdParties))
                          .set("separation-horizontal", horizontal)
                          .set(
                              "separation-vertical", verticalFt == null ? null : verticalFt + " ft")
                          .set("effective", effective)
                          .setSeats(orEmpty(seats))));
      node.writeFile(out, next.encode());
      node.print(
          TermsPrinter.DraftSummary.of(next, List.of(before)),
          (output, drafted) -> TermsPrinter.printDraft(output, out, drafted));
      return ExitCode.SUCCESS;
    });
  }

  private static Terms buildTerms(NodeOptions node, Supplier<SheetEditor> edit) {
    try {
      return ClauseOptions.buildTerms(edit.get(), node);
    } catch (IllegalArgumentException e) {
      throw node.usageError(String.valueOf(e.getMessage()));
    }
  }

  private static Terms readTermsFile(NodeOptions node, Path file) {
    return switch (Terms.decode(node.readFile(file))) {
      case Decoded.Value<Terms>(Terms terms) -> terms;
      case Decoded.Fault<Terms>(String sentence) ->
          throw new RefusedException(
              RefusalCodes.NOT_TERMS, file + " does not contain valid terms: " + sentence + ".");
    };
  }

  private static <T> List<T> orEmpty(@Nullable List<T> typed) {
    return typed == null ? List.of() : typed;
  }

  private static Terms fetchTermsInForce(LineApi line) {
    String hash =
        line.terms().currentTerms().stream()
            .filter(each -> each.state() == TermsState.IN_FORCE)
            .map(TermsViews.Terms::hash)
            .findFirst()
            .orElseThrow(() ->
                new RefusedException(
                    Refusals.NO_TERMS.code(),
                    "No terms are in force: begin with \"terms draft\"."));
    byte[] bytes = ItemIds.requireFound(line.terms().termsBytes(hash), "terms", hash);
    if (Terms.decode(bytes) instanceof Decoded.Value<Terms>(Terms terms)
        && terms.hash().hex().equals(hash)) {
      return terms;
    }
    throw new RefusedException(
        RefusalCodes.NOT_A_NODE,
        "The bytes that the node returned for terms " + hash + " do not match that hash.");
  }

  /**
   * Returns the full hash of the current or proposed terms whose hash starts with the given prefix.
   */
  public static String resolveTermsHash(LineApi line, String hash) {
    return IdLookup.find(
            line.terms().currentTerms(),
            each -> Map.entry(each.hash(), ""),
            hash,
            "proposal of terms")
        .hash();
  }

  /** Works like {@link #resolveTermsHash}, but also accepts the full hash of an ended proposal. */
  private static String resolveTermsHashIncludingEnded(LineApi line, String hash) {
    return line.terms().endedTerms().stream()
        .map(TermsViews.Terms::hash)
        .filter(each -> each.equals(hash))
        .findFirst()
        .orElseGet(() -> resolveTermsHash(line, hash));
  }
}
