using Actors.Spreadsheets;

namespace Actors.Permits;

/// <inheritdoc cref="IPermitMailer"/>
public sealed class PermitMailer(
    MailQueue mails,
    MailTemplates templates,
    DossierSourceStore source,
    ReportDocuments documents,
    ReportRecipients recipients,
    StaffRecipients staff,
    OrganisationProvider organisation
) : IPermitMailer
{
    public const string ReportTemplate = "monthly-report";
    public const string DashboardTemplate = "dashboard";

    /// <summary>The mail templates, each with example values for previews.</summary>
    public static IReadOnlyList<TemplateKind> TemplateKinds { get; } =
    [
        .. AlertLifecycle.EmailedAlertCodes.Select(code => new TemplateKind(GetTemplateName(code), language =>
            PermitMailValues.From(PermitMailExamples.CreateDossier(code), language)
        )),
        new(ReportTemplate, static language =>
            PermitMailValues.ForReport(
                PermitMailExamples.Month,
                FigureMails.Build(PermitMailExamples.Month, new(), language),
                language
            )
        ),
        new(DashboardTemplate, static language =>
            PermitMailValues.ForDashboard(
                PermitMailExamples.Week,
                FigureMails.Build(PermitMailExamples.Week, new(), language),
                language
            )
        ),
    ];

    private Language MailLanguage => organisation.Current.DefaultLanguage;

    public async ValueTask<bool> SendAlertAsync(
        Dossier dossier,
        PermitAlert alert,
        CancellationToken cancellationToken
    ) => await EnqueueAsync(await ComposeAlertAsync(dossier, alert, cancellationToken), cancellationToken);

    public async ValueTask<bool> SendReportAsync(StoredReport report, CancellationToken cancellationToken) =>
        await EnqueueAsync(await ComposeReportAsync(report, cancellationToken), cancellationToken);

    public async ValueTask<bool> SendTotalReportAsync(DateOnly month, int revision, CancellationToken cancellationToken)
    {
        var document = await documents.ForAllDepartmentsAsync(month, cancellationToken);
        var mail = await ComposeReportAsync(PermitMailIds.ForTotalReport(month, revision), document, cancellationToken);
        return await EnqueueAsync(mail, cancellationToken);
    }

    public async ValueTask<bool> SendCorrectionAsync(ReportCorrection correction, CancellationToken cancellationToken)
    {
        var workbooks = new List<MailAttachment>();
        foreach (var month in correction.Changes.Select(change => change.After.Month).Distinct())
        {
            workbooks.Add(
                await AttachAsync(await documents.ForAllDepartmentsAsync(month, cancellationToken), cancellationToken)
            );
        }

        var mail = FigureMails.Build(correction, organisation.Current, MailLanguage) with
        {
            To = ParseRecipients(MailAddresses.Split((await recipients.ReadAsync(cancellationToken)).Monthly)),
            Attachments = [.. workbooks],
            Mailing = "permits/correction",
        };
        return await EnqueueAsync(mail, cancellationToken);
    }

    public async ValueTask<bool> SendDashboardAsync(Overview overview, CancellationToken cancellationToken) =>
        await EnqueueAsync(await ComposeDashboardAsync(overview, cancellationToken), cancellationToken);

    /// <summary>Returns the weekly email. Its recipients can be empty.</summary>
    public async Task<OutgoingMail> ComposeDashboardAsync(Overview overview, CancellationToken cancellationToken)
    {
        var lists = await recipients.ReadAsync(cancellationToken);
        var to = ParseRecipients(MailAddresses.Split(lists.Weekly ?? lists.Monthly));
        var figures = FigureMails.Build(overview, organisation.Current, MailLanguage);
        var values = PermitMailValues.ForDashboard(overview, figures, MailLanguage);
        var mail = await ComposeAsync(
            PermitMailIds.ForDashboard(overview.Period),
            to,
            DashboardTemplate,
            values,
            cancellationToken
        );
        return mail with { Banner = figures.Banner };
    }

    /// <summary>Returns the email of a monthly report, with its workbook. Its recipients can be empty.</summary>
    public async Task<OutgoingMail> ComposeReportAsync(
        string id,
        ReportDocument document,
        CancellationToken cancellationToken
    )
    {
        var to = ParseRecipients(MailAddresses.Split((await recipients.ReadAsync(cancellationToken)).Monthly));
        var figures = FigureMails.Build(document.Overview, organisation.Current, MailLanguage);
        var values = PermitMailValues.ForReport(document.Overview, figures, MailLanguage);
        var mail = await ComposeAsync(id, to, ReportTemplate, values, cancellationToken);
        return mail with { Banner = figures.Banner, Attachments = [await AttachAsync(document, cancellationToken)] };
    }

    /// <summary>Returns null if this alert has no email or is handled, or if there is no valid recipient.</summary>
    internal async Task<OutgoingMail?> ComposeAlertAsync(
        Dossier dossier,
        PermitAlert alert,
        CancellationToken cancellationToken
    )
    {
        // The mapping counts too, because a dossier follows a change of it only when it is read or sent again.
        var mapping = await source.ReadMappingAsync(cancellationToken);
        if (alert.HandledAt is not null || dossier.SkipsAlertMails || !mapping.MayEmail(alert.Code))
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
        return to.IsEmpty ? null : mail with { Cc = copies, PublicRecipient = applicant.FirstOrDefault()?.Address };
    }

    /// <summary>Returns null if no recipient is set.</summary>
    internal async Task<OutgoingMail?> ComposeReportAsync(StoredReport report, CancellationToken cancellationToken)
    {
        if ((await recipients.ReadAsync(cancellationToken)).Monthly is null)
        {
            return null;
        }

        var document = await documents.ForDepartmentAsync(report.Report, cancellationToken);
        var mail = await ComposeReportAsync(PermitMailIds.ForReport(report), document, cancellationToken);
        return mail.To.IsEmpty ? null : mail;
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
                .Take(ReportRecipients.MaxCount),
        ];

    private async Task<MailAttachment> AttachAsync(ReportDocument document, CancellationToken cancellationToken)
    {
        using var workbook = new MemoryStream();
        await ReportWorkbook.WriteAsync(document, MailLanguage, workbook, cancellationToken);
        return new(ReportWorkbook.GetFileName(document.Report), Workbook.ContentType, workbook.ToArray());
    }

    private async Task<OutgoingMail> ComposeAsync(
        string id,
        ImmutableArray<MailParty> to,
        string template,
        Dictionary<string, object> values,
        CancellationToken cancellationToken
    )
    {
        var mapping = await source.ReadMappingAsync(cancellationToken);

        // The mapping describes the source's procedure, to which manual permits do not belong.
        var isManual = Equals(values.GetValueOrDefault("department"), ManualPermits.Group.Id);
        var content = templates.Render(
            template,
            values,
            MailLanguage,
            !isManual && mapping.IsForWorkPermits(),
            organisation.Current
        );
        return new(id, to, content.Subject, content.Text) { Html = content.Html, Mailing = $"permits/{template}" };
    }

    private async Task<bool> EnqueueAsync(OutgoingMail? mail, CancellationToken cancellationToken)
    {
        if (mail is not { To.IsEmpty: false } || await HaveAllLeftAsync(mail, cancellationToken))
        {
            return false;
        }

        await mails.EnqueueAsync(mail, cancellationToken);
        return true;
    }

    /// <summary>The queue would drop such an email, so its alert, report or job must not count it as sent.</summary>
    private async Task<bool> HaveAllLeftAsync(OutgoingMail mail, CancellationToken cancellationToken)
    {
        if (mail.PublicRecipient is not null)
        {
            return false;
        }

        var addresses = mail.To.Select(party => party.Address);
        var leavers = await staff.ListLeaversAsync(addresses, PermitStaffMails.Role, cancellationToken);
        return leavers.Count == mail.To.Length;
    }
}
