package hotline.line.terms;

import hotline.line.base.Require;
import hotline.line.body.Kind;
import hotline.line.party.Genesis;
import hotline.line.party.Observer;
import hotline.line.party.PartyTerms;
import hotline.line.party.ThirdParty;
import hotline.line.party.WitnessParty;
import hotline.record.cbor.RecordCodec;
import hotline.record.signature.PublicKey;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The clauses that list the parties, third parties, observers and witnesses. */
public final class PartyClauses {
  private static final String TITLED = "NAME = TITLE";
  private static final String KEYED = "NAME = TITLE = KEY";
  private static final String NODE = "node ";

  /** The parties with their keys (6.1) and posts (6.2), in the order of their names. */
  public static final Clause<List<PartyTerms>> PARTIES =
      new Clause<>(
              6,
              "parties",
              PartyTerms.CODEC.list(Genesis.PARTIES_MIN, Genesis.PARTIES_MAX),
              new SheetPart<>(
                  PartyClauses::onSheet,
                  (_, before, values) ->
                      before.parties().stream().map(party -> fromSheet(party, values)).toList()))
          .check(PartyClauses::check)
          .paragraphs((parties, _) ->
              Stream.concat(
                      parties.stream().map(PartyClauses::keysText),
                      parties.stream().map(PartyClauses::postsText))
                  .toList())
          .affects(2, Set.of(Kind.CONFLICT));

  public static final Clause<List<ThirdParty>> THIRD_PARTIES =
      Clause.ofItems(
              22,
              "third-parties",
              ThirdParty.CODEC,
              32,
              SheetPart.list(
                  SheetPart.eachLine(TITLED),
                  each -> each.name() + " = " + each.title(),
                  PartyClauses::thirdParty),
              ThirdParty::name,
              ThirdParty::title)
          .affects(Kind.NOTICE);

  public static final Clause<List<Observer>> OBSERVERS =
      Clause.ofItems(
              23,
              "observers",
              Observer.CODEC,
              16,
              keyed(each -> toSheetText(each.name(), each.title(), each.key()), Observer::new),
              Observer::name,
              each -> Sentence.of("clause.text.observers", each.title(), each.key().id()))
          .affects(Kind.NOTICE);

  public static final Clause<List<WitnessParty>> WITNESSES =
      Clause.ofItems(
          24,
          "witnesses",
          WitnessParty.CODEC,
          16,
          keyed(
              each -> toSheetText(each.name(), each.title(), each.cosignerKey()),
              WitnessParty::new),
          WitnessParty::name,
          each -> Sentence.of("clause.text.witnesses", each.title(), each.cosignerKey().id()));

  private PartyClauses() {}

  /** Checks the list of parties, and that no name or key is used in two roles. */
  private static void check(List<PartyTerms> parties, Terms terms) {
    Require.count(parties, Genesis.PARTIES_MIN, Genesis.PARTIES_MAX, Clause.label("parties"));
    Require.sorted(terms.partyNames());
    List<String> names = new ArrayList<>(terms.partyNames());
    List<PublicKey> keys = new ArrayList<>(parties.stream().flatMap(PartyTerms::keys).toList());
    terms.thirdParties().forEach(each -> names.add(each.name()));
    for (Observer each : terms.observers()) {
      names.add(each.name());
      keys.add(each.key());
    }
    for (WitnessParty each : terms.witnesses()) {
      names.add(each.name());
      keys.add(each.cosignerKey());
    }
    Require.distinct(names);
    Require.that(Set.copyOf(keys).size() == keys.size(), "clause.error.keys");
  }

  /**
   * Returns the party with the given name, or throws {@link BadInput} if the terms do not list it.
   */
  static PartyTerms require(Terms terms, String party) {
    return terms.party(party).orElseThrow(() -> new BadInput("clause.error.party", party));
  }

