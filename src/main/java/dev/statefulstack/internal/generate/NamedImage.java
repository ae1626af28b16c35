package dev.statefulstack.internal.generate;

/**
 * A custom image, with the official image that the user declared it compatible with.
 *
 * @param <C> the system's type that describes an official image
 */
public record NamedImage<C>(String image, C contract) {}
