package hotline.voice.recording;

import hotline.voice.stream.StreamSeal;
import hotline.voice.stream.StreamSigner;

/** The bytes of one party's stream, with the seal that is meant to cover all of them. */
@SuppressWarnings("ArrayRecordComponent") // Streams are never compared or hashed.
public record SealedStream(StreamSigner signer, StreamSeal seal, byte[] bytes) {}
