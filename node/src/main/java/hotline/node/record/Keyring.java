package hotline.node.record;

import hotline.line.body.Address;
import hotline.line.body.KeyBody;
import hotline.line.disclosure.PartyFile;
import hotline.line.key.Enrolment;
import hotline.line.key.Revocation;
import hotline.line.message.Addressees;
import hotline.line.party.Genesis;
import hotline.line.party.PartyTerms;
import hotline.line.terms.Terms;
import hotline.node.keys.LineFolder;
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
 * Which key speaks for whom: as the terms in force say, and each party's own word on its keys
 * since; before the first terms, as the party files say that were exchanged in person. Thread-safe.
 */
public final class Keyring {
  /** Every party has a post; this name represents it where only the party's keys are known. */
  private static final String ASSUMED_POST = "duty";

  private final Genesis genesis;
  private final String host;
  private final Map<String, PartyTerms> exchanged;
  private final Map<String, PartyFile> files;
  private final LocalRecord record;
  private final DirectKeys heard;

  /** The keys that count without a record; null with one. */
  private final @Nullable SavedKeys saved;

  /**
   * For one line.
   *
   * @param host the party that hosts before terms say so
   * @param parties the party files, this party's own among them
   */
  public Keyring(Genesis genesis, String host, Map<String, PartyFile> parties, LocalRecord record) {
    this(genesis, host, parties, record, new DirectKeys(), null);
  }

  private Keyring(
      Genesis genesis,
      String host,
      Map<String, PartyFile> files,
      LocalRecord record,
      DirectKeys heard,
      @Nullable SavedKeys saved) {
    this.genesis = genesis;
    this.host = host;
    this.files = Map.copyOf(files);
    this.exchanged = exchanged(genesis, files);
    this.record = record;
    this.heard = heard;
    this.saved = saved;
  }

  private static Map<String, PartyTerms> exchanged(Genesis genesis, Map<String, PartyFile> files) {
    Map<String, PartyTerms> all = new TreeMap<>();
    files.forEach((party, file) -> all.put(party, LineFolder.terms(file)));
    // Files of observers, witnesses and newcomers are here as well; they speak for no party.
    all.keySet().retainAll(genesis.parties());
    return Map.copyOf(all);
  }

  /** The telephone number in a party's file. */
  public Optional<String> telephone(String party) {
    return Optional.ofNullable(files.get(party)).flatMap(PartyFile::telephone);
  }

  /** The same without a record: the saved keys count, and key statements that arrive later. */
  public Keyring without(SavedKeys last) {
    return new Keyring(genesis, host, files, record, heard, last);
  }

  public boolean hasFiles(Map<String, PartyFile> parties) {
    return files.equals(parties);
  }

  /** The same with other party files. Direct key statements stay. */
  public Keyring withFiles(Map<String, PartyFile> parties) {
    return new Keyring(genesis, host, parties, record, heard, saved);
  }

  /** The same with a record, which decides from now on. Direct key statements stay. */
  public Keyring with(LocalRecord opened) {
    return new Keyring(genesis, host, files, opened, heard, null);
  }

  /** The keys to save for a start without the record. */
  public SavedKeys toSave() {
    Set<SavedKeys.Counting> keys = new HashSet<>();
    Set<SavedKeys.Revoked> revoked = new HashSet<>();
    for (String party : parties()) {
      party(party)
          .ifPresent(known -> {
            keys.add(new SavedKeys.Counting(party, PartyTerms.ROOT_NODE, known.rootKey()));
            known
                .nodes()
                .forEach(each -> keys.add(new SavedKeys.Counting(party, each.node(), each.key())));
          });
      for (Enrolment each : record.read(state -> List.copyOf(state.keys().enrolled(party)))) {
        keys.add(new SavedKeys.Counting(party, each.node(), each.key()));
      }
      for (Revocation each : record.read(state -> List.copyOf(state.keys().revoked(party)))) {
        revoked.add(new SavedKeys.Revoked(party, each.key().id()));
      }
      for (DirectKeys.Heard each : heard.of(party)) {
        switch (each.body()) {
          case KeyBody.Enrol(String node, PublicKey key) ->
              keys.add(new SavedKeys.Counting(party, node, key));
          case KeyBody.Revoke(PublicKey key, String _) ->
              revoked.add(new SavedKeys.Revoked(party, key.id()));
          case KeyBody.EnrolOfficer _ -> {}
        }
      }
    }
    keys.removeIf(each -> speaking(each.party(), each.node(), each.key().id()).isEmpty());
    String terms =
        record.keys().inForce().map(each -> each.hash().hex()).orElse(SavedKeys.NONE.terms());
    return new SavedKeys(terms, keys, revoked);
  }

