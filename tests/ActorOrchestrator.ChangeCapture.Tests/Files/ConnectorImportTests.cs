using ActorOrchestrator.ChangeCapture.Files;

namespace ActorOrchestrator.ChangeCapture.Tests.Files;

/// <summary>Goal: an import means what the connector's release means, and says what it changes. Method: files by hand.
/// </summary>
[Trait(Tier.Name, Tier.Unit)]
public sealed class ConnectorImportTests
{
    private const string Old = "database.server.name=old|";
    private const string New = "topic.prefix=new|";
    private const string Unwrap = "transforms=u|transforms.u.type=io.debezium.transforms.ExtractNewRecordState|";
    private const string Server = "debezium.source.topic.prefix=p|quarkus.log.level=INFO|debezium.sink.type=";
    private const string Apicurio = "key.converter=io.apicurio.registry.utils.converter.AvroConverter|"
        + "key.converter.apicurio.registry.url=http://r/apis/registry/v2|";

    [Theory]
    [InlineData(New + Old, "", "topic.prefix: new", "reads only topic.prefix: database.server.name")]
    [InlineData(Old + New, "1.9.7.Final", "topic.prefix: old", "Renamed database.server.name")]
    [InlineData(Old + New + "database.history.kafka.topic=h", "", "topic.prefix: old", "Assuming Debezium 1.9")]
    [InlineData(Old + "table.include.list=a.b|table.whitelist=a.c", "", "list: a.b", "precedence: table.whitelist")]
    [InlineData(New + "table.whitelist=a.c", "", "debezium:\n  topic.prefix: new\n$", "table.whitelist")]
    [InlineData(Old, "", "schema.name.adjustment.mode: avro", "Wrote schema.name.adjustment.mode")]
    [InlineData(Old + Unwrap, "", "u.delete.handling.mode: drop", "Wrote transforms.u.drop.tombstones: true")]
    [InlineData(New + Unwrap + "transforms.u.drop.tombstones=false", "", "mode: drop", "Since 3.2 it ignores both")]
    [InlineData(New + Unwrap + "transforms.u.drop.tombstones=true", "3.7", "mode: tombstone", "u.drop.tombstones")]
    [InlineData(New + "sanitize.field.names=true|source.struct.version=v2", "", "field.name.*: avro", "Debezium 2.1")]
    [InlineData(New + Apicurio + "key.converter.apicurio.registry.as-confluent=true", "", "r/apis/ccompat", "Apicurio")]
    [InlineData(New + "topic.creation.default.cleanup.policy=compact,delete", "", "create-topics", "cleanup.policy")]
    [InlineData(New + "value.converter=io.debezium.converters.ByteBufferConverter", "", "ByteBufferConverter", "3306")]
    [InlineData(New + "producer.override.max.request.size=5242880", "", "message.max.bytes: 5242880", "Renamed")]
    [InlineData(New + "producer.override.compression.type=lz4", "", "  compression.type: lz4", "Renamed")]
    [InlineData(New + @"name=\u5e97", "", "^name: new", "prints the source.tls")]
    [InlineData(@"! c\|" + New + @"table.include.list : a\\.b,\|  a.\u00e4 ", "", @"list: a\\\\.b,a.ä\n", "3306")]
    [InlineData(Server + "http|debezium.sink.http.url=http://h/x", "", "url: http://h/x", "adapt the receiver")]
    [InlineData(
        Server + "kafka|debezium.sink.kafka.producer.bootstrap.servers=k:1|debezium.format.schemas.enable=false", "",
        "(?s)brokers: k:1.*key.converter.schemas.enable: false", "quarkus.log.level")]
    public void Settings_are_resolved_as_their_release_does(string lines, string release, string file, string note)
    {
        var import = new ConnectorImport(lines.Replace('|', '\n'), "c", DebeziumRelease.Parse(release));

        _ = FeedDefinition.Parse(import.File);
        Assert.Matches(file, import.File.Replace("\"", "", StringComparison.Ordinal));
        Assert.Contains(note, string.Join('\n', import.Notes), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(New + Apicurio, "key.converter")]
    [InlineData(New + "source.struct.version=v1", "source.struct.version")]
    [InlineData(New + "snapshot.mode=never", "Use no_data, and set start")]
    [InlineData(New + @"name=\u12", "line 2")]
    [InlineData(Server + "kafka|debezium.format.value=protobuf", "protobuf is not supported")]
    public void What_has_no_equivalent_is_refused(string lines, string why) => Assert.Contains(
        why,
        Assert.Throws<FeedException>(
            () => FeedDefinition.Parse(new ConnectorImport(lines.Replace('|', '\n'), "c").File)).Message,
        StringComparison.Ordinal);
}
