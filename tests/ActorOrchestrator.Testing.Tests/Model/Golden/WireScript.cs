using ActorOrchestrator.Testing.Model;
using Google.Protobuf;

namespace ActorOrchestrator.Testing.Tests.Model.Golden;

/// <summary>Answers the commands of a transcript by calls to a follower.</summary>
internal sealed class WireScript
{
    private readonly Wire _wire = new(new ModelEtcd(new ModelEtcdOptions { Members = 3 })) { Member = 1 };
    private readonly Dictionary<string, string> _tokens = new(StringComparer.Ordinal) { ["stranger"] = "junk" };

    public string Answer(string[] command)
    {
        var words = new ScriptWords(command);
        _wire.Token = words.TryNext("as") ? _tokens.GetValueOrDefault(words.Next()) : null;
        try
        {
            return string.Join('\n', Answer(words.Next(), words, isBrief: command.Contains("brief")));
        }
        catch (CallRefusedException refusal)
        {
            return refusal.Message;
        }
    }

    public TResponse Call<TRequest, TResponse>(EtcdMethod<TRequest, TResponse> method, TRequest request)
        where TRequest : class, IMessage<TRequest>
        where TResponse : class, IMessage<TResponse>
    {
        WireCall<TRequest, TResponse> call = _wire.Finish(method, request);
        return call.Received is [var response]
            ? response
            : throw new CallRefusedException($"error {(int)call.End!.Value.Status} {call.End.Value.Text}");
    }

    private IEnumerable<string> Answer(string command, ScriptWords words, bool isBrief) => command switch
    {
        "get" when isBrief => ScriptAnswers.Brief(Call(EtcdMethods.Range, ScriptRequests.Range(words))),
        "get" => ScriptAnswers.Of(Call(EtcdMethods.Range, ScriptRequests.Range(words))),
        "put" => ScriptAnswers.Of(Call(EtcdMethods.Put, ScriptRequests.Put(words))),
        "del" => ScriptAnswers.Of(Call(EtcdMethods.DeleteRange, ScriptRequests.Delete(words))),
        "txn" => ScriptAnswers.Of(Call(EtcdMethods.Txn, ScriptRequests.Txn(words))),
        "grant" => Grant(Call(EtcdMethods.LeaseGrant, new() { ID = words.NextNumber(), TTL = words.NextNumber() })),
        "revoke" => [$"rev={Call(EtcdMethods.LeaseRevoke, new() { ID = words.NextNumber() }).Header.Revision}"],
        "leases" => [string.Join(' ', Call(EtcdMethods.LeaseLeases, new()).Leases.Select(lease => lease.ID).Order()
            .Select(id => $"{id}").Prepend("leases"))],
        "login" => Login(words.Next(), words.IsAtEnd ? "" : words.NextText()),
        _ => new AuthScript(this).Answer(command, words),
    };

    private static IEnumerable<string> Grant(LeaseGrantResponse lease) => [$"lease {lease.ID} ttl {lease.TTL}"];

    private IEnumerable<string> Login(string name, string password)
    {
        _tokens[name] = Call(EtcdMethods.Authenticate, new() { Name = name, Password = password }).Token;
        return ["ok"];
    }

    private sealed class CallRefusedException(string line) : Exception(line);
}
