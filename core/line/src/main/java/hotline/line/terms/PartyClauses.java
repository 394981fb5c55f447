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
  private static final String TITLE_SYNTAX = "NAME = TITLE";
  private static final String TITLE_AND_KEY_SYNTAX = "NAME = TITLE = KEY";
  private static final String NODE_KEY_LINE_PREFIX = "node ";

  /**
   * The clause that lists the parties, sorted by name, with their keys (paragraph 6.1) and posts
   * (paragraph 6.2).
   */
  public static final Clause<List<PartyTerms>> PARTIES =
      new Clause<>(
              6,
              "parties",
              PartyTerms.CODEC.list(Genesis.PARTIES_MIN, Genesis.PARTIES_MAX),
              new SheetBinding<>(
                  PartyClauses::sheetFields,
                  (_, previousPartyTerms, values) ->
                      previousPartyTerms.parties().stream()
                          .map(party -> parseEnteredKeysAndPosts(party, values))
                          .toList()))
          .withValidator(PartyClauses::validateParties)
          .withParagraphs((parties, _) ->
              Stream.concat(
                      parties.stream().map(PartyClauses::keysParagraph),
                      parties.stream().map(PartyClauses::postsParagraph))
                  .toList())
          .withAffectedKinds(2, Set.of(Kind.CONFLICT));

  public static final Clause<List<ThirdParty>> THIRD_PARTIES =
      Clause.ofItems(
              22,
              "third-parties",
              ThirdParty.CODEC,
              32,
              SheetBinding.valueList(
                  SheetBinding.onePerLineHint(TITLE_SYNTAX),
                  each -> each.name() + " = " + each.title(),
                  PartyClauses::parseThirdParty),
              ThirdParty::name,
              ThirdParty::title)
          .withAffectedKinds(Kind.NOTICE);

  public static final Clause<List<Observer>> OBSERVERS =
      Clause.ofItems(
              23,
              "observers",
              Observer.CODEC,
              16,
              memberWithKeyListField(
                  each -> toSheetText(each.name(), each.title(), each.key()), Observer::new),
              Observer::name,
              each -> Sentence.of("clause.text.observers", each.title(), each.key().id()))
          .withAffectedKinds(Kind.NOTICE);

  public static final Clause<List<WitnessParty>> WITNESSES =
      Clause.ofItems(
          24,
          "witnesses",
          WitnessParty.CODEC,
          16,
          memberWithKeyListField(
              each -> toSheetText(each.name(), each.title(), each.cosignerKey()),
              WitnessParty::new),
          WitnessParty::name,
          each -> Sentence.of("clause.text.witnesses", each.title(), each.cosignerKey().id()));

  private PartyClauses() {}

  /**
   * Checks the list of parties, and that no two parties, third parties, observers or witnesses
   * share a name or a key.
   */
  private static void validateParties(List<PartyTerms> parties, Terms terms) {
    Require.sizeBetween(parties, Genesis.PARTIES_MIN, Genesis.PARTIES_MAX, Clause.label("parties"));
    Require.sortedAndDistinct(terms.partyNames());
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
    Require.distinctNames(names);
    Require.that(Set.copyOf(keys).size() == keys.size(), "clause.error.keys");
  }

  /**
   * Returns the party with the given name, or throws {@link BadInput} if the terms do not list it.
   */
  static PartyTerms requireParty(Terms terms, String party) {
    return terms.party(party).orElseThrow(() -> new BadInput("clause.error.party", party));
  }

  private static Clause.Paragraph keysParagraph(PartyTerms party) {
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

  private static Clause.Paragraph postsParagraph(PartyTerms party) {
    return new Clause.Paragraph(2, Clause.label("posts", party.party()), party.posts());
  }

  private static List<SheetClause> sheetFields(Clause<?> clause, Terms terms) {
    Sentence inputHint = Sentence.of("clause.form.keys");
    return Stream.concat(
            terms.parties().stream()
                .map(each ->
                    perPartyListField(
                        "keys",
                        each.party(),
                        clause.paragraphNumber(1),
                        inputHint,
                        formatKeyLines(each))),
            terms.parties().stream()
                .map(each ->
                    perPartyListField(
                        "posts",
                        each.party(),
                        clause.paragraphNumber(2),
                        SheetBinding.NAME_LIST_HINT,
                        each.posts())))
        .toList();
  }

  /**
   * Returns an editable field of the terms that holds a list for one party. The field's name ends
   * with the party's name, as in {@code posts-north}.
   */
  static SheetClause perPartyListField(
      String name, String party, String number, Sentence inputHint, List<String> values) {
    return new SheetClause(
        name + "-" + party, number, Clause.label(name, party), inputHint, true, values);
  }

  private static List<String> formatKeyLines(PartyTerms party) {
    List<String> keys = new ArrayList<>();
    keys.add("root = " + SheetText.formatKey(party.rootKey()));
    party
        .nodes()
        .forEach(node ->
            keys.add(NODE_KEY_LINE_PREFIX + node.node() + " = " + SheetText.formatKey(node.key())));
    keys.add("log = " + SheetText.formatKey(party.logKey()));
    keys.add("outcomes = " + SheetText.formatKey(party.outcomeKey()));
    keys.add("cosigner = " + SheetText.formatKey(party.cosignerKey()));
    return keys;
  }

  private static PartyTerms parseEnteredKeysAndPosts(
      PartyTerms previousPartyTerms, SheetValues values) {
    Map<String, PublicKey> keys = new TreeMap<>();
    for (String line :
        values.stringValues(
            "keys-" + previousPartyTerms.party(), formatKeyLines(previousPartyTerms))) {
      String[] parts = SheetText.splitAtEqualsSigns(line, 2, "WHAT = KEY");
      Require.that(
          keys.put(parts[0], SheetText.parseKey(parts[1])) == null, "clause.error.twice", parts[0]);
    }
    PublicKey root = removeRequiredKey(keys, "root");
    PublicKey log = removeRequiredKey(keys, "log");
    PublicKey outcomes = removeRequiredKey(keys, "outcomes");
    PublicKey cosigner = removeRequiredKey(keys, "cosigner");
    List<PartyTerms.NodeKey> nodes = new ArrayList<>();
    keys.forEach((role, key) -> {
      Require.that(
          role.startsWith(NODE_KEY_LINE_PREFIX),
          "clause.error.none-of",
          role,
          "root, node NAME, log, outcomes, cosigner");
      nodes.add(
          new PartyTerms.NodeKey(
              SheetText.parseName(role.substring(NODE_KEY_LINE_PREFIX.length())), key));
    });
    List<String> posts =
        values.listValues(
            "posts-" + previousPartyTerms.party(),
            previousPartyTerms.posts(),
            post -> post,
            SheetText::parseName);
    return new PartyTerms(previousPartyTerms.party(), root, nodes, log, outcomes, cosigner, posts);
  }

  private static PublicKey removeRequiredKey(Map<String, PublicKey> keys, String role) {
    return Optional.ofNullable(keys.remove(role))
        .orElseThrow(() -> new BadInput("clause.error.key-missing", role));
  }

  private static ThirdParty parseThirdParty(String text) {
    String[] parts = SheetText.splitIntoExactPartCount(text, 2, TITLE_SYNTAX);
    return new ThirdParty(SheetText.parseName(parts[0]), SheetText.parseTitle(parts[1]));
  }

  private static String toSheetText(String name, String title, PublicKey key) {
    return String.join(" = ", name, title, SheetText.formatKey(key));
  }

  private static <E> SheetBinding<List<E>> memberWithKeyListField(
      Function<E, String> printer, RecordCodec.Make3<String, String, PublicKey, E> constructor) {
    return SheetBinding.valueList(
        SheetBinding.onePerLineHint(TITLE_AND_KEY_SYNTAX),
        printer,
        text -> {
          String[] parts = SheetText.splitIntoExactPartCount(text, 3, TITLE_AND_KEY_SYNTAX);
          return constructor.apply(
              SheetText.parseName(parts[0]),
              SheetText.parseTitle(parts[1]),
              SheetText.parseKey(parts[2]));
        });
  }
}
