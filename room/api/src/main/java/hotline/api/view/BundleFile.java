package hotline.api.view;

import org.jspecify.annotations.Nullable;

/**
 * The evidence bundle of an incident, with its suggested file name.
 *
 * @param requiredRelease the oldest release that can verify the bundle; null if every release can,
 *     or if the node is too old to say
 */
public record BundleFile(String name, Content content, @Nullable String requiredRelease) {
  /** The HTTP header that carries {@link #requiredRelease}. */
  public static final String REQUIRED_RELEASE_HEADER = "Hotline-Required-Release";
}
