using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.RegularExpressions;
using ActorOrchestrator.Keys.Json;
using ActorOrchestrator.Testing.Clusters;
using ActorOrchestrator.Testing.Model.Faults;
using ActorOrchestrator.Tests.Hand;
using ActorOrchestrator.Tests.Reactors.Commands;

namespace ActorOrchestrator.Tests.Keys.Json;

/// <summary>
/// Goal: two versions of a program share JSON values: neither loses the other's members, or reads what it cannot use.
/// Method: stored text, with single quotes for double ones; each case by reflection and by a generated contract.
/// </summary>
public sealed partial class JsonVersionTests
{
    private static readonly ICodec<Job>[] Codecs = [Codec.Json<Job>(), Codec.Json(Generated.Default.Job)];

    [GeneratedRegex(@",'@\w+':\[[^]]*]")]
    private static partial Regex Lists { get; }

    [Theory]
    [InlineData("{'tenant':'t','paused':true,'runs':1}", "{'tenant':'t','paused':true,'runs':2}")]
    [InlineData("{'x':[1,{}],'Tenant':'t','RUNS':1}", "{'x':[1,{}],'tenant':'t','runs':2}")]
    [InlineData(
        "{'tenant':'t','runs':1,'first':{'name':'a','x':1},'named':{'k':{'name':'b','y':null}}}",
        "{'tenant':'t','runs':2,'first':{'name':'a','x':1},'named':{'k':{'name':'b','y':null}}}")]
    [InlineData(
        "{'tenant':'t','runs':1,'shape':{'$type':'ring','size':1,'x':1}}",
        "{'tenant':'t','runs':2,'shape':{'$type':'ring','size':1,'x':1}}")]
    public void Unknown_members_outlast_a_change(string stored, string expected) =>
        AssertChange(stored, job => job with { Runs = 2 }, expected);

    [Fact]
    public void An_unchanged_value_keeps_its_bytes()
    {
        const string Stored = "{ 'runs': 1, 'x': 1, 'tenant': 't' }";
        AssertChange(Stored, job => job, Stored);
    }

    [Fact]
    public void What_was_removed_does_not_come_back() => AssertChange(
        "{'tenant':'t','runs':1,'Note':'n','first':{'name':'a','x':1},'named':{'k':{'name':'b'}},'y':1}",
        job => job with { Runs = 0, Note = null, First = null, Named = [] },
        "{'tenant':'t','runs':0,'named':{},'y':1}");

    [Fact]
    public void An_object_of_another_type_inherits_nothing() => AssertChange(
        "{'tenant':'t','runs':1,'shape':{'$type':'ring','size':1,'x':1}}",
        job => job with { Shape = new Dot() },
        "{'tenant':'t','runs':1,'shape':{'$type':'dot'}}");

    [Theory]
    [InlineData("b a", "{'name':'b','x':2},{'name':'a','x':1}")]
    [InlineData("b", "{'name':'b','x':2}")]
    [InlineData("c a b", "{'name':'c'},{'name':'a','x':1},{'name':'b','x':2}")]
    public void Unknown_members_in_a_list_stay_with_their_element(string names, string expected) => AssertChange(
        "{'tenant':'t','runs':1,'parts':[{'name':'a','x':1},{'name':'b','x':2}]}",
        job => job with { Parts = [.. names.Split(' ').Select(name => new Part(name))] },
        $"{{'tenant':'t','runs':1,'parts':[{expected}]}}");

    [Theory]
    [InlineData("[{'n':2,'id':8},{'n':2,'id':7}]", "[{'n':2,'id':8,'x':2},{'n':2,'id':7,'x':1}]")]
    [InlineData("[{'n':2,'id':8},{'n':1,'id':9}]", "[{'n':2,'id':8,'x':2},{'n':1,'id':9}]")]
    public void A_changed_element_is_known_by_its_id_and_never_by_its_place(string written, string expected) =>
        Assert.Equal(expected, Merge<Numbered[]>("[{'n':1,'id':7,'x':1},{'n':1,'id':8,'x':2}]", written));

    [Theory]
    [InlineData("[{'sku':'z','n':1},{'sku':'b','n':1}]")]
    [InlineData("[{'sku':'b','n':1},{'sku':'a','n':3}]")]
    [InlineData("[{'sku':'a','n':1},{'sku':'b','n':1},{'sku':'a','n':1}]")]
    public void An_element_without_an_id_that_may_have_been_changed_replaced_or_copied_is_refused(string written) =>
        Assert.Throws<UnknownMemberException>(
            () => Merge<Line[]>("[{'sku':'a','n':1,'x':1},{'sku':'b','n':1,'x':2}]", written));

