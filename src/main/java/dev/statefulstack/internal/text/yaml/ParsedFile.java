package dev.statefulstack.internal.text.yaml;

import java.util.List;

/** The result of parsing one file: the documents that could be parsed, and all YAML problems. */
public record ParsedFile(List<YamlDocument> documents, List<YamlProblem> problems) {
    public ParsedFile {
        documents = List.copyOf(documents);
        problems = List.copyOf(problems);
    }
}
