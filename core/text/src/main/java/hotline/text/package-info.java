/**
 * Translatable texts and the decoding of text files. Code creates a {@link hotline.text.Sentence}
 * from a key and values, and a {@link hotline.text.Language} renders it. No logic may depend on the
 * wording of a text, and a missing text must never stop the program.
 */
@NullMarked
package hotline.text;

import org.jspecify.annotations.NullMarked;
