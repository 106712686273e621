using Microsoft.Net.Http.Headers;

namespace Actors.Api.Tallying.Attendees;

/// <summary>The page and files that an attendee opens with the key in the ticket's link.</summary>
internal static class TicketEndpoints
{
    public static void MapTickets(this IEndpointRouteBuilder app)
    {
        var ticket = app.MapGroup("/ticket/{campaign}")
            .AddEndpointFilter(ExplainIncompleteLinkAsync)
            .LimitAttempts(TallyGuesses.Tickets, Problem.NotFound)
            .ExcludeFromDescription();
        ticket.MapGet("{uuid}", ShowAsync);
        ticket.MapGet("{uuid}/ticket.pdf", GetPdfAsync);
        ticket.MapGet("{uuid}/attendance.pdf", GetAttestationAsync);
        ticket.MapGet("{uuid}/event.ics", GetCalendarAsync);
        ticket.MapGet("{uuid}/ticket.pkpass", GetPassAsync);
    }

    /// <summary>A link that was cut has a short key, or none. Such a key is not counted as a guess.</summary>
    private static async ValueTask<object?> ExplainIncompleteLinkAsync(
        EndpointFilterInvocationContext context,
        EndpointFilterDelegate next
    )
    {
        var http = context.HttpContext;
        var isIncomplete = CertificateSecret.IsTooShortForAccessKey(http.Request.Query["key"].ToString());
        if (!isIncomplete || !http.IsBrowserNavigation())
        {
            return await next(context);
        }

        var language = http.GetPublicLanguage();
        var title = language.L("This link is incomplete");
        var advice = language.L("Your ticket is not affected. Open it from your email again, or copy the whole link.");
        return AdvicePage.Create(language, title, advice, StatusCodes.Status404NotFound);
    }

    private static async Task<IResult> ShowAsync(
        HttpContext http,
        TicketCancellations cancellations,
        string campaign,
        string uuid
    )
    {
        var (ticket, language) = await GetTicketAsync(http, campaign, uuid);
        return CreatePage(http, await cancellations.AddCancellationAsync(ticket, http.RequestAborted), language);
    }

    private static async Task<IResult> GetPdfAsync(
        HttpContext http,
        TicketPdf pdf,
        TicketFileLimiter limiter,
        string campaign,
        string uuid
    )
    {
        var (ticket, language) = await GetTicketAsync(http, campaign, uuid);
        if (ticket.Status is not TicketStatus.Valid)
        {
            return CreatePage(http, ticket, language);
        }

        var content = await limiter.RunAsync(
            QueueCaller.ForRequest(http),
            ticket.Links.Certificate,
            () => pdf.Write(WithAbsoluteLinks(http, ticket), language),
            http.RequestAborted
        );
        return Results.File(content, "application/pdf", ticket.GetFileName("pdf"));
    }

    private static async Task<IResult> GetAttestationAsync(
        HttpContext http,
        AttestationPdf pdf,
        TicketFileLimiter limiter,
        string campaign,
        string uuid
    )
    {
        var (ticket, language) = await GetTicketAsync(http, campaign, uuid);
        if (ticket.Attestation is not { } attestation)
        {
            return RedirectToPage(ticket);
        }

        var content = await limiter.RunAsync(
            QueueCaller.ForRequest(http),
            ticket.Links.Certificate,
            () => pdf.Write(attestation, ticket, language),
            http.RequestAborted
        );
        return Results.File(content, "application/pdf", $"attendance-{campaign}.pdf");
    }

    private static async Task<IResult> GetCalendarAsync(
        HttpContext http,
        TicketLookup tickets,
        MailIdentity identity,
        MailServerProvider mailServer,
        TimeProvider time,
        string campaign,
        string uuid
    )
    {
        var (ticket, language) = await GetTicketAsync(http, campaign, uuid);
        if (ticket.Status is not TicketStatus.Valid)
        {
            return CreatePage(http, ticket, language);
        }

        var sequence = await tickets.GetCalendarSequenceAsync(ticket, http.RequestAborted);
        var calendar = TicketCalendar.Write(ticket, sequence, language, time.GetUtcNow());
        return calendar?.WithOrganizer(identity.FindSender(mailServer.Current)).Text is { } content
            ? Results.File(Encoding.UTF8.GetBytes(content), "text/calendar; charset=utf-8", ticket.GetFileName("ics"))
            : RedirectToPage(ticket);
    }

    private static async Task<IResult> GetPassAsync(
        HttpContext http,
        WalletFile wallet,
        TicketFileLimiter limiter,
        string campaign,
        string uuid
    )
    {
        var (ticket, language) = await GetTicketAsync(http, campaign, uuid);
        if (ticket.Status is not TicketStatus.Valid)
        {
            return CreatePage(http, ticket, language);
        }

        var content = await limiter.RunAsync(
            QueueCaller.ForRequest(http),
            ticket.Links.Certificate,
            () => wallet.Write(WithAbsoluteLinks(http, ticket), language),
            http.RequestAborted
        );
        return content is null
            ? RedirectToPage(ticket)
            : Results.File(content, WalletFile.ContentType, ticket.GetFileName("pkpass"));
    }

    /// <summary>Relative links do not work in a downloaded file.</summary>
    private static IssuedTicket WithAbsoluteLinks(HttpContext http, IssuedTicket ticket)
    {
        var site = http.RequestServices.GetRequiredService<PublicUrlProvider>().GetBaseUrl(http.Request);
        return ticket with { Links = ticket.Links with { Site = site } };
    }

    /// <summary>An email can link to a file that is no longer offered. The page shows what still is.</summary>
    private static IResult RedirectToPage(IssuedTicket ticket) => Results.LocalRedirect(ticket.Links.Page);

    /// <summary>The status 410 makes the page's service worker remove its copy of the ticket.</summary>
    private static PageResult CreatePage(HttpContext http, IssuedTicket ticket, Language language)
    {
        http.Response.Headers.Append(HeaderNames.Vary, RequestLanguage.VaryHeaders);
        var offersWallet = http.RequestServices.GetRequiredService<WalletFile>().IsOffered;
        var now = http.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow();
        var status = ticket.Status is TicketStatus.Valid ? StatusCodes.Status200OK : StatusCodes.Status410Gone;
        return TicketPage.Create(language, ticket, offersWallet, now) with { Status = status };
    }

    private static async Task<(IssuedTicket Ticket, Language Language)> GetTicketAsync(
        HttpContext http,
        string campaign,
        string uuid
    )
    {
        var language = http.GetPublicLanguage();
        var tickets = http.RequestServices.GetRequiredService<TicketLookup>();
        var key = http.Request.Query["key"].FirstOrDefault();
        var ticket = await tickets.FindByLinkAsync(campaign, uuid, key, language, http.RequestAborted);
        return (ticket ?? throw new ProblemException(Problem.NotFound), language);
    }
}
