using Actors.Api.Operations;
using Actors.Api.StaffConsole.Notifications;

namespace Actors.Api.Notifications;

/// <summary>Warns before a long series of notifications runs out.</summary>
internal sealed class SeriesStatusCheck(PushHistory history, PublicOptions organisation)
    : StatusCheck(order: 820, NotificationsGrainModule.Product)
{
    public const string Subject = "notifications";

    private const int MaxSeries = 20;

    public override async Task<StoredStatus> ReadStoredAsync(
        StoredStatus stored,
        CancellationToken cancellationToken
    ) =>
        stored.With(new LastDates((await history.ListRunningOutAsync(new(Limit: MaxSeries), cancellationToken)).Items));

    /// <summary>The finding names neither recipients nor text, which its readers may not be allowed to see.</summary>
    protected override IEnumerable<Finding> EvaluateStored(StatusReport status, StoredStatus stored) =>
        stored
            .Get<LastDates>()
            .Messages.Select(last =>
                Findings.Create(
                    Subject,
                    FindingLevel.Warning,
                    Translatable(
                        "A repeated notification has its last date on {date}.",
                        $"{organisation.Zone.ToLocalTime(last.Due):yyyy-MM-dd}"
                    ),
                    Translatable("Extend the series, or choose “Do not extend”."),
                    NotificationLinks.GetMessageUrl(last.Reference)
                )
            );

    private sealed record LastDates(IReadOnlyList<ListedMessage> Messages);
}
