package hotline.record.signature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hotline.testkit.Chance;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeysTest {
  private static final HexFormat HEX_FORMAT = HexFormat.of();

  /**
   * Test vectors 1 to 3 of RFC 8032 §7.1. Each lists the secret key, the public key, the message
   * and the signature.
   */
  private static final List<List<String>> RFC_8032_VECTORS =
      List.of(
          List.of(
              "9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60",
              "d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a",
              "",
              "e5564300c360ac729086e2cc806e828a84877f1eb8e5d974d873e065224901555fb8821590a33bacc61e"
                  + "39701cf9b46bd25bf5f0595bbe24655141438e7a100b"),
          List.of(
              "4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb",
              "3d4017c3e843895a92b70aa74d1b7ebc9c982ccf2ec4968cc0cd55f12af4660c",
              "72",
              "92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da085ac1e43e15996e458f"
                  + "3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00"),
          List.of(
              "c5aa8df43f9f837bedb7442f31dcb7b166d38535076f094b85ce3a2e0b4458f7",
              "fc51cd8e6218a1a38da47ed00230f0580816ed13ba3303ac5deb911548908025",
              "af82",
              "6291d657deec24024827e69c3abe01a30ce548a284743a445e3680d7db5ac3ac18ff9b538d16f290ae67"
                  + "f760984dc6594a7c15e9716ed28dc027beceea1ec40a"));

  @Test
  void ed25519MatchesRfc8032Vectors() {
    for (List<String> vector : RFC_8032_VECTORS) {
      SigningKey key = SigningKey.fromSeed(HEX_FORMAT.parseHex(vector.get(0)));
      byte[] message = HEX_FORMAT.parseHex(vector.get(2));
      assertThat(key.publicKey().bytes()).isEqualTo(HEX_FORMAT.parseHex(vector.get(1)));
      assertThat(key.sign(message)).isEqualTo(HEX_FORMAT.parseHex(vector.get(3)));
      assertThat(key.publicKey().verifies(message, HEX_FORMAT.parseHex(vector.get(3)))).isTrue();
    }
  }

  /** The bytes of a signature must not depend on which engine made it. */
  @Test
  void everyEngineMakesTheSameSignature() throws GeneralSecurityException {
    for (List<String> vector : RFC_8032_VECTORS) {
      for (SignatureEngine engine :
          SignatureTestVectorsTest.loadAvailableEngines(Algorithm.ED25519)) {
        assertThat(
                engine
                    .prepareSigner(HEX_FORMAT.parseHex(vector.get(0)))
                    .sign(HEX_FORMAT.parseHex(vector.get(2))))
            .as(engine.name())
            .isEqualTo(HEX_FORMAT.parseHex(vector.get(3)));
      }
    }
  }

  @Test
  void flippedBitOrWrongLengthInvalidatesSignature() {
    SigningKey key = SigningKey.generate(new SecureRandom());
    byte[] message = {1, 2, 3};
    byte[] signature = key.sign(message);
    for (int bit = 0; bit < 8 * signature.length; bit++) {
      byte[] changed = signature.clone();
      changed[bit / 8] ^= (byte) (1 << bit % 8);
      assertThat(key.publicKey().verifies(message, changed)).as("bit %d", bit).isFalse();
    }
    for (int length = 0; length < 130; length++) {
      assertThat(key.publicKey().verifies(message, Arrays.copyOf(signature, length)))
          .isEqualTo(length == signature.length);
    }
  }

  @Test
  void publicKeyDecodesOnlyFromCanonicalEncoding() {
    PublicKey key = SigningKey.generate(new SecureRandom()).publicKey();
    byte[] encoded = key.encoded();
    assertThat(encoded).hasSize(33).startsWith(1);
    assertThat(PublicKey.decode(encoded)).contains(key);
    for (int length = 0; length < 70; length++) {
      if (length != encoded.length) {
        assertThat(PublicKey.decode(Arrays.copyOf(encoded, length))).isEmpty();
      }
    }
    for (int code = 0; code < 256; code++) {
      byte[] other = encoded.clone();
      other[0] = (byte) code;
      assertThat(PublicKey.decode(other).isPresent()).isEqualTo(code == 1);
    }
  }

  @Test
  void keysCopyTheirArraysDefensively() {
    byte[] seed = Chance.of(1).bytes(32);
    SigningKey key = SigningKey.fromSeed(seed);
    byte[] original = seed.clone();
    seed[0]++;
    key.seed()[1]++;
    key.publicKey().bytes()[0]++;
    key.publicKey().encoded()[1]++;
    assertThat(key.seed()).isEqualTo(original);
    assertThat(key.publicKey()).isEqualTo(SigningKey.fromSeed(original).publicKey());
    assertThat(key.publicKey()).hasSameHashCodeAs(SigningKey.fromSeed(original).publicKey());
  }

  @Test
  void toStringDoesNotRevealSeed() {
    SigningKey key = SigningKey.fromSeed(Chance.of(2).bytes(32));
    String seed = HEX_FORMAT.formatHex(key.seed());
    assertThat(key.toString())
        .contains(key.publicKey().id().toString())
        .doesNotContain(seed.substring(0, 8));
  }

  @Test
  void seedOfWrongLengthIsRejected() {
    assertThatThrownBy(() -> SigningKey.fromSeed(new byte[31]))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @Test
  void keyIdsRoundTripAndCompareUnsigned() {
    KeyId id = SigningKey.fromSeed(Chance.of(3).bytes(32)).publicKey().id();
    assertThat(KeyId.of(id.bytes())).contains(id);
    assertThat(KeyId.of(new byte[7])).isEmpty();
    assertThat(KeyId.of(new byte[9])).isEmpty();
    assertThat(new KeyId(-1)).isGreaterThan(new KeyId(1)).hasToString("ffffffffffffffff");
  }

  @Test
  void algorithmLookupAcceptsOnlyStatementAlgorithms() {
    for (Algorithm algorithm : Algorithm.OF_STATEMENTS) {
      assertThat(Algorithm.ofCode(algorithm.code())).contains(algorithm);
      assertThat(Algorithm.ofCose(algorithm.cose())).contains(algorithm);
    }
    assertThat(Algorithm.ofCode(0)).isEmpty();
    assertThat(Algorithm.ofCode(Algorithm.ML_DSA_44.code())).isEmpty();
    assertThat(Algorithm.ofCose(Algorithm.ML_DSA_44.cose())).isEmpty();
    assertThat(Algorithm.ofCose(Long.MIN_VALUE)).isEmpty();
    assertThat(Algorithm.ofCose((1L << 32) - 8)).isEmpty();
  }

  /** Of the two equivalent ECDSA signatures (r, s) and (r, n − s), exactly one is accepted. */
  @Test
  void es256AcceptsOnlyLowS() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    var pair = generator.generateKeyPair();
    ECPublicKey point = (ECPublicKey) pair.getPublic();
    BigInteger order = point.getParams().getOrder();
    byte[] raw = new byte[65];
    raw[0] = 4;
    writeUnsigned32Bytes(point.getW().getAffineX(), raw, 1);
    writeUnsigned32Bytes(point.getW().getAffineY(), raw, 33);
    PublicKey key = PublicKey.enrol(Algorithm.ES256, raw).orElseThrow();
    byte[] message = {9};
    for (int i = 0; i < 20; i++) {
      Signature signer = Signature.getInstance("SHA256withECDSAinP1363Format");
      signer.initSign(pair.getPrivate());
      signer.update(message);
      byte[] one = signer.sign();
      byte[] twin = one.clone();
      writeUnsigned32Bytes(order.subtract(new BigInteger(1, one, 32, 32)), twin, 32);
      assertThat(key.verifies(message, one)).isNotEqualTo(key.verifies(message, twin));
    }
    assertThat(PublicKey.decode(key.encoded())).contains(key);
  }

  @Test
  void es256RejectsInvalidOrNonCanonicalPoints() {
    byte[] good =
        SignatureTestVectors.loadVectors().stream()
            .filter(vector -> vector.algorithm() == Algorithm.ES256)
            .findFirst()
            .orElseThrow()
            .key();
    assertThat(PublicKey.enrol(Algorithm.ES256, good)).isPresent();
    for (int bit = 0; bit < 8 * good.length; bit++) {
      byte[] offCurve = good.clone();
      offCurve[bit / 8] ^= (byte) (1 << bit % 8);
      assertThat(PublicKey.enrol(Algorithm.ES256, offCurve)).as("bit %d", bit).isEmpty();
    }
    byte[] outOfField = new byte[65];
    Arrays.fill(outOfField, (byte) -1);
    outOfField[0] = 4;
    assertThat(PublicKey.enrol(Algorithm.ES256, outOfField)).isEmpty();
    assertThat(PublicKey.enrol(Algorithm.ES256, Arrays.copyOf(good, 33))).isEmpty();
    assertThat(PublicKey.enrol(Algorithm.ES256, new byte[65])).isEmpty();
    assertThat(PublicKey.enrol(Algorithm.ED25519, good)).isEmpty();
  }

  private static void writeUnsigned32Bytes(BigInteger number, byte[] into, int offset) {
    byte[] bytes = number.toByteArray();
    for (int i = 0; i < 32; i++) {
      int from = bytes.length - 32 + i;
      into[offset + i] = from < 0 ? 0 : bytes[from];
    }
  }
}
