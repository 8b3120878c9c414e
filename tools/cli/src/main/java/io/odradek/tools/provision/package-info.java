/**
 * Creates the users, ACLs and topics that the Helm chart's values declare. {@link ProvisionCommand} reads a
 * {@link Declaration}, connects as a broker does ({@link NodeLogin}), and hands it to {@link DeclaredUsers} and
 * {@link DeclaredTopics}. Every step can be repeated, and none deletes a user, a topic or a record.
 */
@NullMarked
package io.odradek.tools.provision;

import org.jspecify.annotations.NullMarked;
