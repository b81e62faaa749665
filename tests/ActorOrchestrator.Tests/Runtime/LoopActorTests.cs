using ActorOrchestrator.Reactors.State;
using ActorOrchestrator.Reactors.Tree;
using ActorOrchestrator.Runtime;
using Akka.Actor;
using Akka.TestKit.Xunit2;

namespace ActorOrchestrator.Tests.Runtime;

/// <summary>
/// Goal: actors give loops what the simulation gives them: messages, reminders, children and the cause of their end.
/// Method: the product's actors with loops of the test, which do what a message tells them.
/// </summary>
public sealed class LoopActorTests() : TestKit(RealTime.TestKitSettings())
{
    [Fact]
    public async Task A_parent_learns_what_a_child_threw_and_all_children_end()
    {
        IActorRef parent = StartTree();
        parent.Tell(new Start("one"));
        IActorRef one = (await ExpectMsgAsync<Began>()).Who;
        parent.Tell(new Start("two"));
        IActorRef two = (await ExpectMsgAsync<Began>()).Who;

        one.Tell(new Throw("broken"));

        List<string> told = [];
        while (told.Count < 4)
        {
            told.Add((await ExpectMsgAsync<Said>()).Text);
        }

        Assert.Equal(["one ended", "one: broken", "two ended", "two: stopped"], told.Order(StringComparer.Ordinal));
        Assert.Equal("two", two.Path.Name);
    }

    [Fact]
    public async Task Where_children_do_not_depend_on_each_other_only_the_one_that_threw_ends()
    {
        IActorRef parent = StartTree(endTogether: false);
        parent.Tell(new Start("one"));
        IActorRef one = (await ExpectMsgAsync<Began>()).Who;
        parent.Tell(new Start("two"));
        IActorRef two = (await ExpectMsgAsync<Began>()).Who;

        one.Tell(new Throw("broken"));

        await ExpectMsgAsync(new Said("one ended"));
        await ExpectMsgAsync(new Said("one: broken"));
        two.Tell(new Said("still there"));
        await ExpectMsgAsync(new Said("still there"));
    }

    [Fact]
    public async Task A_child_that_is_stopped_has_no_cause_and_leaves_the_others_alone()
    {
        IActorRef parent = StartTree();
        parent.Tell(new Start("one"));
        await ExpectMsgAsync<Began>();
        parent.Tell(new Start("two"));
        IActorRef two = (await ExpectMsgAsync<Began>()).Who;

        parent.Tell(new StopChild("one"));

        await ExpectMsgAsync(new Said("one ended"));
        await ExpectMsgAsync(new Said("one: stopped"));
        two.Tell(new Said("still there"));
        await ExpectMsgAsync(new Said("still there"));
    }

    [Fact]
    public async Task What_the_beginning_throws_is_told_as_well()
    {
        StartTree().Tell(new Start("broken from the start"));

        await ExpectMsgAsync(new Said("broken from the start ended"));
        await ExpectMsgAsync(new Said("broken from the start: no begin"));
    }

    [Fact]
    public async Task A_reminder_comes_once_the_later_one_counts_and_a_forgotten_one_does_not_come()
    {
        IActorRef tree = StartTree();

        tree.Tell(new Remind("a", TimeSpan.FromHours(1), "never"));
        tree.Tell(new Remind("a", TimeSpan.FromMilliseconds(20), "replaced"));
        tree.Tell(new Remind("b", TimeSpan.FromMilliseconds(10), "forgotten"));
        tree.Tell(new Forget("b"));
        tree.Tell(new Remind("c", TimeSpan.FromSeconds(-1), "late already"));

        await ExpectMsgAsync(new Said("late already"));
        await ExpectMsgAsync(new Said("replaced"));
        tree.Tell(new Remind("d", TimeSpan.FromMilliseconds(30), "last"));
        await ExpectMsgAsync(new Said("last"));
    }

