package dev.statefulstack.pages;

import com.sun.source.doctree.DocCommentTree;
import com.sun.source.doctree.DocTree;
import com.sun.source.doctree.LinkTree;
import com.sun.source.doctree.LiteralTree;
import com.sun.source.doctree.StartElementTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePath;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Reads the Javadoc of public methods, for the tables of options. */
final class Javadocs {
    /**
     * A method.
     *
     * @param call as users write it: {@code .storage(size, storageClass)}
     * @param text the first paragraph, as Markdown
     */
    record Method(String name, String call, String text, String returns) {}

    private Javadocs() {}

    /** A parsed file. */
    private static final class Source implements AutoCloseable {
        private final StandardJavaFileManager files;
        private final CompilationUnitTree unit;
        private final DocTrees docs;

        Source(Path source) throws IOException {
            JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
            files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8);
            JavacTask task =
                    (JavacTask) compiler.getTask(null, files, null, null, null, files.getJavaFileObjects(source));
            unit = task.parse().iterator().next();
            docs = DocTrees.instance(task);
        }

        ClassTree type() {
            return (ClassTree) unit.getTypeDecls().getFirst();
        }

        /** The first paragraph; empty where there is none. */
        String doc(Tree member) {
            DocCommentTree doc = docs.getDocCommentTree(TreePath.getPath(unit, member));
            return doc == null ? "" : markdown(doc.getFullBody());
        }

        @Override
        public void close() throws IOException {
            files.close();
        }
    }

    /** The documented public methods of a class, in source order. */
    static List<Method> of(Path source) throws IOException {
        try (Source parsed = new Source(source)) {
            List<Method> methods = new ArrayList<>();
            for (Tree member : parsed.type().getMembers()) {
                if (member instanceof MethodTree method && isForUsers(method, parsed.type())) {
                    String text = parsed.doc(method);
                    if (!text.isEmpty()) {
                        String returns = method.getReturnType().toString();
                        methods.add(new Method(method.getName().toString(), call(method), text, returns));
                    }
                }
            }
            return methods;
        }
    }

    private static boolean isForUsers(MethodTree method, ClassTree type) {
        Set<Modifier> modifiers = method.getModifiers().getFlags();
        return (modifiers.contains(Modifier.PUBLIC) || type.getKind() == Tree.Kind.INTERFACE)
                && !modifiers.contains(Modifier.STATIC)
                && method.getReturnType() != null;
    }

    /** The Javadoc of an enum constant. */
    static String ofConstant(Path source, String name) throws IOException {
        try (Source parsed = new Source(source)) {
            for (Tree member : parsed.type().getMembers()) {
                if (member instanceof VariableTree constant
                        && constant.getName().contentEquals(name)) {
                    return parsed.doc(constant);
                }
            }
        }
        throw new IllegalArgumentException(source + " has no " + name);
    }

    private static String call(MethodTree method) {
        List<String> parameters = new ArrayList<>();
        for (VariableTree parameter : method.getParameters()) {
            boolean many = parameter.getType().toString().endsWith("...")
                    || parameter.toString().contains("...");
            parameters.add(parameter.getName() + (many ? "..." : ""));
        }
        return "." + method.getName() + "(" + String.join(", ", parameters) + ")";
    }

    private static String markdown(List<? extends DocTree> body) {
        StringBuilder text = new StringBuilder();
        for (DocTree part : body) {
            if (part instanceof StartElementTree element
                    && List.of("p", "pre").contains(element.getName().toString())) {
                break;
            }
            if (part instanceof LiteralTree literal) {
                text.append('`').append(literal.getBody().getBody()).append('`');
            } else if (part instanceof LinkTree link) {
                String label = link.getLabel().isEmpty()
                        ? link.getReference().getSignature()
                        : link.getLabel().toString();
                text.append(
                        link.getKind() == DocTree.Kind.LINK_PLAIN
                                        && !link.getLabel().isEmpty()
                                ? label
                                : label.startsWith("#")
                                        ? "`." + label.substring(1).replaceAll("\\(.*", "") + "`"
                                        : "`" + label.replace('#', '.') + "`");
            } else {
                text.append(part.toString().replace("<code>", "`").replace("</code>", "`"));
            }
        }
        return text.toString().replaceAll("\\s+", " ").strip();
    }
}
