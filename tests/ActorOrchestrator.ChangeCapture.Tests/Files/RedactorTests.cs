using ActorOrchestrator.ChangeCapture.Files;

namespace ActorOrchestrator.ChangeCapture.Tests.Files;

/// <summary>Goal: a value is hidden in each form in which servers and libraries quote it. Method: texts.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class RedactorTests
{
    [Theory]
    [InlineData("hunter2", "Access denied for user 'hunter2'@'h'", "Access denied for user '${env:A}'@'h'")]
    [InlineData("0123456789abcdefghij", "user '0123456789ab...'", "user '${env:A}...'")]
    [InlineData("Db1,Db2:3307", "db1:3306 and db2:3307", "${env:A}:3306 and ${env:A}")]
    [InlineData("https://Hooks.test/t0k3n", "hooks.test answers 404: no /t0k3n", "${env:A} answers 404: no /${env:A}")]
    [InlineData("Bearer abc123", "401: abc123 has expired", "401: ${env:A} has expired")]
    [InlineData("12345678", "0.188.97.78:3306 is away", "${env:A}:3306 is away")]
    [InlineData("bücher", "xn--bcher-kva is unknown", "${env:A} is unknown")]
    [InlineData("an", "The user an cannot log in", "The user ${env:A} cannot log in")]
    [InlineData("env", "user env", "user ${env:A}")]
    public void A_value_is_replaced_by_its_reference_once(string value, string text, string expected)
    {
        var redactor = new Redactor([KeyValuePair.Create("${env:A}", value)]);

        Assert.Equal(expected, redactor.Redact(text));
        Assert.Equal(expected, redactor.Redact(expected));
    }
}
