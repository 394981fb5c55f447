package hotline.voice.recording;

import hotline.voice.stream.StreamSeal;
import hotline.voice.stream.StreamSigner;

/** The bytes of one party's audio stream, with a seal over them that may not have been verified. */
@SuppressWarnings("ArrayRecordComponent") // Streams are never compared or hashed.
public record SealedStream(StreamSigner signer, StreamSeal seal, byte[] bytes) {}
