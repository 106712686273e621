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
            .RequireScope(PushScopes.Send)
            .WithMetadata(Envelope.Instance)
            .DisableBodyTimeout()
            .WithExample(Example, ExampleResponse)
            .AllowSignedUrls()
            .WithName("addPublikNotification")
            .WithSummary("Sends a notification to up to 1,000 users, in the format of Publik.")
            .WithDescription(
                "A later notification with the same `id` replaces the earlier one, is unread and is pushed again. "
                    + "An identical repeat changes nothing."
            );

    private static async Task<IResult> AddAsync(HttpContext http, Caller caller, PublikNotificationService service)
    {
        var body = await TemplateBodies.BindAsync<PublikNotification>(http, PublikNotification.MaxBytes);
        return Envelope.Success(new { Id = await service.SendAsync(caller, body, http.RequestAborted) });
    }
}
