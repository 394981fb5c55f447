package hotline.cli.founding;

import hotline.api.view.TermsViews;
import hotline.cli.print.QuantityText;
import hotline.cli.setup.PartyFolder;
import hotline.line.base.RulesVersion;
import hotline.line.disclosure.PartyFile;
import hotline.line.party.Genesis;
import hotline.line.party.PartyTerms;
import hotline.line.terms.Clauses;
import hotline.line.terms.Membership;
import hotline.line.terms.PartyClauses;
import hotline.line.terms.Terms;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.keys.LineFolder;
import hotline.node.keys.SecretFiles;
import hotline.node.record.keys.SavedKeys;
import hotline.node.store.StoredFiles;
import hotline.node.succession.CarriedStates;
import hotline.node.succession.CarryOver;
import hotline.node.succession.CarryOverFolder;
import hotline.node.succession.LineSwitch;
import hotline.node.succession.OtherParties;
import hotline.record.cbor.CborBytes;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Creates or validates the line that succeeds a data folder's current line, and switches the folder
 * to it.
 *
 * <p>The parties retain their keys, which is safe because every signature covers the id of its
 * line. They therefore exchange no party files: the new host distributes those that it has. Nobody
 * has to trust the new host, because each party checks the root keys against its own copy of the
 * old terms, checks its own file against its own keys, and derives the new terms by itself.
 */
final class Succession {
  private final NodeConfig config;
  private final PartyFolder folder;
  private final Genesis genesis;
  private final Terms terms;
  private final TermsViews.Rules rules;
  private final SavedKeys savedKeys;

  /**
   * Creates an instance for the data folder's current line.
   *
   * @param terms the terms in force or, if the line never had any, their draft
   */
  Succession(
      NodeConfig config, PartyFolder folder, Genesis genesis, Terms terms, TermsViews.Rules rules)
      throws IOException {
    this.config = config;
    this.folder = folder;
    this.genesis = genesis;
    this.terms = terms;
    this.rules = rules;
    this.savedKeys = SavedKeys.read(config.data().resolve("urgent.keys"));
  }

  /** Returns the number of the rules version in force, also if the record is still empty. */
  private int rulesInForce() {
    return Math.max(rules.inForce(), genesis.rules().number());
  }

  /** Returns the parties of the current line that are not on the next one. */
  List<String> departingParties(LineFile next) {
    return terms.partyNames().stream()
        .filter(each -> !next.genesis().parties().contains(each))
        .toList();
  }

  /**
   * Builds the line file of a new line that this party hosts. A repeated call with the same
   * arguments returns the same file.
   *
   * @param newerFiles party files that replace the stored ones, by party
   */
  LineFile found(List<String> remaining, Map<String, byte[]> newerFiles, @Nullable String name)
      throws IOException {
    Map<String, byte[]> stored = storedPartyFiles();
    List<CborBytes> files = new ArrayList<>();
    List<Genesis.Founder> founders = new ArrayList<>();
    for (String party : remaining) {
      byte[] bytes = party.equals(config.party()) ? currentOwnFile() : newerFiles.get(party);
      if (bytes == null) {
        bytes = stored.get(party);
        if (bytes == null || !isUpToDate(LineFolder.parsePartyFile(party, bytes))) {
          throw new IOException(
              ("This folder has no party file with the current keys of %s. Ask %s to run hotline"
                      + " party export, and add the resulting file to this command.")
                  .formatted(party, party));
        }
      }
      PartyFile file = LineFolder.parsePartyFile(party, bytes);
      requireKnownKeys(file);
      files.add(new CborBytes(bytes));
      founders.add(new Genesis.Founder(party, file.root()));
    }
    String title =
        name == null
            ? QuantityText.truncate(String.join("-", remaining), Genesis.NAME_LENGTH_MAX)
            : name;
    if (title.isBlank() || title.length() > Genesis.NAME_LENGTH_MAX) {
      throw new IOException("Give --name with 1 to " + Genesis.NAME_LENGTH_MAX + " characters.");
    }
    Path prepared = config.data().resolve(LineSwitch.PREPARED_LINE_FILE);
    if (StoredFiles.exists(prepared)) {
      Optional<LineFile> earlier =
          LineFile.decode(Files.readAllBytes(prepared))
              .toOptional()
              .filter(each -> each.files().equals(files) && each.genesis().name().equals(title))
              .filter(each -> each.genesis().rules().number() >= rulesInForce());
      if (earlier.isPresent()) {
        return earlier.get();
      }
    }
    byte[] nonce = new byte[Genesis.NONCE_BYTES];
    new SecureRandom().nextBytes(nonce);
    LineFile next =
        new LineFile(
            config.party(), new Genesis(RulesVersion.NEWEST, title, founders, nonce), files);
    StoredFiles.replace(config.data(), LineSwitch.PREPARED_LINE_FILE, next.encode());
    return next;
  }

