package hotline.node.record.keys;

import hotline.line.agreement.Agreement;
import hotline.line.body.Address;
import hotline.line.body.KeyBody;
import hotline.line.disclosure.PartyFile;
import hotline.line.key.Enrolment;
import hotline.line.key.Revocation;
import hotline.line.message.Addressees;
import hotline.line.party.Genesis;
import hotline.line.party.PartyTerms;
import hotline.line.terms.Membership;
import hotline.line.terms.Terms;
import hotline.node.facts.LineMembers;
import hotline.node.keys.LineFolder;
import hotline.node.peer.PeerRole;
import hotline.node.record.LocalRecord;
import hotline.record.note.Note;
import hotline.record.note.SignedCheckpoint;
import hotline.record.note.VerifierKey;
import hotline.record.proof.Policy;
import hotline.record.signature.KeyId;
import hotline.record.signature.PublicKey;
import hotline.record.statement.Chain;
import hotline.record.statement.Lane;
import hotline.record.statement.Statement;
import hotline.record.tiles.LogStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Determines which keys are valid for which party and node. It follows the terms in force and each
 * party's later key statements. Before the first terms, it uses the party files that were exchanged
 * in person. This class is thread-safe.
 */
public final class Keyring implements LineMembers {
  /**
   * The name of the post that is assumed for a party whose posts are unknown. Every party has at
   * least one post.
   */
  private static final String DEFAULT_POST_NAME = "duty";

  private final Genesis genesis;
  private final String initialHost;
  private final Map<String, PartyTerms> founderTermsByParty;
  private final Map<String, PartyFile> partyFiles;
  private final LocalRecord record;
  private final DirectKeys directKeys;

  /** The keys that apply while the record is unavailable, or null if it is available. */
  private final @Nullable SavedKeys fallbackKeys;

  /**
   * Creates the keyring of a line.
   *
   * @param initialHost the party that hosts until terms name one
   * @param parties the party files, including this party's
   */
  public Keyring(
      Genesis genesis, String initialHost, Map<String, PartyFile> parties, LocalRecord record) {
    this(genesis, initialHost, parties, record, new DirectKeys(), null);
  }

  private Keyring(
      Genesis genesis,
      String initialHost,
      Map<String, PartyFile> partyFiles,
      LocalRecord record,
      DirectKeys directKeys,
      @Nullable SavedKeys fallbackKeys) {
    this.genesis = genesis;
    this.initialHost = initialHost;
    this.partyFiles = Map.copyOf(partyFiles);
    this.founderTermsByParty = readFounderTerms(genesis, partyFiles);
    this.record = record;
    this.directKeys = directKeys;
    this.fallbackKeys = fallbackKeys;
  }

  private static Map<String, PartyTerms> readFounderTerms(
      Genesis genesis, Map<String, PartyFile> partyFiles) {
    Map<String, PartyTerms> all = new TreeMap<>();
    partyFiles.forEach((party, file) -> all.put(party, LineFolder.toPartyTerms(file)));
    // The files also include observers, witnesses and newcomers, which are not parties.
    all.keySet().retainAll(genesis.parties());
    return Map.copyOf(all);
  }

  /** Returns the telephone number in a party's file, if any. */
  public Optional<String> telephone(String party) {
    return Optional.ofNullable(partyFiles.get(party)).flatMap(PartyFile::telephone);
  }

  /**
   * Returns a keyring for use while the record is unavailable. It relies on the saved keys and on
   * the key statements that arrived directly from other nodes.
   */
  public Keyring withoutRecord(SavedKeys savedKeys) {
    return new Keyring(genesis, initialHost, partyFiles, record, directKeys, savedKeys);
  }

  public boolean hasPartyFiles(Map<String, PartyFile> parties) {
    return partyFiles.equals(parties);
  }

  /**
   * Returns a keyring with different party files. It shares this keyring's directly received key
   * statements.
   */
  public Keyring withPartyFiles(Map<String, PartyFile> parties) {
    return new Keyring(genesis, initialHost, parties, record, directKeys, fallbackKeys);
  }

  /**
   * Returns a keyring that reads its keys from the given record. It shares this keyring's directly
   * received key statements.
   */
  public Keyring withRecord(LocalRecord openedRecord) {
    return new Keyring(genesis, initialHost, partyFiles, openedRecord, directKeys, null);
  }