    [Fact]
    public void Unknown_members_follow_an_object_that_moves_and_a_swap_is_refused()
    {
        const string Stored = "{'a':[{'sku':'a','n':1,'x':1}],'b':[]}";

        Assert.Equal(
            "{'a':[],'b':[{'sku':'a','n':1,'x':1}]}",
            Merge<Dictionary<string, Line[]>>(Stored, "{'a':[],'b':[{'sku':'a','n':1}]}"));
        Assert.Throws<UnknownMemberException>(
            () => Merge<Dictionary<string, Line[]>>(Stored, "{'a':[],'b':[{'sku':'a','n':2}]}"));
        Assert.Throws<UnknownMemberException>(() => Merge<Dictionary<string, Part>>(
            "{'a':{'name':'1','x':1},'b':{'name':'2'}}", "{'a':{'name':'2'},'b':{'name':'1'}}"));
    }

    [Fact]
    public void An_element_that_may_have_got_its_first_id_is_refused() =>
        Assert.Throws<UnknownMemberException>(() => Merge<Numbered[]>("[{'n':1,'id':0,'x':1}]", "[{'n':1,'id':7}]"));

    [Fact]
    public void An_object_of_an_unknown_type_that_is_read_as_its_base_keeps_its_type() => Assert.Equal(
        "{'$type':'refund','n':2,'amount':5}", Merge<Booking>("{'$type':'refund','n':1,'amount':5}", "{'n':2}"));

    [Fact]
    public void A_missing_array_and_a_value_with_no_known_member_are_malformed()
    {
        Assert.StartsWith("$ lacks tags.", Fault<Tagged>("{'name':'a'}"), StringComparison.Ordinal);
        Assert.StartsWith("$ lacks every and has", Fault<Schedule>("{'evry':'01:00:00'}"), StringComparison.Ordinal);

        static string Fault<T>(string json) =>
            Assert.Throws<FormatException>(() => Codec.Json<T>().Read(Bytes(json))).Message;
    }

    [Fact]
    public void Options_need_no_resolver() =>
        Assert.Equal(new Part("a"), Codec.Json<Part>(new JsonSerializerOptions()).Read(Bytes("{'Name':'a'}")));

    [Theory]
    [InlineData("{'tennant':'t'}", "$ lacks tenant")]
    [InlineData("{'runs':1}", "$ lacks tenant")]
    [InlineData("{'tenant':'t','runs':1,'first':{}}", "$.first lacks name")]
    [InlineData("{'tenant':'t','runs':1,'parts':[{'name':'a'},{}]}", "$.parts[1] lacks name")]
    [InlineData("{'tenant':'t','runs':1,'named':{'k':{}}}", "$.named.k lacks name")]
    public void A_value_without_a_member_that_cannot_be_null_is_malformed(string stored, string why) => Assert.All(
        Codecs,
        codec => Assert.StartsWith(
            why, Assert.Throws<FormatException>(() => codec.Read(Bytes(stored))).Message, StringComparison.Ordinal));

