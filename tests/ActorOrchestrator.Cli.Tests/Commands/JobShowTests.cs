namespace ActorOrchestrator.Cli.Tests.Commands;

/// <summary>
/// Goal: <c>ao job show</c> prints a failure as people read it, and a terminal obeys nothing in it.
/// Method: the keys of a failed job are written by hand, as a member would.
/// </summary>
public sealed class JobShowTests
{
    private const string Jobs = "/app/__ao__/jobs/";

    [Fact]
    public void A_failure_is_printed_with_its_stack_trace_its_inner_exception_and_its_attempts()
    {
        var ao = new AoOnModel();
        ao.Run("kv", "put", $"{Jobs}plan/spec/k/a", "{}\n1");
        ao.Run("kv", "put", $"{Jobs}report/k/a", """{"error":"Bad: no"}""");
        ao.Run("kv", "put", $"{Jobs}failure/k/a/1", """{"at":"2000-01-01T00:00:00Z","member":"n1","error":"Bad"}""");
        ao.Run("kv", "put", $"{Jobs}failure/k/a/exceptions", """
            {"error":"Bad: no","exceptions":[
              {"type":"Bad","message":"no\r\nway","stackTrace":"   at A()\r\n   at B()"},
              {"type":"Cause","message":"\u001b[2J","stackTrace":""}]}
            """);

        string shown = ao.Run("job", "show", "k", "a").Out;

        Assert.EndsWith(
            "\n\nBad: no\n  way\n   at A()\n   at B()\n\nInner exception: Cause: \\x1b[2J\n\n"
            + "Recent failed attempts:\n  0 s ago on n1: Bad\n",
            shown, StringComparison.Ordinal);
    }
}
