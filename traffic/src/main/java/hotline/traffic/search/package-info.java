/**
 * The search for pairs that will lose separation among very many aircraft.
 *
 * <p>Where aircraft are and how they move enters; every pair that straight motion brings inside the
 * minima within the look-ahead leaves, each once. No pair that looking at all of them would find is
 * passed over.
 *
 * <p>The Vector API is not used. With 10,000 aircraft the loop over adjacent boxes takes 27% of the
 * time, and already compares four sides in one subtraction; judging scattered pairs takes 36%,
 * converting positions 16%, sorting 11%. Vectors could save a quarter at most, and every user of
 * the library would need an incubator module.
 */
@NullMarked
package hotline.traffic.search;

import org.jspecify.annotations.NullMarked;
