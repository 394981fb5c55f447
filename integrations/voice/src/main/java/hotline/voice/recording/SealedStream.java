package hotline.voice.recording;

import hotline.voice.stream.StreamSeal;
import hotline.voice.stream.StreamSigner;

/**
 * The bytes of one party's audio stream, with that party's seal (signature) over them. The seal has
 * not necessarily been verified.
 */
@SuppressWarnings("ArrayRecordComponent") // Streams are never compared or hashed.
public record SealedStream(StreamSigner signer, StreamSeal seal, byte[] bytes) {}
