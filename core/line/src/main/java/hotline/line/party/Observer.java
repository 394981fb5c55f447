package hotline.line.party;

import static hotline.record.cbor.Codec.NAME;

import hotline.line.base.Codecs;
import hotline.line.base.Require;
import hotline.record.cbor.Codec;
import hotline.record.cbor.Key;
import hotline.record.cbor.RecordCodec;
import hotline.record.signature.PublicKey;

/**
 * A member of a line that can read the record but cannot submit statements.
 *
 * @param key the key that authenticates the observer; it is not valid for signing statements
 */
public record Observer(String name, String title, PublicKey key) {
  public static final Codec<Observer> CODEC =
      RecordCodec.of(
              Key.key(0, "name", NAME, Observer::name),
              Key.key(1, "title", Codecs.TITLE, Observer::title),
              Key.key(2, "key", Codecs.PUBLIC_KEY, Observer::key),
              Observer::new)
          .inArray();

  public Observer {
    Require.nonBlankTitle(title);
  }
}
