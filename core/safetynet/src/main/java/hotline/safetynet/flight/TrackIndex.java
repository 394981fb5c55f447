package hotline.safetynet.flight;

import hotline.traffic.report.AircraftStatus.Emergency;
import hotline.traffic.track.Track;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the tracks of one update by their identifiers. Only the identifiers that have been
 * registered are indexed, because most tracks are strangers.
 */
final class TrackIndex {
  private static final List<IdentifierKind> KINDS = List.of(IdentifierKind.values());

  private final Map<IdentifierKind, Map<String, List<Track>>> byKind =
      new EnumMap<>(IdentifierKind.class);
  private final List<Track> aliases = new ArrayList<>();
  private final List<Track> emergencies = new ArrayList<>();

  TrackIndex() {
    KINDS.forEach(each -> byKind.put(each, new HashMap<>()));
  }

  static @Nullable String identifierOf(AircraftIdentifiers identifiers, IdentifierKind kind) {
    return switch (kind) {
      case HAND -> identifiers.track();
      case ADDRESS -> identifiers.address();
      case CALLSIGN -> identifiers.callsign();
      case SQUAWK -> identifiers.squawk();
    };
  }

  static @Nullable String identifierOf(LastSeen seen, IdentifierKind kind) {
    return switch (kind) {
      case HAND -> seen.track();
      case ADDRESS -> seen.address();
      case CALLSIGN -> seen.callsign();
      case SQUAWK -> seen.squawk();
    };
  }

  static @Nullable String identifierOf(Track track, IdentifierKind kind) {
    return switch (kind) {
      case HAND -> track.id();
      case ADDRESS -> track.address();
      case CALLSIGN ->
          track.callsign() == null || track.callsign().isBlank()
              ? null
              : track.callsign().strip().toUpperCase(Locale.ROOT);
      case SQUAWK -> track.squawk();
    };
  }

  /**
   * Registers the identifiers of one aircraft, so that {@link #fill} indexes the tracks that have
   * them.
   *
   * @param identifiers returns the identifier of each kind, or null if the aircraft has none
   */
  void register(Function<IdentifierKind, @Nullable String> identifiers) {
    for (IdentifierKind kind : KINDS) {
      String identifier = identifiers.apply(kind);
      if (identifier != null) {
        var _ = tracksBy(kind).computeIfAbsent(identifier, _ -> new ArrayList<>());
      }
    }
  }

  /** Indexes the tracks. The false position of an aircraft that another source shows is omitted. */
  void fill(List<Track> tracks) {
    boolean isWanted = byKind.values().stream().anyMatch(each -> !each.isEmpty());
    for (Track track : isWanted ? tracks : List.<Track>of()) {
      if (!track.id().equals(track.mainId())) {
        aliases.add(track);
        continue;
      }
      for (IdentifierKind kind : KINDS) {
        add(kind, identifierOf(track, kind), track);
      }
      if (track.assessment().emergency() != Emergency.NONE) {
        emergencies.add(track);
      }
      for (String merged : track.assessment().mergedIds()) {
        add(IdentifierKind.HAND, merged, track);
      }
    }
  }

  private void add(IdentifierKind kind, @Nullable String identifier, Track track) {
    List<Track> found = identifier == null ? null : tracksBy(kind).get(identifier);
    if (found != null) {
      found.add(track);
    }
  }

  private Map<String, List<Track>> tracksBy(IdentifierKind kind) {
    return Objects.requireNonNull(byKind.get(kind));
  }

  /** Returns the tracks that have an identifier, including the lost ones. */
  List<Track> find(IdentifierKind kind, @Nullable String identifier) {
    return identifier == null ? List.of() : tracksBy(kind).getOrDefault(identifier, List.of());
  }

  /**
   * Returns the tracks that have one of the identifiers that an officer has entered. A track with
   * another address than the one entered matches only if the officer has chosen it.
   */
  List<Track> find(IdentifierKind kind, AircraftIdentifiers entered) {
    List<Track> found = find(kind, identifierOf(entered, kind));
    String address = entered.address();
    return found.isEmpty() || address == null || kind == IdentifierKind.HAND
        ? found
        : found.stream()
            .filter(each -> each.address() == null || address.equals(each.address()))
            .toList();
  }

  /** Returns the tracks that report an emergency. */
  List<Track> emergencies() {
    return emergencies;
  }

  /** Returns the given IDs, and those of the false positions of the same aircraft. */
  Set<String> withAliases(Collection<String> ids) {
    Set<String> all = new HashSet<>(ids);
    aliases.stream()
        .filter(each -> all.contains(each.mainId()))
        .map(Track::id)
        .toList()
        .forEach(all::add);
    return all;
  }
}
