package io.odradek.it.arch;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The architecture rules for a code base whose packages begin with {@code root}: the production code, or the sample
 * that violates them.
 */
record ArchitectureRules(String root) {
    /** The other packages that each top-level package may depend on. */
    static final Map<String, List<String>> ALLOWED_DEPENDENCIES = Map.ofEntries(
            Map.entry("common", List.of("log.io", "log.shard")),
            Map.entry("log", List.of("common")),
            Map.entry("wire", List.of("common")),
            Map.entry("raft", List.of("log", "common")),
            Map.entry("config", List.of("wire", "log.io", "common")),
            Map.entry("controller", List.of("raft", "wire", "log", "config", "common")),
            Map.entry("broker", List.of("log", "wire", "controller", "config", "common")),
            Map.entry("client", List.of("wire", "log.batch", "common")),
            Map.entry("schemas", List.of("common", "log.shard")),
            Map.entry("tools", List.of("client", "config", "wire", "log", "common")),
            Map.entry(
                    "iceberg",
                    List.of("schemas", "tools.cli", "tools.schemas", "client", "config", "wire", "log.io", "common")));

    /** Deterministic state machines and formats: (state, input, now) → outputs. */
    static final List<String> PURE = List.of(
            "broker.coordinator.group",
            "broker.coordinator.share",
            "broker.coordinator.txn",
            "broker.share.rules",
            "broker.replica",
            "config",
            "log.batch",
            "raft.core",
            "raft.quorum",
            "controller.image",
            "controller.record",
            "controller.state");

    /**
     * The imperative shells of a pure package: classes that drive the others, and may hold paths and submit work to
     * executors.
     */
    private static final Map<String, List<String>> SHELLS = Map.of(
            "config",
            List.of(
                    "node.ConfiguredLogDirs",
                    "node.Cordons",
                    "node.LogDirPathWarnings",
                    "node.NodeTopology",
                    "node.ServerArguments"),
            "broker.replica",
            List.of(
                    "ReplicaContext",
                    "ReplicaManager",
                    "ShardReplicas",
                    "partition.ShardIoScheduler",
                    "partition.TruncationGuard",
                    "repair.ClosedLogRepairer",
                    "store.SuspendedLogWorker",
                    "store.LogDirStatus",
                    "store.CheckpointWriter",
                    "store.LogDirScanner",
                    "store.PartitionDirScan",
                    "store.FutureLogManager",
                    "disk.BoundedExecutor",
                    "store.JournalQueue",
                    "store.JournalManager",
                    "store.LogDirShutdown",
                    "store.ParallelLogCloser",
                    "store.LogDirectories",
                    "store.LogDirectory",
                    "store.LogStore",
                    "store.PartitionDirOperations",
                    "store.RecoveredLogs",
                    "store.RetainedDirOperations",
                    "store.RetainedLog",
                    "store.RetainedLogs",
                    "store.RetainedLogPurger",
                    "store.PurgedTopicEraser",
                    "store.HistoryFile",
                    "store.StartupRecovery",
                    "store.ServedOffsetWriter",
                    "disk.ReservedSpaceDisk",
                    "disk.ByLogDir",
                    "disk.IoExecutor",
                    "store.DataFormatUpdater",
                    "disk.LogDirSpace",
                    "disk.LogDirThreads",
                    "schedule.TailWriter",
                    "RetentionCheck",
                    "store.StrayPartitionHandler"));

    ArchRule moduleDependencies(String module) {
        var known = Stream.concat(Stream.of(module), ALLOWED_DEPENDENCIES.getOrDefault(module, List.of()).stream());
        var allowed = resideInAnyPackage(known.map(m -> in(m)).toArray(String[]::new));
        return noClasses()
                .that()
                .resideInAPackage(in(module))
                .should()
                .dependOnClassesThat(resideInAPackage(root + "..")
                        .and(DescribedPredicate.not(allowed))
                        .as("reside in modules other than " + ALLOWED_DEPENDENCIES.get(module)))
                .because("module dependencies are defined in docs/internals/architecture.md");
    }

    ArchRule apacheInternalsStayInTheClient() {
        return noClasses()
                .that()
                .resideOutsideOfPackages(in("client"), in("broker.plugin"))
                .should()
                .dependOnClassesThat()
                .haveNameMatching(
                        "org\\.apache\\.kafka\\.(.*\\binternals?\\..*|clients\\.(?!CommonClientConfigs)[A-Z].*"
                                + "|common\\.(memory|message|network|protocol|requests|security\\.ssl|utils)\\..*)")
                .because("they change with any release of kafka-clients; only plug-ins are written against them");
    }

