using System.Collections.Concurrent;
using ActorOrchestrator.Context;
using ActorOrchestrator.Messaging;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Hosting;

/// <summary>The orchestrators of one host. Several live in it, and in one actor system.</summary>
internal sealed class OrchestratorDirectory(IServiceCollection services)
{
    private readonly ConcurrentDictionary<string, Orchestrator> _running = new(StringComparer.Ordinal);
    private ImmutableArray<string> _names = [];

    /// <summary>Whether none has started.</summary>
    public bool IsEmpty => _running.IsEmpty;

    /// <summary>Those that the container makes.</summary>
    public ImmutableArray<string> Names => _names;

    /// <summary>The one of a host that is being configured.</summary>
    public static OrchestratorDirectory Of(IServiceCollection services)
    {
        if (services.FirstOrDefault(service => service.ServiceType == typeof(OrchestratorDirectory)) is { } known)
        {
            return (OrchestratorDirectory)known.ImplementationInstance!;
        }

        var directory = new OrchestratorDirectory(services);
        services.AddSingleton(directory);
        JobServices.AddTo(services);
        return directory;
    }

    /// <summary>A name is also a part of actors' names, of HOCON paths and of environment variables.</summary>
    /// <exception cref="ArgumentException">It is not usable.</exception>
    public static void CheckName(string name)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        if (!name.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '-') || name[0] == '-')
        {
            throw new ArgumentException(
                $"AO-CFG-0001  An orchestrator cannot be called \"{name}\". Allowed: letters, digits and hyphens, as "
                + "in \"orders-eu\".",
                nameof(name));
        }
    }

    /// <exception cref="ArgumentException">The name is taken or not usable.</exception>
    public void Add(string name)
    {
        CheckName(name);
        if (_names.Contains(name, StringComparer.OrdinalIgnoreCase))
        {
            throw new ArgumentException(
                $"AO-CFG-0005  There is an orchestrator \"{name}\" already. Each call that adds one, such as "
                + "AddActorOrchestrator or AddChangeCapture, needs a name of its own.",
                nameof(name));
        }

        _names = _names.Add(name);
    }

    /// <summary>The name of the only one that the container makes.</summary>
    /// <exception cref="InvalidOperationException">There are several.</exception>
    public string Single() => _names is [var only] ? only : throw Several(_names);

    public void Started(Orchestrator orchestrator) => _running[orchestrator.Name] = orchestrator;

    /// <summary>Of those that have started.</summary>
    public IEnumerable<(OrchestratorSetting Setting, MessageSender Sender)> Senders() =>
        _running.Values.Select(orchestrator => (orchestrator.Setting, orchestrator.Sender));

    /// <summary>The options of all that have started.</summary>
    public IEnumerable<OrchestratorOptions> RunningOptions() =>
        _running.Values.Select(orchestrator => orchestrator.Setting.Options);

    /// <summary>Null before it has started.</summary>
    public Orchestrator? Find(string name) => _running.GetValueOrDefault(name);

    /// <param name="name">Null for the only one.</param>
    /// <exception cref="InvalidOperationException">It has not started, or there are several.</exception>
    public Orchestrator Require(string? name) => name is not null
        ? Find(name) ?? throw Orchestrator.NotStarted(name)
        : _running.Values.ToArray() switch
        {
            [var only] => only,
            [] => throw new InvalidOperationException(
                "No orchestrator has started yet. Use it after the host has started."),
            _ => throw Several([.. _running.Keys.Order(StringComparer.Ordinal)]),
        };

    /// <exception cref="InvalidOperationException">The application has added its own actor system too late.</exception>
    public void RequireOneSystem()
    {
        if (services.Count(service => service.ServiceType == typeof(ActorSystem)) > 1)
        {
            throw new InvalidOperationException(
                "There are two actor systems: AddActorOrchestrator has added one, since AddAkka came later. Call "
                + "AddAkka before AddActorOrchestrator.");
        }
    }

    private static InvalidOperationException Several(ImmutableArray<string> names) => new(
        $"There are several orchestrators: {string.Join(", ", names)}. Name one: "
        + $"[FromKeyedServices(\"{names[0]}\")] IOrchestrator orchestrator.");
}
