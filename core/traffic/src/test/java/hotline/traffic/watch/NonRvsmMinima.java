package hotline.traffic.watch;

import hotline.airspace.Minima;
import hotline.airspace.Position;

/** The minima of a watch above FL290, if the parties' aircraft lack RVSM approval. */
final class NonRvsmMinima implements LiveWatch.MinimaByPlace {
  static final Minima OF_OWN = new Minima(9_260_000, 1_800);

  @Override
  public Minima at(Position place, int pressureFt) {
    return OF_OWN;
  }

  @Override
  public LiveWatch.MinimaByPlace betweenStrangers() {
    return (_, _) -> new Minima(9_260_000, 800);
  }
}
