package hotline.cli.keys;

import hotline.api.RefusalCodes;
import hotline.api.RefusedException;
import hotline.api.query.KeyApi;
import hotline.api.request.KeyRequest;
import hotline.cli.client.LineClient;
import hotline.cli.command.IdLookup;
import hotline.cli.command.NodeOptions;
import hotline.cli.command.RootOptions;
import hotline.cli.print.Output;
import hotline.cli.print.Output.Tone;
import hotline.cli.print.QuantityText;
import hotline.cli.print.Table;
import hotline.cli.setup.NodeSettings;
import hotline.cli.setup.PartyFolder;
import hotline.line.body.KeyBody;
import hotline.line.body.WatchBody;
import hotline.record.signature.PublicKey;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code hotline key} commands, which list, create, enrol and revoke keys. */
@Command(
    name = "key",
    addMethodSubcommands = false,
    description = {
      "Manages the parties' keys: lists, creates, enrols and revokes them.",
      "A party enrols and revokes its keys with its root key. This takes effect at once and needs"
          + " no other party's consent."
    })
public final class KeyCommand {
  @Command(
      description =
          "Lists every party's keys, with the entries at which they were enrolled and revoked.",
      footer = "hotline key list --data south")
  int list(@Mixin NodeOptions node) {
    return node.queryAndPrint(api -> api.partyKeys().keys(), KeyCommand::printKeys);
  }

  private static void printKeys(Output output, List<KeyApi.Key> keys) {
    Instant now = Instant.now();
    Table.of(keys)
        .column("PARTY", each -> each.party() + (each.own() ? " (own)" : ""))
        .column("PURPOSE", each -> formatPurpose(each))
        .column("KEY", each -> each.id() + (each.used() ? " (in use)" : ""))
        .column("STATE", each -> formatState(each))
        .column(
            "SIGNED",
            each ->
                each.said() == null
                    ? QuantityText.MISSING_VALUE
                    : QuantityText.formatTime(each.said(), now))
        .column("REASON", each -> QuantityText.textOrDash(each.reason()))
        .print(output, "No terms name any key yet.");
  }

  private static String formatPurpose(KeyApi.Key key) {
    String owner = key.officer() == null ? key.node() : key.officer();
    return owner == null
        ? key.purpose().word()
        : key.purpose().word() + " " + QuantityText.textOrDash(owner);
  }

  private static String formatState(KeyApi.Key key) {
    String pending = key.recorded() ? "" : ", not recorded yet";
    if (!key.counts()) {
      return "revoked" + (key.revoked() == null ? "" : " at entry " + key.revoked()) + pending;
    }
    return (key.enrolled() != null
            ? "enrolled at entry " + key.enrolled()
            : key.recorded() ? "by the terms" : "enrolled")
        + pending;
  }

  @Command(
      name = "new",
      description = {
        "Creates a new key for this node and shows it. The node continues to sign with its current"
            + " key.",
        "Until the new key is put in use, running this again shows the same key."
      },
      footer = "hotline key new --data south")
  int createKey(@Mixin NodeOptions node, @Mixin NodeSettings settings) {
    return node.runOnFolder(
        settings,
        folder -> PublicKeyView.of(folder.nextKey()),
        (output, shown) -> {
          shown.print(output);
          output.printLine(
              "Enrol it with the root key (hotline key enrol), stop the node, and put it in use"
                  + " (hotline key use).",
              Tone.CARE);
        });
  }

  /** The printed and JSON form of a public key. */
  record PublicKeyView(String id, String key) {
    static PublicKeyView of(PublicKey key) {
      return new PublicKeyView(key.id().toString(), HexFormat.of().formatHex(key.encoded()));
    }

    void print(Output output) {
      output.printLine("key  " + key);
      output.printLine("id   " + id);
    }
  }

  @Command(
      description =
          "Puts this node's new key in use and deletes the old one. The node must be stopped.",
      footer = "hotline key use --data south")
  int use(@Mixin NodeOptions node, @Mixin NodeSettings settings) {
    return node.runOnFolder(
        settings,
        folder -> PublicKeyView.of(folder.useNextKey()),
        (output, shown) -> {
          shown.print(output);
          output.printLine("The node will sign with this key from its next start.");
        });
  }

  @Command(
      name = "replace-cosigner",
      description = {
        "Creates a new cosigner key and deletes the old one. The node must be stopped.",
        "This party cannot confirm entries until new terms name the new key."
      },
      footer = "hotline key replace-cosigner --data south")
  int replaceCosigner(@Mixin NodeOptions node, @Mixin NodeSettings settings) {
    return node.runOnFolder(
        settings,
        folder -> PublicKeyView.of(folder.replaceCosigner()),
        (output, shown) -> {
          shown.print(output);
          output.printLine(
              "Export a new party file, start the node, and propose terms with that file (hotline"
                  + " terms change --party FILE). Until all have signed, no entry is confirmed.",
              Tone.CARE);
        });
  }

  @Command(
      description = {
        "Moves the root key out of the data folder to a removable medium, to be kept in a safe.",
        "The key is deleted from the folder only after the copy has been written and read back."
      },
      footer = "hotline key away --data south --to /media/stick/south.root")
  int away(
      @Mixin NodeOptions node,
      @Mixin NodeSettings settings,
      @Option(names = "--to", required = true, paramLabel = "FILE") Path to) {
    return node.runOnFolder(
        settings,
        folder -> PublicKeyView.of(folder.moveRootKey(to)),
        (output, shown) -> {
          shown.print(output);
          output.printLine(
              "The root key is in "
                  + to
                  + " and nowhere else. Make a second copy, and keep both in"
                  + " different safes: nobody can replace it.",
              Tone.CARE);
        });
  }

