using Actors.Privacy;

namespace Actors.Webhooks;

/// <summary>The retention rules of webhooks.</summary>
public static class WebhookRetentionRules
{
    public static RetentionRule Deliveries { get; } =
        new(
            "webhook-deliveries",
            Translatable("Webhook deliveries"),
            Translatable("A delivery is deleted this long after its event, even if the receiver never accepted it."),
            TimeSpan.FromDays(30)
        )
        {
            // Retries take a little more than a day.
            Minimum = TimeSpan.FromDays(2),
            Setting = "Webhooks:Retention",
        };

    /// <summary>Returns for how many whole days deliveries are kept.</summary>
    public static async Task<int> GetDaysAsync(RetentionPeriods periods, CancellationToken cancellationToken)
    {
        var period = await periods.GetAsync(Deliveries, cancellationToken);
        return period.Days;
    }
}
