/**
 * Finds the pairs that will lose separation among a very large number of aircraft.
 *
 * <p>Given positions and velocities, it reports each pair that straight motion brings inside the
 * minima within the look-ahead. It finds every pair that an exhaustive search would find, and
 * reports each once.
 *
 * <p>The Vector API is not used. With 10,000 aircraft, the loop over adjacent boxes takes 27% of
 * the time, and already compares four bounds in one subtraction; testing scattered pairs takes 36%,
 * converting positions 16%, and sorting 11%. Vectors could save a quarter at most, and every user
 * of the library would need an incubator module.
 */
@NullMarked
package hotline.traffic.search;

import org.jspecify.annotations.NullMarked;
