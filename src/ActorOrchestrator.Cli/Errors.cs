namespace ActorOrchestrator.Cli;

/// <summary>What the tool itself says, besides what the server and the client fail with.</summary>
internal static class Errors
{
    /// <summary>The lines of the catalogue.</summary>
    public static ImmutableArray<AoError> All { get; } =
    [
        new(
            "AO-CLI-9000",
            "Something unexpected happened.",
            "This is a bug in ao.",
            "Please report it with the command that you typed and the details."),
        new(
            "AO-CLI-9001",
            "There is no such command.",
            "A name can be abbreviated as long as the prefix is unique.",
            "Use a command that the message lists, or add `--help` after the part that is valid."),
        new(
            "AO-CLI-9002",
            "There is no such option.",
            "Every word that begins with '-' is treated as an option, up to the word '--'.",
            "Use `--help` after the verb to see its options, or `--` before a value that begins with '-'."),
        new(
            "AO-CLI-9003",
            "The arguments are invalid.",
            "An argument is missing, unexpected, or in the wrong format.",
            "Use `--help` after the verb to see its usage, with an example."),
        new(
            "AO-CLI-9004",
            "A setting is invalid.",
            "It is an option, an environment variable or a line of the profile; the message says which.",
            "Correct the values that the message names."),
        new(
            "AO-CLI-9005",
            "This needs confirmation.",
            "It stops, moves or removes something, and ao cannot prompt without a terminal.",
            "Add `--yes` to do it, or `--dry-run` to see what it would do."),
        new(
            "AO-CLI-9006",
            "The action was not confirmed.",
            "The answer to the prompt was not y.",
            "Nothing was changed. Repeat the command, and answer y."),
        new(
            "AO-CLI-9010",
            "There is no such error code.",
            "This version does not define it.",
            "Run `ao error` to see all codes."),
        new(
            "AO-CLI-9011",
            "A file cannot be used.",
            "It does not exist, or this user lacks permission to read or write it.",
            "Choose another file, or change its permissions."),
        new(
            "AO-CLI-9020",
            "The transaction cannot be read.",
            "It is not in etcdctl txn format.",
            "Write the compares, an empty line, the success operations, an empty line, and the failure operations."),
        new(
            "AO-CLI-9021",
            "There is no such lease.",
            "It has expired or was revoked.",
            "Run `ao lease list` to see the active leases."),
        new(
            "AO-CLI-9022",
            "The leadership was lost.",
            "The lease could not be kept alive, or the candidate key was deleted.",
            "Check the health of etcd, and that the user may still log in and write the key. Then campaign again."),
        new(
            "AO-CLI-9023",
            "etcd did not confirm the watch.",
            "It answers requests, but no stream was established in time. A proxy may be blocking streams.",
            "Pass etcd's own address with --endpoints, or give it more time with --timeout."),
        new(
            "AO-CLI-9100",
            "etcd is not installed.",
            "There is no program named etcd on the PATH.",
            "Omit `--etcd real` to use the built-in server, which needs no installation. To install etcd, run `sudo "
            + "apt-get install etcd-server` on Debian and Ubuntu, `brew install etcd` on macOS."),
        new(
            "AO-CLI-9101",
            "etcd did not start.",
            "It exited before it was ready; the details show its last output.",
            "Fix the problem that etcd reports: often the data folder is in use or belongs to a newer version."),
        new(
            "AO-CLI-9102",
            "etcd does not answer.",
            "It is running, but was not ready within a minute.",
            "Check the machine's load and disk, and etcd's last output in the details."),
        new(
            "AO-CLI-9103",
            "Invalid server flags.",
            "Some etcd flags or environment variables are invalid; the details list them all.",
            "Fix the problems in the details. `ao etcd --help` shows the flags."),
        new(
            "AO-CLI-9104",
            "There is no existing data to start from.",
            "--initial-cluster-state is existing, which keeps a server that lost its data from starting empty.",
            "Pass the right folder with --data-dir, name the members to join in --initial-cluster, or use "
            + "--initial-cluster-state new to begin with an empty store."),
        new(
            "AO-CLI-9105",
            "The sample's MariaDB servers are not available.",
            "MariaDB is not installed, or a server failed; the details say which.",
            "Install it with `sudo apt-get install mariadb-server` or `brew install mariadb`, on Windows in WSL. "
            + "Without --databases nothing has to be installed."),
        new(
            "AO-CLI-9110",
            "The member cannot start.",
            "Its settings are invalid, or its port is taken.",
            "Fix the problems in the details."),
        new(
            "AO-CLI-9111",
            "The cluster refused the sample workload.",
            "The leader rejected one of the sample's sources or tasks, or there is no leader.",
            "Follow the advice in the message. With --etcd, an older run may have left its sources there."),
        new(
            "AO-CLI-9112",
            "All members have exited.",
            "They were killed or failed; the details show their last output.",
            "Fix the problems in the details, then start the cluster again."),
        new(
            "AO-CLI-9113",
            "The merged tables do not match their sources.",
            "A row is missing, is duplicated, or has the wrong value, or a job did not resume from its checkpoint. "
            + "This must never happen.",
            "Please report it with the details, and keep the data folder."),
        new(
            "AO-CLI-9114",
            "Part of the work has stopped.",
            "It needs manual intervention; the details say why.",
            "Start it without --once, and inspect it with `ao dm status` and `ao dm lock list`."),
        new(
            "AO-CLI-9115",
            "The dashboard cannot be started.",
            "Its port is taken, or one of its settings is invalid.",
            "Choose another port, or omit it to get a free one."),
        new(
            "AO-CLI-9120",
            "etcd has no such member.",
            "No member of the cluster has this id or name.",
            "Run `ao store member list` to see all members."),
        new(
            "AO-CLI-9121",
            "The request did not reach the etcd leader.",
            "Only the leader can transfer leadership, and none of the endpoints belongs to it.",
            "Pass the leader's endpoint with --endpoints; `ao endpoint status --cluster` shows the leader."),
        new(
            "AO-CLI-9122",
            "The snapshot is incomplete or corrupt.",
            "It does not end with its digest: it was truncated, was changed, or is a copy of etcd's database.",
            "Save another one with `ao store snapshot save`."),
        new(
            "AO-CLI-9123",
            "The snapshot is already in etcd's own format.",
            "Only a snapshot of ao's built-in server has to be exported.",
            "Restore it as it is, with `etcdutl snapshot restore`."),
        new(
            "AO-CLI-9124",
            "This is not a data folder.",
            "No ao server has written to it.",
            "Use the folder that was passed to the server with --data-dir; the default is default.etcd."),
        new(
            "AO-CLI-9125",
            "The check's prefix already contains keys.",
            "They would be deleted along with the check's own keys. Another check is running, or was killed.",
            "Delete them with `ao kv del`, or choose another prefix with --prefix."),
        new(
            "AO-CLI-9129",
            "The member cannot be replaced.",
            "It is running, or the other members are too few to form a majority without it.",
            "Stop it first if it is running. If the majority is lost, restore a backup or a member's data folder."),
        new(
            "AO-CLI-9130",
            "A migration file is invalid.",
            "The details name each error with its line, and what to type instead.",
            "Fix all of them, then repeat the command; nothing was changed."),
        new(
            "AO-CLI-9131",
            "The migration cluster has no such object.",
            "The name is misspelt, or it belongs to another cluster.",
            "Run the `list` command to see all, or name the cluster with --cluster."),
        new(
            "AO-CLI-9132",
            "This type of downstream cannot be read.",
            "Its target-database has kind: memory, or a custom connector; only its worker can access it.",
            "Use kind: files or a MySQL server to read it with ao."),
        new(
            "AO-CLI-9133",
            "It is not clear which statement is meant.",
            "No statement is blocking the subtask, or several were replaced.",
            "Select it with --position, as shown in the error in `ao dm status`."),
        new(
            "AO-CLI-9134",
            "An import has skipped entities that have another state than their lines.",
            "They existed before the import, or a command has reached them first.",
            "Compare them with `ao entity show`. To overwrite them, import their lines with --replace."),
        new(
            "AO-CLI-9200",
            "No members were found.",
            "etcd has no member keys under the root: no member is running, or the root is wrong.",
            "Start your service, `ao node` or `ao dev`, or name the root with --root."),
        new(
            "AO-CLI-9201",
            "A member does not answer.",
            "Its key exists, but its API is unreachable: it may have just been killed, or be hanging.",
            "Retry in a few seconds: a dead member's key expires with its lease."),
        new(
            "AO-CLI-9204",
            "There is no such member.",
            "No member key has this name.",
            "Run `ao member list` to see all members."),
        new(
            "AO-CLI-9205",
            "The change did not take effect in time.",
            "It was requested and may still take effect.",
            "Check `ao status`, or wait longer with --timeout."),
        new(
            "AO-CLI-9206",
            "There is no such reactor.",
            "No reachable member runs a reactor with this name.",
            "Run `ao tree list` to see all reactors."),
    ];
}
