package dev.statefulstack.internal.model;

import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.List;

/**
 * The names, ordinals and IDs of one group's members.
 *
 * @param group the group's name; members are named {@code <group>-<ordinal>}
 * @param role distinguishes the group from the stack's other groups; {@link PodRole#ALL} if it is the only one
 * @param headless the headless Service that gives members their DNS names; groups may share one
 * @param idBase the ID of the member with ordinal 0; the other IDs are consecutive
 */
public record Identity(String group, PodRole role, String headless, int replicas, int firstOrdinal, int idBase) {
    /** No supported system runs more members in one group, so a larger number is probably a typo. */
    public static final int MAX_REPLICAS = 1000;

    /** Expands to the pod's name in environment variables and arguments. */
    private static final String OWN_NAME = "$(" + Env.POD_NAME + ")";

    /** Members whose ids are their ordinals. */
    public Identity(String group, PodRole role, String headless, int replicas, int firstOrdinal) {
        this(group, role, headless, replicas, firstOrdinal, 0);
    }

    /** The only group of a stack. */
    public static Identity only(String stack, int replicas, int firstOrdinal) {
        return new Identity(stack, PodRole.ALL, headless(stack), replicas, firstOrdinal);
    }

    /** The same members with another role. */
    public Identity withRole(PodRole other) {
        return new Identity(group, other, headless, replicas, firstOrdinal, idBase);
    }

    /** Returns the name of a group's headless Service. */
    public static String headless(String name) {
        return name + "-headless";
    }

    public List<Member> members(Dns dns) {
        List<Member> members = new ArrayList<>(replicas);
        for (int ordinal = firstOrdinal; ordinal < firstOrdinal + replicas; ordinal++) {
            String name = group + "-" + ordinal;
            members.add(new Member(Integer.toString(idBase + ordinal), name, dns.member(name, headless)));
        }
        return members;
    }

    /** Returns the current member, whose name Kubernetes expands at pod start. Its ID is unknown. */
    public Member self(Dns dns) {
        return new Member("", OWN_NAME, dns.member(OWN_NAME, headless));
    }
}
