package hotline.line.key;

import hotline.line.rule.Digested;
import hotline.record.signature.PublicKey;

/**
 * A key that a party's root key has enrolled for one of the party's nodes.
 *
 * @param index the index of the entry from which the key is valid
 * @param saidUs when the enrolment was signed, by the signer's clock, in µs since 1970 UTC
 */
public record Enrolment(String party, String node, PublicKey key, long index, long saidUs)
    implements Digested {}