  private Map<String, byte[]> storedPartyFiles() throws IOException {
    Map<String, byte[]> files = new TreeMap<>();
    for (byte[] each : new LineFolder(config.data()).readPartyFileBytes()) {
      files.put(LineFolder.parsePartyFile("a party file", each).party(), each);
    }
    return files;
  }

  /** Returns this party's saved party file, or exports a new one if its keys have changed since. */
  private byte[] currentOwnFile() throws IOException {
    Optional<byte[]> saved = folder.savedOwnFile();
    PartyFile previous =
        saved.isPresent() ? LineFolder.parsePartyFile("this party's file", saved.get()) : null;
    if (previous != null && haveSameKeys(previous, folder.ownPartyFile())) {
      return saved.orElseThrow();
    }
    byte[] file =
        (previous == null
                ? folder.export(List.of())
                : folder.export(previous.urls(), previous.telephone()))
            .file();
    folder.saveOwnFile(file);
    return file;
  }

  /** Returns whether the keys in a party file are those that the current line accepts. */
  private boolean isUpToDate(PartyFile file) {
    PartyTerms agreed = terms.party(file.party()).orElseThrow();
    return file.root().equals(agreed.rootKey())
        && file.log().equals(agreed.logKey())
        && file.outcome().equals(agreed.outcomeKey())
        && file.cosigner().equals(agreed.cosignerKey())
        && !hasRevokedKey(file)
        && file.nodes().stream()
            .allMatch(node ->
                agreed.key(node.name()).equals(Optional.of(node.key()))
                    || savedKeys
                        .counting()
                        .contains(new SavedKeys.ValidKey(file.party(), node.name(), node.key())));
  }

  private boolean hasRevokedKey(PartyFile file) {
    return LineFolder.toPartyTerms(file)
        .keys()
        .anyMatch(
            key -> savedKeys.revoked().contains(new SavedKeys.RevokedKey(file.party(), key.id())));
  }

  private static boolean haveSameKeys(PartyFile one, PartyFile other) {
    return one.nodes().equals(other.nodes())
        && one.authority().equals(other.authority())
        && LineFolder.toPartyTerms(one)
            .keys()
            .toList()
            .equals(LineFolder.toPartyTerms(other).keys().toList());
  }

  private void requireKnownKeys(PartyFile file) throws IOException {
    String party = file.party();
    if (terms.party(party).filter(each -> each.rootKey().equals(file.root())).isEmpty()) {
      throw new IOException(
          "The current terms do not name %s with the root key in this file. Nothing was changed. Call %s."
              .formatted(party, party));
    }
    if (hasRevokedKey(file)) {
      throw new IOException(
          "The party file of %s contains a key that it has revoked. Nothing was changed. The new host needs a new party file of %s."
              .formatted(party, party));
    }
  }

  /** Checks a line file that the new host has sent. */
  void requireValid(LineFile next) throws IOException {
    // Throws if this release does not support the line's rules.
    RulesVersion nextRules = next.genesis().rules();
    if (nextRules.number() < rulesInForce()) {
      throw new IOException(
          "This file would take the line back from rules %d to rules %s. Nothing was changed. Call %s."
              .formatted(rulesInForce(), nextRules, next.host()));
    }
    if (StoredFiles.exists(
        LineSwitch.formerLineFolder(config.data(), next.genesis().lineId().toString()))) {
      throw new IOException(
          "This file belongs to a line that your party has already left. Ask the new host for its"
              + " latest file.");
    }
    Map<String, PartyFile> parties = next.parties();
    if (!List.copyOf(parties.keySet()).equals(next.genesis().parties())) {
      throw new IOException(
          "This file was not written by hotline line continue. Ask the new host for that file.");
    }
    PartyFile own = parties.get(config.party());
    if (own == null) {
      throw new IOException(
          "The new line does not include " + config.party() + ". Call " + next.host() + ".");
    }
    for (PartyFile each : parties.values()) {
      requireKnownKeys(each);
    }
    if (!haveSameKeys(own, folder.ownPartyFile())) {
      throw new IOException(
          ("This file has outdated keys of your party. Nothing was changed. Run hotline party"
                  + " export, and give the resulting file to %s, who adds it to the command.")
              .formatted(next.host()));
    }
  }

