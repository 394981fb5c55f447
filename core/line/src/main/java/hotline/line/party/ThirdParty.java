package hotline.line.party;

import static hotline.record.cbor.Codec.NAME;
import static hotline.record.cbor.Key.key;

import hotline.line.base.Codecs;
import hotline.line.base.Require;
import hotline.record.cbor.Codec;
import hotline.record.cbor.RecordCodec;

/**
 * An organisation outside the line to which notices may be relayed, such as an ally, a civil
 * authority or an aid agency.
 */
public record ThirdParty(String name, String title) {
  public static final Codec<ThirdParty> CODEC =
      RecordCodec.of(
              key(0, "name", NAME, ThirdParty::name),
              key(1, "title", Codecs.TITLE, ThirdParty::title),
              ThirdParty::new)
          .inArray();

  public ThirdParty {
    Require.nonBlankTitle(title);
  }
}
