using Actors.Webhooks;

namespace Actors.Api.Webhooks;

/// <summary>Webhooks over HTTP, for admins.</summary>
internal static class WebhookEndpoints
{
    public static void AddWebhooksServices(this IServiceCollection services) => services.AddSingleton<WebhookService>();

    public static void MapWebhooksEndpoints(this IEndpointRouteBuilder app)
    {
        var all = app.MapGroup("/api/webhooks").RequireScope(Scopes.Admin).WithTags("Webhooks");
        all.MapPost("", CreateAsync)
            .WithName("createWebhook")
            .WithSummary("Registers an address for events; its secret is in this answer and nowhere else.")
            .Produces<WebhookSecret>(StatusCodes.Status201Created)
            .ProducesValidationProblem()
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
            .WithSummary("The webhooks, without their secrets; sorts by name.");

        var one = all.MapGroup("{id}").ProducesProblem(StatusCodes.Status404NotFound);
        one.MapGet("", (Caller caller, string id, WebhookService hooks, CancellationToken cancellationToken) =>
                hooks.GetAsync(caller, id, cancellationToken)
            )
            .WithName("getWebhook")
            .WithSummary("A webhook, and what waits for it.");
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
            .WithSummary("Changes a webhook; what waits goes to the new address.");
        one.MapPost("enable", (Caller caller, string id, WebhookService hooks, CancellationToken cancellationToken) =>
                hooks.EnableAsync(caller, id, cancellationToken)
            )
            .WithName("enableWebhook")
            .WithSummary("Switches it on; it catches up.");
        one.MapPost("disable", (Caller caller, string id, WebhookService hooks, CancellationToken cancellationToken) =>
                hooks.DisableAsync(caller, id, cancellationToken)
            )
            .WithName("disableWebhook")
            .WithSummary("Switches it off; its events are kept.");
        one.MapPost("test", (Caller caller, string id, WebhookService hooks, CancellationToken cancellationToken) =>
                hooks.TestAsync(caller, id, cancellationToken)
            )
            .WithName("testWebhook")
            .WithSummary("Queues an event of the type webhook.test.");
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
            .WithSummary("Its deliveries, the newest first; sorts by time.");
        one.MapPost(
                "deliveries/{eventId}/resend",
                (Caller caller, string id, string eventId, WebhookService hooks, CancellationToken cancellationToken) =>
                    hooks.ResendAsync(caller, id, eventId, cancellationToken)
            )
            .WithName("resendWebhookDelivery")
            .WithSummary("Queues a delivery again, with the same webhook-id.");
        one.MapPost(
                "deliveries/{eventId}/skip",
                (Caller caller, string id, string eventId, WebhookService hooks, CancellationToken cancellationToken) =>
                    hooks.SkipAsync(caller, id, eventId, cancellationToken)
            )
            .WithName("skipWebhookDelivery")
            .WithSummary("Gives up a waiting delivery, so that those behind it go.");
        one.MapPost("secret", ReplaceSecretAsync)
            .WithName("replaceWebhookSecret")
            .WithSummary("Makes a new secret, which signs from now on.");
        one.MapDelete("", DeleteAsync)
            .WithName("deleteWebhook")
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
        WebhookService hooks,
        HttpContext http
    )
    {
        return hooks.ReplaceSecretAsync(caller, id, http.RequestAborted);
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

/// <summary>A webhook to make, or what one shall be from now on.</summary>
/// <param name="Name">What the staff calls it; no two have the same.</param>
/// <param name="Url">Where events are posted.</param>
/// <param name="Events">Some of tally.first_entry, tally.conflict, print.printed, meeting.ended, message.failed, alert.opened.</param>
/// <param name="Email">Who is told when it is switched off after a day of failures.</param>
public sealed record WebhookBody(
    [property: Required, StringLength(100), RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)]
        string Name,
    [property: Required, StringLength(2_000), RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)]
        string Url,
    [property: Required, MaxLength(32)] IReadOnlyList<string> Events,
    [property: Required, StringLength(254), RegularExpression(Patterns.Line, ErrorMessage = Patterns.LineWords)]
        string Email
);

/// <summary>A secret that was just made; it is shown this once.</summary>
/// <param name="Id">The webhook.</param>
/// <param name="Secret">What its receiver verifies signatures with: whsec_ and a key in base64.</param>
public sealed record WebhookSecret(string Id, string Secret);

/// <summary>A webhook as it stands.</summary>
/// <param name="Id">Its public id.</param>
/// <param name="Name">Its name.</param>
/// <param name="Url">Where events are posted.</param>
/// <param name="Events">The types that it gets.</param>
/// <param name="Email">Who is told when it is switched off after a day of failures.</param>
/// <param name="Enabled">Whether it is switched on.</param>
/// <param name="Failures">Attempts in a row that failed.</param>
/// <param name="RetryAt">When the next attempt is due after a failure, or null.</param>
/// <param name="Waiting">How many events wait.</param>
/// <param name="Next">The first of them, or null.</param>
public sealed record WebhookInfo(
    string Id,
    string Name,
    string Url,
    IReadOnlyList<string> Events,
    string Email,
    bool Enabled,
    int Failures,
    DateTimeOffset? RetryAt,
    long Waiting,
    WebhookDelivery? Next
);
