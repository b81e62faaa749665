using ActorOrchestrator.Reactors.Reactor;
using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Runtime;
using ActorOrchestrator.Testing;
using ActorOrchestrator.Tests.Hand;

namespace ActorOrchestrator.Tests.Reactors.Tree;

/// <summary>
/// Goal: a tree starts in order however fast etcd answers, also while its parent is still starting the others.
/// Method: a parent that is slower than all others: after each step that it takes, all that can happen happens.
/// </summary>
public sealed class TreeStartTests
{
    private readonly TreeStand _stand = new();
    private int _reactors;

    [Fact]
    public void The_reactor_ticks_though_etcd_has_answered_before_the_parent_is_done()
    {
        ReactorSpec reactor = _stand.Spec.Reactor with
        {
            NewReactor = () =>
            {
                _reactors++;
                return new(new Teller());
            },
        };
        var parent = new SlowParent(_stand);

        parent.Begin((_stand.Spec with { Reactor = reactor }).Make(parent));

        Assert.Equal(4, parent.Children);
        Assert.IsType<TreeProtocol.TreeReady>(Assert.Single(parent.Told));
        Assert.Equal(1, _reactors);
    }

    private sealed class SlowParent(TreeStand stand) : ICarrier, IPeer
    {
        private readonly Queue<(Child To, ILocalMessage Message, IPeer From)> _mail = new();
        private Loop _loop = null!;
        private bool _isHappening;

        public int Children { get; private set; }

        /// <summary>What the tree has told its own parent.</summary>
        public List<ILocalMessage> Told { get; } = [];

        public IPeer Self => this;

        public IPeer Parent => new Ear(Told);

        public void Begin(Loop loop)
        {
            _loop = loop;
            stand.Time.Inside(loop.Begin);
        }

        public void Tell(ILocalMessage message, IPeer from) => stand.Time.Inside(() => _loop.Handle(message, from));

        public IPeer Start(string name, LoopSpec spec)
        {
            Children++;
            var child = new Child(this);
            child.Loop = spec.Make(child);
            child.Loop.Begin();
            LetHappen();
            return child;
        }

        public void Remind(string name, TimeSpan after, ILocalMessage message) =>
            throw new InvalidOperationException($"{name}: a tree that starts well waits for nothing.");

        public void Forget(string name)
        {
            // There are no reminders.
        }

        public void Watch(IPeer peer) => throw new InvalidOperationException("It has children only.");

        public void Stop(IPeer child) => throw new InvalidOperationException("It ends nothing.");

        private void LetHappen()
        {
            if (_isHappening)
            {
                return;
            }

            _isHappening = true;
            do
            {
                while (_mail.TryDequeue(out (Child To, ILocalMessage Message, IPeer From) next))
                {
                    next.To.Loop.Handle(next.Message, next.From);
                }

                foreach (HandCall _ in stand.Etcd.Waiting.Where(call => call.Method == EtcdMethods.Range))
                {
                    stand.Etcd.Expect(EtcdMethods.Range).Answer(FeedStand.Page(10, more: false, "a"));
                }
            }
            while (_mail.Count > 0);
            _isHappening = false;
        }

        private sealed class Child(SlowParent parent) : ICarrier, IPeer
        {
            public Loop Loop { get; set; } = null!;

            public IPeer Self => this;

            public IPeer Parent => parent;

            public void Tell(ILocalMessage message, IPeer from)
            {
                parent._mail.Enqueue((this, message, from));
                parent.LetHappen();
            }

            public void Remind(string name, TimeSpan after, ILocalMessage message)
            {
                // The time stands still.
            }

            public void Forget(string name)
            {
                // The time stands still.
            }

            public IPeer Start(string name, LoopSpec spec) =>
                throw new InvalidOperationException("It has no children.");

            public void Watch(IPeer peer)
            {
                // All live.
            }

            public void Stop(IPeer child) => throw new InvalidOperationException("It has no children.");
        }

        private sealed class Ear(List<ILocalMessage> told) : IPeer
        {
            public void Tell(ILocalMessage message, IPeer from) => told.Add(message);
        }
    }
}
