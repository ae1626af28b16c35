package dev.statefulstack.internal.cli.script;

import dev.statefulstack.internal.text.files.FileNames;
import dev.statefulstack.internal.text.redact.RedactedSource;
import dev.statefulstack.internal.text.yaml.SourceText;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** A script's text, and the formatting of locations in it. */
record Script(String file, String text) {
    private static final String EXIT = "/exit";

    /** Removes a final {@code /exit}. */
    static Script of(String file, String text) {
        // A lone carriage return ends a line in Java too.
        String whole = text.replace("\r\n", "\n").replace('\r', '\n') + "\n";
        return new Script(file, whole.substring(0, end(whole)));
    }

    /** The offset of a final {@code /exit}, which the jshell tool needs to quit. Whitespace and comments may follow it. */
    private static int end(String text) {
        for (int end = text.length(); end > 0; ) {
            int begin = text.lastIndexOf('\n', end - 2) + 1;
            String line = text.substring(begin, end).strip();
            if (line.equals(EXIT)
                    || (line.startsWith(EXIT) && !Character.isJavaIdentifierPart(line.charAt(EXIT.length())))) {
                return begin;
            }
            if (!line.isEmpty() && !line.startsWith("//")) {
                break;
            }
            end = begin;
        }
        return text.length();
    }

    /** @throws UserError if the file does not exist, or is not UTF-8 text */
    static Script read(String file) throws UserError {
        try {
            Path path = FileNames.path(file);
            if (Files.isDirectory(path)) {
                throw UserError.unreadable(file + ": this is a directory; specify one script in it");
            }
            if (Files.notExists(path)) {
                throw UserError.unreadable(file + ": there is no such file; paths are relative to "
                        + Path.of("").toAbsolutePath());
            }
            String text = SourceText.decode(Files.readAllBytes(path));
            // The compiler would quote such lines, in which the redactor finds no secret.
            if (text.indexOf(0) >= 0) {
                throw new CharacterCodingException();
            }
            return of(file, text);
        } catch (CharacterCodingException e) {
            throw UserError.unreadable(file + ": the script is not UTF-8 text; save it as UTF-8");
        } catch (InvalidPathException e) {
            throw UserError.unreadable(file + ": the script cannot be read: " + e.getReason());
        } catch (IOException e) {
            throw UserError.unreadable(file + ": the script cannot be read: " + e);
        }
    }

    /** The next offset that is neither whitespace nor a comment, or the text's length. */
    int skipBlank(int from) {
        int at = from;
        while (at < text.length()) {
            if (Character.isWhitespace(text.charAt(at))) {
                at++;
            } else if (text.startsWith("//", at)) {
                at = text.indexOf('\n', at);
            } else if (text.startsWith("/*", at) && text.indexOf("*/", at + 2) > 0) {
                at = text.indexOf("*/", at + 2) + 2;
            } else {
                break;
            }
        }
        return at;
    }

    /** {@code examples/kafka.jsh:7}. */
    String line(int offset) {
        return line(offset, 0);
    }

    /** The line that is this many lines below. */
    String line(int offset, int below) {
        return file + ":" + (number(offset) + below);
    }

    /** {@code examples/kafka.jsh:7:12}. */
    String column(int offset) {
        return line(offset) + ":" + (offset - lineStart(offset) + 1);
    }

    /** The redacted source line, with a caret under the offset. */
    String excerpt(int offset) {
        int start = lineStart(offset);
        RedactedSource source = new RedactedSource(text);
        int index = (int) text.substring(0, start).lines().count();
        String line = source.line(index).stripTrailing();
        String before = source.before(index, text.codePointCount(start, offset));
        return line + "\n" + before.replaceAll("[^\\t]", " ") + "^";
    }

    private int number(int offset) {
        int number = 1;
        for (int i = text.indexOf('\n'); i >= 0 && i < offset; i = text.indexOf('\n', i + 1)) {
            number++;
        }
        return number;
    }

    private int lineStart(int offset) {
        return text.lastIndexOf('\n', offset - 1) + 1;
    }
}