  /**
   * Returns the valid and the revoked keys that must be saved, so that urgent statements can be
   * verified while the record is unavailable.
   */
  public SavedKeys keysToSave() {
    Set<SavedKeys.ValidKey> keys = new HashSet<>();
    Set<SavedKeys.RevokedKey> revoked = new HashSet<>();
    for (String party : parties()) {
      party(party)
          .ifPresent(partyTerms -> {
            keys.add(new SavedKeys.ValidKey(party, PartyTerms.ROOT_NODE, partyTerms.rootKey()));
            partyTerms
                .nodes()
                .forEach(each -> keys.add(new SavedKeys.ValidKey(party, each.node(), each.key())));
          });
      for (Enrolment each : record.read(state -> List.copyOf(state.keys().nodeEnrolments(party)))) {
        keys.add(new SavedKeys.ValidKey(party, each.node(), each.key()));
      }
      for (Revocation each : record.read(state -> List.copyOf(state.keys().revocations(party)))) {
        revoked.add(new SavedKeys.RevokedKey(party, each.key().id()));
      }
      for (DirectKeys.ReceivedKeyStatement each : directKeys.keyStatementsOf(party)) {
        switch (each.body()) {
          case KeyBody.Enrol(String node, PublicKey key) ->
              keys.add(new SavedKeys.ValidKey(party, node, key));
          case KeyBody.Revoke(PublicKey key, String _) ->
              revoked.add(new SavedKeys.RevokedKey(party, key.id()));
          case KeyBody.EnrolOfficer _ -> {}
        }
      }
    }
    keys.removeIf(
        each -> keyForDirectStatement(each.party(), each.node(), each.key().id()).isEmpty());
    String terms =
        record
            .recordedKeys()
            .termsInForce()
            .map(each -> each.hash().hex())
            .orElse(SavedKeys.NONE.terms());
    return new SavedKeys(terms, keys, revoked);
  }

  /**
   * Returns the parties of the terms in force, in order. If no terms are known, returns the parties
   * of the genesis.
   */
  @Override
  public List<String> parties() {
    List<String> currentParties =
        savedKeysInUse().map(SavedKeys::parties).orElseGet(record.recordedKeys()::parties);
    return currentParties.isEmpty() ? genesis.parties() : currentParties;
  }

  @Override
  public boolean hasLeft(String party) {
    return record.recordedKeys().hasLeft(party);
  }

  private Optional<Terms> terms() {
    return record.recordedKeys().terms();
  }

  /** Returns a party's keys and posts. */
  public Optional<PartyTerms> party(String party) {
    Optional<Terms> terms = terms();
    return terms.isPresent()
        ? terms.get().party(party)
        : Optional.ofNullable(founderTermsByParty.get(party));
  }

  /**
   * Resolves the addresses of a message by the terms in force. While no terms are available, the
   * posts are not known for certain, so each named post of a party is assumed to exist.
   */
  @Override
  public Addressees resolveAddressees(String sender, List<Address> to, Lane lane) {
    Optional<Terms> terms = terms();
    if (terms.isPresent()) {
      return Addressees.of(sender, to, lane, Addressees.postsByParty(terms.get().parties()));
    }
    Map<String, List<String>> directory = new LinkedHashMap<>();
    for (String party : parties()) {
      List<String> posts =
          new ArrayList<>(party(party).map(PartyTerms::posts).orElse(List.of(DEFAULT_POST_NAME)));
      to.stream()
          .filter(each -> each.party().equals(party))
          .flatMap(each -> each.post().stream())
          .forEach(posts::add);
      directory.put(party, posts.stream().distinct().toList());
    }
    return Addressees.of(sender, to, lane, directory);
  }

  /**
   * Returns the key with the given ID if it is currently valid for the node according to the
   * record.
   */
  private Optional<PublicKey> key(String party, String node, KeyId keyId) {
    Optional<SavedKeys> saved = savedKeysInUse();
    if (saved.isPresent()) {
      return saved.get().findValidKey(party, node, keyId);
    }
    return terms().isPresent()
        ? record.recordedKeys().key(party, node, keyId)
        : party(party)
            .flatMap(partyTerms -> partyTerms.key(node))
            .filter(key -> key.id().equals(keyId));
  }

  /** Returns the key with which this statement must be signed to enter the record. */
  public Optional<PublicKey> key(Statement statement) {
    Chain chain = statement.header().chain();
    return key(chain.party(), chain.node(), statement.keyId());
  }

