using ActorOrchestrator.Cli.Grammar;

namespace ActorOrchestrator.Cli.Serving;

/// <summary>From the words behind <c>ao etcd</c>, etcd's variables and its file, to a setting with all that is wrong
/// with it. Pure.</summary>
/// <remarks>A flag counts more than a variable. As in etcd, a file counts instead of both.</remarks>
internal sealed class FlagReader
{
    /// <summary>What the names of etcd's variables begin with.</summary>
    public const string Variables = "ETCD_";

    private readonly ServerSetting _setting = new();
    private readonly HashSet<EtcdFlag> _typed = [];
    private readonly List<FlagValue> _values = [];

    private FlagReader()
    {
    }

    /// <summary>Reads them.</summary>
    /// <param name="words">What was typed: <c>--x=y</c>, <c>--x y</c>, each also with one dash.</param>
    /// <param name="variables">Those whose names begin with <see cref="Variables"/>.</param>
    /// <param name="open">Opens the file of <c>--config-file</c>.</param>
    public static ServerSetting Read(
        ImmutableArray<string> words, IEnumerable<KeyValuePair<string, string>> variables,
        Func<string, TextReader> open)
    {
        var reader = new FlagReader();
        if (words is [("gateway" or "grpc-proxy") and var command, ..])
        {
            reader._setting.Errors.Add($"There is no {command} here. Use that of etcd, or connect to the members.");
            return reader._setting;
        }

        for (int at = 0; at < words.Length;)
        {
            at = reader.ReadFlag(words, at);
        }

        foreach ((string name, string value) in variables)
        {
            reader.ReadVariable(name, value);
        }

        reader.TakeAll(open);
        reader._setting.Complete();
        return reader._setting;
    }

    private static bool IsCommand(FlagValue value) =>
        value.Flag.Name is EtcdFlags.ConfigFile or EtcdFlags.Version or EtcdFlags.DryRun;

    private void TakeAll(Func<string, TextReader> open)
    {
        _values.FindAll(IsCommand).ForEach(Take);
        _values.RemoveAll(IsCommand);
        if (_setting.ConfigFile is not { } path)
        {
            _values.ForEach(Take);
            return;
        }

        if (_values.Count > 0)
        {
            string ignored = string.Join(", ", _values.Select(value => value.Said));
            _setting.Warnings.Add($"Ignored, since only {path} counts: {ignored}.");
        }

        ConfigFile.Read(path, open, _setting).FindAll(value => !IsCommand(value)).ForEach(Take);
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
            _values.Add(new(flag, said, value));
        }
        else if (flag.IsSwitch)
        {
            _values.Add(new(flag, said, "true"));
        }
        else if (next is null)
        {
            _setting.Errors.Add($"{said} needs a value.");
        }
        else
        {
            _values.Add(new(flag, said, next));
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
        if (EtcdFlags.Find(name) is not { Name: not EtcdFlags.Version } flag)
        {
            // Other programs have variables that begin so, too: images and installers set ETCD_VERSION.
            _setting.Warnings.Add($"{variable} is ignored: there is no setting --{name}.");
        }
        else if (_typed.Contains(flag))
        {
            _setting.Warnings.Add($"{variable} is ignored: --{flag.Name} takes precedence.");
        }
        else
        {
            _values.Add(new(flag, variable, value));
        }
    }

    private void Take(FlagValue value)
    {
        (EtcdFlag flag, string said, string text) = value;
        if (flag.Set is null)
        {
            _setting.Ignored.Add(said);
            return;
        }

        try
        {
            flag.Set(_setting, text);
        }
        catch (FormatException wrong) when (flag.IsLenient)
        {
            _setting.Warnings.Add($"{said}={text} is invalid, and ignored. {wrong.Message}");
        }
        catch (FormatException wrong)
        {
            List<string> faults = flag.IsForPeers ? _setting.Cluster.Obstacles : _setting.Errors;
            faults.Add($"{said}={text} is invalid. {wrong.Message}");
        }
    }
}

/// <summary>What a flag, a variable or a line of a file says.</summary>
/// <param name="Flag">Which flag it stands for.</param>
/// <param name="Said">How and where it was spelled, for messages.</param>
/// <param name="Text">Its value, as the flag would have it.</param>
internal sealed record FlagValue(EtcdFlag Flag, string Said, string Text);
