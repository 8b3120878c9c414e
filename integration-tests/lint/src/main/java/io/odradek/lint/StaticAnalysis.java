package io.odradek.lint;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.util.JavacTask;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.ToolProvider;

/** Error Prone and NullAway. Warnings count as errors. */
final class StaticAnalysis {
    private static final String PLUGIN = String.join(
            " ",
            "-Xplugin:ErrorProne",
            "-Xep:NullAway:ERROR",
            "-XepOpt:NullAway:OnlyNullMarked=true",
            "-XepOpt:NullAway:JSpecifyMode=false",
            "-XepOpt:NullAway:HandleTestAssertionLibraries=true",
            "-Xep:MissingSummary:OFF",
            "-Xep:StringSplitter:OFF",
            "-Xep:EqualsGetClass:OFF");

    private StaticAnalysis() {}

    /** Returns the findings; writes no class files. */
    static List<String> check(List<Path> sources, String classPath) throws IOException {
        var compiler = ToolProvider.getSystemJavaCompiler();
        var findings = new DiagnosticCollector<JavaFileObject>();
        List<String> options = List.of(
                "-classpath",
                classPath,
                // Empty, so that javac finds the plug-in through this JVM's class loader only.
                "-processorpath",
                "",
                "-proc:none",
                "-parameters",
                "-XDcompilePolicy=simple",
                "--should-stop=ifError=FLOW",
                "-XDaddTypeAnnotationsToSymbol=true",
                PLUGIN);
        try (var files = compiler.getStandardFileManager(findings, Locale.ROOT, UTF_8)) {
            var units = files.getJavaFileObjectsFromPaths(sources);
            ((JavacTask) compiler.getTask(null, files, findings, options, null, units)).analyze();
        }
        return findings.getDiagnostics().stream()
                .filter(finding -> finding.getKind() != Diagnostic.Kind.NOTE)
                .map(Object::toString)
                .toList();
    }
}
