namespace Actors.Api.Notifications;

/// <summary>The endpoint that Publik's workflow action "User Notification" calls.</summary>
internal static class PublikNotificationEndpoints
{
    private const string Example = """
        {"summary":"Your request was accepted","body":null,"url":"https://forms.example.org/parking/23/",
        "origin":"","id":"formdata:1-23","name_ids":["ada"]}
        """;

    private const string ExampleResponse = """{"err":0,"data":{"id":"formdata:1-23"}}""";

    public static void MapPublikNotifications(this IEndpointRouteBuilder app) =>
        app.MapPost("/api/notification/add/", AddAsync)
            .WithAuditAction(PushAudit.SendNotification)
            .AsForeignProtocol()
            .RequireScope(PushScopes.Send)
            .WithMetadata(Envelope.Instance)
            .DisableBodyTimeout()
            .WithExample(Example, ExampleResponse)
            .Produces<PublikNotificationResponse>()
            .AllowSignedUrls()
            .WithName("addPublikNotification")
            .WithSummary("Sends a notification to up to 10,000 users, in the format of Publik.")
            .WithDescription(
                "A later notification with the same `id` replaces the earlier one, is unread and is pushed again. "
                    + "An identical repeat changes nothing. Long texts are shortened, "
                    + "and an unusable `url` is left out."
            );

    private static async Task<IResult> AddAsync(HttpContext http, Caller caller, PublikNotificationService service)
    {
        var body = await TemplateBodies.BindAsync<PublikNotification>(http, PublikNotification.MaxBytes);
        return Envelope.Success(
            new PublikNotificationReceipt(await service.SendAsync(caller, body, http.RequestAborted))
        );
    }
}

/// <summary>The envelope of an accepted notification.</summary>
/// <param name="Err">Always 0.</param>
internal sealed record PublikNotificationResponse(int Err, PublikNotificationReceipt Data);

/// <summary>A notification that was accepted from Publik.</summary>
/// <param name="Id">The ID from the request, or a generated one if the request had none.</param>
internal sealed record PublikNotificationReceipt(string Id);
