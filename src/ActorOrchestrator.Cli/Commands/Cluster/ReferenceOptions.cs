using System.CommandLine;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.Cli.Connecting;

namespace ActorOrchestrator.Cli.Commands.Cluster;

/// <summary>The options by which <c>ao node</c> and <c>ao dashboard</c> confine the references of feeds.</summary>
internal sealed class ReferenceOptions
{
    private readonly Option<string?> _folder = new("--reference-folder")
    {
        Description = "Restricts ${file:PATH} references in feeds to this folder; unrestricted by default.",
        HelpName = "DIR",
    };

    private readonly Option<string?> _prefix = new("--reference-prefix")
    {
        Description = "Restricts ${env:NAME} references in feeds to names with this prefix; unrestricted by default.",
        HelpName = "PREFIX",
    };

    public Option[] All => [_folder, _prefix];

    /// <summary>Adds the places in which any <c>ao</c> that serves feeds may have secrets, whether it uses them or not.
    /// </summary>
    public static ReferencePolicy ProtectOwn(ReferencePolicy policy, Call call) => policy.Protect(
        GlobalOptions.ProfilePath(call.Shell), call.Settings.KeyFile,
        call.Settings.Secret.Path, InFolder(call, call.Shell.Variable(ClusterSecret.Setting)),
        InFolder(call, Path.Combine(DevFolder.Name, "etcd")));

    /// <exception cref="FormatException">One is empty.</exception>
    public ReferencePolicy Read(Call call)
    {
        string? folder = call.Arguments.GetValue(_folder);
        string? prefix = call.Arguments.GetValue(_prefix);
        if (folder is "" || prefix is "")
        {
            throw new FormatException($"{(folder is "" ? _folder : _prefix).Name} must not be empty.");
        }

        return ReferencePolicy.Unconfined.Confine(InFolder(call, folder), prefix);
    }

    private static string? InFolder(Call call, string? path) =>
        path is null or "" ? null : Path.Combine(call.Shell.Folder, path);
}
