package io.odradek.broker.sasl;

import com.google.protobuf.ByteString;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import javax.security.auth.Subject;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslException;
import org.jspecify.annotations.Nullable;

/** The client side of {@link KerberosMechanism}, with mutual authentication. Its steps call the KDC, so they run off the event loops. */
public final class KerberosLogin implements SaslLogin {
    private final RefreshingCredential<Subject> ticket;
    private final String service;
    private final String user;
    private final BlockingAuthExecutor steps;

    /** @param service the first component of the other nodes' principals */
    public KerberosLogin(
            RefreshingCredential<Subject> ticket,
            String service,
            KerberosPrincipalMapper rules,
            BlockingAuthExecutor steps) {
        String principal = KerberosTickets.principal(ticket.current());
        this.ticket = ticket;
        this.service = service;
        this.user = rules.user(principal).orElse(principal);
        this.steps = steps;
    }

    @Override
    public String mechanism() {
        return KerberosMechanism.NAME;
    }

    @Override
    public String user() {
        return user;
    }

    @Override
    public Conversation begin(String host) {
        return new Exchange(host, ticket.current());
    }

    private final class Exchange implements Conversation {
        private final String host;
        private final Subject subject;
        private volatile @Nullable SaslClient client;

        Exchange(String host, Subject subject) {
            this.host = host;
            this.subject = subject;
        }

        @Override
        public ByteString first() throws LoginFailedException {
            return next(ByteString.EMPTY).orElseThrow();
        }

        @Override
        public Optional<ByteString> next(ByteString challenge) throws LoginFailedException {
            try {
                return Subject.callAs(subject, () -> evaluate(challenge));
            } catch (CompletionException e) {
                throw new LoginFailedException("the Kerberos login to %s/%s failed: %s"
                        .formatted(service, host, AuthFailureMessages.describe(e)));
            }
        }

        private Optional<ByteString> evaluate(ByteString challenge) throws SaslException {
            SaslClient current = client == null ? newClient() : client;
            client = current;
            if (current.isComplete()) {
                current.dispose();
                return Optional.empty();
            }
            byte @Nullable [] response = current.evaluateChallenge(challenge.toByteArray());
            return Optional.of(response == null ? ByteString.EMPTY : ByteString.copyFrom(response));
        }

        private SaslClient newClient() throws SaslException {
            String[] mechanisms = {KerberosMechanism.NAME};
            return Sasl.createSaslClient(mechanisms, null, service, host, Map.of(Sasl.SERVER_AUTH, "true"), _ -> {});
        }

        @Override
        public CompletableFuture<ByteString> firstAsync() {
            return steps.run(this::first);
        }

        @Override
        public CompletableFuture<Optional<ByteString>> nextAsync(ByteString challenge) {
            return steps.run(() -> next(challenge));
        }
    }
}
