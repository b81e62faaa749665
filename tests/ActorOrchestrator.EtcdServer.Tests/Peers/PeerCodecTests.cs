using System.Buffers;
using ActorOrchestrator.EtcdServer.Consensus;
using ActorOrchestrator.EtcdServer.Peering;
using ActorOrchestrator.EtcdServer.Peers;
using ActorOrchestrator.EtcdServer.Storage;
using ActorOrchestrator.Raft;

namespace ActorOrchestrator.EtcdServer.Tests.Peers;

/// <summary>
/// Goal: the bytes between members stay what other releases expect, and what the next release may add is understood.
/// Method: frames and greetings against their bytes, which change only together with the protocol's version.
/// </summary>
public sealed class PeerCodecTests
{
    private static readonly PeerFrame.Consensus Append = new(new Message(MessageKind.Append, 1, 2, 3)
    {
        LogTerm = 4,
        Index = 5,
        Commit = 6,
        Reject = true,
        RejectHint = 7,
        Context = 8,
        Entries = new Entry[] { new(9, 10, EntryKind.ConfChange, "x"u8.ToArray()) },
    });

    private static readonly string MessageBytes =
        $"01 01 {N(1)} {N(2)} {N(3)} {N(4)} {N(5)} {N(6)} 01 {N(7)} {N(8)} 01000000 {N(9)} {N(10)} 01 01000000 78";

    private static readonly (PeerFrame Frame, string Bytes)[] Known =
    [
        (Append with { Latest = new TermSpan(1, 2, 3, 4), Spans = [new TermSpan(5, 6, 7, 8)] },
            $"{MessageBytes} {N(1)} {N(2)} {N(3)} {N(4)} 01 {N(5)} {N(6)} {N(7)} {N(8)}"),
        (new PeerFrame.Call(1, new LeaseKeepAliveRequest { ID = 2 }), $"02 {N(1)} {N(0)} 02000000 0802"),
        (new PeerFrame.Answer(1, new MemberPromoteResponse(), null), $"03 {N(1)} {N(11)} 00000000"),
        (new PeerFrame.Answer(1, null, EtcdErrorTexts.NoLeader),
            $"04 {N(1)} {N(14)} 15000000 {Convert.ToHexString("etcdserver: no leader"u8)}"),
        (new PeerFrame.Answer(1, null, null), $"05 {N(1)} 00000000"),
        (new PeerFrame.SnapshotPart(1, 2, 3, "x"u8.ToArray()), $"06 {N(1)} {N(2)} {N(3)} 01000000 78"),
        (new PeerFrame.SnapshotReceipt(1, 2, TransferState.Installed), $"07 {N(1)} {N(2)} {N(1)} 00000000"),
        (new PeerFrame.Removed(), "08 00000000"),
        (new PeerFrame.Diverged(HasMajority: true), $"09 {N(1)} 00000000"),
        (new PeerFrame.Digest(1, 2, WantsAnswer: true), $"0A {N(1)} {N(2)} {N(1)} 00000000"),
    ];

    [Fact]
    public void Each_frame_has_its_bytes_and_is_read_from_them_also_with_more_behind() => Assert.All(Known, known =>
    {
        byte[] expected = Convert.FromHexString(known.Bytes.Replace(" ", "", StringComparison.Ordinal));

        Assert.Equal(expected, BytesOf(known.Frame));
        Assert.Equal(expected, BytesOf(PeerCodec.Read([.. expected, 1, 2, 3])!));
    });

    [Fact]
    public void A_frame_of_an_unknown_kind_is_skipped_and_a_cut_one_is_refused()
    {
        byte[] whole = BytesOf(Append);

        Assert.Null(PeerCodec.Read([200, 1, 2, 3]));
        Assert.All(Enumerable.Range(0, whole.Length), length =>
            Assert.Throws<InvalidDataException>(() => PeerCodec.Read(whole.AsSpan(0, length))));
    }

    [Theory]
    [InlineData(2, 7, 2, null)]
    [InlineData(3, 7, 2, "version 3")]
    [InlineData(1, 8, 2, "cluster 8")]
    [InlineData(1, 7, 3, "member 3")]
    public async Task A_greeting_of_the_next_version_is_taken_and_a_wrong_one_is_not(
        int version, ulong cluster, ulong member, string? objection)
    {
        using var wire = new MemoryStream(new Greeting(version, new MemberIdentity(cluster, member), []).ToBytes());
        Greeting greeting = await Greeting.ReadAsync(wire, CancellationToken.None);

        Exception? refusal = Xunit.Record.Exception(() => greeting.Demand(new MemberIdentity(7, 1), expected: 2));

        Assert.Equal(objection is null, refusal is null);
        Assert.Contains(objection ?? "", refusal?.Message ?? "", StringComparison.Ordinal);
    }

    private static string N(int small) => $"{small:X2}00000000000000";

    private static byte[] BytesOf(PeerFrame frame)
    {
        var output = new ArrayBufferWriter<byte>();
        PeerCodec.Write(frame, output);
        Assert.Equal(output.WrittenCount - PeerCodec.PrefixBytes, BitConverter.ToInt32(output.WrittenSpan));
        return output.WrittenSpan[PeerCodec.PrefixBytes..].ToArray();
    }
}
