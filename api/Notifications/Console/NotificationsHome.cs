using Actors.Api.Notifications;
using Actors.Api.StaffConsole.Home;

namespace Actors.Api.StaffConsole.Notifications;

/// <summary>Supplies the notifications' part of the home page.</summary>
internal sealed class NotificationsHome(PushHistory history, TopicStore topics, PublicOptions publicOptions)
    : IHomeContributor
{
    public ProductModule Product => NotificationsGrainModule.Product;

    public async Task<SetupStep?> FindSetupStepAsync(CancellationToken cancellationToken)
    {
        var known = await topics.ListAsync(cancellationToken);
        return new SetupStep(
            Translatable("Create your first topic"),
            Translatable("People subscribe to it to get your notifications, such as bin reminders."),
            TranslatableIn("set-up step", "Create"),
            "/console/notifications/topics",
            IsDone: !known.IsEmpty,
            IsOptional: true
        )
        {
            AddsData = true,
        };
    }

    public async Task<IHomeSummary?> LoadAsync(Caller caller, CancellationToken cancellationToken)
    {
        if (!caller.HasScope(PushScopes.Manage) || !caller.HasScope(PushScopes.Send))
        {
            return null;
        }

        var lastDates = await history.ListRunningOutAsync(new(Limit: Today.MaxRows), cancellationToken);
        return new NotificationsToday(lastDates.Items, publicOptions.Zone);
    }

    /// <summary>Hides the status warning about a series, because the home page has its own item for that.</summary>
    public IEnumerable<Finding> CondenseFindings(IEnumerable<Finding> findings, Today today) =>
        findings.Where(finding => finding.Subject is not SeriesStatusCheck.Subject);
}
