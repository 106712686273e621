using System.Collections.Concurrent;

namespace Actors.Meetings.Tests.Grains;

/// <summary>A push service that accepts every push, and keeps it.</summary>
internal sealed class AcceptingPushSender : IPushSender
{
    private readonly ConcurrentQueue<PushMessage> _pushes = new();

    public List<JsonNode> ListPayloads(string endpoint) =>
        [
            .. _pushes
                .Where(push => push.Endpoint.AbsoluteUri == endpoint)
                .Select(push => JsonNode.Parse(push.Payload.Span)!),
        ];

    public Task<PushResponse> SendAsync(PushMessage message, CancellationToken cancellationToken)
    {
        _pushes.Enqueue(message);
        return Task.FromResult(new PushResponse(PushAnswerKind.Accepted, 201));
    }
}
