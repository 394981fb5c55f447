package hotline.interop;

import hotline.line.disclosure.PartyFile;
import hotline.line.terms.Clauses;
import hotline.line.terms.Terms;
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
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The checks of the profile's sections on setup, connections and terms. */
final class SetupDuties {
  /** A file for the peer, and the bytes whose hash is read aloud with it. */
  @SuppressWarnings("ArrayRecordComponent") // Instances are never compared.
  private record HandedFile(Path path, byte[] hashed) {}

  private final PeerSession session;
  private final HandedFile line;
  private final HandedFile terms;

  // The files that the peer must refuse, by the description of their defect.
  private final Map<String, HandedFile> faultyLines = new LinkedHashMap<>();
  private final Map<String, HandedFile> faultyTerms = new LinkedHashMap<>();

  /** Writes all files at once, so that a person has to carry them to the peer only once. */
  SetupDuties(PeerSession session) throws IOException {
    this.session = session;
    TemporaryLine source = session.line;
    long tomorrowUs = TemporaryLine.nowUs() + Duration.ofDays(1).toNanos() / 1_000;
    this.line = write("b.line", source.lineFile());
    this.terms = write("c.terms", source.terms.encode());
    faultyLines.put(
        "whose hash differs from the phrase", new HandedFile(line.path(), terms.hashed()));
    faultyLines.put(
        "that has other keys in place of its party file",
        write("a.line", source.lineFileWithForgedPeer()));
    faultyLines.put(
        "in which the host's party file has a wrong signature",
        write("c.line", source.lineFileWithWrongHostSignature()));
    faultyLines.put(
        "whose genesis gives it another root key",
        write("d.line", source.lineFileWithForgedGenesis()));
    faultyTerms.put(
        "whose clause 6 gives it another node key",
        write("a.terms", source.termsWithForgedPeer().encode()));
    Terms delayed =
        source.terms.toDraft().set(Clauses.EFFECTIVE_US, Optional.of(tomorrowUs)).build();
    faultyTerms.put("that have an effective time in clause 26", write("b.terms", delayed.encode()));
    Terms otherHost = source.terms.toDraft().set(Clauses.HOST, source.peer.party()).build();
    faultyTerms.put("whose clause 4 names another host", write("d.terms", otherHost.encode()));
    faultyTerms.put(
        "whose clause 6 gives it another root key",
        write("e.terms", source.termsWithForgedRoot().encode()));
    faultyTerms.put(
        "whose clause 6 names a third party",
        write("f.terms", source.termsWithThirdParty().encode()));
    faultyTerms.put(
        "whose hash differs from the phrase", new HandedFile(terms.path(), line.hashed()));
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
    for (Map.Entry<String, HandedFile> each : faultyLines.entrySet()) {
      DutyFailure.require(
          !offer("join", action, each.getValue()),
          "The peer accepted a line file " + each.getKey() + ".");
    }
    boolean hasJoined = offer("join", action, line);
    DutyFailure.require(
        hasJoined, "The peer refused a valid line file." + session.operator.explainFailure());
  }

  void checkCalling() throws IOException {
    try {
      session.await(
          session.network::wasEachImpostorCalled,
          "The peer did not keep connecting to %s to send heartbeats."
              .formatted(session.line.host.urls()));
    } finally {
      session.network.startHost(session.inbox);
    }
    Optional<String> defect = session.network.findTrustedImpostor();
    DutyFailure.require(
        defect.isEmpty(),
        "The peer sent a request to a server whose certificate " + defect.orElse("") + ".");
    session.await(
        () -> !session.inbox.heartbeats().isEmpty(),
        "No heartbeat arrived over TLS 1.3 with a client certificate of the peer's authority.");
  }

  void checkListening() {
    session.post(new byte[0]);
    Optional<String> defect = session.network.findServedImpostor();
    DutyFailure.require(
        defect.isEmpty(), "The peer served a caller whose certificate " + defect.orElse("") + ".");
  }

  void checkAnsweringHeartbeats() {
    int status = session.post(new byte[0]).status();
    DutyFailure.require(status == 422, "Status " + status + " instead of 422 for a heartbeat.");
  }

  void checkRefusingTerms() throws IOException {
    // A peer that tries to sign fails even though the host refuses its signature.
    for (Map.Entry<String, HandedFile> each : faultyTerms.entrySet()) {
      boolean isSigned = offer("sign", "sign the terms in", each.getValue());
      DutyFailure.require(
          session.inbox.takeFault().isEmpty() && !isSigned,
          "The peer signed terms " + each.getKey() + ".");
    }
  }

  void checkSigningTerms() throws IOException {
    boolean isSigned = offer("sign", "sign the terms in", terms);
    session.failOnFaultyStatement();
    DutyFailure.require(
        isSigned, "The peer refused valid terms." + session.operator.explainFailure());
    session.await(session.inbox::hasTerms, "No TERMS-SIGN arrived at the call statements.");
  }
}
