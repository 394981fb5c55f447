package hotline.line.key;

import hotline.line.rule.Digested;
import hotline.record.signature.PublicKey;

/**
 * The revocation of a key by its party's root key.
 *
 * @param index the index of the entry from which the key is invalid
 * @param saidUs when the revocation was signed, by the signer's clock, in µs since 1970 UTC
 */
public record Revocation(String party, PublicKey key, String reason, long index, long saidUs)
    implements Digested {}
