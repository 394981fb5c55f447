package hotline.console.terms;

import hotline.api.input.FamiliarNotation;
import hotline.api.view.TermsViews;
import hotline.console.page.Format;
import hotline.text.Language;
import hotline.text.Sentence;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Presents terms as a readable agreement. Each numbered clause is reworded with the text {@code
 * agreement.NAME}, which receives the values of the clause's heading and text. A clause without
 * such a text retains its own wording, so only keys and the epoch are ever left to the details.
 */
public record AgreementText(TermsViews.Terms terms) {
  private static final Set<String> TECHNICAL_CLAUSES = Set.of("keys", "epoch");

  private static final String WITHOUT_RVSM = "without-rvsm";

  /** The clauses whose first value is the name of a party. */
  private static final Set<String> PARTY_CLAUSES = Set.of("host", "posts", "seats");

  private static final Sentence ZERO_SECONDS = Sentence.of("clause.unit.s", BigDecimal.ZERO);

  private static final Set<String> TEXT_KEYS = Set.copyOf(Language.ENGLISH.keys());

  /** The sections in the order of reading, each with the numbers of its clauses. */
  public enum Section {
    SEPARATION(7, 29),
    TIMES(15),
    PLACES(11, 12, 16, 17),
    FLIGHTS(8, 9, 10, 14),
    SUSPENSION(13, 18),
    PARTIES(4, 5, 6, 19, 20, 22, 23, 24, 27),
    RECORD;

    @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
    private final List<Integer> numbers;

    Section(Integer... numbers) {
      this.numbers = List.of(numbers);
    }

    /** Returns the section of a clause number such as {@code 15.1}. */
    static Section of(String number) {
      int clause = Integer.parseInt(number.split("\\.", -1)[0]);
      return List.of(values()).stream()
          .filter(section -> section.numbers.contains(clause))
          .findFirst()
          .orElse(RECORD);
    }
  }

  /** Something to draw on the map, with its positions in the notation of the terms. */
  public record Shape(String type, String title, String positions) {}

  /** Returns the numbered clauses of a section, as the node words them. */
  public List<Sentence> clausesIn(Section section) {
    return terms.clauses().stream()
        .filter(clause -> sectionOf(clause) == section)
        .map(AgreementText::withoutJargon)
        .toList();
  }

  private static Section sectionOf(Sentence clause) {
    return nameOf(clause).equals(WITHOUT_RVSM)
        ? Section.SEPARATION
        : Section.of(clause.values().getFirst().toString());
  }

  /**
   * Returns whether the terms let the parties' aircraft be less than 2,000 ft apart above FL290.
   */
  public boolean assumesRvsm() {
    return terms.minimumVerticalFeet() < 2_000 && minimaWithoutRvsm().isEmpty();
  }

  /** Returns the text of the minima above FL290, if the terms have that clause. */
  public Optional<Sentence> minimaWithoutRvsm() {
    return terms.clauses().stream()
        .filter(clause -> nameOf(clause).equals(WITHOUT_RVSM))
        .map(clause -> (Sentence) clause.values().getLast())
        .findFirst();
  }

  /** Replaces the heading "Epoch", which the API and the commands retain. */
  public static Sentence withoutJargon(Sentence clause) {
    return clause.replace(Sentence.of("clause.heading.epoch"), Sentence.of("clause.label.epoch"));
  }

  /** Returns the plain sentences of a section. */
  public List<Sentence> sentencesIn(Section section) {
    return clausesIn(section).stream()
        .filter(clause -> !TECHNICAL_CLAUSES.contains(nameOf(clause)))
        .filter(clause -> !statesAllocation(clause))
        .map(AgreementText::reword)
        .toList();
  }

  /** Returns whether a clause is a zone that the picture of the levels replaces. */
  private boolean statesAllocation(Sentence clause) {
    return terms.levels() != null
        && nameOf(clause).equals("zones")
        && clause.values().get(1) instanceof Sentence heading
        && terms.levels().hiddenZones().contains(heading.values().getFirst().toString());
  }

