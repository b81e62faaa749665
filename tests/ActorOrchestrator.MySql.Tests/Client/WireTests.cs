using ActorOrchestrator.MySql.Connecting;
using ActorOrchestrator.MySql.Wire;

namespace ActorOrchestrator.MySql.Tests.Client;

/// <summary>Goal: options, packets and logins keep their bounds and secrets. Method: streams in memory.</summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class WireTests
{
    private static readonly BinlogOptions Options = new() { Host = "localhost", User = "u", Password = "secret" };
    private static readonly byte[] Greeting = [10, .. "8.4\0"u8, .. new byte[44], .. "mysql_native_password\0"u8];

    [Fact]
    public async Task All_errors_of_the_options_come_at_once_without_secrets()
    {
        BinlogOptions options =
            Options with { Host = "", Port = 0, HeartbeatPeriod = default, Tls = new() { KeyPem = "secret" } };

        BinlogException error = await Assert.ThrowsAsync<BinlogException>(() => BinlogClient.ConnectAsync(options));

        Assert.Matches("^AO-MYS-4500  Host .* Port .* ServerId .* HeartbeatPeriod .* Tls ", error.Message);
        Assert.DoesNotContain("secret", $"{error} {options} {options.Tls}", StringComparison.Ordinal);
    }

    [Fact]
    public void The_text_of_a_server_cannot_control_a_terminal() => Assert.EndsWith(
        "(1): a [2J b", ServerErrors.Of([0xff, 1, 0, .. "#HY000a\e[2J\nb"u8]).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData(0xfffffe, 1)]
    [InlineData(0xffffff, 2)]
    [InlineData(0x1000000, 2)]
    public async Task A_payload_at_the_size_of_a_packet_continues_in_the_next(int size, int packets)
    {
        byte[] payload = new byte[size];
        payload[^1] = 0xff;
        var stream = new MemoryStream();
        await Channel(stream).WriteAsync(payload, default);
        stream.Position = 0;

        byte[] read = await Channel(stream).ReadAsync(size, default);

        Assert.True(read.AsSpan().SequenceEqual(payload));
        Assert.Equal(size + (4 * packets), stream.Position);
    }

    [Theory]
    [InlineData("FFFFFF00", BinlogErrorKind.TooLarge)]
    [InlineData("00000000", BinlogErrorKind.Corrupt)]
    [InlineData("010000000A", BinlogErrorKind.Corrupt)]
    [InlineData("050000000A", BinlogErrorKind.ConnectionLost)]
    [InlineData("03000000FF1004", BinlogErrorKind.ConnectionLost)]
    public async Task A_broken_greeting_has_a_kind(string hex, BinlogErrorKind kind) =>
        Assert.Equal(kind, (await LoginAsync(Convert.FromHexString(hex))).Kind);

    [Fact]
    public async Task A_clear_password_is_never_sent_without_tls() => Assert.Equal(
        BinlogErrorKind.LoginUnsupported,
        (await LoginAsync(Answers([Greeting, [0xfe, .. "mysql_clear_password\0"u8]]))).Kind);

    [Fact]
    public async Task A_login_has_a_limit_of_rounds()
    {
        byte[] again = [0xfe, .. "mysql_native_password\0"u8, .. new byte[20]];

        BinlogException error = await LoginAsync(Answers([Greeting, .. Enumerable.Repeat(again, 20)]));

        Assert.Contains("the login does not end", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Ed25519_signs_the_second_example_of_rfc_8032() => Assert.Equal(
        "92a009a9f0d4cab8720e820b5f642540a2b27b5416503f8fb3762223ebdb69da"
            + "085ac1e43e15996e458f3613d0f11d8c387b2eaeb4302aeeb00d291612bb0c00",
        Convert.ToHexStringLower(Ed25519.Sign(
            Convert.FromHexString("4ccd089b28ff96da9db6c346ec114e0f5b8a319f35aba624da8cf6ed4fb8a6fb"), [0x72])));

    private static PacketChannel Channel(Stream stream) => new(stream, BinlogDefaults.ClockOf(Options));

    private static byte[] Answers(byte[][] payloads) =>
        [.. payloads.SelectMany((payload, at) => (byte[])[(byte)payload.Length, 0, 0, (byte)(2 * at), .. payload])];

    private static async Task<BinlogException> LoginAsync(byte[] answers)
    {
        var stream = new MemoryStream();
        await stream.WriteAsync(answers);
        stream.Position = 0;
        BinlogException error =
            await Assert.ThrowsAsync<BinlogException>(() => new Login(Channel(stream), Options).RunAsync(default));
        Assert.Equal(-1, stream.ToArray().AsSpan().IndexOf("secret"u8));
        return error;
    }
}
