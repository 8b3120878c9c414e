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

/** {@code kafka-delegation-tokens.sh}: creates, renews, expires and describes delegation tokens. */
@Command(
        name = "kafka-delegation-tokens.sh",
        sortOptions = false,
        description = "Create, renew, expire and describe delegation tokens. The client must authenticate with"
                + " SASL or a certificate, and the brokers must set delegation.token.secret.key.")
@SuppressWarnings("UnusedVariable") // Some options are only checked for presence, by name.
public final class DelegationTokensCommand extends Tool {

    @Mixin
    private final AdminConnection connection = new AdminConnection();

    @Option(names = "--create", description = "Create a token and print it.")
    private boolean create;

    @Option(names = "--renew", description = "Extend a token's expiry time.")
    private boolean renew;

    @Option(names = "--expire", description = "Shorten a token's expiry time, or expire it now.")
    private boolean expire;

    @Option(names = "--describe", description = "Show your own tokens and those that you are authorized to describe.")
    private boolean describe;

    @Option(
            names = "--owner-principal",
            paramLabel = "<type:name>",
            description =
                    "The owner of a new token, or the owners whose tokens to show, such as User:anna. Repeatable.")
    private final List<String> owners = new ArrayList<>();

    @Option(
            names = "--renewer-principal",
            paramLabel = "<type:name>",
            description = "A principal that may renew and expire the new token, besides its owner. Repeatable.")
    private final List<String> renewers = new ArrayList<>();

    @Option(
            names = "--max-life-time-period",
            paramLabel = "<ms>",
            description =
                    "The maximum lifetime of the new token; -1 for the brokers' delegation.token.max.lifetime.ms.")
    private long lifetimeMs;

    @Option(names = "--hmac", paramLabel = "<base64>", description = "The HMAC of the token to renew or expire.")
    private String hmac = "";

    @Option(
            names = "--renew-time-period",
            paramLabel = "<ms>",
            description = "The new validity period, from now; -1 for the brokers' delegation.token.expiry.time.ms.")
    private long renewMs;

    @Option(
            names = "--expiry-time-period",
            paramLabel = "<ms>",
            description = "The remaining validity period; -1 expires the token immediately.")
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
        var options =
                new CreateDelegationTokenOptions().renewers(renewerPrincipals).maxLifetimeMs(lifetimeMs);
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
            throw new CommandException(
                    "expected a string in format principalType:principalName but got " + text.strip());
        }
        return new KafkaPrincipal(parts[0], parts[1]);
    }
}
