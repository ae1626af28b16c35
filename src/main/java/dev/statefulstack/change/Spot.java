package dev.statefulstack.change;

import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.tree.Position;

/**
 * A field of an object, with its source position in both versions.
 *
 * @param path empty for the whole object
 * @param before {@link Position#NONE} if the version lacks the object, or was not read from a file
 * @param after likewise
 */
public record Spot(Pair object, String path, Position before, Position after) {}
