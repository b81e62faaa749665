using System.Buffers;
using System.Globalization;
using System.IO.Hashing;
using System.Security.Cryptography;
using System.Text;
using ActorOrchestrator.ChangeCapture.Files;
using ActorOrchestrator.ChangeCapture.Messages;

namespace ActorOrchestrator.ChangeCapture.Sinks;

/// <summary>Cuts a batch into the requests of a web hook, and signs them.</summary>
internal static class HookRequests
{
    /// <returns>One queue for each connection; a key always takes the same one.</returns>
    public static Queue<HookRequest>[] Of(
        ReadOnlySpan<Change> batch, HookSpec hook, MessageWriter messages, DateTimeOffset now)
    {
        Lane[] lanes = [.. Enumerable.Range(0, hook.Connections).Select(_ => new Lane(hook))];
        foreach (Change change in batch)
        {
            if (messages.Sends(change))
            {
                long lane = lanes.Length is 1 ? 0 : XxHash32.HashToUInt32(messages.KeyOf(change)) % lanes.Length;
                lanes[lane].Add(messages.EntryOf(change, now), change);
            }
        }

        return [.. lanes.Select(lane => lane.End())];
    }

    /// <summary>As <see href="https://www.standardwebhooks.com">Standard Webhooks</see> says.</summary>
    public static string Signature(byte[] secret, string id, long seconds, ReadOnlySpan<byte> body)
    {
        using var hash = IncrementalHash.CreateHMAC(HashAlgorithmName.SHA256, secret);
        hash.AppendData(Encoding.UTF8.GetBytes(string.Create(CultureInfo.InvariantCulture, $"{id}.{seconds}.")));
        hash.AppendData(body);
        return $"v1,{Convert.ToBase64String(hash.GetHashAndReset())}";
    }

    private sealed class Lane(HookSpec hook)
    {
        private readonly Queue<HookRequest> _requests = new();
        private readonly ArrayBufferWriter<byte> _body = new();
        private Change? _first;
        private int _changes;

        public void Add(ReadOnlySpan<byte> entry, Change change)
        {
            if (_changes == hook.ChangesMax || _body.WrittenCount + entry.Length + "[]".Length > hook.BytesMax)
            {
                End();
            }

            _body.Write(_changes++ is 0 ? "["u8 : ","u8);
            _body.Write(entry);
            _first ??= change;
        }

        public Queue<HookRequest> End()
        {
            if (_first is not null)
            {
                _requests.Enqueue(new HookRequest(
                    $"msg_{RandomNumberGenerator.GetHexString(32, lowercase: true)}",
                    [.. _body.WrittenSpan, (byte)']'], _changes, _first));
            }

            _body.ResetWrittenCount();
            (_first, _changes) = (null, 0);
            return _requests;
        }
    }
}

/// <summary>One POST. It keeps its id when it is repeated.</summary>
internal sealed record HookRequest(string Id, byte[] Body, int Changes, Change First);
