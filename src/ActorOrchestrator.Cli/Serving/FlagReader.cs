using ActorOrchestrator.Cli.Grammar;

namespace ActorOrchestrator.Cli.Serving;

/// <summary>From the words behind <c>ao etcd</c>, and etcd's variables, to a setting with all that is wrong with it.
/// Pure.</summary>
internal sealed class FlagReader
{
    /// <summary>What the names of etcd's variables begin with.</summary>
    public const string Variables = "ETCD_";

    private readonly ServerSetting _setting = new();
    private readonly HashSet<EtcdFlag> _typed = [];
    private readonly List<string> _ignored = [];

    private FlagReader()
    {
    }

    /// <summary>Reads them.</summary>
    /// <param name="words">What was typed: <c>--x=y</c>, <c>--x y</c>, each also with one dash.</param>
    /// <param name="variables">Those whose names begin with <see cref="Variables"/>. A flag counts more.</param>
    public static ServerSetting Read(
        ImmutableArray<string> words, IEnumerable<KeyValuePair<string, string>> variables)
    {
        var reader = new FlagReader();
        for (int at = 0; at < words.Length;)
        {
            at = reader.ReadFlag(words, at);
        }

        foreach ((string name, string value) in variables)
        {
            reader.ReadVariable(name, value);
        }

        ServerSetting setting = reader._setting;
        if (reader._ignored.Count > 0)
        {
            setting.Warnings.Add($"Ignored, not applicable to this server: {string.Join(", ", reader._ignored)}.");
        }

        setting.Complete();
        return setting;
    }

    private static bool IsFlag(string word) => word is ['-', _, ..];

    /// <returns>Where the next one begins.</returns>
    private int ReadFlag(ImmutableArray<string> words, int at)
    {
        string[] parts = words[at++].Split('=', 2);
        string said = parts[0];
        string? next = at < words.Length ? words[at] : null;
        if (!IsFlag(said))
        {
            _setting.Errors.Add($"'{words[at - 1]}' is not a flag.");
            return at;
        }

        if (EtcdFlags.Find(said) is not { } flag)
        {
            IEnumerable<string> names = EtcdFlags.All.Select(known => $"--{known.Name}");
            _setting.Errors.Add($"Unknown flag {said}.{Suggestions.Question(said, names)}");
            return parts.Length == 1 && next is not null && !IsFlag(next) ? at + 1 : at;
        }

        _typed.Add(flag);
        if (parts is [_, var value])
        {
            Take(flag, said, value);
        }
        else if (flag.IsSwitch)
        {
            Take(flag, said, "true");
        }
        else if (next is null)
        {
            _setting.Errors.Add($"{said} needs a value.");
        }
        else
        {
            Take(flag, said, next);
            return at + 1;
        }

        return at;
    }

    private void ReadVariable(string variable, string value)
    {
        if (value is "")
        {
            return; // As if it was not there: so it can be taken back where files set it.
        }

        string name = variable[Variables.Length..].ToLowerInvariant().Replace('_', '-');
        if (EtcdFlags.Find(name) is not { } flag)
        {
            // Other programs have variables that begin so, too.
            _setting.Warnings.Add($"{variable} is ignored: there is no flag --{name}.");
        }
        else if (_typed.Contains(flag))
        {
            _setting.Warnings.Add($"{variable} is ignored: --{flag.Name} takes precedence.");
        }
        else
        {
            Take(flag, variable, value);
        }
    }

    private void Take(EtcdFlag flag, string said, string value)
    {
        if (flag.Set is null)
        {
            _ignored.Add(said);
            return;
        }

        try
        {
            flag.Set(_setting, value);
        }
        catch (FormatException wrong)
        {
            List<string> faults = flag.IsForPeers ? _setting.Cluster.Obstacles : _setting.Errors;
            faults.Add($"{said}={value} is invalid. {wrong.Message}");
        }
    }
}
