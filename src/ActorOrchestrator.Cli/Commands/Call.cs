using System.CommandLine;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Output;
using Microsoft.Extensions.Logging;

namespace ActorOrchestrator.Cli.Commands;

/// <summary>What a verb works with: its arguments, its settings, and the world around it.</summary>
internal sealed class Call(ParseResult arguments, Settings settings, Shell shell)
{
    /// <summary>What was typed behind the verb.</summary>
    public ParseResult Arguments => arguments;

    /// <summary>What holds for every verb.</summary>
    public Settings Settings => settings;

    /// <summary>The world.</summary>
    public Shell Shell => shell;

    /// <summary>Where results go.</summary>
    public Printer Printer { get; } = new(settings.Output, shell.Screen, shell.Out, shell.Error, shell.Time);

    /// <summary>A client of etcd; the verb disposes it.</summary>
    /// <param name="log">Where it tells what heals by itself; null for nowhere.</param>
    public IEtcdClient Connect(ILogger? log = null)
    {
        try
        {
            EtcdClientOptions options = settings.ClientOptions(shell.Time);
            options.Log = log ?? options.Log;
            return shell.Connect(options);
        }
        catch (EtcdOptionsException wrong)
        {
            throw CliException.Usage("AO-CLI-9004", string.Join(' ', wrong.Errors));
        }
    }

    /// <summary>The cluster secret, for a verb that hands out something that is derived from it.</summary>
    /// <exception cref="CliException">AO-SRV-7209: there is none that another process could have.</exception>
    public SecretRing ReadSecret()
    {
        try
        {
            SecretRing ring = settings.Secret.Read();
            return settings.Secret.IsTemporary
                ? throw CliException.Usage("AO-SRV-7209", "No secret can be saved in the user's home folder.")
                : ring;
        }
        catch (IOException unusable)
        {
            throw CliException.Usage("AO-SRV-7209", unusable.Message);
        }
    }

    /// <summary>A client of the cluster's members; the verb disposes it.</summary>
    /// <param name="withCaptures">Whether, without <c>--root</c>, the members that run feeds count too.</param>
    public ClusterClient ConnectCluster(bool withCaptures = false) =>
        new(Connect(), settings, shell.Time, withCaptures);

    /// <summary>Without <c>--root</c>, and if the default root fails the test, uses the only root that passes it.
    /// </summary>
    public async Task<Call> WithFoundRootAsync(
        IEtcdClient etcd, Func<IEtcdClient, string, CancellationToken, Task<bool>> test, CancellationToken stop)
    {
        if (settings.IsRootGiven || await test(etcd, settings.Root.Text, stop)
            || await RootFinder.FindAsync(etcd, test, stop) is not [var only])
        {
            return this;
        }

        Progress($"Using --root {only}");
        return new Call(arguments, settings with { Root = KeyPrefix.Of(only), IsRootGiven = true }, shell);
    }

    /// <summary>Writes the result.</summary>
    /// <returns><see cref="ExitCodes.Done"/>, so that a verb can end with it.</returns>
    public int Print(Report report)
    {
        Printer.Print(report);
        return ExitCodes.Done;
    }

    /// <summary>Tells a person how it goes, on standard error.</summary>
    public void Progress(string text)
    {
        if (settings.Output is OutputFormat.Table)
        {
            shell.Error.WriteLine(UserText.EscapeLines(text));
        }
    }

    /// <summary>Tells of something that is wrong, and goes on.</summary>
    public void Warn(Fault fault)
    {
        shell.Error.Write(FaultText.Of(fault, settings.Output, shell.Screen));
        shell.Error.Flush();
    }

    /// <summary>Asks before something is stopped, moved or removed.</summary>
    /// <param name="preview">What will change.</param>
    /// <param name="stop">Ctrl+C.</param>
    /// <returns>False if it was only to be shown: that is done then.</returns>
    /// <exception cref="CliException">Nobody can be asked, or the answer was no.</exception>
    public async Task<bool> ConfirmAsync(Report preview, CancellationToken stop)
    {
        if (settings.DryRun)
        {
            Printer.Print(preview);
            return false;
        }

        if (settings.Yes)
        {
            return true;
        }

        if (!shell.CanAsk)
        {
            throw new CliException("AO-CLI-9005", exit: ExitCodes.Usage);
        }

        new Printer(OutputFormat.Table, shell.Screen, shell.Error, shell.Error, shell.Time).Print(preview);
        await shell.Error.WriteAsync("Continue? [y/N] ", CancellationToken.None);
        try
        {
            string? answer = await shell.ReadLineAsync(stop);
            return answer?.Trim().ToUpperInvariant() is "Y" or "YES" ? true : throw new CliException("AO-CLI-9006");
        }
        catch (OperationCanceledException)
        {
            // What comes next does not stand behind the question.
            await shell.Error.WriteLineAsync(CancellationToken.None);
            throw;
        }
    }
}
