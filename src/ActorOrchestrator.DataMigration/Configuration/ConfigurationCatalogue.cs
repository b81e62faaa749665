namespace ActorOrchestrator.DataMigration.Configuration;

/// <summary>Errors in source and task files.</summary>
internal static class ConfigurationCatalogue
{
    public static ImmutableArray<AoError> Lines { get; } =
    [
        new(
            "AO-CFG-4101",
            "A task's name is missing or too long.",
            "A name has 1 to 64 characters.",
            "Change name: in the task's file."),
        new(
            "AO-CFG-4102",
            "A task has an unknown mode.",
            "It is all, full, incremental or dump.",
            "Write task-mode: all, or leave it out."),
        new(
            "AO-CFG-4103",
            "A task has no usable target database.",
            "Its target-database is missing, incomplete, or of an unknown kind.",
            "Write target-database: { kind: files, directory: ./downstream }, or host, port and user."),
        new(
            "AO-CFG-4104",
            "A task has no source.",
            "Its mysql-instances are missing.",
            "Add a line with a source-id for each source."),
        new(
            "AO-CFG-4105",
            "A task lists a source twice.",
            "Each source has one subtask, with one set of rules.",
            "List the source once, with all its rules."),
        new(
            "AO-CFG-4106",
            "A task refers to an undefined rule.",
            "The name is misspelt, or the rule was deleted.",
            "Define the rule in the same file, or remove the reference."),
        new(
            "AO-CFG-4107",
            "A source lists a rule twice.",
            "The second one would change nothing.",
            "Remove it."),
        new(
            "AO-CFG-4108",
            "A rule of a task is not used.",
            "No instance refers to it, so it would have no effect.",
            "Refer to it in an instance, or delete it."),
        new(
            "AO-CFG-4109",
            "A file has an unknown field.",
            "It is misspelt, or in the wrong place.",
            "Check the suggestion in the message."),
        new(
            "AO-CFG-4110",
            "A file cannot be read.",
            "It is not valid YAML, or a value has the wrong type for its field.",
            "Check the line in the message."),
        new(
            "AO-CFG-4111",
            "A task needs a source that is not configured.",
            "Sources must be added before tasks.",
            "Run `ao dm source add`."),
        new(
            "AO-CFG-4112",
            "Strict mode needs optimistic mode.",
            "strict-optimistic-shard-mode controls how schema conflicts are handled, and those only occur in "
                + "optimistic mode.",
            "Write shard-mode: optimistic, or remove the strict mode."),
        new(
            "AO-CFG-4113",
            "Instances of a task have different import modes.",
            "They load into the same tables.",
            "Write the same import-mode for all of them."),
        new(
            "AO-CFG-4114",
            "Two routes send the same table to different targets.",
            "Their patterns overlap.",
            "Change the patterns so that only one of them matches the table."),
        new(
            "AO-CFG-4115",
            "A pattern cannot be read.",
            "Its regular expression is wrong, or it is too long.",
            "Write * for any characters, ? for one, or ~ and a regular expression."),
        new(
            "AO-CFG-4116",
            "A row filter expression cannot be parsed.",
            "It is not an SQL condition, or it uses more than columns, values and operators.",
            "Check the character that the message names; docs/migration/filters.md lists what is allowed."),
        new(
            "AO-CFG-4121",
            "A source's id is missing or too long.",
            "An id has 1 to 32 characters.",
            "Change source-id: in the source's file."),
        new(
            "AO-CFG-4122",
            "A source has an unknown flavor.",
            "It is event-log, mysql or mariadb.",
            "Write one of them, or leave it out."),
        new(
            "AO-CFG-4123",
            "A source has no location.",
            "Its from: field is incomplete for its flavor.",
            "Write from: { directory: ./events }, or host, port and user of a server."),
        new(
            "AO-CFG-4124",
            "No worker could serve the source.",
            "Its placement contradicts itself, or its weight is below 1.",
            "Correct placement: in the source's file, or leave it out."),
        new(
            "AO-CFG-4126",
            "A MySQL or MariaDB source has no login.",
            "It was added by a release that could not connect, or by a program that did not set From.Server.",
            "Run `ao dm source update`."),
        new(
            "AO-CFG-4128",
            "A source has invalid purge settings.",
            "A number under purge: is too small or too large.",
            "Write purge: { interval: 3600, expires: 0, remain-space: 15 }, in seconds, hours and gigabytes, or leave "
            + "it out."),
        new(
            "AO-CFG-4129",
            "Something in a file has no effect.",
            "The field is not supported yet, or another rule takes precedence. The rest of the file still applies.",
            "Remove it, or change what the message names."),
        new(
            "AO-CFG-4130",
            "A setting of a database server is invalid.",
            "A host, port, size or variable name is outside what MySQL allows.",
            "Correct the field that the message names."),
        new(
            "AO-CFG-4131",
            "A file needs a feature of DM that is not supported.",
            "Without it, the target would get different data than the file specifies.",
            "Follow the message; docs/migration/from-dm.md lists these features."),
        new(
            "AO-CFG-4132",
            "A password, key or certificate cannot be read.",
            "The file or environment variable is missing, empty or in another format.",
            "Provide it where the command runs."),
        new(
            "AO-CFG-4133",
            "Credentials cannot be encrypted or decrypted.",
            "This process has no cluster secret that the other members could have, or not the one that was used.",
            "Set AO_SECRET_KEY_FILE to the same file for all members and commands. `ao secret create` makes one."),
        new(
            "AO-CFG-4135",
            "A password may not be the real one.",
            "It looks like one that dmctl has encrypted with another key, or masked in an export.",
            "Give DM's key with --secret-key-file, or the plaintext password with password-file."),
        new(
            "AO-CFG-4136",
            "A rule of a task would move data that it is meant to withhold.",
            "A list has no items, or do-dbs or do-tables overrides an exclusion.",
            "Fill in or remove the empty list. Use either the do list or the ignore list for the same names."),
    ];
}
