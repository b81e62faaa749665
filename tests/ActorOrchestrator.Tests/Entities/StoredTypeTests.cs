using System.Buffers;
using System.Collections.Concurrent;
using System.Net;
using System.Text.Json;
using System.Text.Json.Serialization;
using ActorOrchestrator.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace ActorOrchestrator.Tests.Entities;

/// <summary>
/// Goal: a host refuses the types that it cannot store when it starts, and a change waits rather than losing a member.
/// Method: versions of small programs take turns on one store.
/// </summary>
public sealed class StoredTypeTests : IAsyncLifetime
{
    private readonly ConcurrentQueue<OneMore> _attempts = [];
    private Action<OrchestratorOptions> _version = _ => { };

    private interface IShape;

    private TestHosts Hosts => field ??= new TestHosts(
        services => services.AddSingleton(_attempts).AddActorOrchestrator("app", o => _version(o.UseEtcd(Hosts.Etcd))))
    {
        Timeout = RealTime.Patience,
    };

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync() => await Hosts.DisposeAsync();

    [Fact]
    public async Task A_change_that_could_lose_a_member_waits_for_a_version_that_knows_it()
    {
        await DeployAsync(o => o.AddEntities<NewCart, NewLine[]>("carts", carts => carts.Partitions = 1));
        await Hosts.Entities<NewLine[]>().CallAsync("ann", new Fill());
        await DeployAsync(o => o.AddEntities<OldCart, OldLine[]>("carts", carts => carts.Partitions = 1));
        _version = o => o.AddEntityClient<OldLine[]>("carts", carts => carts.CallTimeout = RealTime.Patience);
        await Hosts.StartAsync("caller");
        Task call = Hosts["caller"].Services.GetRequiredService<IEntities<OldLine[]>>().CallAsync("ann", new OneMore());
        await Hosts.UntilAsync(() => call.IsCompleted || _attempts.Count > 1);

        await Hosts.StopAsync(Hosts["host"]);
        _version = o => o.AddEntities<NewCart, NewLine[]>("carts", carts => carts.Partitions = 1);
        await Hosts.StartAsync("host");
        await call;

        Assert.Equal([new NewLine(7, 2, Discount: 300)], (await Hosts.Entities<NewLine[]>().GetStateAsync("ann"))!);
    }

    [Fact]
    public async Task A_handler_without_a_reply_is_not_taken_for_one_that_returns_null()
    {
        await DeployAsync(o => o.AddEntities<NewCart, NewLine[]>("carts", carts => carts.Partitions = 1));
        IEntities<NewLine[]> carts = Hosts.Entities<NewLine[]>();

        JobException refusal = await Assert.ThrowsAsync<JobException>(() => carts.CallAsync<NewLine>("a", new Fill()));

        Assert.Equal(JobException.MessageTypeCode, refusal.Code);
        Assert.Null(await carts.CallAsync<NewLine?>("b", new First()));
    }

    [Fact]
    public async Task One_setting_teaches_states_commands_and_replies_a_type_also_after_they_were_added()
    {
        await DeployAsync(o => o.AddEntities<DeviceActor, Device>("devices", devices => devices.Partitions = 1)
            .ConfigureJson(json => json.Converters.Add(new AddressConverter())));
        IEntity<Device> device = Hosts.Entities<Device>()["d1"];

        Assert.Equal(IPAddress.Loopback, await device.CallAsync(new Seen(IPAddress.Loopback)));
        Assert.Equal([IPAddress.Loopback], (await device.GetStateAsync())!.Addresses);
    }

    [Fact]
    public async Task A_host_does_not_start_with_a_type_that_it_cannot_store()
    {
        await AssertRefusedAsync(
            o => o.AddEntities<DeviceActor, Device>("a"),
            "Device cannot be stored: $.addresses[] is of type IPAddress");
        await AssertRefusedAsync(o => o.AddEntityClient<Dictionary<OldLine, int>>("b"), "its keys cannot be written");
        await AssertRefusedAsync(o => o.AddEntities<Drawing<IShape, int>, Canvas>("c"), "$.shape is of type IShape");
        await AssertRefusedAsync(o => o.AddEntities<Drawing<int, IShape>, Canvas>("d"), "IShape cannot be stored");
    }

