package hotline.cli.founding;

import hotline.cli.print.QuantityText;
import hotline.cli.setup.PartyFolder;
import hotline.line.base.RulesVersion;
import hotline.line.disclosure.PartyFile;
import hotline.line.party.Genesis;
import hotline.node.config.NodeConfig;
import hotline.node.config.NodeConfigFile;
import hotline.node.config.PartyProfile;
import hotline.node.keys.LineFolder;
import hotline.node.record.keys.SavedKeys;
import hotline.node.store.StoredFiles;
import hotline.record.cbor.CborBytes;
import hotline.record.cbor.Decoded;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Exchanges the setup files between the parties. Each party gives the host its party file, and the
 * host gives every party the {@link LineFile}. All checks are made before anything from another
 * party is stored.
 *
 * <p>A file's phrase is its full SHA-256 hash, so it covers every key, every address and the host's
 * name. It is not shortened, because a dishonest host could try keys until two line files have the
 * same short phrase, and such a birthday attack halves the effective number of bits. It uses no
 * words, because the parties share no language. It is confirmed before the file is stored, because
 * a stored party file gives access to the record within seconds.
 */
final class FileExchange {
  private final NodeConfig config;
  private final PartyFolder folder;
  private final LineFolder lineFolder;
  private final Dialog dialog;
  private final List<String> expectedPhrases;

  /**
   * Creates an exchange. If {@code expectedPhrases} is empty, the user confirms each file
   * interactively.
   */
  FileExchange(NodeConfig config, PartyFolder folder, Dialog dialog, List<String> expectedPhrases) {
    this.config = config;
    this.folder = folder;
    this.lineFolder = new LineFolder(config.data());
    this.dialog = dialog;
    this.expectedPhrases = List.copyOf(expectedPhrases);
  }

  /**
   * Imports party files at the host, and founds the line if it does not exist yet.
   *
   * @param profile the profile of the party whose file is given, or null to leave it unchanged
   */
  LineFile admitParties(
      Map<Path, byte[]> files, @Nullable String name, @Nullable PartyProfile profile)
      throws IOException {
    Map<String, byte[]> added = new TreeMap<>();
    for (var file : files.entrySet()) {
      if (LineFile.decode(file.getValue()).toOptional().isPresent()) {
        throw new IOException(
            file.getKey() + " is a line file, but this party is the host. Agree on one host.");
      }
      PartyFile party = LineFolder.parsePartyFile(file.getKey().toString(), file.getValue());
      if (party.party().equals(config.party()) || added.containsKey(party.party())) {
        throw new IOException(
            file.getKey()
                + " is a second file of "
                + party.party()
                + ". Give one file of each other party.");
      }
      requireKnownRoot(party);
      added.put(party.party(), file.getValue());
    }
    Optional<Genesis> line = folder.genesis();
    Map<String, CborBytes> all = knownPartyFiles(line);
    added.forEach((party, file) -> all.put(party, new CborBytes(file)));
    if (all.size() > Genesis.PARTIES_MAX) {
      throw new IOException("A line has at most " + Genesis.PARTIES_MAX + " parties.");
    }
    String first = added.keySet().iterator().next();
    String urgent = config.urgentParty();
    if (profile == PartyProfile.URGENT || (profile != null && first.equals(urgent))) {
      urgent = profile == PartyProfile.URGENT ? first : null;
    }
    if (urgent != null && !all.keySet().equals(Set.of(config.party(), urgent))) {
      throw new IOException(
          ("A line with a party of the urgent profile (%s) has no further parties, but this one would have %s."
                  + " Nothing was changed. Set up a separate line, in another folder.")
              .formatted(urgent, QuantityText.formatList(List.copyOf(all.keySet()))));
    }
    String title =
        name == null
            ? QuantityText.truncate(String.join("-", all.keySet()), Genesis.NAME_LENGTH_MAX)
            : name;
    if (title.isBlank() || title.length() > Genesis.NAME_LENGTH_MAX) {
      throw new IOException("Give --name with 1 to " + Genesis.NAME_LENGTH_MAX + " characters.");
    }
    List<CborBytes> distributed = List.copyOf(all.values());
    if (line.isPresent()) {
      LineFile _ = new LineFile(config.party(), line.get(), distributed);
    }
    for (byte[] file : added.values()) {
      PartyFile party = LineFolder.parsePartyFile("this file", file);
      printParty(party);
      dialog.confirmFingerprint(file, expectedPhrases, party.party());
    }
    if (profile != null && !Objects.equals(urgent, config.urgentParty())) {
      String toml = NodeConfigFile.readFrom(config.data()).withProfile(first, profile).toToml();
      StoredFiles.replace(
          config.data(), NodeConfigFile.FILE_NAME, toml.getBytes(StandardCharsets.UTF_8));
    }
    for (byte[] file : added.values()) {
      PartyFile _ = folder.addPartyFile(file);
    }
    Genesis genesis = line.isPresent() ? line.get() : folder.foundLine(title);
    return new LineFile(config.party(), genesis, distributed);
  }

