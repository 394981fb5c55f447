package hotline.node.service.call;

import hotline.api.RefusedException;
import hotline.line.body.KeyBody;
import hotline.line.rule.Refusals;
import hotline.line.terms.Terms;
import hotline.node.bundle.Archive;
import hotline.node.record.keys.Enrolments;
import hotline.node.service.common.ServiceContext;
import hotline.node.urgent.UrgentLane;
import hotline.record.statement.Chain;
import hotline.record.statement.Statement;
import hotline.text.Sentence;
import hotline.voice.recording.CallProof;
import hotline.voice.stream.InvalidStreamException;
import hotline.voice.stream.StreamSigner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Packs the proof file of a call together with every file that its verification needs. */
final class ProofPackage {
  private final ServiceContext context;

  ProofPackage(ServiceContext context) {
    this.context = context;
  }

  /** Returns the ZIP archive for a proof file. */
  byte[] pack(byte[] proof) throws IOException {
    Set<StreamSigner> signers = signersOf(proof);
    Terms terms = chooseTerms(signers);
    SortedMap<String, byte[]> files = new TreeMap<>();
    StringBuilder options = new StringBuilder();
    for (StreamSigner each : signers) {
      if (!isListed(each, terms)) {
        findEnrolment(each)
            .ifPresent(enrolment -> {
              String name = each.key() + ".enrolment";
              files.put(name, enrolment.bytes());
              options.append(" --enrolment ").append(name);
            });
      }
    }
    files.put("it.call", proof);
    files.put("line.genesis", context.genesis().encoded().encode());
    files.put("terms.cbor", terms.encode());
    files.put("README.txt", instructions(options).getBytes(StandardCharsets.UTF_8));
    return Archive.pack(files);
  }

  private static Set<StreamSigner> signersOf(byte[] proof) throws IOException {
    try {
      CallProof decoded = CallProof.decode(proof);
      Set<StreamSigner> signers = new LinkedHashSet<>();
      for (Statement each : decoded.statements()) {
        Chain chain = each.header().chain();
        signers.add(new StreamSigner(chain.party(), chain.node(), each.keyId()));
      }
      decoded.streams().forEach(each -> signers.add(each.signer()));
      return signers;
    } catch (InvalidStreamException e) {
      throw new IOException("the recording is damaged", e);
    }
  }

  /** Returns the terms that account for the most keys, preferring those in force. */
  private Terms chooseTerms(Set<StreamSigner> signers) {
    List<Terms> all = new ArrayList<>(context.terms().stream().toList());
    all.addAll(context.read(state -> List.copyOf(state.agreement().formerTerms())));
    return all.stream()
        .min(
            Comparator.comparingLong(
                terms -> signers.stream().filter(each -> !isVerifiable(each, terms)).count()))
        .orElseThrow(() ->
            new RefusedException(Refusals.NO_TERMS.code(), Sentence.of("voice.refused.no-terms")));
  }

  private boolean isVerifiable(StreamSigner signer, Terms terms) {
    return isListed(signer, terms)
        || (terms.party(signer.party()).isPresent() && findEnrolment(signer).isPresent());
  }

  private static boolean isListed(StreamSigner signer, Terms terms) {
    return terms
        .party(signer.party())
        .flatMap(party -> party.key(signer.node()))
        .filter(key -> key.id().equals(signer.key()))
        .isPresent();
  }

  /** Finds an enrolment in the record or, as the host may have withheld it, in the urgent lane. */
  private Optional<Statement> findEnrolment(StreamSigner signer) {
    UrgentLane urgent = context.urgent();
    return Enrolments.findEnrolment(context.record(), signer.party(), signer.key())
        .or(() ->
            context.keyring().directKeys().keyStatementsOf(signer.party()).stream()
                .filter(each ->
                    each.body() instanceof KeyBody.Enrol enrol
                        && enrol.key().id().equals(signer.key()))
                .flatMap(each ->
                    urgent
                        .findReceived(each.id())
                        .map(UrgentLane.ArrivedStatement::statement)
                        .or(() -> urgent.findOwnStatement(each.id()))
                        .stream())
                .findFirst());
  }

  private static String instructions(CharSequence enrolmentOptions) {
    return """
    This archive contains the proof of a call. To verify it, run this command in its folder:

        hotline proof verify --genesis line.genesis --terms terms.cbor%s it.call

    The keys in this archive come from the party that exported it. Before you rely on the result,
    ask the other party to confirm that the SHA-256 hashes of line.genesis and terms.cbor are those
    of its own copies.
    """
        .formatted(enrolmentOptions);
  }
}
