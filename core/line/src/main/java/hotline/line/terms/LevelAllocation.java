package hotline.line.terms;

import hotline.airspace.AgreedMinima;
import hotline.airspace.Cells;
import hotline.airspace.Position;
import hotline.line.base.Codecs;
import hotline.text.BadInput;
import hotline.text.Sentence;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The flight levels that the terms give to each party. Levels that nobody has are shared.
 *
 * <p>An allocation is a zone whose title has a fixed wording, such as {@code Levels north:
 * FL300-310 FL360-370} (spec/format.md). Only this class reads and writes that wording. To the
 * rules, the zone is like any other, so an allocation refuses nothing, and signed terms may contain
 * one that is invalid. Such an allocation is listed in {@link #problems}, and no query uses it.
 *
 * <p>All heights are pressure altitudes. Instances are immutable.
 */
public final class LevelAllocation {
  /** The allocation of terms in which all levels are shared. */
  public static final LevelAllocation NONE =
      new LevelAllocation(
          List.of(), List.of(), List.of(), TermsDefaults.SEPARATION.minimaWith(List.of()));

  private static final Pattern TITLE = Pattern.compile("Levels ([a-z0-9-]+): (FL.*)");
  private static final Pattern BAND = Pattern.compile("FL([0-9]{3})(?:-([0-9]{3}))?");

  /** Matches the titles that a reader would take for an allocation, including mistyped ones. */
  private static final Pattern APPARENT_TITLE = Pattern.compile("(?i) *levels .*: *FL.*");

  /**
   * The levels of one party in one region.
   *
   * @param bands the levels, ascending and without overlaps
   * @param zones the zones that state them, which all have the same cells and outline. There are
   *     several if the bands do not fit into one title.
   */
  public record Share(String party, List<LevelBand> bands, List<Zone> zones) {
    public Share {
      bands = LevelBand.merged(bands);
      zones = List.copyOf(zones);
    }

    public Cells cells() {
      return zones.getFirst().cells();
    }

    public List<Position> outline() {
      return zones.getFirst().outline();
    }

    /** Returns whether one of the bands includes every height from the floor to the ceiling. */
    public boolean includes(long floorFt, long ceilingFt) {
      return bands.stream()
          .anyMatch(band -> band.floorFt() <= floorFt && ceilingFt <= band.ceilingFt());
    }

    /** Returns whether one of the bands includes any height from the floor to the ceiling. */
    public boolean overlaps(long floorFt, long ceilingFt) {
      return bands.stream()
          .anyMatch(band -> band.floorFt() <= ceilingFt && floorFt <= band.ceilingFt());
    }
  }

  private final List<Share> stated;
  private final List<Share> shares;
  private final List<Sentence> problems;
  private final AgreedMinima minima;

  private LevelAllocation(
      List<Share> stated, List<Share> shares, List<Sentence> problems, AgreedMinima minima) {
    this.minima = minima;
    this.stated = List.copyOf(stated);
    this.shares = List.copyOf(shares);
    this.problems = List.copyOf(problems);
  }

  /** Reads and checks the allocation in the given terms. */
  public static LevelAllocation of(Terms terms) {
    List<Sentence> problems = new ArrayList<>();
    Map<List<Object>, Share> byPartyAndRegion = new LinkedHashMap<>();
    for (Zone zone : terms.zones()) {
      Optional<Share> read = read(zone);
      if (read.isPresent()) {
        byPartyAndRegion.merge(
            List.of(read.get().party(), zone.cells(), zone.outline()),
            read.get(),
            LevelAllocation::join);
      } else if (APPARENT_TITLE.matcher(zone.title()).matches()) {
        problems.add(Sentence.of("levels.problem.unreadable", zone.zone(), zone.title()));
      }
    }
    List<Share> stated = List.copyOf(byPartyAndRegion.values());
    List<Share> ofParties = new ArrayList<>();
    for (Share share : stated) {
      if (terms.party(share.party()).isPresent()) {
        ofParties.add(share);
      } else {
        problems.add(Sentence.of("levels.problem.party", share.party()));
      }
    }
    AgreedMinima minima = terms.minima();
    return new LevelAllocation(stated, separated(ofParties, minima, problems), problems, minima);
  }

  /** Returns whether the zone states an allocation, and is therefore not a place of its own. */
  public static boolean isAllocation(Zone zone) {
    return read(zone).isPresent();
  }

  private static Optional<Share> read(Zone zone) {
    Matcher title = TITLE.matcher(zone.title());
    if (zone.minima() != null || !title.matches()) {
      return Optional.empty();
    }
    List<LevelBand> bands = new ArrayList<>();
    for (String word : title.group(2).split(" ", -1)) {
      Matcher band = BAND.matcher(word);
      if (!band.matches()) {
        return Optional.empty();
      }
      int lowest = Integer.parseInt(band.group(1));
      int highest = band.group(2) == null ? lowest : Integer.parseInt(band.group(2));
      if (lowest > highest) {
        return Optional.empty();
      }
      bands.add(new LevelBand(lowest, highest));
    }
    return Optional.of(new Share(title.group(1), bands, List.of(zone)))
        .filter(share -> title(share.party(), share.bands()).equals(zone.title()));
  }

  private static String title(String party, List<LevelBand> bands) {
    return "Levels " + party + ": " + LevelBand.format(bands);
  }

  private static Share join(Share one, Share other) {
    return new Share(
        one.party(),
        Stream.concat(one.bands().stream(), other.bands().stream()).toList(),
        Stream.concat(one.zones().stream(), other.zones().stream()).toList());
  }

  /** Returns the shares that are far enough from all others, and reports the remaining pairs. */
  private static List<Share> separated(
      List<Share> shares, AgreedMinima minima, List<Sentence> problems) {
    Set<Share> tooClose = new HashSet<>();
    for (int i = 0; i < shares.size(); i++) {
      for (Share other : shares.subList(i + 1, shares.size())) {
        Share one = shares.get(i);
        if (!one.party().equals(other.party()) && one.cells().meets(other.cells())) {
          Optional<Sentence> problem = findBandsTooClose(one, other, minima);
          // One reason for each share is enough, and bounds the list.
          if (problem.isPresent() && tooClose.addAll(List.of(one, other))) {
            problems.add(problem.get());
          }
        }
      }
    }
    return shares.stream().filter(share -> !tooClose.contains(share)).toList();
  }

  private static Optional<Sentence> findBandsTooClose(Share one, Share other, AgreedMinima minima) {
    List<AgreedMinima.Zone> zones =
        minima.zones().stream()
            .filter(zone -> zone.cells().meets(one.cells()) && zone.cells().meets(other.cells()))
            .toList();
    for (LevelBand first : one.bands()) {
      for (LevelBand second : other.bands()) {
        long belowFt = Math.min(first.ceilingFt(), second.ceilingFt());
        long aboveFt = Math.max(first.floorFt(), second.floorFt());
        long minimumFt =
            Math.max(
                verticalMinimumFt(minima, zones, one, other, belowFt),
                verticalMinimumFt(minima, zones, one, other, aboveFt));
        if (aboveFt - belowFt < minimumFt) {
          return Optional.of(
              Sentence.of(
                  "levels.problem.too-close",
                  first.toString(),
                  one.party(),
                  second.toString(),
                  other.party(),
                  Unit.FEET.format(minimumFt)));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the largest vertical minimum at a height, anywhere that two shares have in common. */
  private static long verticalMinimumFt(
      AgreedMinima minima, List<AgreedMinima.Zone> zones, Share one, Share other, long heightFt) {
    long minimumFt = heightFt > AgreedMinima.HIGH_LEVELS_ABOVE_FEET ? minima.highVerticalFeet() : 0;
    boolean isGeneralReplaced = false;
    for (AgreedMinima.Zone zone : zones) {
      if (zone.floorFeet() <= heightFt && heightFt <= zone.ceilingFeet()) {
        minimumFt = Math.max(minimumFt, zone.minima().verticalFeet());
        isGeneralReplaced |=
            zone.cells().contains(one.cells()) || zone.cells().contains(other.cells());
      }
    }
    return isGeneralReplaced ? minimumFt : Math.max(minimumFt, minima.general().verticalFeet());
  }

  /**
   * Returns the given zones, followed by new ones that give the bands to a party within a region.
   * The result is not checked against the levels of other parties.
   */
  public static List<Zone> add(
      List<Zone> zones, String party, List<LevelBand> bands, Cells cells, List<Position> outline) {
    List<Zone> all = new ArrayList<>(zones);
    List<LevelBand> remaining = LevelBand.merged(bands);
    while (!remaining.isEmpty()) {
      int count = remaining.size();
      while (count > 1
          && title(party, remaining.subList(0, count)).length() > Codecs.TITLE_LENGTH_MAX) {
        count--;
      }
      all.add(new Zone(unusedName(all), title(party, remaining.subList(0, count)), cells, outline));
      remaining = remaining.subList(count, remaining.size());
    }
    return List.copyOf(all);
  }

  private static String unusedName(List<Zone> zones) {
    for (int number = 1; ; number++) {
      String name = "levels-" + number;
      if (zones.stream().noneMatch(zone -> zone.zone().equals(name))) {
        return name;
      }
    }
  }

  /**
   * Checks the allocation of drafted terms. A problem that the previous terms already have is
   * allowed, so that it never delays another change, such as the replacement of a key.
   *
   * @throws BadInput if the draft introduces a problem
   */
  public static void requireNoNewProblem(Terms previous, Terms drafted) {
    List<Sentence> known = problemsAndCautions(previous);
    for (Sentence problem : problemsAndCautions(drafted)) {
      if (!known.contains(problem)) {
        throw new BadInput("levels.error.draft", problem);
      }
    }
  }

  private static List<Sentence> problemsAndCautions(Terms terms) {
    LevelAllocation allocation = of(terms);
    return Stream.concat(
            allocation.problems.stream(), allocation.findCautions(terms.minima()).stream())
        .toList();
  }

  /**
   * Returns a caution for the shares whose zones do not overlap, but whose levels do not keep two
   * parties apart. Unlike a share with a {@linkplain #problems problem}, they remain in use. This
   * can take many milliseconds.
   */
  public List<Sentence> findCautions(AgreedMinima minima) {
    return NeighbouringShares.findTooClose(shares, minima);
  }

  /** Returns the minima of the terms that state this allocation. */
  public AgreedMinima minima() {
    return minima;
  }

  /** Returns whether all levels are shared. */
  public boolean isEmpty() {
    return shares.isEmpty();
  }

  /** Returns the valid shares, in the order of the terms. */
  public List<Share> shares() {
    return shares;
  }

  /** Returns all readable shares, including the invalid ones, which an editor must still show. */
  List<Share> statedShares() {
    return stated;
  }

  /** Returns why some allocations in the terms are not used. */
  public List<Sentence> problems() {
    return problems;
  }

  /** Returns the shares that apply at a position. */
  public List<Share> sharesAt(Position position) {
    return shares.stream().filter(share -> share.cells().contains(position)).toList();
  }

  /** Returns the levels of a party at a position, in ascending order. */
  public List<LevelBand> bandsAt(String party, Position position) {
    return LevelBand.merged(
        sharesAt(position).stream()
            .filter(share -> share.party().equals(party))
            .flatMap(share -> share.bands().stream())
            .toList());
  }
}