    ArchRule brokerUsesOnlyTheImage() {
        return noClasses()
                .that()
                .resideInAPackage(in("broker"))
                .and()
                .resideOutsideOfPackage(in("broker.app"))
                .should()
                .dependOnClassesThat(resideInAPackage(in("controller"))
                        .and(DescribedPredicate.not(resideInAPackage(in("controller.image")))))
                .because("broker and controller interact only through the gRPC contract and the metadata image");
    }

    /** Keeps the dependency between two packages of one top-level package one-way. */
    ArchRule doesNotUse(String area, String forbidden) {
        return noClasses()
                .that()
                .resideInAPackage(in(area))
                .should()
                .dependOnClassesThat()
                .resideInAPackage(in(forbidden))
                .because(forbidden + " is built on " + area);
    }

    ArchRule pure(String area) {
        return noClasses()
                .that()
                .resideInAPackage(in(area))
                .and(DescribedPredicate.not(shellOf(area)))
                .should()
                .dependOnClassesThat(OUTSIDE_WORLD)
                .orShould()
                .accessTargetWhere(USES_CLOCK_OR_RANDOM)
                .because(area + " is pure: time and randomness are arguments, and side effects are outputs");
    }

    ArchRule threadsStartInShells() {
        return noClasses()
                .that()
                .resideOutsideOfPackages(
                        root + "..runtime..",
                        in("broker.net"),
                        in("broker.app"),
                        in("http.server"),
                        in("http.console"),
                        in("broker.plugin"),
                        in("tools"))
                .should()
                .accessTargetWhere(STARTS_THREAD)
                .because(
                        "threads are created only in *.runtime, broker.net, broker.app and the HTTP server (and by commands)");
    }

    ArchRule filesOpenInLogIo() {
        return noClasses()
                .that()
                .resideOutsideOfPackages(in("log.io"), in("tools"), in("http.console"))
                .should()
                .accessTargetWhere(OPENS_FILE)
                .because("all file access goes through Disk (except for files passed to a command)");
    }

    ArchRule posixCallsAreGuarded() {
        return noClasses()
                .that()
                .doNotHaveFullyQualifiedName(root + ".log.io.PosixFiles")
                .should()
                .accessTargetWhere(NEEDS_POSIX)
                .because("Windows has no POSIX permissions, unix: attributes or file keys; PosixFiles checks for them");
    }

    ArchRule openFilesShareDeletion() {
        return noClasses()
                .that()
                .resideOutsideOfPackage(in("tools"))
                .and()
                .doNotHaveFullyQualifiedName(root + ".log.io.NioFile")
                .should()
                .accessTargetWhere(PINS_FILE)
                .because("Windows cannot delete a file that is mapped, or open through java.io");
    }

    ArchRule noCycles() {
        return slices().matching(root + ".(**)").should().beFreeOfCycles();
    }

    /**
     * No dependency cycles between the top-level classes of an area. Nested classes count as part of their outer class.
     */
    ArchRule noCyclesInside(String area) {
        return slices().assignedFrom(new SliceAssignment() {
                    @Override
                    public SliceIdentifier getIdentifierOf(JavaClass type) {
                        String name = type.getName();
                        return name.startsWith(root + "." + area + ".")
                                ? SliceIdentifier.of(name.replaceFirst("\\$.*", ""))
                                : SliceIdentifier.ignore();
                    }

                    @Override
                    public String getDescription() {
                        return "classes of " + area;
                    }
                })
                .should()
                .beFreeOfCycles();
    }

    private DescribedPredicate<JavaClass> shellOf(String area) {
        var names = SHELLS.getOrDefault(area, List.of()).stream()
                .map(name -> root + "." + area + "." + name)
                .toList();
        return DescribedPredicate.describe(
                "are the shells " + names,
                type -> names.stream()
                        .anyMatch(
                                n -> type.getName().equals(n) || type.getName().startsWith(n + "$")));
    }

    private String in(String area) {
        return root + "." + area + "..";
    }

    private static final DescribedPredicate<JavaClass> OUTSIDE_WORLD = resideInAnyPackage(
                    "java.nio.file..",
                    "java.nio.channels..",
                    "java.net..",
                    "java.util.concurrent.locks..",
                    "io.netty.channel..",
                    "io.grpc..")
            .or(belongToAnyOf(
                    Thread.class,
                    ThreadFactory.class,
                    ThreadLocalRandom.class,
                    Process.class,
                    java.util.Timer.class,
                    java.io.File.class,
                    java.io.FileInputStream.class,
                    java.io.FileOutputStream.class,
                    java.io.RandomAccessFile.class,
                    java.security.SecureRandom.class,
                    java.time.Clock.class))
            .or(assignableTo(Executor.class))
            .as("are clocks, threads, files, sockets or locks");

