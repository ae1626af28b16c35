package dev.statefulstack.kube;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Leaves tests out where {@link ApiServer} is not built, and says so once. In CI it has to be built. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(NeedsApiServer.Condition.class)
@Tag("exhaustive")
public @interface NeedsApiServer {
    /** Looks for the programs once for all tests. */
    final class Condition implements ExecutionCondition {
        private static final String MISSING = "the tests that ask Kubernetes' own code, which is not built yet:"
                + " src/kube/programs.sh build check flux kubectl builds it, with Go, in some minutes";

        private static final boolean BUILT =
                ApiServer.NEWEST.isBuilt() && ApiServer.isBuilt("flux") && ApiServer.isBuilt("kubectl");

        static {
            if (!BUILT) {
                System.out.println("Left out: " + MISSING);
            }
        }

        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            if (!BUILT && "true".equals(System.getenv("CI"))) {
                throw new IllegalStateException("In CI nothing may be left out: " + MISSING);
            }
            return BUILT ? ConditionEvaluationResult.enabled("") : ConditionEvaluationResult.disabled(MISSING);
        }
    }
}
