/** Drafts and signs terms and puts them in force, and lets parties join and leave. */
@NullMarked
package hotline.node.service.terms;

import org.jspecify.annotations.NullMarked;