  /**
   * Derives the next line's first terms from the current terms. The result is the same at every
   * party that has the same terms. Observers and witnesses are omitted, because their nodes remain
   * on the old line.
   */
  Terms draftTerms(LineFile next) {
    Terms remaining = terms.toDraft().set(Clauses.HOST, next.host()).build();
    for (String party : departingParties(next)) {
      remaining = Membership.withoutParty(remaining, party);
    }
    List<PartyTerms> parties = new ArrayList<>();
    for (PartyFile file : next.parties().values()) {
      parties.add(
          new PartyTerms(
              file.party(),
              file.root(),
              LineFolder.toPartyTerms(file).nodes(),
              file.log(),
              file.outcome(),
              file.cosigner(),
              terms.party(file.party()).orElseThrow().posts()));
    }
    return remaining
        .toDraft()
        .setSerialNumber(1)
        .setPreviousTermsHash(Optional.empty())
        .set(Clauses.EPOCH, 1L)
        .set(PartyClauses.PARTIES, parties)
        .set(PartyClauses.OBSERVERS, List.of())
        .set(PartyClauses.WITNESSES, List.of())
        .set(Clauses.EFFECTIVE_US, Optional.empty())
        .set(Clauses.RULES, Optional.empty())
        .build();
  }

  /** Switches the stopped node's folder to the next line, and returns what is carried over. */
  CarryOver switchTo(LineFile next) throws IOException {
    Terms draft = draftTerms(next);
    NodeConfigFile settings = nextSettings(next);
    Map<String, byte[]> stored = storedPartyFiles();
    CarryOverFolder earlier = new CarryOverFolder(config.data());
    record Open(CarryOver items, CarriedStates states, OtherParties others) {}
    Open open =
        FormerLine.readOffline(
            config,
            node -> {
              CarryOver own =
                  FormerLine.openItems(node, config.data(), genesis, departingParties(next));
              CarryOver all =
                  earlier.exists()
                      ? own.withUnfinishedItemsOf(earlier.readItems(), earlier.readDone())
                      : own;
              return new Open(
                  all,
                  CarriedStates.of(node.api(), all, earlier.readStates()),
                  FormerLine.otherParties(node, next.genesis().parties()));
            });

    CarryOver items = open.items();
    OtherParties others =
        open.others().withUnfinishedItemsOf(earlier.readOtherParties(), earlier.readDone());
    LineSwitch.run(
        config,
        incoming -> {
          for (CborBytes each : next.files()) {
            PartyFile file = LineFolder.parsePartyFile("a party file", each.bytes());
            byte[] known = stored.get(file.party());
            // The stored file may have newer addresses than the host's copy.
            boolean useKnown =
                known != null && haveSameKeys(file, LineFolder.parsePartyFile(file.party(), known));
            if (!file.party().equals(config.party())) {
              PartyFile _ =
                  new LineFolder(incoming)
                      .importPartyFile(useKnown ? Objects.requireNonNull(known) : each.bytes());
            }
          }
          Files.write(incoming.resolve(LineFolder.GENESIS_FILE), next.genesis().encoded().encode());
          SecretFiles.write(incoming.resolve(NodeConfigFile.FILE_NAME), settings.toToml());
          new CarryOverFolder(incoming).create(items, open.states(), others, draft, next.encode());
        });
    return items;
  }

  /** Returns the current settings with the new host, and without the departed parties. */
  private NodeConfigFile nextSettings(LineFile next) throws IOException {
    var values = NodeConfigFile.readFrom(config.data()).values().deepCopy();
    values.remove(List.of("host", "follow", "peers"));
    NodeConfigFile settings = new NodeConfigFile(values);
    Map<String, List<URI>> peers = new TreeMap<>(config.peers());
    peers.keySet().retainAll(next.genesis().parties());
    peers.remove(next.host());
    if (!peers.isEmpty()) {
      settings = settings.withPeers(peers);
    }
    if (!next.host().equals(config.party())) {
      List<URI> known = folder.settings().peers().getOrDefault(next.host(), List.of());
      String follow =
          known.isEmpty()
              ? String.join(" ", next.hostUrls())
              : known.stream().map(URI::toString).collect(Collectors.joining(" "));
      if (follow.isEmpty()) {
        throw new IOException(
            "No address of %s is known. Add it to %s under [peers]."
                .formatted(next.host(), NodeConfigFile.FILE_NAME));
      }
      settings = settings.withSetting("host", next.host()).withSetting("follow", follow);
    }
    NodeConfigFile.parse(settings.toToml()).toNodeConfig(config.data()).requireTlsUnlessLoopback();
    return settings;
  }
}
