package dev.statefulstack.internal.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/** A file with the DNS name of each member, one a line. Its ConfigMap changes in place, so scaling restarts no pod. */
public final class MembersFile {
    private static final String NAME = "members";
    private static final String DIRECTORY = "/etc/statefulstack/" + NAME;
    private static final String KEY = "hosts";

    /** Where pods read it. */
    public static final String FILE = DIRECTORY + "/" + KEY;

    private MembersFile() {}

    /** Whether the data of a ConfigMap is this file, with a single member. */
    public static boolean hasOneMember(Map<String, String> data) {
        return data.size() == 1 && data.getOrDefault(KEY, "").lines().count() == 1;
    }

    /** Mounts the list of these members in every group of the model. The ConfigMap is in the model that has the members. */
    public static StackModel mountIn(StackModel model, Identity members) {
        String configMap = members.group() + "-" + NAME;
        List<Group> groups = new ArrayList<>();
        for (Group group : model.groups()) {
            Storage storage = group.storage();
            List<Storage.Files> files = new ArrayList<>(storage.files());
            files.add(new Storage.Files(NAME, DIRECTORY, Storage.Files.Source.CONFIG_MAP, configMap));
            groups.add(group.withStorage(
                    new Storage(storage.claims(), storage.scratch(), files, storage.copies(), storage.keystore())));
        }
        StringBuilder hosts = new StringBuilder();
        members.members(new Dns(model.target()))
                .forEach(member -> hosts.append(member.host()).append('\n'));
        StackModel.Parts parts = model.parts();
        List<ConfigData> configs = new ArrayList<>(parts.configMaps());
        if (model.groups().stream().anyMatch(group -> group.identity().equals(members))) {
            configs.add(new ConfigData(configMap, Collections.singletonMap(KEY, hosts.toString())).inPlace());
        }
        return new StackModel(
                model.target(),
                model.labels(),
                model.placement(),
                model.protection(),
                new StackModel.Parts(
                        groups,
                        parts.services(),
                        parts.safeguards(),
                        configs,
                        parts.tasks(),
                        parts.monitors(),
                        parts.certificates()));
    }
}
