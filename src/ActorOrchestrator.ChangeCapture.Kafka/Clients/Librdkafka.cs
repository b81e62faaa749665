using System.Runtime.InteropServices;
using Confluent.Kafka;

[assembly: DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]

namespace ActorOrchestrator.ChangeCapture.Kafka;

/// <summary>The part of <c>rdkafka.h</c> that a producer needs, with the layouts of a 64-bit process.</summary>
internal static unsafe partial class Librdkafka
{
    public const int ProducerType = 0;
    public const int CopyFlag = 2;
    public const int NonBlockingFlag = 4;

    private const string Name = "librdkafka";

    private static readonly Lazy<bool> Loading = new(Load);

    /// <summary><c>rd_kafka_vtype_t</c>.</summary>
    public enum ArgumentType
    {
        End = 0,
        Topic = 1,
        Partition = 3,
        Value = 4,
        Key = 5,
        Opaque = 6,
        Flags = 7,
        Timestamp = 8,
        Headers = 10,
    }

    /// <summary>Nothing else may be called before this has returned true.</summary>
    public static bool TryLoad() => Loading.Value;

    [LibraryImport(Name, EntryPoint = "rd_kafka_version")]
    public static partial int Version();

    [LibraryImport(Name, EntryPoint = "rd_kafka_conf_new")]
    public static partial nint ConfNew();

    [LibraryImport(Name, EntryPoint = "rd_kafka_conf_destroy")]
    public static partial void ConfDestroy(nint conf);

    [LibraryImport(Name, EntryPoint = "rd_kafka_conf_set", StringMarshalling = StringMarshalling.Utf8)]
    public static partial int ConfSet(nint conf, string name, string value, byte* reason, nint reasonBytes);

    [LibraryImport(Name, EntryPoint = "rd_kafka_conf_set_opaque")]
    public static partial void ConfSetOpaque(nint conf, nint opaque);

    [LibraryImport(Name, EntryPoint = "rd_kafka_conf_set_dr_msg_cb")]
    public static partial void ConfSetDrMsgCb(nint conf, delegate* unmanaged<nint, Report*, nint, void> callback);

    [LibraryImport(Name, EntryPoint = "rd_kafka_conf_set_error_cb")]
    public static partial void ConfSetErrorCb(nint conf, delegate* unmanaged<nint, int, nint, nint, void> callback);

    [LibraryImport(Name, EntryPoint = "rd_kafka_conf_set_log_cb")]
    public static partial void ConfSetLogCb(nint conf, delegate* unmanaged<nint, int, nint, nint, void> callback);

    [LibraryImport(Name, EntryPoint = "rd_kafka_conf_set_throttle_cb")]
    public static partial void ConfSetThrottleCb(
        nint conf, delegate* unmanaged<nint, nint, int, int, nint, void> callback);

    [LibraryImport(Name, EntryPoint = "rd_kafka_conf_get_default_topic_conf")]
    public static partial nint ConfGetDefaultTopicConf(nint conf);

    [LibraryImport(Name, EntryPoint = "rd_kafka_topic_conf_set_opaque")]
    public static partial void TopicConfSetOpaque(nint topicConf, nint opaque);

    [LibraryImport(Name, EntryPoint = "rd_kafka_topic_conf_set_partitioner_cb")]
    public static partial void TopicConfSetPartitionerCb(
        nint topicConf, delegate* unmanaged<nint, nint, nint, int, nint, nint, int> callback);

    [LibraryImport(Name, EntryPoint = "rd_kafka_new")]
    public static partial nint New(int type, nint conf, byte* reason, nint reasonBytes);

    [LibraryImport(Name, EntryPoint = "rd_kafka_destroy")]
    public static partial void Destroy(nint client);

    [LibraryImport(Name, EntryPoint = "rd_kafka_opaque")]
    public static partial nint Opaque(nint client);

    [LibraryImport(Name, EntryPoint = "rd_kafka_headers_new")]
    public static partial nint HeadersNew(nint capacity);

    [LibraryImport(Name, EntryPoint = "rd_kafka_header_add")]
    public static partial ErrorCode HeaderAdd(nint headers, byte* name, nint nameBytes, byte* value, nint valueBytes);

    [LibraryImport(Name, EntryPoint = "rd_kafka_headers_destroy")]
    public static partial void HeadersDestroy(nint headers);

    [LibraryImport(Name, EntryPoint = "rd_kafka_produceva")]
    public static partial nint Produceva(nint client, Argument* arguments, nint count);

    [LibraryImport(Name, EntryPoint = "rd_kafka_topic_partition_list_new")]
    public static partial PartitionList* PartitionListNew(int capacity);

    [LibraryImport(Name, EntryPoint = "rd_kafka_topic_partition_list_add", StringMarshalling = StringMarshalling.Utf8)]
    public static partial nint PartitionListAdd(PartitionList* list, string topic, int partition);

    [LibraryImport(Name, EntryPoint = "rd_kafka_topic_partition_list_destroy")]
    public static partial void PartitionListDestroy(PartitionList* list);

    [LibraryImport(Name, EntryPoint = "rd_kafka_pause_partitions")]
    public static partial ErrorCode PausePartitions(nint client, PartitionList* list);

    [LibraryImport(Name, EntryPoint = "rd_kafka_resume_partitions")]
    public static partial ErrorCode ResumePartitions(nint client, PartitionList* list);

    [LibraryImport(Name, EntryPoint = "rd_kafka_purge")]
    public static partial ErrorCode Purge(nint client, int flags);

