/**
 * The guide page of the demo and of drills. It shows one or two duty rooms in frames, beside a
 * caption that explains what is happening in them. Like the terminal output, it is in English only.
 */
@NullMarked
package hotline.casebook.guide;

import org.jspecify.annotations.NullMarked;