  /**
   * Returns the key with the given ID if the given node may currently use it for statements that it
   * sends directly to this node. A party's enrolments and revocations apply here as soon as they
   * arrive, even if they are not yet in the record.
   */
  @Override
  public Optional<PublicKey> keyForDirectStatement(String party, String node, KeyId keyId) {
    return key(party, node, keyId)
        .or(() -> directKeys.findEnrolledKey(party, node, keyId).filter(_ -> hasNode(party, node)))
        .filter(key -> !isRevoked(party, key));
  }

  private boolean hasNode(String party, String node) {
    return savedKeysInUse()
        .map(saved -> saved.hasNode(party, node))
        .orElseGet(() -> party(party).flatMap(partyTerms -> partyTerms.key(node)).isPresent());
  }

  /**
   * Returns the saved keys, unless the record is open or has supplied its terms since the start.
   */
  private Optional<SavedKeys> savedKeysInUse() {
    return Optional.ofNullable(fallbackKeys).filter(_ -> terms().isEmpty());
  }

  /**
   * Returns whether a party has revoked the given key, either in the record or in a statement that
   * arrived directly.
   */
  public boolean isRevoked(String party, PublicKey key) {
    return directKeys.isRevoked(party, key.id())
        || (fallbackKeys != null && fallbackKeys.isRevoked(party, key.id()))
        || record.recordedKeys().revokedKey(party, key.id()).filter(key::equals).isPresent();
  }

  /**
   * Returns whether a party has revoked a key with the given ID, either in the record or in a
   * statement that arrived directly.
   */
  public boolean isRevoked(String party, KeyId keyId) {
    return directKeys.isRevoked(party, keyId)
        || (fallbackKeys != null && fallbackKeys.isRevoked(party, keyId))
        || record.recordedKeys().revokedKey(party, keyId).isPresent();
  }

  /**
   * Applies an enrolment or revocation by a party's root key. The caller has verified its
   * signature.
   */
  public void applyKeyStatement(Statement statement) {
    // The rules refuse the revocation of a party's irrevocable keys, and so does the urgent lane.
    // Otherwise, someone who stole the root key could lock out its owner.
    boolean isRefused =
        KeyBody.of(statement).orElse(null) instanceof KeyBody.Revoke revoke
            && party(statement.header().chain().party())
                .filter(own -> own.irrevocableKeys().anyMatch(revoke.key()::equals))
                .isPresent();
    if (!isRefused) {
      directKeys.addKeyStatement(statement);
    }
  }

  /** Returns the key enrolments and revocations that arrived directly from other nodes. */
  public DirectKeys directKeys() {
    return directKeys;
  }

  /** Returns the party that hosts the sequencer. */
  public String host() {
    return terms().map(Terms::host).orElse(initialHost);
  }

  /** Returns the epoch of the terms in force, or 0 before the first terms. */
  public long epoch() {
    return terms().map(Terms::epoch).orElse(0L);
  }

  /** Returns the key that verifies the record's checkpoints. */
  public VerifierKey recordLogKey() {
    return genesis.recordLogVerifierKey(party(host()).orElseThrow());
  }

  /** Returns the key that verifies the checkpoints of the outcomes. */
  public VerifierKey outcomesLogKey() {
    return genesis.outcomeLogVerifierKey(party(host()).orElseThrow());
  }

  /**
   * Checks that the host has signed this node's published checkpoints. This detects a checkpoint
   * file that was altered or corrupted although its root still matches.
   */
  public void verifyPublishedCheckpoints() throws IOException {
    verifyPublishedCheckpoints(record.entries(), recordLogKey(), "record/checkpoint");
    verifyPublishedCheckpoints(record.outcomes(), outcomesLogKey(), "outcomes/checkpoint");
  }

  private void verifyPublishedCheckpoints(LogStore store, VerifierKey key, String file)
      throws IOException {
    Optional<Note> published = store.published();
    if (published.isPresent()
        && SignedCheckpoint.open(published.get(), key).asOptional().isEmpty()) {
      throw new IOException(
          file
              + " is damaged: "
              + host()
              + " has not signed it. Restore record/ and outcomes/ from a backup or from another"
              + " party's copy.");
    }
  }

  /** Returns the cosigner key of a party, or of a witness that the terms in force name. */
  public Optional<VerifierKey> cosignerKey(String name) {
    return party(name)
        .map(genesis::cosignerKey)
        .or(() -> Optional.ofNullable(witnessKeys().get(name)));
  }

