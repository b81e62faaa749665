namespace ActorOrchestrator.Cli.Tests;

/// <summary>
/// Goal: without <c>--root</c>, ao finds the applications that use an etcd.
/// Method: keys of jobs are written by hand among many others.
/// </summary>
public sealed class RootFinderTests
{
    private const string Job = "__ao__/jobs/plan/spec/tenants/acme";

    private readonly AoOnModel _ao = new();

    [Theory]
    [InlineData("/shop/", "/a/")]
    [InlineData("/shop/", "/a")]
    [InlineData("/shop/", "/shop/0")]
    [InlineData("/shop/", "/shop/0/")]
    [InlineData("/company/shop/", "/company/a/")]
    [InlineData("/shop/", "/a/__ao__/member/")]
    public void The_only_root_with_jobs_is_used_also_behind_many_other_keys(string root, string others)
    {
        foreach (int[] some in Enumerable.Range(0, 2_500).Chunk(100))
        {
            _ao.Input = $"\n{string.Concat(some.Select(number => $"put {others}{number} 1\n"))}";
            Assert.Equal(ExitCodes.Done, _ao.Run("kv", "txn", "--yes").Exit);
        }

        Put(root);

        AoOnModel.Result list = _ao.Run("job", "list");
        Assert.Contains("tenants  acme", list.Out, StringComparison.Ordinal);
        Assert.Contains($"Using --root {root}", list.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("job list", "/mail/, /shop/.")]
    [InlineData("job pause tenants acme --yes", "/mail/, /shop/.")]
    [InlineData("job list --root /shopp/", "/mail/, /shop/.")]
    [InlineData("status", "/mail/, /shop/.")]
    public void Several_roots_are_listed_and_none_is_chosen(string command, string roots)
    {
        _ao.Width = 200;
        Put("/shop/");
        Put("/mail/");
        Put("/not//valid/");
        long revision = _ao.Etcd.Revision;

        AoOnModel.Result answer = _ao.Run(command.Split(' '));

        Assert.Contains($"with --root: {roots}", answer.Error, StringComparison.Ordinal);
        Assert.NotEqual(ExitCodes.Done, answer.Exit);
        Assert.Equal(revision, _ao.Etcd.Revision);
    }

    [Fact]
    public void A_root_that_was_given_is_never_replaced()
    {
        Put("/shop/");

        AoOnModel.Result answer = _ao.Run("job", "delete", "tenants", "acme", "--yes", "--root", "/dm/default/");

        Assert.Equal(ExitCodes.Failed, answer.Exit);
    }

    [Fact]
    public void The_status_of_the_default_root_names_the_roots_that_it_leaves_out()
    {
        Put("/shop/");
        _ao.Run("kv", "put", "/dm/default/__ao__/member/n1", """{"id":"n1","address":"","version":"1"}""");

        Assert.Contains("show one with --root: /shop/.", _ao.Run("status").Error, StringComparison.Ordinal);
        Assert.DoesNotContain("/shop/", _ao.Run("status", "--root", "/dm/default/").Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/dm/default/task/orders")]
    [InlineData("/cdc/default/feed/orders")]
    public void A_default_cluster_without_members_is_not_replaced_by_another_root(string key)
    {
        Put("/shop/");
        _ao.Run("kv", "put", key, "{}");

        Assert.DoesNotContain("Using --root", _ao.Run("status").Error, StringComparison.Ordinal);
    }

    private void Put(string root) => _ao.Run("kv", "put", root + Job, "{}\n{}");
}
