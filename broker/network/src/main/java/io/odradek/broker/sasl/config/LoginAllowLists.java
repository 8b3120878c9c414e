package io.odradek.broker.sasl.config;

import io.odradek.broker.sasl.JaasEntry;
import io.odradek.config.key.ConfigException;
import io.odradek.config.key.ConfigKey;
import io.odradek.config.node.BrokerConfig;
import io.odradek.config.security.MirrorLoginKeys;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The classes, files and URLs that a mirror's login may use. Its configs come from a client, who could otherwise run code as the
 * broker, or send the broker's credentials to a server of its own. Only what the operator has listed is allowed. The methods throw
 * {@link ConfigException}.
 */
record LoginAllowLists(BrokerConfig config) {
    private static final Pattern FILE_OPTION = Pattern.compile(".*(keytab|ticketcache|location|file|path)");
    private static final Pattern URL_OPTION = Pattern.compile(".*(url|uri|endpoint)");

    /** These end like the names of files, but are not. */
    private static final Pattern OTHER_OPTION = Pattern.compile("usekeytab|useticketcache|.*profile");

    void checkClass(String className) {
        require(MirrorLoginKeys.CLASSES, "class", className);
    }

    /** A plug-in's options are recognized by the ends of their names. */
    void checkOptions(JaasEntry entry) {
        entry.options().forEach((option, value) -> {
            String name = option.toLowerCase(Locale.ROOT);
            if (FILE_OPTION.matcher(name).matches()
                    && !OTHER_OPTION.matcher(name).matches()) {
                require(MirrorLoginKeys.FILES, "file", value);
            } else if (URL_OPTION.matcher(name).matches()) {
                checkUrl("The JAAS option " + ConfigKey.displayValue(option), value);
            }
        });
    }

    /** As in Apache Kafka, no URL is allowed by default. The message omits the URL, which may contain a secret. */
    void checkUrl(String source, String url) {
        if (!JaasContext.systemList(OAuthClientConfigurer.ALLOWED_URLS)
                .orElse(List.of())
                .contains(url)) {
            throw new ConfigException("%s is not an allowed URL: add it to the system property %s on every broker."
                    .formatted(source, OAuthClientConfigurer.ALLOWED_URLS));
        }
    }

    private void require(ConfigKey<List<String>> list, String kind, String value) {
        if (!config.get(list).contains(value)) {
            throw new ConfigException("The %s %s is not allowed: add it to %s in every broker's server.properties."
                    .formatted(kind, ConfigKey.displayValue(value), list.name()));
        }
    }
}
