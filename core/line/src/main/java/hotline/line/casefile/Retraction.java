package hotline.line.casefile;

import hotline.line.rule.Digested;

/** A party's retraction of one of its factual claims. The claim remains in the record. */
public record Retraction(Attribution said, String reason) implements Digested {}
