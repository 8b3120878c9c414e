package io.odradek.tools.tokens;

import io.odradek.tools.cli.AdminConnection;
import io.odradek.tools.cli.CommandException;
import io.odradek.tools.cli.Launcher;
import io.odradek.tools.cli.Tool;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateDelegationTokenOptions;
import org.apache.kafka.clients.admin.DescribeDelegationTokenOptions;
import org.apache.kafka.clients.admin.ExpireDelegationTokenOptions;
import org.apache.kafka.clients.admin.RenewDelegationTokenOptions;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code kafka-delegation-tokens.sh}. */
@Command(
        name = "kafka-delegation-tokens.sh",
        sortOptions = false,
        description =
                "Hand out tokens by which others act for a user for a while, renew and end them. For who authenticates by SASL or a certificate, where brokers set delegation.token.secret.key.")
@SuppressWarnings("UnusedVariable") // The rules look at what is given, by name.
public final class DelegationTokensCommand extends Tool {

    @Mixin
    private final AdminConnection connection = new AdminConnection();

    @Option(names = "--create", description = "Make a token, and show it.")
    private boolean create;

    @Option(names = "--renew", description = "Let a token be valid for longer.")
    private boolean renew;

    @Option(names = "--expire", description = "Let a token be valid for less long.")
    private boolean expire;

    @Option(names = "--describe", description = "Show tokens: one's own, and those that one may see.")
    private boolean describe;

    @Option(
            names = "--owner-principal",
            paramLabel = "<type:name>",
            description = "Such as User:anna. Whom a new token stands for; whose tokens to show. Repeatable.")
    private final List<String> owners = new ArrayList<>();

    @Option(
            names = "--renewer-principal",
            paramLabel = "<type:name>",
            description = "Who may renew and end a new token, beside its owner. Repeatable.")
    private final List<String> renewers = new ArrayList<>();

    @Option(
            names = "--max-life-time-period",
            paramLabel = "<ms>",
            description = "How long a new token can be renewed. -1: delegation.token.max.lifetime.ms of the brokers.")
    private long lifetimeMs;

    @Option(names = "--hmac", paramLabel = "<base64>", description = "The token to renew or to end.")
    private String hmac = "";

    @Option(
            names = "--renew-time-period",
            paramLabel = "<ms>",
            description = "Valid for so long from now on. -1: delegation.token.expiry.time.ms of the brokers.")
    private long renewMs;

    @Option(
            names = "--expiry-time-period",
            paramLabel = "<ms>",
            description = "Valid for so long from now on. -1: no longer.")
    private long expiryMs;

    public static void main(String[] args) {
        Launcher.runAndExit(new DelegationTokensCommand(), args);
    }

    @Override
    public Integer call() throws Exception {
        Optional<String> validationError = TokenOptionValidator.validationError(this::isGiven);
        if (validationError.isPresent()) {
            throw usage(validationError.get());
        }
        try (Admin admin = connection.connect()) {
            if (create) {
                create(admin);
            } else if (describe) {
                describe(admin);
            } else if (renew) {
                renew(admin);
            } else {
                expire(admin);
            }
        }
        return 0;
    }

    private void create(Admin admin) throws ExecutionException, InterruptedException {
        List<KafkaPrincipal> renewerPrincipals = principals(renewers);
        var options = new CreateDelegationTokenOptions().renewers(renewerPrincipals).maxLifetimeMs(lifetimeMs);
        out().println("Calling create token operation with renewers :%s , max-life-time-period :%d"
                .formatted(renewerPrincipals, lifetimeMs));
        principals(owners).stream().findFirst().ifPresent(options::owner);
        DelegationToken token =
                admin.createDelegationToken(options).delegationToken().get();
        out().println("Created delegation token with tokenId : "
                + token.tokenInfo().tokenId());
        out().println();
        print(List.of(token));
    }

    private void describe(Admin admin) throws ExecutionException, InterruptedException {
        List<KafkaPrincipal> ownerPrincipals = principals(owners);
        var options = new DescribeDelegationTokenOptions();
        if (ownerPrincipals.isEmpty()) {
            out().println("Calling describe token operation for current user.");
        } else {
            out().println("Calling describe token operation for owners: " + ownerPrincipals);
            options.owners(ownerPrincipals);
        }
        List<DelegationToken> tokens =
                admin.describeDelegationToken(options).delegationTokens().get();
        out().println("Total number of tokens : " + tokens.size());
        print(tokens);
    }

    private void renew(Admin admin) throws ExecutionException, InterruptedException {
        out().println("Calling renew token operation with hmac :%s , renew-time-period :%d".formatted(hmac, renewMs));
        completed(
                "renew",
                admin.renewDelegationToken(bytes(), new RenewDelegationTokenOptions().renewTimePeriodMs(renewMs))
                        .expiryTimestamp()
                        .get());
    }

    private void expire(Admin admin) throws ExecutionException, InterruptedException {
        out().println("Calling expire token operation with hmac :%s , expire-time-period :%d"
                .formatted(hmac, expiryMs));
        completed(
                "expire",
                admin.expireDelegationToken(bytes(), new ExpireDelegationTokenOptions().expiryTimePeriodMs(expiryMs))
                        .expiryTimestamp()
                        .get());
    }

    private void completed(String operation, long expiry) {
        out().println("Completed %s operation. New expiry date : %s"
                .formatted(operation, TokenText.date(expiry, ZoneId.systemDefault())));
    }

    private void print(Collection<DelegationToken> tokens) {
        TokenText.table(tokens, ZoneId.systemDefault()).forEach(out()::println);
    }

    private byte[] bytes() {
        try {
            return Base64.getDecoder().decode(hmac);
        } catch (IllegalArgumentException e) {
            throw new CommandException(e.getMessage() + " in --hmac: write it as --create and --describe show it", e);
        }
    }

    private static List<KafkaPrincipal> principals(List<String> texts) {
        return texts.stream().map(DelegationTokensCommand::principal).toList();
    }

    private static KafkaPrincipal principal(String text) {
        String[] parts = text.strip().split(":", 2);
        if (parts.length < 2) {
            throw new CommandException("expected a string in format principalType:principalName but got " + text.strip());
        }
        return new KafkaPrincipal(parts[0], parts[1]);
    }
}
