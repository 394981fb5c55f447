package hotline.interop;

import hotline.line.disclosure.PartyFile;
import hotline.line.terms.Clauses;
import hotline.node.keys.LineFolder;
import hotline.record.merkle.Merkle;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.Optional;

/** The checks of the profile's sections on setup, connections and terms. */
final class SetupDuties {
  /** A file for the peer, and the bytes whose hash is read aloud with it. */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  private record HandedFile(Path path, byte[] hashed) {}

  private final PeerSession session;
  private final HandedFile forgedLine;
  private final HandedFile line;
  private final HandedFile forgedTerms;
  private final HandedFile delayedTerms;
  private final HandedFile terms;

  /** Writes all files at once, so that a person has to carry them to the peer only once. */
  SetupDuties(PeerSession session) throws IOException {
    this.session = session;
    TemporaryLine source = session.line;
    long tomorrowUs = TemporaryLine.nowUs() + Duration.ofDays(1).toNanos() / 1_000;
    this.forgedLine = write("a.line", source.lineFileWithForgedPeer());
    this.line = write("b.line", source.lineFile());
    this.forgedTerms = write("a.terms", source.termsWithForgedPeer().encode());
    this.delayedTerms =
        write(
            "b.terms",
            source
                .terms
                .toDraft()
                .set(Clauses.EFFECTIVE_US, Optional.of(tomorrowUs))
                .build()
                .encode());
    this.terms = write("c.terms", source.terms.encode());
  }

  private HandedFile write(String name, byte[] bytes) throws IOException {
    return new HandedFile(session.writeFile(name, bytes), bytes);
  }

  static PartyFile checkPartyFile(byte[] file) {
    PartyFile.parseAndVerify(file)
        .fault()
        .ifPresent(fault -> {
          throw new DutyFailure("This is not a valid party file: " + fault + ".");
        });
    PartyFile party = PartyFile.parseAndVerify(file).orElseThrow();
    DutyFailure.require(
        !party.urls().isEmpty() && party.urls().stream().allMatch(SetupDuties::isUsableUrl),
        "Field urls: give at least one URL, each as https://HOST:PORT without /peer/v1.");
    byte[] authority =
        party
            .authority()
            .orElseThrow(() -> new DutyFailure("Field authority: it must not be null."))
            .derBytes();
    try {
      var _ =
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(authority));
    } catch (CertificateException _) {
      throw new DutyFailure("Field authority: this is not an X.509 certificate in DER.");
    }
    return party;
  }

  private static boolean isUsableUrl(String text) {
    try {
      URI url = new URI(text);
      return text.startsWith("https:") && url.getPort() > 0 && !text.contains("/peer/v1");
    } catch (URISyntaxException _) {
      return false;
    }
  }

  private boolean offer(String command, String action, HandedFile file) throws IOException {
    return session.operator.perform(
        command + " " + file.path() + " " + Merkle.plain(file.hashed()).hex(),
        "Try to %s %s. The host reads its hash as %s."
            .formatted(action, file.path().getFileName(), LineFolder.fingerprint(file.hashed())));
  }

  void checkLineFile() throws IOException {
    String action = "join the line in";
    DutyFailure.require(
        !offer("join", action, new HandedFile(line.path(), forgedLine.hashed())),
        "The peer accepted a line file whose hash differs from the phrase.");
    DutyFailure.require(
        !offer("join", action, forgedLine),
        "The peer accepted a line file that has other keys in place of its party file.");
    boolean hasJoined = offer("join", action, line);
    DutyFailure.require(
        hasJoined, "The peer refused a valid line file." + session.operator.explainFailure());
  }

  void checkCalling() throws IOException {
    try {
      session.await(
          session.network::wasImpostorCalled,
          "The peer did not connect to %s to send a heartbeat."
              .formatted(session.line.host.urls()));
    } finally {
      session.network.startHost(session.inbox);
    }
    DutyFailure.require(
        !session.network.wasImpostorTrusted(),
        "The peer sent a request to a server whose certificate is from another authority.");
    session.await(
        () -> !session.inbox.heartbeats().isEmpty(),
        "No heartbeat arrived over TLS 1.3 with a client certificate of the peer's authority.");
  }

  void checkListening() {
    session.post(new byte[0]);
    DutyFailure.require(
        !session.network.servesImpostor(),
        "The peer served a caller whose certificate is from another authority.");
  }

  void checkAnsweringHeartbeats() {
    int status = session.post(new byte[0]).status();
    DutyFailure.require(status == 422, "Status " + status + " instead of 422 for a heartbeat.");
  }

  void checkRefusingTerms() throws IOException {
    // A peer that tries to sign fails even though the host refuses its signature.
    boolean signsForgedTerms = offer("sign", "sign the terms in", forgedTerms);
    DutyFailure.require(
        session.inbox.takeFault().isEmpty() && !signsForgedTerms,
        "The peer signed terms whose clause 6 gives it another node key.");
    boolean signsDelayedTerms = offer("sign", "sign the terms in", delayedTerms);
    DutyFailure.require(
        session.inbox.takeFault().isEmpty() && !signsDelayedTerms,
        "The peer signed terms that have an effective time in clause 26.");
  }

  void checkSigningTerms() throws IOException {
    boolean isSigned = offer("sign", "sign the terms in", terms);
    session.failOnFaultyStatement();
    DutyFailure.require(
        isSigned, "The peer refused valid terms." + session.operator.explainFailure());
    session.await(session.inbox::hasTerms, "No TERMS-SIGN arrived at the call statements.");
  }
}
