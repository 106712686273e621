namespace Actors.Api.Tallying.Mail;

/// <summary>The endpoints that switch the reminders of a campaign's passes on and off.</summary>
internal static class PassReminderEndpoints
{
    public static void MapPassReminders(this IEndpointRouteBuilder app)
    {
        var campaign = app.MapGroup("/api/campaigns/{slug}")
            .WithTags("Certificates")
            .ProducesProblem(StatusCodes.Status404NotFound);
        campaign
            .MapGet("pass-reminders", GetAsync)
            .RequireCampaignScope(TallyScopes.Read)
            .WithName("getPassReminders")
            .WithSummary("Returns whether holders are emailed before their pass expires, and how many are due.");
        campaign
            .MapPut("pass-reminders", SaveAsync)
            .RequireCampaignScope(TallyScopes.Admin)
            .ProducesProblem(StatusCodes.Status409Conflict)
            .WithName("putPassReminders")
            .WithAuditAction(TallyAudit.SavePassReminders)
            .WithSummary("Switches reminders on or off. They are sent daily at 9:00 in the campaign's time zone.");
    }

    private static Task<ExpiryRemindersResponse> GetAsync(
        Caller caller,
        PassReminderService reminders,
        string slug,
        CancellationToken cancellationToken
    ) => reminders.GetRemindersAsync(caller, slug, cancellationToken);

    private static Task<ExpiryRemindersResponse> SaveAsync(
        Caller caller,
        PassReminderService reminders,
        string slug,
        ExpiryReminderSettings body,
        CancellationToken cancellationToken
    ) => reminders.SavePassRemindersAsync(caller, slug, body, cancellationToken);
}