    [Fact]
    public async Task Who_is_watched_is_no_child_and_its_end_is_told()
    {
        IActorRef tree = StartTree();
        IActorRef stranger = CreateTestProbe("stranger").Ref;
        tree.Tell(new WatchHim(new ActorPeer(stranger)));
        await ExpectMsgAsync(new Said("watching"));

        Sys.Stop(stranger);

        await ExpectMsgAsync(new Said("stranger: stopped"));
    }

    [Fact]
    public async Task What_no_loop_knows_is_unhandled()
    {
        Sys.EventStream.Subscribe(TestActor, typeof(Akka.Event.UnhandledMessage));

        StartTree().Tell(17);

        Assert.Equal(17, (await ExpectMsgAsync<Akka.Event.UnhandledMessage>()).Message);
    }

    private IActorRef StartTree(bool endTogether = true) =>
        Sys.ActorOf(TreeActor.Props(new Obeying(new ActorPeer(TestActor), endTogether)), "tree");

    private sealed record Start(string Name) : ILocalMessage;

    private sealed record StopChild(string Name) : ILocalMessage;

    private sealed record Throw(string What) : ILocalMessage;

    private sealed record Remind(string Name, TimeSpan After, string Text) : ILocalMessage;

    private sealed record Forget(string Name) : ILocalMessage;

    private sealed record WatchHim(IPeer Whom) : ILocalMessage;

    private sealed record Said(string Text) : ILocalMessage;

    private sealed record Began(IActorRef Who) : ILocalMessage;

    /// <summary>A parent that does what it is told, and tells the test what it learns.</summary>
    private sealed record Obeying(IPeer Test, bool EndTogether) : TreeSpec(null!, null!, null!, null!, default!)
    {
        public override Loop Make(ICarrier carrier) => new ObeyingLoop(carrier, Test, EndTogether);
    }

    private sealed record Child(IPeer Test, string Name) : StateSpec(null!, null!, null!, null!, default!)
    {
        public override Loop Make(ICarrier carrier) => new ChildLoop(carrier, Test, Name);
    }

    private sealed class ObeyingLoop(ICarrier carrier, IPeer test, bool endTogether) : Loop
    {
        private readonly Dictionary<string, IPeer> _children = [];

        public override bool ChildrenEndTogether => endTogether;

        public override bool Handle(object message, IPeer sender)
        {
            switch (message)
            {
                case Start start:
                    string name = start.Name.Replace(' ', '-');
                    _children[name] = carrier.Start(name, new Child(test, start.Name));
                    return true;
                case StopChild stop:
                    carrier.Stop(_children[stop.Name]);
                    return true;
                case Remind remind:
                    carrier.Remind(remind.Name, remind.After, new Said(remind.Text));
                    return true;
                case Forget forget:
                    carrier.Forget(forget.Name);
                    return true;
                case WatchHim watch:
                    carrier.Watch(watch.Whom);
                    return Tell("watching");
                case ChildEnded ended:
                    string who = ended.Child.ToString()!.Split('/')[^1].Replace('-', ' ');
                    return Tell($"{who}: {ended.Cause?.Message ?? "stopped"}");
                case Said said:
                    return Tell(said.Text);
                default:
                    return false;
            }
        }

        private bool Tell(string text)
        {
            test.Tell(new Said(text), carrier.Self);
            return true;
        }
    }

    private sealed class ChildLoop(ICarrier carrier, IPeer test, string name) : Loop
    {
        public override void Begin()
        {
            if (name.StartsWith("broken", StringComparison.Ordinal))
            {
                throw new InvalidOperationException("no begin");
            }

            test.Tell(new Began(((ActorPeer)carrier.Self).Actor), carrier.Self);
        }

        public override bool Handle(object message, IPeer sender)
        {
            switch (message)
            {
                case Throw fault:
                    throw new InvalidOperationException(fault.What);
                case Said said:
                    test.Tell(said, carrier.Self);
                    return true;
                default:
                    return false;
            }
        }

        public override void End() => test.Tell(new Said($"{name} ended"), carrier.Self);
    }
}
