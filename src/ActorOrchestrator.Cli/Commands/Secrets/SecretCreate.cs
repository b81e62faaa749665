using System.CommandLine;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Secrets;

/// <summary><c>ao secret create</c>.</summary>
internal sealed class SecretCreate : Verb
{
    private readonly Argument<string> _file = Required<string>("FILE", "The new file.");

    public SecretCreate()
        : base("create", "Writes a new cluster secret to a file that only you can read.", "ao secret create secret.key")
        => Add(_file);

    /// <inheritdoc/>
    public override Task<int> RunAsync(Call call, CancellationToken stop)
    {
        string file = Path.GetFullPath(Path.Combine(call.Shell.Folder, call.Arguments.GetRequiredValue(_file)));
        if (Path.Exists(file))
        {
            throw CliException.Usage(
                "AO-CLI-9003", $"{file} exists already, and stored passwords may depend on it.",
                "Choose another file. docs/operate/secret.md shows how to replace a secret.");
        }

        string text = SecretRing.NewText();
        if (call.Settings.DryRun)
        {
            return Task.FromResult(call.Print(Report.One(("file", file))));
        }

        ClusterSecret.WritePrivate(file, text, overwrite: false);
        int exit = call.Print(Report.One(("file", file), ("id", SecretRing.Parse(text).Id)));
        call.Progress($"Copy it to every machine, and set {ClusterSecret.Setting} to its path. Keep a backup.");
        return Task.FromResult(exit);
    }
}