    private static final DescribedPredicate<JavaAccess<?>> USES_CLOCK_OR_RANDOM =
            calls("read a clock or use an unseeded random source", access -> {
                String owner = access.getTargetOwner().getName();
                String name = access.getTarget().getName();
                return switch (name) {
                    case "nanoTime", "currentTimeMillis" -> owner.equals(System.class.getName());
                    case "now" -> owner.startsWith("java.time.");
                    case "random" -> owner.equals(Math.class.getName());
                    case "randomUUID" -> owner.equals(UUID.class.getName());
                    case "<init>" ->
                        owner.equals(Random.class.getName())
                                && rawParameters(access).isEmpty();
                    default -> false;
                };
            });

    private static final DescribedPredicate<JavaAccess<?>> STARTS_THREAD = calls("create a thread", access -> {
        JavaClass owner = access.getTargetOwner();
        String type = owner.getName();
        String name = access.getTarget().getName();
        boolean constructor = name.equals("<init>");
        return (constructor && owner.isAssignableTo(Thread.class))
                || (constructor && owner.isAssignableTo(Executor.class) && type.startsWith("java.util.concurrent."))
                || (constructor && owner.isAssignableTo("io.netty.channel.EventLoopGroup"))
                || (constructor && owner.isAssignableTo(java.util.Timer.class))
                || (type.equals(Thread.class.getName())
                        && List.of("ofPlatform", "ofVirtual", "startVirtualThread")
                                .contains(name))
                || (type.equals("java.util.concurrent.Executors") && name.startsWith("new"))
                || (type.equals(CompletableFuture.class.getName())
                        && name.endsWith("Async")
                        && !takes(access, Executor.class));
    });

    private static final DescribedPredicate<JavaAccess<?>> OPENS_FILE = calls("open or touch a file", access -> {
        JavaClass owner = access.getTargetOwner();
        String name = access.getTarget().getName();
        boolean opener = Stream.of(
                        java.io.FileInputStream.class,
                        java.io.FileOutputStream.class,
                        java.io.FileReader.class,
                        java.io.FileWriter.class,
                        java.io.RandomAccessFile.class,
                        java.util.zip.ZipFile.class)
                .anyMatch(owner::isAssignableTo);
        return owner.isEquivalentTo(java.nio.file.Files.class)
                || (name.equals("<init>") && opener)
                || (name.equals("open") && owner.isAssignableTo(java.nio.channels.AsynchronousFileChannel.class))
                || (name.equals("open") && owner.isAssignableTo(java.nio.channels.FileChannel.class));
    });

    private static final DescribedPredicate<JavaAccess<?>> NEEDS_POSIX = calls("need POSIX", access -> {
        String owner = access.getTargetOwner().getName();
        String name = access.getTarget().getName();
        return owner.startsWith("java.nio.file.attribute.Posix")
                || (owner.startsWith("java.nio.file.attribute.") && name.equals("fileKey"))
                || (owner.equals(java.nio.file.Files.class.getName())
                        && (name.matches("[gs]et(Attribute|PosixFilePermissions)|createSymbolicLink")
                                || (name.equals("readAttributes") && takes(access, String.class))));
    });

    private static final DescribedPredicate<JavaAccess<?>> PINS_FILE = calls("pin a file on Windows", access -> {
        JavaClass owner = access.getTargetOwner();
        String name = access.getTarget().getName();
        return (name.equals("map") && owner.isAssignableTo(java.nio.channels.FileChannel.class))
                || (name.equals("<init>")
                        && owner.getName().matches("java\\.io\\.(RandomAccessFile|File(\\w+Stream|Reader|Writer))"));
    });

    private static DescribedPredicate<JavaAccess<?>> calls(String what, Predicate<JavaAccess<?>> test) {
        return DescribedPredicate.describe(what, test);
    }

    private static List<JavaClass> rawParameters(JavaAccess<?> access) {
        return access.getTarget() instanceof CodeUnitAccessTarget t ? t.getRawParameterTypes() : List.of();
    }

    private static boolean takes(JavaAccess<?> access, Class<?> type) {
        return rawParameters(access).stream().anyMatch(p -> p.isEquivalentTo(type));
    }
}
