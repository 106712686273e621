namespace Actors.Webhooks;

/// <summary>The result of one delivery attempt.</summary>
/// <param name="At">The time of the attempt, as returned by <c>ColumnTypes.ToTicks</c>.</param>
/// <param name="Answer">The HTTP status code or the error, as in <see cref="WebhookDelivery.Answer"/>.</param>
internal sealed record WebhookAttempt(string Id, long At, string Answer)
{
    public bool IsDelivered => Answer.StartsWith('2');
}
