package hotline.connectors.spi;

/** A password, token or secret URL. Unlike a string, it cannot be printed by accident. */
public record Secret(String value) {
  @Override
  public String toString() {
    return "(secret)";
  }
}
