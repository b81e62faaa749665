using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ActorOrchestrator.Keys.Json;

/// <summary>The program's options for the serializer, extended for each use in <see cref="CheckedJson{T}"/>. All types
/// share them, and so their contracts. Thread-safe.</summary>
internal sealed partial class JsonContracts(JsonSerializerOptions source)
{
    private const int DefaultMaxDepth = 64;

    private static readonly ConditionalWeakTable<JsonSerializerOptions, JsonContracts> Known = [];

    public static JsonContracts Default { get; } = ConfiguredBy(static _ => { });

    public JsonSerializerOptions Plain { get; } =
        Extend(source, static contract => DefaultMembers.AddTo(contract, isCommand: false));

    public JsonSerializerOptions Commands =>
        field ??= Extend(source, static contract => DefaultMembers.AddTo(contract, isCommand: true));

    /// <summary>For <see cref="DescribedJson"/>. They only write.</summary>
    public JsonSerializerOptions Describing => field ??= Extend(source, DescribedJson.AddMarks, isDescribing: true);

    public JsonDocumentOptions Parsing { get; } = new()
    {
        AllowDuplicateProperties = false,
        AllowTrailingCommas = source.AllowTrailingCommas,
        CommentHandling = JsonCommentHandling.Skip,
        MaxDepth = source.MaxDepth,
    };

    public static JsonContracts Of(JsonSerializerOptions options)
    {
        options.MakeReadOnly(populateMissingResolver: true);
        return Known.GetValue(options, static options => new JsonContracts(options));
    }

    public static JsonContracts ConfiguredBy(Action<JsonSerializerOptions> configure)
    {
        var options = new JsonSerializerOptions(JsonSerializerDefaults.Web)
        {
            IncludeFields = true,
            InferClosedTypePolymorphism = true,
            TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
        };
        configure(options);

        // The first converter that fits a type is used, so the program's own come first.
        options.Converters.Add(new JsonStringEnumConverter());
        return Of(options);
    }

    public JsonSerializerOptions For(JsonRole role) => role is JsonRole.Command ? Commands : Plain;

    private static JsonSerializerOptions Extend(
        JsonSerializerOptions source, Action<JsonTypeInfo> modify, bool isDescribing = false)
    {
        IJsonTypeInfoResolver inner = JsonTypeInfoResolver.Combine(source.TypeInfoResolver, OwnTypes.Default);
        var options = new JsonSerializerOptions(source)
        {
            Encoder = null,
            WriteIndented = false,
            TypeInfoResolver = new Resolver(inner, modify, isDescribing),
        };
        options.Converters.Add(new ProtobufJson.BytesConverter());
        if (isDescribing)
        {
            // The mark of a set is one more level, and a number that cannot be stored must still be found.
            options.MaxDepth = 2 * (source.MaxDepth is 0 ? DefaultMaxDepth : source.MaxDepth);
            options.NumberHandling |= JsonNumberHandling.AllowNamedFloatingPointLiterals;
        }

        options.MakeReadOnly();
        return options;
    }

    private sealed class Resolver(IJsonTypeInfoResolver inner, Action<JsonTypeInfo> modify, bool isDescribing)
        : IJsonTypeInfoResolver
    {
        public JsonTypeInfo? GetTypeInfo(Type type, JsonSerializerOptions options)
        {
            JsonTypeInfo? contract = inner.GetTypeInfo(type, options);
            switch (contract?.Kind)
            {
                case JsonTypeInfoKind.Object:
                    ProtobufJson.Adapt(contract);
                    modify(contract);
                    return contract;
                case JsonTypeInfoKind.Union:
                    return Wrap(typeof(UnionConverter<>), contract);
                case JsonTypeInfoKind.Enumerable when isDescribing && DescribedJson.ReordersElements(type):
                    return Wrap(typeof(DescribedJson.SetConverter<>), contract);
                default:
                    return contract;
            }
        }

        private static JsonTypeInfo Wrap(Type converter, JsonTypeInfo contract)
        {
            object? created = Activator.CreateInstance(converter.MakeGenericType(contract.Type), contract);
            return (JsonTypeInfo)typeof(JsonMetadataServices).GetMethod(nameof(JsonMetadataServices.CreateValueInfo))!
                .MakeGenericMethod(contract.Type).Invoke(obj: null, [contract.Options, created])!;
        }
    }

    /// <summary>The types of the members that the codec adds, which a generated context may lack.</summary>
    [JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata)]
    [JsonSerializable(typeof(string[]))]
    private sealed partial class OwnTypes : JsonSerializerContext;
}
