/**
 * Keeps the advice of open alerts up to date. Each source of alerts has its own advisor, and all
 * share one memory of what must be cancelled.
 */
@NullMarked
package hotline.safetynet.advice;

import org.jspecify.annotations.NullMarked;
