package hotline.simulator.world;

import java.security.SecureRandom;

/**
 * A deterministic {@link SecureRandom} that gives the same keys and nonces for the same seed. It
 * must be used only in simulations.
 */
final class SeededSecureRandom extends SecureRandom {
  private static final long serialVersionUID = 1;

  private final transient Seed.RandomStream stream;

  SeededSecureRandom(Seed.RandomStream stream) {
    super(null, null);
    this.stream = stream;
  }

  @Override
  public void nextBytes(byte[] bytes) {
    stream.nextBytes(bytes);
  }

  @Override
  public String getAlgorithm() {
    return "seed";
  }
}
