using System.CommandLine;
using System.CommandLine.Parsing;
using ActorOrchestrator.Cli.Commands;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.Cli.Grammar;
using ActorOrchestrator.Cli.Output;
using ActorOrchestrator.Cli.Serving;

namespace ActorOrchestrator.Cli;

/// <summary>From what was typed to the exit code.</summary>
internal static class Ao
{
    // A key that begins with '@' is a key, and no file to read arguments from.
    private static readonly ParserConfiguration Parser = new()
    {
        ResponseFileTokenReplacer = null,
        EnablePosixBundling = false,
    };

    /// <summary>Parses words that are complete.</summary>
    public static ParseResult Parse(Command root, IReadOnlyList<string> words) => root.Parse(words, Parser);

    /// <summary>Runs one command.</summary>
    /// <param name="typed">What was typed behind <c>ao</c>.</param>
    /// <param name="shell">The world.</param>
    /// <param name="stop">Ctrl+C.</param>
    /// <returns>One of <see cref="ExitCodes"/>; never throws.</returns>
    public static Task<int> RunAsync(IReadOnlyList<string> typed, Shell shell, CancellationToken stop) =>
        ServerProcess.IsMeant(typed)
            ? ServerProcess.RunAsync([.. typed.Skip(1)], shell, stop)
            : RunVerbAsync(typed, shell, stop);

    private static async Task<int> RunVerbAsync(IReadOnlyList<string> typed, Shell shell, CancellationToken stop)
    {
        var globals = new GlobalOptions();
        RootCommand root = CommandTree.Create(globals, shell.Screen.Width);
        ParseResult parsed = root.Parse(typed, Parser);
        if (Completions.IsAsked(typed))
        {
            await shell.Out.WriteAsync(string.Concat(Completions.Of(root, typed).Select(word =>
                word + "\n")), CancellationToken.None);
            await shell.Out.FlushAsync(stop);
            return ExitCodes.Done;
        }

        try
        {
            string[] words = Words.Complete(root, typed);
            if (ServerProcess.IsMeant(words))
            {
                return await ServerProcess.RunAsync([.. words[1..]], shell, stop);
            }

            parsed = root.Parse(words, Parser);
            return await RunVerbAsync(parsed, globals, shell, stop);
        }
        catch (EtcdException failed)
        {
            return Fail(await LostQuorum.ExplainAsync(failed, globals.Read(parsed, shell), shell, stop));
        }
        catch (JobException failed) when (failed.InnerException is EtcdException cause)
        {
            return Fail(await LostQuorum.ExplainAsync(cause, globals.Read(parsed, shell), shell, stop));
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested)
        {
            return ExitCodes.Interrupted;
        }
        catch (OutputClosedException)
        {
            return ExitCodes.Done; // The reader has what it wanted, as in ao kv get … | head -1.
        }
#pragma warning disable CA1031 // The last line of defence: people see an error with a code, not a stack trace.
        catch (Exception unexpected)
#pragma warning restore CA1031
        {
            return Fail(Fault.Of(unexpected));
        }

        int Fail(Fault fault)
        {
            OutputFormat format = globals.Sources(parsed, shell).OutputOrTable();
            shell.Error.Write(FaultText.Of(fault, format, shell.Screen));
            return fault.Exit;
        }
    }

    private static async Task<int> RunVerbAsync(
        ParseResult parsed, GlobalOptions globals, Shell shell, CancellationToken stop)
    {
        Command command = parsed.CommandResult.Command;
        bool isNoun = command is not Verb && parsed.Tokens.All(token => token.Type is TokenType.Command);
        if (isNoun || (parsed.Errors is [] && parsed.Action is not null))
        {
            // Help and the like are the parser's own.
            var configuration = new InvocationConfiguration { Output = shell.Out, Error = shell.Error };
            string[] help = [.. parsed.Tokens.Select(token => token.Value), "--help"];
            int exit = (isNoun ? parsed.RootCommandResult.Command.Parse(help, Parser) : parsed).Invoke(configuration);
            await shell.Out.FlushAsync(stop);
            return exit;
        }

        if (command is not Verb verb)
        {
            string verbs = string.Join(", ", command.Subcommands.Select(sub => sub.Name));
            throw UsageErrors.ValueMissing(parsed) is { } open
                ? CliException.Usage("AO-CLI-9003", open)
                : CliException.Usage("AO-CLI-9003", $"{Words.Path(command)} needs a command.", $"Use one of {verbs}.");
        }

        if (UsageErrors.First(parsed) is { } error)
        {
            throw CliException.Usage("AO-CLI-9003", error, $"For example `{verb.Example}`.");
        }

        foreach (string ignored in globals.Sources(parsed, shell).ProfileFaults())
        {
            await shell.Error.WriteLineAsync(UserText.Escape(ignored), CancellationToken.None);
        }

        var call = new Call(parsed, globals.Read(parsed, shell), shell);
        if (call.Settings.Secret.IsShared && verb.UsesSecret)
        {
            _ = call.ReadSecret(); // A wrong path is reported now, and not as a failed handshake.
        }

        return await verb.RunAsync(call, stop);
    }
}