  /**
   * The parties by the terms in force, in order; before the first, and without a record that says
   * more, those of the genesis.
   */
  public List<String> parties() {
    List<String> known = saved != null ? saved.parties() : record.keys().parties();
    return known.isEmpty() ? genesis.parties() : known;
  }

  /** Whether this was a party of the line and is none now. */
  public boolean hasLeft(String party) {
    return record.keys().hasLeft(party);
  }

  private Optional<Terms> terms() {
    return record.keys().terms();
  }

  /** A party's keys and posts. */
  public Optional<PartyTerms> party(String party) {
    Optional<Terms> terms = terms();
    return terms.isPresent() ? terms.get().party(party) : Optional.ofNullable(exchanged.get(party));
  }

  /**
   * Resolves the addresses of a message by the terms in force. While no terms are available, the
   * posts are not known for certain, so each named post of a party is assumed to exist.
   */
  public Addressees addressees(String sender, List<Address> to, Lane lane) {
    Optional<Terms> terms = terms();
    if (terms.isPresent()) {
      return Addressees.of(sender, to, lane, Addressees.directory(terms.get().parties()));
    }
    Map<String, List<String>> directory = new LinkedHashMap<>();
    for (String party : parties()) {
      List<String> posts =
          new ArrayList<>(party(party).map(PartyTerms::posts).orElse(List.of(ASSUMED_POST)));
      to.stream()
          .filter(each -> each.party().equals(party))
          .flatMap(each -> each.post().stream())
          .forEach(posts::add);
      directory.put(party, posts.stream().distinct().toList());
    }
    return Addressees.of(sender, to, lane, directory);
  }

  /** The key with this name that speaks for a node of a party in the record now. */
  private Optional<PublicKey> key(String party, String node, KeyId kid) {
    if (saved != null) {
      return saved.key(party, node, kid);
    }
    return terms().isPresent()
        ? record.keys().key(party, node, kid)
        : party(party).flatMap(known -> known.key(node)).filter(key -> key.id().equals(kid));
  }

  /** The key by which this statement is to be signed for the record. */
  public Optional<PublicKey> key(Statement statement) {
    Chain chain = statement.header().chain();
    return key(chain.party(), chain.node(), statement.keyId());
  }

  /**
   * The key with this name that counts now for a node's direct statements: a party's own word about
   * its keys counts here from when it came, whether the record has it or not.
   */
  public Optional<PublicKey> speaking(String party, String node, KeyId kid) {
    return key(party, node, kid)
        .or(() -> heard.enrolled(party, node, kid).filter(_ -> hasNode(party, node)))
        .filter(key -> !isRevoked(party, key));
  }

  private boolean hasNode(String party, String node) {
    return saved != null
        ? saved.hasNode(party, node)
        : party(party).flatMap(known -> known.key(node)).isPresent();
  }

  /** Whether a party has ended a key of its own, in the record or directly. */
  public boolean isRevoked(String party, PublicKey key) {
    return heard.isRevoked(party, key.id())
        || (saved != null && saved.isRevoked(party, key.id()))
        || record.keys().revoked(party, key.id()).filter(key::equals).isPresent();
  }

  /** Whether a party has ended a key of its own with this name, in the record or directly. */
  public boolean isRevoked(String party, KeyId kid) {
    return heard.isRevoked(party, kid)
        || (saved != null && saved.isRevoked(party, kid))
        || record.keys().revoked(party, kid).isPresent();
  }

  /** Applies an enrolment or revocation by a party's root key; its signature has been checked. */
  public void hear(Statement statement) {
    // The record refuses to end these. A thief of the root key would shut its owner out here.
    boolean isRefused =
        KeyBody.of(statement).orElse(null) instanceof KeyBody.Revoke revoke
            && party(statement.header().chain().party())
                .filter(own -> own.irrevocableKeys().anyMatch(revoke.key()::equals))
                .isPresent();
    if (!isRefused) {
      heard.hear(statement);
    }
  }

