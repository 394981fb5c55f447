package hotline.line.body;

import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Key.key;

import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;
import java.util.Optional;

/**
 * An addressee of a message.
 *
 * @param post the addressed duty post, or empty for all posts of the party
 */
public record Address(String party, Optional<String> post) {
  /** Encodes an address as {@code [party, post | null]}. */
  public static final Codec<Address> CODEC =
      RecordCodec.of(
              key(0, "party", NAME, Address::party),
              key(1, "post", NAME.nullable(), Address::post),
              Address::new)
          .inArray();
}
