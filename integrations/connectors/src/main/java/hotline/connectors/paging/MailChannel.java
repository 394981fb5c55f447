package hotline.connectors.paging;

import hotline.connectors.paging.DeliveryFailure.Reason;
import hotline.connectors.paging.MailReceiver.Security;
import hotline.text.Sentence;
import jakarta.mail.Address;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.Message;
import jakarta.mail.MessagingException;
import jakarta.mail.SendFailedException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.Socket;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;
import org.jspecify.annotations.Nullable;

/**
 * Sends plain-text mail through one SMTP server. The mail library limits neither the duration nor
 * the size of a reply, so this class gives the library a socket that limits both.
 *
 * <p>If the server refuses some recipients, the others still receive the mail. The attempt counts
 * as failed, and its retries go only to the recipients who were refused.
 */
final class MailChannel implements PagerChannel {
  private static final int RESPONSE_BYTES_MAX = 256 * 1024;
  private static final int TRACKED_PARTIAL_DELIVERIES_MAX = 1_000;

  /**
   * How long to wait for each reply before the mail is complete. Servers delay their greeting, or
   * their reply to an address, by up to half a minute in order to deter spam. The command line
   * waits a minute, so a test can still report a silent server.
   */
  static final Duration REPLY_TIMEOUT = Duration.ofSeconds(50);

  /**
   * How long to wait for the reply to a complete mail (RFC 5321, section 4.5.3.2.6). The server is
   * probably delivering the mail by then, so an early retry would produce a duplicate.
   */
  private static final Duration FINAL_REPLY_TIMEOUT = Duration.ofMinutes(10);

  /** The shorter wait for a STOP or DISTRESS, for which a duplicate is better than a lost page. */
  private static final Duration STOP_FINAL_REPLY_TIMEOUT = Duration.ofMinutes(2);

  /** The shorter wait for a test message, whose result a user is awaiting. */
  private static final Duration TEST_FINAL_REPLY_TIMEOUT = Duration.ofSeconds(20);

  private final MailReceiver receiver;
  private final Duration replyTimeout;
  private final PagerText text;

