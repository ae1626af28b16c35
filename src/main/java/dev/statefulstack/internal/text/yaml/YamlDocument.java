package dev.statefulstack.internal.text.yaml;

import dev.statefulstack.internal.text.tree.MapNode;

/**
 * One document of a file. Every node has its position.
 *
 * @param template the chart's template that it was rendered from, as Helm writes it into a comment
 *     ({@code # Source: kafka/templates/set.yaml}); empty if there is none
 */
public record YamlDocument(MapNode root, String template) {}
