// A custom system needs only an image and a port. Set the image's numeric user ID, so that it starts as non-root.
//   mvn -q compile exec:java -Dexec.args="run examples/my-app.jsh"

emit(
    StatefulStack.of("my-app")
        .namespace("production")
        .image("registry.example.com/my-app:1.0")
        .port("app", 8080)
        .user(1000)
);

// "run" ignores /exit. Without it, plain jshell would wait for more input.
/exit