    [LibraryImport(Name, EntryPoint = "rd_kafka_queue_get_main")]
    public static partial nint QueueGetMain(nint client);

    [LibraryImport(Name, EntryPoint = "rd_kafka_queue_yield")]
    public static partial void QueueYield(nint queue);

    [LibraryImport(Name, EntryPoint = "rd_kafka_queue_destroy")]
    public static partial void QueueDestroy(nint queue);

    [LibraryImport(Name, EntryPoint = "rd_kafka_flush")]
    public static partial ErrorCode Flush(nint client, int milliseconds);

    [LibraryImport(Name, EntryPoint = "rd_kafka_poll")]
    public static partial int Poll(nint client, int milliseconds);

    [LibraryImport(Name, EntryPoint = "rd_kafka_metadata")]
    public static partial ErrorCode Metadata(
        nint client, int allTopics, nint onlyTopic, out ClusterInfo* metadata, int milliseconds);

    [LibraryImport(Name, EntryPoint = "rd_kafka_metadata_destroy")]
    public static partial void MetadataDestroy(ClusterInfo* metadata);

    [LibraryImport(Name, EntryPoint = "rd_kafka_init_transactions")]
    public static partial nint InitTransactions(nint client, int milliseconds);

    [LibraryImport(Name, EntryPoint = "rd_kafka_begin_transaction")]
    public static partial nint BeginTransaction(nint client);

    [LibraryImport(Name, EntryPoint = "rd_kafka_commit_transaction")]
    public static partial nint CommitTransaction(nint client, int milliseconds);

    [LibraryImport(Name, EntryPoint = "rd_kafka_abort_transaction")]
    public static partial nint AbortTransaction(nint client, int milliseconds);

    [LibraryImport(Name, EntryPoint = "rd_kafka_fatal_error")]
    public static partial ErrorCode FatalError(nint client, byte* reason, nint reasonBytes);

    [LibraryImport(Name, EntryPoint = "rd_kafka_error_code")]
    public static partial ErrorCode ErrorCodeOf(nint error);

    [LibraryImport(Name, EntryPoint = "rd_kafka_error_string")]
    public static partial nint ErrorString(nint error);

    [LibraryImport(Name, EntryPoint = "rd_kafka_error_is_fatal")]
    public static partial int ErrorIsFatal(nint error);

    [LibraryImport(Name, EntryPoint = "rd_kafka_error_destroy")]
    public static partial void ErrorDestroy(nint error);

    /// <summary>Tries the files of the package librdkafka.redist as Confluent.Kafka does: with glibc, the first one
    /// needs libsasl2, and the second lacks Kerberos.</summary>
    private static bool Load()
    {
        // Confluent.Kafka loads its library first, and the application may have given it another one.
        int expected = Library.Version;
        string runtime = RuntimeInformation.RuntimeIdentifier;
        bool isMusl = runtime.Contains("musl", StringComparison.Ordinal)
            || runtime.Contains("alpine", StringComparison.Ordinal);
        string[] files = isMusl ? [$"alpine-{Name}"] : [Name, $"centos8-{Name}"];
        foreach (string file in Environment.Is64BitProcess ? files : [])
        {
            if (NativeLibrary.TryLoad(file, typeof(Library).Assembly, null, out nint library))
            {
                NativeLibrary.SetDllImportResolver(
                    typeof(Librdkafka).Assembly, (name, _, _) => name is Name ? library : 0);
                return Version() == expected;
            }
        }

        return false;
    }

    /// <summary><c>rd_kafka_vu_t</c>: a type and a union.</summary>
    [StructLayout(LayoutKind.Explicit, Size = 72)]
    public struct Argument
    {
        [FieldOffset(0)]
        public ArgumentType Type;

        [FieldOffset(8)]
        public int Int32;

        [FieldOffset(8)]
        public long Int64;

        [FieldOffset(8)]
        public void* Pointer;

        [FieldOffset(16)]
        public nint Bytes;
    }

    /// <summary><c>rd_kafka_message_t</c>.</summary>
    [StructLayout(LayoutKind.Explicit)]
    public readonly struct Report
    {
        [FieldOffset(0)]
        public readonly ErrorCode Error;

        [FieldOffset(64)]
        public readonly nint MessageOpaque;
    }

    /// <summary><c>rd_kafka_topic_partition_list_t</c>.</summary>
    [StructLayout(LayoutKind.Explicit)]
    public readonly struct PartitionList
    {
        [FieldOffset(0)]
        public readonly int Count;

        [FieldOffset(8)]
        public readonly PartitionElement* Elements;
    }

    /// <summary><c>rd_kafka_topic_partition_t</c>.</summary>
    [StructLayout(LayoutKind.Explicit, Size = 64)]
    public readonly struct PartitionElement
    {
        [FieldOffset(48)]
        public readonly ErrorCode Error;
    }

    /// <summary><c>rd_kafka_metadata_t</c>.</summary>
    [StructLayout(LayoutKind.Explicit)]
    public readonly struct ClusterInfo
    {
        [FieldOffset(16)]
        public readonly int TopicCount;

        [FieldOffset(24)]
        public readonly TopicInfo* Topics;
    }

    /// <summary><c>rd_kafka_metadata_topic_t</c>.</summary>
    [StructLayout(LayoutKind.Explicit, Size = 32)]
    public readonly struct TopicInfo
    {
        [FieldOffset(0)]
        public readonly nint Topic;

        [FieldOffset(8)]
        public readonly int PartitionCount;
    }
}