  /**
   * Returns the parties that the current terms name, or an empty list if there are no terms yet.
   */
  private List<String> partiesInForce() throws IOException {
    return SavedKeys.read(config.data().resolve("urgent.keys")).parties();
  }

  /**
   * Returns the party files of this party and of the line's other parties. Observers' files are not
   * distributed.
   */
  private Map<String, CborBytes> knownPartyFiles(Optional<Genesis> line) throws IOException {
    Set<String> parties = new TreeSet<>(partiesInForce());
    parties.addAll(line.isPresent() ? line.get().parties() : lineFolder.readPartyFiles().keySet());
    Map<String, CborBytes> files = new TreeMap<>();
    for (byte[] file : lineFolder.readPartyFileBytes()) {
      files.put(LineFolder.parsePartyFile("a party file", file).party(), new CborBytes(file));
    }
    files.keySet().retainAll(parties);
    Optional<byte[]> saved = folder.savedOwnFile();
    byte[] own = saved.isPresent() ? saved.get() : folder.export(List.of()).file();
    folder.saveOwnFile(own);
    files.put(config.party(), new CborBytes(own));
    return files;
  }

  /**
   * Imports the host's line file at a party other than the host. Party files that are already
   * stored are not replaced.
   */
  LineFile joinLine(Path name, byte[] bytes) throws IOException {
    LineFile line =
        switch (LineFile.decode(bytes)) {
          case Decoded.Value<LineFile>(LineFile decoded) -> decoded;
          case Decoded.Fault<LineFile>(String reason) ->
              throw new IOException(
                  PartyFile.parseAndVerify(bytes).toOptional().isPresent()
                      ? name + " is a party file. Give it to the host, " + config.hostParty() + "."
                      : name
                          + " is not a valid line file: "
                          + reason
                          + ". Ask the host for it again.");
        };
    requireCompatible(line);
    Map<String, PartyFile> others = line.parties();
    others.remove(config.party());
    dialog.output().printLine("Line " + line.genesis().name() + ", hosted by " + line.host() + ".");
    others.values().forEach(this::printParty);
    dialog.output().printLine("The line begins with rules " + line.genesis().rules() + ".");
    dialog.confirmFingerprint(
        bytes, expectedPhrases, QuantityText.formatList(new ArrayList<>(others.keySet())));
    others.keySet().removeAll(lineFolder.readPartyFiles().keySet());
    for (CborBytes file : line.files()) {
      if (others.containsKey(LineFolder.parsePartyFile("a party file", file.bytes()).party())) {
        PartyFile _ = folder.addPartyFile(file.bytes());
      }
    }
    byte[] genesis = line.genesis().encoded().encode();
    boolean founder = line.genesis().parties().contains(config.party());
    Genesis _ = founder ? folder.joinLine(genesis) : folder.joinAsGuest(genesis);
    return line;
  }

  private void requireCompatible(LineFile line) throws IOException {
    // Throws if this release does not support the line's rules.
    RulesVersion _ = line.genesis().rules();
    if (!line.host().equals(config.hostParty())) {
      throw new IOException(
          "This file names %s as the host, but your settings name %s. Agree on one host."
              .formatted(line.host(), config.hostParty()));
    }
    Optional<Genesis> known = folder.genesis();
    if (known.isPresent() && !known.get().equals(line.genesis())) {
      throw new IOException(
          "This file belongs to another line than the one in "
              + config.data()
              + ". Call the host.");
    }
    Map<String, PartyFile> parties = line.parties();
    PartyFile own = parties.remove(config.party());
    if (own == null || !folder.isOwn(own)) {
      throw new IOException(
          "This file does not contain your party file, or has other keys in its place. Call the"
              + " host, and give it your party file again.");
    }
    for (PartyFile party : parties.values()) {
      requireKnownRoot(party);
    }
  }

  private void requireKnownRoot(PartyFile party) throws IOException {
    PartyFile known = lineFolder.readPartyFiles().get(party.party());
    if (known != null && !known.root().equals(party.root())) {
      throw new IOException(
          "This file has another root key for %s than the one already stored. Nothing was changed. Call %s."
              .formatted(party.party(), party.party()));
    }
  }

  private void printParty(PartyFile party) {
    dialog
        .output()
        .printLine(
            "Party " + party.party() + ", at " + QuantityText.formatList(party.urls()) + ".");
  }

  /** Returns whether every host address in the settings also appears in the host's party file. */
  boolean hostAddressesMatch(LineFile line) {
    return SetupChecks.hostUrls(config).stream()
        .map(URI::toString)
        .allMatch(line.hostUrls()::contains);
  }
}
