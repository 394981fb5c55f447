package hotline.line.notice;

import hotline.line.base.EntityId;
import hotline.record.statement.Mode;

/**
 * The summary that the state retains of an ended notice.
 *
 * @param version its last version
 * @param index the index of the entry that declared its last version
 * @param endIndex the index of the entry that ended it
 * @param endedUs when that entry was signed, in µs since 1970 UTC
 * @param mode the mode in which it was declared
 */
public record EndedNotice(
    EntityId entity,
    String party,
    long version,
    long index,
    long endIndex,
    long endedUs,
    Mode mode) {}
