using ActorOrchestrator.Tests.Hand;
using static ActorOrchestrator.OrchestratorProtocol;

namespace ActorOrchestrator.Tests.Hosting.Root;

/// <summary>
/// Goal: a command reaches the tree of its reactor or is refused with a code.
/// Method: the root in virtual time; the test plays its children and its user.
/// </summary>
public sealed class CommandRouterTests
{
    [Fact]
    public void A_command_reaches_only_the_tree_that_it_names()
    {
        var root = new RootStand(ReactorScope.Member, ReactorScope.Member);
        root.Register();

        root.Tell(new TickNow("b"));

        root.Tree("b").Expect<TickNow>();
        root.Tree("a").ExpectNothing();
    }

    [Fact]
    public void With_several_reactors_a_command_needs_a_name()
    {
        var root = new RootStand(ReactorScope.Member, ReactorScope.Member);

        Assert.Equal("AO-ORC-0104", root.Ask<Refused>(new TickNow()).Code);
    }

    [Fact]
    public void A_submission_without_a_name_is_routed_by_its_keys()
    {
        var root = new RootStand(ReactorScope.Member, ReactorScope.Owner);
        root.Lead();

        root.Tell(new Submit([StateStand.Group("g")]));

        root.Tree("b").Expect<Submit>();
    }

    [Fact]
    public void A_resigning_leader_refuses_input()
    {
        var root = new RootStand(ReactorScope.Owner);
        root.Lead();

        root.Tell(new Resign("test"));

        Assert.Equal("AO-ORC-0101", root.Ask<Refused>(new SendInput(1)).Code);
    }

    [Fact]
    public void Without_a_tree_the_refusal_depends_on_the_scope()
    {
        var root = new RootStand(ReactorScope.Owner, ReactorScope.Member);

        Assert.Equal("AO-ORC-0101", root.Ask<Refused>(new TickNow("a")).Code);
        Assert.Equal("AO-ORC-0106", root.Ask<Refused>(new TickNow("b")).Code);
    }

    [Fact]
    public void Explain_is_answered_without_a_tree()
    {
        var root = new RootStand(ReactorScope.Owner);

        Assert.Equal(WaitReason.Fenced, root.Ask<Explanation>(new Explain()).Reason);
    }
}
