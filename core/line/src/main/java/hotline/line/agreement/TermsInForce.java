package hotline.line.agreement;

import hotline.line.terms.Terms;
import hotline.record.merkle.Hash;

/**
 * The terms that currently govern the line.
 *
 * @param hash the hash by which statements refer to these terms
 * @param index the index of the entry at which they came into force
 * @param by the party that signed that entry
 * @param sinceUs when that entry was signed, in µs since 1970 UTC
 */
public record TermsInForce(Hash hash, Terms terms, long index, String by, long sinceUs) {}
