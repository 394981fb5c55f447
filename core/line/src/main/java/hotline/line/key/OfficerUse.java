package hotline.line.key;

import hotline.record.merkle.Hash;
import hotline.record.merkle.Merkle;
import hotline.record.statement.Officer;

/**
 * The time and nonce of one signature by an officer, retained to detect replays.
 *
 * @param timeUs when the signature was made, by the clock of the officer's device, in µs since 1970
 *     UTC
 * @param nonce the SHA-256 hash of its nonce
 * @param index the index of the entry that contains it
 */
public record OfficerUse(long timeUs, Hash nonce, long index) {
  static OfficerUse of(Officer officer, long index) {
    return new OfficerUse(officer.timeUs(), Merkle.plain(officer.nonce()), index);
  }
}
