package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.PublicOptions;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Evaluates a chain of calls to the API by reflection, which is far cheaper than JShell. Strings are in single quotes. */
public final class CallChain {
    private static final Pattern TOKEN = Pattern.compile("'[^']*'|\\w+|\\S");
    private static final List<Class<?>> TYPES = PublicOptions.types();

    /** A call between {@code <} and {@code >}. */
    public record Marked(Object receiver, String method) {}

    private final List<String> tokens;
    private final Map<String, Object> variables;
    private final List<Marked> marked = new ArrayList<>();
    private final Object value;
    private int next;
    private boolean isMarked;

    public CallChain(String source, Map<String, Object> variables) {
        tokens = TOKEN.matcher(source).results().map(MatchResult::group).toList();
        this.variables = variables;
        try {
            value = expression();
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException(source, e);
        }
        if (next < tokens.size()) {
            throw new IllegalArgumentException("unexpected " + tokens.get(next) + " in " + source);
        }
    }

    public Object value() {
        return value;
    }

    public List<Marked> marked() {
        return marked;
    }

    private boolean takes(String token) {
        while (next < tokens.size() && tokens.get(next).matches("[<>]")) {
            isMarked = tokens.get(next++).equals("<");
        }
        boolean isNext = next < tokens.size() && tokens.get(next).equals(token);
        next += isNext ? 1 : 0;
        return isNext;
    }

    private Object expression() throws ReflectiveOperationException {
        if (takes("{")) {
            return function();
        }
        return calls(operand(tokens.get(next++)));
    }

    /** Calls in braces are a function that makes them on its argument. Stacks call it at once. */
    private UnaryOperator<Object> function() {
        int start = next;
        while (!takes("}")) {
            next++;
        }
        String source = "it" + String.join(" ", tokens.subList(start, next - 1));
        return argument -> {
            CallChain body = new CallChain(source, Map.of("it", argument));
            marked.addAll(body.marked);
            return body.value;
        };
    }

    private Object calls(Object receiver) throws ReflectiveOperationException {
        Object result = receiver;
        while (takes(".")) {
            String method = tokens.get(next++);
            if (isMarked) {
                marked.add(new Marked(result, method));
            }
            List<Object> arguments = new ArrayList<>();
            next++;
            while (!takes(")")) {
                takes(",");
                arguments.add(expression());
            }
            result = call(result, method, arguments);
        }
        return result;
    }

    private Object operand(String token) {
        if (token.startsWith("'")) {
            return token.substring(1, token.length() - 1);
        }
        if (token.matches("\\d+")) {
            return Integer.valueOf(token);
        }
        return variables.containsKey(token)
                ? variables.get(token)
                : TYPES.stream()
                        .filter(type -> type.getSimpleName().equals(token))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("unknown name " + token));
    }

    private static Object call(Object receiver, String name, List<Object> arguments)
            throws ReflectiveOperationException {
        NoSuchMethodException failure = new NoSuchMethodException(name + arguments);
        for (Method method : (receiver instanceof Class<?> type ? type : receiver.getClass()).getMethods()) {
            if (method.getName().equals(name)) {
                try {
                    return method.invoke(receiver, packed(method, arguments));
                } catch (IllegalArgumentException otherOverload) {
                    failure.addSuppressed(otherOverload);
                }
            }
        }
        throw failure;
    }

    private static Object[] packed(Method method, List<Object> arguments) {
        int fixed = method.getParameterCount() - 1;
        if (!method.isVarArgs() || arguments.size() < fixed) {
            return arguments.toArray();
        }
        Object rest = Array.newInstance(method.getParameterTypes()[fixed].getComponentType(), arguments.size() - fixed);
        for (int i = fixed; i < arguments.size(); i++) {
            Array.set(rest, i - fixed, arguments.get(i));
        }
        Object[] all = Arrays.copyOf(arguments.toArray(), fixed + 1);
        all[fixed] = rest;
        return all;
    }
}