  /** Returns the corners of the area to which the terms apply, if it is limited. */
  public Optional<String> areaCorners() {
    return terms.clauses().stream()
        .map(AgreementText::textOf)
        .flatMap(text ->
            Optional.ofNullable(
                text instanceof Sentence area && area.key().equals("clause.text.area")
                    ? area.values().getFirst().toString()
                    : null)
                .stream())
        .findFirst();
  }

  /**
   * Returns the titles of the zones whose minima are smaller than usual and apply at all heights.
   */
  public List<String> zonesWithSmallerMinimaAtAllHeights() {
    return terms.zones().stream()
        .filter(zone -> {
          TermsViews.Terms.ZoneMinima own = zone.minima();
          return own != null
              && own.ceilingFeet() == null
              && (own.floorFeet() == null || own.floorFeet() <= 0)
              && (own.horizontalMm() < terms.minimumHorizontalMm()
                  || own.verticalFeet() < terms.minimumVerticalFeet());
        })
        .map(TermsViews.Terms.Zone::title)
        .toList();
  }

  /** Returns the zones, lines and points. */
  public List<Shape> shapes() {
    List<Shape> all = new ArrayList<>();
    for (var zone : terms.places()) {
      all.add(new Shape("zone", zone.title(), formatPositions(zone.outlineLatLngNanodegrees())));
    }
    for (var line : terms.lines()) {
      all.add(new Shape("line", line.title(), formatPositions(line.latLngNanodegrees())));
    }
    for (var point : terms.points()) {
      List<Long> position = List.of(point.latNanodegrees(), point.lngNanodegrees());
      all.add(new Shape("point", point.text().toString(), formatPositions(position)));
    }
    return all;
  }

  private static String formatPositions(List<Long> latLngNanodegrees) {
    return IntStream.range(0, latLngNanodegrees.size() / 2)
        .mapToObj(i ->
            formatDegrees(latLngNanodegrees.get(2 * i), " N ", " S ")
                + formatDegrees(latLngNanodegrees.get(2 * i + 1), " E", " W"))
        .collect(Collectors.joining("; "));
  }

  private static String formatDegrees(long nanodegrees, String positive, String negative) {
    return BigDecimal.valueOf(Math.abs(nanodegrees), 9).stripTrailingZeros().toPlainString()
        + (nanodegrees < 0 ? negative : positive);
  }

  /** Returns the plain sentence for one numbered clause. */
  static Sentence reword(Sentence clause) {
    String name = nameOf(clause);
    Object heading = clause.values().get(1);
    Object text = textOf(FamiliarNotation.of(clause));
    String key = "agreement." + name;
    if (!TEXT_KEYS.contains(key) || !(heading instanceof Sentence named)) {
      return Sentence.join(": ", List.of(heading, text));
    }
    List<Object> values = new ArrayList<>(named.values());
    if (text instanceof Sentence worded && worded.key().startsWith("clause.text.")) {
      values.addAll(worded.values());
      key = worded.key().endsWith("zones-minima") ? key + "-minima" : key;
    } else if (text instanceof Sentence absent
        && absent.key().startsWith("clause.none.")
        && TEXT_KEYS.contains(key + ".none")) {
      key += ".none";
    } else {
      values.add(text);
    }
    if (name.equals("notice-lead") && values.contains(ZERO_SECONDS)) {
      return Sentence.of("agreement.notice-lead.none");
    }
    if (PARTY_CLAUSES.contains(name)) {
      values.set(0, Format.party(values.getFirst().toString()));
    }
    return Sentence.of(key, values.toArray());
  }

  /** Returns the last part of the key of a clause's heading, such as {@code reply-by}. */
  private static String nameOf(Sentence clause) {
    return clause.values().get(1) instanceof Sentence heading
        ? heading.key().substring(heading.key().lastIndexOf('.') + 1)
        : "";
  }

  /** Returns a clause's text, without the concatenation of one element that encloses it. */
  private static Object textOf(Sentence clause) {
    Object text = clause.values().getLast();
    return text instanceof Sentence joined
            && joined.key().equals(Sentence.EMPTY.key())
            && joined.values().size() == 1
        ? joined.values().getFirst()
        : text;
  }
}
