namespace Actors.Api.Permits;

/// <summary>Authorizes, validates and audits the emails that staff send to a permit's holder.</summary>
internal sealed class HolderMailService(
    PermitRegisterService permits,
    HolderMails mails,
    PermitHandoutPdf handout,
    PublicDetails details,
    PermitKindStore kinds,
    MailServerProvider mailServer,
    OrganisationProvider organisations,
    WorkCalendar calendar,
    StaffActions actions,
    TimeProvider time
)
{
    private static readonly Problem s_holderWithoutEmail = new(
        "holder_without_email",
        409,
        Translatable("The permit has no email address at which its holder can be reached.")
    );
    private static readonly Problem s_emailNotSetUp = new(
        "email_not_set_up",
        409,
        Translatable("Email is not set up (Settings › Email), so the holder cannot be emailed.")
    );

    /// <summary>Returns the address at which the holder can be emailed, or else why that is impossible.</summary>
    public async Task<(string? Address, Problem? Obstacle)> FindRecipientAsync(
        Caller caller,
        string id,
        CancellationToken cancellationToken
    )
    {
        await actions
            .Authorize(caller, PermitScopes.Read)
            .RecordReadAsync(PermitAudit.GetPermit, subject: PermitAuditSubjects.Dossier(id));
        var permit = await permits.FindAsync(id, cancellationToken);
        return FindObstacle(permit) is { } obstacle ? (null, obstacle) : (permit.Record.Email, null);
    }

    /// <summary>Queues an email with the sheet. A request within a minute of the last one queues no second email.</summary>
    public Task EmailSheetAsync(Caller caller, string id, CancellationToken cancellationToken) =>
        actions.RunAsync(
            caller,
            PermitAudit.EmailPermitSheet,
            PermitScopes.Write,
            PermitAuditSubjects.Dossier(id),
            async () =>
            {
                var permit = await permits.FindAsync(id, cancellationToken);
                EnsureCanEmail(permit);
                if (permit.WithdrawnAt is not null)
                {
                    throw new ProblemException(
                        PermitProblems.PermitWithdrawn,
                        Translatable("The permit is withdrawn, so its sheet is not emailed.")
                    );
                }

                return await mails.QueueSheetAsync(permit.Record.Key, current => DrawAsync(caller, current))
                    ? permit
                    : throw CreateChanged();
            }
        );

    internal void EnsureCanEmail(RegisteredPermit permit)
    {
        if (FindObstacle(permit) is { } obstacle)
        {
            throw new ProblemException(obstacle);
        }
    }

    internal async Task QueueWithdrawalAsync(RegisteredPermit permit)
    {
        if (!await mails.QueueWithdrawalAsync(permit.Record.Key))
        {
            throw CreateChanged();
        }
    }

    private static ProblemException CreateChanged() =>
        new(Problem.Conflict, Translatable("The permit has just changed, so no email was queued. Try again."));

    private Problem? FindObstacle(RegisteredPermit permit)
    {
        if (HolderMailComposer.FindAddress(permit.Record) is null)
        {
            return s_holderWithoutEmail;
        }

        return mailServer.Current.IsSendingEnabled ? null : s_emailNotSetUp;
    }

    private async Task<byte[]> DrawAsync(Caller caller, RegisteredPermit permit)
    {
        var today = calendar.GetLocalDate(time.GetUtcNow());
        return handout.Write(
            PermitResponse.From(
                permit,
                confirmation: null,
                today,
                caller.BaseUrl,
                await kinds.ListAsync(CancellationToken.None)
            ),
            await details.ListAsync(permit.Record.Key, CancellationToken.None),
            organisations.Current.ChooseLanguage(permit.Record.Locale)
        );
    }
}
