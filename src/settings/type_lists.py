"""Writes a file of src/main/texts/settings/types. SettingTypes.java and ValueType.java describe the format."""
import pathlib


def write(system: str, types: dict[str, dict[str, str]]) -> None:
    """types: for each setting, its type in each version that has the setting, oldest first."""
    lines = []
    for name, by_version in sorted(types.items()):
        fields: list[str] = []
        for version, definition in by_version.items():
            if not fields or fields[-1] != definition:
                fields += [version, definition]
        if fields[1:] != ["any"]:
            lines.append("\t".join([name, *fields[1:]]) + "\n")
    (pathlib.Path(__file__).resolve().parents[1] / f"main/texts/settings/types/{system}.txt").write_text("".join(lines))


def write_with_names(system: str, versions: list[str], types: dict[str, dict[str, str]]) -> None:
    """Also writes the list of names, whose format ServerSettings.java describes."""
    lines = ["versions " + " ".join(versions)]
    for name, by_version in sorted(types.items()):
        has = list(by_version)
        since = "" if has[0] == versions[0] else f" since {has[0]}"
        until = "" if has[-1] == versions[-1] else f" until {has[-1]}"
        lines.append(name + since + until)
    (pathlib.Path(__file__).resolve().parents[1] / f"main/texts/settings/{system}.txt").write_text("\n".join([*lines, ""]))
    write(system, types)