  @Command(
      description = {
        "Creates new keys for a party that has lost its data folder but still has its root key.",
        "The root key stays on its medium. Afterwards, enrol the new node key and agree new terms"
            + " with the other parties."
      },
      footer =
          "hotline key restore --data new --party south --disclosure broad --root /media/stick/south.root")
  int restore(
      @Mixin NodeOptions node,
      @Mixin NodeSettings settings,
      @Option(names = "--root", required = true, paramLabel = "FILE") Path root) {
    return node.runOnConfig(
        settings,
        config -> PublicKeyView.of(PartyFolder.renewKeys(config, root)),
        (output, shown) -> {
          shown.print(output);
          output.printLine(
              "Add the other parties' files and join the line, start the node, and enrol this key"
                  + " (hotline key enrol).",
              Tone.CARE);
        });
  }

  @Command(
      description = {
        "Enrols an additional key for one of this party's nodes, using the root key. Existing keys"
            + " remain valid.",
        "With --officer, it enrols the key of a person, who signs inside the node's statements.",
        "The node submits the enrolment. On a machine without a node, use --genesis and --out to"
            + " sign it only."
      },
      footer = "hotline key enrol --data south --root /media/stick/south.root 0188d2…")
  int enrol(
      @Mixin NodeOptions node,
      @Mixin RootOptions root,
      @Parameters(paramLabel = "KEY", description = "The public key, as shown by key new.")
          String key,
      @Option(
              names = "--for",
              paramLabel = "NAME",
              description =
                  "The node that owns the key, as named in the terms (default: this node).")
          @Nullable String name,
      @Option(
              names = "--officer",
              paramLabel = "NAME",
              description =
                  "The officer who owns the key, by the name that the party uses on this line.")
          @Nullable String officer) {
    PublicKey publicKey = parseKey(key);
    if (officer != null) {
      if (name != null
          || officer.isBlank()
          || officer.length() > WatchBody.OFFICER_NAME_LENGTH_MAX) {
        throw node.usageError(
            "Give either --for or --officer. An officer's name must have 1 to 40 characters.");
      }
      KeyBody enrol = new KeyBody.EnrolOfficer(officer, publicKey);
      return root.isOffline()
          ? root.signOffline(node, enrol)
          : root.signAndSubmit(node, _ -> enrol);
    }
    if (root.isOffline()) {
      if (name == null) {
        throw node.usageError("Which node is it for? Give --for NAME.");
      }
      return root.signOffline(node, new KeyBody.Enrol(name, publicKey));
    }
    return root.signAndSubmit(
        node, line -> new KeyBody.Enrol(name == null ? line.line().node() : name, publicKey));
  }

  @Command(
      description = {
        "Lists the keys that this party's officers have created in their browsers and asked to have"
            + " enrolled.",
        "Before you enrol a key, compare it with the officer, in person or by voice."
      },
      footer = "hotline key requests --data south")
  int requests(@Mixin NodeOptions node) {
    return node.queryAndPrint(api -> api.partyKeys().keyRequests(), KeyCommand::printRequests);
  }

  private static void printRequests(Output output, List<KeyApi.RequestedKey> requests) {
    Instant now = Instant.now();
    Table.of(requests)
        .column("OFFICER", each -> QuantityText.textOrDash(each.officer()))
        .column("ID", each -> each.id())
        .column("ASKED", each -> QuantityText.formatTime(each.asked(), now))
        .column("KEY", each -> each.key())
        .print(output, "No officer has requested an enrolment.");
  }

  @Command(
      description = {
        "Permanently revokes one of this party's keys, using the root key.",
        "Each node rejects the key as soon as it receives the revocation, and the record does so"
            + " from that entry on."
      },
      footer =
          "hotline key revoke --data south --root /media/stick/s.root 53be8f0a --reason stolen")
  int revoke(
      @Mixin NodeOptions node,
      @Mixin RootOptions root,
      @Parameters(paramLabel = "KEY", description = "The full key, or a prefix of its id.")
          String key,
      @Option(
              names = "--reason",
              paramLabel = "TEXT",
              defaultValue = "",
              description = "The reason, which the other parties see (up to 500 characters).")
          String reason) {
    return root.isOffline()
        ? root.signOffline(node, new KeyBody.Revoke(parseKey(key), reason))
        : root.signAndSubmit(node, line -> new KeyBody.Revoke(findOwnKey(line, key), reason));
  }

  private static PublicKey findOwnKey(LineClient line, String typed) {
    List<KeyApi.Key> ownKeys = line.partyKeys().keys().stream().filter(KeyApi.Key::own).toList();
    return parseKey(
        ownKeys.stream().anyMatch(each -> each.key().equals(typed)) || typed.length() > 16
            ? typed
            : IdLookup.find(ownKeys, each -> Map.entry(each.id(), each.key()), typed, "key").key());
  }

  private static PublicKey parseKey(String typed) {
    try {
      return PublicKey.decode(HexFormat.of().parseHex(typed))
          .orElseThrow(
              () -> new RefusedException(RefusalCodes.NOT_A_KEY, typed + " is not a valid key."));
    } catch (IllegalArgumentException e) {
      throw new RefusedException(
          RefusalCodes.NOT_A_KEY,
          "A key must be given in hexadecimal digits, as key new and key list show it.");
    }
  }

  @Command(
      description = {
        "Submits a statement that key enrol or key revoke signed on another machine.",
        "Submit it to this party's node or, if that node is compromised, to any other party's node."
      },
      footer = "hotline key send --data north south.revocation")
  int send(@Mixin NodeOptions node, @Parameters(paramLabel = "FILE") Path file) {
    byte[] statement = node.readFile(file);
    return node.submit(new KeyRequest.Tell(statement));
  }
}
