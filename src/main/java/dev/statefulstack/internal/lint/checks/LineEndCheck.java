package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.MapNode;

/** Checks for scripts with Windows line endings. Other files may have them: most servers accept both. */
final class LineEndCheck implements ManifestCheck {
    private static final Rule WINDOWS = Rule.warning(
                    "script-windows-line-ends",
                    "Linux looks for an interpreter whose name ends in a carriage return, and a shell adds one to the last"
                            + " word of each line",
                    "torvalds/linux fs/binfmt_script.c")
            .fixInJava(
                    "call .replace(\"\\r\\n\", \"\\n\") on the string, or save the script with Unix line endings (LF)");

    @Override
    public void check(Inventory all) {
        for (Document document : all.documents()) {
            if (document.kind().equals("ConfigMap") && document.root().get("data") instanceof MapNode data) {
                for (MapNode.Entry entry : data.entries()) {
                    String file = entry.key().text();
                    if (isBroken(file, Nodes.text(entry.value()))) {
                        document.report(
                                WINDOWS,
                                entry.value(),
                                "data " + file,
                                "the script has Windows line endings (CRLF)",
                                "save it with Unix line endings (LF)");
                    }
                }
            }
        }
    }

    private static boolean isBroken(String file, String text) {
        int first = text.indexOf("\r\n");
        return first >= 0 && (file.endsWith(".sh") || (text.startsWith("#!") && text.indexOf('\n') == first + 1));
    }
}
