package io.odradek.tools.provision;

import io.odradek.tools.cli.CommandException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;

/** Sets a declared user's password and ACLs. */
record DeclaredUsers(Admin admin, PrintWriter out) {
    /** The default of {@code kafka-configs.sh}. */
    private static final int ITERATIONS = 4096;

    void apply(Declaration.User user) throws IOException, ExecutionException, InterruptedException {
        if (!user.passwordFile().isEmpty()) {
            setPassword(user);
        }
        if (user.ownsAcls()) {
            replaceAcls(user);
        }
    }

    /** For both mechanisms, so that neither goes on accepting a former password. */
    private void setPassword(Declaration.User user) throws IOException, ExecutionException, InterruptedException {
        byte[] password = Files.readAllBytes(Path.of(user.passwordFile()));
        if (password.length == 0) {
            throw new CommandException("The password of user %s is empty.".formatted(user.name()));
        }
        for (ScramMechanism mechanism : List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512)) {
            var credential = new ScramCredentialInfo(mechanism, ITERATIONS);
            admin.alterUserScramCredentials(
                            List.of(new UserScramCredentialUpsertion(user.name(), credential, password)))
                    .all()
                    .get();
        }
        out.printf("Set the password of user %s.%n", user.name());
    }

    /** Adds before it removes, so that a permission which only changes its form is never missing. */
    private void replaceAcls(Declaration.User user) throws ExecutionException, InterruptedException {
        String principal = "User:" + user.name();
        var own = new AccessControlEntryFilter(principal, null, AclOperation.ANY, AclPermissionType.ALLOW);
        Collection<AclBinding> present = admin.describeAcls(new AclBindingFilter(ResourcePatternFilter.ANY, own))
                .values()
                .get();
        Set<AclBinding> wanted = bindings(principal, user.acls());
        List<AclBinding> missing =
                wanted.stream().filter(acl -> !present.contains(acl)).toList();
        List<AclBindingFilter> surplus = present.stream()
                .filter(acl -> !wanted.contains(acl))
                .map(AclBinding::toFilter)
                .toList();
        if (!missing.isEmpty()) {
            admin.createAcls(missing).all().get();
        }
        if (!surplus.isEmpty()) {
            admin.deleteAcls(surplus).all().get();
        }
        out.printf("Added %d and removed %d ACLs of user %s.%n", missing.size(), surplus.size(), user.name());
    }

    private static Set<AclBinding> bindings(String principal, List<Declaration.Acl> acls) {
        Set<AclBinding> bindings = new HashSet<>();
        for (Declaration.Acl acl : acls) {
            var pattern = new ResourcePattern(
                    ResourceType.fromString(snakeCase(acl.resource())),
                    acl.name(),
                    acl.prefix() ? PatternType.PREFIXED : PatternType.LITERAL);
            for (String operation : acl.operations()) {
                bindings.add(new AclBinding(
                        pattern,
                        new AccessControlEntry(
                                principal,
                                "*",
                                AclOperation.fromString(snakeCase(operation)),
                                AclPermissionType.ALLOW)));
            }
        }
        return bindings;
    }

    private static String snakeCase(String camelCase) {
        return camelCase.replaceAll("(?<=[a-z])(?=[A-Z])", "_");
    }
}
