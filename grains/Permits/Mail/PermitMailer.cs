using Actors.Spreadsheets;

namespace Actors.Permits;

/// <inheritdoc cref="IPermitMailer"/>
internal sealed class PermitMailer(
    MailQueue mails,
    MailTemplates templates,
    DossierSourceStore source,
    DossierLinkProvider linkProvider,
    IOptions<PermitOptions> options,
    OrganisationProvider organisation
) : IPermitMailer
{
    private const int MaxRecipients = 50;
    private const string ReportTemplate = "monthly-report";
    private const string DashboardTemplate = "dashboard";

    /// <summary>The mail templates, each with example values for previews.</summary>
    public static IReadOnlyList<TemplateKind> TemplateKinds { get; } =
    [
        .. AlertLifecycle.EmailedAlertCodes.Select(code => new TemplateKind(GetTemplateName(code), language =>
            PermitMailValues.From(PermitMailExamples.CreateDossier(code), language)
        )),
        new(ReportTemplate, static language => PermitMailValues.From(PermitMailExamples.Report, language)),
        new(DashboardTemplate, static language => PermitMailValues.From(PermitMailExamples.Dashboard, language)),
    ];

    private Language MailLanguage => organisation.Current.DefaultLanguage;

    public async ValueTask<bool> SendAlertAsync(
        Dossier dossier,
        PermitAlert alert,
        CancellationToken cancellationToken
    ) => await EnqueueAsync(await ComposeAlertAsync(dossier, alert, cancellationToken), cancellationToken);

    public async ValueTask<bool> SendReportAsync(StoredReport report, CancellationToken cancellationToken) =>
        await EnqueueAsync(await ComposeReportAsync(report, cancellationToken), cancellationToken);

    public async ValueTask<bool> SendDashboardAsync(Dashboard dashboard, CancellationToken cancellationToken)
    {
        var id = $"permit-dashboard-{dashboard.From:yyyy-MM-dd}-{dashboard.To:yyyy-MM-dd}";
        var recipients = ParseRecipients(MailAddresses.Split(options.Value.DashboardTo));
        var values = PermitMailValues.From(dashboard, MailLanguage);
        var mail = await ComposeAsync(id, recipients, DashboardTemplate, values, cancellationToken);
        return await EnqueueAsync(mail, cancellationToken);
    }

    /// <summary>Returns null if this kind of alert has no email, or if there is no valid recipient.</summary>
    public async Task<OutgoingMail?> ComposeAlertAsync(
        Dossier dossier,
        PermitAlert alert,
        CancellationToken cancellationToken
    )
    {
        if (!AlertLifecycle.EmailedAlertCodes.Contains(alert.Code))
        {
            return null;
        }

        var applicant = ParseRecipients([dossier.Email]);
        var instructors = ParseRecipients(dossier.Instructors);

        // If the applicant has no valid address, the instructors become the main recipients.
        var (to, copies) = applicant.IsEmpty ? (instructors, applicant) : (applicant, instructors);
        var id = PermitMailIds.ForAlert(dossier.Key, alert);
        var values = PermitMailValues.From(dossier, MailLanguage);
        var mail = await ComposeAsync(id, to, GetTemplateName(alert.Code), values, cancellationToken);
        return mail is null ? null : mail with { Cc = copies };
    }

    /// <summary>Returns null if no recipient is set.</summary>
    public async Task<OutgoingMail?> ComposeReportAsync(StoredReport report, CancellationToken cancellationToken)
    {
        var recipients = ParseRecipients(MailAddresses.Split(options.Value.ReportRecipient));
        var id = PermitMailIds.ForReport(report);
        var values = PermitMailValues.From(report.Report, MailLanguage);
        if (await ComposeAsync(id, recipients, ReportTemplate, values, cancellationToken) is not { } mail)
        {
            return null;
        }

        var links = await linkProvider.GetAsync(cancellationToken);
        using var workbook = new MemoryStream();
        await ReportWorkbook.WriteAsync(report, links, MailLanguage, workbook, cancellationToken);
        var fileName = ReportWorkbook.GetFileName(report.Report);
        return mail with { Attachments = [new(fileName, Workbook.ContentType, workbook.ToArray())] };
    }

    private static string GetTemplateName(AlertCode code) => $"alert-{(int)code}";

    /// <summary>
    /// Parses email addresses and removes duplicates. Invalid addresses are dropped, so that a typo in one address does
    /// not block the email for the other recipients.
    /// </summary>
    private static ImmutableArray<MailParty> ParseRecipients(IEnumerable<string?> addresses) =>
        [
            .. addresses
                .OfType<string>()
                .Select(address => address.Trim())
                .Where(MailAddresses.IsValid)
                .Select(MailAddresses.Parse)
                .DistinctBy(party => party.Address, StringComparer.OrdinalIgnoreCase)
                .Take(MaxRecipients),
        ];

    private async Task<OutgoingMail?> ComposeAsync(
        string id,
        ImmutableArray<MailParty> to,
        string template,
        Dictionary<string, object> values,
        CancellationToken cancellationToken
    )
    {
        if (to.IsEmpty)
        {
            return null;
        }

        var mapping = await source.ReadMappingAsync(cancellationToken);

        // The mapping describes the source's procedure, to which manual permits do not belong.
        var isManual = Equals(values.GetValueOrDefault("department"), ManualPermits.Group.Id);
        var content = templates.Render(template, values, MailLanguage, !isManual && mapping.IsForWorkPermits());
        return new(id, to, content.Subject, content.Text) { Html = content.Html, Mailing = $"permits/{template}" };
    }

    private async Task<bool> EnqueueAsync(OutgoingMail? mail, CancellationToken cancellationToken)
    {
        if (mail is not null)
        {
            await mails.EnqueueAsync(mail, cancellationToken);
        }

        return mail is not null;
    }
}
