package hotline.line.notice;

import hotline.airspace.Extent;
import hotline.line.base.EntityId;
import hotline.line.base.NoticeRef;
import hotline.line.body.Activity;
import hotline.line.body.NoticeBody;
import hotline.line.body.NoticeState;
import hotline.line.rule.Digested;
import hotline.record.merkle.Hash;
import hotline.record.statement.Mode;
import hotline.record.statement.StatementId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The newest version of a notice that has not ended.
 *
 * @param extents the public, rounded form of the volumes
 * @param commitment the Merkle root over the exact volumes
 * @param leaves the number of leaves in the commitment, including padding
 * @param answers the CONFLICT message that this version answers, or null
 * @param release the third parties to which other parties may relay the notice, sorted by name
 * @param saidUs when this version was signed, in µs since 1970 UTC
 * @param index the index of the entry that declared this version
 * @param stateIndex the index of the entry that set its state
 * @param disputes the latest {@value #DISPUTES_PER_PARTY_MAX} disputes of each party, oldest first
 */
public record Notice(
    EntityId entity,
    String party,
    long version,
    NoticeState state,
    Mode mode,
    String category,
    List<Extent> extents,
    Hash commitment,
    int leaves,
    @Nullable StatementId answers,
    List<String> release,
    long saidUs,
    long index,
    long stateIndex,
    List<Dispute> disputes)
    implements Digested {
  /**
   * The maximum number of one party's disputes that are retained for a notice. Under rules version
   * 1, this is the limit for all parties together, and further disputes are refused.
   */
  public static final int DISPUTES_PER_PARTY_MAX = 32;

  private static final long BASE_HEAP_BYTES = 700;
  private static final long HEAP_BYTES_PER_EXTENT = 300;

  public Notice {
    extents = List.copyOf(extents);
    release = List.copyOf(release);
    disputes = List.copyOf(disputes);
  }

  /**
   * Returns the notice that results from a declaration.
   *
   * @param signedAtUs when the declaration was signed, in µs since 1970 UTC
   * @param index the index of its entry
   * @param previousVersion the previous version, or null if this is the first
   */
  public static Notice fromDeclaration(
      NoticeBody.Declare body,
      String party,
      Mode mode,
      long signedAtUs,
      long index,
      @Nullable Notice previousVersion) {
    return new Notice(
        body.entity(),
        party,
        body.version(),
        previousVersion == null ? NoticeState.ACCEPTED : previousVersion.state(),
        mode,
        body.category(),
        body.extents(),
        body.commitment(),
        body.leaves(),
        body.answers().orElse(null),
        body.release(),
        signedAtUs,
        index,
        previousVersion == null ? index : previousVersion.stateIndex(),
        previousVersion == null ? List.of() : previousVersion.disputes());
  }

  /** Returns a reference to this version of the notice. */
  public NoticeRef versionRef() {
    return new NoticeRef(entity, version);
  }

  /** Returns the publicly visible description of the flight: its category and its extents. */
  public Activity activity() {
    return new Activity(category, extents);
  }

  /** Returns the earliest start of the rounded extents, in µs since 1970 UTC. */
  public long startUs() {
    return extents.stream().mapToLong(extent -> extent.times().startUs()).min().orElseThrow();
  }

  /** Returns the latest end of the rounded extents, in µs since 1970 UTC. */
  public long endUs() {
    return extents.stream().mapToLong(extent -> extent.times().endUs()).max().orElseThrow();
  }

  /**
   * Returns an upper bound, in bytes, for the memory that this notice uses, including its entries
   * in the spatial index.
   */
  public long estimateHeapBytes() {
    long bytes = BASE_HEAP_BYTES;
    for (Extent extent : extents) {
      bytes += HEAP_BYTES_PER_EXTENT + (long) Long.BYTES * extent.cells().count();
    }
    return bytes;
  }

  /**
   * Returns a copy of this notice with the given id. The copy uses the given shared instances of
   * the party and category strings, to save memory.
   */
  Notice withIdAndInternedNames(EntityId id, String internedParty, String internedCategory) {
    return new Notice(
        id,
        internedParty,
        version,
        state,
        mode,
        internedCategory,
        extents,
        commitment,
        leaves,
        answers,
        release,
        saidUs,
        index,
        stateIndex,
        disputes);
  }

  Notice withState(NoticeState next, long entryIndex) {
    return withStateAndDisputes(next, entryIndex, disputes);
  }

  Notice withDispute(Dispute dispute) {
    List<Dispute> updatedDisputes = new ArrayList<>(disputes);
    updatedDisputes.add(dispute);
    List<Dispute> partyDisputes =
        updatedDisputes.stream().filter(each -> each.party().equals(dispute.party())).toList();
    if (partyDisputes.size() > DISPUTES_PER_PARTY_MAX) {
      updatedDisputes.remove(partyDisputes.getFirst());
    }
    return withStateAndDisputes(state, stateIndex, updatedDisputes);
  }

  /** Returns a copy of this notice that has no disputes. */
  public Notice withoutDisputes() {
    return withStateAndDisputes(state, stateIndex, List.of());
  }

  Notice withoutDispute(StatementId dispute) {
    return withStateAndDisputes(
        state,
        stateIndex,
        disputes.stream().filter(each -> !each.statement().equals(dispute)).toList());
  }

  private Notice withStateAndDisputes(
      NoticeState newState, long entryIndex, List<Dispute> newDisputes) {
    return new Notice(
        entity,
        party,
        version,
        newState,
        mode,
        category,
        extents,
        commitment,
        leaves,
        answers,
        release,
        saidUs,
        index,
        entryIndex,
        newDisputes);
  }
}
