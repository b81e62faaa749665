using System.CommandLine;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorOrchestrator.Cli.Output;

namespace ActorOrchestrator.Cli.Commands.Secrets;

/// <summary><c>ao secret export</c>: for clients that know only PEM files.</summary>
internal sealed class SecretExport : Verb
{
    private readonly Argument<string> _folder = Required<string>("DIR", "The folder for the three files.");

    public SecretExport()
        : base(
            "export", "Writes the CA and a client certificate for etcdctl and other clients of the store.",
            "ao secret export certs") => Add(_folder);

    /// <inheritdoc/>
    public override Task<int> RunAsync(Call call, CancellationToken stop)
    {
        string folder = Path.GetFullPath(Path.Combine(call.Shell.Folder, call.Arguments.GetRequiredValue(_folder)));
        DerivedAuthority authority = call.ReadSecret().Clients;
        using ECDsa key = authority.Client.GetECDsaPrivateKey()!;
        (string Option, string Path, string Pem)[] files =
        [
            ("cacert", Path.Combine(folder, "ca.crt"), authority.RootsPem),
            ("cert", Path.Combine(folder, "client.crt"), authority.Client.ExportCertificatePem() + "\n"),
            ("key", Path.Combine(folder, "client.key"), key.ExportPkcs8PrivateKeyPem() + "\n"),
        ];
        if (!call.Settings.DryRun)
        {
            Directory.CreateDirectory(folder);
            foreach ((_, string path, string pem) in files)
            {
                ClusterSecret.WritePrivate(path, pem, overwrite: true);
            }
        }

        int exit = call.Print(new Report(
            ["option", "file"], [.. files.Select(file => new Row($"--{file.Option}", file.Path))]));
        call.Progress("Pass these options to etcdctl, together with --endpoints https://HOST:PORT.");
        return Task.FromResult(exit);
    }
}
