using System.Collections.Concurrent;

namespace Actors.ApiKit;

/// <summary>A fake push sender whose responses the test supplies.</summary>
internal sealed class ScriptedPushSender : IPushSender
{
    public static readonly PushResponse Success = new(PushAnswerKind.Accepted, 201, RetryAfter: null, Detail: null);
    public static readonly PushResponse NoResponse = new(PushAnswerKind.Retry, 0, RetryAfter: null, "no answer");

    /// <summary>The clock of the silo.</summary>
    public TimeProvider Time { get; set; } = TimeProvider.System;

    /// <summary>Produces the push service's response to a message.</summary>
    public Func<PushMessage, PushResponse> Respond { get; set; } = _ => Success;

    /// <summary>Keeps a request in flight until the returned task completes.</summary>
    public Func<PushMessage, Task> Hold { get; set; } = _ => Task.CompletedTask;

    /// <summary>Every attempt with its time, in order.</summary>
    public ConcurrentQueue<(DateTimeOffset At, PushMessage Message)> Attempts { get; } = new();

    /// <summary>The titles of the accepted messages.</summary>
    public ConcurrentQueue<string> AcceptedTitles { get; } = new();

    public async Task<PushResponse> SendAsync(PushMessage message, CancellationToken cancellationToken)
    {
        var sentAt = Time.GetUtcNow();
        // Yield, because a real HTTP request never completes synchronously.
        await Task.Yield();
        await Hold(message);
        var response = Respond(message);
        Attempts.Enqueue((sentAt, message));
        if (response.Kind is PushAnswerKind.Accepted)
        {
            AcceptedTitles.Enqueue((string?)JsonNode.Parse(message.Payload.Span)!["summary"] ?? "removed");
        }

        return response;
    }
}
