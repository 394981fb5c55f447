package hotline.line.key;

import hotline.line.rule.Digested;
import hotline.record.signature.PublicKey;

/**
 * A key that a party's root key has enrolled for one of the party's officers.
 *
 * @param officer the officer's name on this line
 * @param index the index of the entry from which the key is valid
 * @param saidUs when the enrolment was signed, by the signer's clock, in µs since 1970 UTC
 */
public record OfficerKey(String party, String officer, PublicKey key, long index, long saidUs)
    implements Digested {}
