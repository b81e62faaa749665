using System.Net.Sockets;
using System.Runtime.InteropServices;
using ActorOrchestrator.Cli.Commands;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.EtcdServer;
using ActorOrchestrator.EtcdServer.Hosting;
using ActorOrchestrator.EtcdServer.Http;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.MySql.Files;
using Microsoft.Extensions.Hosting.Systemd;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorOrchestrator.Cli.Serving;

/// <summary><c>ao etcd</c>: the embedded server by itself, until SIGTERM or Ctrl+C.</summary>
/// <remarks>It has etcd's flags instead of ao's options, and does without the tree of all verbs: whoever starts an etcd
/// waits for it.</remarks>
internal static class ServerProcess
{
    /// <summary>Its name as a verb.</summary>
    public const string Verb = "etcd";

    private const string Removed = "AO-SRV-7007";

    /// <summary>Whether it is asked for. Its help is that of a verb.</summary>
    public static bool IsMeant(IReadOnlyList<string> words) =>
        words is [Verb, ..] && !words.Any(word => word is "--help" or "-help" or "-h" or "-?");

    /// <summary>Whether this process was started under the name <c>etcd</c>, as units and manifests for etcd do.
    /// </summary>
    public static bool IsNameOfProcess()
    {
        // .NET tells only where a link leads. Linux keeps the name that was called.
        const string CommandLine = "/proc/self/cmdline";
        string? called = File.Exists(CommandLine)
            ? File.ReadAllText(CommandLine).Split('\0')[0]
            : Environment.ProcessPath;
        return Path.GetFileName(called) is Verb or $"{Verb}.exe";
    }

    /// <summary>Runs it.</summary>
    /// <param name="words">What was typed behind <see cref="Verb"/>.</param>
    /// <param name="shell">The world.</param>
    /// <param name="stop">Ctrl+C or SIGTERM.</param>
    /// <returns>One of <see cref="ExitCodes"/>; never throws.</returns>
    public static async Task<int> RunAsync(ImmutableArray<string> words, Shell shell, CancellationToken stop)
    {
        LineLog? log = null;
        try
        {
            ServerSetting setting = FlagReader.Read(
                words, shell.VariablesOf(FlagReader.Variables),
                path => new StreamReader(Path.Combine(shell.Folder, path), FileText.Strict));
            if (setting.AsksVersion)
            {
                shell.Out.Write(VersionText());
                await shell.Out.FlushAsync(CancellationToken.None);
                return ExitCodes.Done;
            }

            if (setting.Errors.Count > 0)
            {
                ImmutableArray<string> errors = [.. setting.Errors.Distinct(StringComparer.Ordinal)];
                throw new CliException("AO-CLI-9103", exit: ExitCodes.Usage, details: errors);
            }

            // A dry run answers whoever has typed it, and leaves no file.
            log = new LineLog(setting.IsDryRun ? new LogSetting() : setting.Log, shell);
            await RunAsync(setting, log, shell, stop);
            return ExitCodes.Done;
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return ExitCodes.Done; // Before it has served.
        }
#pragma warning disable CA1031 // The last line of defence: people see an error with a code, not a stack trace.
        catch (Exception failure)
#pragma warning restore CA1031
        {
            var fault = Fault.Of(failure);
            if (log?.WriteEnd(fault) is not true)
            {
                shell.Error.Write(FaultText.Of(fault, OutputFormat.Table, shell.Screen));
            }

            // As etcd: a service manager must not start a removed member again and again.
            return fault.Code is Removed ? ExitCodes.Done : fault.Exit;
        }
        finally
        {
            log?.Dispose();
        }
    }

    // etcd's four lines, which tools read by their names or their places, and who really answers.
    private static string VersionText()
    {
        string system = RuntimeInformation.RuntimeIdentifier switch
        {
            _ when OperatingSystem.IsLinux() => "linux",
            _ when OperatingSystem.IsMacOS() => "darwin",
            _ when OperatingSystem.IsWindows() => "windows",
            var other => other,
        };
        Architecture processor = RuntimeInformation.ProcessArchitecture;
        return $"etcd Version: {ServerParts.Version}\nGit SHA: none\nGo Version: none\n"
            + $"Go OS/Arch: {system}/{(processor is Architecture.X64 ? "amd64" : $"{processor}".ToLowerInvariant())}\n"
            + $"Server: ao, on .NET {Environment.Version}\n";
    }

