namespace Actors.Api.Permits;

/// <summary>Authorizes, validates and audits the switch of the instructors' morning email.</summary>
internal sealed class InstructorMailService(
    InstructorMailSettings settings,
    MailServerProvider mailServer,
    StaffActions actions,
    TimeProvider time
)
{
    public Task<bool> IsEnabledAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PermitScopes.Read);
        return settings.IsEnabledAsync(cancellationToken);
    }

    /// <summary>Returns who would be emailed if it were morning now.</summary>
    public Task<InstructorMailAudience> FindAudienceAsync(Caller caller, CancellationToken cancellationToken)
    {
        actions.Authorize(caller, PermitScopes.Admin);
        return settings.FindAudienceAsync(time.GetUtcNow(), cancellationToken);
    }

    public Task<bool> SwitchInstructorMailsAsync(Caller caller, bool isEnabled, CancellationToken cancellationToken) =>
        actions.RunAsync(caller, PermitAudit.SwitchInstructorMails, PermitScopes.Admin, about: "", async () =>
        {
            if (isEnabled && mailServer.Current.Host is null)
            {
                throw ProblemException.ForField(
                    "isEnabled",
                    Translatable("No mail server is set up. One can be added under Settings › Email.")
                );
            }

            await settings.SaveAsync(isEnabled, cancellationToken);
            return isEnabled;
        });
}