  private static Clause.Paragraph keysText(PartyTerms party) {
    return new Clause.Paragraph(
        1,
        Clause.heading("keys", party.party()),
        Sentence.of(
            "clause.text.keys",
            party.rootKey().id(),
            party.nodes().stream().map(node -> node.node() + " " + node.key().id()).toList(),
            party.logKey().id(),
            party.outcomeKey().id(),
            party.cosignerKey().id()));
  }

  private static Clause.Paragraph postsText(PartyTerms party) {
    return new Clause.Paragraph(2, Clause.label("posts", party.party()), party.posts());
  }

  private static List<SheetClause> onSheet(Clause<?> clause, Terms terms) {
    Sentence form = Sentence.of("clause.form.keys");
    return Stream.concat(
            terms.parties().stream()
                .map(each -> field("keys", each.party(), clause.number(1), form, typedKeys(each))),
            terms.parties().stream()
                .map(each ->
                    field("posts", each.party(), clause.number(2), SheetPart.NAMES, each.posts())))
        .toList();
  }

  /** Returns a list field that each party has on the sheet, such as {@code posts-north}. */
  static SheetClause field(
      String name, String party, String number, Sentence form, List<String> values) {
    return new SheetClause(
        name + "-" + party, number, Clause.label(name, party), form, true, values);
  }

  private static List<String> typedKeys(PartyTerms party) {
    List<String> keys = new ArrayList<>();
    keys.add("root = " + SheetText.key(party.rootKey()));
    party.nodes().forEach(node -> keys.add(NODE + node.node() + " = " + SheetText.key(node.key())));
    keys.add("log = " + SheetText.key(party.logKey()));
    keys.add("outcomes = " + SheetText.key(party.outcomeKey()));
    keys.add("cosigner = " + SheetText.key(party.cosignerKey()));
    return keys;
  }

  private static PartyTerms fromSheet(PartyTerms before, SheetValues values) {
    Map<String, PublicKey> keys = new TreeMap<>();
    for (String line : values.words("keys-" + before.party(), typedKeys(before))) {
      String[] parts = SheetText.parts(line, 2, "WHAT = KEY");
      Require.that(
          keys.put(parts[0], SheetText.key(parts[1])) == null, "clause.error.twice", parts[0]);
    }
    PublicKey root = remove(keys, "root");
    PublicKey log = remove(keys, "log");
    PublicKey outcomes = remove(keys, "outcomes");
    PublicKey cosigner = remove(keys, "cosigner");
    List<PartyTerms.NodeKey> nodes = new ArrayList<>();
    keys.forEach((role, key) -> {
      Require.that(
          role.startsWith(NODE),
          "clause.error.none-of",
          role,
          "root, node NAME, log, outcomes, cosigner");
      nodes.add(new PartyTerms.NodeKey(SheetText.name(role.substring(NODE.length())), key));
    });
    List<String> posts =
        values.many("posts-" + before.party(), before.posts(), post -> post, SheetText::name);
    return new PartyTerms(before.party(), root, nodes, log, outcomes, cosigner, posts);
  }

  private static PublicKey remove(Map<String, PublicKey> keys, String role) {
    return Optional.ofNullable(keys.remove(role))
        .orElseThrow(() -> new BadInput("clause.error.key-missing", role));
  }

  private static ThirdParty thirdParty(String text) {
    String[] parts = SheetText.exactly(text, 2, TITLED);
    return new ThirdParty(SheetText.name(parts[0]), SheetText.title(parts[1]));
  }

  private static String toSheetText(String name, String title, PublicKey key) {
    return String.join(" = ", name, title, SheetText.key(key));
  }

  private static <E> SheetPart<List<E>> keyed(
      Function<E, String> printer, RecordCodec.Make3<String, String, PublicKey, E> constructor) {
    return SheetPart.list(
        SheetPart.eachLine(KEYED),
        printer,
        text -> {
          String[] parts = SheetText.exactly(text, 3, KEYED);
          return constructor.apply(
              SheetText.name(parts[0]), SheetText.title(parts[1]), SheetText.key(parts[2]));
        });
  }
}
