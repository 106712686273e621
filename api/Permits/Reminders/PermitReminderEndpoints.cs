namespace Actors.Api.Permits;

/// <summary>The endpoints that switch reminders on and off.</summary>
internal static class PermitReminderEndpoints
{
    public static void MapPermitReminders(this IEndpointRouteBuilder app)
    {
        app.MapGet("/api/permits/reminders", GetAsync)
            .RequireScope(PermitScopes.Read)
            .WithName("getPermitReminders")
            .WithSummary("Returns whether holders are emailed before their permit expires, and how many are due.");
        app.MapPut("/api/permits/reminders", SaveAsync)
            .RequireScope(PermitScopes.Admin)
            .WithName("putPermitReminders")
            .WithAuditAction(PermitAudit.SavePermitReminders)
            .WithSummary("Switches reminders on or off. The `reminders` schedule sends them daily at 9:00.");
    }

    private static Task<ExpiryRemindersResponse> GetAsync(
        Caller caller,
        PermitReminderService reminders,
        CancellationToken cancellationToken
    ) => reminders.GetRemindersAsync(caller, cancellationToken);

    private static Task<ExpiryRemindersResponse> SaveAsync(
        Caller caller,
        PermitReminderService reminders,
        ExpiryReminderSettings body,
        CancellationToken cancellationToken
    ) => reminders.SavePermitRemindersAsync(caller, body, cancellationToken);
}
