package hotline.node.conformance;

import hotline.line.LineState;
import hotline.line.base.EntityId;
import hotline.line.body.NoticeState;
import hotline.line.commitment.ExactVolume;
import hotline.line.notice.Notice;
import hotline.line.notice.NoticeEffect;
import hotline.line.rule.Effect;
import hotline.node.details.PrivateStore;
import hotline.node.record.LocalRecord;
import hotline.safetynet.flight.AircraftIdentifiers;
import hotline.safetynet.flight.DeclaredPaths;
import hotline.safetynet.flight.OwnNotice;
import java.io.IOException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches this party's live notices with their private data. The cache is updated incrementally,
 * because a line may hold a million notices of other parties.
 */
final class OwnNoticeCache {
  private static final Logger LOG = LoggerFactory.getLogger(OwnNoticeCache.class);

  /**
   * The maximum number of notices that a full reload reads. It is more than one party is expected
   * to have at a time. If more than this many notices change between two refreshes, the cache is
   * reloaded in full.
   */
  static final int RELOADED_NOTICES_MAX = 10_000;

  private final String party;
  private final LocalRecord record;
  private final PrivateStore store;

  /**
   * The IDs of the notices that have changed since the cache was last refreshed. This set and
   * {@link #needsFullReload} are guarded by this object's lock.
   */
  private Set<EntityId> changedNoticeIds = new HashSet<>();

  private boolean needsFullReload = true;

  /** This party's live notices by id. Accessed only by the traffic thread. */
  private final Map<EntityId, OwnNotice> ownNoticesById = new TreeMap<>();

  private long lastIdentifierUpdateCount = -1;

  OwnNoticeCache(String party, LocalRecord record, PrivateStore store) {
    this.party = party;
    this.record = record;
    this.store = store;
  }

  /**
   * Marks the notices that a new record entry has changed, so that the next refresh reloads them.
   */
  synchronized void onEffects(List<Effect> effects) {
    for (Effect effect : effects) {
      if (effect instanceof NoticeEffect notice) {
        affectedNotice(notice).ifPresent(changedNoticeIds::add);
      }
    }
    if (changedNoticeIds.size() > RELOADED_NOTICES_MAX) {
      changedNoticeIds = new HashSet<>();
      needsFullReload = true;
    }
  }

  private Optional<EntityId> affectedNotice(NoticeEffect effect) {
    return switch (effect) {
      case NoticeEffect.Declared(Notice notice) ->
          Optional.of(notice.entity()).filter(_ -> notice.party().equals(party));
      case NoticeEffect.Moved moved -> Optional.of(moved.entity());
      case NoticeEffect.Ended ended -> Optional.of(ended.entity());
      case NoticeEffect.NoticeMeets _,
          NoticeEffect.MovedWhileSuspended _,
          NoticeEffect.NextCounts _,
          NoticeEffect.Disputed _ ->
          Optional.empty();
    };
  }

  /** Refreshes the cache and returns all notices. Must be called by one thread at a time. */
  Collection<OwnNotice> refreshAndGetNotices() {
    Set<EntityId> changed;
    boolean fullReload;
    synchronized (this) {
      changed = changedNoticeIds;
      fullReload = needsFullReload;
      changedNoticeIds = new HashSet<>();
      needsFullReload = false;
    }
    long identifierUpdateCount = store.aircraftIdentifiers().updateCount();
    if (fullReload || identifierUpdateCount != lastIdentifierUpdateCount) {
      lastIdentifierUpdateCount = identifierUpdateCount;
      ownNoticesById.clear();
      record
          .read(state -> ownLiveNotices(state))
          .forEach(each -> ownNoticesById.put(each.entity(), loadPrivateData(each)));
    } else {
      for (EntityId entity : changed) {
        Optional<Notice> live = record.read(state -> state.notices().findLive(entity));
        if (live.isPresent() && live.get().party().equals(party)) {
          ownNoticesById.put(entity, loadPrivateData(live.get()));
        } else {
          ownNoticesById.remove(entity);
        }
      }
    }
    return ownNoticesById.values();
  }

  private List<Notice> ownLiveNotices(LineState state) {
    return state.notices().liveNotices().stream()
        .filter(each -> each.party().equals(party) && each.state() != NoticeState.ENDED)
        .limit(RELOADED_NOTICES_MAX)
        .toList();
  }

  private OwnNotice loadPrivateData(Notice notice) {
    AircraftIdentifiers entered =
        store
            .aircraftIdentifiers()
            .findIdentifiers(notice.entity())
            .orElse(AircraftIdentifiers.UNKNOWN);
    AircraftIdentifiers identifiers =
        entered.callsign() != null
            ? entered
            : new AircraftIdentifiers(
                store
                    .label(notice.entity())
                    .flatMap(AircraftIdentifiers::callsignFromLabel)
                    .orElse(null),
                entered.address(),
                entered.squawk(),
                entered.track());
    List<ExactVolume> exact = readExactVolumes(notice);
    return new OwnNotice(
        notice,
        identifiers,
        exact.stream().map(ExactVolume::volume).toList(),
        DeclaredPaths.fromVolumes(exact, true),
        store.aircraftIdentifiers().membersOf(notice.entity()));
  }

  private List<ExactVolume> readExactVolumes(Notice notice) {
    try {
      return store.ownVolumes(notice.versionRef()).orElse(List.of());
    } catch (IOException e) {
      LOG.atWarn().setCause(e).log("cannot read the volumes of one of this party's notices");
      return List.of();
    }
  }
}