  /** The key statements that arrived directly. */
  public DirectKeys heard() {
    return heard;
  }

  /** The party whose machines order. */
  public String host() {
    return terms().map(Terms::host).orElse(host);
  }

  /** The epoch of the terms in force; 0 before the first. */
  public long epoch() {
    return terms().map(Terms::epoch).orElse(0L);
  }

  /** The key of the record's checkpoints. */
  public VerifierKey log() {
    return genesis.recordKey(party(host()).orElseThrow());
  }

  /** The key of the outcomes' checkpoints. */
  public VerifierKey outcomes() {
    return genesis.outcomesKey(party(host()).orElseThrow());
  }

  /**
   * Refuses this node's published checkpoint if the host has not signed it: then this disk, or a
   * person, has changed a checkpoint whose root still holds.
   */
  void checkPublished() throws IOException {
    checkPublished(record.entries(), log(), "record/checkpoint");
    checkPublished(record.outcomes(), outcomes(), "outcomes/checkpoint");
  }

  private void checkPublished(LogStore store, VerifierKey key, String file) throws IOException {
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

  /** The cosigner key of a party, or of a witness of the terms in force. */
  public Optional<VerifierKey> cosigner(String name) {
    return party(name)
        .map(genesis::cosignerKey)
        .or(() -> Optional.ofNullable(witnesses().get(name)));
  }

  /** The cosigner keys of the witnesses that the terms in force name. */
  public Map<String, VerifierKey> witnesses() {
    Map<String, VerifierKey> keys = new LinkedHashMap<>();
    terms()
        .map(Terms::witnesses)
        .orElse(List.of())
        .forEach(each -> keys.put(each.name(), genesis.cosignerKey(each)));
    return keys;
  }

  /** Whether this is a party of the line: only a party's cosignature counts for a receipt. */
  public boolean isParty(String name) {
    return parties().contains(name);
  }

  /** Whether a cosignature of this name counts now: a party's, by a key that it has not revoked. */
  boolean counts(String name) {
    return isParty(name)
        && party(name).filter(known -> isRevoked(name, known.cosignerKey())).isEmpty();
  }

  /** How many of a note's lines are cosignatures of parties that count, checked before. */
  int counted(Note note) {
    List<String> names =
        cosigners().entrySet().stream()
            .filter(each -> counts(each.getKey()))
            .map(each -> each.getValue().name())
            .toList();
    return (int) note.signatures().stream().filter(line -> names.contains(line.name())).count();
  }

  /** The cosigners whose word is asked for: all parties but the host, by party. */
  public Map<String, VerifierKey> cosigners() {
    Map<String, VerifierKey> keys = new LinkedHashMap<>();
    for (String party : parties()) {
      if (!party.equals(host())) {
        cosigner(party).ifPresent(key -> keys.put(party, key));
      }
    }
    return keys;
  }

  /**
   * Whether the terms in force say who has to cosign a checkpoint of this size: it has the entry
   * that put them in force. Of a smaller one the parties before them would, and a larger one comes
   * with that entry.
   */
  boolean judges(long size) {
    return record.keys().inForce().filter(terms -> terms.index() >= size).isEmpty();
  }

  /** How many of the cosigners make a receipt, beside the host. */
  public int cosignersNeeded() {
    return terms().map(Terms::quorum).orElseGet(() -> (parties().size() + 1) / 2 + 1) - 1;
  }

  /** The policy by which a stranger checks the record. */
  public Policy policy() {
    return policy(log());
  }

  /** The policy by which a stranger checks the log of this key. */
  public Policy policy(VerifierKey log) {
    Policy parties = Policy.of(log, cosigners(), cosignersNeeded());
    List<Policy.Witness> all = new ArrayList<>(parties.witnesses());
    // Named, so that their lines are checked where they are; counted for nothing.
    witnesses().forEach((name, key) -> all.add(new Policy.Witness(name, key, Optional.empty())));
    return new Policy(parties.logs(), all, parties.groups(), parties.quorum());
  }
}
