using ActorOrchestrator.Hosting;
using Google.Protobuf;

namespace ActorOrchestrator.Tests.Hosting;

/// <summary>
/// Goal: only a store that was restored from a folder passes for its continuation.
/// Method: keys as "name, create revision, mod revision, value", beside a folder that ends at revision 10.
/// </summary>
public sealed class StoreLineageTests
{
    [Theory]
    [InlineData("job,2,2,x ann,5,9,500", true, true)]
    [InlineData("job,2,2,x ann,5,12,501 bob,11,11,1", true, true)]
    [InlineData("job,2,2,x", false, true)]
    [InlineData("", false, false)]
    [InlineData("job,20,20,x ann,25,29,500", false, false)]
    [InlineData("job,2,2,x ann,5,9,1", false, false)]
    [InlineData("job,2,2,x ann,5,7,500", false, false)]
    [InlineData("job,2,2,x ann,6,12,500", false, false)]
    [InlineData("job,2,2,x ann,5,9,500 member,3,3,b", false, false)]
    public void A_store_continues_a_folder_if_its_old_keys_are_those_of_the_folder(
        string store, bool hasAll, bool hasInherited)
    {
        var lineage = new StoreLineage(Parse("job,2,2,x ann,5,9,500").ToDictionary(stored => stored.Key), revision: 10);

        Parse(store).ForEach(lineage.Add);

        Assert.Equal((hasAll, hasInherited), (lineage.HasAllKeys, lineage.HasInheritedKeys));
    }

    private static List<KeyValue> Parse(string keys) =>
    [
        .. from key in keys.Split(' ', StringSplitOptions.RemoveEmptyEntries)
           let parts = key.Split(',')
           select new KeyValue
           {
               Key = ByteString.CopyFromUtf8(parts[0]),
               CreateRevision = long.Parse(parts[1], provider: null),
               ModRevision = long.Parse(parts[2], provider: null),
               Value = ByteString.CopyFromUtf8(parts[3]),
           },
    ];
}
