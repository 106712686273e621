namespace Actors.Webhooks;

/// <summary>The result of one delivery attempt.</summary>
/// <param name="At">The time of the attempt, in the ticks format that the database stores.</param>
/// <param name="Answer">The HTTP status code or, if there was no response, an error such as <c>timeout</c>.</param>
internal sealed record WebhookAttempt(string Id, long At, string Answer)
{
    public bool IsDelivered => Answer.StartsWith('2');
}
