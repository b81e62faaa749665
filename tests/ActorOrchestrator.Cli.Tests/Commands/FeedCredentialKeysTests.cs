using System.Reflection;
using System.Text.Json.Serialization;
using ActorOrchestrator.ChangeCapture.Sources.Etcd;
using ActorOrchestrator.Cli.Connecting;
using ActorOrchestrator.DataMigration;
using ActorOrchestrator.DataMigration.Keys;
using Google.Protobuf;

namespace ActorOrchestrator.Cli.Tests.Commands;

/// <summary>Goal: feeds skip every key in which another package stores a credential. Only the tool references all of
/// these packages.</summary>
public sealed class FeedCredentialKeysTests
{
    [Fact]
    public void Feeds_skip_exactly_the_keys_of_migration_whose_values_can_contain_a_secret()
    {
        var keys = DmKeys.Of("default");
        PropertyInfo[] families = [.. typeof(DmKeys).GetProperties().Where(one => one.PropertyType.IsGenericType)];

        Assert.NotEmpty(families);
        Assert.All(families, family =>
        {
            string key = $"{keys.Root}{family.PropertyType.GetProperty("Template")!.GetValue(family.GetValue(keys))}";
            bool hasSecret = CanContainSecret(family.PropertyType.GenericTypeArguments[1], []);
            Assert.Equal((key, hasSecret), (key, CredentialKeys.Contains(ByteString.CopyFromUtf8(key))));
        });
    }

    private static bool CanContainSecret(Type type, HashSet<Type> seen)
    {
        IEnumerable<Type> parts = type.GenericTypeArguments;
        if (type.Assembly == typeof(Secret).Assembly)
        {
            parts = parts.Concat(type.GetProperties().Select(property => property.PropertyType))
                .Concat(type.GetCustomAttributes<JsonDerivedTypeAttribute>().Select(derived => derived.DerivedType));
        }

        return type == typeof(Secret) || (seen.Add(type) && parts.Any(part => CanContainSecret(part, seen)));
    }
}
