namespace Actors.Api.Permits;

/// <summary>Authorizes, validates and audits the recipients of the figures, and tries their emails.</summary>
internal sealed class ReportMailService(
    ReportRecipients recipients,
    StaffRecipients staff,
    PermitMailer mails,
    OverviewBuilder overviews,
    ReportDocuments documents,
    MailServerProvider mailServer,
    DirectMailer directMailer,
    OrganisationProvider organisation,
    StaffActions actions
)
{
    public const int MaxListLength = 4_000;

    /// <summary>The lists that the configuration sets, and that cannot be changed here.</summary>
    public RecipientLists Configured => recipients.Configured;

    public bool HasMailServer => mailServer.Current.IsSendingEnabled;

    public Task<RecipientLists> GetRecipientsAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PermitScopes.Read);
        return recipients.ReadAsync(cancellationToken);
    }

    /// <param name="typed">Addresses that are separated by commas, semicolons or line breaks.</param>
    public Task SaveRecipientsAsync(Caller caller, RecipientLists typed) =>
        actions.RunAsync(caller, PermitAudit.SaveReportRecipients, PermitScopes.Admin, about: "", async () =>
        {
            await recipients.SaveAsync(new(Normalize(typed.Monthly), Normalize(typed.Weekly)), CancellationToken.None);
            return true;
        });

    /// <summary>Returns the listed addresses that get nothing, because their owners have left or lost the role.</summary>
    public async Task<IReadOnlyList<string>> ListLeaversAsync(Caller caller, CancellationToken cancellationToken)
    {
        var lists = await GetRecipientsAsync(caller, cancellationToken);
        var listed = MailAddresses.Split($"{lists.Monthly},{lists.Weekly}");
        return await staff.ListLeaversAsync(listed, PermitStaffMails.Role, cancellationToken);
    }

    /// <summary>Returns the email with the figures of the last week or month, as they are now.</summary>
    /// <param name="template">That of the weekly email or of the monthly report.</param>
    public async Task<OutgoingMail> ComposeAsync(Caller caller, string template, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PermitScopes.Read);
        var week = overviews.LastWeek;
        if (template is PermitMailer.DashboardTemplate)
        {
            var overview = await overviews.BuildAsync(week, group: null, showsSamples: false, cancellationToken);
            return await mails.ComposeDashboardAsync(overview, cancellationToken);
        }

        var lastMonth = FigurePeriod.OfMonth(week.To.AddDays(1).AddMonths(-1)).From;
        var document = await documents.ForAllDepartmentsAsync(lastMonth, cancellationToken);
        return await mails.ComposeReportAsync("preview", document, cancellationToken);
    }

    /// <summary>Sends that email to one address now, and returns the mail server's answer.</summary>
    public Task<Finding> SendTestAsync(Caller caller, string template, string address) =>
        actions.RunAsync(caller, PermitAudit.SendTestReport, PermitScopes.Admin, about: "", async () =>
        {
            if (!MailAddresses.IsValid(address))
            {
                throw ProblemException.ForField("to", Translatable("Enter an email address such as ada@example.org."));
            }

            if (!HasMailServer)
            {
                throw new ProblemException(
                    Problem.Conflict,
                    Translatable("No mail server is set up. One can be added under Settings › Email.")
                );
            }

            var profile = organisation.Current;
            var mail = await ComposeAsync(caller, template, CancellationToken.None);
            var test = new MailServerTest(mailServer.Current, profile, profile.GetStaffLanguage(), directMailer);
            return await test.RunAsync(address, mail);
        });

    private static string? Normalize(string? typed)
    {
        var addresses = MailAddresses.Split(typed?.ReplaceLineEndings(",")).DistinctBy(MailAddresses.GetKey).ToList();
        if (addresses.Find(address => !MailAddresses.IsValid(address)) is { } invalid)
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable("“{address}” is not an email address. Write one address on each line.", invalid)
            );
        }

        if (addresses.Count > ReportRecipients.MaxCount)
        {
            throw new ProblemException(
                Problem.Invalid,
                Translatable(
                    "Enter at most {max} addresses. For more people, use a mailing list.",
                    ReportRecipients.MaxCount
                )
            );
        }

        return addresses.Count == 0 ? null : string.Join(", ", addresses);
    }
}
