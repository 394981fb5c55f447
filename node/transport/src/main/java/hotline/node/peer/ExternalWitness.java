package hotline.node.peer;

import hotline.record.note.Parsed;
import hotline.record.note.VerifierKey;
import java.net.URI;
import java.net.URISyntaxException;

/**
 * A third-party witness that follows the C2SP witness protocol and knows nothing about Hotline. The
 * host asks it to cosign checkpoints, as it asks the parties, and stores its cosignatures with the
 * checkpoint. These cosignatures do not count towards confirming an entry.
 *
 * @param key the key that verifies the witness's cosignatures and carries its name
 * @param prefix the URL to which {@code /add-checkpoint} is appended
 */
public record ExternalWitness(VerifierKey key, URI prefix) {
  public ExternalWitness {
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

  /** Parses a witness from the settings: its verifier key (vkey) and its submission URL. */
  public static ExternalWitness parse(String vkey, String prefix) {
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
      return new ExternalWitness(key, new URI(prefix));
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException("witnesses: not an address: " + prefix, e);
    }
  }
}
