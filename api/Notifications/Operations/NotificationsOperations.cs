using Actors.Api.Operations;
using Actors.Api.StaffConsole;
using Actors.Api.StaffConsole.Notifications;

namespace Actors.Api.Notifications;

/// <summary>Adds notifications to the system status, the connection tests and the secrets page.</summary>
internal static class NotificationsOperations
{
    public static void AddNotificationsOperations(this IServiceCollection services)
    {
        services.AddSingleton<StatusCheck, PushStatusCheck>();
        services.AddSingleton<StatusCheck, SeriesStatusCheck>();
        services.AddSingleton(new FindingLink(SeriesStatusCheck.Subject, Translatable("Review the series")));
        services.AddResponsePart<StoredStatus, PushQueueStatus>();
        services.AddSingleton<PushTestService>();
        services.AddSingleton(new SlotContent(ConsoleSlots.ConnectionTests, typeof(PushTestCard), Order: 10));
        services.AddSingleton<SecretsService>();
        services.AddSingleton(new SlotContent(ConsoleSlots.Secrets, typeof(UserTokenKeyCard)));
    }

    public static void MapPushTest(this IEndpointRouteBuilder app) =>
        app.MapSettingsGroup()
            .MapPost("tests/push", TestPushAsync)
            .AsLongRunning()
            .WithExample("""{"user":"ada"}""")
            .WithName("testPush")
            .WithAuditAction(PushAudit.TestPush)
            .WithSummary("Sends a test notification to each enabled device of a user and returns the results.");

    public static void MapUserTokenKey(this IEndpointRouteBuilder app)
    {
        var settings = app.MapSettingsGroup();
        settings
            .MapGet("secrets", (Caller caller, SecretsService service, CancellationToken cancellationToken) =>
                service.GetSecretsAsync(caller, cancellationToken)
            )
            .WithName("getSecretsStatus")
            .WithSummary("Returns whether stored secrets are encrypted, and when the user token key was replaced.");
        settings
            .MapPost(
                "secrets/user-token-key",
                (
                    Caller caller,
                    SecretsService service,
                    RotateUserTokenKeyRequest request,
                    CancellationToken cancellationToken
                ) => service.RotateUserTokenKeyAsync(caller, request, cancellationToken)
            )
            .WithExample("""{"graceDays":30}""")
            .WithName("rotateUserTokenKey")
            .WithAuditAction(PushAudit.RotateUserTokenKey)
            .WithSummary("Replaces the key that signs user and device tokens. Old tokens work for the grace period.");
    }

    private static async Task<ListPage<Finding>> TestPushAsync(
        Caller caller,
        PushTestService service,
        TestPushRequest test
    )
    {
        var findings = await service.TestPushAsync(caller, test);
        return new(findings, findings.Length);
    }
}