    private static async Task RunAsync(ServerSetting setting, LineLog log, Shell shell, CancellationToken stop)
    {
        CheckPeerCertificate(setting, shell.Time);
        setting.Warnings.ForEach(warning => log.Write(LogLevel.Warning, warning));
        EtcdServerOptions options = setting.Options;
        options.Secret = ClusterSecret.Find(SecretFileOf(setting, shell), log);
        if (setting.IsDryRun)
        {
            new AccessRules(options).ThrowIfUnprotected();
            log.Write(LogLevel.Information, $"{options.Name} would start on {options.DataDir}.");
            return;
        }

        options.Log = log;
        options.Time = shell.Time;
        log.Write(LogLevel.Information, $"{options.Name} is starting on {options.DataDir}.");
        var systemd = new SystemdNotifier();
        using IDisposable? announcement =
            DefaultStore.TryAnnounce(GlobalOptions.ProfilePath(shell), options.ListenClientUrls);
        await using EmbeddedEtcd etcd = await StartAsync(options, setting.MustExist, stop);
        try
        {
            // As etcd: one of several members is ready when it has a leader. If it ends before, Ended says why.
            await Task.WhenAny(etcd.Ready, etcd.Ended).WaitAsync(stop);
            if (etcd.Ready.IsCompletedSuccessfully)
            {
                Notify(systemd, ServiceState.Ready, log);
            }

            await etcd.Ended.WaitAsync(stop);
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            log.Write(LogLevel.Information, $"{options.Name} is stopping.");
        }
        finally
        {
            Notify(systemd, ServiceState.Stopping, log);
        }
    }

    private static string? SecretFileOf(ServerSetting setting, Shell shell) =>
        (setting.SecretFile ?? shell.Variable(ClusterSecret.Setting)) is { Length: > 0 } file
            ? Path.Combine(shell.Folder, file)
            : null;

    private static void Notify(SystemdNotifier systemd, ServiceState state, LineLog log)
    {
        try
        {
            systemd.Notify(state);
        }
        catch (Exception failure) when (failure is SocketException or ArgumentException or NotSupportedException)
        {
            log.Write(LogLevel.Warning, $"{state} cannot be sent to NOTIFY_SOCKET: {failure.Message}");
        }
    }

    // Among several members the server refuses to start with such files; alone it does without them.
    private static void CheckPeerCertificate(ServerSetting setting, TimeProvider time)
    {
        if (setting is not { Cluster.HasOthers: false, Options.PeerTls: { } tls })
        {
            return;
        }

        try
        {
            _ = new ServerCertificates(new(tls.CertFile, tls.KeyFile, tls.TrustedCaFile), time, NullLogger.Instance);
        }
        catch (ServerException unusable)
        {
            setting.Cluster.Obstacles.Add($"--peer-cert-file cannot be used. {unusable.Reason}");
            setting.Cluster.StayAlone(setting);
        }
    }

    private static async Task<EmbeddedEtcd> StartAsync(
        EtcdServerOptions options, bool mustExist, CancellationToken stop)
    {
        try
        {
            return mustExist && MemberDisk.IdentityOf(new FileDisk(), options.DataDir!) is null
                ? throw new CliException(
                    "AO-CLI-9104", $"There is no data in {options.DataDir}.", exit: ExitCodes.Unreachable)
                : await EmbeddedEtcd.StartAsync(options, stop);
        }
        catch (ServerException refused)
        {
            // A newer version has written the folder, or something else that has to be changed before.
            int exit = refused.Code is StorageErrors.NewerFormat ? ExitCodes.UnknownVersion : ExitCodes.Unreachable;
            throw new CliException(Fault.Of(refused) with { Exit = exit });
        }
    }
}
