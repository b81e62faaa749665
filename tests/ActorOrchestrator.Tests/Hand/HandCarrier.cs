using System.Runtime.ExceptionServices;
using ActorOrchestrator.Runtime;
using ActorOrchestrator.Testing.Virtual;

namespace ActorOrchestrator.Tests.Hand;

/// <summary>Carries one loop. What it tells and starts waits for the test; its reminders come when the time
/// moves.</summary>
internal sealed class HandCarrier(VirtualTime time) : ICarrier, IPeer
{
    private readonly Queue<(ILocalMessage Message, IPeer From)> _mailbox = new();
    private readonly Dictionary<string, ITimer> _reminders = new(StringComparer.Ordinal);
    private readonly List<(ILocalMessage Message, IPeer From)> _heldBack = [];
    private Loop? _loop;
    private bool _isHandling;
    private Exception? _fault;

    public IPeer Self => this;

    IPeer ICarrier.Parent => Parent;

    public HandPeer Parent { get; } = new("parent");

    /// <summary>Who was started, in that order.</summary>
    public List<(string Name, LoopSpec Spec, HandPeer Peer)> Children { get; } = [];

    public List<IPeer> Stopped { get; } = [];

    /// <summary>Whom the loop wants to outlive.</summary>
    public List<IPeer> Watched { get; } = [];

    /// <summary>The reminders that are under way.</summary>
    public IReadOnlyCollection<string> Reminders => _reminders.Keys;

    public void Carry(Loop loop)
    {
        _loop = loop;
        time.Inside(loop.Begin);
        Run();
    }

    /// <summary>Which messages wait until they are let through, so that others overtake them; null for none.</summary>
    public Func<object, bool>? HoldsBack { get; set; }

    public void LetThrough()
    {
        HoldsBack = null;
        foreach ((ILocalMessage message, IPeer from) in _heldBack.ToArray())
        {
            Tell(message, from);
        }

        _heldBack.Clear();
    }

    /// <summary>Tells the loop something, and lets it handle it.</summary>
    public void Tell(ILocalMessage message, IPeer from)
    {
        if (HoldsBack?.Invoke(message) is true)
        {
            _heldBack.Add((message, from));
            return;
        }

        _mailbox.Enqueue((message, from));
        Run();
    }

    public void Tell(ILocalMessage message) => Tell(message, Parent);

    public void Remind(string name, TimeSpan after, ILocalMessage message)
    {
        Forget(name);
        _reminders[name] = time.After(after > TimeSpan.Zero ? after : TimeSpan.Zero, () =>
        {
            _reminders.Remove(name);
            Tell(message, this);
        });
    }

    public void Forget(string name)
    {
        if (_reminders.Remove(name, out ITimer? reminder))
        {
            reminder.Dispose();
        }
    }

    public IPeer Start(string name, LoopSpec spec)
    {
        var child = new HandPeer(name);
        Children.Add((name, spec, child));
        return child;
    }

    public void Watch(IPeer peer) => Watched.Add(peer);

    public void Stop(IPeer child) => Stopped.Add(child);

    /// <summary>Throws what the loop has thrown while a client told it something: the client's task swallows
    /// it.</summary>
    public void ThrowIfFaulted()
    {
        if (_fault is { } fault)
        {
            ExceptionDispatchInfo.Throw(fault);
        }
    }

    private void Run()
    {
        if (_isHandling || _loop is not { } loop)
        {
            return;
        }

        _isHandling = true;
        try
        {
            while (_mailbox.TryDequeue(out (ILocalMessage Message, IPeer From) next))
            {
                time.Inside(() => Assert.True(
                    loop.Handle(next.Message, next.From), $"Unknown: {next.Message}"));
            }
        }
        catch (Exception fault)
        {
            _fault ??= fault;
            throw;
        }
        finally
        {
            _isHandling = false;
        }
    }
}
