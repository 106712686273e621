using Microsoft.AspNetCore.OpenApi;

namespace Actors.Api.Webhooks;

/// <summary>The HTTP endpoints for managing webhooks. They require the admin scope.</summary>
internal static class WebhookEndpoints
{
    public static void AddWebhooksServices(this IServiceCollection services) =>
        services
            .AddSingleton<WebhookService>()
            .ConfigureAll<OpenApiOptions>(options =>
                options
                    .AddSchemaTransformer<WebhookEventsDescription>()
                    .AddDocumentTransformer<WebhookPayloadsDescription>()
            );

    public static void MapWebhooksEndpoints(this IEndpointRouteBuilder app)
    {
        var all = app.MapGroup("/api/webhooks").RequireScope(Scopes.Admin).WithTags("Webhooks");
        all.MapPost("", CreateAsync)
            .WithName("createWebhook")
            .WithAuditAction(PlatformAudit.CreateWebhook)
            .WithSummary("Creates a webhook. The signing secret is returned only in this response.")
            .Produces<WebhookSecret>(StatusCodes.Status201Created)
            .ProducesProblem(StatusCodes.Status409Conflict);
        all.MapGet(
                "",
                (
                    Caller caller,
                    [AsParameters] ListQuery query,
                    WebhookService hooks,
                    CancellationToken cancellationToken
                ) => hooks.ListAsync(caller, query, cancellationToken)
            )
            .WithName("listWebhooks")
            .WithSummary("Lists webhooks, without their secrets.")
            .WithDescription("Sort by `name`.");

        var one = all.MapGroup("{id}");
        one.MapGet("", (Caller caller, string id, WebhookService hooks, CancellationToken cancellationToken) =>
                hooks.GetAsync(caller, id, cancellationToken)
            )
            .WithName("getWebhook")
            .WithSummary("Returns a webhook and the status of its delivery queue.");
        one.MapPut(
                "",
                (
                    Caller caller,
                    string id,
                    WebhookBody body,
                    WebhookService hooks,
                    CancellationToken cancellationToken
                ) => hooks.UpdateAsync(caller, id, body, cancellationToken)
            )
            .WithName("updateWebhook")
            .WithAuditAction(PlatformAudit.UpdateWebhook)
            .WithSummary("Updates a webhook. Pending events are delivered to the new URL.")
            .ProducesProblem(StatusCodes.Status409Conflict);
        one.MapPost("enable", (Caller caller, string id, WebhookService hooks, CancellationToken cancellationToken) =>
                hooks.EnableAsync(caller, id, cancellationToken)
            )
            .WithName("enableWebhook")
            .WithAuditAction(PlatformAudit.EnableWebhook)
            .WithSummary("Enables a webhook and delivers its pending events.");
        one.MapPost("disable", (Caller caller, string id, WebhookService hooks, CancellationToken cancellationToken) =>
                hooks.DisableAsync(caller, id, cancellationToken)
            )
            .WithName("disableWebhook")
            .WithAuditAction(PlatformAudit.DisableWebhook)
            .WithSummary("Disables a webhook. Its events are still queued, but not delivered.");
        one.MapPost("test", (Caller caller, string id, WebhookService hooks, CancellationToken cancellationToken) =>
                hooks.TestAsync(caller, id, cancellationToken)
            )
            .AsLongRunning()
            .WithName("testWebhook")
            .WithAuditAction(PlatformAudit.TestWebhook)
            .WithSummary("Queues a test event of type `webhook.test` for delivery.");
        one.MapGet(
                "deliveries",
                (
                    Caller caller,
                    string id,
                    [AsParameters] ListQuery query,
                    WebhookService hooks,
                    CancellationToken cancellationToken
                ) => hooks.ListDeliveriesAsync(caller, id, query, cancellationToken)
            )
            .WithName("listWebhookDeliveries")
            .WithAuditAction(PlatformAudit.ListDeliveries)
            .WithSummary("Lists a webhook's deliveries, newest first.")
            .WithDescription("Sort by `time`.");
        one.MapPost(
                "deliveries/{eventId}/resend",
                (Caller caller, string id, string eventId, WebhookService hooks, CancellationToken cancellationToken) =>
                    hooks.ResendAsync(caller, id, eventId, cancellationToken)
            )
            .WithName("resendWebhookDelivery")
            .WithAuditAction(PlatformAudit.ResendDelivery)
            .WithSummary("Delivers an event again, with the same `webhook-id` header as before.");
        one.MapPost(
                "deliveries/{eventId}/skip",
                (Caller caller, string id, string eventId, WebhookService hooks, CancellationToken cancellationToken) =>
                    hooks.SkipAsync(caller, id, eventId, cancellationToken)
            )
            .WithName("skipWebhookDelivery")
            .WithAuditAction(PlatformAudit.SkipDelivery)
            .WithSummary("Skips a pending delivery, so that later events can be delivered.");
        one.MapPost("secret", ReplaceSecretAsync)
            .WithName("replaceWebhookSecret")
            .WithAuditAction(PlatformAudit.ReplaceWebhookSecret)
            .WithSummary("Replaces the signing secret. The new secret takes effect immediately.")
            .WithDescription("With `overlapHours` (up to 168), events also carry a signature by the old secret.");
        one.MapDelete("", DeleteAsync)
            .WithName("deleteWebhook")
            .WithAuditAction(PlatformAudit.DeleteWebhook)
            .WithSummary("Deletes a webhook and its deliveries.")
            .Produces(StatusCodes.Status204NoContent);
    }

    private static async Task<IResult> CreateAsync(
        Caller caller,
        WebhookBody body,
        WebhookService hooks,
        HttpContext http
    )
    {
        var created = await hooks.CreateAsync(caller, body, http.RequestAborted);
        return Results.Created($"/api/webhooks/{created.Id}", created);
    }

    private static Task<WebhookSecret> ReplaceSecretAsync(
        Caller caller,
        string id,
        int? overlapHours,
        WebhookService hooks,
        HttpContext http
    )
    {
        return hooks.ReplaceSecretAsync(caller, id, overlapHours ?? 0, http.RequestAborted);
    }

    private static async Task<IResult> DeleteAsync(
        Caller caller,
        string id,
        WebhookService hooks,
        CancellationToken cancellationToken
    )
    {
        await hooks.DeleteAsync(caller, id, cancellationToken);
        return Results.NoContent();
    }
}