  /** For each partly delivered message, by id, the recipients who have not yet received it. */
  private final Map<String, List<Address>> remainingRecipientsByMessageId =
      Collections.synchronizedMap(
          new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, List<Address>> eldest) {
              return size() > TRACKED_PARTIAL_DELIVERIES_MAX;
            }
          });

  /** Creates a channel that waits {@code replyTimeout} for each reply but the final one. */
  MailChannel(MailReceiver receiver, PagerText text, Duration replyTimeout) {
    this.replyTimeout = replyTimeout;
    this.receiver = receiver;
    this.text = text;
  }

  @Override
  public void probe() throws DeliveryFailure {
    runSmtpSession(null);
  }

  @Override
  public void send(PagerMessage message) throws DeliveryFailure {
    runSmtpSession(message);
  }

  /** Connects to the SMTP server, authenticates, and sends the message unless it is null. */
  private void runSmtpSession(@Nullable PagerMessage message) throws DeliveryFailure {
    Session session = createSession();
    Socket plain = new BoundedSocket();
    try (SocketDeadline deadline = new SocketDeadline(plain, replyTimeout)) {
      SMTPTransport transport = createTransport(session, deadline, finalReplyTimeoutOf(message));
      Socket socket = receiver.endpoint().connect(plain, receiver.security() == Security.TLS);
      try {
        transport.connect(socket);
        if (message != null) {
          sendToRemainingRecipients(transport, composeMail(session, message), message.id());
        }
        closeQuietly(transport);
      } catch (MessagingException e) {
        throw toDeliveryFailure(e, transport);
      } finally {
        ReceiverEndpoint.closeQuietly(socket);
      }
    }
  }

  private static Duration finalReplyTimeoutOf(@Nullable PagerMessage message) {
    if (message == null || message.type() == PagerMessage.EventType.TEST) {
      return TEST_FINAL_REPLY_TIMEOUT;
    }
    return message.isStopOrDistressPage() ? STOP_FINAL_REPLY_TIMEOUT : FINAL_REPLY_TIMEOUT;
  }

  private Session createSession() {
    Properties properties = new Properties();
    properties.put("mail.smtp.localhost", receiver.senderDomain());
    properties.put("mail.smtp.auth", Boolean.toString(receiver.login() != null));
    properties.put("mail.smtp.sendpartial", "true");
    properties.put("mail.smtp.quitwait", "false");
    if (receiver.security() == Security.STARTTLS) {
      properties.put("mail.smtp.starttls.enable", "true");
      properties.put("mail.smtp.starttls.required", "true");
      properties.put("mail.smtp.ssl.checkserveridentity", "true");
      properties.put(
          "mail.smtp.ssl.socketFactory", receiver.endpoint().createSslContext().getSocketFactory());
    }
    return Session.getInstance(properties);
  }

  /** Creates a transport that takes its server and credentials only from the settings. */
  private SMTPTransport createTransport(
      Session session, SocketDeadline deadline, Duration finalReplyTimeout) {
    return new SMTPTransport(session, null) {
      @Override
      protected int readServerResponse() throws MessagingException {
        int code = super.readServerResponse();
        deadline.restart(replyTimeout);
        return code;
      }

      @Override
      protected void finishData() throws IOException, MessagingException {
        deadline.restart(finalReplyTimeout);
        super.finishData();
      }

      @Override
      protected synchronized boolean protocolConnect(
          String host, int port, String user, String password) throws MessagingException {
        var login = receiver.login();
        return super.protocolConnect(
            receiver.endpoint().host(),
            receiver.endpoint().port(),
            login == null ? null : login.username(),
            login == null ? null : login.password().value());
      }
    };
  }

  private MimeMessage composeMail(Session session, PagerMessage message) throws MessagingException {
    MimeMessage mail =
        new MimeMessage(session) {
          @Override
          protected void updateMessageID() throws MessagingException {
            setHeader("Message-ID", "<" + message.id() + "@" + receiver.senderDomain() + ">");
          }
        };
    mail.setFrom(new InternetAddress(receiver.from()));
    mail.setRecipients(Message.RecipientType.TO, String.join(",", receiver.to()));
    mail.setHeader(
        "Date",
        DateTimeFormatter.RFC_1123_DATE_TIME.format(message.created().atOffset(ZoneOffset.UTC)));
    mail.setHeader("Auto-Submitted", "auto-generated");
    mail.setSubject(text.title(message), "UTF-8");
    String link = text.link(message).map(each -> "\n\n" + each).orElse("");
    mail.setText(text.body(message) + link + "\n", "UTF-8");
    mail.saveChanges();
    return mail;
  }

  private void sendToRemainingRecipients(SMTPTransport transport, MimeMessage mail, String id)
      throws MessagingException {
    List<Address> recipients =
        remainingRecipientsByMessageId.getOrDefault(id, List.of(mail.getAllRecipients()));
    try {
      transport.sendMessage(mail, recipients.toArray(Address[]::new));
      remainingRecipientsByMessageId.remove(id);
    } catch (SendFailedException e) {
      List<Address> sent =
          Stream.ofNullable(e.getValidSentAddresses()).flatMap(Stream::of).toList();
      if (!sent.isEmpty()) {
        remainingRecipientsByMessageId.put(
            id, recipients.stream().filter(each -> !sent.contains(each)).toList());
      }
      throw e;
    }
  }

  private static void closeQuietly(SMTPTransport transport) {
    try {
      transport.close();
    } catch (MessagingException _) {
      // A failed QUIT is harmless, because the server has already accepted the mail.
    }
  }

  private DeliveryFailure toDeliveryFailure(MessagingException failure, SMTPTransport transport) {
    ReceiverEndpoint endpoint = receiver.endpoint();
    String server = endpoint.hostAndPort();
    int code = transport.getLastReturnCode();
    if (code == 530 || (failure instanceof AuthenticationFailedException && code > 0)) {
      return new DeliveryFailure(
          code / 100 == 4 ? Reason.NOT_ACCEPTED : Reason.ACCESS_DENIED,
          Sentence.of("paging.problem.credentials", server, "SMTP " + code));
    }
    if (failure instanceof SendFailedException refused && hasRefusedRecipient(refused)) {
      return new DeliveryFailure(
          reasonOf(refused, code), Sentence.of("paging.problem.recipient", server));
    }
    if (failure.getCause() instanceof SSLException || lacksStartTls(transport)) {
      return endpoint.tlsFailure();
    }
    return code < 400
        ? endpoint.noResponseFailure()
        : new DeliveryFailure(
            code >= 500 ? Reason.REFUSED : Reason.NOT_ACCEPTED,
            Sentence.of("paging.problem.refused", server, "SMTP " + code));
  }

  /** Classifies a failure in which the server has refused at least one recipient. */
  private static Reason reasonOf(SendFailedException failure, int lastCode) {
    if (hasAcceptedRecipient(failure)) {
      return Reason.PARTLY_ACCEPTED;
    }
    boolean permanent =
        failure instanceof SMTPSendFailedException
            ? lastCode >= 500
            : Stream.ofNullable(failure.getValidUnsentAddresses())
                .allMatch(each -> each.length == 0);
    return permanent ? Reason.REFUSED : Reason.NOT_ACCEPTED;
  }

  private static boolean hasRefusedRecipient(SendFailedException failure) {
    return Stream.ofNullable(failure.getInvalidAddresses()).anyMatch(each -> each.length > 0)
        || hasAcceptedRecipient(failure);
  }

  private static boolean hasAcceptedRecipient(SendFailedException failure) {
    return Stream.ofNullable(failure.getValidSentAddresses()).anyMatch(each -> each.length > 0);
  }

  /** Returns whether STARTTLS is required but the server's EHLO response did not offer it. */
  private boolean lacksStartTls(SMTPTransport transport) {
    return receiver.security() == Security.STARTTLS
        && transport.getLastReturnCode() == 250
        && !transport.isSSL()
        && !transport.supportsExtension("STARTTLS");
  }

  /**
   * A socket that throws an exception once the server has sent more than {@link
   * #RESPONSE_BYTES_MAX} bytes.
   */
  private static final class BoundedSocket extends Socket {
    private int remainingBytes = RESPONSE_BYTES_MAX;

    BoundedSocket() {
      super(Proxy.NO_PROXY);
    }

    @Override
    public InputStream getInputStream() throws IOException {
      return new FilterInputStream(super.getInputStream()) {
        @Override
        public int read() throws IOException {
          countReceivedBytes(1);
          return super.read();
        }

        @Override
        public int read(byte[] buffer, int offset, int length) throws IOException {
          int read = super.read(buffer, offset, length);
          countReceivedBytes(read);
          return read;
        }
      };
    }

    private void countReceivedBytes(int bytes) throws IOException {
      remainingBytes -= bytes;
      if (remainingBytes < 0) {
        throw new IOException("the SMTP server's response is too long");
      }
    }
  }
}
