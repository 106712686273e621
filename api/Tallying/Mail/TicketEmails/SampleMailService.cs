namespace Actors.Api.Tallying.Mail;

/// <summary>Lets staff preview and test a ticket email or a message, with a made-up attendee.</summary>
internal sealed class SampleMailService(
    TicketLookup tickets,
    EventSites sites,
    TicketMail ticketMail,
    EventMail eventMail,
    MailQueue queue,
    MailServerProvider mailServer,
    StaffAccountStore accounts,
    ActionLimiter actionLimiter,
    CampaignActions actions
)
{
    /// <summary>The limit is low, because a test can go to any address.</summary>
    private static readonly ActionLimit s_testLimit = ActionLimit.ForRequests("test-tickets", max: 10);

    private delegate OutgoingMail Compose(string id, AttendeeMailTemplate template, TicketBundle bundle);

    public Task<TicketMailPreview> PreviewTicketAsync(Caller caller, string slug, TicketMessage message) =>
        PreviewAsync(caller, slug, message, ticketMail.CreateWithoutPdf);

    public Task<TicketMailPreview> PreviewMessageAsync(Caller caller, string slug, TicketMessage message) =>
        PreviewAsync(caller, slug, message, eventMail.CreateMessage);

    public Task<MailCountResponse> SendTestTicketAsync(Caller caller, string slug, SendTestTicket request) =>
        actions.RunAsync(caller, TallyAudit.SendTestTicket, slug, Needs.Write | Needs.AnyState, _ =>
            SendTestAsync(caller, slug, request, ticketMail.Create)
        );

    public Task<MailCountResponse> TestAttendeeMessageAsync(Caller caller, string slug, SendTestTicket request) =>
        actions.RunAsync(caller, TallyAudit.TestAttendeeMessage, slug, Needs.Write | Needs.AnyState, _ =>
            SendTestAsync(caller, slug, request, eventMail.CreateMessage)
        );

    /// <summary>Returns the address of the caller's account, or an empty string if the caller has none.</summary>
    public async Task<string> GetOwnAddressAsync(Caller caller, CancellationToken cancellationToken) =>
        (await accounts.FindAsync(caller.Id, cancellationToken))?.Email ?? "";

    private async Task<TicketMailPreview> PreviewAsync(
        Caller caller,
        string slug,
        TicketMessage message,
        Compose compose
    )
    {
        await actions.AuthorizeAsync(caller, slug, Needs.Write);
        var context = await GetContextAsync(slug);
        var template = message.ToTemplate(context, await sites.ChooseAsync(caller, slug));
        var mail = compose("preview", template, await CreateSampleAsync(context, template, "camille@example.org"));
        return new TicketMailPreview(mail.Subject, mail.Text, MailBuilder.GetStandaloneHtml(mail));
    }

    private async Task<MailCountResponse> SendTestAsync(
        Caller caller,
        string slug,
        SendTestTicket request,
        Compose compose
    )
    {
        var context = await GetContextAsync(slug);
        ProblemException.ThrowIfInvalid(request);
        var template = request.Message.ToTemplate(
            context,
            await sites.ChooseAsync(caller, slug),
            fieldPrefix: "message."
        );
        if (!MailAddresses.IsValid(request.To))
        {
            throw ProblemException.ForField("to", Translatable("The email address is not valid. Correct it."));
        }

        if (mailServer.Current.Host is null)
        {
            throw new ProblemException(TicketMailService.NoMailServer);
        }

        await actionLimiter.CountAsync(caller, s_testLimit, CancellationToken.None);
        var id = $"{TallyingMailKinds.TestTicket.IdPrefix}{Guid.NewGuid():N}";
        var mail = compose(id, template, await CreateSampleAsync(context, template, request.To));
        await queue.EnqueueAsync(mail, CancellationToken.None);
        return new MailCountResponse(Count: 1, Emails: 1);
    }

    private async Task<TicketBundle> CreateSampleAsync(
        TicketContext context,
        AttendeeMailTemplate template,
        string address
    )
    {
        var language = eventMail.GetLanguage(template);
        var sample = await tickets.CreateSampleAsync(context, language, template.Site, CancellationToken.None);
        return new(MailAddresses.Parse(address), [sample]);
    }

    private async Task<TicketContext> GetContextAsync(string slug) =>
        await tickets.FindContextAsync(slug) ?? throw new ProblemException(TallyProblems.CampaignUnknown);
}
