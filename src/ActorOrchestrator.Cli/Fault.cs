using ActorOrchestrator.ChangeCapture;
using ActorOrchestrator.Cli.Commands.Migration;
using ActorOrchestrator.Dashboard.Views;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Connectors;
using ActorOrchestrator.EtcdServer;

namespace ActorOrchestrator.Cli;

/// <summary>An error as people and programs see it: what, why, what to do.</summary>
/// <param name="Code">Such as <c>AO-CLI-9001</c>.</param>
/// <param name="Message">What is wrong, a sentence.</param>
/// <param name="Cause">Why, a sentence.</param>
/// <param name="Workaround">What to do, a sentence.</param>
/// <param name="Exit">What the process ends with.</param>
internal sealed record Fault(string Code, string Message, string Cause, string Workaround, int Exit)
{
    /// <summary>The code for a cluster without a leader.</summary>
    public const string NoLeader = "AO-CLI-9202";

    /// <summary>Whether the message says why by itself: people then read the cause in <c>ao error</c> only.</summary>
    public bool SaysWhy { get; init; }

    /// <summary>More for whoever wants to know, such as the lines of a log.</summary>
    public ImmutableArray<string> Details { get; init; } = [];

    /// <summary>A failed call to etcd.</summary>
    public static Fault Of(EtcdException failure)
    {
        AoError? line = Catalogue.Find(failure.Code);

        // Which call, where, after how long, and whether it may have been applied; the code stands in front already.
        string cause = failure.Message.StartsWith(failure.Code, StringComparison.Ordinal)
            ? failure.Message[failure.Code.Length..].Trim()
            : failure.Message;
        return new Fault(
            failure.Code,
            line?.Message ?? Sentence(failure.Text),
            Sentence(cause),
            line?.Workaround ?? Catalogue.Get("AO-CLI-9000").Workaround,
            ExitCodes.Of(failure));
    }

    /// <summary>The same, if nobody was reached: with who named the endpoints, since most often that is the
    /// reason.</summary>
    public Fault AskedAt(EtcdAddress endpoints, string from) => Exit is not ExitCodes.Unreachable ? this : this with
    {
        Workaround = $"Is etcd running there? Choose another with --endpoints: {endpoints} comes from {from}.",
    };

    /// <summary>The same for an etcd that the command has started, whose address is not a setting.</summary>
    public Fault AskedAtOwnEtcd() => Exit is not ExitCodes.Unreachable ? this : this with
    {
        Workaround = "The etcd that this command started has exited or is too slow. Run it again; on a busy "
            + "machine, add --timeout 2m.",
    };

    /// <summary>Whatever has ended a command.</summary>
    public static Fault Of(Exception failure) => failure switch
    {
        CliException refused => refused.Fault,
        EtcdException failed => Of(failed),
        ServerException stopped => Of(stopped),
        JobException { Code: JobException.NoReplyCode } late =>
            new CliException(late.Code, late.Reason(), exit: ExitCodes.StillGoing).Fault,
        JobException refused => new CliException(refused.Code, refused.Reason()).Fault,
        MigrationException failed => MigrationFaults.Of(failed),
        RunnerException failed => new CliException(failed.Code, failed.Reason).Fault,
        FeedException refused => new CliException(
            refused.Code, refused.Reason, details: refused.Details,
            exit: !refused.Details.IsEmpty ? ExitCodes.Usage
                : refused.IsFinal ? ExitCodes.Failed
                : ExitCodes.Unreachable).Fault,
        IOException or UnauthorizedAccessException =>
            new CliException("AO-CLI-9011", Sentence(failure.Message), exit: ExitCodes.Usage).Fault,
        _ => OfMistake(failure),
    };

    private static Fault Of(ServerException failure)
    {
        AoError line = Catalogue.Get(failure.Code);
        return new Fault(failure.Code, failure.Reason, line.Cause, line.Workaround, ExitCodes.Failed)
        {
            SaysWhy = true,
        };
    }

    private static Fault OfMistake(Exception unexpected)
    {
        AoError line = Catalogue.Get("AO-CLI-9000");
        return new Fault(
            line.Code, line.Message, Sentence(unexpected.Message), line.Workaround, ExitCodes.Failed)
        {
            Details = [.. unexpected.ToString().Split('\n').Select(text => text.TrimEnd())],
        };
    }

    private static string Sentence(string text) => text.TrimEnd('.', ' ') + ".";
}

/// <summary>Ends a verb with an error.</summary>
internal sealed class CliException : Exception
{
    /// <param name="code">Its line in the catalogue says what the message leaves open.</param>
    /// <param name="message">What is wrong with which value, and why; null if the catalogue says it all.</param>
    /// <param name="workaround">What to do, if that is known better than the catalogue does.</param>
    /// <param name="exit">What the process ends with.</param>
    /// <param name="details">More for whoever wants to know.</param>
    public CliException(
        string code,
        string? message = null,
        string? workaround = null,
        int exit = ExitCodes.Failed,
        ImmutableArray<string> details = default)
        : base(message ?? Catalogue.Get(code).Message)
    {
        AoError line = Catalogue.Get(code);
        Fault = new Fault(line.Code, Message, line.Cause, workaround ?? line.Workaround, exit)
        {
            SaysWhy = message is not null,
            Details = details.IsDefault ? [] : details,
        };
    }

    /// <param name="fault">What somebody else has said, such as a member.</param>
    public CliException(Fault fault)
        : base(fault.Message) => Fault = fault;

    /// <summary>What people and programs see.</summary>
    public Fault Fault { get; }

    /// <summary>Something that was typed is not usable.</summary>
    public static CliException Usage(string code, string message, string? workaround = null) =>
        new(code, message, workaround, ExitCodes.Usage);
}
