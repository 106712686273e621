namespace Actors.Notifications;

/// <summary>The push service of the sample device. Only the queues of its origin use it.</summary>
public sealed class SamplePushService : IPushSender
{
    /// <summary>No browser can subscribe with this origin, because the API refuses <c>.invalid</c>.</summary>
    public const string Origin = "https://sample.invalid";

    public Task<PushResponse> SendAsync(PushMessage message, CancellationToken cancellationToken) =>
        Task.FromResult(new PushResponse(PushAnswerKind.Accepted, Status: 201));
}
