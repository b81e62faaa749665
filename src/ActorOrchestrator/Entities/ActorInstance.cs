using ActorOrchestrator.Activations.Actors;
using ActorOrchestrator.Context;
using ActorOrchestrator.Context.Options;
using ActorOrchestrator.Keys;
using ActorOrchestrator.Runtime;
using Akka.Actor;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Entities;

/// <summary>The actor of an active entity, and its scope of the container. Thread-safe.</summary>
internal sealed class ActorInstance<TState> : IEntityInstance
{
    private readonly Lock _lock = new();
    private readonly EntityBehavior<TState> _behavior;
    private readonly AsyncServiceScope? _scope;
    private readonly ActorGuest _guest;
    private TurnRequest? _request;
    private Exception? _end;
    private int _turns;

    public ActorInstance(Type actor, EntityBehavior<TState> behavior)
    {
        _behavior = behavior;
        var system = (ActorSystem?)behavior.Setting.ActorSystem
            ?? throw new NotSupportedException("Entities are actors, so test them with TestHosts.");
        _scope = behavior.Setting.Services?.GetService<IServiceScopeFactory>()?.CreateAsyncScope();
        var producer = new ActorProducer(actor, _scope?.ServiceProvider ?? ActorProducer.NoServices, job: null);
        var spec = new ReactorActorSpec(Props.CreateBy(producer, behavior).WithDeploy(Deploy.Local));
        var owner = new ActorReply(GuestSystem.Of(system), ended => OnEnded(((ChildEnded)ended).Cause));
        _guest = ActorGuest.Start(system, behavior.Kind, spec, owner);
        _guest.WhenEnded(() => _ = DisposeScopeAsync());
    }

    public Task<TurnResult> HandleAsync(Turn turn) => DeliverAsync(new TurnRequest(turn));

    /// <returns>Fails with what the constructor has thrown.</returns>
    public Task StartedAsync() => DeliverAsync(new TurnRequest(turn: null));

    public void Stop() => _guest.StopAfterHandler();

    private Task<TurnResult> DeliverAsync(TurnRequest request)
    {
        lock (_lock)
        {
            _request = request;
            _turns++;
        }

        if (!SettleIfEnded())
        {
            _guest.Deliver(request);
        }

        return ForgetAfterAsync(request);
    }

    // An idle entity would otherwise keep its last command, and the state before it.
    private async Task<TurnResult> ForgetAfterAsync(TurnRequest request)
    {
        TurnResult result = await request.Done.Task.ConfigureAwait(false);
        lock (_lock)
        {
            _request = null;
        }

        return result;
    }

    private void OnEnded(Exception? cause)
    {
        if (cause is not null)
        {
            Report(cause);
        }

        lock (_lock)
        {
            _end = cause ?? new InvalidOperationException("The entity's actor has stopped before its handler ended.");
        }

        SettleIfEnded();
    }

    private bool SettleIfEnded()
    {
        lock (_lock)
        {
            if (_end is null)
            {
                return false;
            }

            // An actor that never gets to its first turn would otherwise be started again without a pause.
            if (_turns > 1 && _request is { HasBegun: false })
            {
                _request.Done.TrySetResult(TurnResult.NeedsNewInstance);
            }
            else
            {
                _request?.Done.TrySetException(_end);
            }

            return true;
        }
    }

    private async Task DisposeScopeAsync()
    {
        try
        {
            if (_scope is { } scope)
            {
                await scope.DisposeAsync().ConfigureAwait(false);
            }
        }
        catch (Exception fault)
        {
            Report(fault);
        }
    }

    private void Report(Exception fault)
    {
        OrchestratorSetting setting = _behavior.Setting;
        if (!_behavior.IsOnlyChecked && setting.FailureLines.MayLog(_behavior.Kind, "AO-JOB-0311", fault))
        {
            setting.Telemetry.Jobs.Failed("AO-JOB-0311", JobAddress.Of(_behavior.Kind, _behavior.Id), fault);
        }
    }
}

/// <summary>Asks the actor of an entity to run a turn.</summary>
/// <param name="turn">Null to learn only that the actor has started.</param>
internal sealed class TurnRequest(Turn? turn) : ILocalMessage
{
    public Turn? Turn => turn;

    public TaskCompletionSource<TurnResult> Done { get; } = new();

    public bool HasBegun { get; private set; }

    public async Task RunAsync(Func<Turn, Task<TurnResult>> handle)
    {
        HasBegun = true;
        try
        {
            Done.TrySetResult(turn is null ? TurnResult.Handled : await handle(turn).ConfigureAwait(false));
        }
        catch (Exception fault)
        {
            Done.TrySetException(fault);
        }
    }
}
