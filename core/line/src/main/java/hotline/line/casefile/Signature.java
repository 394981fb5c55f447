package hotline.line.casefile;

import hotline.line.rule.Digested;
import org.jspecify.annotations.Nullable;

/**
 * A party's signature on a motion.
 *
 * @param dissent the signer's dissenting opinion; null if there is none
 * @param seat the working group seat on whose behalf the party signed; null outside the working
 *     group
 */
public record Signature(Attribution said, @Nullable String dissent, @Nullable String seat)
    implements Digested {}
