namespace Actors.Api.Tallying.Sources;

/// <summary>The public pages of sign-up. They need no account, cookie or script.</summary>
internal static class EventPageEndpoints
{
    public static void AddEventPages(this IServiceCollection services)
    {
        services.AddSingleton<EventVisitLoader>();
        services.AddSingleton<OwnSignUpReader>().AddSingleton<SessionMenuReader>().AddSingleton<TicketCancellations>();
        services.AddSingleton<SignUpFormHandler>();
        services.AddSingleton<SignUpLinkHandler>();
        services.AddSingleton<ResendHandler>();
        services.AddSingleton<CancellationHandler>();
        services.AddSingleton<DateChangeHandler>();
        services.AddSingleton<TicketNameHandler>();
        services.AddSingleton<IStartPageSection, ListedEventsSection>();
    }

    public static void MapEventPages(this IEndpointRouteBuilder app)
    {
        var events = app.MapGroup("/events").WithPublicForms();
        var embeddable = events.MapGroup("").AllowEmbedding();
        embeddable.MapGet("{slug}", (HttpContext http, SignUpFormHandler form, string slug) =>
            form.ShowAsync(http, slug)
        );
        embeddable.MapPost("{slug}", (HttpContext http, SignUpFormHandler form, string slug) =>
            form.SubmitAsync(http, slug)
        );
        embeddable.MapGet("{slug}/lost-ticket", (HttpContext http, ResendHandler form, string slug) =>
            form.ShowAsync(http, slug)
        );
        embeddable.MapPost("{slug}/lost-ticket", (HttpContext http, ResendHandler form, string slug) =>
            form.SubmitAsync(http, slug)
        );

        var links = events.MapGroup("{slug}/sign-ups").LimitAttempts(TallyGuesses.Tickets, Problem.NotFound);
        links.MapGet("{token}", (HttpContext http, SignUpLinkHandler link, string slug, string token) =>
            link.ShowAsync(http, slug, token)
        );
        links.MapPost("{token}", (HttpContext http, SignUpLinkHandler link, string slug, string token) =>
            link.ConfirmAsync(http, slug, token)
        );
        links.MapPost("{token}/withdraw", (HttpContext http, SignUpLinkHandler link, string slug, string token) =>
            link.WithdrawAsync(http, slug, token)
        );
        links.MapGet("{token}/add", HandleAdditionAsync);
        links.MapPost("{token}/add", HandleAdditionAsync);
        links.MapGet("{token}/answers", HandleAnswersAsync);
        links.MapPost("{token}/answers", HandleAnswersAsync);
        links.MapGet("{token}/change-date/{sessionId}", HandleDateChangeAsync);
        links.MapPost("{token}/change-date/{sessionId}", HandleDateChangeAsync);
        links.MapGet("{token}/cancel", HandleBookingAsync);
        links.MapPost("{token}/cancel", HandleBookingAsync);

        var ticket = app.MapGroup("/ticket/{campaign}/{uuid}")
            .WithPublicForms()
            .LimitAttempts(TallyGuesses.Tickets, Problem.NotFound);
        ticket.MapGet("cancel", HandleTicketAsync);
        ticket.MapPost("cancel", HandleTicketAsync);
        ticket.MapGet("name", HandleNameAsync);
        ticket.MapPost("name", HandleNameAsync);
    }

    private static Task<IResult> HandleAdditionAsync(
        HttpContext http,
        SignUpFormHandler form,
        string slug,
        string token
    ) => form.HandleAdditionAsync(http, slug, token);

    private static Task<IResult> HandleAnswersAsync(
        HttpContext http,
        SignUpLinkHandler link,
        string slug,
        string token
    ) => link.HandleAnswersAsync(http, slug, token);

    private static Task<IResult> HandleDateChangeAsync(
        HttpContext http,
        DateChangeHandler form,
        string slug,
        string token,
        string sessionId
    ) => form.HandleAsync(http, slug, token, sessionId);

    private static Task<IResult> HandleNameAsync(
        HttpContext http,
        TicketNameHandler form,
        string campaign,
        string uuid
    ) => form.HandleAsync(http, campaign, uuid);

    private static Task<IResult> HandleBookingAsync(
        HttpContext http,
        CancellationHandler cancellation,
        string slug,
        string token
    ) => cancellation.HandleBookingAsync(http, slug, token);

    private static Task<IResult> HandleTicketAsync(
        HttpContext http,
        CancellationHandler cancellation,
        string campaign,
        string uuid
    ) => cancellation.HandleTicketAsync(http, campaign, uuid);
}