    [Fact]
    public void What_an_earlier_version_has_written_still_reads()
    {
        var omitting = new JsonSerializerOptions(JsonSerializerOptions.Web)
        {
            DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        };

        Assert.All(Codecs, codec => Assert.Equal(new Job("t", 0), codec.Read(Bytes("{'tenant':'t','runs':0}"))));
        Assert.All(Codecs, codec => Assert.Equal(new Job(null!, 1), codec.Read(Bytes("{'tenant':null,'runs':1}"))));
        Assert.Equal(new Job(null!, 1), Codec.Json<Job>(omitting).Read(Bytes("{'runs':1}")));
        Assert.Throws<FormatException>(() => Codec.Json<Job>(omitting).Read(Bytes("{'tennant':'t'}")));
        Assert.All(
            new[] { Codec.Json<Grown>(), Codec.Json(Generated.Default.Grown) },
            codec => Assert.Equal(new Grown("a", null, null!), codec.Read(Bytes("{'name':'a'}"))));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_update_keeps_unknown_members_and_a_put_replaces_them(bool onLeader)
    {
        SingleKey<Job> key = KeySchema.Under(App.Prefix).Single("job", Codecs[0]);
        await using TestCluster cluster = await TestCluster.StartAsync(
            members: 2, configure: o => o.AddReactor<Hosting.Teller>(App.Prefix));
        cluster.Etcd.Foreign(new ForeignWrite($"{key.Key}", Listed("{'tenant':'t','paused':true,'runs':1}")));
        await cluster.AdvanceAsync(TimeSpan.FromSeconds(3));
        var member = new MemberAsked(cluster.Members.First(one => one.IsLeader == onLeader));

        Assert.False(await ChangesAsync(member.UpdateAsync(key, old => Patch.Set(old.OrElse(null!)))));
        Assert.True(await ChangesAsync(member.UpdateAsync(key, old => Patch.Set(old.OrElse(null!) with { Runs = 2 }))));
        Assert.Equal("{'tenant':'t','paused':true,'runs':2}", Unlisted(cluster.Find(key.Key)!.Value.Span));
        Assert.True(await ChangesAsync(member.PutAsync(key, new Job("t", 2))));
        Assert.Equal("{'tenant':'t','runs':2}", Unlisted(cluster.Find(key.Key)!.Value.Span));

        async Task<bool> ChangesAsync(ValueTask<WriteResult> asked)
        {
            Task<WriteResult> write = asked.AsTask();
            await cluster.RunUntilAsync(() => write.IsCompleted);
            return Assert.IsType<WriteResult.Done>(await write).HasChanged;
        }
    }

    private static byte[] Bytes(string json) => Encoding.UTF8.GetBytes(json.Replace('\'', '"'));

    private static string Merge<T>(string stored, string written) =>
        Unlisted(Codec.Json<T>().KeepUnknown(Bytes(stored), Bytes(written)));

    /// <summary>Adds the list of the members that a <see cref="Job"/> may leave out, as its writer does.</summary>
    private static string Listed(string job) =>
        $"{job[..^1]},'@defaults':['note','first','named','parts','shape']}}".Replace('\'', '"');

    private static string Unlisted(ReadOnlySpan<byte> json) =>
        Lists.Replace(Encoding.UTF8.GetString(json).Replace('"', '\''), "");

    private static void AssertChange(string stored, Func<Job, Job> change, string expected) =>
        Assert.All(Codecs, codec =>
        {
            SingleKey<Job> key = KeySchema.Under(App.Prefix).Single("job", codec);
            var tester = new Testing.ReactorTester(
                new Changing(PatchGroup.Named("job").Mutate(key, old => Patch.Set(change(old.OrElse(null!))))),
                App.Prefix);
            tester.Put(key.Key, Google.Protobuf.ByteString.CopyFromUtf8(Listed(stored)));

            tester.Tick();

            Assert.Equal(expected, Unlisted(tester.Snapshot.Find(key.Key)!.Value.Span));
        });

    internal sealed record Job(string Tenant, int Runs)
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Note { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Part? First { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Dictionary<string, Part>? Named { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public ImmutableArray<Part> Parts { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Shape? Shape { get; init; }
    }

    internal sealed record Part(string Name);

    internal sealed record Line(string Sku, int N);

    internal sealed record Numbered(int N, long Id);

    internal sealed record Tagged(string Name, ImmutableArray<string> Tags);

    internal sealed record Schedule(TimeSpan Every, int Times);

    [JsonPolymorphic(IgnoreUnrecognizedTypeDiscriminators = true)]
    [JsonDerivedType(typeof(Sale), "sale")]
    internal record Booking(int N);

    internal sealed record Sale(int N) : Booking(N);

    [JsonDerivedType(typeof(Ring), "ring")]
    [JsonDerivedType(typeof(Dot), "dot")]
    internal abstract record Shape;

    internal sealed record Ring(int Size) : Shape;

    internal sealed record Dot : Shape;

    /// <summary>It had only a name at first.</summary>
    internal sealed record Grown(
        string Name, string? Note, [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string Tag,
        string Queue = "main")
    {
        public string Zone { get; set; } = "eu";
    }

    private sealed class Changing(PatchGroup group) : IReactor
    {
        public TickResult Tick(Snapshot snapshot, TickContext context) => TickResult.Commit(group);
    }

    [JsonSourceGenerationOptions(JsonSerializerDefaults.Web)]
    [JsonSerializable(typeof(Job))]
    [JsonSerializable(typeof(Grown))]
    private sealed partial class Generated : JsonSerializerContext;
}
