package hotline.node.config;

import hotline.record.note.Parsed;
import hotline.record.note.VerifierKey;
import java.net.URI;
import java.net.URISyntaxException;

/**
 * A plain C2SP witness that knows nothing of Hotline: the host asks it to cosign as it asks the
 * parties, and keeps its lines beside the checkpoint. It counts for no receipt.
 *
 * @param key the key that checks its cosignatures; its name is the witness's own
 * @param prefix the address before {@code /add-checkpoint}
 */
public record OutsideWitness(VerifierKey key, URI prefix) {
  public OutsideWitness {
    if (key.type() != VerifierKey.Type.COSIGNATURE) {
      throw new IllegalArgumentException(
          "witnesses: " + key.name() + " is the key of a log, not of a witness (type 04 or 06)");
    }
    String scheme = prefix.getScheme();
    if (!("http".equals(scheme) || "https".equals(scheme)) || prefix.getHost() == null) {
      throw new IllegalArgumentException(
          "witnesses: " + key.name() + ": not an address like https://witness.example/: " + prefix);
    }
  }

  /** As the settings have it: the witness's vkey, and the address that it gives to logs. */
  static OutsideWitness of(String vkey, String prefix) {
    VerifierKey key =
        switch (VerifierKey.parse(vkey)) {
          case Parsed.Good<VerifierKey> good -> good.value();
          case Parsed.Refused<VerifierKey> refused ->
              throw new IllegalArgumentException(
                  "witnesses: not a vkey like \"w.example+0a1b2c3d+BASE64\" ("
                      + refused.sentence()
                      + "): "
                      + vkey);
        };
    try {
      return new OutsideWitness(key, new URI(prefix));
    } catch (URISyntaxException wrong) {
      throw new IllegalArgumentException("witnesses: not an address: " + prefix, wrong);
    }
  }
}