    [Fact]
    public async Task Upgrades_run_with_Codec_Json_and_are_refused_with_a_codec_of_the_program()
    {
        const string Why = "its upgrades need the default codec, or Codec.Json";

        await AssertRefusedAsync(o => o.AddEntityClient<int>("a").AddMessage(codec: new OwnCodec()), Why);
        await AssertRefusedAsync(o => o.AddEntityClient<Interval>("b", kind => kind.Codec = new OwnCodec()), Why);
        await AssertRefusedAsync(
            o => o.AddJobs<int, Interval>("c", _ => Task.CompletedTask, null, new OwnCodec()), Why);
        Assert.Throws<ArgumentException>(() => KeySchema.Under(KeyPrefix.Of("/app/")).Single("a", new OwnCodec()));
        Assert.Equal(
            new Interval(300),
            new OrchestratorOptions().AddMessage(codec: Codec.Json<Interval>(JsonSerializerOptions.Web)).Messages[0]
                .Read("""{"seconds":5}"""u8.ToArray()));
    }

    private async Task DeployAsync(Action<OrchestratorOptions> version)
    {
        await Task.WhenAll(Hosts.Running.Select(Hosts.StopAsync));
        _version = version;
        await Hosts.StartAsync("host");
    }

    private async Task AssertRefusedAsync(Action<OrchestratorOptions> version, string why) => Assert.Contains(
        why, (await Assert.ThrowsAnyAsync<Exception>(() => DeployAsync(version))).Message, StringComparison.Ordinal);

    private sealed record OldLine(int Product, int Quantity);

    private sealed record NewLine(int Product, int Quantity, long Discount = 0);

    private sealed record Fill;

    private sealed record First;

    private sealed record OneMore;

    private sealed record Device(List<IPAddress> Addresses);

    private sealed record Seen(IPAddress Address) : IEntityCommand<Device, IPAddress>;

    private sealed record Draw<TShape>(TShape Shape);

    private sealed record Clear : IEntityCommand<Canvas>;

    private sealed record Canvas;

    private sealed record Interval(int Seconds) : IVersioned
    {
        public static IReadOnlyList<JsonUpgrade> Upgrades =>
            [new(2, json => json["seconds"] = (int)json["seconds"]! * 60)];
    }

    private sealed class OldCart : EntityActor<OldLine[]>
    {
        public OldCart(ConcurrentQueue<OneMore> attempts)
            : base([]) => Command<OneMore>(more =>
            {
                attempts.Enqueue(more);
                State = [State[0] with { Quantity = State[0].Quantity + 1 }];
            });
    }

    private sealed class NewCart : EntityActor<NewLine[]>
    {
        public NewCart()
            : base([])
        {
            Command<Fill>(_ => State = [new(7, 1, Discount: 300)]);
            Command<OneMore>(_ => State = [State[0] with { Quantity = State[0].Quantity + 1 }]);
            Command<First, NewLine?>(_ => State.FirstOrDefault());
        }
    }

    private sealed class DeviceActor : EntityActor<Device>
    {
        public DeviceActor()
            : base(new([])) => On((Seen seen) => (State = new([.. State.Addresses, seen.Address])).Addresses[^1]);
    }

    private sealed class Drawing<TShape, TReply> : EntityActor<Canvas>
    {
        public Drawing()
            : base(new())
        {
            On<Clear>(_ => State = new());
            Command<Draw<TShape>, TReply?>(_ => default(TReply));
        }
    }

    private sealed class AddressConverter : JsonConverter<IPAddress>
    {
        public override IPAddress Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            IPAddress.Parse(reader.GetString()!);

        public override void Write(Utf8JsonWriter writer, IPAddress value, JsonSerializerOptions options) =>
            writer.WriteStringValue($"{value}");
    }

    private sealed class OwnCodec : ICodec<Interval>
    {
        public void Write(Interval value, IBufferWriter<byte> to) => Codec.Int64.Write(value.Seconds, to);

        public Interval Read(ReadOnlySpan<byte> from) => new((int)Codec.Int64.Read(from));
    }
}
