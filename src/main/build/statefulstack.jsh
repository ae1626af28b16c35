// The names that scripts have without an import. "run" reads this file; in the jshell tool:
// jshell --class-path ... --startup DEFAULT --startup statefulstack.jsh examples/kafka.jsh

import java.io.*;
import java.math.*;
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.*;
import java.util.regex.*;
import java.util.stream.*;

import dev.statefulstack.*;
// SYSTEMS
import dev.statefulstack.change.Applier;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Step;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.lint.Lint;
import dev.statefulstack.lint.LintResult;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.BackupSource;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.DeclaredBackup;
import dev.statefulstack.plan.DeclaredDatabase;
import dev.statefulstack.plan.DeclaredLogin;
import dev.statefulstack.plan.DnsRecord;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.plan.NodePool;
import dev.statefulstack.plan.OwnedTopic;
import dev.statefulstack.plan.Peers;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.plan.Toleration;
import dev.statefulstack.plan.UsedServer;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.ApplicationBase;
import dev.statefulstack.stack.BuiltInBase;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.LoadBalancer;
import dev.statefulstack.stack.Manifests;
import dev.statefulstack.stack.ProcessBase;
import dev.statefulstack.stack.Requirement;
import dev.statefulstack.stack.ServerBase;
import dev.statefulstack.stack.StackBase;
import dev.statefulstack.stack.StackProvider;
import dev.statefulstack.stack.SupportsBackup;
import dev.statefulstack.stack.SupportsWriteLoss;
import static dev.statefulstack.script.Scripts.emit;

// For .edit(StatefulSet.class, ...) and its like. Our Probe and Toleration stand before those of the model.
import io.fabric8.kubernetes.api.model.*;
import io.fabric8.kubernetes.api.model.apps.*;
import io.fabric8.kubernetes.api.model.batch.v1.*;
import io.fabric8.kubernetes.api.model.networking.v1.*;
import io.fabric8.kubernetes.api.model.policy.v1.*;

// Without its own line, Duration would be the model's, which no generated object uses.
import java.time.Duration;

// As in the jshell tool and in a compact source file. Every other import wins over it.
import module java.base;
