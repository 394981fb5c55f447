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
 * A live notice in its newest version.
 *
 * @param extents the public, rounded form of the volumes
 * @param commitment the Merkle root over the exact volumes
 * @param leaves the number of leaves in the commitment, including padding
 * @param answers the CONFLICT message that this version answers, or null
 * @param release the third parties to which other parties may relay the notice, sorted by name
 * @param saidUs when this version was signed, in µs since 1970 UTC
 * @param index the index of the entry that declared this version
 * @param stateIndex the index of the entry that set its state
 * @param disputes the latest {@value #DISPUTES_MAX} disputes of each party, oldest first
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
   * The number of disputes per party that a notice retains. Under rules version 1 it is the limit
   * for all parties together, and further disputes are refused.
   */
  public static final int DISPUTES_MAX = 32;

  private static final long BYTES_MIN = 700;
  private static final long EXTENT_BYTES = 300;

  public Notice {
    extents = List.copyOf(extents);
    release = List.copyOf(release);
    disputes = List.copyOf(disputes);
  }

  /**
   * Returns the notice that results from a declaration.
   *
   * @param saidUs when the declaration was signed, in µs since 1970 UTC
   * @param index the index of its entry
   * @param before the previous version, or null if this is the first
   */
  public static Notice declared(
      NoticeBody.Declare body,
      String party,
      Mode mode,
      long saidUs,
      long index,
      @Nullable Notice before) {
    return new Notice(
        body.entity(),
        party,
        body.version(),
        before == null ? NoticeState.ACCEPTED : before.state(),
        mode,
        body.category(),
        body.extents(),
        body.commitment(),
        body.leaves(),
        body.answers().orElse(null),
        body.release(),
        saidUs,
        index,
        before == null ? index : before.stateIndex(),
        before == null ? List.of() : before.disputes());
  }

  /** Returns a reference to this version of the notice. */
  public NoticeRef ref() {
    return new NoticeRef(entity, version);
  }

  /** Returns the declared category and extents. */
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

  /** Returns an upper bound for the memory that this notice uses, including its index entries. */
  long bytes() {
    long bytes = BYTES_MIN;
    for (Extent extent : extents) {
      bytes += EXTENT_BYTES + (long) Long.BYTES * extent.cells().count();
    }
    return bytes;
  }

  /**
   * Returns a copy with the given id, and with shared instances of the party and category strings.
   */
  Notice withId(EntityId other, String sameParty, String sameCategory) {
    return new Notice(
        other,
        sameParty,
        version,
        state,
        mode,
        sameCategory,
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
    return changed(next, entryIndex, disputes);
  }

  Notice with(Dispute dispute) {
    List<Dispute> more = new ArrayList<>(disputes);
    more.add(dispute);
    List<Dispute> own = more.stream().filter(each -> each.party().equals(dispute.party())).toList();
    if (own.size() > DISPUTES_MAX) {
      more.remove(own.getFirst());
    }
    return changed(state, stateIndex, more);
  }

  Notice without(StatementId dispute) {
    return changed(
        state,
        stateIndex,
        disputes.stream().filter(each -> !each.statement().equals(dispute)).toList());
  }

  private Notice changed(NoticeState next, long entryIndex, List<Dispute> all) {
    return new Notice(
        entity,
        party,
        version,
        next,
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
        all);
  }
}