  /** Returns the cosigner keys of the witnesses that the terms in force name. */
  public Map<String, VerifierKey> witnessKeys() {
    Map<String, VerifierKey> keys = new LinkedHashMap<>();
    terms()
        .map(Terms::witnesses)
        .orElse(List.of())
        .forEach(each -> keys.put(each.name(), genesis.cosignerKey(each)));
    return keys;
  }

  /**
   * Returns whether {@code name} is a party of the line. Only the cosignatures of parties help to
   * confirm entries.
   */
  @Override
  public boolean isParty(String name) {
    return parties().contains(name);
  }

  /**
   * Returns the role at the peer port of an organisation whose party file this node has imported. A
   * party or an observer of the present or of proposed terms is a member, and so is a newcomer that
   * no terms have named. Any other keeps the restrictions of its latest role.
   */
  public PeerRole roleOf(String name) {
    if (isParty(name)) {
      return PeerRole.MEMBER;
    }
    if (fallbackKeys != null) {
      return PeerRole.UNDETERMINED;
    }
    return record.read(state -> {
      Agreement agreement = state.agreement();
      List<Terms> all = new ArrayList<>();
      agreement.termsInForce().ifPresent(each -> all.add(each.terms()));
      agreement.proposals().forEach(each -> all.add(each.terms()));
      if (all.stream().anyMatch(each -> Membership.readersOf(each).contains(name))) {
        return PeerRole.MEMBER;
      }
      if (agreement.isOrWasWitness(name)
          || all.stream()
              .flatMap(each -> each.witnesses().stream())
              .anyMatch(each -> each.name().equals(name))) {
        return PeerRole.WITNESS;
      }
      return agreement.removalIndexes().containsKey(name) ? PeerRole.REMOVED : PeerRole.MEMBER;
    });
  }

  /** Returns whether {@code name} is a party whose cosigner key is not revoked. */
  public boolean isValidCosigner(String name) {
    return isParty(name)
        && party(name).filter(partyTerms -> isRevoked(name, partyTerms.cosignerKey())).isEmpty();
  }

  /**
   * Counts the cosignatures on a checkpoint that were made by parties whose cosigner keys are not
   * revoked. The caller must already have verified the signatures.
   */
  public int countCosignatures(Note note) {
    List<String> names =
        cosignerKeys().entrySet().stream()
            .filter(each -> isValidCosigner(each.getKey()))
            .map(each -> each.getValue().name())
            .toList();
    return (int) note.signatures().stream().filter(line -> names.contains(line.name())).count();
  }

  /** Returns the cosigner keys of all parties except the host, by party. */
  public Map<String, VerifierKey> cosignerKeys() {
    Map<String, VerifierKey> keys = new LinkedHashMap<>();
    for (String party : parties()) {
      if (!party.equals(host())) {
        cosignerKey(party).ifPresent(key -> keys.put(party, key));
      }
    }
    return keys;
  }

  /**
   * Returns whether the current terms determine who must cosign a checkpoint of the given size.
   * They do if the checkpoint includes the entry that put them in force. A smaller checkpoint falls
   * under earlier terms, and is superseded by one that includes that entry.
   */
  public boolean isUnderCurrentTerms(long checkpointSize) {
    return record
        .recordedKeys()
        .termsInForce()
        .filter(terms -> terms.index() >= checkpointSize)
        .isEmpty();
  }

  /**
   * Returns how many parties other than the host must cosign a checkpoint to confirm its entries.
   */
  public int requiredCosignerCount() {
    return terms().map(Terms::quorum).orElseGet(() -> (parties().size() + 1) / 2 + 1) - 1;
  }

  /** Returns the policy with which a third party verifies the record. */
  public Policy verificationPolicy() {
    return verificationPolicy(recordLogKey());
  }

  /** Returns the policy with which a third party verifies the log that has the given key. */
  public Policy verificationPolicy(VerifierKey logKey) {
    Policy parties = Policy.of(logKey, cosignerKeys(), requiredCosignerCount());
    List<Policy.Witness> all = new ArrayList<>(parties.witnesses());
    // Witnesses are listed so that their cosignatures are verified, but do not count for the
    // quorum.
    witnessKeys().forEach((name, key) -> all.add(new Policy.Witness(name, key, Optional.empty())));
    return new Policy(parties.logs(), all, parties.groups(), parties.quorum());
  }
}
